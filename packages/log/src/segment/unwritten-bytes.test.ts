import { readWholeFile } from '@streambus/runtime';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { expect, it, vi } from 'vitest';
import { UnwrittenBytes } from './unwritten-bytes.ts';

const content = Uint8Array.of(1, 2, 3, 4, 5, 6, 7, 8);

/** The file has three bytes, and the next three are delayed. */
async function delayed() {
  const disk = createMemoryDisk();
  const file = await disk.open('/segment', 'write');
  await file.write([content.subarray(0, 3)], 0);
  const unwritten = new UnwrittenBytes(6);
  unwritten.add(2, [content.subarray(2, 4), content.subarray(4, 6)]);
  unwritten.markWritten(3);
  return { disk, file, unwritten };
}

it.each([
  [9, 7, 8, true],
  [9, 8, 8, false],
  [8, 1, 8, false],
  [16, 1, 8, false],
  [1, 1, 8, false],
  [9, 1, 0, false],
])('at position %i, %i bytes fit into the last block of %i: %s', (position, sizeBytes, blockBytes, fits) => {
  expect(UnwrittenBytes.fits(position, sizeBytes, blockBytes)).toBe(fits);
});

it('reads every range as if the file had the bytes, and does not hide a file that is too short', async () => {
  const { file, unwritten } = await delayed();
  for (let from = 0; from < 7; from++) {
    for (let to = from + 1; to < 8; to++) {
      const target = new Uint8Array(to - from);
      const length = await unwritten.read(file, target, from);
      expect([length, ...target.subarray(0, length)]).toEqual([
        Math.min(to, 6) - from,
        ...content.subarray(from, Math.min(to, 6)),
      ]);
    }
  }
  await file.truncate(2);
  expect(await unwritten.read(file, new Uint8Array(6), 0)).toBe(2);
});

it.each([false, true])('keeps bytes that are added during a write (overtaken by another: %s)', async (isOvertaken) => {
  const { disk, file, unwritten } = await delayed();
  const writing = unwritten.writeTo(file);
  if (isOvertaken) unwritten.markWritten(7);
  const position = isOvertaken ? 7 : 6;
  unwritten.add(position, [Uint8Array.of(9, 9)]);
  await writing;
  expect([...(await readWholeFile(disk, '/segment'))]).toEqual([1, 2, 3, 4, 5, 6]);
  expect([unwritten.position, ...unwritten.bytes]).toEqual([position, 9, 9]);
});

it('keeps its bytes when space is reserved, accepts only what fits, and returns the space once', async () => {
  const { unwritten } = await delayed();
  const giveBack = vi.fn();
  unwritten.reserve(10, giveBack);
  expect([...unwritten.bytes]).toEqual([4, 5, 6]);
  expect([unwritten.expect(6, 6), unwritten.expect(6, 7)]).toEqual([true, false]);
  unwritten.markWritten(6);
  expect([unwritten.expect(6, 10), unwritten.expect(6, 11)]).toEqual([true, false]);
  unwritten.release();
  unwritten.release();
  expect([unwritten.isReserved, giveBack.mock.calls.length]).toEqual([false, 1]);
});
