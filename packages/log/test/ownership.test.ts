import { createLogResources, type Log, openJournal, openLog } from '@streambus/log';
import { createRecordingLogger } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { namesIn, overwrite } from './support/files.ts';
import { Bench, journalDirectory } from './support/journal-bench.ts';
import { appendFrames, bytesOf, createBench, directory, frame } from './support/test-log.ts';

const settings = { segmentBytes: 110, lock: true };
const range = { fromOffset: 0, endOffset: 2 };

/** Six frames in segments of two. */
async function sixFrames() {
  const bench = createBench();
  const { log } = await bench.open(settings);
  appendFrames(log, 6);
  await bench.clock.until(log.flush());
  return { ...bench, log };
}

async function written(log: Log) {
  const rewrite = await log.rewrite(range);
  if (rewrite === undefined) throw new Error('no such segments');
  await rewrite.write([0, 1].map((offset) => bytesOf(frame(offset, 1).chunks)));
  return rewrite;
}

describe('destroy', () => {
  it('and opening remove only the files of the log', async () => {
    const { log: first, disk, clock, open } = await sixFrames();
    await (await written(first)).commit();
    await clock.until(first.close());
    const others = ['access.log.tmp', 'locksmith', 'users.db'];
    for (const name of others) await overwrite(disk, `${directory}/${name}`, Uint8Array.of(1));
    await disk.makeDirectory(`${directory}/audit`);
    await clock.until((await open(settings)).log.destroy());
    disk.crash('unsynced');
    expect(await namesIn(disk)).toEqual([...others, 'audit'].sort());
  });

  it.each([true, false])('with recursive removes everything (lock: %s)', async (lock) => {
    const { disk, clock, open } = createBench();
    await disk.makeDirectory(`${directory}/audit`);
    await clock.until((await open({ lock })).log.destroy({ recursive: true }));
    expect(await disk.stat(directory)).toBeUndefined();
  });

  it('of a closed log is refused while it has a new owner, and works only once', async () => {
    const { log, disk, clock, open } = await sixFrames();
    await clock.until(log.close());
    const { log: owner } = await open(settings);
    await expect(clock.until(log.destroy())).rejects.toMatchObject({ code: 'LOG_LOCKED' });
    await clock.until(owner.close());
    await clock.until(log.destroy());
    expect(await disk.stat(directory)).toBeUndefined();
    const { log: next } = await open(settings);
    appendFrames(next, 1);
    await clock.until(next.close());
    await clock.until(log.destroy());
    expect((await open(settings)).log.endOffset).toBe(1);
  });
});

describe('a rewrite', () => {
  it('excludes others of its segments, and no longer touches their file when it has ended', async () => {
    const { log, clock, open } = await sixFrames();
    const first = await written(log);
    await expect(log.rewrite({ fromOffset: 0, endOffset: 4 })).rejects.toMatchObject({ code: 'LOG_BUSY' });
    expect(await log.rewrite({ fromOffset: 2, endOffset: 4 })).toBeDefined();
    await first.abort();
    const second = await written(log);
    await first.abort();
    await expect(first.commit()).rejects.toMatchObject({ code: 'LOG_CLOSED' });
    expect(await clock.until(Promise.all([second.commit(), second.abort()]))).toEqual([true, undefined]);
    await expect(second.write([bytesOf(frame(2).chunks)])).rejects.toMatchObject({ code: 'LOG_CLOSED' });
    await clock.until(log.close());
    expect((await open({ verify: 'all' })).log.segments[0]).toMatchObject({ revision: 1, endOffset: 2 });
  });

  it('ends with its log, and leaves the file of the next owner alone', async () => {
    const { log, clock, open } = await sixFrames();
    const stale = await written(log);
    await clock.until(log.close());
    const { log: owner } = await open(settings);
    await clock.until((await written(owner)).commit());
    await stale.abort();
    await clock.until(owner.close());
    expect((await open({ verify: 'all' })).log.endOffset).toBe(6);
  });

  it('cannot be committed after a write has failed', async () => {
    const { log, disk } = await sixFrames();
    const rewrite = await log.rewrite(range);
    disk.failNext({ operation: 'write', code: 'DISK_FULL' });
    await expect(rewrite?.write([bytesOf(frame(0, 1, 2).chunks)])).rejects.toMatchObject({ code: 'LOG_FULL' });
    await expect(rewrite?.commit()).rejects.toMatchObject({ code: 'LOG_CLOSED' });
  });
});

describe('a journal', () => {
  it('has one owner, and a second one changes nothing', async () => {
    const bench = await Object.assign(new Bench(), { lock: true }).start();
    const log = await bench.open('one');
    await bench.append(log, 2);
    await expect(bench.start()).rejects.toMatchObject({ code: 'LOG_LOCKED' });
    await bench.append(log, 2);
    bench.disk.crash('unsynced');
    expect(await bench.offsets(await (await bench.start()).open('one'))).toEqual([0, 1, 2, 3]);
  });

  it('is kept by default if it cannot be replayed', async () => {
    const bench = await new Bench().start();
    const { disk, clock } = bench;
    await bench.append(await bench.open('one'), 2);
    disk.crash('unsynced');
    disk.failNext({ operation: 'open', code: 'DISK_DENIED', pathIncludes: '/data/logs/one/0' });
    const opening = openJournal({ directory: journalDirectory, root: '/data/logs' }, { disk, clock });
    await expect(clock.until(opening)).rejects.toMatchObject({ code: 'LOG_DISK' });
    bench.lock = true;
    expect(await bench.offsets(await (await bench.start()).open('one'))).toEqual([0, 1]);
  });

  it.each([
    ['/data/logs/', '/data/logs/one', true],
    ['/data/logs/', '/data/logs//one', true],
    ['/data/./logs', '/data/logs/one', true],
    ['/data/logs', '/data/logs-old/one', false],
  ])('with the root %s takes the log %s, or warns (%s)', async (root, directory, isUsed) => {
    const bench = new Bench();
    const { disk, clock } = bench;
    const logger = createRecordingLogger();
    const { journal } = await clock.until(openJournal({ directory: journalDirectory, root }, { disk, clock }));
    journal.start();
    const resources = createLogResources({ disk, journal });
    await bench.append((await clock.until(openLog({ directory }, { clock, resources, logger }))).log);
    expect(await bench.journalFiles()).toHaveLength(isUsed ? 1 : 0);
    expect(logger.lines).toMatchObject(isUsed ? [] : [{ fields: { folder: directory, root } }]);
    disk.crash('unsynced');
    await bench.start();
    expect((await clock.until(openLog({ directory }, { disk, clock }))).log.endOffset).toBe(1);
  });
});
