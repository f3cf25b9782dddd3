import { withoutCondition } from '../../src/store/condition.ts';
import type { StoreEntry } from '../../src/store/entry.ts';

/** Changes what the conflict check of every replica sees. */
export interface PlantedBug {
  (entry: StoreEntry): StoreEntry;
  /** Leaders append the conditions of lookups without checking them. */
  readonly skipsReview?: boolean;
}

/** The workloads' own transactions all set a row, which identifies them. */
export function isSweep({ writes }: StoreEntry): boolean {
  return writes.length > 0 && writes.every(({ value }) => value === undefined);
}

const unchecked = (entry: StoreEntry): StoreEntry => ({ ...entry, reads: { keys: [], ranges: [] }, digest: '' });

export const plantedBugs: Readonly<Record<string, PlantedBug>> = {
  'skips transactions that read only ranges': (entry) => (entry.reads.keys.length === 0 ? unchecked(entry) : entry),
  'skips transactions that read only keys': (entry) => (entry.reads.ranges.length === 0 ? unchecked(entry) : entry),
  'allows write skew': (entry) => {
    const { reads, writes } = entry;
    const readsOnlyOtherKeys = reads.keys.every((read) => writes.every(({ key }) => key !== read.key));
    return reads.ranges.length === 0 && readsOnlyOtherKeys ? unchecked(entry) : entry;
  },
};

/** These show only with indexes and expiry. */
export const plantedIndexBugs: Readonly<Record<string, PlantedBug>> = {
  'misses a row that enters the result of a lookup': Object.assign((entry: StoreEntry) => withoutCondition(entry), {
    skipsReview: true,
  }),
  'lets expiry delete a renewed row': (entry) => (isSweep(entry) ? unchecked(entry) : entry),
};
