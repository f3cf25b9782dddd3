import { checksummedFrames, createLogResources, type Log, openJournal, openLog } from '@streambus/log';
import { readWholeFile } from '@streambus/runtime';
import { createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { encodeJournalGroup, journalBlockBytes, journalGroupsIn } from '../src/journal/journal-format.ts';
import { flipBit, overwrite } from './support/files.ts';
import { Bench, journalDirectory } from './support/journal-bench.ts';
import { appendFrames, bytesOf, frame, readAll } from './support/test-log.ts';

it('one sync makes the frames of many logs durable, and they are there after a loss of power', async () => {
  const bench = await new Bench().start();
  const names = Array.from({ length: 20 }, (_, index) => `log-${index}`);
  const logs = await Promise.all(names.map((name) => bench.open(name)));
  await Promise.all(logs.map((log) => bench.append(log)));
  bench.operations.length = 0;
  await bench.clock.until(Promise.all(logs.map((log) => log.whenDurable(appendFrames(log, 2)))));
  expect([bench.syncsOf(journalDirectory), bench.syncsOf('/data/logs')]).toEqual([1, 0]);
  bench.disk.crash('unsynced');
  await bench.start();
  expect(bench.recovery).toMatchObject({ logs: 20, failedLogs: 0 });
  for (const name of names) expect(await bench.offsets(await bench.open(name))).toEqual([0, 1, 2]);
});

it('has no files before the first write and after an orderly end, and is not used before it is started', async () => {
  const bench = new Bench();
  const { clock, disk } = bench;
  const { journal, recovery } = await openJournal(
    { directory: journalDirectory, root: '/data/logs' },
    { disk, clock, random: createSeededRandom(1) },
  );
  expect(recovery).toBeUndefined();
  const resources = createLogResources({ disk, journal });
  const options = { directory: '/data/logs/a', format: checksummedFrames };
  const { log } = await clock.until(openLog(options, { disk, clock, resources }));
  await bench.append(log);
  expect(await bench.journalFiles()).toEqual([]);
  journal.start();
  await bench.append(log);
  expect(await bench.journalFiles()).toHaveLength(1);
  await clock.until(log.close());
  await clock.until(journal.close());
  expect(await bench.journalFiles()).toEqual([]);
});

it('large writes are synced separately, between small ones', async () => {
  const bench = await new Bench().start();
  const log = await bench.open('a');
  for (let round = 0; round < 5; round++) {
    await bench.append(log, 1, 20);
    await bench.append(log, 1, 2000);
  }
  bench.disk.crash('unsynced');
  const again = await (await bench.start()).open('a');
  expect(await bench.offsets(again)).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9]);
});

it('uses its files again once the logs have synced their segments, and stays within its size', async () => {
  const bench = await new Bench().start();
  const logs = [await bench.open('a'), await bench.open('b')];
  for (let round = 0; round < 100; round++) for (const log of logs) await bench.append(log);
  const files = await bench.journalFiles();
  expect(files).toHaveLength(2);
  for (const name of files) expect((await bench.disk.stat(`${journalDirectory}/${name}`))?.sizeBytes).toBe(65_536);
  // A file has 16 groups.
  expect(bench.syncsOf('/data/logs')).toBeLessThan(60);
  bench.disk.crash('unsynced');
  await bench.start();
  for (const name of ['a', 'b']) expect(await bench.offsets(await bench.open(name))).toHaveLength(100);
});

it('a busy log syncs its segment after every megabyte, long before the journal is full', async () => {
  const bench = new Bench(100_000);
  bench.fileBytes = 32 * 2 ** 20;
  const log = await (await bench.start()).open('a');
  await bench.append(log);
  bench.operations.length = 0;
  for (let round = 0; round < 50; round++) await bench.append(log, 1, 2 ** 16);
  const syncs = bench.operations.filter(({ kind, path }) => kind === 'sync' && path.endsWith('.log'));
  expect([bench.syncsOf(journalDirectory), syncs.length]).toEqual([50, 3]);
  bench.disk.crash('unsynced');
  expect(await bench.offsets(await (await bench.start()).open('a'))).toHaveLength(51);
});

it('a slow disk delays no acknowledgement for the sync of old entries: logs sync their own files meanwhile', async () => {
  const bench = await new Bench().start();
  const [slow, quick] = [await bench.open('slow'), await bench.open('quick')];
  await bench.append(slow);
  const release = Promise.withResolvers<void>();
  bench.onOperation = ({ kind, path }) =>
    kind === 'sync' && path.startsWith('/data/logs/slow/') ? release.promise : undefined;
  for (let round = 0; round < 50; round++) await bench.append(quick);
  bench.onOperation = () => {};
  release.resolve();
  bench.disk.crash('unsynced');
  await bench.start();
  expect(await bench.offsets(await bench.open('quick'))).toHaveLength(50);
});

it.each([
  ['DISK_FULL', true],
  ['DISK_IO', false],
] as const)('an error of the journal (%s) fails no append', async (code, isUsedAgain) => {
  const bench = await new Bench().start();
  const log = await bench.open('a');
  await bench.append(log);
  bench.disk.failNext({ operation: 'write', code, pathIncludes: journalDirectory });
  await bench.append(log);
  expect(bench.logger.lines.filter(({ level }) => level === 'warn')).toHaveLength(1);
  await bench.clock.advance(10_000);
  bench.operations.length = 0;
  await bench.append(log);
  expect(bench.syncsOf(journalDirectory)).toBe(isUsedAgain ? 1 : 0);
  bench.disk.crash('unsynced');
  await bench.start();
  expect(await bench.offsets(await bench.open('a'))).toEqual([0, 1, 2]);
});

it('a sync that begins before a frame is in its segment does not make the entry of that frame obsolete', async () => {
  const bench = await new Bench().start();
  const log = await bench.open('a');
  await bench.append(log, 2);
  const [reached, release] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  bench.onOperation = ({ kind, path }) => {
    if (kind !== 'write' || !path.endsWith('.log')) return undefined;
    reached.resolve();
    return release.promise;
  };
  const durable = log.whenDurable(appendFrames(log, 1));
  await bench.clock.until(reached.promise);
  // This syncs the segment, and saves a checkpoint.
  await bench.clock.until(log.truncatePrefix(1));
  release.resolve();
  await bench.clock.until(durable);
  bench.disk.crash('unsynced');
  expect(await bench.offsets(await (await bench.start()).open('a'))).toEqual([1, 2]);
});

it('a full disk rejects the frame of one log for good, and the others of its group are durable', async () => {
  const bench = await new Bench().start();
  const logs = [await bench.open('before'), await bench.open('full'), await bench.open('after')];
  await Promise.all(logs.map((log) => bench.append(log)));
  bench.disk.failNext({ operation: 'write', code: 'DISK_FULL', pathIncludes: '/data/logs/full/' });
  const results = logs.map((log) => log.whenDurable(appendFrames(log, 1)).catch(({ code }) => code));
  expect(await bench.clock.until(Promise.all(results))).toEqual([undefined, 'LOG_FULL', undefined]);
  bench.disk.crash('unsynced');
  await bench.start();
  const offsets = [];
  for (const name of ['before', 'full', 'after']) offsets.push(await bench.offsets(await bench.open(name)));
  expect(offsets).toEqual([[0, 1], [0], [0, 1]]);
});

it('keeps the entries of a log that could not sync its segment, and writes them back at the next start', async () => {
  const bench = await new Bench().start();
  const [failing, other] = [await bench.open('failing'), await bench.open('other')];
  await bench.append(failing, 3);
  bench.disk.failNext({ operation: 'sync', code: 'DISK_IO', pathIncludes: '/data/logs/failing' });
  for (let round = 0; round < 60; round++) await bench.append(other);
  expect(failing.failure?.code).toBe('LOG_FAILED');
  await bench.clock.until(Promise.all([failing.close(), other.close()]));
  await bench.clock.until(bench.journal.close());
  expect(await bench.journalFiles()).not.toEqual([]);
  bench.disk.crash('unsynced');
  await bench.start();
  expect(await bench.offsets(await bench.open('failing'))).toEqual([0, 1, 2]);
  expect(await bench.offsets(await bench.open('other'))).toHaveLength(60);
});

it('frames that were removed do not return: after a truncation, a reset, a removal and a new log in the same directory', async () => {
  const bench = await new Bench().start();
  const [cut, reset, removed, replaced] = [
    await bench.open('cut'),
    await bench.open('reset'),
    await bench.open('removed'),
    await bench.open('replaced'),
  ];
  for (const log of [cut, reset, removed, replaced]) await bench.append(log, 5);
  await bench.clock.until(cut.truncateSuffix(2));
  await bench.clock.until(reset.reset(100));
  await bench.clock.until(removed.destroy());
  await bench.clock.until(replaced.destroy());
  await bench.append(await bench.open('replaced'), 1);
  bench.disk.crash('unsynced');
  await bench.start();
  expect(await bench.offsets(await bench.open('cut'))).toEqual([0, 1]);
  expect((await bench.open('reset')).startOffset).toBe(100);
  expect((await bench.open('removed')).recovery.isNew).toBe(true);
  expect(await bench.offsets(await bench.open('replaced'))).toEqual([0]);
});

it('writes back the frames of a log whose checkpoint is missing', async () => {
  const bench = await new Bench().start();
  const log = await bench.open('a');
  await bench.append(log, 4);
  await bench.clock.until(log.truncateSuffix(2));
  log.append(frame(2, 30));
  await bench.clock.until(log.whenDurable(3));
  bench.disk.crash('unsynced');
  await bench.disk.remove('/data/logs/a/log-checkpoint');
  await bench.disk.syncDirectory('/data/logs/a');
  await bench.start();
  expect(await bench.offsets(await bench.open('a'))).toEqual([0, 1, 2]);
});

it('uses everything of a damaged journal but the damaged part', async () => {
  const bench = await new Bench().start();
  const [one, other] = [await bench.open('one'), await bench.open('other')];
  await bench.append(one);
  await bench.append(other, 2);
  await bench.append(other, 2);
  bench.disk.crash('unsynced');
  const [file] = await bench.journalFiles();
  await flipBit(bench.disk, `${journalDirectory}/${file}`, 4096 + 40);
  await bench.start();
  expect(await bench.offsets(await bench.open('one'))).toEqual([]);
  expect(await bench.offsets(await bench.open('other'))).toEqual([0, 1, 2, 3]);
  expect(bench.recovery).toMatchObject({ isDamaged: true });
  expect(bench.logger.lines.filter(({ level }) => level === 'error')).toHaveLength(1);
  expect(await bench.journalFiles()).toEqual([`${file}.kept`]);
});

it.each([
  { torn: 'the last group', appends: 5, file: 0, block: 5 },
  { torn: 'the first group of a reused file', appends: 31, file: 0, block: 0 },
])('does not report a torn write of $torn as damage', async ({ appends, file, block }) => {
  const bench = await new Bench().start();
  const log = await bench.open('one');
  for (let count = 0; count < appends; count++) await bench.append(log);
  bench.disk.crash('unsynced');
  const name = (await bench.journalFiles()).toSorted()[file];
  await flipBit(bench.disk, `${journalDirectory}/${name}`, block * journalBlockBytes + 40);
  await bench.start();
  expect(bench.recovery).toMatchObject({ isDamaged: false });
  expect(await bench.journalFiles()).toEqual([]);
});

it('a start loses nothing to a single I/O error while it writes the journal back', async () => {
  const bench = await new Bench().start();
  await bench.append(await bench.open('one'), 2);
  bench.disk.crash('unsynced');
  bench.disk.failNext({ operation: 'write', code: 'DISK_IO', pathIncludes: '/data/logs/one/0' });
  await bench.start();
  expect(bench.recovery).toMatchObject({ logs: 1, failedLogs: 0 });
  expect(await bench.offsets(await bench.open('one'))).toEqual([0, 1]);
});

it('a strict start fails while a log cannot be written, and loses nothing', async () => {
  const bench = await new Bench().start();
  await bench.append(await bench.open('one'), 2);
  bench.disk.crash('unsynced');
  for (let attempt = 0; attempt < 2; attempt++)
    bench.disk.failNext({ operation: 'write', code: 'DISK_IO', pathIncludes: '/data/logs/one/0' });
  await expect(bench.start(true)).rejects.toThrow(/to \/data\/logs\/one .* move \/data\/journal away/);
  await bench.start(true);
  expect(await bench.offsets(await bench.open('one'))).toEqual([0, 1]);
});

it('a start on a full disk fails and loses nothing; one with an unwritable log keeps the journal aside', async () => {
  const bench = await new Bench().start();
  const [one, other] = [await bench.open('one'), await bench.open('other')];
  await bench.append(one, 2);
  await bench.append(other, 2);
  bench.disk.crash('unsynced');
  bench.disk.setCapacity(bench.disk.usedBytes);
  await expect(bench.start()).rejects.toMatchObject({ code: 'DISK_FULL' });
  bench.disk.setCapacity(2 ** 40);
  bench.disk.failNext({ operation: 'open', code: 'DISK_DENIED', pathIncludes: '/data/logs/one/0' });
  await bench.start();
  expect(bench.recovery).toMatchObject({ logs: 1, failedLogs: 1 });
  expect(await bench.journalFiles()).toEqual([expect.stringMatching(/\.kept$/)]);
  expect(await bench.offsets(await bench.open('other'))).toEqual([0, 1]);
  await bench.clock.until(bench.journal.close());
  expect(await bench.journalFiles()).toHaveLength(1);
});

it('leaves the last free space to the segments when it cannot grow', async () => {
  const bench = new Bench();
  await bench.start();
  const one = await bench.open('one');
  bench.disk.setCapacity(bench.disk.usedBytes + 20_000);
  for (let count = 0; count < 5; count++) await bench.append(one, 2);
  expect(await bench.disk.freeBytes('/data')).toBeGreaterThan(15_000);
});

it('refuses files that are too small', async () => {
  const { disk, clock } = new Bench();
  const options = { directory: journalDirectory, root: '/data/logs', fileBytes: 4096 };
  await expect(openJournal(options, { disk, clock, random: createSeededRandom(1) })).rejects.toMatchObject({
    code: 'LOG_INVALID_OPTION',
    message: expect.stringContaining('65536'),
  });
});

/** A group without a secret that puts a frame of 50 payload bytes at the start of a log. */
function groupFor(name: string, sequence: number, releasedUpTo = 0): Uint8Array {
  const chunks = [bytesOf(frame(0, 50).chunks)];
  const entry = { name: Buffer.from(name), baseOffset: 0, position: 0, obsoleteUpTo: 0, chunks, sizeBytes: 82 };
  const group = new Uint8Array(200);
  encodeJournalGroup({ sequence, releasedUpTo, entries: [entry] }, group);
  return group;
}

/** Appends a frame whose payload has these bytes at the start of the second block of its group. */
async function appendForged(bench: Bench, uploads: Log, forged: Uint8Array): Promise<void> {
  const before = new Uint8Array(journalBlockBytes - (32 + 28 + 'uploads'.length + 32));
  uploads.append({ payload: [before, forged] });
  await bench.clock.until(uploads.whenDurable(uploads.endOffset));
}

it.each([
  ['changes another log', 0],
  ['releases the journal', 2 ** 39],
])('a record that imitates a group in a reused file never %s', async (_, releasedUpTo) => {
  const bench = await new Bench(5000).start();
  const [orders, uploads] = [await bench.open('orders'), await bench.open('uploads')];
  const forged = groupFor('orders', 2 ** 40, releasedUpTo);
  for (let count = 0; count < 24; count++) await appendForged(bench, uploads, forged);
  // This group overwrites the first of two blocks.
  await bench.append(orders);
  const before = await bench.clock.until(readAll(orders));
  bench.disk.crash('unsynced');
  const files = await Promise.all(
    (await bench.journalFiles()).map((name) => readWholeFile(bench.disk, `${journalDirectory}/${name}`)),
  );
  expect(files.flatMap((file) => [...journalGroupsIn(file)]).map(({ sequence }) => sequence)).toContain(2 ** 40);
  const after = await bench.clock.until(readAll(await (await bench.start()).open('orders')));
  expect(bytesOf(after.chunks)).toEqual(bytesOf(before.chunks));
});

it('a record that imitates a group is ignored when the first write of records is torn', async () => {
  const bench = await new Bench(5000).start();
  const [orders, uploads] = [await bench.open('orders'), await bench.open('uploads')];
  await bench.append(orders, 1, 6000);
  await appendForged(bench, uploads, groupFor('orders', 2 ** 40));
  bench.disk.crash('unsynced');
  const path = `${journalDirectory}/${(await bench.journalFiles())[0]}`;
  const content = Buffer.from(await readWholeFile(bench.disk, path));
  const start = content.indexOf('uploads') - 60;
  await overwrite(bench.disk, path, content.fill(0, start, start + journalBlockBytes));
  await bench.start();
  expect(bench.recovery).toMatchObject({ logs: 0 });
});

it.each([
  ['a', 82],
  ['../outside', 0],
  ['a/../../outside', 0],
])('a journal without a secret writes to logs below its root only: %s', async (name, bytes) => {
  const bench = new Bench();
  for (const directory of ['/data/logs/a', '/data/outside']) {
    await bench.disk.makeDirectory(directory);
    await overwrite(bench.disk, `${directory}/${'0'.repeat(20)}.log`, new Uint8Array(0));
  }
  await bench.disk.makeDirectory(journalDirectory);
  await overwrite(bench.disk, `${journalDirectory}/0123456789abcdef.0`, groupFor(name, 1));
  await bench.start();
  expect(bench.recovery).toMatchObject({ bytes });
  expect(bench.logger.lines.filter(({ level }) => level === 'warn')).toHaveLength(bytes === 0 ? 1 : 0);
});

/** The second group of the file that docs/internals/formats/journal.md describes. */
const golden = `
  38f7dd17 53424a31 00000077 00000001 0000000000000002 0000000000000000
  00000023 00000000 0000000000000000 0000000000000000 00000004 6c6f6773
  37db1b34 53424631 00000023 00000001 0000000000000000 000001941f297c7b 6f6e65
  0c2aeef365a34e1ba8b64d03105a337b 00000077`;

it('writes the bytes that are written down', async () => {
  const bench = await new Bench().start();
  const log = await bench.open('logs');
  log.append({ payload: [new TextEncoder().encode('one')], timestampMs: 1_735_689_600_123 });
  await bench.clock.until(log.whenDurable(1));
  const [name] = await bench.journalFiles();
  const bytes = await readWholeFile(bench.disk, `${journalDirectory}/${name}`);
  const group = Buffer.from(bytes.subarray(journalBlockBytes, journalBlockBytes + 0x77));
  expect([name, group.toString('hex')]).toEqual(['83cb1ea0a65a85bb.0', golden.replace(/\s/g, '')]);
});
