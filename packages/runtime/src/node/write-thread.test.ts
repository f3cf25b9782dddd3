import fs, { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { createNodeDisk } from './node-disk.ts';

const folder = mkdtempSync(join(tmpdir(), 'write-thread-'));
const disk = createNodeDisk();
const poolWrites = vi.spyOn(fs, 'writev');
syncBuiltinESMExports();

/** Makes writes of one byte at once. @returns how many of them went to the pool */
async function writeBytes(name: string, count: number): Promise<number> {
  const file = await disk.open(join(folder, name), 'write');
  poolWrites.mockClear();
  await Promise.all(Array.from({ length: count }, (_, at) => file.write([Uint8Array.of(at)], at)));
  await file.close();
  return poolWrites.mock.calls.length;
}

beforeAll(() => vi.waitUntil(async () => (await writeBytes('start', 10)) < 10, { timeout: 60_000 }), 60_000);

afterAll(() => {
  poolWrites.mockRestore();
  syncBuiltinESMExports();
  rmSync(folder, { recursive: true });
});

it.each([
  { count: 3000, sizeBytes: 10 },
  { count: 200, sizeBytes: 16_384 },
])('makes $count writes of $sizeBytes bytes in several batches, and two by the pool', async ({ count, sizeBytes }) => {
  const paths = ['one', 'other'].map((name) => join(folder, `${name}-${count}`));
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

it('reports the error of one write in a batch, and completes the others', async () => {
  writeFileSync(join(folder, 'read-only'), '');
  const refusing = await disk.open(join(folder, 'read-only'), 'read');
  const file = await disk.open(join(folder, 'accepting'), 'write');
  const writes = [file, file, file, refusing, file].map((each, at) => each.write([Uint8Array.of(1)], at));
  const outcomes = await Promise.all(writes.map((write) => write.catch(({ code }) => code)));
  expect(outcomes).toEqual([undefined, undefined, undefined, 'DISK_CLOSED', undefined]);
  await Promise.all([refusing.close(), file.close()]);
  expect([...readFileSync(join(folder, 'accepting'))]).toEqual([1, 1, 1, 0, 1]);
});

it('lists a batched write as pending, and closes its file after it', async () => {
  const [other, file] = [
    await disk.open(join(folder, 'other'), 'write'),
    await disk.open(join(folder, 'closed'), 'write'),
  ];
  const answered = disk.activity?.writes.answered ?? 0;
  const writes = [other, other, file].map((each) => each.write([Uint8Array.of(7)], 0));
  await file.close();
  expect([...readFileSync(join(folder, 'closed'))]).toEqual([7]);
  await Promise.all(writes);
  await other.close();
  expect(disk.activity?.writes.answered).toBe(answered + 3);
});
