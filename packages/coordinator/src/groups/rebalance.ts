/**
 * Moves a classic group through the phases of `state/phase.ts`. The request handlers change the members, and then
 * report here what happened. The specification is docs/internals/specifications/rebalances.md.
 */

import { assert } from '@streambus/runtime';
import type { GroupErrorName } from '../api/errors.ts';
import type { RebalanceCause } from '../api/statistics.ts';
import { enterPhase, type Group, type Member, rebalanceTimeoutMs } from '../state/group.ts';
import { InitialDelay } from '../state/initial-delay.ts';
import { notice, type Turn } from '../state/partition-state.ts';
import { isGeneration } from '../state/phase.ts';
import { renewSession } from '../state/sessions.ts';
import { beginEmptyGeneration, beginGeneration } from './generation.ts';
import { clearAssignment, expireMember, respondToSync, syncError } from './members.ts';

/** An event after which the group needs a new generation. */
export interface Trigger {
  readonly cause: RebalanceCause;
  /** For the log. */
  readonly reason: string;
  /** The response to the SyncGroup calls that wait. Default: REBALANCE_IN_PROGRESS. */
  readonly error?: GroupErrorName;
}

/** Starts the join phase, or lets the one in progress take the event into account. */
export function rebalance(turn: Turn, group: Group, trigger: Trigger): void {
  const { phase } = group;
  assert(phase.name !== 'deleted', () => `group ${group.groupId} is deleted, and cannot rebalance`);
  switch (phase.name) {
    case 'vacant':
      announce(turn, group, trigger);
      startGathering(turn, group);
      return;
    case 'gathering':
      if (trigger.cause === 'memberJoined') phase.delay.bookNextPeriod();
      return;
    case 'rollCall':
      checkRollCall(turn, group);
      return;
    case 'assigning':
    case 'working':
      if (phase.name === 'assigning') abandonAssignment(turn, group, trigger.error ?? 'REBALANCE_IN_PROGRESS');
      turn.state.deadlines.clear(group.syncDeadline);
      announce(turn, group, trigger);
      openRollCall(turn, group, rebalanceTimeoutMs(group));
      checkRollCall(turn, group);
      return;
  }
}

function announce(turn: Turn, { groupId, generationId }: Group, { cause, reason }: Trigger): void {
  turn.state.counters.rebalancesByCause[cause]++;
  notice(turn, { type: 'notice', event: 'rebalanceStarted', groupId, generationId, cause, reason });
}

function abandonAssignment(turn: Turn, group: Group, error: GroupErrorName): void {
  for (const member of group.members.values()) {
    clearAssignment(turn.state, group, member);
    if (member.syncToken === undefined) continue;
    respondToSync(turn, member, syncError(error));
    // The session did not run while the call waited.
    renewSession(turn, member);
  }
}

function startGathering(turn: Turn, group: Group): void {
  assert(group.joinedMembers === 1, () => `vacant group ${group.groupId} has ${group.joinedMembers} joined members`);
  const periodMs = turn.state.options.initialRebalanceDelayMs;
  if (periodMs === 0) {
    // The roll call is closed at once: the holder of a reserved id may never return.
    openRollCall(turn, group, rebalanceTimeoutMs(group));
    closeJoinPhase(turn, group);
    return;
  }
  // A group that has had a generation waits for a single period.
  const limitMs = group.generationId === 0 ? rebalanceTimeoutMs(group) : periodMs;
  enterPhase(group, { name: 'gathering', delay: new InitialDelay(periodMs, limitMs) }, turn.moment);
  setJoinDeadline(turn, group, periodMs);
}

function openRollCall(turn: Turn, group: Group, timeoutMs: number): void {
  enterPhase(group, { name: 'rollCall' }, turn.moment);
  setJoinDeadline(turn, group, timeoutMs);
}

function setJoinDeadline(turn: Turn, group: Group, afterMs: number): void {
  turn.state.deadlines.set(group.joinDeadline, turn.moment.monotonicMs + afterMs);
}

/** Ends a roll call that has no one left to wait for. Does nothing in other phases. */
export function checkRollCall(turn: Turn, group: Group): void {
  const isComplete = group.joinedMembers === group.members.size && group.pendingMembers.size === 0;
  if (group.phase.name === 'rollCall' && isComplete) closeJoinPhase(turn, group);
}

export function onJoinDeadline(turn: Turn, group: Group): void {
  const { phase } = group;
  if (phase.name !== 'gathering' && phase.name !== 'rollCall') return;
  const nextPeriodMs = phase.name === 'gathering' ? phase.delay.startNextPeriod() : undefined;
  if (nextPeriodMs === undefined) closeJoinPhase(turn, group);
  else setJoinDeadline(turn, group, nextPeriodMs);
}

/**
 * Decides who is in the next generation. For example, with the members in order of seniority:
 *
 * ```text
 * member            has joined                 result
 * A, static, leads  no                         stays, so that a restart does not move its partitions (KIP-345)
 * B, dynamic        no                         expires
 * C, dynamic        yes, connection closed     stays, and gets the result when it retries
 * D, dynamic        yes                        leads, because only D can receive the list of members now
 * ```
 *
 * Without D, C would lead. Without C and D, no member could compute an assignment, so the group would keep waiting
 * until A joins or its session expires.
 */
function closeJoinPhase(turn: Turn, group: Group): void {
  const absent = [...group.members.values()].filter((member) => !member.hasJoined && member.groupInstanceId === null);
  for (const member of absent) expireMember(turn, group, member, 'rejoin');

  const leader = bestLeader(group);
  if (leader !== undefined) beginGeneration(turn, group, leader);
  else if (group.members.size === 0) beginEmptyGeneration(turn, group);
  else {
    group.leaderId = null;
    // With a timeout of 0, the new deadline would be due again in this turn, without end.
    openRollCall(turn, group, Math.max(rebalanceTimeoutMs(group), 1));
  }
}

/** Undefined if no member has joined. */
function bestLeader({ members, leaderId }: Group): Member | undefined {
  const joined = [...members.values()].filter(({ hasJoined }) => hasJoined);
  const connected = joined.filter(({ joinToken }) => joinToken !== undefined);
  const candidates = connected.length > 0 ? connected : joined;
  return candidates.find(({ memberId }) => memberId === leaderId) ?? candidates[0];
}

/** Records a valid SyncGroup of the member. */
export function noteSync(turn: Turn, group: Group, member: Member): void {
  const { phase } = group;
  assert(isGeneration(phase), () => `group ${group.groupId} accepted a SyncGroup in ${group.state}`);
  phase.owingSync.delete(member.memberId);
  if (phase.owingSync.size === 0) turn.state.deadlines.clear(group.syncDeadline);
}

/**
 * Removes the members that never asked for their assignment. This also applies to a `Stable` group: if leader A assigns
 * partition 1 to B, and B only sends heartbeats, its session never expires and no one reads partition 1.
 */
export function onSyncDeadline(turn: Turn, group: Group): void {
  const late = isGeneration(group.phase) ? [...group.phase.owingSync] : [];
  if (late.length === 0) return;
  for (const memberId of late) {
    const member = group.members.get(memberId);
    assert(member !== undefined, () => `group ${group.groupId}: ${memberId} owes a SyncGroup, and is not a member`);
    expireMember(turn, group, member, 'sync');
  }
  const reason = `${late.length} members did not ask for their assignment in time`;
  rebalance(turn, group, { cause: 'syncTimedOut', reason });
}
