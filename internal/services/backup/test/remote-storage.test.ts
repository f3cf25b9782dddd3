import {
  batchLastOffset,
  createCompression,
  decodeRecords,
  encodeRecordBatch,
  encodeTransactionMarker,
  nextBatch,
  stampBatch,
} from '@streambus/kafka';
import { createMemoryStore, type ObjectStore, ObjectStoreError } from '@streambus/object-store';
import { PartitionError, type RemoteBatches, type RemoteRecords } from '@streambus/replication';
import { delay, silentLogger } from '@streambus/runtime';
import { createManualClock, createMemoryDisk, createRecordingLogger } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { RemoteStorage, type RemoteStorageDependencies } from '../src/index.ts';
import { keysIn } from './running-backup.ts';

const topicId = '6f0f8f0a-94d8-4e0c-8b0a-000000000001';

/** A bucket with the segments of one partition. */
class Bucket {
  readonly store: ObjectStore;
  readonly inner = createMemoryStore();
  gets: string[] = [];
  failure: Error | undefined;

  constructor() {
    this.store = {
      ...this.inner,
      get: async (key, range) => {
        if (this.failure !== undefined) throw this.failure;
        if (range === undefined)
          this.gets.push(
            key
              .split('/')
              .at(-1)
              ?.split('-')[0]
              ?.replace(/^0+(?=\d)/, '') ?? '',
          );
        return this.inner.get(key, range);
      },
    };
  }

  /** Saves batches as one segment, as a leader in this epoch. */
  async save(fromOffset: number, batches: readonly Uint8Array[], epoch = 0, savedMs = fromOffset): Promise<number> {
    let offset = fromOffset;
    for (const batch of batches) {
      stampBatch(batch, 0, offset, epoch);
      offset = batchLastOffset(batch) + 1;
    }
    const digits = (value: number): string => String(value).padStart(16, '0');
    const key = `cluster/segments/${topicId}/0/${digits(fromOffset)}-${digits(offset)}-${epoch}-${savedMs}`;
    await this.inner.put(key, Buffer.concat(batches));
    return offset;
  }
}

function batch(values: readonly string[], options: Parameters<typeof encodeRecordBatch>[1] = {}): Uint8Array {
  return encodeRecordBatch(
    values.map((value) => ({ value })),
    options,
  );
}

function open(bucket: Bucket, changes: Partial<RemoteStorageDependencies> = {}, maxCacheBytes = 1e6) {
  const clock = createManualClock();
  const storage = new RemoteStorage(
    { clusterId: 'cluster', directory: '/data/remote-cache', maxCacheBytes, maxWaitMs: () => 500 },
    {
      store: bucket.store,
      disk: createMemoryDisk({ directories: ['/data'] }),
      clock,
      logger: silentLogger,
      compression: createCompression(),
      metadata: {
        state: { topics: new Map(), topicNamesById: new Map() },
      } as unknown as RemoteStorageDependencies['metadata'],
      copiedRecords: () => undefined,
      confirmCopied: async () => true,
      onMissing: () => {},
      ...changes,
    },
  );
  return { storage, clock, records: storage.open(topicId, 0) };
}

const whole = { endOffset: 1000, maxBytes: 1e6, minOneBatch: true, localOffset: 1000 };
const committed = { ...whole, isolation: 'committed' } as const;
const of = (producerId: number) => ({ producerId, producerEpoch: 0, baseSequence: 0, isTransactional: true });
const marker = (producerId: number, isCommit: boolean) =>
  encodeTransactionMarker({ producerId, producerEpoch: 0, coordinatorEpoch: 0, committed: isCommit }, 1);

function valuesOf({ chunks }: RemoteBatches): string[] {
  const values: string[] = [];
  for (const chunk of chunks) {
    for (let at = 0; at < chunk.length; at = nextBatch(chunk, at)) {
      for (const { value } of decodeRecords(chunk, at)) values.push(Buffer.from(value ?? []).toString());
    }
  }
  return values;
}

async function readAll(records: RemoteRecords, fromOffset: number, endOffset: number, maxBytes = 100) {
  const values: string[] = [];
  for (let offset = fromOffset; offset < endOffset;) {
    const found = await records.read({ ...whole, fromOffset: offset, endOffset, localOffset: endOffset, maxBytes });
    if (found === undefined) continue;
    expect(found.nextOffset).toBeGreaterThan(offset);
    values.push(...valuesOf(found));
    offset = found.nextOffset;
  }
  return values;
}

describe('old records', () => {
  it('are read in order from one segment after the other, each fetched once', async () => {
    const bucket = new Bucket();
    const names = (from: number, count: number) => Array.from({ length: count }, (_, index) => `${from + index}`);
    let end = await bucket.save(0, [batch(names(0, 3)), batch(names(3, 4))]);
    end = await bucket.save(end, [batch(names(7, 1)), batch(names(8, 5)), batch(names(13, 2))]);
    end = await bucket.save(end, [batch(names(15, 5))]);
    const { records, storage } = open(bucket);
    expect(await readAll(records, 0, end)).toEqual(names(0, 20));
    // The batch with the offset is returned whole.
    expect(valuesOf((await records.read({ ...whole, fromOffset: 9, localOffset: end })) as RemoteBatches)).toEqual(
      names(8, 7),
    );
    expect(bucket.gets).toEqual(['0', '7', '15']);
    expect(storage.status).toMatchObject({ errors: 0 });
  });

  it('are those of the leader that stayed, after an unclean election', async () => {
    const bucket = new Bucket();
    await bucket.save(0, [batch(['a', 'b']), batch(['lost', 'lost']), batch(['lost'])], 1);
    await bucket.save(2, [batch(['c', 'd', 'e'])], 4);
    expect(await readAll(open(bucket).records, 0, 5)).toEqual(['a', 'b', 'c', 'd', 'e']);
  });

  it('are fetched again when they had to make room, and the disk keeps no more than it may', async () => {
    const bucket = new Bucket();
    const large = 'x'.repeat(1000);
    let end = 0;
    for (let count = 0; count < 6; count++) end = await bucket.save(end, [batch([large])]);
    const { records, storage } = open(bucket, {}, 3000);
    for (let round = 0; round < 2; round++) expect(await readAll(records, 0, end)).toHaveLength(6);
    expect(bucket.gets.length).toBeGreaterThan(6);
    expect(storage.status.cachedBytes).toBeLessThanOrEqual(3000);
  });

  it('name the aborted transactions that they belong to, also where the end is in a later segment or in none', async () => {
    const bucket = new Bucket();
    let end = await bucket.save(0, [
      batch(['aborted 1'], of(1)),
      marker(1, false),
      batch(['committed 2'], of(2)),
      batch(['aborted 3'], of(3)),
      batch(['open 4'], of(4)),
    ]);
    end = await bucket.save(end, [marker(2, true), marker(3, false)]);
    const { records } = open(bucket);
    expect(await records.read({ ...committed, localOffset: end, fromOffset: 0 })).toMatchObject({
      aborted: [
        { producerId: 1, firstOffset: 0, lastOffset: 1 },
        { producerId: 3, firstOffset: 3, lastOffset: 6 },
      ],
      undecided: [{ producerId: 4, firstOffset: 4 }],
    });
    expect(await records.read({ ...committed, localOffset: end, fromOffset: 2, maxBytes: 1 })).toMatchObject({
      aborted: [],
      undecided: [],
    });
  });

  it('stay committed when their producer later aborts a transaction without records, or a marker is repeated', async () => {
    const bucket = new Bucket();
    const end = await bucket.save(0, [
      batch(['a'], of(1)),
      marker(1, true),
      marker(1, false),
      batch(['b'], of(1)),
      marker(1, false),
      marker(1, false),
    ]);
    const found = await open(bucket).records.read({ ...committed, fromOffset: 0, localOffset: end });
    expect(found?.aborted).toEqual([{ producerId: 1, firstOffset: 3, lastOffset: 4 }]);
  });

  it('are not decided by a later marker while the object with their own is missing', async () => {
    const bucket = new Bucket();
    await bucket.save(0, [batch(['committed'], of(1))]);
    const end = await bucket.save(2, [batch(['aborted'], of(1)), marker(1, false)]);
    const read = open(bucket).records.read({ ...committed, fromOffset: 0, localOffset: end });
    await expect(read).rejects.toThrow('has no object with offset 1');
  });

  it('are not decided by an earlier marker that a later, overlapping object repeats', async () => {
    const bucket = new Bucket();
    const batches = () => [batch(['aborted'], of(1)), marker(1, false), batch(['committed'], of(1)), marker(1, true)];
    await bucket.save(0, batches().slice(0, 3), 0, 200);
    const end = await bucket.save(1, batches().slice(1), 0, 100);
    const found = await open(bucket).records.read({ ...committed, fromOffset: 2, localOffset: end });
    expect(found).toMatchObject({ aborted: [], undecided: [] });
  });

  it('are right or refused, whichever bit of their object is flipped, and other objects stay readable', async () => {
    const bucket = new Bucket();
    await bucket.save(0, [batch(['before'])]);
    await bucket.save(1, [batch(['a', 'b']), batch(['c']), batch(['d'])]);
    await bucket.save(5, [batch(['after'])]);
    const key = (await keysIn(bucket.inner))[1] ?? '';
    const { bytes } = await bucket.inner.get(key);
    const original = Uint8Array.from(bytes);
    const offsetsOf = (found: RemoteBatches | undefined) =>
      found?.chunks.flatMap((chunk) => {
        const all = [];
        for (let at = 0; at < chunk.length; at = nextBatch(chunk, at))
          all.push(...Array.from(decodeRecords(chunk, at), ({ offset }) => offset));
        return all;
      });
    let refusals = 0;
    for (let bit = 0; bit < original.length * 8; bit++) {
      await bucket.inner.put(key, original.with(bit >> 3, (original[bit >> 3] ?? 0) ^ (1 << (bit & 7))));
      const { records } = open(bucket);
      const read = (fromOffset: number) => records.read({ ...whole, fromOffset, localOffset: 6 });
      const found = await read(1).catch((thrown: unknown) => {
        expect(`${thrown}`).toContain('is damaged');
        refusals++;
        return undefined;
      });
      if (found !== undefined)
        expect([valuesOf(found), offsetsOf(found)], `bit ${bit}`).toEqual([
          ['a', 'b', 'c', 'd'],
          [1, 2, 3, 4],
        ]);
      if (bit % 64 === 0) expect([offsetsOf(await read(0)), offsetsOf(await read(5))]).toEqual([[0], [5]]);
    }
    // Only the leader epochs of the three batches are not checked.
    expect(refusals).toBe((original.length - 3 * 4) * 8);
  });

  it('are decided by the intact marker in a damaged object', async () => {
    const bucket = new Bucket();
    await bucket.save(0, [batch(['aborted'], of(1))]);
    const damaged = batch(['another record']);
    damaged.set([1], damaged.length - 3);
    const end = await bucket.save(1, [damaged, marker(1, false)]);
    const { records } = open(bucket);
    const found = await records.read({ ...committed, fromOffset: 0, localOffset: end });
    expect(found).toMatchObject({ aborted: [{ producerId: 1, firstOffset: 0 }], undecided: [] });
    await expect(records.read({ ...committed, fromOffset: 1, localOffset: end })).rejects.toThrow('is damaged');
  });

  it('are not decided by a marker in the value of a record, to which a damaged length points', async () => {
    const bucket = new Bucket();
    await bucket.save(0, [batch(['committed'], of(1))]);
    const forged = Buffer.from(marker(1, false));
    const carrier = Buffer.from(
      encodeRecordBatch([{ value: Buffer.concat([forged, Buffer.alloc(128 - forged.length - 1)]) }]),
    );
    const end = await bucket.save(1, [carrier, marker(1, true)]);
    const key = (await keysIn(bucket.inner))[1] ?? '';
    const bytes = Buffer.from((await bucket.inner.get(key)).bytes);
    bytes.writeInt32BE(bytes.readInt32BE(8) ^ 128, 8);
    expect(nextBatch(bytes, 0)).toBe(carrier.indexOf(forged));
    await bucket.inner.put(key, bytes);
    await expect(open(bucket).records.read({ ...committed, fromOffset: 0, localOffset: end })).rejects.toThrow(
      'is damaged',
    );
  });

  it('do not expire because a listing lacks them', async () => {
    const bucket = new Bucket();
    const state = {
      topics: new Map([['orders', { name: 'orders', partitions: [{ startOffset: 0, leaderEpoch: 0 }] }]]),
      topicNamesById: new Map([[topicId, 'orders']]),
    };
    const { records } = open(bucket, { metadata: { state } as unknown as RemoteStorageDependencies['metadata'] });
    const kept = (nowMs: number) =>
      records.firstRetained({ nowMs, retentionMs: 10_000, retentionBytes: undefined, endOffset: 4 });
    await expect(kept(1e9)).rejects.toThrow('has no object with offset 0');
    await bucket.save(2, [batch(['c'])], 0, 30_000);
    await expect(kept(35_000)).rejects.toThrow('has no object with offset 0');
    await bucket.save(0, [batch(['a'])], 0, 10_000);
    expect(await kept(15_000)).toBe(0);
    expect(await kept(35_000)).toBe(1);
    // Records before an expired object have expired too. The age of later ones is unknown.
    expect(await kept(1e9)).toBe(3);
  });

  it('have their latest timestamp found, without those that are deleted', async () => {
    const bucket = new Bucket();
    const at = (...timestamps: number[]) =>
      encodeRecordBatch(timestamps.map((timestamp) => ({ value: 'a', timestamp })));
    await bucket.save(0, [at(9000, 100), at(7000, 200)]);
    const end = await bucket.save(4, [at(300, 7000, 8000)]);
    const { records } = open(bucket);
    expect(await records.latestTimestamp?.(0, end)).toMatchObject({ offset: 0, timestampMs: 9000 });
    expect(await records.latestTimestamp?.(1, end)).toMatchObject({ offset: 6, timestampMs: 8000 });
    expect(await records.latestTimestamp?.(1, end - 1)).toMatchObject({ offset: 2, timestampMs: 7000 });
  });

  it('are not skipped by a search by time that meets a missing object', async () => {
    const bucket = new Bucket();
    await bucket.save(1, [encodeRecordBatch([{ value: 'b', timestamp: 2000 }])]);
    await expect(open(bucket).records.findTimestamp(1000, 0, 2)).rejects.toThrow('has no object with offset 0');
  });

  it('are not skipped by a search by time when the timestamps of objects overlap', async () => {
    const bucket = new Bucket();
    const objects = Array.from({ length: 12 }, (_, index) => [100 * index, 100 * index + 450]);
    let end = 0;
    for (const timestamps of objects) {
      end = await bucket.save(
        end,
        timestamps.map((timestamp) => encodeRecordBatch([{ value: 'a', timestamp }])),
      );
    }
    const { records } = open(bucket);
    for (const from of [0, 5]) {
      for (let timestampMs = 0; timestampMs <= 1550; timestampMs += 25) {
        const expected = objects.flat().findIndex((timestamp, offset) => offset >= from && timestamp >= timestampMs);
        expect((await records.findTimestamp(timestampMs, from, end))?.offset, `at ${timestampMs}`).toBe(expected);
      }
    }
  });

  it('are found by their time without fetching every earlier object', async () => {
    const bucket = new Bucket();
    let end = 0;
    for (let index = 0; index < 64; index++) {
      const timestamps = [100 * index, 1e6 + index];
      end = await bucket.save(
        end,
        timestamps.map((timestamp) => encodeRecordBatch([{ value: 'a', timestamp }])),
      );
    }
    expect(await open(bucket).records.findTimestamp(6350, 0, end)).toMatchObject({ offset: 1 });
    expect(bucket.gets.length).toBeLessThanOrEqual(12);
  });

  it('are not skipped by a search by time when the preceding object is missing', async () => {
    const bucket = new Bucket();
    const at = (timestamp: number) => encodeRecordBatch([{ value: 'a', timestamp }]);
    await bucket.save(0, [at(100)]);
    await bucket.save(2, [at(300), at(400)]);
    const end = await bucket.save(4, [at(500), at(600)]);
    const { records } = open(bucket);
    await expect(records.findTimestamp(350, 0, end)).rejects.toThrow('has no object with offset 1');
    expect(await open(bucket).records.findTimestamp(550, 0, end)).toMatchObject({ offset: 5 });
  });

  it('are found by their time', async () => {
    const bucket = new Bucket();
    let end = 0;
    for (let count = 0; count < 8; count++) {
      const batches = [0, 1].map((half) => {
        const timestamp = 1000 * count + 500 * half;
        return encodeRecordBatch([
          { value: 'a', timestamp },
          { value: 'b', timestamp: timestamp + 100 },
        ]);
      });
      end = await bucket.save(end, batches);
    }
    const { records } = open(bucket);
    const find = async (timestampMs: number) => (await records.findTimestamp(timestampMs, 1, end))?.offset;
    expect([await find(0), await find(100), await find(3000), await find(3050), await find(3501)]).toEqual([
      1, 1, 12, 13, 15,
    ]);
    expect(await find(7600)).toBe(31);
    expect(await find(7601)).toBeUndefined();
  });

  it('are kept as long and as much as the partition keeps them', async () => {
    const bucket = new Bucket();
    for (const from of [0, 10, 20, 30]) {
      await bucket.save(from, [batch(Array.from({ length: 10 }, () => 'x'))], 0, 1000 * (from + 1));
    }
    const sizeBytes = batch(Array.from({ length: 10 }, () => 'x')).length;
    const state = {
      topics: new Map([['orders', { name: 'orders', partitions: [{ startOffset: 5, leaderEpoch: 0 }] }]]),
      topicNamesById: new Map([[topicId, 'orders']]),
    };
    const { records } = open(bucket, { metadata: { state } as unknown as RemoteStorageDependencies['metadata'] });
    const kept = (nowMs: number, retentionMs?: number, retentionBytes?: number) =>
      records.firstRetained({ nowMs, retentionMs, retentionBytes, endOffset: 40 });
    expect(await kept(40_000)).toBe(5);
    expect(await kept(12_000, 10_000)).toBe(10);
    expect(await kept(100_000, 10_000)).toBe(40);
    expect(await kept(0, undefined, 2 * sizeBytes)).toBe(20);
    expect(await kept(0, undefined, 0)).toBe(40);
    // Most of the last object is still on the disks, and must not count twice.
    const overlapping = { nowMs: 0, retentionMs: undefined, retentionBytes: 2 * sizeBytes, endOffset: 31 };
    expect(await records.firstRetained(overlapping)).toBe(10);
  });

  it('are refused with a retriable error while the store is away, and read again afterwards', async () => {
    const bucket = new Bucket();
    await bucket.save(0, [batch(['a'])]);
    const logger = createRecordingLogger();
    const { records, clock } = open(bucket, { logger });
    bucket.failure = new ObjectStoreError('STORE_UNREACHABLE', 'the bucket does not respond');
    const read = () => records.read({ ...whole, fromOffset: 0, localOffset: 1 });
    for (let count = 0; count < 3; count++) {
      const refusal = await read().catch((thrown: unknown) => thrown);
      expect(refusal).toBeInstanceOf(PartitionError);
      expect(refusal).toMatchObject({ code: 'PARTITION_STORAGE_FAILED', retriable: true });
      expect(`${refusal}`).toContain('the bucket does not respond');
    }
    expect(logger.lines.filter(({ level }) => level === 'warn')).toHaveLength(1);
    bucket.failure = undefined;
    await clock.advance(1000);
    expect(valuesOf((await read()) as RemoteBatches)).toEqual(['a']);
  });

  it.each(['STORE_DENIED', 'STORE_FAILED'] as const)('are readable while another object gets %s', async (code) => {
    const bucket = new Bucket();
    await bucket.save(0, [batch(['a'])]);
    await bucket.save(1, [batch(['b'])]);
    const { records, clock } = open(bucket);
    const read = (fromOffset: number) =>
      records.read({ ...whole, fromOffset, endOffset: fromOffset + 1, localOffset: 2 });
    bucket.failure = new ObjectStoreError(code, 'the object is archived');
    await expect(read(0)).rejects.toThrow('archived');
    bucket.failure = undefined;
    expect(valuesOf((await read(1)) as RemoteBatches)).toEqual(['b']);
    await expect(read(0)).rejects.toThrow('archived');
    await clock.advance(1000);
    expect(valuesOf((await read(0)) as RemoteBatches)).toEqual(['a']);
  });

  it('come with a later read if the store is slow', async () => {
    const bucket = new Bucket();
    await bucket.save(0, [batch(['a'])]);
    const responded = Promise.withResolvers<void>();
    const store: ObjectStore = {
      ...bucket.store,
      async get(key, range) {
        await responded.promise;
        return bucket.store.get(key, range);
      },
    };
    const { records, clock } = open(bucket, { store });
    const first = records.read({ ...whole, fromOffset: 0, localOffset: 1 });
    await clock.advance(500);
    expect(await first).toBeUndefined();
    responded.resolve();
    await expect
      .poll(async () => {
        const found = records.read({ ...whole, fromOffset: 0, localOffset: 1 });
        return valuesOf((await found) as RemoteBatches);
      })
      .toEqual(['a']);
    expect(bucket.gets).toEqual(['0']);
  });

  it.each([true, false])(
    'of a transaction that outspans the cache come from a slow store (remote marker: %s)',
    async (hasMarker) => {
      const bucket = new Bucket();
      const large = 'x'.repeat(1000);
      let end = await bucket.save(0, [batch([large], of(7))]);
      for (let count = 0; count < 6; count++) end = await bucket.save(end, [batch([large])]);
      if (hasMarker) end = await bucket.save(end, [marker(7, false), marker(7, true)]);
      const clock = createManualClock();
      const get: ObjectStore['get'] = (key, range) => delay(clock, 600).then(() => bucket.store.get(key, range));
      const { records } = open(bucket, { clock, store: { ...bucket.store, get } }, 4000);
      let found: RemoteBatches | undefined;
      for (let fetches = 0; fetches < 100 && found === undefined; fetches++) {
        [found] = await Promise.all([
          records.read({ ...committed, fromOffset: 0, localOffset: end }),
          clock.advance(500),
        ]);
      }
      const begun = { producerId: 7, firstOffset: 0 };
      expect(found).toMatchObject(hasMarker ? { aborted: [{ ...begun, lastOffset: 7 }] } : { undecided: [begun] });
    },
  );

  it('are decided again when a later leader has replaced their marker', async () => {
    const bucket = new Bucket();
    await bucket.save(await bucket.save(0, [batch(['a'], of(7))]), [marker(7, true)]);
    const { records } = open(bucket);
    expect(await records.read({ ...committed, fromOffset: 0, localOffset: 2 })).toMatchObject({ aborted: [] });
    await bucket.save(1, [batch(['b']), marker(7, false)], 1);
    expect(await records.read({ ...committed, fromOffset: 0, localOffset: 3 })).toMatchObject({
      aborted: [{ lastOffset: 2 }],
    });
  });

  it.each([0, 1])('are not skipped if their object was truncated after %i batches', async (count) => {
    const bucket = new Bucket();
    const batches = [batch(['a']), batch(['b'])];
    await bucket.save(await bucket.save(0, batches), [batch(['c'])]);
    const [key = ''] = await keysIn(bucket.inner);
    await bucket.inner.put(key, Buffer.concat(batches.slice(0, count)));
    await expect(readAll(open(bucket).records, 0, 3)).rejects.toThrow(`it ends at offset ${count}`);
    expect(await readAll(open(bucket).records, 2, 3)).toEqual(['c']);
  });

  it('of a topic that was once compacted may end in a gap, which earlier versions left without batches', async () => {
    const bucket = new Bucket();
    const batches = [batch(['a']), batch(['b']), batch(['c'])];
    await bucket.save(await bucket.save(0, batches), [batch(['d'])]);
    const [key = ''] = await keysIn(bucket.inner);
    await bucket.inner.put(key, Buffer.concat(batches.slice(1, 2)));
    expect(await readAll(open(bucket).records, 0, 4)).toEqual(['b', 'd']);
  });

  it('of a mirror may end in a gap, which earlier versions left without batches', async () => {
    const bucket = new Bucket();
    const batches = [batch(['a']), batch(['b'])];
    await bucket.save(await bucket.save(0, batches), [batch(['c'])]);
    const [key = ''] = await keysIn(bucket.inner);
    await bucket.inner.put(key, Buffer.concat(batches.slice(0, 1)));
    const topic = { configs: new Map([['mirror.name', 'main']]), partitions: [] };
    const state = { topics: new Map([['t', topic]]), topicNamesById: new Map([[topicId, 't']]) };
    const { records } = open(bucket, { metadata: { state } as unknown as RemoteStorageDependencies['metadata'] });
    expect(await readAll(records, 0, 3)).toEqual(['a', 'c']);
  });

  it('are reported if an object is damaged or missing', async () => {
    const bucket = new Bucket();
    const damaged = batch(['a']);
    damaged.set([damaged.at(-1) === 7 ? 8 : 7], damaged.length - 1);
    await bucket.inner.put(`cluster/segments/${topicId}/0/0000000000000000-0000000000000001-0-1`, damaged);
    const { records } = open(bucket);
    const read = (fromOffset: number) => records.read({ ...whole, fromOffset, localOffset: 9 });
    await expect(read(0)).rejects.toThrow('wrong checksum');
    await expect(read(5)).rejects.toThrow('memory has no object with offset 5');
  });
});
