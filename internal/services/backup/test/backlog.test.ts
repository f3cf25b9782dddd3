import { ObjectStoreError } from '@streambus/object-store';
import { delay } from '@streambus/runtime';
import { isFull } from '@streambus/runtime/seeds';
import { describe, expect, it } from 'vitest';
import { SavedState } from '../src/saving/saved-state.ts';
import { type StartOptions, startBackup, World } from './running-backup.ts';
import { topicId } from './simulated-metadata.ts';

const warning = 'stopping before the backup has confirmed the newest records';
const mebibyte = 'x'.repeat(1024 * 1024);

/** Starts a backup, and appends a burst after its first record is saved. */
async function startWithBurst(world: World, mebibytes: number, options: StartOptions = {}) {
  const backup = startBackup(world, options);
  world.append('one');
  await backup.advance(10_100);
  for (let count = 0; count < mebibytes; count++) world.append(mebibyte);
  return {
    ...backup,
    /** Like a broker in a cluster, which gives up its leaderships between the two steps of a shutdown. */
    async handOver(): Promise<void> {
      await world.clock.until(backup.service.prepareStop());
      world.isLeader = false;
    },
    warnings: () => backup.logger.lines.filter(({ level }) => level === 'warn').map(({ message }) => message),
  };
}

async function storedPosition({ mounted, clock }: World) {
  const state = new SavedState({ clusterId: 'c', brokerId: 2 }, mounted, clock);
  await state.refresh();
  return state.positions.get(`${topicId}/0`);
}

it('fills its objects with the records of a single busy partition', async () => {
  const world = new World();
  let objects = 0;
  const before = (request: string, key: string): void => {
    if (request === 'put' && key.includes('recent')) objects++;
  };
  const { advance, stop } = await startWithBurst(world, 14, { before });
  objects = 0;
  await advance(15_000);
  expect((await storedPosition(world))?.endOffset).toBe(15);
  expect(objects).toBe(2);
  await stop();
});

describe('a shutdown', () => {
  if (isFull()) {
    it('saves a backlog of several segments', async () => {
      const world = new World();
      const { stop, warnings } = await startWithBurst(world, 67);
      const stoppedMs = world.clock.wallTimeMs();
      await stop();
      const position = await storedPosition(world);
      expect(position?.endOffset).toBe(68);
      expect(position?.completeMs).toBeGreaterThanOrEqual(stoppedMs);
      expect(warnings()).toEqual([]);
    });
  }

  it('saves records that compaction has overtaken', async () => {
    const world = new World();
    world.log.settings = { ...world.log.settings, compacted: true };
    const { stop, warnings } = await startWithBurst(world, 3);
    world.log.compactedOffset = 3;
    world.log.tombstonesFromOffset = 3;
    await stop();
    expect((await storedPosition(world))?.endOffset).toBe(4);
    expect(warnings()).toEqual([]);
  });

  it('keeps the leadership while a slow store accepts the backlog', async () => {
    const world = new World();
    const before = (request: string) => (request === 'put' ? delay(world.clock, 700) : undefined);
    const { handOver, stop, warnings } = await startWithBurst(world, 34, { before });
    await handOver();
    await stop();
    expect((await storedPosition(world))?.endOffset).toBe(35);
    expect(warnings()).toEqual([]);
  });

  it('leaves time for the later steps if the backlog is too large', async () => {
    const world = new World();
    const before = (request: string) => (request === 'put' ? delay(world.clock, 1100) : undefined);
    const { handOver, stop, warnings } = await startWithBurst(world, 67, { before });
    const beganMs = world.clock.monotonicMs();
    await handOver();
    expect(world.clock.monotonicMs() - beganMs).toBeLessThanOrEqual(2500);
    await stop();
    expect(warnings()).toContain(warning);
  });

  it('waits for its last read, since the logs are closed next', async () => {
    const world = new World();
    const { service, stop } = await startWithBurst(world, 34);
    const read = world.log.read.bind(world.log);
    let reading = 0;
    Object.assign(world.log, {
      async read(request: Parameters<typeof read>[0]) {
        reading++;
        await delay(world.clock, 700);
        reading--;
        return read(request);
      },
    });
    await world.clock.until(service.prepareStop());
    await stop();
    expect(reading).toBe(0);
  });

  it.each([
    { how: 'hangs', mebibytes: 34 },
    { how: 'fails', mebibytes: 34 },
    { how: 'fails', mebibytes: 1 },
  ])('warns in time if the store $how with $mebibytes MiB of a former leader unsaved', async ({ how, mebibytes }) => {
    const world = new World();
    let isAway = false;
    const { handOver, stop, warnings } = await startWithBurst(world, mebibytes, {
      before(request, key) {
        if (!isAway || request !== 'put' || (mebibytes > 32 && key.includes('/recent/'))) return undefined;
        if (how === 'fails') throw new ObjectStoreError('STORE_BUSY', '503 SlowDown', { retriable: true });
        return new Promise(() => {});
      },
    });
    isAway = true;
    const beganMs = world.clock.monotonicMs();
    await handOver();
    expect(world.clock.monotonicMs() - beganMs).toBeLessThanOrEqual(2500);
    await stop();
    expect(world.clock.monotonicMs() - beganMs).toBeLessThanOrEqual(5000);
    expect(warnings()).toContain(warning);
  });
});

it('saves a burst within the maximum delay', async () => {
  const world = new World();
  const { service, advance, stop } = await startWithBurst(world, 34, { delayMs: 2000 });
  await advance(2000);
  expect(service.status.lagMs).toBe(0);
  expect((await storedPosition(world))?.endOffset).toBe(35);
  await stop();
});
