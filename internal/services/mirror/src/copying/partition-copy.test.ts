import { encodeRecordBatch } from '@streambus/kafka';
import { silentLogger } from '@streambus/runtime';
import { createManualClock, createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { PartitionCopy } from './partition-copy.ts';

it('skips to the start of an empty source only if no batch can lie across it', async () => {
  const skipped: number[] = [];
  const copied = { kind: 'copied', endOffset: 0, sizeBytes: 0 };
  const partition = {
    topic: 't',
    partition: 0,
    logEndOffset: 0,
    earliestOffset: 0,
    logStartOffset: 0,
    highWatermark: 0,
    lastStableOffset: 0,
    settings: {},
    whenAcknowledged: async () => {},
    copies: {
      endTransactions: () => copied,
      skipTo(offset: number) {
        skipped.push(offset);
        return copied;
      },
    },
  };
  const store = { state: { topics: new Map() } } as never;
  const parts = { clock: createManualClock(), random: createSeededRandom(1), logger: silentLogger, store };
  const copy = new PartitionCopy(partition as never, '', parts);
  await parts.clock.advance(0);
  const respond = (highWatermark: number): void => {
    const response = {
      errorCode: 0,
      records: null,
      lastStableOffset: 28,
      highWatermark,
      divergingEpoch: { endOffset: -1 },
    };
    copy.take(response as never, 0, true);
  };
  copy.limit({ start: 28, end: 29 });
  respond(29);
  expect(skipped).toEqual([]);
  respond(28);
  expect(skipped).toEqual([28]);
});

/** A copy of three batches. Its followers acknowledge those above the high watermark when `replicate` is called. */
async function openCopy(highWatermark: number) {
  const replicated = Promise.withResolvers<void>();
  const partition = {
    topic: 't',
    partition: 0,
    logEndOffset: 3,
    earliestOffset: 0,
    highWatermark,
    lastStableOffset: 3,
    settings: {},
    read: async ({ fromOffset = 0 }) => ({ chunks: [encodeRecordBatch([{ value: 'v' }], { baseOffset: fromOffset })] }),
    whenAcknowledged: () => replicated.promise,
  };
  const clock = createManualClock();
  const store = { state: { topics: new Map() } } as never;
  const parts = { clock, random: createSeededRandom(1), logger: silentLogger, store };
  const copy = new PartitionCopy(partition as never, '', parts);
  await clock.advance(0);
  const replicate = async (): Promise<void> => {
    partition.highWatermark = partition.logEndOffset;
    replicated.resolve();
    await clock.advance(0);
  };
  return { copy, replicate };
}

it.each([0, 1])('compares the last batch of a new leader whose high watermark is %i', async (highWatermark) => {
  const { copy, replicate } = await openCopy(highWatermark);
  expect(copy.isReady(0)).toBe(false);
  await replicate();
  expect(copy.isReady(0)).toBe(true);
  expect(copy.fetchOffset).toBe(2);
});

it('continues when the high watermark of the source has reached the last batch again', async () => {
  const { copy } = await openCopy(3);
  const response = { errorCode: 0, records: null, divergingEpoch: { endOffset: -1 } };
  copy.take({ ...response, highWatermark: 2, lastStableOffset: 2 } as never, 0, true);
  expect(copy.sourceEndOffset).toBe(-1);
  copy.take({ ...response, highWatermark: 3, lastStableOffset: 3 } as never, 0, true);
  expect(copy.sourceEndOffset).toBe(3);
  expect(copy.problem).toBe('');
});

it('does not take a last batch that an open transaction holds back for a compared one', async () => {
  const { copy } = await openCopy(3);
  const response = { errorCode: 0, records: null, highWatermark: 3, divergingEpoch: { endOffset: -1 } };
  copy.take({ ...response, lastStableOffset: 1 } as never, 0, true);
  expect(copy.sourceEndOffset).toBe(-1);
  copy.take({ ...response, lastStableOffset: 3 } as never, 0, true);
  expect(copy.sourceEndOffset).toBe(3);
});

it('compares the last batch again before it accepts a response from another connection', async () => {
  const { copy } = await openCopy(3);
  const ends = { highWatermark: 3, lastStableOffset: 3, divergingEpoch: { endOffset: -1 } };
  const responseOfNewConnection = () => ({ errorCode: 0, records: null, ...ends, connection: { isAlive: () => true } });
  const [first, second] = [responseOfNewConnection(), responseOfNewConnection()];
  expect(await copy.isCompared()).toBe(false);
  copy.take(first as never, 0, true);
  expect(await copy.isCompared()).toBe(true);
  copy.take(second as never, 0, true);
  expect(await copy.isCompared()).toBe(false);
  copy.take(second as never, 0, true);
  expect(await copy.isCompared()).toBe(true);
});
