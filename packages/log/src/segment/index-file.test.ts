import { crc32c } from '@streambus/runtime/crc32c';
import { expect, it } from 'vitest';
import { writeUint32 } from '../frames/big-endian.ts';
import { decodeIndexFiles, encodeIndexBlocks } from './index-file.ts';
import { SparseIndex } from './sparse-index.ts';

it.each([
  ['SBIX', true],
  ['SBIY', false],
])('an index block with the magic %s and a valid checksum is decoded: %s', (magic, isDecoded) => {
  const { offsets, times } = encodeIndexBlocks(new SparseIndex());
  offsets.set(Buffer.from(magic));
  writeUint32(offsets, 8, crc32c(offsets.subarray(0, 8)));
  expect(decodeIndexFiles({ offsets, times }) !== undefined).toBe(isDecoded);
});
