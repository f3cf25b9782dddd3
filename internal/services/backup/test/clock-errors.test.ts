import { metadataVersion } from '@streambus/metadata';
import { nodeClock } from '@streambus/runtime/node';
import { describe, expect, it } from 'vitest';
import { verifyBackup } from '../src/inspection/verify-backup.ts';
import { SavedState } from '../src/saving/saved-state.ts';
import { startBackup, World } from './running-backup.ts';
import { metadataOf, topicId } from './simulated-metadata.ts';
import { batchesOf, startMs, WrittenBackup } from './written-backup.ts';

const minute = 60_000;
const hour = 60 * minute;
const all = { 0: {}, 1: {}, 2: {} };
const index = (metadataVersion: number, more: object = {}) => ({ heartbeatMs: minute, metadataVersion, ...more });

describe('after a clock was ahead', () => {
  it('the next pass of an idle broker makes the backup current again', async () => {
    const world = new World();
    const { advance, stop } = startBackup(world, { isController: true });
    const expectCurrent = async (): Promise<void> => {
      const { problems, savedMs, completeMs } = await verifyBackup({}, { store: world.mounted, clock: nodeClock });
      expect(problems).toEqual([]);
      for (const timeMs of [savedMs, completeMs])
        expect(Math.abs(world.clock.wallTimeMs() - timeMs)).toBeLessThan(minute);
    };
    world.aheadMs = hour;
    world.append('one');
    await advance();
    world.aheadMs = 0;
    await advance();
    await expectCurrent();
    world.metadata = { ...world.metadata, version: metadataVersion(world.metadata.version + 1) };
    await advance();
    await expectCurrent();
    await stop();
  });

  it('the last object of a broker that was lost meanwhile does not outdate the others', async () => {
    const backup = new WrittenBackup();
    await backup.recent(hour, {}, index(5, { brokerId: 2 }));
    await backup.metadata(hour, 6);
    await backup.recent(minute, all, index(6));
    const expected = { problems: [], savedMs: startMs + minute, completeMs: startMs + minute };
    expect(await backup.verify()).toMatchObject(expected);
    expect(await backup.restore()).toMatchObject(expected);
  });

  it("another broker's copy of a position does not replace the leader's time", async () => {
    const backup = new WrittenBackup();
    const { topics, brokers } = metadataOf();
    await backup.metadata(0, 5, {
      brokers: Array.from(brokers.values(), (broker) => ({ ...broker, status: 'active' })),
      topics: Array.from(topics.values(), (topic) => ({
        ...topic,
        partitions: topic.partitions.map((partition) => ({ ...partition, leader: 1, isr: [1], eligibleReplicas: [] })),
      })),
    });
    await backup.recent(
      10 * minute,
      { 0: { completeMs: startMs, segmentsMs: startMs + hour } },
      index(5, { brokerId: 2 }),
    );
    await backup.recent(10 * minute, all, index(5));
    expect((await backup.verify()).problems).toEqual([]);
  });

  it.each([
    { saved: 'before', passesMs: [10_000, 20_000, 30_000], committed: 'a.', problems: 0 },
    { saved: 'after', passesMs: [30_000], committed: '..', problems: 1 },
  ])('a transaction with its time is restored only if saved before the last pass: $saved', async (expected) => {
    const backup = new WrittenBackup();
    await backup.metadata(0, 5);
    await backup.recent(0, all, index(5));
    for (const [at, atMs] of expected.passesMs.entries()) {
      const position = at === 0 ? { batches: batchesOf('7:a', `commit 7 ${hour}`) } : { endOffset: 2 };
      await backup.recent(atMs, { ...all, 0: position }, index(5, { nameMs: hour + at }));
    }
    const { logs, problems } = await backup.restore();
    expect({ committed: logs[0]?.committed, problems: problems.length }).toEqual({
      committed: expected.committed,
      problems: expected.problems,
    });
  });
});

describe('a partition is still outdated', () => {
  it.each([
    { why: 'a broker that knows the same metadata', later: index(5, { brokerId: 2 }) },
    { why: 'a broker without a controller', later: { heartbeatMs: minute, brokerId: 2 } },
  ])('beside a later object of $why', async ({ later }) => {
    const backup = new WrittenBackup();
    await backup.metadata(0, 5);
    await backup.recent(0, all, index(5));
    await backup.recent(hour, {}, later);
    expect((await backup.verify()).unsaved).toHaveLength(3);
  });

  it('beside later metadata that no broker has reported', async () => {
    const backup = new WrittenBackup();
    await backup.recent(0, all, index(5));
    await backup.metadata(hour, 6);
    expect((await backup.verify()).unsaved).toHaveLength(3);
  });
});

it('an idle partition is published again if the last object has an outdated time for it', async () => {
  const world = new World();
  const { advance, stop } = startBackup(world);
  world.append('one');
  await advance();
  await stop();
  const state = new SavedState({ clusterId: 'c', brokerId: 1 }, world.mounted, world.clock);
  await state.refresh();
  state.published('last', new Map(state.positions), {});
  const hasChangesAfter = (ms: number): boolean => {
    state.update(`${topicId}/0`, 0, ({ completeMs }) => ({ completeMs: completeMs + ms }));
    return state.hasChanges({ topicId, log: world.log }, minute);
  };
  expect([hasChangesAfter(1000), hasChangesAfter(hour)]).toEqual([false, true]);
});
