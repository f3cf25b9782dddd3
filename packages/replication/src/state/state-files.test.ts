import { type Disk, delay, silentLogger } from '@streambus/runtime';
import { createManualClock, createMemoryDisk, type MemoryDisk } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { AbortedTransactions } from './aborted-transactions.ts';
import { StateFiles } from './state-files.ts';

const directory = '/data/orders/0';
const file = `${directory}/aborted-transactions`;

function snapshot(endOffset: number): Parameters<StateFiles['save']>[0] {
  return { endOffset, highWatermark: endOffset, epochs: [], producers: [] };
}

/** Adds transactions of ten offsets up to an offset. */
function abortUpTo(aborted: AbortedTransactions, endOffset: number): void {
  for (let at = aborted.lastOffset + 1; at < endOffset; at += 10) {
    aborted.add({ producerId: 7, firstOffset: at, lastOffset: at + 9 });
  }
}

async function sizeOf(disk: MemoryDisk): Promise<number> {
  return (await disk.stat(file))?.sizeBytes ?? 0;
}

it('appends only new aborted transactions, however many there are', async () => {
  const disk = createMemoryDisk({ directories: [directory] });
  const files = new StateFiles(disk, directory, silentLogger);
  const aborted = new AbortedTransactions();
  abortUpTo(aborted, 1_000_000);
  await files.save(snapshot(1_000_000), aborted.blocks(), false);
  const before = await sizeOf(disk);
  abortUpTo(aborted, 1_000_100);
  await files.save(snapshot(1_000_100), aborted.blocks(), false);
  expect((await sizeOf(disk)) - before).toBeLessThan(100);
  const loaded = await new StateFiles(disk, directory, silentLogger).load({
    note: undefined,
    startOffset: 0,
    endOffset: 1_000_100,
  });
  expect(loaded?.aborted).toEqual(aborted.blocks());
});

it('keeps the latest aborted transactions in the closing mark, without a write to their file', async () => {
  const disk = createMemoryDisk({ directories: [directory] });
  const files = new StateFiles(disk, directory, silentLogger);
  const aborted = new AbortedTransactions();
  const reopen = async (fileEndOffset: number): Promise<void> => {
    const endOffset = aborted.lastOffset + 1;
    const since = { fileEndOffset, bytesSinceFile: 5 };
    const note = files.encodeClosing({ ...snapshot(endOffset), ...since }, aborted.blocks());
    const loaded = await new StateFiles(disk, directory, silentLogger).load({ note, startOffset: 0, endOffset });
    expect(loaded).toMatchObject({ aborted: aborted.blocks(), ...since });
  };
  abortUpTo(aborted, 5000);
  await reopen(-1);
  expect(await disk.stat(file)).toBeUndefined();
  await files.save(snapshot(5000), aborted.blocks(), false);
  const before = await sizeOf(disk);
  await reopen(5000);
  abortUpTo(aborted, 10_000);
  await reopen(5000);
  expect(await sizeOf(disk)).toBe(before);
});

it('gives the place of deleted transactions back', async () => {
  const disk = createMemoryDisk({ directories: [directory] });
  const files = new StateFiles(disk, directory, silentLogger);
  const aborted = new AbortedTransactions();
  abortUpTo(aborted, 1_000_000);
  await files.save(snapshot(1_000_000), aborted.blocks(), false);
  const before = await sizeOf(disk);
  aborted.trim(900_000);
  await files.save(snapshot(1_000_000), aborted.blocks(), false);
  expect(await sizeOf(disk)).toBeLessThan(before / 5);
  abortUpTo(aborted, 1_100_000);
  await files.save(snapshot(1_100_000), aborted.blocks(), false);
  const log = { note: undefined, startOffset: 900_000, endOffset: 1_100_000 };
  const loaded = await new StateFiles(disk, directory, silentLogger).load(log);
  expect(loaded?.aborted).toEqual(aborted.blocks());
});

it('does not use a snapshot whose aborted transactions are missing', async () => {
  const disk = createMemoryDisk({ directories: [directory] });
  const files = new StateFiles(disk, directory, silentLogger);
  const aborted = new AbortedTransactions();
  abortUpTo(aborted, 100);
  await files.save(snapshot(100), aborted.blocks(), false);
  await disk.remove(file);
  expect(await files.load({ note: undefined, startOffset: 0, endOffset: 100 })).toBeUndefined();
  expect(await files.load({ note: undefined, startOffset: 100, endOffset: 100 })).toMatchObject({ aborted: [] });
});

it('does not use a closing mark whose aborted transactions are missing or damaged', async () => {
  const files = new StateFiles(createMemoryDisk({ directories: [directory] }), directory, silentLogger);
  for (const aborted of [{ lastAbortedOffset: 9 }, { abortedBlocks: ['AAAA'] }]) {
    const note = JSON.stringify({ ...snapshot(10), fileEndOffset: -1, bytesSinceFile: 0, ...aborted });
    expect(await files.load({ note, startOffset: 9, endOffset: 10 })).toBeUndefined();
  }
});

it('has closed the file of aborted transactions before it writes the snapshot, and before a load returns', async () => {
  const clock = createManualClock();
  const disk: Disk = createMemoryDisk({ directories: [directory] });
  const open = disk.open.bind(disk);
  let isOpen = false;
  disk.open = async (path, mode) => {
    expect(isOpen).toBe(false);
    if (path !== file) return open(path, mode);
    isOpen = true;
    const opened = await open(path, mode);
    const close = opened.close.bind(opened);
    opened.close = async () => {
      await delay(clock, 1).then(close);
      isOpen = false;
    };
    return opened;
  };
  const files = new StateFiles(disk, directory, silentLogger);
  const aborted = new AbortedTransactions();
  abortUpTo(aborted, 10);
  await clock.until(files.save(snapshot(10), aborted.blocks(), false));
  await clock.until(files.load({ note: undefined, startOffset: 0, endOffset: 10 }));
  expect(isOpen).toBe(false);
});
