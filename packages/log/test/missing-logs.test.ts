import { type Log, moveDamagedPart } from '@streambus/log';
import { describe, expect, it } from 'vitest';
import { stride } from './support/extent.ts';
import { Bench, journalDirectory } from './support/journal-bench.ts';

const logDirectory = '/data/logs/a';
const segment = `${logDirectory}/00000000000000000000.log`;

async function move(bench: Bench, from: string, to: string): Promise<void> {
  await bench.disk.rename(from, to);
  for (const directory of ['/data', '/data/logs', logDirectory])
    await bench.disk.syncDirectory(directory).catch(() => {});
}

/** Crashes while only the journal has the frames of logs `a` and `b`, and hides a path. */
async function crashAndHide(path: string): Promise<Bench> {
  const bench = await Object.assign(new Bench(), { expectsLog: () => true }).start();
  for (const name of ['a', 'b']) await bench.append(await bench.open(name), 3);
  bench.disk.crash('unsynced');
  await move(bench, path, '/data/away');
  return bench;
}

async function restart(bench: Bench, name: string): Promise<Log> {
  bench.disk.crash('unsynced');
  return (await bench.start()).open(name);
}

describe.each([logDirectory, segment])('entries whose %s is missing after a crash', (path) => {
  it('are kept over restarts, and replayed when it is back', async () => {
    const bench = await crashAndHide(path);
    const other = await restart(bench, 'b');
    await bench.append(other);
    await bench.clock.until(other.close());
    await bench.clock.until(bench.journal.close());
    expect(await bench.offsets(await restart(bench, 'b'))).toEqual([0, 1, 2, 3]);
    await move(bench, '/data/away', path);
    expect(await bench.offsets(await restart(bench, 'a'))).toEqual([0, 1, 2]);
    expect(await bench.journalFiles()).toEqual([]);
  });

  it('are replayed once if it comes back while the process runs', async () => {
    const bench = await (await crashAndHide(path)).start();
    await move(bench, '/data/away', path);
    const log = await bench.open('a');
    expect(await bench.offsets(log)).toEqual([0, 1, 2]);
    await bench.clock.until(log.truncateSuffix(1));
    await bench.append(log, 1, 2000);
    expect(await bench.offsets(await restart(bench, 'a'))).toEqual([0, 1]);
  });

  it('survive a crash at any step of the starts', async () => {
    for (let steps = 0, isCrashed = true; isCrashed; steps += stride) {
      const bench = await crashAndHide(path);
      isCrashed = false;
      let left = steps;
      const attempt = async (): Promise<void> => {
        bench.onOperation = () => {
          if (left-- !== 0) return;
          isCrashed = true;
          bench.disk.crash('torn');
        };
        await bench.start().catch((error) => expect(isCrashed, `${error}`).toBe(true));
        bench.onOperation = () => {};
      };
      await attempt();
      await move(bench, '/data/away', path);
      await attempt();
      for (const name of ['a', 'b'])
        expect(await bench.offsets(await restart(bench, name)), `${steps}`).toEqual([0, 1, 2]);
    }
  });
});

it('never replays kept entries into a log that was created in the same directory', async () => {
  const bench = await crashAndHide(logDirectory);
  await bench.append(await restart(bench, 'a'), 1, 2000);
  expect(await bench.offsets(await restart(bench, 'a'))).toEqual([0]);
  expect(await bench.journalFiles()).toEqual([]);
});

it('replays kept entries into files that are back, even if their log is not expected', async () => {
  const bench = await (await crashAndHide(logDirectory)).start();
  bench.expectsLog = () => false;
  await move(bench, '/data/away', logDirectory);
  expect(await bench.offsets(await restart(bench, 'a'))).toEqual([0, 1, 2]);
});

it.each([
  { name: 'an older copy', frames: 1, payloadBytes: 20 },
  { name: 'a copy with other bytes', frames: 9, payloadBytes: 33 },
])('leaves $name alone, and keeps the entries for the original', async ({ frames, payloadBytes }) => {
  const bench = await Object.assign(new Bench(), { expectsLog: () => true }).start();
  for (const [name, count, bytes] of [
    ['copy', frames, payloadBytes],
    ['a', 3, 20],
  ] as const) {
    const log = await bench.open(name);
    await bench.append(log, count, bytes);
    await bench.clock.until(log.close());
  }
  await bench.clock.until(bench.journal.close());
  await bench.append(await restart(bench, 'a'), 2);
  bench.disk.crash('unsynced');
  await move(bench, logDirectory, '/data/away');
  await bench.start();
  await move(bench, '/data/logs/copy', logDirectory);
  expect(await bench.offsets(await restart(bench, 'a'))).toHaveLength(frames);
  await bench.disk.remove(logDirectory);
  await move(bench, '/data/away', logDirectory);
  expect(await bench.offsets(await restart(bench, 'a'))).toEqual([0, 1, 2, 3, 4]);
});

it('keeps the entries while the empty log in their place gets no frames', async () => {
  const bench = await crashAndHide(logDirectory);
  const empty = await restart(bench, 'a');
  await bench.clock.until(empty.truncateSuffix(0));
  await bench.clock.until(empty.checkpoint());
  await restart(bench, 'a');
  expect(bench.journal.lastKeptFrames(logDirectory)).toBeDefined();
  await bench.disk.remove(logDirectory);
  await move(bench, '/data/away', logDirectory);
  expect(await bench.offsets(await restart(bench, 'a'))).toEqual([0, 1, 2]);
});

it('replays a segment that comes back after a repair has removed it from the checkpoint', async () => {
  const bench = await Object.assign(new Bench(), { expectsLog: () => true }).start();
  const log = await bench.open('a', { segmentBytes: 1024 });
  for (const payloadBytes of [900, 200, 20]) await bench.append(log, 1, payloadBytes);
  const last = `${logDirectory}/00000000000000000001.log`;
  bench.disk.crash('unsynced');
  await move(bench, last, '/data/away');
  await bench.start();
  const damage = await bench.open('a').catch((error) => error);
  expect(damage).toMatchObject({ code: 'LOG_DAMAGED' });
  await moveDamagedPart(bench.disk, { directory: logDirectory, damage, to: `${logDirectory}.damaged` });
  await move(bench, '/data/away', last);
  expect(await bench.offsets(await restart(bench, 'a'))).toEqual([0, 1, 2]);
});

it.each([
  ['append', false],
  ['append', true],
  ['reset', true],
])('refuses to %s if the files come back while the empty log is open, isNew %s', async (change, isNew) => {
  const bench = await (await crashAndHide(logDirectory)).start();
  const empty = await bench.open('a', { lock: false, isNew });
  await move(bench, '/data/away', logDirectory);
  const changing = change === 'append' ? bench.append(empty) : bench.clock.until(empty.reset(7));
  await expect(changing).rejects.toThrow('files appeared');
  expect(await bench.offsets(await restart(bench, 'a'))).toEqual([0, 1, 2]);
});

it.each(['append', 'reset'])('refuses to %s if the files replace the directory of an empty log', async (change) => {
  const bench = await (await crashAndHide(logDirectory)).start();
  await bench.disk.makeDirectory(logDirectory);
  const empty = await bench.open('a', { lock: false });
  await move(bench, logDirectory, '/data/mount-point');
  await move(bench, '/data/away', logDirectory);
  const changing = change === 'append' ? bench.append(empty) : bench.clock.until(empty.reset(7));
  await expect(changing).rejects.toThrow('files appeared');
  expect(await bench.offsets(await restart(bench, 'a'))).toEqual([0, 1, 2]);
});

it.each([false, true])('does not open a failed log without its files, lock %s', async (lock) => {
  const bench = await Object.assign(new Bench(), { expectsLog: () => true }).start();
  const log = await bench.open('a', { lock });
  await bench.append(log, 3);
  bench.disk.failNext({ operation: 'sync', code: 'DISK_IO', pathIncludes: segment });
  await expect(bench.clock.until(log.close())).rejects.toMatchObject({ code: 'LOG_FAILED' });
  const file = await bench.disk.open(segment, 'write');
  await file.truncate(0);
  await file.close();
  await move(bench, logDirectory, '/data/away');
  await expect(bench.open('a', { lock })).rejects.toThrow('only the journal has its latest frames');
  await bench.clock.until(bench.journal.close());
  await bench.disk.remove(logDirectory);
  await move(bench, '/data/away', logDirectory);
  expect(await bench.offsets(await restart(bench, 'a'))).toEqual([0, 1, 2]);
});

it('leaves no hole in a failed log whose damaged part was moved', async () => {
  const bench = await Object.assign(new Bench(), { expectsLog: () => true }).start();
  const log = await bench.open('a');
  await bench.append(log);
  const position = log.sizeBytes;
  await bench.append(log, 1, 2000);
  await bench.append(log);
  bench.disk.failNext({ operation: 'sync', code: 'DISK_IO', pathIncludes: segment });
  await expect(bench.clock.until(log.close())).rejects.toMatchObject({ code: 'LOG_FAILED' });
  await moveDamagedPart(bench.disk, {
    directory: logDirectory,
    damage: { file: segment, position },
    to: `${logDirectory}.damaged`,
  });
  await expect(bench.open('a')).rejects.toMatchObject({ code: 'LOG_DISK' });
  expect(await bench.disk.stat(segment)).toMatchObject({ sizeBytes: position });
});

it('keeps nothing for a segment that retention has removed on a full disk', async () => {
  const bench = await crashAndHide(segment);
  await move(bench, '/data/away', `${segment}.deleted`);
  await bench.start();
  expect(await bench.journalFiles()).toEqual([]);
});

it('removes kept entries once their log is no longer expected', async () => {
  const bench = await (await crashAndHide(logDirectory)).start();
  expect(await bench.journalFiles()).toContain('missing.json');
  bench.expectsLog = () => false;
  await restart(bench, 'b');
  expect(await bench.journalFiles()).toEqual([]);
});

const listed = { journal: '0123456789abcdef', log: 'a', baseOffset: 0 };
const invalidLists = [{ log: '../a' }, { log: 1 }, { baseOffset: '0' }].map((wrong) =>
  JSON.stringify([listed, { ...listed, ...wrong }]),
);

it.each(['', '{}', '[null]', ...invalidLists, '[{"journal":"../x","log":"a","baseOffset":0}]'])(
  'names the list if it is %j',
  async (text) => {
    const bench = await (await crashAndHide(logDirectory)).start();
    const file = await bench.disk.open(`${journalDirectory}/missing.json`, 'write');
    await file.truncate(0);
    await file.write([new TextEncoder().encode(text)], 0);
    await expect(bench.start()).rejects.toThrow('missing.json is damaged');
  },
);
