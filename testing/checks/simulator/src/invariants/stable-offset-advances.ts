import type { CreateInvariant } from './invariant.ts';

/** The longest timeout of a transaction, and what a healthy cluster needs to find it and to write its markers. */
const limitMs = 12_000;

/** In a healthy cluster no transaction holds consumers up for longer than its timeout. */
export const stableOffsetAdvances: CreateInvariant = (violated) => {
  const waiting = new Map<string, { readonly offset: number; readonly sinceMs: number }>();
  return {
    name: 'The Last Stable Offset Advances',
    source: 'KIP-98, KIP-890: no transaction hangs',
    onStableOffset({ id }, { partition, lastStableOffset: offset, highWatermark, healthyMs, atMs }) {
      const key = `${id} ${partition}`;
      const known = waiting.get(key);
      if (offset >= highWatermark) waiting.delete(key);
      else if (known?.offset !== offset) waiting.set(key, { offset, sinceMs: atMs });
      else if (Math.min(atMs - known.sinceMs, healthyMs) > limitMs) {
        violated(`in ${partition} broker ${id} lets consumers wait at ${offset} since ${known.sinceMs} ms`);
      }
    },
  };
};
