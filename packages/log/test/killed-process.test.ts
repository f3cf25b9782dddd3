import { createLogResources, type Log, type LogOptions } from '@streambus/log';
import { DiskError } from '@streambus/runtime';
import { isFull } from '@streambus/runtime/seeds';
import { describe, expect, it } from 'vitest';
import { stride } from './support/extent.ts';
import { Bench } from './support/journal-bench.ts';
import { appendFrames, bytesOf, createBench, directory, frame, offsetsIn, readAll } from './support/test-log.ts';

const policies: NonNullable<LogOptions['sync']>[] = [
  { kind: 'acked' },
  { kind: 'interval', intervalMs: 1000, intervalBytes: 1e6 },
];

describe.each(policies)('with the sync policy $kind', (sync) => {
  it.each(isFull() ? [0, 1, 2] : [1])(
    'keeps durable frames after a kill during a roll and %i clean restarts',
    async (restarts) => {
      for (let step = 0; ; step++) {
        let left = Number.POSITIVE_INFINITY;
        let isAppending = false;
        const { disk, clock, open } = createBench(1, {
          syncsOnKill: false,
          // Under an interval policy, the checkpoint is saved in the background and may be later than the new segment.
          beforeOperation: ({ path }) => {
            const isDelayed = sync.kind === 'interval' && isAppending && path.includes('log-checkpoint');
            return isDelayed || left-- <= 0 ? new Promise(() => {}) : undefined;
          },
        });
        const start = async (): Promise<Log> =>
          (await open({ segmentBytes: 1024, sync }, { resources: createLogResources({ disk }) })).log;
        const first = await start();
        appendFrames(first, 1, 900);
        first.note = 'first';
        await clock.until(first.close());

        const killed = await start();
        [left, isAppending] = [step, true];
        appendFrames(killed, 1, 200);
        await clock.advance(1);
        if (left >= 0) break;
        [left, isAppending] = [Number.POSITIVE_INFINITY, false];
        disk.crash('none');

        for (let restart = 0; restart < restarts; restart++) {
          const idle = await start();
          idle.note = `restart ${restart}`;
          await clock.until(idle.close());
        }
        const log = await start();
        isAppending = true;
        const endOffset = appendFrames(log, 1, 200);
        await clock.until(log.flush());
        isAppending = false;
        disk.crash('unsynced');
        expect((await start()).endOffset, `step ${step}`).toBe(endOffset);
      }
    },
  );
});

it.each([false, true])(
  'does not get truncated frames back after a kill and a clean restart (with a checkpoint: %s)',
  async (saves) => {
    const bench = await new Bench().start();
    const log = await bench.open('a');
    await bench.append(log, 5);
    bench.onOperation = ({ kind, path }) => {
      if (kind === 'truncate' && path.endsWith('.log')) bench.onOperation = () => new Promise(() => {});
    };
    log.truncateSuffix(1).catch(() => {});
    await bench.clock.advance(1);
    bench.onOperation = () => {};

    const idle = await (await bench.start()).open('a');
    if (saves) await bench.clock.until(idle.checkpoint());
    idle.note = 'idle';
    await bench.clock.until(idle.close());

    await bench.append(await (await bench.start()).open('a'));
    bench.disk.crash('unsynced');
    expect(await bench.offsets(await (await bench.start()).open('a'))).toEqual([0, 1]);
  },
);

it('syncs the name of a directory in which a killed process has left only its lock', async () => {
  const { disk, clock, open } = createBench();
  await disk.makeDirectory(directory);
  await (await disk.open(`${directory}/lock`, 'write')).close();
  const { log } = await open({ lock: true });
  await clock.until(log.whenDurable(appendFrames(log, 1)));
  disk.crash('unsynced');
  expect((await open()).log.endOffset).toBe(1);
});

it.each([
  ['it may not read', new DiskError('DISK_DENIED', '/data')],
  ['cannot be synced', new DiskError('DISK_IO', '/data', { cause: Object.assign(new Error(), { code: 'EINVAL' }) })],
])('works in an empty directory whose parent %s', async (_, error) => {
  const { disk, clock, open } = createBench(1, { directories: [directory] });
  const syncDirectory = disk.syncDirectory.bind(disk);
  disk.syncDirectory = (path) => (path === '/data' ? Promise.reject(error) : syncDirectory(path));
  const { log } = await open({ lock: true });
  await clock.until(log.whenDurable(appendFrames(log, 1)));
  expect(log.durableEndOffset).toBe(1);
});

describe('after a kill at any step of a truncation', () => {
  /** Runs `next` in the successor of the killed process, and `check` after a power failure. */
  async function atEachStep(
    truncate: (log: Log) => Promise<unknown>,
    next: (log: Log) => Promise<unknown>,
    check: (log: Log, step: string) => void,
  ): Promise<void> {
    for (let step = 0; ; step++) {
      let left = Number.POSITIVE_INFINITY;
      const { disk, clock, open } = createBench(1, {
        syncsOnKill: false,
        beforeOperation: () => (left-- <= 0 ? new Promise(() => {}) : undefined),
      });
      const start = async (): Promise<Log> =>
        (await open({ segmentBytes: 1024 }, { resources: createLogResources({ disk }) })).log;
      const killed = await start();
      await clock.until(killed.whenDurable(appendFrames(killed, 5, 100)));
      left = step;
      truncate(killed).catch(() => {});
      await clock.advance(1);
      if (left >= 0) break;
      left = Number.POSITIVE_INFINITY;
      disk.crash('none');
      await clock.until(next(await start()));
      disk.crash('unsynced');
      check(await start(), `step ${step}`);
    }
  }

  it('makes a repeated truncation of the start durable', async () => {
    const truncate = (log: Log) => log.truncatePrefix(3);
    await atEachStep(truncate, truncate, (log, step) => expect(log.startOffset, step).toBe(3));
  });

  it.each([0, 3])('makes a repeated truncation of the end at offset %i durable', async (offset) => {
    const truncate = (log: Log) => log.truncateSuffix(offset);
    await atEachStep(truncate, truncate, (log, step) => expect(log.endOffset, step).toBe(offset));
  });

  it('keeps a frame that starts the next segment', async () => {
    let endOffset = 0;
    await atEachStep(
      (log) => log.truncateSuffix(3),
      (log) => {
        endOffset = appendFrames(log, 1, 900);
        return log.whenDurable(endOffset);
      },
      (log, step) => expect(log.endOffset, step).toBe(endOffset),
    );
  });
});

it('does not replay a journal that a killed process has removed without a sync', async () => {
  const bench = await new Bench().start();
  await bench.append(await bench.open('a'), 5);
  const isKilled = new Promise<void>((resolve) => {
    bench.onOperation = ({ kind, path }) => {
      if (kind !== 'syncDirectory' || path !== '/data') return undefined;
      resolve();
      return new Promise(() => {});
    };
  });
  bench.start().catch(() => {});
  await bench.clock.until(isKilled);
  bench.onOperation = () => {};

  const log = await (await bench.start()).open('a');
  await bench.clock.until(log.truncateSuffix(1));
  // This write is too large for the journal.
  await bench.append(log, 1, 2000);
  bench.disk.crash('unsynced');
  expect(await bench.offsets(await (await bench.start()).open('a', { verify: 'all' }))).toEqual([0, 1]);
});

it('has all frames or none after a reset was killed, and the next start has lost its power', async () => {
  const bench = await new Bench().start();
  const log = await bench.open('a');
  await bench.append(log, 5);
  const isKilled = new Promise<void>((resolve) => {
    bench.onOperation = ({ kind }) => {
      if (kind !== 'syncDirectory') return undefined;
      resolve();
      return new Promise(() => {});
    };
  });
  log.reset(100).catch(() => {});
  await bench.clock.until(isKilled);
  bench.onOperation = () => {};

  // This start skips the entries of the log, and removes the journal.
  await bench.start();
  bench.disk.crash('unsynced');
  const { startOffset, endOffset } = await (await bench.start()).open('a');
  expect([startOffset, endOffset]).toEqual([100, 100]);
});

describe.each(['dense', 'sparse'] as const)('with %s offsets', (offsets) => {
  it.each(isFull() ? [0, 1, 2] : [1])(
    'leaves no gap if a truncation at %i is killed before compacted segments',
    async (offset) => {
      for (let step = 0; ; step += stride) {
        let left = Number.POSITIVE_INFINITY;
        const { disk, clock, open } = createBench(1, {
          syncsOnKill: false,
          beforeOperation: () => (left-- <= 0 ? new Promise(() => {}) : undefined),
        });
        const start = async (): Promise<Log> => (await open({ segmentBytes: 1024, offsets })).log;
        const killed = await start();
        await clock.until(killed.whenDurable(appendFrames(killed, 10, 400)));
        for (const fromOffset of [2, 6]) {
          const rewrite = await killed.rewrite({ fromOffset, endOffset: fromOffset + 2 });
          await rewrite?.write([fromOffset, fromOffset + 1].map((at) => bytesOf(frame(at).chunks)));
          expect(await rewrite?.commit()).toBe(true);
        }
        left = step;
        killed.truncateSuffix(offset).catch(() => {});
        await clock.advance(1);
        if (left >= 0) {
          expect(killed.endOffset).toBe(offset);
          break;
        }
        left = Number.POSITIVE_INFINITY;
        disk.crash('none');
        const log = await start();
        expect(log.endOffset, `step ${step}`).toBeGreaterThanOrEqual(offset);
        expect(offsetsIn(await readAll(log)), `step ${step}`).toEqual([...Array(log.endOffset).keys()]);
      }
    },
  );
});

it('syncs the name of an inherited segment before a closing mark names it', async () => {
  let isKilled = false;
  const { disk, clock, open } = createBench(1, {
    syncsOnKill: false,
    beforeOperation: ({ path }) => (isKilled && path.includes('log-checkpoint') ? new Promise(() => {}) : undefined),
  });
  const start = async (): Promise<Log> => (await open({ segmentBytes: 1024 })).log;
  const first = await start();
  appendFrames(first, 1, 900);
  first.note = 'first';
  await clock.until(first.close());
  await disk.syncDirectory(directory);

  const killed = await start();
  isKilled = true;
  appendFrames(killed, 1, 200);
  await clock.advance(1);
  isKilled = false;
  disk.crash('none');

  const idle = await start();
  idle.note = 'idle';
  await clock.until(idle.close());
  // The kernel may write the mark back before the directory.
  await (await disk.open(`${directory}/log-closed`, 'write')).sync();
  disk.crash('unsynced');
  expect((await start()).endOffset).toBe(1);
});

it('ignores an old closing mark when a later process saves the same checkpoint again', async () => {
  const { disk, clock, open } = createBench(1, { syncsOnKill: false });
  const start = async (): Promise<Log> =>
    (await open({ sync: { kind: 'os' } }, { resources: createLogResources({ disk }) })).log;
  const first = await start();
  appendFrames(first, 3);
  await clock.until(first.close());

  await clock.until((await start()).truncateSuffix(2));
  disk.crash('none');
  await clock.until((await start()).truncateSuffix(0));
  disk.crash('none');
  expect((await start()).endOffset).toBe(0);
});
