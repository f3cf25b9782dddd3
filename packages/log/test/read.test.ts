import { checksummedFrames, createLogResources, framesIn } from '@streambus/log';
import { describe, expect, it } from 'vitest';
import { stride } from './support/extent.ts';
import { flipBit, namesIn, overwrite, segmentPath } from './support/files.ts';
import { appendFrames, bytesOf, createBench, directory, frame, offsetsIn, readAll } from './support/test-log.ts';

const frameBytes = 52;

describe('read: from memory', () => {
  it('gives what is at the tail at once', async () => {
    const { open, clock, disk } = createBench();
    const { log } = await open();
    const appended = frame(0, 5000);
    log.append(appended);
    expect(log.readTail({ fromOffset: 0, maxBytes: 1 })?.sizeBytes).toBe(0);
    expect(log.readTail({ fromOffset: 0, maxBytes: 1, endOffset: 1 })?.chunks).toEqual([bytesOf(appended.chunks)]);
    await clock.until(log.flush());
    const { read } = disk.operationCounts;
    const tail = log.readTail({ fromOffset: 0, maxBytes: 1 });
    expect(tail).toMatchObject({ sizeBytes: 5032, firstOffset: 0, nextOffset: 1 });
    expect(tail?.chunks).toEqual([bytesOf(appended.chunks)]);
    expect(disk.operationCounts.read).toBe(read);
  });

  it('leaves what was read as it is when its memory is used for later frames', async () => {
    const { open, clock } = createBench();
    const { log } = await open({ tailCacheBytes: 100_000 });
    const first = frame(0, 50_000);
    log.append(first);
    await clock.until(log.flush());
    const found = log.readTail({ fromOffset: 0, maxBytes: 1 });
    for (let offset = 1; offset < 50; offset++) {
      log.append(frame(offset, 50_000));
      await clock.until(log.flush());
    }
    expect(log.readTail({ fromOffset: 0, maxBytes: 1 })).toBeUndefined();
    expect(found?.chunks).toEqual([bytesOf(first.chunks)]);
  });

  it('is bounded: older frames come from disk', async () => {
    const { open, clock } = createBench();
    const { log } = await open({ tailCacheBytes: 5 * frameBytes });
    appendFrames(log, 20);
    await clock.until(log.flush());
    expect(log.readTail({ fromOffset: 14, maxBytes: 1000 })).toBeUndefined();
    expect(offsetsIn(log.readTail({ fromOffset: 15, maxBytes: 1000 }) ?? expect.unreachable())).toHaveLength(5);
    expect(offsetsIn(await clock.until(log.read({ fromOffset: 14, maxBytes: 100 })))).toEqual([14]);
  });

  it('gives small frames that came one behind the other in few pieces', async () => {
    const { open, clock } = createBench();
    const { log } = await open();
    const end = appendFrames(log, 100);
    await clock.until(log.flush());
    const read = log.readTail({ fromOffset: 0, maxBytes: 100_000 }) ?? expect.unreachable();
    expect(offsetsIn(read)).toHaveLength(end);
    expect(read.chunks.length).toBeLessThan(20);
  });

  it('keeps no large buffer alive for a small frame', async () => {
    const { open, clock } = createBench();
    const { log } = await open();
    const received = new Uint8Array(65536);
    const small = bytesOf(frame(0).chunks);
    received.set(small, 100);
    const chunk = received.subarray(100, 100 + small.length);
    log.append({ chunks: [chunk], firstOffset: 0, nextOffset: 1, maxTimestampMs: -1 });
    await clock.until(log.flush());
    const kept = log.readTail({ fromOffset: 0, maxBytes: 1 })?.chunks[0];
    expect(kept).toEqual(small);
    expect(kept?.buffer.byteLength).toBeLessThanOrEqual(4 * small.length);
  });
});

describe('read: from disk', () => {
  it('has the format correct each frame that is given, and no other', async () => {
    const { open, clock } = createBench();
    const correct = (bytes: Uint8Array, position: number): void => void bytes.fill(0xee, position, position + 1);
    const { log } = await open({ tailCacheBytes: 0, format: { ...checksummedFrames, correct } });
    appendFrames(log, 10);
    await clock.until(log.flush());
    const found = bytesOf((await clock.until(log.read({ fromOffset: 2, maxBytes: 3 * frameBytes }))).chunks);
    expect([0, 1, 2].map((at) => found[at * frameBytes])).toEqual([0xee, 0xee, 0xee]);
    expect(found).toHaveLength(3 * frameBytes);
  });

  it('one read of a bounded region per call, whatever the number of frames', async () => {
    const { open, clock, disk } = createBench();
    const { log } = await open({ tailCacheBytes: 0, indexIntervalBytes: 500 });
    appendFrames(log, 1000);
    await clock.until(log.flush());
    const { read } = disk.operationCounts;
    const found = await clock.until(log.read({ fromOffset: 700, maxBytes: 30 * frameBytes }));
    expect(offsetsIn(found)).toEqual(Array.from({ length: 30 }, (_, index) => 700 + index));
    expect(disk.operationCounts.read - read).toBe(1);
  });

  it('the frame that holds the offset whole, and the first one above maxBytes unless it is not wanted', async () => {
    const { open, clock } = createBench();
    const { log } = await open({ tailCacheBytes: 0 });
    log.append(frame(0, 20, 10));
    log.append(frame(10, 9000, 10));
    log.append(frame(20));
    await clock.until(log.flush());
    expect(await clock.until(log.read({ fromOffset: 4, maxBytes: 1 }))).toMatchObject({
      firstOffset: 0,
      nextOffset: 10,
    });
    const large = await clock.until(log.read({ fromOffset: 15, maxBytes: 1 }));
    expect(large).toMatchObject({ firstOffset: 10, nextOffset: 20, sizeBytes: 9032 });
    const none = await clock.until(log.read({ fromOffset: 15, maxBytes: 1, minOneFrame: false }));
    expect(none).toEqual({ chunks: [], sizeBytes: 0, firstOffset: 15, nextOffset: 15 });
    expect((await clock.until(log.read({ fromOffset: 0, maxBytes: 1e6, endOffset: 15 }))).nextOffset).toBe(10);
  });

  it('a frame that does not fit is found once, and then not read from disk until it fits', async () => {
    const { open, clock, disk } = createBench();
    const { log } = await open({ tailCacheBytes: 0 });
    log.append(frame(0, 20));
    log.append(frame(1, 100_000));
    await clock.until(log.flush());
    const read = async (fromOffset: number, maxBytes: number, minOneFrame = false) => {
      const before = disk.operationCounts.read;
      const { sizeBytes } = await clock.until(log.read({ fromOffset, maxBytes, minOneFrame, verify: true }));
      return { sizeBytes, diskReads: disk.operationCounts.read - before };
    };
    expect(await read(1, 90_000)).toEqual({ sizeBytes: 0, diskReads: 1 });
    expect(await read(1, 90_000)).toEqual({ sizeBytes: 0, diskReads: 0 });
    expect(await read(0, 10)).toEqual({ sizeBytes: 0, diskReads: 0 });
    expect(await read(1, 1, true)).toEqual({ sizeBytes: 100_032, diskReads: 1 });
  });

  it('a reader that continues knows where the next frame starts, also after the log was cut and written again', async () => {
    const { open, clock, disk } = createBench();
    const { log } = await open({ tailCacheBytes: 0, indexIntervalBytes: 1_000_000 });
    appendFrames(log, 1000);
    await clock.until(log.flush());
    const read = (fromOffset: number) => clock.until(log.read({ fromOffset, maxBytes: 10 * frameBytes, verify: true }));
    expect((await read(500)).nextOffset).toBe(510);
    await clock.until(log.truncateSuffix(505));
    appendFrames(log, 500, 33);
    await clock.until(log.flush());
    const before = disk.operationCounts.read;
    expect(offsetsIn(await read(510))[0]).toBe(510);
    const { nextOffset } = await read(510);
    expect(offsetsIn(await read(nextOffset))[0]).toBe(nextOffset);
    expect(disk.operationCounts.read - before).toBe(3);
  });

  it('refuses offsets that are not there', async () => {
    const { open, clock } = createBench();
    const { log } = await open({ initialOffset: 5 });
    const end = appendFrames(log, 5);
    await clock.until(log.flush());
    for (const fromOffset of [4, end + 1]) {
      await expect(log.read({ fromOffset, maxBytes: 1 })).rejects.toMatchObject({ code: 'LOG_OFFSET_OUT_OF_RANGE' });
    }
    expect((await log.read({ fromOffset: end, maxBytes: 1 })).sizeBytes).toBe(0);
  });

  it('goes on across gaps, where offsets are sparse', async () => {
    const { open, clock } = createBench();
    for (const tailCacheBytes of [0, 10_000]) {
      const { log } = await open({
        offsets: 'sparse',
        tailCacheBytes,
        directory: `/data/sparse-${tailCacheBytes}`,
        segmentBytes: 120,
      });
      for (const offset of [3, 4, 10, 50, 51, 90]) log.append(frame(offset));
      await clock.until(log.flush());
      expect(offsetsIn(await clock.until(readAll(log, 5)))).toEqual([10, 50, 51, 90]);
      await clock.until(log.close());
    }
  });
});

describe('read: ahead', () => {
  const pieceBytes = 10 * frameBytes;

  async function openLong(options: Parameters<typeof createLogResources>[1] = {}) {
    const { open, clock, disk } = createBench();
    const resources = createLogResources({ disk }, options);
    const { log } = await open({ tailCacheBytes: 0 }, { resources });
    appendFrames(log, 1000);
    await clock.until(log.flush());
    const read = (fromOffset: number, more = {}) =>
      clock.until(log.read({ fromOffset, maxBytes: pieceBytes, verify: true, readAhead: true, ...more }));
    return { log, clock, disk, resources, read };
  }

  it('has the next frames for a reader that continues, and for one reader only', async () => {
    const { disk, resources, read } = await openLong();
    await read(0);
    expect(resources.readAheadBytes).toBe(0);
    await read(10);
    expect(resources.readAheadBytes).toBe(pieceBytes);
    const before = disk.operationCounts.read;
    const both = await Promise.all([read(20), read(20)]);
    for (const found of both) expect(offsetsIn(found)[0]).toBe(20);
    expect(both[0]?.chunks[0]?.buffer).not.toBe(both[1]?.chunks[0]?.buffer);
    // One for the second reader, and one for the frames after these.
    expect(disk.operationCounts.read - before).toBe(2);
  });

  it('keeps frames that do not fit now, and reads again for a reader with a lower limit', async () => {
    const { resources, read } = await openLong();
    await read(0);
    await read(10);
    expect((await read(20, { maxBytes: pieceBytes - 1, minOneFrame: false })).sizeBytes).toBe(0);
    expect(resources.readAheadBytes).toBe(pieceBytes);
    expect(offsetsIn(await read(20, { maxBytes: 2 * frameBytes }))).toEqual([20, 21]);
    expect(offsetsIn(await read(20, { endOffset: 23 }))).toEqual([20, 21, 22]);
  });

  it('forgets frames that were cut off, that are not requested, and all when the log is closed', async () => {
    const { log, clock, resources, read } = await openLong();
    await read(0);
    await read(10);
    await clock.until(log.truncateSuffix(20));
    appendFrames(log, 50, 21);
    await clock.until(log.flush());
    expect(framesIn(checksummedFrames, (await read(20)).chunks).next().value?.bytes).toHaveLength(frameBytes + 1);
    await read(29);
    expect(resources.readAheadBytes).toBeGreaterThan(0);
    await clock.advance(10_000);
    expect(resources.readAheadBytes).toBe(0);
    await read(38);
    await read(47);
    expect(resources.readAheadBytes).toBeGreaterThan(0);
    await clock.until(log.close());
    expect(resources.readAheadBytes).toBe(0);
  });

  it('stays within the limit', async () => {
    const { resources, read } = await openLong({ maxReadAheadBytes: 2 * pieceBytes });
    for (const start of [0, 200, 400, 600]) {
      await read(start);
      await read(start + 10);
    }
    expect(resources.readAheadBytes).toBe(2 * pieceBytes);
    for (const start of [20, 220, 420, 620]) expect(offsetsIn(await read(start))[0]).toBe(start);
  });
});

describe('read: beside changes', () => {
  it('while the log is written, rolled, retained and cut at the front, every read is whole or out of range', async () => {
    const { open, clock } = createBench();
    const { log } = await open({ segmentBytes: 600, tailCacheBytes: 300, indexIntervalBytes: 100 });
    let reads = 0;
    const reader = async (): Promise<void> => {
      while (log.endOffset < 400) {
        await new Promise<void>((resolve) => clock.nextTurn(resolve));
        const fromOffset = Math.max(log.startOffset, log.writtenEndOffset - 30);
        try {
          const found = offsetsIn(await log.read({ fromOffset, maxBytes: 500, verify: true }));
          expect(found).toEqual(found.map((_, index) => fromOffset + index));
          reads += found.length;
        } catch (error) {
          expect(error).toMatchObject({ code: 'LOG_OFFSET_OUT_OF_RANGE' });
        }
      }
    };
    const writer = async (): Promise<void> => {
      while (log.endOffset < 400) {
        await log.whenWritten(appendFrames(log, 4));
        await log.retain({ nowMs: 0, retentionBytes: 1200 });
        await log.truncatePrefix(Math.max(log.startOffset, log.durableEndOffset - 25));
      }
    };
    await clock.until(Promise.all([reader(), reader(), writer()]));
    expect(reads).toBeGreaterThan(100);
  });

  it.each([{}, { readAhead: true }, { toSend: true }])(
    'a read with %j never continues after the segment that retention removes meanwhile',
    async (options) => {
      const { open, clock } = createBench();
      const { log } = await open({ segmentBytes: 600, tailCacheBytes: 0 });
      appendFrames(log, 100);
      await clock.until(log.flush());
      const outcomes: Promise<unknown>[] = [];
      const reader = async (): Promise<void> => {
        while (log.startOffset === 0) {
          const read = log.read({ fromOffset: 0, maxBytes: 1, verify: true, ...options });
          outcomes.push(read.then(({ firstOffset }) => firstOffset).catch(({ code }) => code));
          await (outcomes.length % 200 === 0 ? new Promise<void>((resolve) => clock.nextTurn(resolve)) : undefined);
        }
      };
      await clock.until(Promise.all([log.retain({ nowMs: 0, retentionBytes: 1200 }), reader()]));
      const seen = await clock.until(Promise.all(outcomes));
      expect(seen.length).toBeGreaterThan(0);
      expect(seen.filter((outcome) => outcome !== 0 && outcome !== 'LOG_OFFSET_OUT_OF_RANGE')).toEqual([]);
    },
  );

  it('a truncation of the suffix waits for readers of the segment that it cuts', async () => {
    const { open, clock } = createBench();
    const { log } = await open({ tailCacheBytes: 0 });
    appendFrames(log, 50);
    await clock.until(log.flush());
    const [found] = await clock.until(
      Promise.all([log.read({ fromOffset: 0, maxBytes: 10_000, verify: true }), log.truncateSuffix(10)]),
    );
    expect(offsetsIn(found).length).toBeGreaterThanOrEqual(10);
    appendFrames(log, 3);
    await clock.until(log.flush());
    expect(offsetsIn(await clock.until(readAll(log)))).toHaveLength(13);
  });
});

describe('read: indexes are never believed', () => {
  async function closedLog(): Promise<ReturnType<typeof createBench>> {
    const bench = createBench();
    const { log } = await bench.open({ indexIntervalBytes: 200, segmentBytes: 5000 });
    for (let index = 0; index < 200; index++) log.append(frame(index, 20, 1, 1000 + index));
    await bench.clock.until(log.close());
    return bench;
  }
  const options = { indexIntervalBytes: 200, segmentBytes: 5000, tailCacheBytes: 0 };
  const indexPath = segmentPath(0).replace('.log', '.index');
  const timeIndexPath = segmentPath(0).replace('.log', '.timeindex');

  async function expectToRead({ open, clock }: ReturnType<typeof createBench>, rebuilt: number): Promise<void> {
    const { log } = await open(options);
    expect(offsetsIn(await clock.until(log.read({ fromOffset: 77, maxBytes: 100 })))).toEqual([77]);
    expect((await clock.until(log.offsetForTimestamp(1060)))?.firstOffset).toBe(60);
    expect(log.counters.rebuiltIndexes).toBe(rebuilt);
    await clock.until(log.close());
  }

  it('right ones are used as they are', async () => expectToRead(await closedLog(), 0));

  it('missing ones are rebuilt', async () => {
    const bench = await closedLog();
    await bench.disk.remove(indexPath);
    await expectToRead(bench, 1);
    await expectToRead(bench, 0);
    await bench.disk.remove(timeIndexPath);
    await expectToRead(bench, 1);
  });

  it('damaged ones are rebuilt, at every byte', async () => {
    const bench = await closedLog();
    const size = (await bench.disk.stat(indexPath))?.sizeBytes ?? 0;
    for (let position = 0; position < size; position += 3 * stride) {
      await flipBit(bench.disk, indexPath, position);
      await expectToRead(bench, 1);
    }
  });

  it('whole ones of another segment are found out by the frames they point to', async () => {
    const bench = await closedLog();
    const other = (await namesIn(bench.disk)).filter((name) => name.endsWith('.index'))[0] ?? '';
    expect(`${directory}/${other}`).toBe(indexPath);
    const source = createBench();
    const { log } = await source.open({ indexIntervalBytes: 200 });
    for (let index = 0; index < 40; index++) log.append(frame(index * 2, 41, 2, 1000));
    await source.clock.until(log.close());
    for (const path of [indexPath, timeIndexPath]) {
      const file = await source.disk.open(path, 'read');
      const content = new Uint8Array(await file.size());
      await file.read(content, 0);
      await overwrite(bench.disk, path, content);
    }
    await expectToRead(bench, 1);
  });
});

describe('a damaged frame', () => {
  it('is refused with file and byte, whatever bit is wrong and wherever the read begins', async () => {
    const { open, clock, disk } = createBench();
    const { log } = await open({ tailCacheBytes: 0, indexIntervalBytes: 1 });
    appendFrames(log, 4);
    await clock.until(log.flush());
    const path = segmentPath(0);
    for (let position = frameBytes; position < 2 * frameBytes; position++) {
      for (const bit of [0, 7]) {
        await flipBit(disk, path, position, bit);
        for (const fromOffset of [0, 1]) {
          const reading = clock.until(readAll(log, fromOffset));
          await expect(reading, `byte ${position}`).rejects.toMatchObject({ code: 'LOG_DAMAGED', file: path });
        }
        await flipBit(disk, path, position, bit);
      }
    }
    expect(offsetsIn(await clock.until(readAll(log)))).toEqual([0, 1, 2, 3]);
  });
});

describe('shared resources', () => {
  it('bound the open files and the memory of many logs', async () => {
    const { open, clock, disk } = createBench();
    const resources = createLogResources(
      { disk },
      { maxOpenFiles: 4, maxTailCacheBytes: 2000, maxIndexCacheBytes: 1000 },
    );
    const logs = await Promise.all(
      [...Array(20).keys()]
        .map((index) => ({ directory: `/data/many-${index}` }))
        .map((changed) => open({ ...changed, segmentBytes: 300, indexIntervalBytes: 1 }, { resources })),
    );
    for (const { log } of logs) appendFrames(log, 20);
    await clock.until(Promise.all(logs.map(({ log }) => log.flush())));
    await clock.settle();
    expect(resources.openFiles).toBeLessThanOrEqual(4);
    expect(resources.tailCacheBytes).toBeLessThanOrEqual(2000);
    for (const { log } of logs) expect(offsetsIn(await clock.until(readAll(log)))).toHaveLength(20);
    expect(resources.indexCacheBytes).toBeLessThanOrEqual(1000);
    await clock.until(Promise.all(logs.map(({ log }) => log.close())));
    expect([resources.openFiles, resources.tailCacheBytes, resources.indexCacheBytes]).toEqual([0, 0, 0]);
  });
});
