import { nameSome } from '@streambus/runtime';

/** Offsets whose records are missing from the backup. */
export interface MissingRecords {
  readonly topic: string;
  readonly partition: number;
  readonly fromOffset: number;
  /** Exclusive. */
  readonly toOffset: number;
}

/** A partition of the metadata that was never saved completely, or long before the others. */
export interface UnsavedPartition {
  readonly topic: string;
  readonly partition: number;
  /** Records that were acknowledged after this wall time may be missing; 0 if any may be. */
  readonly completeMs: number;
}

/** One partition's share of a transaction that a restore aborted, although it was or may have been committed. */
export interface AbortedTransaction extends MissingRecords {
  readonly producerId: number;
  /**
   * `late`: it was committed after the time until which all partitions are saved. `damaged`: its marker may be among
   * missing offsets. `mirrored`: a mirror has copied it, and its marker was not saved.
   */
  readonly reason: 'late' | 'damaged' | 'mirrored';
}

/** The data that is missing from a backup state. */
export interface Losses {
  readonly missing: readonly MissingRecords[];
  readonly unsaved: readonly UnsavedPartition[];
}

export const maxNames = 20;

/** One sentence for each loss. */
export function describeLosses({ missing, unsaved }: Losses): readonly string[] {
  const ranges = missing.map((gap) => `${nameOf(gap)} lacks the offsets ${gap.fromOffset} to ${gap.toOffset - 1}`);
  const partitions = Array.from(
    Map.groupBy(unsaved, ({ completeMs }) => completeMs),
    ([completeMs, group]) => {
      const when =
        completeMs === 0 ? 'never saved completely, so any' : `last saved at ${isoTime(completeMs)}, so later`;
      return `${when} records may be missing: ${describePartitions(group)}`;
    },
  );
  return [...ranges, ...partitions];
}

/** One sentence for each partition and reason. */
export function describeAborted(aborted: readonly AbortedTransaction[], transactionsMs: number): readonly string[] {
  const groups = Map.groupBy(aborted, (one) => `${nameOf(one)} ${one.reason}`);
  return Array.from(groups.values()).flatMap((group) => {
    const [first] = group;
    if (first === undefined) return [];
    const from = group.reduce((least, one) => Math.min(least, one.fromOffset), first.fromOffset);
    const to = group.reduce((most, one) => Math.max(most, one.toOffset), first.toOffset);
    const count = group.length === 1 ? '1 transaction' : `${group.length} transactions`;
    const why = {
      late: `committed after ${isoTime(transactionsMs)} and possibly saved only in part`,
      damaged: 'whose outcome may be among the missing offsets',
      mirrored: 'which a mirror has copied and the source cluster may have committed',
    }[first.reason];
    return `${nameOf(first)}: aborted ${count} in the offsets ${from} to ${to - 1}, ${why}`;
  });
}

export const isoTime = (timeMs: number): string => new Date(timeMs).toISOString();

/** Reports of missing records name more items than other messages do. */
export function nameMany(names: readonly string[]): string {
  return nameSome(names, maxNames);
}

/** Every topic is named, so that the many partitions of one topic do not hide other topics. */
function describePartitions(partitions: readonly UnsavedPartition[]): string {
  const byTopic = Map.groupBy(partitions, ({ topic }) => topic);
  return Array.from(byTopic.values(), (own) => nameMany(own.map(nameOf))).join('; ');
}

const nameOf = ({ topic, partition }: Pick<MissingRecords, 'partition' | 'topic'>): string => `${topic}-${partition}`;
