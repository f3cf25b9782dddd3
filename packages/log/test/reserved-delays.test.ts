import type { Log } from '@streambus/log';
import { describe, expect, it } from 'vitest';
import { Bench, journalDirectory } from './support/journal-bench.ts';

const blockBytes = 256;
/** What one log takes of the budget. */
const shareBytes = 16 * blockBytes;
const delayMs = 1000;

const upTo = (end: number): number[] => Array.from({ length: end }, (_, offset) => offset);
const segmentOf = ({ directory }: Log): string => `${directory}/00000000000000000000.log`;

describe.each([false, true])(
  'writes that are delayed with reserved space, wantsUnsyncedFrames %s',
  (wantsUnsyncedFrames) => {
    async function start(shares = 2, fileBytes = 2 ** 22): Promise<{ bench: Bench; a: Log; b: Log }> {
      const options = { segmentWriteDelayMs: delayMs, reservedBytes: shares * shareBytes, fileBytes };
      const bench = await Object.assign(new Bench(1000, blockBytes), options, { wantsUnsyncedFrames }).start();
      const [a, b] = [await bench.open('a', { tailCacheBytes: 0 }), await bench.open('b', { tailCacheBytes: 0 })];
      // The first write fills the first block, and with the second one the log finds out which disk it is on.
      for (const log of [a, a, b, b]) await bench.append(log, 1, 300);
      bench.operations.length = 0;
      return { bench, a, b };
    }

    async function fill(bench: Bench, ...logs: Log[]): Promise<void> {
      for (const log of logs) for (let frame = 0; frame < 5; frame++) await bench.append(log, 1, 300);
    }

    function missingBytes(bench: Bench, ...logs: Log[]): Promise<number[]> {
      return Promise.all(
        logs.map(async (log) => log.sizeBytes - ((await bench.disk.stat(segmentOf(log)))?.sizeBytes ?? 0)),
      );
    }

    async function delaying(bench: Bench, ...logs: Log[]): Promise<boolean[]> {
      return (await missingBytes(bench, ...logs)).map((bytes) => bytes > blockBytes);
    }

    /** Fills the disk. The owner then frees its reserved space, for delayed writes only. */
    function fillDisk(bench: Bench, reserveBytes = bench.reservedBytes): void {
      let capacityBytes = bench.disk.usedBytes;
      const maxBytes = capacityBytes + reserveBytes;
      bench.disk.setCapacity(capacityBytes);
      bench.makeRoom = async (isReserved) => {
        bench.reservedBytes = 0;
        if (!isReserved || capacityBytes === maxBytes) return false;
        capacityBytes += blockBytes;
        bench.disk.setCapacity(capacityBytes);
        return true;
      };
    }

    async function offsetsAfterCrash(bench: Bench, loss: 'none' | 'unsynced' | 'torn'): Promise<number[]> {
      bench.disk.crash(loss);
      return bench.offsets(await (await bench.start()).open('a'));
    }

    it('take one call per share, and can be read meanwhile', async () => {
      const { bench, a } = await start();
      for (let frame = 0; frame < 60; frame++) {
        await bench.append(a, 1, 300);
        expect(await bench.offsets(a)).toEqual(upTo(a.endOffset));
      }
      expect(bench.operations.filter(({ kind, path }) => kind === 'write' && path === segmentOf(a))).toHaveLength(4);
    });

    it.each(['none', 'unsynced', 'torn'] as const)('survive a crash that loses %s', async (loss) => {
      const { bench, a } = await start();
      await fill(bench, a);
      expect(await delaying(bench, a)).toEqual([true]);
      expect(await offsetsAfterCrash(bench, loss)).toEqual(upTo(7));
    });

    it('are synced before the journal reuses their entries', async () => {
      const { bench, a, b } = await start(2, 2 ** 17);
      await fill(bench, a);
      // Each group takes one of the 32 blocks of a file.
      for (let group = 0; group < 70; group++) await bench.append(b);
      expect(await offsetsAfterCrash(bench, 'unsynced')).toEqual(upTo(7));
    });

    it.each<[string, (bench: Bench, log: Log) => Promise<unknown>]>([
      ['the delay', (bench) => bench.clock.advance(delayMs)],
      ['a truncation', (bench, log) => bench.clock.until(log.truncateSuffix(3))],
      ['a reset', (bench, log) => bench.clock.until(log.reset(100))],
      ['closing', (bench, log) => bench.clock.until(log.close())],
      ['destroying', (bench, log) => bench.clock.until(log.destroy())],
    ])('share one budget, which is free again after %s', async (_, act) => {
      const { bench, a, b } = await start(1);
      await fill(bench, a, b);
      expect(await delaying(bench, a, b)).toEqual([true, false]);
      await act(bench, a);
      await fill(bench, b);
      expect(await delaying(bench, b)).toEqual([true]);
    });

    it('end when the reserved space is withdrawn', async () => {
      const { bench, a } = await start();
      await fill(bench, a);
      bench.reservedBytes = 0;
      await fill(bench, a, a, a);
      expect(await delaying(bench, a)).toEqual([false]);
      expect(await bench.offsets(a)).toEqual(upTo(22));
    });

    it('of all logs use the reserved space as soon as one write finds the disk full', async () => {
      const { bench, a, b } = await start();
      await fill(bench, a, b);
      fillDisk(bench);
      await expect(bench.append(a, 1, 2000)).rejects.toMatchObject({ code: 'LOG_FULL' });
      await bench.clock.settle();
      expect([a.failure, b.failure, await missingBytes(bench, a, b)]).toEqual([undefined, undefined, [0, 0]]);
      expect(await offsetsAfterCrash(bench, 'unsynced')).toEqual(upTo(7));
    });

    it('use the reserved space if the journal cannot take them', async () => {
      const { bench, a } = await start();
      await fill(bench, a);
      fillDisk(bench);
      bench.disk.failNext({ operation: 'write', code: 'DISK_FULL', pathIncludes: journalDirectory });
      await bench.append(a, 1, 300);
      expect(await offsetsAfterCrash(bench, 'unsynced')).toEqual(upTo(8));
    });

    it('stay in the journal if another program has taken the reserved space', async () => {
      const { bench, a } = await start();
      await fill(bench, a);
      fillDisk(bench, 0);
      await expect(bench.append(a, 1, 2000)).rejects.toMatchObject({ code: 'LOG_FAILED' });
      await bench.clock.until(a.close());
      await bench.clock.until(bench.journal.close());
      bench.disk.setCapacity(2 ** 30);
      expect(await offsetsAfterCrash(bench, 'unsynced')).toEqual(upTo(7));
    });
  },
);
