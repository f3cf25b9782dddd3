/**
 * One step of a member towards its target assignment (KIP-848). The step is chosen as a {@link Move} and then applied.
 * The specification, with its terms, is docs/internals/specifications/rebalances.md.
 */

import { assert } from '@streambus/runtime';
import type { PartitionsByTopic } from '../assignors/assignor.ts';
import type { CurrentAssignment } from './member.ts';
import {
  listsAny,
  mergePartitions,
  noPartitions,
  type OwnedPartitions,
  OwnedPartitionsBuilder,
  owns,
  samePartitions,
  type TopicPartitions,
  withoutPartitions,
} from './owned-partitions.ts';

/** What the coordinator knows when it handles a request of the member. */
export interface Situation {
  readonly targetEpoch: number;
  /** The member's part of the target. It can be older than the subscription. */
  readonly target: PartitionsByTopic;
  /** The topics to which the member subscribes now. */
  readonly topicIds: ReadonlySet<string>;
  /** Whether this request has changed the subscription. */
  readonly hasNewSubscription: boolean;
  /** The partitions that the member says it uses; null if it says nothing. */
  readonly reported: readonly TopicPartitions[] | null;
  /** Whether no other member owns the partition. */
  isFree(topicId: string, partition: number): boolean;
}

/** No move both revokes and grants, so a member gets no new partition while it has partitions to revoke. */
type Move =
  | { readonly kind: 'stay' }
  /** The member is told to give up `revoking`, and owns those partitions until it confirms that. */
  | { readonly kind: 'revoke'; readonly epoch: number; readonly revoking: OwnedPartitions }
  /** The member loses partitions that it does not use, which needs no confirmation. */
  | { readonly kind: 'drop'; readonly released: OwnedPartitions }
  /** The member reaches the target epoch: it loses what it does not use, and gets what is free. */
  | {
      readonly kind: 'advance';
      readonly epoch: number;
      readonly released: OwnedPartitions;
      readonly granted: OwnedPartitions;
      readonly state: 'stable' | 'unreleased';
    };

const stay: Move = { kind: 'stay' };

/** Returns the member's assignment after the step. That is `current` itself if the step changes nothing. */
export function reconcile(current: CurrentAssignment, situation: Situation): CurrentAssignment {
  const next = applyMove(current, chooseMove(current, situation));
  const isSame =
    next.state === current.state &&
    next.memberEpoch === current.memberEpoch &&
    samePartitions(next.assigned, current.assigned) &&
    samePartitions(next.revoking, current.revoking);
  return isSame ? current : next;
}

function chooseMove(current: CurrentAssignment, situation: Situation): Move {
  const { state, memberEpoch: epoch, revoking } = current;
  const isBlocked = state === 'unrevoked' && isAnyInUse(revoking, situation);
  const isUpToDate = state === 'stable' && epoch === situation.targetEpoch;
  if (!isBlocked && !isUpToDate) return followTarget(current, situation);

  // These members ignore the target, but must not keep a topic that they have left until the next one is computed.
  const left = unsubscribedPartitions(current, situation);
  if (left.size === 0) return stay;
  const owed = mergePartitions(revoking, left);
  return isAnyInUse(owed, situation) ? { kind: 'revoke', epoch, revoking: owed } : { kind: 'drop', released: left };
}

/**
 * The move of a member that has no revocation outstanding.
 *
 * The target can change faster than the member follows. Here A has partitions 0, 1 and 2 at epoch 1. Target 2 takes
 * partition 2 away, and before A confirms, target 3 exchanges partition 1 for partition 3, which B still owns.
 *
 * ```text
 * target     A reports   move       epoch   assigned   revoking
 * 2: 0 1     0 1 2       revoke     1       0 1        2
 * 3: 0 3     nothing     stay       1       0 1        2          blocked: silence does not prove a release
 * 3: 0 3     0 1         revoke     2       0          1          the epoch acknowledges the first revocation
 * 3: 0 3     0           advance    3       0                     `unreleased`, until B has revoked partition 3
 * 3: 0 3     0           advance    3       0 3                   `stable`
 * ```
 */
function followTarget(current: CurrentAssignment, situation: Situation): Move {
  const { targetEpoch } = situation;
  const wanted = wantedPartitions(situation);
  const surplus = withoutPartitions(current.assigned, wanted);
  if (isAnyInUse(surplus, situation)) {
    const hasConfirmed = current.state === 'unrevoked';
    const epoch = hasConfirmed ? Math.min(current.memberEpoch + 1, targetEpoch) : current.memberEpoch;
    return { kind: 'revoke', epoch, revoking: surplus };
  }

  const granted = new OwnedPartitionsBuilder();
  let state: 'stable' | 'unreleased' = 'stable';
  for (const [topicId, partitions] of wanted) {
    for (const partition of partitions.keys()) {
      if (owns(current.assigned, topicId, partition)) continue;
      if (situation.isFree(topicId, partition)) granted.add(topicId, partition, targetEpoch);
      else state = 'unreleased';
    }
  }
  return { kind: 'advance', epoch: targetEpoch, released: surplus, granted: granted.finish(), state };
}

function applyMove(current: CurrentAssignment, move: Move): CurrentAssignment {
  if (move.kind === 'stay') return current;
  if (move.kind === 'drop') return { ...current, assigned: withoutPartitions(current.assigned, move.released) };
  const epochs = {
    memberEpoch: move.epoch,
    // A client that misses the response still sends the epoch that it had before the last change of epoch.
    previousMemberEpoch: move.epoch === current.memberEpoch ? current.previousMemberEpoch : current.memberEpoch,
  };
  if (move.kind === 'revoke') {
    const { revoking } = move;
    assert(revoking.size > 0, 'a member is told to revoke no partition');
    return { ...epochs, state: 'unrevoked', assigned: withoutPartitions(current.assigned, revoking), revoking };
  }
  const kept = move.released.size === 0 ? current.assigned : withoutPartitions(current.assigned, move.released);
  return { ...epochs, state: move.state, assigned: mergePartitions(kept, move.granted), revoking: noPartitions };
}

/** Without a report, every partition counts as in use. */
function isAnyInUse(partitions: OwnedPartitions, { reported }: Situation): boolean {
  return partitions.size > 0 && (reported === null || listsAny(reported, partitions));
}

function wantedPartitions({ target, targetEpoch, topicIds }: Situation): OwnedPartitions {
  const wanted = new OwnedPartitionsBuilder();
  for (const [topicId, partitions] of target) {
    if (!topicIds.has(topicId)) continue;
    for (const partition of partitions) wanted.add(topicId, partition, targetEpoch);
  }
  return wanted.finish();
}

/** The assigned partitions of the topics that a new subscription lacks. */
function unsubscribedPartitions({ assigned }: CurrentAssignment, situation: Situation): OwnedPartitions {
  if (!situation.hasNewSubscription) return noPartitions;
  return new Map([...assigned].filter(([topicId]) => !situation.topicIds.has(topicId)));
}
