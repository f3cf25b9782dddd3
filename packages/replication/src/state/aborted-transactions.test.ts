import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type AbortedTransaction, encodeAbortedBlock, readAbortedBlock, transactionsIn } from './aborted-block.ts';
import { AbortedTransactions } from './aborted-transactions.ts';

/** Transactions with rising markers. Some began long before. */
const histories = fc
  .array(fc.tuple(fc.maxSafeNat(), fc.integer({ min: 1, max: 300 }), fc.integer({ min: 1, max: 40 })), {
    minLength: 1,
    maxLength: 1000,
    size: 'max',
  })
  .map((steps) => {
    let lastOffset = 0;
    return steps.map(([producerId, step, length]): AbortedTransaction => {
      lastOffset += step;
      const isLong = length === 40;
      return { producerId, firstOffset: Math.max(lastOffset - (isLong ? 20_000 : length), 0), lastOffset };
    });
  });

it('finds the transactions that a filter over all of them finds', async () => {
  const ranges = fc.array(fc.tuple(fc.nat(300_000), fc.nat(5000)), { minLength: 10, maxLength: 10 });
  const property = fc.property(histories, ranges, fc.nat(100_000), (history, wanted, startOffset) => {
    const aborted = new AbortedTransactions();
    for (const transaction of history) aborted.add(transaction);
    const restored = new AbortedTransactions(aborted.blocks());
    aborted.trim(startOffset);
    for (const [from, length] of wanted) {
      const [fromOffset, toOffset] = [from + startOffset, from + startOffset + length];
      const found = history.filter(({ firstOffset, lastOffset }) => lastOffset >= fromOffset && firstOffset < toOffset);
      expect(aborted.between(fromOffset, toOffset)).toEqual(found);
      expect(restored.between(fromOffset, toOffset)).toEqual(found);
    }
  });
  await fc.assert(property, { numRuns: 15 });
});

it('encodes every transaction, and finds damage', async () => {
  const property = fc.property(histories, fc.nat(), (history, place) => {
    const { bytes, ...range } = encodeAbortedBlock(history);
    const file = Buffer.concat([new Uint8Array(3), bytes, new Uint8Array(3)]);
    const read = readAbortedBlock(file, 3);
    expect(read).toMatchObject(range);
    expect(read && [...transactionsIn(read)]).toEqual(history);
    const position = 3 + (place % bytes.length);
    file[position] = (file[position] ?? 0) ^ 4;
    expect(readAbortedBlock(file, 3)).toBeUndefined();
  });
  await fc.assert(property, { numRuns: 30 });
});

it('takes few bytes for a transaction', () => {
  const aborted = new AbortedTransactions();
  for (let at = 0; at < 100_000; at++) {
    aborted.add({ producerId: 1000 + (at % 50), firstOffset: at * 20, lastOffset: at * 20 + 300 });
  }
  const sizeBytes = aborted.blocks().reduce((total, { bytes }) => total + bytes.length, 0);
  expect(sizeBytes / 100_000).toBeLessThan(6);
});
