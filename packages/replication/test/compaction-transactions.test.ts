import { batchIsControl, encodeRecordBatch, nextBatch } from '@streambus/kafka';
import type { AppendResult } from '@streambus/replication';
import { seedCount } from '@streambus/runtime/seeds';
import { createSeededRandom, type SeededRandom } from '@streambus/runtime/testing';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { CommittedReader, type Sent, type SentTransaction } from './committed-reader.ts';
import { CompactingReplicas, ids } from './compacting-replicas.ts';
import type { SentRecord } from './map-reader.ts';
import { testSettings } from './settings.ts';

const deleteRetentionMs = 10_000;
const settings = testSettings({
  log: { segmentBytes: 400, indexIntervalBytes: 200, tailCacheBytes: 300 },
  compacted: true,
  deleted: false,
  compaction: { deleteRetentionMs },
});

/** A transactional producer. */
interface Producer {
  readonly producerId: number;
  producerEpoch: number;
  nextSequence: number;
  transaction: SentTransaction | undefined;
}

/** The replicas, their transactional producers, and what these have sent. */
class Cluster extends CompactingReplicas {
  readonly producers: readonly Producer[] = [11, 12, 13].map((producerId) => ({
    producerId,
    producerEpoch: 0,
    nextSequence: 0,
    transaction: undefined,
  }));
  readonly sent: Sent[] = [];

  constructor() {
    super(settings);
  }

  producer(index: number): Producer {
    return this.producers[index] ?? expect.fail(`there is no producer ${index}`);
  }

  /** Appends a record outside of transactions. */
  async append(record: SentRecord): Promise<void> {
    await this.#sent(this.of(this.leader).append(encodeRecordBatch([record])), [{ kind: 'record', ...record }]);
  }

  /** Appends records to the producer's transaction, and begins it if necessary. */
  async write(producer: Producer, ...records: SentRecord[]): Promise<void> {
    const partition = this.of(this.leader);
    const { producerId, producerEpoch, nextSequence: baseSequence } = producer;
    producer.transaction ??= { state: 'open' };
    const { transaction } = producer;
    const guard = partition.verifyTransaction(producerId, producerEpoch, baseSequence);
    const options = { producerId, producerEpoch, baseSequence, isTransactional: true };
    const result = partition.append(encodeRecordBatch(records, options), guard === undefined ? {} : { guard });
    producer.nextSequence += records.length;
    await this.#sent(
      result,
      records.map((record) => ({ kind: 'record', transaction, ...record })),
    );
  }

  /** Ends the producer's transaction. Producers with an even id raise their epoch each time, as newer clients do. */
  async end(producer: Producer, state: 'committed' | 'aborted'): Promise<void> {
    if (producer.producerId % 2 === 0) {
      producer.producerEpoch++;
      producer.nextSequence = 0;
    }
    const { producerId, producerEpoch } = producer;
    const marker = { producerId, producerEpoch, coordinatorEpoch: 1, committed: state === 'committed' };
    if (producer.transaction !== undefined) producer.transaction.state = state;
    producer.transaction = undefined;
    await this.#sent(this.of(this.leader).endTransaction(marker), [{ kind: 'marker' }]);
  }

  /** Closes segments with updates of other keys, and compacts all replicas. */
  async compactAll(): Promise<void> {
    for (let index = 0; index < 12; index++) await this.append({ key: `other-${index % 3}`, value: 'x'.repeat(40) });
    for (const id of ids) await this.catchUp(id);
    for (const id of ids) await this.compact(id);
    await this.clock.advance(2 * deleteRetentionMs);
  }

  reader(): CommittedReader {
    return new CommittedReader(this.sent, this.clock.monotonicMs());
  }

  async readAll(id: number): Promise<void> {
    await this.clock.until(this.reader().readAll(this.of(id)));
  }

  /** Everything in the log of a replica. */
  async log(id: number): Promise<Buffer> {
    const partition = this.of(id);
    const found: Uint8Array[] = [];
    for (let fromOffset = 0; fromOffset < partition.highWatermark;) {
      const read = partition.read({ fromOffset, maxBytes: 10_000, minOneBatch: true });
      const { chunks, nextOffset } = await this.clock.until(Promise.resolve(read));
      found.push(...chunks);
      fromOffset = nextOffset;
    }
    return Buffer.concat(found);
  }

  async #sent(result: AppendResult, what: readonly Sent[]): Promise<void> {
    if (result.kind !== 'appended') throw new Error(JSON.stringify(result));
    expect(result.firstOffset).toBe(this.sent.length);
    this.sent.push(...what);
    await this.clock.until(this.of(this.leader).whenAcknowledged(result.endOffset));
  }
}

function controlBatches(log: Uint8Array): number {
  let count = 0;
  for (let at = 0; at < log.length; at = nextBatch(log, at)) if (batchIsControl(log, at)) count++;
  return count;
}

describe('a compacted log with transactions', () => {
  it('loses aborted records, which hide no committed ones, and later the markers', async () => {
    const cluster = await new Cluster().open();
    const producer = cluster.producer(0);
    await cluster.write(producer, { key: 'balance', value: 'committed' });
    await cluster.end(producer, 'committed');
    await cluster.write(producer, { key: 'balance', value: 'aborted' }, { key: 'other', value: 'aborted' });
    await cluster.end(producer, 'aborted');
    await cluster.compactAll();
    const log = await cluster.log(1);
    expect([log.includes('committed'), log.includes('aborted')]).toEqual([true, false]);
    expect(controlBatches(log)).toBe(2);
    // The times of the markers begin with the second compaction, and the third one removes them.
    await cluster.write(producer, { key: 'later', value: 'committed too' });
    await cluster.end(producer, 'committed');
    for (let round = 0; round < 2; round++) await cluster.compactAll();
    for (const id of ids) {
      expect(controlBatches(await cluster.log(id))).toBe(1);
      await cluster.readAll(id);
    }
    // A producer that is at work again is not taken for the one that was aborted.
    await cluster.write(producer, { key: 'last', value: 'open' });
    await cluster.end(producer, 'committed');
    await cluster.restart(1);
    await cluster.readAll(1);
    await cluster.close();
  });

  it('is compacted up to the first open transaction', async () => {
    const cluster = await new Cluster().open();
    await cluster.append({ key: 'a', value: '1' });
    await cluster.compactAll();
    const openSince = cluster.sent.length;
    await cluster.write(cluster.producer(0), { key: 'a', value: '2' });
    for (let round = 0; round < 2; round++) await cluster.compactAll();
    expect(cluster.of(1).compactedOffset).toBeLessThanOrEqual(openSince);
    await cluster.readAll(1);
    await cluster.end(cluster.producer(0), 'aborted');
    await cluster.compactAll();
    expect(cluster.of(1).compactedOffset).toBeGreaterThan(openSince);
    await cluster.readAll(1);
    await cluster.close();
  });

  it('keeps a marker for a replica that has only the records of its transaction', async () => {
    const cluster = await new Cluster().open();
    const producer = cluster.producer(1);
    await cluster.write(producer, { key: 'a', value: '1' });
    await cluster.catchUp(3);
    await cluster.end(producer, 'committed');
    for (let round = 0; round < 4; round++) {
      for (let index = 0; index < 12; index++) await cluster.append({ key: 'b', value: 'x'.repeat(40) });
      await cluster.catchUp(2);
      for (const id of [1, 2]) await cluster.compact(id);
      await cluster.clock.advance(2 * deleteRetentionMs);
    }
    await cluster.catchUp(3);
    cluster.elect(3);
    await cluster.clock.settle();
    expect(cluster.of(3).lastStableOffset).toBe(cluster.of(3).highWatermark);
    await cluster.readAll(3);
    await cluster.close();
  });

  it('shows every reader the committed value of each key, whichever replica it reads', async () => {
    const numRuns = seedCount(1, 30);
    await fc.assert(fc.property(fc.nat(), play), { numRuns, endOnFailure: true });
  });
});

async function play(seed: number): Promise<void> {
  const random = createSeededRandom(seed);
  const cluster = await new Cluster().open();
  const readers = [cluster.reader(), cluster.reader()];
  const any = (): number => ids[random.below(ids.length)] ?? 1;
  for (let step = 0; step < 200; step++) await playStep(cluster, readers, any, random);
  for (const producer of cluster.producers) if (producer.transaction) await cluster.end(producer, 'aborted');
  for (let round = 0; round < 2; round++) {
    for (const id of ids) await cluster.catchUp(id);
    for (const id of ids) await cluster.readAll(id);
    await cluster.compactAll();
  }
  for (const id of ids) {
    expect(cluster.of(id).lastStableOffset).toBe(cluster.sent.length);
    await cluster.readAll(id);
  }
  await cluster.close();
}

async function playStep(
  cluster: Cluster,
  readers: CommittedReader[],
  any: () => number,
  random: SeededRandom,
): Promise<void> {
  const producer = cluster.producer(random.below(3));
  switch (random.below(12)) {
    case 0:
      return cluster.clock.advance(random.below(deleteRetentionMs / 2));
    case 1:
    case 2:
      return cluster.compact(any());
    case 3:
      return cluster.catchUp(any());
    case 4:
      return random.below(4) === 0 ? cluster.changeLeader(any()) : undefined;
    case 5:
      return random.below(4) === 0 ? cluster.restart(any()) : undefined;
    case 6:
      return readOn(cluster, readers, any(), random);
    case 7:
      return producer.transaction && cluster.end(producer, random.below(2) === 0 ? 'committed' : 'aborted');
    case 8:
      return cluster.append(randomRecord(cluster, random));
    default: {
      const records = Array.from({ length: 1 + random.below(3) }, () => randomRecord(cluster, random));
      return cluster.write(producer, ...records);
    }
  }
}

function randomRecord({ sent }: Cluster, random: SeededRandom): SentRecord {
  const value = random.below(4) === 0 ? null : `${sent.length}${'x'.repeat(random.below(60))}`;
  return { key: `key-${random.below(1 + random.below(20))}`, value };
}

/** One of the readers reads a batch, from any replica. None takes longer than tombstones are kept. */
async function readOn(cluster: Cluster, readers: CommittedReader[], from: number, random: SeededRandom): Promise<void> {
  const nowMs = cluster.clock.monotonicMs();
  const index = random.below(readers.length);
  const found = readers[index];
  const reader = found === undefined || nowMs - found.behindSinceMs >= deleteRetentionMs ? cluster.reader() : found;
  readers[index] = reader;
  if (!(await cluster.clock.until(reader.step(cluster.of(from), 1)))) return;
  if (reader.nextOffset < cluster.of(cluster.leader).lastStableOffset) return;
  reader.behindSinceMs = nowMs;
  if (random.below(2) === 0) readers[index] = cluster.reader();
}
