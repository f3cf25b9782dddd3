import {
  checksummedFrames,
  encodeChecksummedFrame,
  type FrameFormat,
  type LogOptions,
  moveDamagedPart,
} from '@streambus/log';
import { readWholeFile } from '@streambus/runtime';
import { describe, expect, it } from 'vitest';
import { overwrite, segmentPath } from './support/files.ts';
import { appendFrames, bytesOf, createBench, directory, frame, offsetsIn, readAll } from './support/test-log.ts';

const bytesAt = (offset: number, payloadBytes = 20): Uint8Array => bytesOf(frame(offset, payloadBytes).chunks);

describe('invalid bytes after the frames 0 and 1', () => {
  const { verifyResized: _, ...withoutResizing } = checksummedFrames;
  const garbage = Uint8Array.of(7);
  const windowBytes = 256 * 1024;
  const tornAround = (firstOffset: number, inner: Uint8Array): Uint8Array =>
    bytesOf(encodeChecksummedFrame({ firstOffset, payload: [inner, garbage] }).chunks).subarray(0, -1);

  it.each<[string, string, Uint8Array[], LogOptions?]>([
    ['before the expected frame', 'damage', [garbage, bytesAt(2)]],
    ['before an empty frame', 'damage', [garbage, bytesAt(3, 0)]],
    ['before an older frame', 'garbage', [garbage, bytesAt(1)]],
    ['before a frame 2^31 offsets ahead', 'damage', [garbage, bytesAt(2 + 2 ** 31)]],
    ['before a frame even further ahead', 'garbage', [garbage, bytesAt(3 + 2 ** 31)]],
    ['before a frame with a wrong checksum', 'garbage', [garbage, bytesAt(3).fill(0, 50)]],
    [
      'before a frame that lacks its last zero',
      'garbage',
      [garbage, bytesOf(frame(3, 0, 1, 0).chunks).subarray(0, -1)],
    ],
    ['before a frame that lies across two reads', 'damage', [new Uint8Array(windowBytes), bytesAt(3)]],
    ['before a frame that begins the second read', 'damage', [new Uint8Array(windowBytes + 1), bytesAt(3)]],
    ['that begin with a whole read of zeros', 'garbage', [new Uint8Array(windowBytes), garbage]],
    ['that repeat the last frame', 'garbage', [bytesAt(1)]],
    ['of a frame with a frame in its payload', 'torn', [tornAround(2, bytesAt(3))]],
    [
      'of a frame with thousands of unrelated frames in it',
      'torn',
      [tornAround(2, Buffer.alloc(6000 * 32, bytesAt(9, 0)))],
    ],
    ['of such a frame at a wrong offset', 'damage', [tornAround(7, bytesAt(8))]],
    [
      'of such a frame in a format that cannot tell',
      'damage',
      [tornAround(2, bytesAt(3))],
      { format: withoutResizing },
    ],
    ['of an empty frame whose size covers the next', 'damage', [bytesAt(2, 0).fill(200, 11, 12), bytesAt(3)]],
    ['of a frame that the next follows directly', 'damage', [bytesAt(2).fill(0, 50), bytesAt(3)]],
  ])('%s count as %s', async (_title, verdict, tail, options) => {
    const { disk, open } = createBench(1, { directories: [directory] });
    await overwrite(disk, segmentPath(0), bytesOf([bytesAt(0), bytesAt(1), ...tail]));
    if (verdict === 'damage') await expect(open(options)).rejects.toMatchObject({ code: 'LOG_DAMAGED', position: 104 });
    else
      expect((await open(options)).recovery.truncated).toMatchObject({ reason: verdict, position: 104, endOffset: 2 });
  });
});

describe('a format that restores the offset in a header', () => {
  /** Like Kafka's, its checksum does not cover the offset. The test's payloads have no zeros. */
  const format: FrameFormat = {
    ...checksummedFrames,
    verify: (bytes, position, sizeBytes) => !bytes.subarray(position + 32, position + sizeBytes).includes(0),
    mend(bytes, firstOffset) {
      const isWrong = bytes[23] !== firstOffset;
      [bytes[16], bytes[23]] = [0, firstOffset];
      return isWrong;
    },
  };

  /** Six frames, of which the first four lie before the recovery point. The last one is only a header. */
  async function withWrongOffsets(frames: readonly number[], closes: boolean, change = (bytes: Uint8Array) => bytes) {
    let operations = 0;
    // An endless repair would never return to the event loop, so that no timeout could end it.
    const bench = createBench(1, { beforeOperation: () => (operations++ < 2000 ? undefined : new Promise(() => {})) });
    const { disk, clock } = bench;
    const { log } = await bench.open({ format, indexIntervalBytes: 1 });
    await clock.until(log.whenDurable(appendFrames(log, 4)));
    await log.checkpoint();
    appendFrames(log, 1);
    await clock.until(log.whenDurable(appendFrames(log, 1, 0)));
    if (closes) await clock.until(log.close());
    disk.crash('none');
    const original = await readWholeFile(disk, segmentPath(0));
    const damaged = Uint8Array.from(original);
    for (const index of frames) damaged[index * 52 + 23] = 99;
    await overwrite(disk, segmentPath(0), change(damaged));
    const isOnDisk = async (bytes: Uint8Array): Promise<boolean> => {
      disk.crash('unsynced');
      return Buffer.compare(await readWholeFile(disk, segmentPath(0)), bytes) === 0;
    };
    return { ...bench, original, damaged, isOnDisk };
  }

  describe.each([
    ['recovery', false],
    ['a read', true],
  ])('lets %s', (_, closes) => {
    it.each([[[0]], [[1, 3]], [[4, 5]]])('repair the frames %j durably', async (frames) => {
      const { open, original, isOnDisk } = await withWrongOffsets(frames, closes);
      const { log, recovery } = await open({ format });
      expect(recovery.truncated).toBeUndefined();
      expect(offsetsIn(await readAll(log))).toEqual([0, 1, 2, 3, 4, 5]);
      expect(await isOnDisk(original)).toBe(true);
    });

    it.each<[string, LogOptions, ((bytes: Uint8Array) => Uint8Array)?]>([
      ['the payload is damaged too', {}, (bytes) => bytes.fill(0, 100, 101)],
      ['the size is damaged too', { format: { ...format, verify: () => true } }, (bytes) => bytes.fill(9, 62, 63)],
      ['the offset stays wrong', {}, (bytes) => bytes.fill(1, 74, 75)],
      ['the format declines', { format: { ...format, mend: (bytes, offset) => !format.mend?.(bytes, offset) } }],
      ['offsets may have gaps', { offsets: 'sparse' }, (bytes) => bytes.fill(255, 68, 69)],
      ['the log is read-only', { readOnly: true }],
    ])('change nothing if %s', async (_title, options, change) => {
      const { open, clock, damaged, isOnDisk } = await withWrongOffsets([1], closes, change);
      const reading = open({ format, ...options }).then(({ log }) => clock.until(readAll(log)));
      await expect(reading).rejects.toMatchObject({ code: 'LOG_DAMAGED' });
      expect(await isOnDisk(damaged)).toBe(true);
    });
  });

  it('does not send frames from a file in which a read has found damage', async () => {
    const { open, disk, clock } = createBench(1, { fileSystem: 'posix' });
    const { log } = await open({ format, tailCacheBytes: 0 });
    await clock.until(log.whenDurable(appendFrames(log, 1, 40_000)));
    await overwrite(disk, segmentPath(0), bytesAt(0, 40_000).fill(0, 100));
    for (const toSend of [false, true]) {
      await expect(log.read({ fromOffset: 0, maxBytes: 50_000, toSend })).rejects.toMatchObject({
        code: 'LOG_DAMAGED',
      });
    }
  });

  it('repairs a frame again if it is damaged again', async () => {
    const { open, disk, damaged } = await withWrongOffsets([1], true);
    const { log } = await open({ format });
    await readAll(log);
    await overwrite(disk, segmentPath(0), damaged);
    expect(offsetsIn(await readAll(log))).toEqual([0, 1, 2, 3, 4, 5]);
  });
});

it('checks the payloads before the recovery point before it truncates a torn tail', async () => {
  const { disk, open, clock } = createBench();
  const { log } = await open();
  appendFrames(log, 3);
  await clock.until(log.close());
  await overwrite(disk, segmentPath(0), bytesOf([bytesAt(0), bytesAt(1).fill(0, 50), bytesAt(2), Uint8Array.of(7)]));
  await expect(open()).rejects.toMatchObject({ code: 'LOG_DAMAGED', position: 52 });
});

describe('a segment of more than a megabyte, which is copied in pieces', () => {
  const frameBytes = 400_032;
  async function largeLog(options: LogOptions = {}) {
    const bench = createBench(1, { syncsOnKill: false, fileSystem: 'posix' });
    const { log } = await bench.open({ tailCacheBytes: 0, ...options });
    await bench.clock.until(log.whenWritten(appendFrames(log, 4, frameBytes - 32)));
    const afterPowerLoss = async (): Promise<unknown> => {
      bench.disk.crash('unsynced');
      const opened = await bench.open({ verify: 'all' });
      return opened.recovery.truncated ?? opened.log.endOffset;
    };
    return { ...bench, log, afterPowerLoss };
  }

  it('is durable after recovery, although its sync had failed', async () => {
    const { log, disk, open, afterPowerLoss } = await largeLog({ sync: { kind: 'os' } });
    disk.failNext({ operation: 'sync', code: 'DISK_IO' });
    await expect(log.flush()).rejects.toMatchObject({ code: 'LOG_FAILED' });
    disk.crash('none');
    await open();
    expect(await afterPowerLoss()).toBe(4);
  });

  it('is truncated while it is being sent', async () => {
    const { log, afterPowerLoss } = await largeLog();
    expect((await log.read({ fromOffset: 0, maxBytes: 2 ** 22, toSend: true })).stored?.length).toBe(4 * frameBytes);
    await log.truncateSuffix(3);
    expect(await afterPowerLoss()).toBe(3);
  });

  it('is saved whole before its damaged part is cut off', async () => {
    const { log, disk, afterPowerLoss } = await largeLog();
    await log.close();
    const original = await readWholeFile(disk, segmentPath(0));
    await moveDamagedPart(disk, { directory, damage: { file: segmentPath(0), position: frameBytes }, to: '/saved' });
    expect(await afterPowerLoss()).toBe(1);
    expect(Buffer.compare(await readWholeFile(disk, segmentPath(0).replace(directory, '/saved')), original)).toBe(0);
  });
});
