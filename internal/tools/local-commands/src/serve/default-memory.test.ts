import { totalmem } from 'node:os';
import { afterEach, expect, it, vi } from 'vitest';
import { defaultMemoryBytes } from './default-memory.ts';

const mebibyte = 2 ** 20;
afterEach(() => vi.restoreAllMocks());

it.each([
  ['the amount of the unit for each process', '0.125', 2 ** 64, 256 * mebibyte],
  ['at most that of the machine', '1000000', 0, totalmem()],
  ['a limit that an operator has added', '0.125', 512 * mebibyte, 512 * mebibyte],
  ['that of the machine outside the unit', undefined, 0, totalmem()],
])('the default memory is %s', (_, gibibytes, constraint, expected) => {
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(constraint);
  expect(defaultMemoryBytes({ BROKER_MEMORY_GIB: gibibytes }, () => 2)).toBe(expected);
});
