import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { tableCrc32c } from '../tools/table-crc32c.ts';
import { crc32c, nativeCrc32c } from './crc32c.ts';

it('uses the native library where it is installed', () => {
  expect(crc32c).toBe(nativeCrc32c);
});

it('continues a checksum in JavaScript as the native library does', async () => {
  const piece = fc.uint8Array({ maxLength: 600, size: 'max' });
  const property = fc.property(piece, piece, (first, second) => {
    const continued = tableCrc32c(second, 0, second.length, tableCrc32c(first, 0, first.length));
    expect(continued).toBe(crc32c(second, crc32c(first)));
  });
  await fc.assert(property);
});
