// Vitest lists each index of a buffer as a key, which takes a second for a megabyte. Buffers that differ are still left to it.
import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';

const added = Symbol.for('streambus.equalBytes');

// A setup file runs before each test file, and testers last as long as the worker.
if (!(added in expect)) {
  Object.assign(expect, { [added]: true });
  expect.addEqualityTesters([(a, b) => (a instanceof Uint8Array && isDeepStrictEqual(a, b)) || undefined]);
}
