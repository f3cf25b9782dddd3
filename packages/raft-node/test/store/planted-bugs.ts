import type { StoreEntry } from '../../src/store/entry.ts';

/** Changes what the conflict check of every replica sees. */
export type PlantedBug = (entry: StoreEntry) => StoreEntry;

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
