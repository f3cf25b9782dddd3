import { expect, it } from 'vitest';
import { TransactionState } from './transaction-state.ts';

it('keeps the stable offset at a transaction until its marker is replicated, as in the example', () => {
  const state = new TransactionState();
  const append = (offset: number, producerId: number, committed?: boolean): void => {
    const producer = { producerId, producerEpoch: 0 };
    const batch = { ...producer, firstSequence: 0, lastSequence: 0, isTransactional: producerId >= 0 };
    const marker = committed === undefined ? undefined : { ...producer, committed, coordinatorEpoch: 0 };
    state.record(batch, marker, { firstOffset: offset, lastOffset: offset, timestampMs: 0 }, 0);
  };
  const [a, b, plain] = [1, 2, -1];
  append(10, a);
  append(11, b);
  append(12, a, true);
  append(13, plain);
  expect(state.stableEndOffset(12)).toBe(10);
  expect(state.stableEndOffset(13)).toBe(11);
  append(14, b, false);
  expect(state.stableEndOffset(14)).toBe(11);
  expect(state.stableEndOffset(15)).toBe(15);
});
