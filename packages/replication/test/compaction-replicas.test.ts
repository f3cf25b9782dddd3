import { encodeRecordBatch } from '@streambus/kafka';
import type { Partition } from '@streambus/replication';
import { seedCount } from '@streambus/runtime/seeds';
import { createSeededRandom, type SeededRandom } from '@streambus/runtime/testing';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MapReader, type SentRecord } from './map-reader.ts';
import { createReplicas, registration } from './replicas.ts';
import { testSettings } from './settings.ts';

const deleteRetentionMs = 10_000;
const ids = [1, 2, 3];
const settings = testSettings({
  log: { segmentBytes: 300, indexIntervalBytes: 200, tailCacheBytes: 300 },
  compacted: true,
  deleted: false,
  compaction: { deleteRetentionMs },
});

/** Three replicas of one compacted partition, of which one leads. */
class Cluster {
  readonly #replicas = createReplicas();
  readonly clock = this.#replicas.clock;
  readonly partitions: Partition[] = [];
  readonly sent: SentRecord[] = [];
  leader = 1;
  #epoch = 0;
  /** Whether a tombstone's time begins without asking the others, as in Kafka. */
  readonly asksOthers: boolean;

  constructor({ asksOthers = true } = {}) {
    this.asksOthers = asksOthers;
  }

  async open(): Promise<this> {
    for (const id of ids) this.partitions.push(await this.#replicas.open(id, { settings }));
    this.elect(1);
    return this;
  }

  of(id: number): Partition {
    return this.partitions[id - 1] ?? expect.fail(`there is no broker ${id}`);
  }

  elect(id: number): void {
    this.leader = id;
    this.#epoch++;
    const changes = { leaderEpoch: this.#epoch, partitionEpoch: this.#epoch, replicas: ids, isr: [id] };
    for (const other of ids) {
      if (other === id) this.of(other).becomeLeader(registration(changes));
      else this.of(other).becomeFollower({ leaderEpoch: this.#epoch, leader: id });
    }
  }

  async append(...records: SentRecord[]): Promise<void> {
    const result = this.of(this.leader).append(encodeRecordBatch(records));
    if (result.kind !== 'appended') throw new Error(result.kind);
    this.sent.push(...records);
    await this.clock.until(this.of(this.leader).whenStored(result.endOffset));
  }

  async catchUp(id: number): Promise<void> {
    if (id !== this.leader) await this.#replicas.catchUp(this.of(this.leader), this.of(id), id);
  }

  /** A replica compacts its own log, knowing how far the others are. */
  async compact(id: number): Promise<void> {
    const others = ids.filter((other) => other !== id).map((other) => this.of(other).compactedOffset);
    const options = { maxKeyBytes: 100_000, ...(this.asksOthers && { othersCompactedOffset: Math.min(...others) }) };
    await this.clock.until(this.of(id).compact(options));
  }

  reader(): MapReader {
    return new MapReader(this.sent, this.clock.monotonicMs());
  }

  async close(): Promise<void> {
    for (const partition of this.partitions) await this.clock.until(partition.close());
  }
}

/** Updates of other keys, so that segments are closed. */
async function others(cluster: Cluster): Promise<void> {
  for (let index = 0; index < 12; index++) await cluster.append({ key: `other-${index % 3}`, value: 'x'.repeat(40) });
}

/** A key is deleted while broker 3 is away for much longer than tombstones are kept; then it comes back, and leads. */
async function longAbsence(cluster: Cluster): Promise<void> {
  await cluster.append({ key: 'deleted', value: 'old' });
  await others(cluster);
  for (const id of ids) await cluster.catchUp(id);
  await cluster.append({ key: 'deleted', value: null });
  for (let round = 0; round < 5; round++) {
    await others(cluster);
    await cluster.catchUp(2);
    for (const id of [1, 2]) await cluster.compact(id);
    await cluster.clock.advance(2 * deleteRetentionMs);
  }
  await cluster.catchUp(3);
  cluster.elect(3);
  await cluster.clock.settle();
}

describe('replicas that compact their logs, each independently', () => {
  it('a new follower gets the same log, without what is gone', async () => {
    const cluster = await new Cluster().open();
    for (let round = 0; round < 5; round++) await others(cluster);
    await cluster.compact(1);
    await cluster.catchUp(2);
    const [leader, follower] = [cluster.of(1), cluster.of(2)];
    expect(follower.sizeBytes).toBe(leader.sizeBytes);
    expect(follower.logEndOffset).toBe(60);
    expect(follower.sizeBytes).toBeLessThan(3000);
    expect(follower.epochs).toEqual(leader.epochs);
    await cluster.reader().readAll(follower);
    await cluster.close();
  });

  it('a replica that was away for longer than tombstones are kept does not bring back what they deleted', async () => {
    const cluster = await new Cluster().open();
    await longAbsence(cluster);
    await cluster.reader().readAll(cluster.of(3));
    await cluster.close();
    // What Kafka does: the tombstone is gone by then, and a consumer that was away does not learn of it.
    const hasty = await new Cluster({ asksOthers: false }).open();
    await longAbsence(hasty);
    await expect(hasty.reader().readAll(hasty.of(3))).rejects.toThrow('deleted');
    await hasty.close();
  });

  it('tombstones go when all are there', async () => {
    const cluster = await new Cluster().open();
    await cluster.append({ key: 'deleted', value: 'old' }, { key: 'deleted', value: null });
    for (let round = 0; round < 4; round++) {
      await others(cluster);
      for (const id of ids) await cluster.catchUp(id);
      for (const id of ids) await cluster.compact(id);
      await cluster.clock.advance(2 * deleteRetentionMs);
    }
    for (const id of ids) {
      const { chunks } = await cluster.of(id).read({ fromOffset: 0, maxBytes: 100_000, minOneBatch: true });
      expect(Buffer.concat(chunks).includes('deleted')).toBe(false);
    }
    await cluster.close();
  });

  it('show every reader the latest value of each key, whichever it reads from', async () => {
    const numRuns = seedCount(2, 100);
    await fc.assert(fc.asyncProperty(fc.nat(), play), { numRuns, endOnFailure: true });
  });
});

async function play(seed: number): Promise<void> {
  const random = createSeededRandom(seed);
  const cluster = await new Cluster().open();
  const readers = [cluster.reader(), cluster.reader()];
  const any = (): number => ids[random.below(ids.length)] ?? 1;
  for (let step = 0; step < 150; step++) {
    switch (random.below(8)) {
      case 0:
        await cluster.clock.advance(random.below(deleteRetentionMs / 2));
        break;
      case 1:
        await cluster.compact(any());
        break;
      case 2:
        await cluster.catchUp(any());
        break;
      case 3:
        if (random.below(4) === 0) await changeLeader(cluster, any());
        break;
      case 4:
      case 5:
        await readOn(cluster, readers, any(), random);
        break;
      default:
        await cluster.append(randomRecord(cluster, random));
    }
  }
  for (const id of ids) await cluster.catchUp(id);
  for (const id of ids) await cluster.reader().readAll(cluster.of(id));
  await cluster.close();
}

/** Only who has everything may lead. */
async function changeLeader(cluster: Cluster, id: number): Promise<void> {
  await cluster.catchUp(id);
  if (id !== cluster.leader) cluster.elect(id);
  await cluster.clock.settle();
}

function randomRecord({ sent }: Cluster, random: SeededRandom): SentRecord {
  const value = random.below(3) === 0 ? null : `${sent.length}${'x'.repeat(random.below(60))}`;
  return { key: `key-${random.below(1 + random.below(20))}`, value };
}

/** One of the readers goes on by a batch, from any replica; none takes longer than it may. */
async function readOn(cluster: Cluster, readers: MapReader[], from: number, random: SeededRandom): Promise<void> {
  const nowMs = cluster.clock.monotonicMs();
  const index = random.below(readers.length);
  const found = readers[index];
  const reader = found === undefined || nowMs - found.behindSinceMs >= deleteRetentionMs ? cluster.reader() : found;
  readers[index] = reader;
  if (!(await cluster.clock.until(reader.step(cluster.of(from), 1)))) return;
  // At the end of what a follower knows it may still be behind.
  if (reader.nextOffset < cluster.sent.length) return;
  reader.behindSinceMs = nowMs;
  if (random.below(2) === 0) readers[index] = cluster.reader();
}
