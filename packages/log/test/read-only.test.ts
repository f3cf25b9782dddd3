import { checksummedFrames, type Log, openLog } from '@streambus/log';
import type { Disk } from '@streambus/runtime';
import { describe, expect, it } from 'vitest';
import { appendFrames, createBench, directory, offsetsIn } from './support/test-log.ts';

async function openBoth() {
  const bench = createBench();
  const { log: writer } = await bench.open({ segmentBytes: 300 });
  appendFrames(writer, 20);
  await bench.clock.until(writer.flush());
  await bench.clock.until(writer.checkpoint());
  const { log: reader } = await bench.open({ readOnly: true });
  const replaceEnd = async (offset: number, payloadBytes: number): Promise<void> => {
    await bench.clock.until(writer.truncateSuffix(offset));
    appendFrames(writer, 20 - offset, payloadBytes);
    await bench.clock.until(writer.flush());
    await bench.clock.until(writer.checkpoint());
  };
  return { ...bench, writer, reader, replaceEnd };
}

const readFrom = (log: Log, fromOffset: number) => log.read({ fromOffset, maxBytes: 1000 });

describe('opening a log with readOnly', () => {
  /** Opens it while the writer replaces the end of the log after each of the first listings of the directory. */
  async function openBesideTruncations(count: number) {
    const { disk, clock, replaceEnd } = await openBoth();
    let truncations = 0;
    const racing: Disk = Object.create(null, {
      open: { value: disk.open.bind(disk) },
      stat: { value: disk.stat.bind(disk) },
      list: {
        async value(path: string) {
          const entries = await disk.list(path);
          // Other sizes give the segments other names.
          if (truncations < count) await replaceEnd(3, [40, 110, 20][truncations++ % 3] ?? 0);
          return entries;
        },
      },
    });
    return openLog({ directory, readOnly: true }, { disk: racing, clock });
  }

  it('succeeds after many truncations have disturbed it', async () => {
    expect((await openBesideTruncations(20)).log.endOffset).toBe(20);
  });

  it('does not call a log damaged whose writer never stops truncating', async () => {
    await expect(openBesideTruncations(Number.POSITIVE_INFINITY)).rejects.toMatchObject({
      code: 'LOG_BUSY',
      retriable: true,
    });
  });

  it('reports damage', async () => {
    const { disk, open } = await openBoth();
    await disk.remove(`${directory}/${'0'.repeat(20)}.log`);
    await expect(open({ readOnly: true })).rejects.toMatchObject({ code: 'LOG_DAMAGED' });
  });

  it.each([
    ['/data/mistyped', 'there is no such directory'],
    ['/data', 'it has only other files'],
  ])('refuses %s: %s', async (path, why) => {
    const { open } = await openBoth();
    await expect(open({ directory: path, readOnly: true })).rejects.toMatchObject({
      code: 'LOG_NOT_FOUND',
      message: `there is no log in ${path}: ${why}`,
    });
  });

  it('takes the root of a new ext4 file system for an empty directory', async () => {
    const { disk, open } = createBench();
    await disk.makeDirectory('/volume/lost+found');
    expect((await open({ directory: '/volume', readOnly: true })).log.endOffset).toBe(0);
  });

  it('finds a log that has no frames yet', async () => {
    const { open } = createBench();
    await open({ lock: true });
    expect((await open({ readOnly: true })).log.endOffset).toBe(0);
  });
});

describe('a read with readOnly', () => {
  it('is out of range after the writer has removed the start', async () => {
    const { clock, writer, reader } = await openBoth();
    await clock.until(writer.truncatePrefix(10));
    const outOfRange = { code: 'LOG_OFFSET_OUT_OF_RANGE', message: expect.stringContaining('it holds 10 to 20') };
    await expect(readFrom(reader, 0)).rejects.toMatchObject(outOfRange);
    await expect(reader.follow(0).next()).rejects.toMatchObject(outOfRange);
    expect(offsetsIn(await readFrom(reader, 10))[0]).toBe(10);
  });

  it('tells a truncation from damage, and changes no file', async () => {
    const { disk, reader, replaceEnd } = await openBoth();
    await replaceEnd(7, 110);
    const files = await disk.list(directory);
    await expect(readFrom(reader, 15)).rejects.toMatchObject({ code: 'LOG_TRUNCATED' });
    expect(await disk.list(directory)).toEqual(files);

    const file = await disk.open(`${directory}/${'0'.repeat(20)}.log`, 'write');
    await file.write([Uint8Array.of(0)], checksummedFrames.headerBytes);
    await expect(readFrom(reader, 0)).rejects.toMatchObject({ code: 'LOG_DAMAGED' });
  });
});
