import { encodeRecordBatch } from '@streambus/kafka';
import { seedCount } from '@streambus/runtime/seeds';
import { createSeededRandom, type SeededRandom } from '@streambus/runtime/testing';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { CompactingReplicas, ids } from './compacting-replicas.ts';
import { MapReader, type SentRecord } from './map-reader.ts';
import { testSettings } from './settings.ts';

const deleteRetentionMs = 10_000;
const settings = testSettings({
  log: { segmentBytes: 300, indexIntervalBytes: 200, tailCacheBytes: 300 },
  compacted: true,
  deleted: false,
  compaction: { deleteRetentionMs },
});

/** The replicas, and the records that were sent to them. */
class Cluster extends CompactingReplicas {
  readonly sent: SentRecord[] = [];

  constructor({ asksOthers = true } = {}) {
    super(settings, asksOthers);
  }

  async append(...records: SentRecord[]): Promise<void> {
    const result = this.of(this.leader).append(encodeRecordBatch(records));
    if (result.kind !== 'appended') throw new Error(result.kind);
    this.sent.push(...records);
    await this.clock.until(this.of(this.leader).whenStored(result.endOffset));
  }

  reader(): MapReader {
    return new MapReader(this.sent, this.clock.monotonicMs());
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
    await fc.assert(fc.property(fc.nat(), play), { numRuns, endOnFailure: true });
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
        if (random.below(4) === 0) await cluster.changeLeader(any());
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
