import { describe, expect, it } from 'vitest';
import { namesIn, segmentPath } from './support/files.ts';
import { crashAfterFiveFrames, createBench, directory, frame, type TestBench } from './support/test-log.ts';

const bases = [0, 2, 4] as const;
const checkpoint = `${directory}/log-checkpoint`;

/** A log of five frames in three segments, the newest with one frame that is just acknowledged, whose machine lost power. */
async function crashedLog(): Promise<TestBench> {
  const bench = await crashAfterFiveFrames();
  expect((await namesIn(bench.disk)).filter((name) => name.endsWith('.log'))).toHaveLength(bases.length);
  return bench;
}

/** Opens the log without some files: where it ends then, or where the damage is. */
async function openWithout(paths: readonly string[]): Promise<number | string> {
  const { disk, open, clock } = await crashedLog();
  for (const path of paths) await disk.remove(path);
  try {
    const { log } = await open();
    const { endOffset } = log;
    await clock.until(log.close());
    return endOffset;
  } catch (thrown) {
    return (thrown as { file: string }).file;
  }
}

describe('a log of which files are missing', () => {
  it('is damaged whichever segments are missing, as long as its checkpoint is there', async () => {
    for (let subset = 1; subset < 2 ** bases.length; subset++) {
      const missing = bases.filter((_, index) => (subset & (1 << index)) !== 0).map(segmentPath);
      expect(await openWithout(missing), `without ${missing}`).toBe(missing[0]);
    }
  });

  it('reads all segments again without its checkpoint, and then only notices a gap', async () => {
    expect(await openWithout([checkpoint])).toBe(5);
    expect(await openWithout([checkpoint, segmentPath(2)])).toBe(segmentPath(0));
    // The file names alone cannot tell these from a log that begins later, or ended earlier.
    expect(await openWithout([checkpoint, segmentPath(0)])).toBe(5);
    expect(await openWithout([checkpoint, segmentPath(4)])).toBe(4);
    expect(await openWithout([checkpoint, ...bases.map(segmentPath)])).toBe(0);
  });

  it('is whole without its indexes', async () => {
    const indexes = bases.flatMap((base) => [
      segmentPath(base).replace('.log', '.index'),
      segmentPath(base).replace('.log', '.timeindex'),
    ]);
    expect(await openWithout(indexes)).toBe(5);
  });

  it('takes no frame for the first time when the checkpoint cannot name the segment, and takes it later', async () => {
    const { disk, open, clock } = createBench();
    const { log } = await open();
    disk.failNext({ operation: 'rename', code: 'DISK_FULL', pathIncludes: 'log-checkpoint' });
    log.append(frame(0));
    await expect(clock.until(log.whenDurable(1))).rejects.toMatchObject({ code: 'LOG_FULL', outcome: 'rejected' });
    log.append(frame(0));
    await clock.until(log.whenDurable(1));
    disk.crash('unsynced');
    await disk.remove(segmentPath(0));
    await expect(open()).rejects.toMatchObject({ code: 'LOG_DAMAGED', file: segmentPath(0) });
  });
});
