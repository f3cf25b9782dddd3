import { makeDurableDirectory } from '@streambus/runtime';
import { expect, it } from 'vitest';
import { Bench } from './support/journal-bench.ts';
import { appendFrames } from './support/test-log.ts';

const directory = '/data/logs/a';
const firstSegment = `${directory}/00000000000000000000.log`;
/** Eight frames fit into a segment. */
const options = { segmentBytes: 420 };

async function withFrames(count: number) {
  const bench = await new Bench().start();
  const log = await bench.open('a', options);
  await bench.append(log, count);
  return { bench, log, clock: bench.clock };
}

async function countAfter(loss: 'none' | 'unsynced', bench: Bench): Promise<number> {
  bench.onOperation = () => {};
  bench.disk.crash(loss);
  return (await bench.offsets(await (await bench.start(true)).open('a', options))).length;
}

function failDirectorySync({ disk }: Bench, pathIncludes: string): void {
  disk.failNext({ operation: 'syncDirectory', code: 'DISK_TOO_MANY_FILES', pathIncludes });
}

/** Suspends the process for good. Unlike `crash('none')`, this leaves unsynced changes unsynced. */
function stopAt(bench: Bench, kind: string, pathPart = ''): Promise<void> {
  const reached = Promise.withResolvers<void>();
  bench.onOperation = (operation) => {
    if (operation.kind !== kind || !operation.path.includes(pathPart)) return undefined;
    bench.onOperation = () => {};
    reached.resolve();
    return new Promise(() => {});
  };
  return reached.promise;
}

it.each([0, 2])(
  'a reset that fails after its checkpoint was renamed deletes nothing, with %i later frames',
  async (later) => {
    const { bench, log, clock } = await withFrames(3);
    failDirectorySync(bench, directory);
    await expect(clock.until(log.reset(100))).rejects.toMatchObject({ code: 'LOG_TOO_MANY_FILES' });
    await bench.append(log, later);
    if (later === 0) await clock.until(log.close());
    expect(await countAfter('none', bench)).toBe(3 + later);
  },
);

it('frames that follow a failed truncation survive a power loss', async () => {
  const { bench, log, clock } = await withFrames(10);
  failDirectorySync(bench, directory);
  await expect(clock.until(log.truncateSuffix(6))).rejects.toMatchObject({ code: 'LOG_TOO_MANY_FILES' });
  await bench.disk.syncDirectory(directory);
  await bench.append(log, 2);
  expect(await countAfter('unsynced', bench)).toBe(12);
});

it('a log that is opened again after a failed sync gets its frames from the journal', async () => {
  const { bench, log, clock } = await withFrames(3);
  const other = await bench.open('other');
  bench.disk.failNext({ operation: 'sync', code: 'DISK_IO', pathIncludes: firstSegment });
  while (log.failure === undefined) await bench.append(other);
  await clock.until(log.close());
  // The system drops the pages that it could not write.
  const file = await bench.disk.open(firstSegment, 'write');
  await file.write([new Uint8Array(await file.size())], 0);
  await file.close();
  expect(await bench.offsets(await bench.open('a'))).toEqual([0, 1, 2]);
  expect(await countAfter('unsynced', bench)).toBe(3);
});

it.each(['too many files', 'a full disk'])(
  'a retention that failed with %s deletes nothing after a reset',
  async (cause) => {
    const { bench, log, clock } = await withFrames(10);
    if (cause === 'a full disk') bench.disk.setCapacity(0);
    else bench.disk.failNext({ operation: 'open', code: 'DISK_TOO_MANY_FILES', pathIncludes: 'checkpoint' });
    await expect(clock.until(log.truncatePrefix(8))).rejects.toMatchObject({ outcome: 'unknown' });
    bench.disk.setCapacity(2 ** 40);
    await clock.until(log.reset(0));
    await bench.append(log, 3);
    await clock.until(log.retain({ nowMs: clock.wallTimeMs() }));
    expect(await countAfter('none', bench)).toBe(3);
  },
);

it('syncs the name of its directory again after that has failed', async () => {
  const { bench, log, clock } = await withFrames(0);
  failDirectorySync(bench, '/data/logs');
  await expect(clock.until(log.whenDurable(appendFrames(log, 1)))).rejects.toMatchObject({ outcome: 'rejected' });
  await bench.append(log, 3);
  expect(await countAfter('unsynced', bench)).toBe(3);
});

it('syncs the directory that a killed process had changed, before it acknowledges a frame', async () => {
  const { bench, log, clock } = await withFrames(8);
  const stopped = stopAt(bench, 'syncDirectory');
  appendFrames(log, 1);
  await clock.until(stopped);
  await bench.append(await (await bench.start(true)).open('a', options), 2);
  expect(await countAfter('unsynced', bench)).toBe(10);
});

it('the entries of a destroyed log are not replayed into the first segment of its successor', async () => {
  const { bench, log, clock } = await withFrames(3);
  await clock.until(log.destroy());
  const successor = await bench.open('a', options);
  const stopped = stopAt(bench, 'open', 'checkpoint');
  appendFrames(successor, 1);
  await clock.until(stopped);
  expect(await countAfter('none', bench)).toBe(0);
});

it('syncs the name of a directory that a killed process had just created', async () => {
  const bench = new Bench();
  await makeDurableDirectory(bench.disk, '/data/logs');
  await bench.disk.makeDirectory(directory);
  await bench.append(await (await bench.start()).open('a', options), 3);
  expect(await countAfter('unsynced', bench)).toBe(3);
});
