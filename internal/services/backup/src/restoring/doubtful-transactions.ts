import { maxNames, nameMany } from './describe-losses.ts';

/**
 * Why a transaction may be restored in part. The operator's remedy is the same for all.
 *
 * - `compacted`: it is aborted, but its records were compacted before their upload and stay visible.
 * - `marker-not-saved`: compacted records have no marker, because the upload stopped before it or it has expired.
 * - `marker-absent`: its records are visible, and another of its partitions certainly lacks the marker.
 * - `marker-ambiguous`: no marker identifies its decision, so other partitions may have the opposite outcome.
 * - `decision-compacted`: it is aborted here, and compaction may have removed the coordinator's decision to commit.
 * - `decision-not-saved`: its records are visible, but the backup of its coordinator ends before the decision.
 * - `aborted-elsewhere`: its records are visible here, and aborted in another partition.
 * - `clocks-disagree`: its markers prove nothing, and not both clocks show that it was in time.
 */
export type Doubt =
  | 'compacted'
  | 'marker-not-saved'
  | 'marker-absent'
  | 'marker-ambiguous'
  | 'decision-compacted'
  | 'decision-not-saved'
  | 'aborted-elsewhere'
  | 'clocks-disagree';

interface Place {
  readonly topic: string;
  readonly partition: number;
}

/** One partition's share of a transaction that may be restored in part. */
export interface DoubtfulTransaction extends Place {
  /** The offset of its first record that is in doubt. */
  readonly offset: number;
  readonly reason: Doubt;
}

export function doubtAt({ topic, partition }: Place, offset: number, reason: Doubt): DoubtfulTransaction {
  return { topic, partition, offset, reason };
}

/** One sentence for each partition. */
export function describeDoubts(doubts: readonly DoubtfulTransaction[]): readonly string[] {
  return Array.from(
    Map.groupBy(doubts, ({ topic, partition }) => `${topic}-${partition}`),
    ([name, own]) => {
      const offsets = [...new Set(own.map(({ offset }) => offset))].sort((one, other) => one - other);
      return `${name}: a transaction may not be atomic; try an earlier --until, or check the records from the offsets ${nameOffsets(offsets)}`;
    },
  );
}

/** A list that is cut ends with its last offset, so that an operator knows how far to check. */
function nameOffsets(sorted: readonly number[]): string {
  const named = nameMany(sorted.map(String));
  return sorted.length > maxNames ? `${named} up to ${sorted.at(-1)}` : named;
}
