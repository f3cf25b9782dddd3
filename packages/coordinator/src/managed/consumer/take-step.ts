import { assert } from '@streambus/runtime';
import type { Change } from './change.ts';
import type { ConsumerMember } from './member.ts';
import { reconcile, type Situation } from './reconcile.ts';
import { currentRecord } from './records.ts';

/**
 * Moves the member one step towards its target, and stores the result. A step that changes nothing has no record and
 * leaves the revocation timer running, so that a member cannot extend that timeout by heartbeats.
 */
export function takeStep(
  { turn, consumers, records }: Change,
  member: ConsumerMember,
  { reported, hasNewSubscription }: Pick<Situation, 'reported' | 'hasNewSubscription'>,
): void {
  const next = reconcile(member.current, {
    targetEpoch: consumers.assignmentEpoch,
    target: member.target,
    topicIds: consumers.subscriptions.topicIdsOf(member.subscription),
    hasNewSubscription,
    reported,
    isFree: (topicId, partition) => (consumers.ownerOf(topicId, partition) ?? member) === member,
  });
  if (next === member.current) return;
  assert(
    next.state !== 'unrevoked' || next.revoking.size > 0,
    () => `group ${consumers.groupId}: ${member.memberId} must confirm a revocation of no partition`,
  );
  consumers.setCurrent(member, next);
  records.push(currentRecord(consumers, member));

  // For a classic member the timer bounds the wait for its next request instead (`classic-members.ts`).
  const { deadlines } = turn.state;
  const { classic, rebalanceTimeoutMs } = member.details;
  const owesConfirmation = next.state === 'unrevoked' && classic === null;
  if (owesConfirmation) deadlines.set(member.revocation, turn.moment.monotonicMs + rebalanceTimeoutMs);
  else deadlines.clear(member.revocation);
}
