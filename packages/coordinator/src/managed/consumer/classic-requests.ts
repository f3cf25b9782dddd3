import type { GroupErrorName } from '../../api/errors.ts';
import type {
  HeartbeatRequest,
  LeaveGroupRequest,
  LeavingMember,
  SyncGroupRequest,
  SyncGroupResponse,
} from '../../api/requests.ts';
import { syncError } from '../../groups/members.ts';
import type { CallToken } from '../../state/effects.ts';
import type { Group } from '../../state/group.ts';
import type { Turn } from '../../state/partition-state.ts';
import { appendChange } from '../changes.ts';
import { type Change, removeMember, storeChange } from './change.ts';
import { type ClassicDetails, encodeAssignment } from './classic-protocol.ts';
import type { ConsumerGroup } from './consumer-group.ts';
import { downgradeGroup } from './downgrade.ts';
import type { ConsumerMember } from './member.ts';

/** Handles SyncGroup of a member that uses the classic protocol: it gets the partitions that it may have now. */
export function syncClassicMember(
  turn: Turn,
  group: Group,
  consumers: ConsumerGroup,
  request: SyncGroupRequest,
  token: CallToken,
): void {
  const respond = (response: SyncGroupResponse) => ({ type: 'respond', api: 'SyncGroup', token, response }) as const;
  const found = findClassic(consumers, request);
  const error = typeof found === 'string' ? found : checkSync(turn, consumers, found, request);
  if (typeof found === 'string' || error !== 'NONE') {
    turn.effects.push(respond(syncError(error)));
    return;
  }
  const { member, classic } = found;
  turn.state.deadlines.clear(member.revocation);
  renewSession(turn, member, classic);
  const response = {
    error: 'NONE' as const,
    protocolType: 'consumer',
    protocolName: classic.supportedProtocols[0]?.name ?? null,
    assignment: encodeAssignment(member, member.current.assigned, consumers.topics),
  };
  // The change that gave it these partitions may not be durable yet.
  appendChange(turn, group, [], {
    token,
    stored: respond(response),
    failed: (failure) => respond(syncError(failure)),
  });
}

function checkSync(
  turn: Turn,
  consumers: ConsumerGroup,
  { member, classic }: ClassicMember,
  { generationId, protocolType, protocolName }: SyncGroupRequest,
): GroupErrorName {
  const { memberEpoch, state } = member.current;
  if (generationId !== memberEpoch) return 'ILLEGAL_GENERATION';
  const isMatching =
    (protocolType ?? 'consumer') === 'consumer' &&
    (protocolName === null || protocolName === classic.supportedProtocols[0]?.name);
  if (!isMatching) return 'INCONSISTENT_GROUP_PROTOCOL';
  // A member that must revoke partitions is told to rejoin only after it has learned which ones it keeps.
  if (memberEpoch === consumers.assignmentEpoch || state === 'unrevoked') return 'NONE';
  expectJoin(turn, member);
  return 'REBALANCE_IN_PROGRESS';
}

/**
 * Handles Heartbeat of a member that uses the classic protocol: it has to join again for every step towards its target.
 */
export function heartbeatOfClassicMember(
  turn: Turn,
  consumers: ConsumerGroup,
  request: HeartbeatRequest,
): GroupErrorName {
  const found = findClassic(consumers, request);
  if (typeof found === 'string') return found;
  const { member, classic } = found;
  if (request.generationId !== member.current.memberEpoch) return 'ILLEGAL_GENERATION';
  renewSession(turn, member, classic);
  if (!hasNextStep(consumers, member)) return 'NONE';
  expectJoin(turn, member);
  return 'REBALANCE_IN_PROGRESS';
}

function hasNextStep(consumers: ConsumerGroup, member: ConsumerMember): boolean {
  const { memberEpoch, state, assigned } = member.current;
  if (memberEpoch < consumers.assignmentEpoch || state === 'unrevoked') return true;
  if (state === 'stable') return false;
  for (const [topicId, partitions] of member.target) {
    for (const partition of partitions) {
      if (assigned.get(topicId)?.has(partition) !== true && consumers.ownerOf(topicId, partition) === undefined)
        return true;
    }
  }
  return false;
}

/** Handles LeaveGroup, which removes members of both protocols. */
export function leaveConsumerGroup(
  turn: Turn,
  group: Group,
  consumers: ConsumerGroup,
  request: LeaveGroupRequest,
  token: CallToken,
): void {
  const change: Change = { turn, group, consumers, records: [] };
  const { epoch } = consumers;
  const members = request.members.map((leaving) => {
    const { memberId, groupInstanceId } = leaving;
    const found = findLeaving(consumers, leaving);
    if (typeof found === 'string') return { memberId, groupInstanceId, error: found };
    removeMember(change, found);
    return { memberId, groupInstanceId, error: 'NONE' as const };
  });
  if (consumers.epoch !== epoch) downgradeGroup(change);
  const respond = (error: GroupErrorName) =>
    ({
      type: 'respond',
      api: 'LeaveGroup',
      token,
      response: { error, members: error === 'NONE' ? members : [] },
    }) as const;
  storeChange(change, { token, stored: respond('NONE'), failed: respond });
}

function findLeaving(
  consumers: ConsumerGroup,
  { memberId, groupInstanceId }: LeavingMember,
): ConsumerMember | GroupErrorName {
  // Administrators remove static members by instance id alone.
  if (groupInstanceId === null || memberId !== '') return findMember(consumers, { memberId, groupInstanceId });
  return consumers.members.get(consumers.staticMembers.get(groupInstanceId) ?? '') ?? 'UNKNOWN_MEMBER_ID';
}

interface ClassicMember {
  readonly member: ConsumerMember;
  readonly classic: ClassicDetails;
}

function findClassic(
  consumers: ConsumerGroup,
  request: Pick<HeartbeatRequest, 'memberId' | 'groupInstanceId'>,
): ClassicMember | GroupErrorName {
  const member = findMember(consumers, request);
  if (typeof member === 'string') return member;
  const { classic } = member.details;
  return classic === null ? 'UNKNOWN_MEMBER_ID' : { member, classic };
}

function findMember(
  { members, staticMembers }: ConsumerGroup,
  { memberId, groupInstanceId }: Pick<HeartbeatRequest, 'memberId' | 'groupInstanceId'>,
): ConsumerMember | GroupErrorName {
  if (groupInstanceId !== null) {
    const holder = staticMembers.get(groupInstanceId);
    if (holder === undefined) return 'UNKNOWN_MEMBER_ID';
    if (holder !== memberId) return 'FENCED_INSTANCE_ID';
  }
  return members.get(memberId) ?? 'UNKNOWN_MEMBER_ID';
}

function renewSession(
  { state, moment }: Turn,
  { session }: ConsumerMember,
  { sessionTimeoutMs }: ClassicDetails,
): void {
  state.deadlines.set(session, moment.monotonicMs + sessionTimeoutMs);
}

/** Removes the member unless it joins again within its rebalance timeout. */
function expectJoin({ state, moment }: Turn, { revocation, details }: ConsumerMember): void {
  if (revocation.atMs === Number.POSITIVE_INFINITY)
    state.deadlines.set(revocation, moment.monotonicMs + details.rebalanceTimeoutMs);
}
