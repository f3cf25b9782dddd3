import { createShareStateCoordinator, type ShareStateCoordinatorOptions } from '@streambus/coordinator';
import { createMemoryOffsetsLog, type MemoryOffsetsLog } from '@streambus/coordinator/testing';
import { createManualClock, createRecordingLogger } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import type { ShareStateBatch } from '../../src/api/share-state.ts';

const topicId = '6f1d7c1e-6a53-4c4e-9c3c-0d5b8c1f2a10';
const key = { groupId: 'workers', topicId, partition: 0 };

async function createFixture(log = createMemoryOffsetsLog(), options: ShareStateCoordinatorOptions = {}) {
  const clock = createManualClock();
  const logger = createRecordingLogger();
  const coordinator = createShareStateCoordinator({ partitionCount: 1, ...options }, { clock, log, logger });
  await clock.until(coordinator.load(0));
  return { clock, coordinator, logger, until: <T>(promise: Promise<T>): Promise<T> => clock.until(promise) };
}

function batch(firstOffset: number, deliveryState: 0 | 2 | 4 = 2): ShareStateBatch {
  return { firstOffset, lastOffset: firstOffset, deliveryState, deliveryCount: 1 };
}

/** What compaction leaves of a log: the last record of each key. */
function compacted(log: MemoryOffsetsLog): MemoryOffsetsLog {
  const last = new Map(log.batches(0).flatMap(({ records }) => records.map((record) => [String(record.key), record])));
  const kept = createMemoryOffsetsLog();
  const records = [...last.values()].sort((left, right) => left.offset - right.offset);
  void kept.append(0, records);
  return kept;
}

it('another coordinator knows everything that was stored, also after compaction, and fences earlier leaders', async () => {
  const log = createMemoryOffsetsLog();
  const { coordinator, until } = await createFixture(log);
  await until(coordinator.initialize(key, { stateEpoch: 0, startOffset: 0 }));
  const { stateEpoch } = await until(coordinator.read(key, 4));
  const many = Array.from({ length: 50 }, (_, index) => batch(2 * index));
  const write = (startOffset: number, batches: readonly ShareStateBatch[]) =>
    until(coordinator.write(key, 4, { stateEpoch, startOffset, deliveryCompleteCount: 3, batches }));
  await write(-1, many);
  for (let offset = 1; offset < 9; offset += 2) await write(offset, [batch(offset, 4)]);
  const { updates, snapshots, states } = coordinator.statistics();
  expect({ updates, states, hasSnapshots: snapshots > 0 }).toEqual({ updates: 4, states: 1, hasSnapshots: true });
  const stored = await until(coordinator.read(key, 5));
  expect(stored).toMatchObject({ startOffset: 7, deliveryCompleteCount: 3, stateEpoch });
  for (const copy of [log.copy(), compacted(log)]) {
    const next = await createFixture(copy);
    await expect(next.until(next.coordinator.read(key, 4))).rejects.toMatchObject({ code: 'FENCED_LEADER_EPOCH' });
    expect(await next.until(next.coordinator.read(key, 5))).toEqual(stored);
  }
});

it('writes the whole state after a failed record, whose changes may be missing', async () => {
  let fails = false;
  const log = createMemoryOffsetsLog({
    beforeAppend() {
      if (fails) throw new Error('no space left');
    },
  });
  const { coordinator, until } = await createFixture(log);
  await until(coordinator.initialize(key, { stateEpoch: 0, startOffset: 0 }));
  const { stateEpoch } = await until(coordinator.read(key, 1));
  const write = (batches: readonly ShareStateBatch[]) =>
    until(coordinator.write(key, 1, { stateEpoch, startOffset: -1, deliveryCompleteCount: -1, batches }));
  await write(Array.from({ length: 20 }, (_, index) => batch(2 * index)));
  fails = true;
  await expect(write([batch(1)])).rejects.toMatchObject({ code: 'COORDINATOR_NOT_AVAILABLE', retriable: true });
  await expect(until(coordinator.read(key, 1))).rejects.toMatchObject({ code: 'COORDINATOR_NOT_AVAILABLE' });
  fails = false;
  await write([batch(3)]);
  const next = await createFixture(log.copy());
  const { batches } = await next.until(next.coordinator.read(key, 1));
  expect(batches[0]).toMatchObject({ firstOffset: 0, lastOffset: 4 });
});

it('deletes states of deleted topics, and repeats what could not be stored', async () => {
  let fails = true;
  const log = createMemoryOffsetsLog({
    beforeAppend(_partition, records) {
      if (fails && records[0]?.value === null) throw new Error('no space left');
    },
  });
  const { coordinator, clock, until } = await createFixture(log);
  await until(coordinator.initialize(key, { stateEpoch: 0, startOffset: 0 }));
  coordinator.forgetTopics([topicId]);
  await clock.advance(100);
  expect([...coordinator.topicIds()]).toEqual([topicId]);
  await expect(until(coordinator.read(key, 1))).rejects.toMatchObject({ code: 'SHARE_STATE_MISSING' });
  await expect(until(coordinator.summarize(key))).rejects.toMatchObject({ code: 'COORDINATOR_NOT_AVAILABLE' });
  fails = false;
  coordinator.forgetTopics([topicId]);
  await clock.advance(100);
  expect([...coordinator.topicIds()]).toEqual([]);
  const next = await createFixture(compacted(log));
  expect(await next.until(next.coordinator.summarize(key))).toBeUndefined();
});

it('fences a leader that knows the state of a deleted group, when the group has been created again', async () => {
  const { coordinator, until } = await createFixture();
  const start = () => until(coordinator.initialize(key, { stateEpoch: 0, startOffset: -1 }));
  await start();
  const { stateEpoch } = await until(coordinator.read(key, 1));
  await until(coordinator.delete(key, stateEpoch));
  await start();
  const late = coordinator.write(key, 1, { stateEpoch, startOffset: 5, deliveryCompleteCount: 0, batches: [] });
  await expect(until(late)).rejects.toMatchObject({ code: 'FENCED_STATE_EPOCH' });
  // A deletion that was sent before does not concern the new state either.
  await until(coordinator.delete(key, stateEpoch));
  expect(await until(coordinator.summarize(key))).toMatchObject({ startOffset: -1 });
});

it('refuses what it does not coordinate, what waits too long, and more states than allowed', async () => {
  const held = createMemoryOffsetsLog({ beforeAppend: () => new Promise(() => {}) });
  const { coordinator, until } = await createFixture(held, { maxStatesPerPartition: 1 });
  const start = (partition: number) =>
    until(coordinator.initialize({ ...key, partition }, { stateEpoch: 0, startOffset: 0 }));
  await expect(start(0)).rejects.toMatchObject({ code: 'COORDINATOR_NOT_AVAILABLE', outcome: 'unknown' });
  await expect(start(1)).rejects.toMatchObject({ code: 'COORDINATOR_NOT_AVAILABLE' });
  const waiting = expect(coordinator.summarize(key)).rejects.toMatchObject({ code: 'NOT_COORDINATOR' });
  coordinator.unload(0);
  await until(waiting);
  await expect(start(0)).rejects.toMatchObject({ code: 'NOT_COORDINATOR' });
  expect(() => createShareStateCoordinator({ partitionCount: 0 }, { clock: createManualClock(), log: held })).toThrow(
    'partitionCount of createShareStateCoordinator is 0; it must be an integer from 1 to 100000',
  );
});

it("finds the partition as Kafka does, whose hash is over the topic's id in base64", () => {
  const log = createMemoryOffsetsLog();
  const coordinator = createShareStateCoordinator({ partitionCount: 1000 }, { clock: createManualClock(), log });
  // "workers:bx18HmpTTE6cPA1bjB8qEA:0".hashCode() in Java
  expect(coordinator.partitionFor(key)).toBe(javaHash('workers:bx18HmpTTE6cPA1bjB8qEA:0') % 1000);
  for (const [partition, groupId] of ['workers', 'others', '', 'workers', 'workers'].entries()) {
    const expected = javaHash(`${groupId}:bx18HmpTTE6cPA1bjB8qEA:${partition}`) % 1000;
    expect(coordinator.partitionFor({ ...key, groupId, partition })).toBe(expected);
  }
});

function javaHash(text: string): number {
  return Math.abs(Array.from(text).reduce((hash, letter) => (Math.imul(hash, 31) + letter.charCodeAt(0)) | 0, 0));
}
