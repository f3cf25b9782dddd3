import { checksummedFrames, createLogResources, type Log, openJournal, openLog } from '@streambus/log';
import { createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { stride } from './support/extent.ts';
import { Bench, journalDirectory } from './support/journal-bench.ts';
import { appendFrames, frame } from './support/test-log.ts';

const blockBytes = 1024;
const delayMs = 1000;
const segment = '/data/logs/a/00000000000000000000.log';

const upTo = (end: number): number[] => Array.from({ length: end }, (_, offset) => offset);

/** Opens a log whose two frames end early in the second block of its segment. */
async function start(options: Partial<Bench> = {}): Promise<{ bench: Bench; log: Log }> {
  const bench = await Object.assign(new Bench(1000, blockBytes), { segmentWriteDelayMs: delayMs }, options).start();
  const log = await bench.open('a', { tailCacheBytes: 0 });
  await bench.append(log, 1, 500);
  await bench.append(log, 1, 500);
  bench.operations.length = 0;
  return { bench, log };
}

async function missingBytes(bench: Bench, log: Log): Promise<number> {
  return log.sizeBytes - ((await bench.disk.stat(segment))?.sizeBytes ?? 0);
}

function segmentWrites({ operations }: Bench): number {
  return operations.filter(({ kind, path }) => kind === 'write' && path === segment).length;
}

async function offsetsAfterCrash(bench: Bench, loss: 'none' | 'unsynced' | 'torn'): Promise<number[]> {
  bench.disk.crash(loss);
  return bench.offsets(await (await bench.start()).open('a'));
}

describe.each([false, true])('delayed writes to segments, wantsUnsyncedFrames %s', (wantsUnsyncedFrames) => {
  it.each([0, 100])('take one call per block, with %i writes per call of the disk', async (writesInOrder) => {
    const { bench, log } = await start({ wantsUnsyncedFrames, writesInOrder, fileBytes: 2 ** 22 });
    while (log.sizeBytes < 11 * blockBytes) {
      await bench.append(log);
      if (log.endOffset % stride === 0) expect(await bench.offsets(log)).toEqual(upTo(log.endOffset));
    }
    expect(log.endOffset).toBeGreaterThan(100);
    expect(segmentWrites(bench)).toBe(10);
  });

  it.each(['none', 'unsynced', 'torn'] as const)('survive a crash that loses %s', async (loss) => {
    const { bench, log } = await start({ wantsUnsyncedFrames });
    await bench.append(log, 3);
    expect(await missingBytes(bench, log)).toBeGreaterThan(0);
    expect(await offsetsAfterCrash(bench, loss)).toEqual(upTo(5));
  });

  it.each<[string, (bench: Bench, log: Log) => Promise<unknown>]>([
    ['the delay', (bench) => bench.clock.advance(delayMs)],
    ['a write that bypasses the journal', (bench, log) => bench.append(log, 1, 2000)],
    ['a truncation', (bench, log) => bench.clock.until(log.truncateSuffix(3))],
    ['closing', (bench, log) => bench.clock.until(log.close())],
    [
      'a write with another policy',
      (bench, log) => {
        log.configure({ sync: { kind: 'os' } });
        return bench.clock.until(log.whenWritten(appendFrames(log, 1)));
      },
    ],
  ])('are in the file after %s', async (_, act) => {
    const { bench, log } = await start({ wantsUnsyncedFrames });
    await bench.append(log, 2);
    await act(bench, log);
    expect(await missingBytes(bench, log)).toBe(0);
    await bench.disk.remove(journalDirectory);
    expect(await offsetsAfterCrash(bench, 'none')).toEqual(upTo(log.endOffset));
  });

  it('are in the file after the delay if the policy changes meanwhile', async () => {
    const { bench, log } = await start({ wantsUnsyncedFrames });
    // This syncs the segment, so that its file need not stay open.
    await bench.clock.until(log.truncatePrefix(2));
    bench.onOperation = ({ path }) =>
      void (path.startsWith(journalDirectory) && log.configure({ sync: { kind: 'os' } }));
    await bench.append(log);
    expect(await missingBytes(bench, log)).toBeGreaterThan(0);
    await bench.clock.advance(delayMs);
    expect(await missingBytes(bench, log)).toBe(0);
  });

  it('are synced before the journal reuses their entries', async () => {
    const { bench, log } = await start({ wantsUnsyncedFrames });
    await bench.append(log);
    const other = await bench.open('b');
    // Each group takes one of the 16 blocks of a file.
    for (let group = 0; group < 40; group++) await bench.append(other);
    expect(await offsetsAfterCrash(bench, 'unsynced')).toEqual(upTo(3));
  });

  it('stay when a full disk rejects the next block, and a restart needs no space', async () => {
    const { bench, log } = await start({ wantsUnsyncedFrames });
    await bench.append(log);
    bench.disk.setCapacity(0);
    await bench.append(log);
    await expect(bench.append(log, 1, 900)).rejects.toMatchObject({ code: 'LOG_FULL' });
    await bench.append(log);
    expect(await bench.offsets(log)).toEqual(upTo(5));
    expect(await offsetsAfterCrash(bench, 'none')).toEqual(upTo(5));
  });

  it('are repeated if their block needs space after all', async () => {
    const { bench, log } = await start({ wantsUnsyncedFrames });
    await bench.append(log);
    bench.disk.failNext({ operation: 'write', code: 'DISK_FULL', pathIncludes: segment });
    await bench.clock.advance(delayMs);
    expect(await bench.offsets(log)).toEqual(upTo(3));
    await bench.clock.advance(delayMs);
    expect([log.failure, await missingBytes(bench, log)]).toEqual([undefined, 0]);
  });

  it('stay in the journal if they fail', async () => {
    const { bench, log } = await start({ wantsUnsyncedFrames });
    await bench.append(log);
    bench.disk.failNext({ operation: 'write', code: 'DISK_IO', pathIncludes: segment });
    await bench.clock.advance(delayMs);
    expect(log.failure).toMatchObject({ code: 'LOG_FAILED' });
    await bench.clock.until(log.close());
    await bench.clock.until(bench.journal.close());
    expect(await offsetsAfterCrash(bench, 'unsynced')).toEqual(upTo(3));
  });

  it('are made and synced at once if the journal fails', async () => {
    const { bench, log } = await start({ wantsUnsyncedFrames });
    bench.disk.failNext({ operation: 'write', code: 'DISK_FULL', pathIncludes: journalDirectory });
    await bench.append(log);
    expect(bench.syncsOf(segment)).toBe(1);
    expect(await offsetsAfterCrash(bench, 'unsynced')).toEqual(upTo(3));
  });

  it('fail the log if neither write succeeds, because a replay of the entry would overwrite the next frame', async () => {
    const { bench, log } = await start({ wantsUnsyncedFrames });
    bench.disk.failNext({ operation: 'sync', code: 'DISK_FULL', pathIncludes: journalDirectory });
    bench.disk.failNext({ operation: 'write', code: 'DISK_FULL', pathIncludes: segment });
    await expect(bench.append(log)).rejects.toMatchObject({ code: 'LOG_FAILED', outcome: 'unknown' });
    expect(() => appendFrames(log, 1)).toThrow(expect.objectContaining({ code: 'LOG_FAILED' }));
  });
});

it('offers a delayed frame for replication before anything is written, and not during a call of the owner', async () => {
  const advanced: number[] = [];
  const { bench, log } = await start({ wantsUnsyncedFrames: true, onAdvanced: (log) => advanced.push(log.endOffset) });
  const resume = bench.disk.hang();
  advanced.length = 0;
  appendFrames(log, 1);
  log.startWriting();
  expect(advanced).toEqual([]);
  await bench.clock.settle();
  expect([advanced, log.writtenEndOffset, log.replicableEndOffset]).toEqual([[3], 2, 3]);
  expect(log.readTail({ fromOffset: 2, endOffset: 3, maxBytes: 1000 })?.nextOffset).toBe(3);
  resume();
  await bench.clock.until(log.whenDurable(3));
});

it('never sends bytes from a file that lacks them', async () => {
  const { clock, disk } = new Bench(1000, blockBytes, true);
  const options = { directory: journalDirectory, root: '/data/logs', segmentWriteDelayMs: delayMs };
  const { journal } = await clock.until(openJournal(options, { disk, clock, random: createSeededRandom(1) }));
  journal.start();
  const resources = createLogResources({ disk, journal });
  const settings = { directory: '/data/logs/a', format: { ...checksummedFrames, isSendable: () => true } };
  const { log } = await clock.until(openLog({ ...settings, tailCacheBytes: 0 }, { disk, clock, resources }));
  for (const payloadBytes of [20, 49_500, 20, 20]) {
    log.append(frame(log.endOffset, payloadBytes));
    await clock.until(log.whenDurable(log.endOffset));
  }
  const fileBytes = (await disk.stat(segment))?.sizeBytes ?? 0;
  expect(fileBytes).toBeLessThan(log.sizeBytes);
  const read = await clock.until(log.read({ fromOffset: 0, maxBytes: 1_000_000, toSend: true }));
  expect(read.nextOffset).toBeGreaterThan(1);
  expect(read.stored?.length ?? 0).toBeLessThanOrEqual(fileBytes);
});

it.each([
  { name: 'by default', blocks: blockBytes, segmentWriteDelayMs: 0 },
  { name: 'on a disk with unknown blocks', blocks: undefined, segmentWriteDelayMs: delayMs },
])('delays nothing $name', async ({ blocks, segmentWriteDelayMs }) => {
  const bench = await Object.assign(new Bench(1000, blocks), { segmentWriteDelayMs }).start();
  const log = await bench.open('a');
  for (const payloadBytes of [500, 500, 20]) await bench.append(log, 1, payloadBytes);
  expect(await missingBytes(bench, log)).toBe(0);
});

it.each([-1, 0.5, Number.NaN])('rejects a delay of %d', async (segmentWriteDelayMs) => {
  await expect(Object.assign(new Bench(), { segmentWriteDelayMs }).start()).rejects.toMatchObject({
    code: 'LOG_INVALID_OPTION',
  });
});

it('the timer of a delayed write skips a segment that has since been synced, and written under another policy', async () => {
  const { bench, log } = await start();
  await bench.append(log);
  log.configure({ sync: { kind: 'os' } });
  appendFrames(log, 1);
  await bench.clock.until(log.flush());
  await bench.clock.until(log.whenWritten(appendFrames(log, 1)));
  await bench.clock.advance(delayMs);
  await bench.clock.until(log.flush());
  expect(await offsetsAfterCrash(bench, 'unsynced')).toEqual(upTo(5));
});

it('frames that are durable in the journal cost no sync at a flush or a change of the policy', async () => {
  const { bench, log } = await start();
  await bench.append(log);
  await bench.clock.until(log.flush());
  log.configure({ sync: { kind: 'interval', intervalMs: 10 } });
  log.configure({ sync: { kind: 'interval', intervalMs: 20 } });
  await bench.clock.advance(20);
  expect(bench.syncsOf(segment)).toBe(0);
});
