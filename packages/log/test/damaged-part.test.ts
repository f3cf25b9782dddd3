import type { Disk } from '@streambus/runtime';
import { describe, expect, it } from 'vitest';
import { type LogDamage, moveDamagedPart } from '../src/index.ts';
import { flipBit, namesIn, segmentPath } from './support/files.ts';
import { crashAfterFiveFrames, directory, type TestBench } from './support/test-log.ts';

const to = `${directory}.damaged`;

/** A log of five frames in the segments 0, 2 and 4, with a wrong bit in frame 3. */
async function damagedLog(): Promise<{ readonly bench: TestBench; readonly damage: LogDamage }> {
  const bench = await crashAfterFiveFrames();
  const file = segmentPath(2);
  const { sizeBytes = 0 } = (await bench.disk.stat(file)) ?? {};
  await flipBit(bench.disk, file, sizeBytes - 1);
  // Both frames have the same size.
  return { bench, damage: { file, position: sizeBytes / 2 } };
}

async function endOffsetOf({ open, clock }: TestBench): Promise<number> {
  const { log } = await open();
  const { endOffset } = log;
  await clock.until(log.close());
  return endOffset;
}

/** A disk that fails after some changes, as if the process died there. */
function dyingDisk(disk: Disk, changes: number): Disk {
  let left = changes;
  const changing = ['remove', 'rename', 'syncDirectory', 'makeDirectory'];
  return new Proxy(disk, {
    get(target, name) {
      const member: unknown = Reflect.get(target, name, target);
      if (typeof member !== 'function') return member;
      return (...args: unknown[]) => {
        if (changing.includes(String(name)) && --left < 0) throw new Error('dead');
        return member.apply(target, args);
      };
    },
  });
}

describe('the damaged part of a log', () => {
  it('is moved, and the log continues before it', async () => {
    const { bench, damage } = await damagedLog();
    await moveDamagedPart(bench.disk, { directory, damage, to });
    expect((await bench.disk.list(to)).map(({ name }) => name)).toEqual(
      expect.arrayContaining([segmentPath(2), segmentPath(4)].map((path) => path.slice(directory.length + 1))),
    );
    expect(await endOffsetOf(bench)).toBe(3);
  });

  it('leaves a checkpoint that reveals a segment lost before the next one', async () => {
    const { bench, damage } = await damagedLog();
    await moveDamagedPart(bench.disk, { directory, damage, to });
    await bench.disk.remove(segmentPath(0));
    await expect(bench.open()).rejects.toMatchObject({ code: 'LOG_DAMAGED', file: segmentPath(0) });
  });

  it('is moved by another attempt when the process dies meanwhile', async () => {
    for (let changes = 0, isDone = false; !isDone; changes++) {
      const { bench, damage } = await damagedLog();
      try {
        await moveDamagedPart(dyingDisk(bench.disk, changes), { directory, damage, to });
        isDone = true;
      } catch {
        await moveDamagedPart(bench.disk, { directory, damage, to });
      }
      expect(await endOffsetOf(bench), `after ${changes} changes`).toBe(3);
      expect(await namesIn(bench.disk)).not.toContain(segmentPath(4));
    }
  });
});
