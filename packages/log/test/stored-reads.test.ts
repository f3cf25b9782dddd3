import {
  checksummedFrames,
  createLogResources,
  type FrameFormat,
  type Log,
  type LogRead,
  openLog,
} from '@streambus/log';
import type { Disk, DiskFile } from '@streambus/runtime';
import { isFull, seedRange } from '@streambus/runtime/seeds';
import { createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { flipBit, namesIn, segmentPath } from './support/files.ts';
import { appendFrames, bytesOf, createBench, directory, frame, readAll } from './support/test-log.ts';

const seeds = seedRange(1, 2);

/** Windows sends no files. */
const sendingDisk = { fileSystem: 'posix' } as const;

const maxBytes = 100_000;
const smallTail = { tailCacheBytes: 0, sync: { kind: 'os' } } as const;

/** What a connection would send. */
async function bytesIn({ chunks, stored }: LogRead): Promise<Uint8Array> {
  if (stored === undefined) return bytesOf(chunks);
  const bytes = new Uint8Array(stored.length);
  expect(await stored.file.read(bytes, stored.position)).toBe(bytes.length);
  return bytes;
}

/** Reads a log as a connection that sends files does. */
async function sendAll(log: Log, fromOffset = log.startOffset): Promise<{ bytes: Uint8Array; storedBytes: number }> {
  const pieces: Uint8Array[] = [];
  let storedBytes = 0;
  for (let next = fromOffset; next < log.endOffset;) {
    const read = await log.read({ fromOffset: next, maxBytes, verify: true, toSend: true, readAhead: true });
    expect(read.sizeBytes).toBeLessThanOrEqual(maxBytes);
    pieces.push(await bytesIn(read));
    storedBytes += read.stored?.length ?? 0;
    expect(read.stored?.recordCount ?? read.nextOffset - next).toBe(read.nextOffset - next);
    read.stored?.release();
    next = read.nextOffset;
  }
  return { bytes: bytesOf(pieces), storedBytes };
}

describe('reads for a connection that sends files', () => {
  it('leave frames in their file that this log has written', async () => {
    const { open, clock } = createBench(1, sendingDisk);
    const { log } = await open({ ...smallTail, segmentBytes: 400_000 });
    appendFrames(log, 1000, 1000);
    await clock.until(log.flush());
    const all = bytesOf((await clock.until(readAll(log, 0, maxBytes))).chunks);
    const sent = await clock.until(sendAll(log));
    expect(Buffer.compare(sent.bytes, all)).toBe(0);
    expect(sent.storedBytes).toBeGreaterThan(0.8 * all.length);
    expect(log.counters.storedReads).toBeGreaterThan(8);
  });

  it('leave small frames in their file, also those whose header was split between two blocks of memory', async () => {
    const { open, clock } = createBench(1, sendingDisk);
    const { log } = await open(smallTail);
    appendFrames(log, isFull() ? 20_000 : 6000, 7);
    await clock.until(log.flush());
    const sent = await clock.until(sendAll(log));
    expect(sent.storedBytes).toBeGreaterThan(sent.bytes.length - maxBytes);
  });

  it('read frames once that another process has written, and report damage', async () => {
    const { open, clock, disk } = createBench(1, sendingDisk);
    const first = await open({ ...smallTail });
    appendFrames(first.log, 1000, 1000);
    await clock.until(first.log.close());
    const { log } = await open({ ...smallTail });
    expect(await clock.until(sendAll(log))).toMatchObject({ storedBytes: 0 });
    expect((await clock.until(sendAll(log))).storedBytes).toBeGreaterThan(900_000);
    await clock.until(log.close());
    await clock.until(flipBit(disk, segmentPath(0), 500_000));
    const damaged = await open({ ...smallTail });
    await expect(clock.until(sendAll(damaged.log))).rejects.toMatchObject({ code: 'LOG_DAMAGED' });
    await expect(clock.until(sendAll(damaged.log))).rejects.toMatchObject({ code: 'LOG_DAMAGED' });
  });

  it('end where the reader may not read further, and with small ones nothing is left in the file', async () => {
    const { open, clock } = createBench(1, sendingDisk);
    const { log } = await open({ ...smallTail });
    appendFrames(log, 1000, 1000);
    await clock.until(log.flush());
    const request = { fromOffset: 0, toSend: true, verify: true };
    const limited = await clock.until(log.read({ ...request, maxBytes, endOffset: 50 }));
    expect(limited.stored).toBeDefined();
    expect(limited.nextOffset).toBeLessThanOrEqual(50);
    expect((await clock.until(log.read({ ...request, maxBytes: 10_000 }))).stored).toBeUndefined();
    expect((await clock.until(log.read({ fromOffset: 0, maxBytes }))).stored).toBeUndefined();
  });

  it('read again what has left the memory of the system', async () => {
    const { clock, disk } = createBench(1, sendingDisk);
    let isInMemory = true;
    const forgetful = withFiles(disk, (file) => ({
      isSendable: (position: number, sizeBytes: number) => isInMemory && file.isSendable?.(position, sizeBytes),
    }));
    const options = { directory, format: checksummedFrames, lock: false, ...smallTail };
    const { log } = await clock.until(openLog(options, { disk: forgetful, clock }));
    appendFrames(log, 1000, 1000);
    await clock.until(log.flush());
    expect((await clock.until(sendAll(log))).storedBytes).toBeGreaterThan(0);
    isInMemory = false;
    await clock.until(flipBit(disk, segmentPath(0), 500_000));
    await expect(clock.until(sendAll(log))).rejects.toMatchObject({ code: 'LOG_DAMAGED' });
    isInMemory = true;
    await expect(clock.until(sendAll(log))).rejects.toMatchObject({ code: 'LOG_DAMAGED' });
  });

  it('read frames that their format would correct', async () => {
    const { open, clock } = createBench(1, sendingDisk);
    const format: FrameFormat = { ...checksummedFrames, isSendable: (bytes, position) => bytes[position + 23] !== 200 };
    const { log } = await open({ ...smallTail, format });
    appendFrames(log, 300, 1000);
    await clock.until(log.flush());
    const places: LogRead[] = [];
    for (let next = 0; next < 300; next = places.at(-1)?.nextOffset ?? 300) {
      places.push(await clock.until(log.read({ fromOffset: next, maxBytes, verify: true, toSend: true })));
    }
    const ofFrame200 = places.find(({ firstOffset, nextOffset }) => firstOffset <= 200 && nextOffset > 200);
    expect(ofFrame200?.stored).toBeUndefined();
    expect(places.filter(({ stored }) => stored !== undefined).length).toBeGreaterThan(0);
  });
});

describe('frames that are being sent', () => {
  it('stay as they are while the log is truncated, written again, deleted and closed', async () => {
    const { open, clock, disk } = createBench(1, sendingDisk);
    const { log } = await open({ ...smallTail });
    appendFrames(log, 300, 1000);
    await clock.until(log.flush());
    const read = await clock.until(log.read({ fromOffset: 0, maxBytes, toSend: true }));
    const before = await clock.until(bytesIn(read));
    expect(read.stored).toBeDefined();
    expect(await clock.until(log.truncateSuffix(20))).toBe(20);
    for (let offset = 20; offset < 300; offset++) log.append(frame(offset, 900));
    await clock.until(log.flush());
    expect(Buffer.compare(await clock.until(bytesIn(read)), before)).toBe(0);
    expect(await clock.until(namesIn(disk))).not.toContainEqual(expect.stringContaining('.log.tmp'));
    const after = await clock.until(sendAll(log));
    expect(Buffer.compare(after.bytes, bytesOf((await clock.until(readAll(log, 0, maxBytes))).chunks))).toBe(0);
    await clock.until(log.destroy());
    expect(Buffer.compare(await clock.until(bytesIn(read)), before)).toBe(0);
    const { stored } = read;
    stored?.release();
    stored?.release();
    await clock.until(Promise.resolve());
    await expect(stored?.file.size()).rejects.toMatchObject({ code: 'DISK_CLOSED' });
  });

  it('leave no file behind when the power fails during a truncation', async () => {
    const { open, clock, disk } = createBench(1, sendingDisk);
    const first = await open({ ...smallTail });
    appendFrames(first.log, 300, 1000);
    await clock.until(first.log.flush());
    await clock.until(first.log.read({ fromOffset: 0, maxBytes, toSend: true }));
    disk.failNext({ operation: 'rename', code: 'DISK_IO', pathIncludes: '.log.tmp' });
    await expect(clock.until(first.log.truncateSuffix(20))).rejects.toMatchObject({ code: 'LOG_FAILED' });
    expect(await clock.until(namesIn(disk))).toContainEqual(expect.stringContaining('.log.tmp'));
    disk.crash();
    const { log } = await open({ ...smallTail });
    expect(await clock.until(namesIn(disk))).not.toContainEqual(expect.stringContaining('.log.tmp'));
    expect([20, 300]).toContain(log.endOffset);
  });
});

it.each(seeds)('readers get the frames of their time, whatever happens to the log (TEST_SEED=%i)', async (seed) => {
  const { open, clock, disk } = createBench(seed, sendingDisk);
  const random = createSeededRandom(seed);
  const resources = createLogResources({ disk });
  const options = { ...smallTail, segmentBytes: 300_000 };
  let { log } = await open(options, { resources });
  const underWay: { readonly read: LogRead; readonly before: Uint8Array }[] = [];
  let sent = 0;
  const steps = [
    async () => {
      // Another leader's frames differ from those that were truncated.
      const payloadBytes = 500 + random.below(3000);
      for (let count = random.below(100); count > 0; count--) log.append(frame(log.endOffset, payloadBytes));
      await clock.until(log.flush());
    },
    async () => {
      const span = log.endOffset - log.startOffset;
      await clock.until(log.truncateSuffix(log.endOffset - random.below(1 + Math.floor(span / 3))));
    },
    async () => {
      if (random.below(4) > 0) return;
      await clock.until(log.truncatePrefix(log.startOffset + random.below(1 + log.endOffset - log.startOffset)));
    },
    async () => {
      if (random.below(4) > 0) return;
      await clock.until(log.close());
      ({ log } = await open(options, { resources }));
    },
  ];
  for (let step = 0; step < (isFull() ? 40 : 20); step++) {
    await steps[random.below(steps.length)]?.();
    let next = log.startOffset;
    for (let count = 0; count < 4 && next < log.endOffset; count++) {
      const request = { fromOffset: next, maxBytes, verify: true };
      const read = await clock.until(log.read({ ...request, toSend: true }));
      const plain = await clock.until(log.read({ ...request, endOffset: read.nextOffset }));
      const before = await clock.until(bytesIn(read));
      expect(Buffer.compare(before, bytesOf(plain.chunks).subarray(0, before.length))).toBe(0);
      if (read.stored !== undefined) sent = underWay.push({ read, before });
      next = read.nextOffset;
    }
    if (underWay.length > 20) underWay.splice(random.below(20), 1)[0]?.read.stored?.release();
    for (const { read, before } of underWay) expect(Buffer.compare(await clock.until(bytesIn(read)), before)).toBe(0);
  }
  expect(sent).toBeGreaterThan(0);
});

/** The same disk, whose files have other methods. */
function withFiles(disk: Disk, methodsOf: (file: DiskFile) => Partial<DiskFile>): Disk {
  const withMethods = <T extends object>(target: T, methods: Partial<T>): T =>
    new Proxy(target, {
      get(_, name) {
        const value: unknown = Reflect.get(methods, name) ?? Reflect.get(target, name);
        return typeof value === 'function' ? value.bind(target) : value;
      },
    });
  return withMethods(disk, {
    open: async (path, mode) => {
      const file = await disk.open(path, mode);
      return withMethods(file, methodsOf(file));
    },
  });
}
