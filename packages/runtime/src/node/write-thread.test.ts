import fs, { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import type { DiskFile } from '../ports/disk.ts';
import { createNodeDisk } from './node-disk.ts';
import { maxBatchBytes } from './write-thread.ts';

const directory = mkdtempSync(join(tmpdir(), 'write-thread-'));
const disk = createNodeDisk();
const poolWrites = vi.fn();
const spies = (['write', 'writev'] as const).map((name) => {
  const real = fs[name];
  return vi.spyOn(fs, name).mockImplementation((...parameters: unknown[]) => {
    poolWrites();
    Reflect.apply(real, fs, parameters);
  });
});
syncBuiltinESMExports();

/** Makes writes of one byte at once. @returns how many of them went to the pool */
async function writeBytes(name: string, count: number): Promise<number> {
  const file = await disk.open(join(directory, name), 'write');
  poolWrites.mockClear();
  await Promise.all(Array.from({ length: count }, (_, at) => file.write([Uint8Array.of(at)], at)));
  await file.close();
  return poolWrites.mock.calls.length;
}

beforeAll(() => vi.waitUntil(async () => (await writeBytes('start', 10)) < 10, { timeout: 20_000 }));

afterAll(() => {
  for (const spy of spies) spy.mockRestore();
  syncBuiltinESMExports();
  rmSync(directory, { recursive: true });
});

it.each([
  { count: 10_000, sizeBytes: 10 },
  { count: 200, sizeBytes: 16_384 },
])('makes $count writes of $sizeBytes bytes in several batches, and two by the pool', async ({ count, sizeBytes }) => {
  const paths = ['one', 'other'].map((name) => join(directory, `${name}-${count}`));
  const files = await Promise.all(paths.map((path) => disk.open(path, 'write')));
  const contents = paths.map((_, file) => Buffer.alloc((count / 2) * sizeBytes).map((_, at) => (at + file) % 251));
  poolWrites.mockClear();
  const writes = Array.from({ length: count }, (_, index) => {
    const at = Math.floor(index / 2) * sizeBytes;
    const bytes = (contents[index % 2] as Uint8Array).subarray(at, at + sizeBytes);
    return files[index % 2]?.write([bytes.subarray(0, 3), bytes.subarray(3)], at);
  });
  await Promise.all(writes);
  await Promise.all(files.map((file) => file.close()));
  expect(poolWrites).toHaveBeenCalledTimes(2);
  expect(paths.map((path, file) => readFileSync(path).equals(contents[file] as Uint8Array))).toEqual([true, true]);
});

it('keeps new files, such as the objects in a backup directory, off the thread that writes the journal', async () => {
  const file = await disk.open(join(directory, 'object'), 'create');
  poolWrites.mockClear();
  await Promise.all(Array.from({ length: 10 }, (_, at) => file.write([Uint8Array.of(at)], at)));
  await file.close();
  expect(poolWrites).toHaveBeenCalledTimes(10);
});

it('reports the error of one write in a batch, and completes the others', async () => {
  writeFileSync(join(directory, 'read-only'), '');
  const refusing = await disk.open(join(directory, 'read-only'), 'read');
  const file = await disk.open(join(directory, 'accepting'), 'write');
  const writes = [file, file, file, refusing, file].map((each, at) => each.write([Uint8Array.of(1)], at));
  const outcomes = await Promise.all(writes.map((write) => write.catch(({ code }) => code)));
  expect(outcomes).toEqual([undefined, undefined, undefined, 'DISK_CLOSED', undefined]);
  await Promise.all([refusing.close(), file.close()]);
  expect([...readFileSync(join(directory, 'accepting'))]).toEqual([1, 1, 1, 0, 1]);
});

it('lists a batched write as pending, and closes its file after it', async () => {
  const [other, file] = [
    await disk.open(join(directory, 'other'), 'write'),
    await disk.open(join(directory, 'closed'), 'write'),
  ];
  const answered = disk.activity?.writes.answered ?? 0;
  const writes = [other, other, file].map((each) => each.write([Uint8Array.of(7)], 0));
  await file.close();
  expect([...readFileSync(join(directory, 'closed'))]).toEqual([7]);
  await Promise.all(writes);
  await other.close();
  expect(disk.activity?.writes.answered).toBe(answered + 3);
});

it('counts as syncs only the calls that need the device', async () => {
  const syncs = (): number => disk.activity?.syncs?.answered ?? 0;
  const before = syncs();
  const file = await disk.open(join(directory, 'buffered'), 'write');
  const durable = await disk.open(join(directory, 'synced'), 'durable');
  const write = { file, chunks: [Uint8Array.of(1)], position: 0 };
  await file.write(write.chunks, 0);
  await disk.writeInOrder?.([write, write]);
  expect(syncs()).toBe(before);
  await file.sync();
  await durable.write(write.chunks, 0);
  await disk.syncDirectory(directory);
  expect(syncs()).toBe(before + 3);
  const result = await disk.writeInOrder?.([write, { ...write, file: durable }]);
  // Without O_DSYNC, the durable write is left to the caller.
  expect(syncs()).toBe(before + (result?.completed === 2 ? 4 : 3));
  await Promise.all([file.close(), durable.close()]);
});

it('makes ordered writes without the pool, and none after one that fails', async () => {
  writeFileSync(join(directory, 'refusing'), '');
  const refusing = await disk.open(join(directory, 'refusing'), 'read');
  const cached = await disk.open(join(directory, 'cached'), 'write');
  const other = await disk.open(join(directory, 'later'), 'write');
  const inOrder = (files: DiskFile[], byte: number) =>
    disk.writeInOrder?.(files.map((file, position) => ({ file, chunks: [Uint8Array.of(byte)], position })));
  poolWrites.mockClear();
  const sequences = [inOrder([cached, cached, cached], 1), inOrder([cached, refusing, cached], 2), inOrder([other], 3)];
  await Promise.all([refusing.close(), cached.close(), other.close()]);
  expect(await Promise.all(sequences)).toEqual([
    { completed: 3 },
    { completed: 1, failure: expect.objectContaining({ code: 'DISK_CLOSED' }) },
    { completed: 1 },
  ]);
  expect([...readFileSync(join(directory, 'cached')), ...readFileSync(join(directory, 'later'))]).toEqual([2, 1, 1, 3]);
  expect(await inOrder([cached, other], 4)).toEqual({ completed: 0 });
  expect(poolWrites).not.toHaveBeenCalled();
});

it('announces the last of several ordered writes only if the others are complete', async () => {
  writeFileSync(join(directory, 'not-writable'), '');
  const refusing = await disk.open(join(directory, 'not-writable'), 'read');
  const file = await disk.open(join(directory, 'announced'), 'write');
  const announced: string[] = [];
  const inOrder = (name: string, files: DiskFile[], sizeBytes = 1) =>
    disk.writeInOrder?.(
      files.map((each) => ({ file: each, chunks: [new Uint8Array(sizeBytes)], position: 0 })),
      () => announced.push(name),
    );
  await Promise.all([
    inOrder('complete', [file, file]),
    inOrder('first fails', [refusing, file, file]),
    inOrder('last fails', [file, refusing]),
    inOrder('too large', [file, file, file, file], maxBatchBytes / 2),
  ]);
  expect(announced).toEqual(['complete', 'last fails']);
  await Promise.all([refusing.close(), file.close()]);
});

it('leaves ordered writes beyond the size of its memory to the caller', async () => {
  const file = await disk.open(join(directory, 'large'), 'write');
  const chunks = [new Uint8Array(maxBatchBytes / 2)];
  const result = await disk.writeInOrder?.(
    [0, 1, 2].map((at) => ({ file, chunks, position: (at * maxBatchBytes) / 2 })),
  );
  expect([result, await file.size()]).toEqual([{ completed: 2 }, maxBatchBytes]);
  await file.close();
});
