import { expect, it } from 'vitest';
import { blockBytes, ReceiptIndex } from './receipt-index.ts';

/** Two receipts fill a block. @returns the offsets that were read */
async function lookUp(index: ReceiptIndex, times: readonly number[], wanted: number, { id = 'a', from = 0 } = {}) {
  const offsets: number[] = [];
  await index.lookUp({ id, from, to: times.length }, [wanted], async (span, visit) => {
    for (let offset = span.from; offset < span.to; offset++) {
      offsets.push(offset);
      visit?.({ offset, size: blockBytes / 2, times: times.slice(offset, offset + 1) });
    }
  });
  return offsets;
}

const times = [10, 11, 31, 30, Number.NaN, 20, 40, 41];

it('reads only the blocks that may have a dead letter, and always the last receipts', async () => {
  const index = new ReceiptIndex();
  await Promise.all([lookUp(index, times, 0), lookUp(index, times, 0)]);
  expect(await lookUp(index, times, 99)).toEqual([6, 7]);
  for (const time of [30, 31]) expect(await lookUp(index, times, time)).toEqual([2, 3, 6, 7]);
  expect(await lookUp(index, [...times, 20], 20)).toEqual([4, 5, 6, 7, 8]);
  expect(await lookUp(index, [...times, 20], 30, { from: 3 })).toEqual([3, 8]);
});

it('reads all of another log, and forgets the least recently used one', async () => {
  const index = new ReceiptIndex();
  for (let id = 0; id <= 100; id++) expect(await lookUp(index, times, 0, { id: String(id) })).toHaveLength(8);
  expect(await lookUp(index, times, 0, { id: '1' })).toHaveLength(2);
  expect(await lookUp(index, times, 0, { id: '0' })).toHaveLength(8);
});
