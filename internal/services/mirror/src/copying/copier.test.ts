import { protocolError } from '@streambus/client/parts';
import { batchLastOffset, encodeRecordBatch, errorCodes, stampBatch } from '@streambus/kafka';
import { delay, silentLogger } from '@streambus/runtime';
import { createManualClock, createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { CatchUpLimit } from './catch-up-limit.ts';
import { Copier } from './copier.ts';
import { PartitionCopy } from './partition-copy.ts';

const mebibyte = 2 ** 20;
const recordBytes = 1024;
/** Every response is a part of it; nothing here reads the records. */
const anyBytes = new Uint8Array(mebibyte);
const offsets = { logEndOffset: 0, earliestOffset: 0, logStartOffset: 0, highWatermark: 0 };
const emptyPartition = { topic: 't', ...offsets, producers: [], settings: {}, whenAcknowledged: async () => {} };

/** A cluster whose partitions grow evenly, and a copy that lacks the backlog. Sizes are in MiB, of all partitions together. */
function mirror({ partitions = 12, backlog = 1000, perSecond = 0, limit = 10, roundTripMs = 1 }) {
  const clock = createManualClock();
  const random = createSeededRandom(1);
  const startedMs = clock.monotonicMs();
  const records = (mebibytes: number): number => Math.floor((mebibytes * mebibyte) / recordBytes / partitions);
  const endOffset = (): number => records(backlog + (perSecond * (clock.monotonicMs() - startedMs)) / 1000);
  const leaders = new Map<number, number>();
  const source = {
    topics: new Map([['t', { name: 't', id: '' }]]),
    leaderOf: (_topic: string, partition: number) => leaders.get(partition) ?? 1,
    async fetch(_: number, wanted: { fetchOffset: number; partitionMaxBytes: number }[], { maxBytes = 0 }) {
      const end = endOffset();
      await delay(clock, Math.max(roundTripMs, 10));
      let left = maxBytes;
      return wanted.map(({ fetchOffset, partitionMaxBytes }) => {
        const count = Math.min(end - fetchOffset, Math.floor(Math.min(left, partitionMaxBytes) / recordBytes));
        left -= count * recordBytes;
        const ends = { lastStableOffset: end, highWatermark: end, divergingEpoch: { endOffset: -1 } };
        return { errorCode: 0, records: anyBytes.subarray(0, count * recordBytes), ...ends };
      });
    },
  };
  const throttle = new CatchUpLimit(limit * mebibyte, startedMs);
  const copier = new Copier({ source: source as never, clock, random, logger: silentLogger, throttle });
  const copies = Array.from({ length: partitions }, (_, index) => {
    const partition = {
      ...emptyPartition,
      partition: index,
      lastStableOffset: 0,
      copies: {
        append({ length }: Uint8Array) {
          partition.logEndOffset += length / recordBytes;
          partition.highWatermark = partition.logEndOffset;
          return { kind: 'copied', endOffset: partition.logEndOffset, sizeBytes: length };
        },
      },
    };
    const store = { state: { topics: new Map() }, configureTopic: async () => {} } as never;
    return new PartitionCopy(partition as never, '', { clock, random, logger: silentLogger, store });
  });
  for (const copy of copies) copier.add(copy);
  return {
    throttle,
    clock,
    leaders,
    copies,
    /** The lag in MiB after more seconds. */
    async lagAfter(seconds: number): Promise<number> {
      await clock.advance(seconds * 1000);
      const lag = copies.reduce((sum, { partition }) => sum + endOffset() - partition.logEndOffset, 0);
      return (lag * recordBytes) / mebibyte;
    },
    [Symbol.dispose]: () => copier.close(),
  };
}

describe('the lag of a mirror', () => {
  it.each([
    ['of an idle cluster', {}],
    ['of a cluster that gets five times the limit', { perSecond: 50 }],
    ['of one partition that gets twice the limit', { partitions: 1, perSecond: 20 }],
    ['of many partitions', { partitions: 50, perSecond: 30 }],
    ['of another continent', { roundTripMs: 150, perSecond: 20 }],
    ['with a high limit and a long way', { limit: 100, backlog: 10_000, roundTripMs: 50 }],
  ])('%s shrinks by the limit', async (_, shape) => {
    const { limit = 10 } = shape as { limit?: number };
    using copying = mirror(shape);
    const before = await copying.lagAfter(3);
    const perSecond = (before - (await copying.lagAfter(6))) / 6;
    expect(perSecond).toBeGreaterThan(0.9 * limit);
    expect(perSecond).toBeLessThan(1.1 * limit);
  });

  it('ends, although the source cluster gets more than the limit', async () => {
    using copying = mirror({ backlog: 100, perSecond: 50 });
    expect(await copying.lagAfter(30)).toBeLessThan(2);
    expect(await copying.lagAfter(2)).toBeLessThan(2);
  });

  it('ends for a partition that moves to a source broker from which nothing was fetched', async () => {
    using copying = mirror({ partitions: 2, backlog: 20 });
    expect(await copying.lagAfter(0.5)).toBeGreaterThan(0);
    copying.leaders.set(1, 2);
    expect(await copying.lagAfter(5)).toBe(0);
  });

  it('grows by all that comes while the limit is 0', async () => {
    using copying = mirror({ perSecond: 50 });
    await copying.lagAfter(2);
    copying.throttle.change(0, copying.clock.monotonicMs());
    const before = await copying.lagAfter(1);
    expect((await copying.lagAfter(10)) - before).toBeCloseTo(500, 0);
  });
});

it('drops a response if the log has lost records since the request', async () => {
  using copying = mirror({ partitions: 1, limit: Number.POSITIVE_INFINITY, roundTripMs: 100 });
  await copying.clock.advance(450);
  const partition = copying.copies[0]?.partition ?? { logEndOffset: 0 };
  expect(partition.logEndOffset).toBeGreaterThan(0);
  Object.assign(partition, { logEndOffset: 0 });
  await copying.clock.advance(100);
  expect(partition.logEndOffset).toBe(0);
  await copying.clock.advance(100);
  expect(partition.logEndOffset).toBeGreaterThan(0);
});

it('copies other partitions while the source cannot list the offsets of one', async () => {
  const clock = createManualClock();
  const random = createSeededRandom(1);
  const batchAt = (offset: number): Uint8Array => {
    const batch = encodeRecordBatch([{ key: null, value: null }], { timestamp: 0 });
    stampBatch(batch, 0, offset, 0);
    return batch;
  };
  const ends = { lastStableOffset: 5, highWatermark: 5, divergingEpoch: { endOffset: -1 } };
  const source = {
    topics: new Map([['t', { name: 't', id: '' }]]),
    leaderOf: () => 1,
    refresh: async () => {},
    async fetch(_: number, wanted: { partition: number; fetchOffset: number }[]) {
      await delay(clock, 100);
      return wanted.map(({ partition, fetchOffset }) =>
        partition === 0
          ? { errorCode: 0, records: fetchOffset < 5 ? batchAt(fetchOffset) : null, ...ends }
          : { errorCode: errorCodes.OFFSET_OUT_OF_RANGE },
      );
    },
    // A new leader responds like this until its high watermark has caught up (KIP-207).
    ends: () => Promise.reject(protocolError('cannot list offsets', errorCodes.OFFSET_NOT_AVAILABLE)),
  };
  const throttle = new CatchUpLimit(Number.POSITIVE_INFINITY, clock.monotonicMs());
  const copier = new Copier({ source: source as never, clock, random, logger: silentLogger, throttle });
  const store = { state: { topics: new Map() } } as never;
  const partitions = [0, 1].map((index) => {
    const partition = {
      ...emptyPartition,
      partition: index,
      read: async ({ fromOffset = 0 }) => ({ chunks: [batchAt(fromOffset)] }),
      copies: {
        append({ length }: Uint8Array) {
          partition.highWatermark = ++partition.logEndOffset;
          return { kind: 'copied', endOffset: partition.logEndOffset, sizeBytes: length };
        },
      },
    };
    copier.add(new PartitionCopy(partition as never, '', { clock, random, logger: silentLogger, store }));
    return partition;
  });
  await clock.advance(60_000);
  copier.close();
  expect(partitions.map(({ logEndOffset }) => logEndOffset)).toEqual([5, 0]);
});

it("accepts a gap only after it has read the source's settings, and copies other partitions meanwhile", async () => {
  const clock = createManualClock();
  const random = createSeededRandom(1);
  const ends = { lastStableOffset: 3, highWatermark: 3, divergingEpoch: { endOffset: -1 } };
  let isReadable = false;
  const source = {
    topics: new Map([['t', { name: 't', id: '' }]]),
    leaderOf: () => 1,
    async fetch(_: number, wanted: { partition: number; fetchOffset: number }[]) {
      await delay(clock, 100);
      return wanted.map(({ partition, fetchOffset }) => {
        const baseOffset = partition === 0 ? 2 : fetchOffset;
        const records = fetchOffset < 3 ? encodeRecordBatch([{ value: 'v' }], { baseOffset }) : null;
        return { errorCode: 0, records, ...ends };
      });
    },
    async settingsOf() {
      if (!isReadable) throw protocolError('cannot describe settings', errorCodes.REQUEST_TIMED_OUT);
      return {
        settings: new Map([['t', { effective: new Map([['cleanup.policy', 'delete']]) }]]),
        problems: new Map(),
      };
    },
  };
  const throttle = new CatchUpLimit(Number.POSITIVE_INFINITY, clock.monotonicMs());
  const copier = new Copier({ source: source as never, clock, random, logger: silentLogger, throttle });
  const store = { state: { topics: new Map() } } as never;
  const copies = [0, 1].map((index) => {
    const partition = {
      ...emptyPartition,
      partition: index,
      logEndOffset: 1,
      copies: {
        append(batch: Uint8Array) {
          partition.logEndOffset = batchLastOffset(batch) + 1;
          return { kind: 'copied', endOffset: partition.logEndOffset, sizeBytes: batch.length };
        },
      },
    };
    return new PartitionCopy(partition as never, '', { clock, random, logger: silentLogger, store });
  });
  for (const copy of copies) copier.add(copy);
  await clock.advance(5000);
  expect(copies.map(({ partition }) => partition.logEndOffset)).toEqual([1, 3]);
  expect(copies[0]?.problem).toContain("until the source's delete.retention.ms is known");
  isReadable = true;
  await clock.advance(20_000);
  copier.close();
  expect(copies[0]).toMatchObject({ problem: '', partition: { logEndOffset: 3 } });
});

it('drops a late response if a new source leader has sent the records since the request', async () => {
  using copying = mirror({ partitions: 1, limit: Number.POSITIVE_INFINITY, roundTripMs: 100 });
  await copying.clock.advance(450);
  const partition = copying.copies[0]?.partition ?? { logEndOffset: 0 };
  const logEndOffset = partition.logEndOffset + 5000;
  Object.assign(partition, { logEndOffset });
  await copying.clock.advance(100);
  expect(partition.logEndOffset).toBe(logEndOffset);
});
