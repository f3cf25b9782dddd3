import type { Log } from '@streambus/log';
import { DiskError } from '@streambus/runtime';
import { describe, expect, it } from 'vitest';
import { Bench } from './support/journal-bench.ts';

const segment = '/data/logs/a/00000000000000000000.log';

/** A log with one frame, on a disk that takes this many more bytes and then refuses to truncate, as btrfs does. */
async function fill(freeBytes: number, maxWriteBytes: number): Promise<{ bench: Bench; log: Log; free: () => void }> {
  const bench = await new Bench(maxWriteBytes).start();
  const log = await bench.open('a');
  await bench.append(log, 1, 300);
  bench.disk.setCapacity(bench.disk.usedBytes + freeBytes);
  bench.onOperation = ({ kind }) => {
    if (kind === 'truncate') throw new DiskError('DISK_FULL', 'disk quota exceeded');
  };
  const free = (): void => {
    bench.disk.setCapacity(2 ** 30);
    bench.onOperation = () => {};
  };
  return { bench, log, free };
}

async function offsetsAfterKill(bench: Bench): Promise<number[]> {
  bench.disk.crash('none');
  return bench.offsets(await (await bench.start()).open('a'));
}

describe.each([1, 1000])('a disk that is too full to truncate, with journal entries of up to %i bytes', (maxBytes) => {
  it.each([0, 200])('rejects a frame of which %i bytes fit, and later takes a shorter one', async (freeBytes) => {
    const { bench, log, free } = await fill(freeBytes, maxBytes);
    for (const bytes of [300, 20])
      await expect(bench.append(log, 1, bytes)).rejects.toMatchObject({ code: 'LOG_FULL' });
    expect((await bench.disk.stat(segment))?.sizeBytes).toBe(log.sizeBytes + freeBytes);
    free();
    await bench.append(log);
    expect((await bench.disk.stat(segment))?.sizeBytes).toBe(log.sizeBytes);
    expect(await offsetsAfterKill(bench)).toEqual([0, 1]);
  });

  it.each([false, true])('leaves the incomplete frame to recovery; closed: %s', async (isClosed) => {
    const { bench, log, free } = await fill(200, maxBytes);
    await expect(bench.append(log, 1, 300)).rejects.toMatchObject({ code: 'LOG_FULL' });
    free();
    if (isClosed) await bench.clock.until(log.close());
    expect(await offsetsAfterKill(bench)).toEqual([0]);
  });

  it('begins no segment behind the incomplete frame', async () => {
    const { bench, log, free } = await fill(200, maxBytes);
    await expect(bench.append(log, 1, 300)).rejects.toMatchObject({ code: 'LOG_FULL' });
    await bench.clock.until(log.retain({ roll: true }));
    expect(log.segmentCount).toBe(1);
    free();
    await bench.clock.until(log.retain({ roll: true }));
    expect(log.segmentCount).toBe(2);
    expect(await offsetsAfterKill(bench)).toEqual([0]);
  });

  it('never reports a frame as rejected that recovery would find', async () => {
    const { bench, log } = await fill(400, maxBytes);
    await expect(bench.append(log, 2, 300)).rejects.toMatchObject({ code: 'LOG_FAILED', outcome: 'unknown' });
  });

  it('asks for space to remove such a frame', async () => {
    const { bench, log, free } = await fill(400, maxBytes);
    bench.makeRoom = async () => {
      free();
      return true;
    };
    await bench.append(log, 2, 300);
    expect(await offsetsAfterKill(bench)).toEqual([0, 1, 2]);
  });
});
