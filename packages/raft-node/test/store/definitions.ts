import { defineTable, type Table } from '@streambus/raft-node';

/** Few values, so that rows return to earlier ones. Any higher value is a time at which its row expires. */
export const valueCount = 3;
/** A value for which an index function throws. */
export const poison = -1;

export type Rank = (value: number) => number | undefined;

/** Versions of one index. The first omits rows, and the second has another order. */
export const ranks: readonly Rank[] = [
  (value) => (value === 0 ? undefined : value % valueCount),
  (value) => {
    if (value === poison) throw new Error('the row has no rank');
    return 1 - (value % 2);
  },
];

export const maxExpiryDelayMs = 200;

/** How long after its time a row expires by a node's definition; undefined if that has no expiry. */
export function expiryDelayMs(nodeId: number): number | undefined {
  return [undefined, 0, maxExpiryDelayMs][nodeId % 3];
}

export function defineItems(rank: Rank | undefined, delayMs: number | undefined): Table<number> {
  return defineTable<number>({
    name: 'items',
    indexes: rank && { rank },
    expiresAt: delayMs === undefined ? undefined : (value) => (value < valueCount ? undefined : value + delayMs),
  });
}
