import { expect, it } from 'vitest';
import { oldGenerationBytes } from './heap-limit.ts';

const mebibyte = 1024 * 1024;

it.each([
  ['', undefined, 320],
  ['--max-old-space-size=128', undefined, 128],
  ['--max-old-space-size=64 --max_old_space_size="128"', undefined, 128],
  ['--max-old-space-size-percentage 10 --max-old-space-size=128', undefined, 100],
  ['--max-semi-space-size=16', undefined, 272],
  ['--max-old-space-size=4096', undefined, 320],
  ['', 200, 200],
])('with the flags "%s" and a worker limit of %s, the old generation has %i MiB', (flags, workerOldMiB, expected) => {
  const heap = { limitBytes: 320 * mebibyte, memoryBytes: 1000 * mebibyte, flags, workerOldMiB };
  expect(oldGenerationBytes(heap)).toBe(expected * mebibyte);
});
