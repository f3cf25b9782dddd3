import { checksummedFrames, createLogResources, type Log } from '@streambus/log';
import { expectProgrammingErrors } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { overwrite, segmentPath } from './support/files.ts';
import { Bench, journalDirectory } from './support/journal-bench.ts';
import { appendFrames, bytesOf, createBench, directory, frame, offsetsIn, readAll } from './support/test-log.ts';

const failure = (code: string, retriable = false) => expect.objectContaining({ code, retriable });
const bytesAt = (offset: number, count = 1): Uint8Array => bytesOf(frame(offset, 20, count).chunks);
const rangesOf = ({ segments }: Log): string => segments.map((one) => `${one.baseOffset}-${one.endOffset}`).join(' ');

it('accepts frames up to exactly its limits, and counts them', async () => {
  const { open, clock } = createBench();
  const { log } = await open({ maxFrameBytes: 52, maxQueuedBytes: 104, segmentBytes: 52 });
  expect(() => log.append(frame(0, 21))).toThrow(failure('LOG_FRAME_TOO_LARGE'));
  expect(() => log.append(frame(1))).toThrow(failure('LOG_WRONG_OFFSET'));
  appendFrames(log, 2);
  expect(() => log.append(frame(2))).toThrow(failure('LOG_QUEUE_FULL', true));
  expect(log.queuedBytes).toBe(104);
  await expect(log.whenDurable(3)).rejects.toThrow(failure('LOG_OFFSET_OUT_OF_RANGE'));
  await clock.until(log.flush());
  await log.truncatePrefix(1);
  expect(log.counters).toMatchObject({
    appendedFrames: 2,
    appendedBytes: 104,
    refusedAppends: 3,
    writes: 2,
    syncs: 2,
    rolls: 1,
    removedSegments: 1,
  });
});

it('refuses a frame that differs from its header', async () => {
  using _reported = expectProgrammingErrors();
  const { log } = await createBench().open({ offsets: 'sparse' });
  const valid = frame(0, 20, 2, 5);
  const otherMark = bytesOf(valid.chunks).fill(0, 4, 5);
  for (const change of [
    { firstOffset: 1 },
    { nextOffset: 1 },
    { maxTimestampMs: 6 },
    { chunks: valid.chunks.slice(0, 1) },
    { chunks: [otherMark] },
  ]) {
    expect(() => log.append({ ...valid, ...change })).toThrow('differs from its header');
  }
  expect(log.endOffset).toBe(0);
});

it('begins a new segment before relative offsets exceed 31 bits', async () => {
  const { open, clock } = createBench();
  const { log } = await open({ offsets: 'sparse' });
  const limit = 2 ** 31 - 1;
  for (const offset of [10, 9 + limit, 10 + limit]) log.append(frame(offset));
  await clock.until(log.flush());
  for (const gap of [limit, limit + 1]) {
    await log.retain({ roll: true });
    log.append(frame(log.endOffset + gap));
    await clock.until(log.flush());
  }
  expect(log.segments.map(({ sizeBytes }) => sizeBytes / 52)).toEqual([2, 1, 1, 0, 1]);
});

describe('with sparse offsets', () => {
  async function sparseLog() {
    const bench = createBench();
    const { log } = await bench.open({ offsets: 'sparse', segmentBytes: 104 });
    for (const offset of [10, 20, 30, 40, 42]) log.append(frame(offset, 20, 2));
    await bench.clock.until(log.flush());
    const afterPowerLoss = async (): Promise<Log> => {
      bench.disk.crash('unsynced');
      return (await bench.open({ offsets: 'sparse' })).log;
    };
    return { ...bench, log, afterPowerLoss };
  }

  it('frames and segments may leave gaps, but may not overlap', async () => {
    const { log, disk, afterPowerLoss } = await sparseLog();
    expect(() => log.append(frame(43))).toThrow(failure('LOG_WRONG_OFFSET'));
    expect(rangesOf(await afterPowerLoss())).toBe('10-22 30-42 42-44');
    await overwrite(disk, segmentPath(43), bytesAt(43));
    await disk.syncDirectory(directory);
    await expect(afterPowerLoss()).rejects.toThrow(failure('LOG_DAMAGED'));
  });

  it.each([
    [25, 25, '10-22'],
    [31, 30, '10-22'],
    [35, 32, '10-22 30-32'],
  ])('a truncation at %i ends the log at %i', async (offset, endOffset, ranges) => {
    const { log, afterPowerLoss } = await sparseLog();
    expect(await log.truncateSuffix(offset)).toBe(endOffset);
    expect(rangesOf(await afterPowerLoss())).toBe(ranges);
  });

  it('retention moves the start to the next segment', async () => {
    const { log, afterPowerLoss } = await sparseLog();
    await log.retain({ retentionBytes: 0, belowOffset: 22 });
    expect((await afterPowerLoss()).startOffset).toBe(30);
  });

  it.each([20, 40])('a rewrite may keep only the frame at %i', async (offset) => {
    const { log, afterPowerLoss } = await sparseLog();
    const rewrite = await log.rewrite({ fromOffset: 10, endOffset: 42 });
    await rewrite?.write([bytesAt(offset, 2)]);
    expect(await rewrite?.commit()).toBe(true);
    expect(offsetsIn(await readAll(await afterPowerLoss()))).toEqual([offset, 42]);
  });
});

it.each([
  ['ends early', 'dense', [[0, 1]], 0],
  ['leaves a gap', 'dense', [[1, 1]], 0],
  ['has an incomplete frame', 'dense', [[0, 2]], 1],
  ['ends late', 'sparse', [[0, 3]], 0],
  [
    'repeats an offset',
    'sparse',
    [
      [0, 1],
      [0, 2],
    ],
    0,
  ],
] as const)('a rewrite that %s is refused', async (_, offsets, frames, missingBytes) => {
  using _reported = expectProgrammingErrors();
  const { open, clock } = createBench();
  const { log } = await open({ offsets, segmentBytes: 104 });
  await clock.until(log.whenDurable(appendFrames(log, 3)));
  const rewrite = await log.rewrite({ fromOffset: 0, endOffset: 2 });
  const writing = rewrite?.write(
    frames.map(([offset, count]) => bytesAt(offset, count).subarray(0, 52 - missingBytes)),
  );
  await expect(writing?.then(() => rewrite?.commit())).rejects.toThrow(/no frame continues|must end at/);
  expect(offsetsIn(await readAll(log))).toEqual([0, 1, 2]);
});

it('a truncation inside the frame that holds the start moves the start back, unless it fails', async () => {
  const { open, clock, disk } = createBench();
  const { log } = await open({ initialOffset: 10 });
  log.append(frame(10, 20, 5));
  await clock.until(log.truncatePrefix(12));
  disk.failNext({ operation: 'rename', code: 'DISK_IO' });
  await expect(log.truncateSuffix(13)).rejects.toThrow(failure('LOG_DISK', true));
  expect(log).toMatchObject({ startOffset: 12, endOffset: 15 });
  expect(await log.truncateSuffix(13)).toBe(10);
  disk.crash('unsynced');
  expect((await open()).log).toMatchObject({ startOffset: 10, endOffset: 10 });
});

it('keeps the times and indexes of segments through a rewrite, a restart and a recovery', async () => {
  const { open, clock, disk } = createBench();
  const options = { segmentBytes: 156, indexIntervalBytes: 1, tailCacheBytes: 0, initialOffset: 100 };
  const { log } = await open(options);
  const frames = [10, 30, 20, 40, 60, 50, 70, 90, 80].map((timestampMs, index) =>
    frame(100 + index, 20, 1, timestampMs),
  );
  for (const one of frames) {
    clock.setWallTime(one.firstOffset);
    await clock.until(log.whenDurable(log.append(one).nextOffset));
    if (one.firstOffset !== 106) continue;
    const rewrite = await log.rewrite({ fromOffset: 100, endOffset: 106 });
    await rewrite?.write(frames.slice(0, 6).map(({ chunks }) => bytesOf(chunks)));
    await rewrite?.commit();
  }
  const check = async (checked: Log, lastAppendMs: number): Promise<void> => {
    expect(checked.segments).toMatchObject([
      { createdMs: 100, lastAppendMs: 105, maxTimestampMs: 60, revision: 1 },
      { createdMs: 106, lastAppendMs, maxTimestampMs: 90 },
    ]);
    const found: unknown[] = [];
    for (const { maxTimestampMs } of frames)
      found.push((await checked.offsetForTimestamp(maxTimestampMs))?.firstOffset);
    expect(found).toEqual([100, 101, 101, 103, 104, 104, 106, 107, 107]);
    expect(checked.counters.rebuiltIndexes).toBe(0);
  };
  await check(log, 108);
  expect(log.counters.rewrittenSegments).toBe(2);
  disk.crash('none');
  clock.setWallTime(200);
  const recovered = await open(options);
  // The time of the appends after the recovery point is unknown, and retention must not take them for older.
  await check(recovered.log, 200);
  await recovered.log.close();
  clock.setWallTime(300);
  await check((await open({ ...options, verify: 'all' })).log, 200);
});

it('starts with its first segment if the checkpoint is missing', async () => {
  const { open, disk } = createBench(1, { directories: [directory] });
  await overwrite(disk, segmentPath(7), bytesAt(7));
  expect((await open({ initialOffset: 3 })).log).toMatchObject({ startOffset: 7, endOffset: 8 });
});

it('reports a log as new only if its directory was missing', async () => {
  const { open } = createBench();
  for (const isNew of [true, false]) {
    const { log, recovery } = await open({ lock: true });
    expect(recovery.isNew).toBe(isNew);
    await log.close();
  }
});

it.each([0, 1])('one of many logs saves its recovery only above a megabyte (%i bytes more)', async (excess) => {
  const { open, disk, clock } = createBench();
  const { log } = await open();
  await clock.until(log.whenDurable(appendFrames(log, 1, 2 ** 20 - 32 + excess)));
  disk.crash('none');
  const before = disk.operationCounts.rename;
  await open({}, { resources: createLogResources({ disk }) });
  expect(disk.operationCounts.rename - before).toBe(excess);
});

it('does not send unchecked frames from the place of truncated ones', async () => {
  const { open, clock } = createBench(1, { fileSystem: 'posix' });
  let isSendable = true;
  const { log } = await open({ tailCacheBytes: 0, format: { ...checksummedFrames, isSendable: () => isSendable } });
  await clock.until(log.whenDurable(appendFrames(log, 2, 40_000)));
  await log.truncateSuffix(1);
  isSendable = false;
  await clock.until(log.whenDurable(appendFrames(log, 1, 40_000)));
  expect((await log.read({ fromOffset: 0, maxBytes: 100_000, toSend: true })).stored?.recordCount).toBe(1);
});

it.each([
  [8163, 1],
  [8164, 2],
])('two entries of %i bytes take %i groups of at most a quarter of the file', async (frameBytes, groups) => {
  const bench = await new Bench(20_000).start();
  const logs = [await bench.open('a'), await bench.open('b')];
  for (const log of logs) await bench.append(log);
  bench.operations.length = 0;
  await bench.clock.until(Promise.all(logs.map((log) => log.whenDurable(appendFrames(log, 1, frameBytes - 32)))));
  for (const log of logs) await bench.append(log, 1, 16_385 - 32);
  expect(bench.syncsOf(journalDirectory)).toBe(groups);
  bench.disk.crash('unsynced');
  await bench.start();
  for (const name of ['a', 'b']) expect(await bench.offsets(await bench.open(name))).toEqual([0, 1, 2]);
});

it('a journal file grows with zeros only behind its last group, up to its limit', async () => {
  const bench = await Object.assign(new Bench(200_000), { fileBytes: 1000 * 1024 }).start();
  const log = await bench.open('a');
  for (let group = 0; group < 7; group++) await bench.append(log, 1, 127 * 1024);
  const writes = bench.operations.filter(({ kind, path }) => kind === 'write' && path.startsWith(journalDirectory));
  expect(writes.map(({ lengthBytes }) => lengthBytes / 1024)).toEqual([
    4 + 256,
    128,
    128,
    128 + 388,
    128,
    128,
    128,
    128 + 100,
  ]);
});

it('keeps a segment open until its sync, because another descriptor may not report a lost write', async () => {
  const { open, disk, clock } = createBench();
  const resources = createLogResources({ disk }, { maxOpenFiles: 0 });
  const { log } = await open({ sync: { kind: 'interval', intervalMs: 100 } }, { resources });
  for (let round = 0; round < 2; round++) {
    await clock.until(log.whenWritten(appendFrames(log, 1)));
    expect(resources.openFiles).toBe(1);
    await log.flush();
    expect(resources.openFiles).toBe(0);
  }
});

it('refuses what a format encodes without chunks', async () => {
  const { log } = await createBench().open({ format: { ...checksummedFrames, encode: () => ({}) as never } });
  expect(() => log.append({ payload: [] })).toThrow('format.encode');
});
