/**
 * Member ids that were given out with MEMBER_ID_REQUIRED and have not been used yet (KIP-394). A client that times out
 * and retries its first JoinGroup thus leaves only ids behind, and no members with their metadata.
 */

import { assert } from '@streambus/runtime';
import { Deadline } from '../state/deadlines.ts';
import type { DeadlineEvent, Group } from '../state/group.ts';
import type { Turn } from '../state/partition-state.ts';
import { checkRollCall } from './rebalance.ts';

export function reserveId(turn: Turn, group: Group, memberId: string, timeoutMs: number): void {
  const isNew = !group.members.has(memberId) && !group.pendingMembers.has(memberId);
  assert(isNew, () => `group ${group.groupId} already knows the id ${memberId}`);
  const expiry = new Deadline<DeadlineEvent>({ type: 'pendingMember', group, memberId });
  group.pendingMembers.set(memberId, expiry);
  turn.state.deadlines.set(expiry, turn.moment.monotonicMs + timeoutMs);
}

/** Ends the reservation of an id that becomes a member in this turn. The join phase must not end in between. */
export function redeemId(turn: Turn, group: Group, memberId: string): void {
  const expiry = group.pendingMembers.get(memberId);
  assert(expiry !== undefined, () => `group ${group.groupId} has not reserved the id ${memberId}`);
  group.pendingMembers.delete(memberId);
  turn.state.deadlines.clear(expiry);
}

/** Ends the reservation of an id that will not be used, which may end the join phase. Returns whether there was one. */
export function releaseId(turn: Turn, group: Group, memberId: string): boolean {
  if (!group.pendingMembers.has(memberId)) return false;
  redeemId(turn, group, memberId);
  checkRollCall(turn, group);
  return true;
}
