import { checksummedFrames, framesIn, type Log } from '@streambus/log';
import { readWholeFile } from '@streambus/runtime';
import { describe, expect, it } from 'vitest';
import { namesIn, overwrite } from './support/files.ts';
import { appendFrames, bytesOf, createBench, directory, frame, offsetsIn, readAll } from './support/test-log.ts';

/** Ten frames of 52 bytes in segments of four. */
async function tenFrames() {
  const bench = createBench();
  const { log } = await bench.open({ segmentBytes: 210 });
  appendFrames(log, 10);
  await bench.clock.until(log.flush());
  return { ...bench, log };
}

/** Writes the frames of a range again, shorter. */
async function shorten(log: Log, fromOffset: number, endOffset: number): Promise<boolean> {
  const rewrite = await log.rewrite({ fromOffset, endOffset });
  if (rewrite === undefined) throw new Error('no such segments');
  for (let offset = fromOffset; offset < endOffset; offset++) await rewrite.write([bytesOf(frame(offset, 1).chunks)]);
  return rewrite.commit();
}

const segmentNames = async (disk: Parameters<typeof namesIn>[0]): Promise<string[]> =>
  (await namesIn(disk)).filter((name) => name.endsWith('.log')).map((name) => name.replace(/^0+(?=\d)/, ''));

describe('rewriting segments', () => {
  it('puts one in the place of several, and removes their files', async () => {
    const { log, clock, disk } = await tenFrames();
    const sizeBytes = log.sizeBytes;
    expect(await clock.until(shorten(log, 0, 8))).toBe(true);
    expect(log.segments.map(({ baseOffset, endOffset }) => [baseOffset, endOffset])).toEqual([
      [0, 8],
      [8, 10],
    ]);
    expect(log.sizeBytes).toBe(sizeBytes - 8 * 19);
    expect(await segmentNames(disk)).toEqual(['0.1.log', '8.log']);
    const read = await clock.until(readAll(log));
    expect(offsetsIn(read)).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9]);
    expect([...framesIn(checksummedFrames, read.chunks)].map(({ bytes }) => bytes.length)).toEqual([
      ...Array<number>(8).fill(33),
      ...[52, 52],
    ]);
    await clock.until(log.close());
  });

  it('syncs after each megabyte, and ends if that fails', async () => {
    const { log, clock, disk } = await tenFrames();
    const rewrite = await clock.until(log.rewrite({ fromOffset: 0, endOffset: 8 }));
    if (rewrite === undefined) throw new Error('no such segments');
    const write = (offset: number) => clock.until(rewrite.write([bytesOf(frame(offset, 600_000).chunks)]));
    disk.failNext({ operation: 'sync', code: 'DISK_IO', pathIncludes: '0.1.log' });
    await write(0);
    await expect(write(1)).rejects.toMatchObject({ code: 'LOG_DISK' });
    expect(await segmentNames(disk)).toEqual(['0.log', '4.log', '8.log']);
    await clock.until(log.close());
  });

  it('keeps its sources unless the part after the last megabyte is synced too', async () => {
    const { log, clock, disk } = await tenFrames();
    const rewrite = await clock.until(log.rewrite({ fromOffset: 0, endOffset: 4 }));
    if (rewrite === undefined) throw new Error('no such segments');
    for (const [offset, bytes] of [600_000, 600_000, 1, 1].entries())
      await clock.until(rewrite.write([bytesOf(frame(offset, bytes).chunks)]));
    disk.failNext({ operation: 'sync', code: 'DISK_IO', pathIncludes: '0.1.log' });
    await expect(clock.until(rewrite.commit())).rejects.toMatchObject({ code: 'LOG_DISK' });
    expect(await segmentNames(disk)).toEqual(['0.log', '4.log', '8.log']);
    await clock.until(log.close());
  });

  it('is there after a restart, also where everything is read', async () => {
    const { log, clock, open, disk } = await tenFrames();
    await clock.until(shorten(log, 0, 4));
    await clock.until(shorten(log, 0, 8));
    await clock.until(log.close());
    const again = await open({ segmentBytes: 210, verify: 'all' });
    expect(again.log.segments.map(({ revision }) => revision)).toEqual([2, 0]);
    await clock.until(again.log.close());
    expect(await segmentNames(disk)).toEqual(['0.2.log', '8.log']);
    const last = await open({ segmentBytes: 210 });
    expect(offsetsIn(await clock.until(readAll(last.log)))).toHaveLength(10);
    await clock.until(last.log.close());
  });

  it('is not removed as a leftover because of an older checkpoint', async () => {
    const { log, clock, open, disk } = await tenFrames();
    await clock.until(log.checkpoint());
    const older = await readWholeFile(disk, `${directory}/log-checkpoint`);
    await clock.until(shorten(log, 0, 8));
    await clock.until(log.close());
    await overwrite(disk, `${directory}/log-checkpoint`, older);
    await expect(open({ segmentBytes: 210 })).rejects.toMatchObject({ code: 'LOG_DAMAGED' });
    expect(await segmentNames(disk)).toEqual(['0.1.log', '8.log']);
  });

  it('is seen by a reader whose next frames were read ahead', async () => {
    const { open, clock } = createBench();
    const { log } = await open({ segmentBytes: 210, tailCacheBytes: 0, indexIntervalBytes: 50 });
    appendFrames(log, 10);
    await clock.until(log.flush());
    const read = (fromOffset: number) =>
      clock.until(log.read({ fromOffset, maxBytes: 52, verify: true, readAhead: true }));
    const before = await read(0);
    await read(1);
    expect(await clock.until(shorten(log, 0, 4))).toBe(true);
    expect((await read(2)).sizeBytes).toBeLessThan(before.sizeBytes);
    await clock.until(log.close());
  });

  it('takes whole segments only, and never the last', async () => {
    const { log, clock } = await tenFrames();
    for (const [fromOffset, endOffset] of [
      [0, 5],
      [1, 4],
      [4, 10],
      [8, 10],
      [20, 30],
    ] as const) {
      expect(await log.rewrite({ fromOffset, endOffset })).toBeUndefined();
    }
    await clock.until(log.close());
  });

  it('comes to nothing where the segments were removed or cut meanwhile', async () => {
    const { log, clock, disk } = await tenFrames();
    const rewrite = await log.rewrite({ fromOffset: 0, endOffset: 4 });
    for (let offset = 0; offset < 4; offset++) await rewrite?.write([bytesOf(frame(offset, 1).chunks)]);
    await clock.until(log.truncatePrefix(4));
    expect(await clock.until(rewrite?.commit() ?? Promise.resolve(true))).toBe(false);
    const second = await log.rewrite({ fromOffset: 4, endOffset: 8 });
    for (let offset = 4; offset < 8; offset++) await second?.write([bytesOf(frame(offset, 1).chunks)]);
    await clock.until(log.truncateSuffix(6));
    appendFrames(log, 6);
    await clock.until(log.flush());
    expect(await clock.until(second?.commit() ?? Promise.resolve(true))).toBe(false);
    expect(offsetsIn(await clock.until(readAll(log)))).toEqual([4, 5, 6, 7, 8, 9, 10, 11]);
    expect(await segmentNames(disk)).toEqual(['4.log', '8.log']);
    await clock.until(log.close());
  });

  it('changes nothing where the disk is full', async () => {
    const { log, clock, disk } = await tenFrames();
    disk.failNext({ operation: 'write', code: 'DISK_FULL', pathIncludes: '.1.log' });
    const rewrite = await log.rewrite({ fromOffset: 0, endOffset: 4 });
    await expect(rewrite?.write([bytesOf(frame(0, 1).chunks)])).rejects.toMatchObject({ code: 'LOG_FULL' });
    await rewrite?.abort();
    expect(await segmentNames(disk)).toEqual(['0.log', '4.log', '8.log']);
    expect(await clock.until(shorten(log, 0, 4))).toBe(true);
    await clock.until(log.close());
  });
});
