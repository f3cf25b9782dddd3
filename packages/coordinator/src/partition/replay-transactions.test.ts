import { seedRange } from '@streambus/runtime/seeds';
import { createSeededRandom, type SeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { CoreFixture } from '../../test/core-fixture.ts';
import { durableState } from '../../test/simulation/world.ts';
import type { OffsetsLogBatch } from '../api/offsets-log.ts';
import { resolveGroupCoordinatorOptions } from '../api/options.ts';
import type { Effect } from '../state/effects.ts';
import { PartitionCore } from './partition-core.ts';

const seeds = seedRange(2);

type Batch = Omit<OffsetsLogBatch, 'sizeBytes'>;

const producers = [1, 2, 3, 4];
const groupIds = Array.from({ length: 5 }, (_, index) => `group-${index}`);
const topics = ['t0', 't1'].map((name) => ({ name, partitionIndexes: [0, 1, 2] }));

function reload(log: readonly Batch[]): PartitionCore {
  const core = new PartitionCore(resolveGroupCoordinatorOptions({}), createSeededRandom(9));
  for (const { records, transaction, marker } of log) {
    if (marker !== undefined) core.replayMarker(marker);
    for (const record of records) core.replay(record, transaction?.producerId);
  }
  core.start({ monotonicMs: 0, wallTimeMs: 0 });
  return core;
}

/** What consumers see, and what is pending. */
function visibleState(core: PartitionCore): unknown {
  const fetched = groupIds.map((groupId) => core.fetch({ groupId, topics, requireStable: true }));
  return [durableState(core), fetched, core.liveBytes, core.figures().pendingOffsets];
}

/** The state once every open transaction is committed. */
function committedState(log: readonly Batch[]): string {
  const markers = producers.map((producerId) => {
    return { records: [], marker: { producerId, producerEpoch: 0, coordinatorEpoch: 0, committed: true } };
  });
  return durableState(reload([...log, ...markers]));
}

const keyOf = (key: Uint8Array): string => Buffer.from(key).toString('hex');

/** Compacts the log up to its last stable offset, as the cleaner does. */
function compact(log: readonly Batch[], mayDropTombstones: boolean): Batch[] {
  const open = new Map<number, number>();
  const aborted = new Set<Batch>();
  const owners = new Map<Batch, Batch[]>();
  for (const [index, batch] of log.entries()) {
    const { transaction, marker } = batch;
    if (transaction !== undefined && !open.has(transaction.producerId)) open.set(transaction.producerId, index);
    if (marker === undefined) continue;
    const first = open.get(marker.producerId) ?? index;
    const own = log.slice(first, index).filter((other) => other.transaction?.producerId === marker.producerId);
    if (!marker.committed) for (const batchOfAborted of own) aborted.add(batchOfAborted);
    owners.set(batch, own);
    open.delete(marker.producerId);
  }
  const stableEnd = Math.min(log.length, ...open.values());
  const latest = new Map<string, number>();
  for (const batch of log.slice(0, stableEnd)) {
    if (aborted.has(batch)) continue;
    for (const { key, offset } of batch.records) latest.set(keyOf(key), offset);
  }
  const kept = new Map<Batch, Batch>();
  for (const [index, batch] of log.entries()) {
    const records = batch.records.filter(({ key, value, offset }) => {
      if (index >= stableEnd) return true;
      if (aborted.has(batch) || latest.get(keyOf(key)) !== offset) return false;
      return value !== null || !mayDropTombstones;
    });
    const isNeeded = index >= stableEnd || records.length > 0 || owners.get(batch)?.some((own) => kept.has(own));
    if (isNeeded === true) kept.set(batch, { ...batch, records });
  }
  return [...kept.values()];
}

function randomChange(fixture: CoreFixture, random: SeededRandom, offset: number): Effect[] {
  const groupId = groupIds[random.below(groupIds.length)] ?? '';
  const name = `t${random.below(2)}`;
  const producerId = producers[random.below(producers.length)] ?? 0;
  const partitions = [{ partitionIndex: random.below(3), offset, leaderEpoch: -1, metadata: null }];
  const request = { groupId, topics: [{ name, partitions }] };
  const choice = random.below(20);
  if (choice === 0) return fixture.core.deleteGroup(groupId, fixture.token(), fixture.moment);
  if (choice === 1) return fixture.core.forgetTopics([name], fixture.token(), fixture.moment);
  if (choice === 2) return fixture.core.deleteOffsets({ groupId, topics }, fixture.token(), fixture.moment);
  if (choice < 7) return fixture.end(producerId, random.below(3) > 0);
  return choice < 12 ? fixture.commit(request) : fixture.commitIn(producerId, offset, request);
}

describe('a log with transactions', () => {
  it.each(seeds)('gives the same state after a failover at any moment, compacted or not (TEST_SEED=%i)', (seed) => {
    const fixture = new CoreFixture();
    const random = createSeededRandom(seed);
    const log: Batch[] = [];
    let nextOffset = 0;
    const store = (effects: readonly Effect[]): void => {
      for (const effect of effects) {
        if (effect.type !== 'append') continue;
        const { transaction, marker } = effect;
        const records = effect.records.map((record) => ({ ...record, offset: nextOffset++ }));
        if (marker !== undefined) nextOffset++;
        log.push({ records, ...(transaction && { transaction }), ...(marker && { marker }) });
      }
      fixture.store(effects);
    };
    let pending = 0;
    for (let round = 0; round < 120; round++) {
      store(randomChange(fixture, random, round));
      pending += fixture.core.figures().pendingOffsets;
      expect(visibleState(reload(log))).toEqual(visibleState(fixture.core));
      const length = random.below(log.length + 1);
      const rest = log.slice(length);
      for (const mayDropTombstones of [false, true]) {
        const compacted = [...compact(log.slice(0, length), mayDropTombstones), ...rest];
        expect(durableState(reload(compacted))).toBe(durableState(fixture.core));
        expect(committedState(compacted)).toBe(committedState(log));
      }
    }
    expect(pending).toBeGreaterThan(100);
  });
});
