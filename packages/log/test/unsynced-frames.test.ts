import { describe, expect, it } from 'vitest';
import { Bench, journalDirectory } from './support/journal-bench.ts';
import { appendFrames } from './support/test-log.ts';

describe.each([0, 1, 100])('a log whose observer wants unsynced frames, with %i writes per call', (writesInOrder) => {
  async function start() {
    const bench = await Object.assign(new Bench(), { writesInOrder, wantsUnsyncedFrames: true }).start();
    const log = await bench.open('a', { tailCacheBytes: 0 });
    await bench.append(log);
    return { bench, log };
  }

  /** @returns a function that lets the journal continue */
  function stallJournal(bench: Bench): () => void {
    const { promise, resolve } = Promise.withResolvers<void>();
    bench.onOperation = ({ path }) => (path.startsWith(journalDirectory) ? promise : undefined);
    return resolve;
  }

  it('has them readable while the journal syncs, and durable afterwards', async () => {
    const { bench, log } = await start();
    const resume = stallJournal(bench);
    await bench.clock.until(log.whenWritten(appendFrames(log, 1)));
    expect(await bench.offsets(log)).toEqual([0, 1]);
    expect(log.durableEndOffset).toBe(1);
    bench.operations.length = 0;
    resume();
    await bench.clock.until(log.whenDurable(2));
    expect(bench.syncsOf('/data/logs')).toBe(0);
    bench.disk.crash('unsynced');
    expect(await bench.offsets(await (await bench.start()).open('a'))).toEqual([0, 1]);
  });

  it('syncs its segment if the journal fails', async () => {
    const { bench, log } = await start();
    bench.disk.failNext({ operation: 'write', code: 'DISK_FULL', pathIncludes: journalDirectory });
    await bench.append(log);
    bench.disk.crash('unsynced');
    expect(await bench.offsets(await (await bench.start()).open('a'))).toEqual([0, 1]);
  });

  it('never exposes a frame that a full disk rejects', async () => {
    const { bench, log } = await start();
    bench.disk.failNext({ operation: 'write', code: 'DISK_FULL', pathIncludes: '/data/logs/a/' });
    await expect(bench.clock.until(log.whenWritten(appendFrames(log, 1)))).rejects.toMatchObject({ code: 'LOG_FULL' });
    expect(log.writtenEndOffset).toBe(1);
  });

  it('does not get a truncated frame back, even if a flush overtook the journal', async () => {
    const { bench, log } = await start();
    const resume = stallJournal(bench);
    appendFrames(log, 1);
    await bench.clock.until(log.flush());
    const truncated = log.truncateSuffix(1);
    await bench.clock.advance(1);
    resume();
    await bench.clock.until(truncated);
    bench.disk.crash('unsynced');
    expect(await bench.offsets(await (await bench.start()).open('a'))).toEqual([0]);
  });
});
