import type { GroupErrorName } from '../../api/errors.ts';
import type { ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse } from '../../api/share-groups.ts';
import type { CallToken } from '../../state/effects.ts';
import { isStorable } from '../../state/member-checks.ts';
import { mayHold, mayWait, type PartitionState, type Turn } from '../../state/partition-state.ts';
import { appendChange } from '../changes.ts';
import { subscriptionBytes } from '../consumer/subscriptions.ts';
import { invalidRequest, Refusal } from '../refusal.ts';
import { findManaged } from '../take-over.ts';
import { waitForAssignment } from '../target-assignment.ts';
import { type Change, nextEpoch, removeMember } from './change.ts';
import { joinGroup } from './join.ts';
import type { ShareMember } from './member.ts';
import { listPartitions, memberRecord, startedRecord } from './records.ts';
import type { ShareGroup } from './share-group.ts';
import type { ToStart } from './started-partitions.ts';
import { allPartitions, assignMember, updateTarget } from './target-assignment.ts';

/** The epoch with which a member leaves. */
const leaveEpoch = -1;

export interface HeartbeatOutcome {
  readonly response: ShareGroupHeartbeatResponse;
  /** Partitions to which members subscribe, and in which the group has to start before they can be assigned. */
  readonly toStart: ToStart;
}

interface ChangeWithResponse {
  readonly change: Change;
  readonly outcome: HeartbeatOutcome;
}

const none: ToStart = new Map();

/**
 * Handles ShareGroupHeartbeat.
 *
 * @param awaitsTarget - whether to delay the response until a target assignment that takes several turns is ready
 */
export function handleHeartbeat(
  turn: Turn,
  request: ShareGroupHeartbeatRequest,
  token: CallToken,
  awaitsTarget = true,
): void {
  const respond = (response: HeartbeatOutcome) => ({ type: 'respond', api: 'managed', token, response }) as const;
  const result = heartbeat(turn, request);
  if (result instanceof Refusal) {
    turn.effects.push(respond(refusedHeartbeat(result)));
    return;
  }
  const { change, outcome } = result;
  const failed = (error: GroupErrorName) =>
    respond(refusedHeartbeat(new Refusal(error, 'the change of the group could not be stored')));
  const { memberEpoch, assignment } = outcome.response;
  const handled = { token, request, memberEpoch, hasChanges: assignment !== null, refusal: failed('NOT_COORDINATOR') };
  // The caller has to start partitions at once.
  const isWaiting = awaitsTarget && outcome.toStart.size === 0 && waitForAssignment(turn, change.group, handled);
  appendChange(turn, change.group, change.records, isWaiting ? undefined : { token, stored: respond(outcome), failed });
}

/** The outcome of a request that is refused. */
export function refusedHeartbeat({ error, message }: Refusal): HeartbeatOutcome {
  const response = { memberId: null, memberEpoch: 0, heartbeatIntervalMs: 0, assignment: null };
  return { response: { error, errorMessage: message, ...response }, toStart: none };
}

function heartbeat(turn: Turn, request: ShareGroupHeartbeatRequest): ChangeWithResponse | Refusal {
  const { groupId, memberId, memberEpoch } = request;
  const refusal = checkHeartbeat(request);
  if (refusal !== undefined) return refusal;
  if (!mayWait(turn.state)) return new Refusal('COORDINATOR_NOT_AVAILABLE', 'too many requests are waiting');
  if (memberEpoch === 0) {
    const joined = checkSize(turn.state, groupId, request, undefined) ?? joinGroup(turn, groupId, memberId);
    return joined instanceof Refusal ? joined : continueMember(joined.change, joined.member, request);
  }
  const found = findManaged<ShareGroup>(turn.state, groupId, 'share');
  if (found instanceof Refusal) return found;
  const change = { turn, group: found.group, shares: found.managed, records: [] };
  const member = found.managed.members.get(memberId);
  if (member === undefined) return new Refusal('UNKNOWN_MEMBER_ID', `group ${groupId} has no member ${memberId}`);
  if (memberEpoch === leaveEpoch) {
    removeMember(change, member);
    const response = { errorMessage: null, memberId, memberEpoch, heartbeatIntervalMs: 0, assignment: null };
    return { change, outcome: { response: { error: 'NONE', ...response }, toStart: none } };
  }
  return (
    checkEpoch(member, memberEpoch) ??
    checkSize(turn.state, groupId, request, member) ??
    continueMember(change, member, request)
  );
}

/** The refusal of a subscription that is too large. */
function checkSize(
  state: PartitionState,
  groupId: string,
  { subscribedTopicNames }: ShareGroupHeartbeatRequest,
  member: ShareMember | undefined,
): Refusal | undefined {
  if (subscribedTopicNames === null) return undefined;
  const presentBytes = subscriptionBytes(member?.subscription.topicNames ?? []);
  const addedBytes = subscriptionBytes(subscribedTopicNames) - presentBytes;
  if (addedBytes <= 0) return undefined;
  const heldBytes = state.groups.get(groupId)?.managed?.heldBytes ?? 0;
  if (heldBytes + addedBytes > state.options.maxMetadataBytesPerGroup)
    return new Refusal('GROUP_MAX_SIZE_REACHED', 'the subscriptions of the group are too large');
  if (mayHold(state, addedBytes)) return undefined;
  return new Refusal('COORDINATOR_NOT_AVAILABLE', 'the coordinator has no memory for another subscription');
}

/** Updates the member from its request, and gives it its assignment. */
function continueMember(change: Change, member: ShareMember, request: ShareGroupHeartbeatRequest): ChangeWithResponse {
  const { turn, group, shares, records } = change;
  const { assigned: before, previousMemberEpoch } = member;
  const hasNewSubscription = updateMember(change, member, request);
  const isComputed = shares.epoch === shares.assignmentEpoch;
  // A target assignment that is due anyway includes the partitions that have started meanwhile.
  if (hasNewSubscription || shares.haveTopicsChanged() || (isComputed && shares.started.areNew)) nextEpoch(change);
  updateTarget(change);
  assignMember(change, member);
  const { subscriptions, started, topics } = shares;
  const toStart = started.missingIn(subscriptions, (topicId) => topics.byId(topicId)?.name ?? '');
  if (toStart.size > 0 && started.suspend(toStart)) records.push(startedRecord(shares));
  const { heartbeatIntervalMs, sessionTimeoutMs } = turn.state.surroundings.settingsOf(group.groupId).share;
  turn.state.deadlines.set(member.session, turn.moment.monotonicMs + sessionTimeoutMs);
  const { memberId, memberEpoch, assigned } = member;
  // A member with the previous epoch has missed a response, which may have contained its assignment.
  const hasMissed = request.memberEpoch === previousMemberEpoch && request.memberEpoch !== memberEpoch;
  const isShown = request.subscribedTopicNames !== null || hasMissed || assigned !== before;
  const shown = request.wantsAllPartitions ? allPartitions(shares, member) : isShown && assigned;
  const response: ShareGroupHeartbeatResponse = {
    error: 'NONE',
    errorMessage: null,
    memberId,
    memberEpoch,
    heartbeatIntervalMs,
    assignment: shown ? { topicPartitions: listPartitions(shown) } : null,
  };
  return { change, outcome: { response, toStart } };
}

/** Updates the member's details from its request. Returns whether its subscription has changed. */
function updateMember(
  { shares, records }: Change,
  member: ShareMember,
  { rackId, clientId, clientHost, subscribedTopicNames }: ShareGroupHeartbeatRequest,
): boolean {
  const { details } = member;
  const next = { rackId: rackId ?? details.rackId, clientId, clientHost };
  const isSame = next.rackId === details.rackId && clientId === details.clientId && clientHost === details.clientHost;
  const hasNewSubscription =
    subscribedTopicNames !== null && shares.subscribe(member, [...new Set(subscribedTopicNames)].sort());
  if (!isSame) shares.update(member, { details: next });
  if (!isSame || hasNewSubscription) records.push(memberRecord(shares, member));
  return hasNewSubscription;
}

/** The refusal of a request that is invalid in every group. */
function checkHeartbeat(request: ShareGroupHeartbeatRequest): Refusal | undefined {
  const { groupId, memberId, memberEpoch, rackId, subscribedTopicNames } = request;
  if (memberId === '') return invalidRequest('the member id is empty');
  if (groupId === '') return invalidRequest('the group id is empty');
  if (rackId === '') return invalidRequest('the rack id is empty');
  for (const [name, text] of Object.entries({ groupId, memberId, rackId: rackId ?? '' })) {
    if (!isStorable(text)) return invalidRequest(`${name} has more than 32767 bytes`);
  }
  if (memberEpoch < leaveEpoch)
    return invalidRequest(`the member epoch is ${memberEpoch}; it must be at least ${leaveEpoch}`);
  if (memberEpoch === 0 && (subscribedTopicNames ?? []).length === 0)
    return invalidRequest('a member that joins must subscribe to a topic');
  return undefined;
}

/** Only a member that has missed the last response may have the previous epoch. */
function checkEpoch(
  { memberId, memberEpoch: present, previousMemberEpoch }: ShareMember,
  memberEpoch: number,
): Refusal | undefined {
  if (memberEpoch === present || memberEpoch === previousMemberEpoch) return undefined;
  return new Refusal(
    'FENCED_MEMBER_EPOCH',
    `member ${memberId} has epoch ${present}, not ${memberEpoch}; it must give up its partitions and join again`,
  );
}
