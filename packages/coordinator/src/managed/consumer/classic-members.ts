/**
 * Heartbeat, SyncGroup and LeaveGroup in a consumer group. A member of the classic protocol sees its member epoch as
 * the generation id, and takes its steps only in JoinGroup (`classic-join.ts`). REBALANCE_IN_PROGRESS calls it back
 * whenever it has one to take. Here, target 2 moves partition 1 from A to B:
 *
 * ```text
 * request of A              progress afterwards   response
 * Heartbeat                 behind                REBALANCE_IN_PROGRESS
 * JoinGroup, owns 0 and 1   revoking              generation 1
 * SyncGroup                 revoking              partition 0, so A gives up partition 1
 * JoinGroup, owns 0         current               generation 2, and partition 1 is free for B
 * SyncGroup                 current               partition 0
 * ```
 */

import type { GroupErrorName } from '../../api/errors.ts';
import type { HeartbeatRequest, LeaveGroupRequest, SyncGroupRequest, SyncGroupResponse } from '../../api/requests.ts';
import { applyEntries, leaveResponse, removeNamed } from '../../groups/leave-group.ts';
import { syncError } from '../../groups/members.ts';
import { identifySender } from '../../groups/senders.ts';
import type { CallToken } from '../../state/effects.ts';
import type { Group } from '../../state/group.ts';
import type { Turn } from '../../state/partition-state.ts';
import { appendChange } from '../changes.ts';
import { type Change, removeMember, storeChange } from './change.ts';
import { type ClassicDetails, encodeAssignment } from './classic-protocol.ts';
import type { ConsumerGroup } from './consumer-group.ts';
import { downgradeGroup } from './downgrade.ts';
import type { ConsumerMember } from './member.ts';

/** A member of the classic protocol that has sent a request with its present epoch. */
interface Caller {
  readonly member: ConsumerMember;
  readonly classic: ClassicDetails;
}

/**
 * - `revoking`: it must give up partitions, and learns from its assignment which ones.
 * - `behind`: it has not seen the present target, so its assignment is out of date.
 * - `waiting`: it is at the target epoch, and lacks partitions that other members had at its last step.
 * - `current`: it has its part of the present target.
 */
type Progress = 'revoking' | 'behind' | 'waiting' | 'current';

/** Whether a member with this progress has a step to take. */
const hasStep: Readonly<Record<Progress, (consumers: ConsumerGroup, member: ConsumerMember) => boolean>> = {
  revoking: () => true,
  behind: () => true,
  waiting: isAnyTargetFree,
  current: () => false,
};

export function heartbeatOfClassicMember(
  turn: Turn,
  consumers: ConsumerGroup,
  request: HeartbeatRequest,
): GroupErrorName {
  const caller = findCaller(consumers, request);
  if (typeof caller === 'string') return caller;
  const { member } = caller;
  restartSession(turn, caller);
  return hasStep[progressOf(consumers, member)](consumers, member) ? callBack(turn, member) : 'NONE';
}

export function syncClassicMember(
  turn: Turn,
  group: Group,
  consumers: ConsumerGroup,
  request: SyncGroupRequest,
  token: CallToken,
): void {
  const respond = (response: SyncGroupResponse) => ({ type: 'respond', api: 'SyncGroup', token, response }) as const;
  const failed = (error: GroupErrorName) => respond(syncError(error));
  const result = fetchAssignment(turn, consumers, request);
  if (typeof result === 'string') turn.effects.push(failed(result));
  // The assignment may come from a change that is not durable yet.
  else appendChange(turn, group, [], { token, stored: respond(result), failed });
}

/** Handles LeaveGroup, which removes members of either protocol. */
export function leaveConsumerGroup(
  turn: Turn,
  group: Group,
  consumers: ConsumerGroup,
  request: LeaveGroupRequest,
  token: CallToken,
): void {
  const change: Change = { turn, group, consumers, records: [] };
  const entries = applyEntries(request, (entry) =>
    removeNamed(consumers, entry, (member) => removeMember(change, member)),
  );
  // A downgrade between two entries would leave the later ones without their consumer group.
  if (entries.some(({ error }) => error === 'NONE')) downgradeGroup(change);
  storeChange(change, {
    token,
    stored: leaveResponse(token, 'NONE', entries),
    failed: (error) => leaveResponse(token, error),
  });
}

function fetchAssignment(
  turn: Turn,
  consumers: ConsumerGroup,
  request: SyncGroupRequest,
): SyncGroupResponse | GroupErrorName {
  const caller = findCaller(consumers, request);
  if (typeof caller === 'string') return caller;
  const { member, classic } = caller;
  const protocol = { protocolType: 'consumer', protocolName: classic.supportedProtocols[0]?.name ?? null };
  const differs = (field: keyof typeof protocol) => request[field] !== null && request[field] !== protocol[field];
  if (differs('protocolType') || differs('protocolName')) return 'INCONSISTENT_GROUP_PROTOCOL';
  if (progressOf(consumers, member) === 'behind') return callBack(turn, member);
  restartSession(turn, caller);
  turn.state.deadlines.clear(member.revocation);
  const assignment = encodeAssignment(member, member.current.assigned, consumers.topics);
  return { error: 'NONE', ...protocol, assignment };
}

function findCaller(consumers: ConsumerGroup, request: HeartbeatRequest | SyncGroupRequest): Caller | GroupErrorName {
  const sender = identifySender(consumers, request);
  // Only JoinGroup lets a successor take the place of the holder.
  if (sender.kind === 'fenced' || sender.kind === 'successor') return 'FENCED_INSTANCE_ID';
  if (sender.kind !== 'member') return 'UNKNOWN_MEMBER_ID';
  const { member } = sender;
  const { classic } = member.details;
  if (classic === null) return 'UNKNOWN_MEMBER_ID';
  return request.generationId === member.current.memberEpoch ? { member, classic } : 'ILLEGAL_GENERATION';
}

function progressOf({ assignmentEpoch }: ConsumerGroup, { current }: ConsumerMember): Progress {
  if (current.state === 'unrevoked') return 'revoking';
  if (current.memberEpoch < assignmentEpoch) return 'behind';
  return current.state === 'unreleased' ? 'waiting' : 'current';
}

function isAnyTargetFree(consumers: ConsumerGroup, { target }: ConsumerMember): boolean {
  for (const [topicId, partitions] of target) {
    if (partitions.some((partition) => consumers.ownerOf(topicId, partition) === undefined)) return true;
  }
  return false;
}

function restartSession({ state, moment }: Turn, { member, classic }: Caller): void {
  state.deadlines.set(member.session, moment.monotonicMs + classic.sessionTimeoutMs);
}

/** Demands a JoinGroup. The first demand sets the deadline, so that a member cannot postpone it by further requests. */
function callBack({ state, moment }: Turn, { revocation, details }: ConsumerMember): GroupErrorName {
  const isRunning = Number.isFinite(revocation.atMs);
  if (!isRunning) state.deadlines.set(revocation, moment.monotonicMs + details.rebalanceTimeoutMs);
  return 'REBALANCE_IN_PROGRESS';
}
