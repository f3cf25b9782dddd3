import { expect, it } from 'vitest';
import { stride } from './support/extent.ts';
import { Bench, journalDirectory } from './support/journal-bench.ts';
import { appendFrames } from './support/test-log.ts';

const segmentOfA = '/data/logs/a/0';

it('replays an entry that was written while the older entries of its log were released', async () => {
  const bench = await new Bench().start();
  const { clock, disk } = bench;
  const [log, other] = [await bench.open('a'), await bench.open('other')];
  await bench.append(log);
  const [release, group] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  bench.operations.length = 0;
  bench.onOperation = ({ kind, path }) =>
    kind === 'sync' && path.startsWith(segmentOfA) ? release.promise : undefined;
  while (bench.syncsOf(segmentOfA) === 0) await bench.append(other);
  bench.onOperation = ({ kind, path }) =>
    kind === 'write' && (path.startsWith(segmentOfA) || path.startsWith(journalDirectory)) ? group.promise : undefined;
  appendFrames(log, 1);
  await clock.advance(1);
  release.resolve();
  await clock.advance(1);
  group.resolve();
  await clock.until(log.whenDurable(2));

  disk.failNext({ operation: 'sync', code: 'DISK_IO', pathIncludes: segmentOfA });
  await expect(clock.until(log.close())).rejects.toMatchObject({ code: 'LOG_FAILED' });
  // The system drops the pages that it could not write.
  const file = await disk.open(bench.operations.findLast(({ path }) => path.endsWith('.log'))?.path ?? '', 'write');
  await file.truncate(log.sizeBytes / 2);
  await file.close();
  expect(await bench.offsets(await bench.open('a'))).toEqual([0, 1]);
});

it.each(['its entries were released', 'an empty log had the directory'])(
  'never replays the frames of a destroyed log into a new one, after %s',
  async (between) => {
    for (let step = 0; ; step += stride) {
      const bench = await new Bench().start();
      const { clock } = bench;
      const [old, other] = [await bench.open('a'), await bench.open('other')];
      await bench.append(old, 3);
      await clock.until(old.destroy());
      if (between === 'an empty log had the directory') await clock.until((await bench.open('a')).destroy());
      else while ((await bench.journalFiles()).length < 2) await bench.append(other);
      const log = await bench.open('a');
      let steps = 0;
      bench.onOperation = () => (steps++ >= step ? new Promise(() => {}) : undefined);
      appendFrames(log, 1);
      await clock.advance(1);
      if (steps <= step) break;
      bench.onOperation = () => {};
      bench.disk.crash('none');
      expect((await (await bench.start()).open('a')).endOffset, `step ${step}`).toBeLessThanOrEqual(1);
    }
  },
);

it('does not get truncated frames back behind journaled ones, if a kill left the truncation unsynced', async () => {
  const bench = await new Bench().start();
  const log = await bench.open('a');
  await bench.append(log, 5);
  // The process stops for good. `crash('none')` would make the truncation durable.
  bench.onOperation = ({ kind, path }) => {
    if (kind === 'truncate' && path.startsWith(segmentOfA)) bench.onOperation = () => new Promise(() => {});
  };
  log.truncateSuffix(1).catch(() => {});
  await bench.clock.advance(1);
  bench.onOperation = () => {};
  await bench.append(await (await bench.start()).open('a'));
  bench.disk.crash('unsynced');
  expect(await bench.offsets(await (await bench.start()).open('a'))).toEqual([0, 1]);
});

it('gets the space of a failed log back when that is destroyed', async () => {
  const bench = await new Bench().start();
  const [failing, other] = [await bench.open('a'), await bench.open('other')];
  await bench.append(failing);
  bench.disk.failNext({ operation: 'sync', code: 'DISK_IO', pathIncludes: segmentOfA });
  const usesJournal = async (): Promise<boolean> => {
    bench.operations.length = 0;
    await bench.append(other);
    return bench.operations.some(({ kind, path }) => kind === 'write' && path.startsWith(journalDirectory));
  };
  while (await usesJournal());
  expect(bench.logger.lines.filter(({ message }) => message.startsWith('the journal keeps'))).toMatchObject([
    { level: 'warn', fields: { log: '/data/logs/a' } },
  ]);
  await bench.clock.until(failing.destroy());
  expect(await usesJournal()).toBe(true);
});
