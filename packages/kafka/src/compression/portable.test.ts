import { isFull } from '@streambus/runtime/seeds';
import * as fc from 'fast-check';
import { compressFrameSync, decompressFrameSync } from 'lz4-napi';
import { compressSync, uncompressSync } from 'snappy';
import { describe, expect, it } from 'vitest';
import { KafkaError } from '../errors/kafka-error.ts';
import { lz4DecompressedBytes } from './lz4-size.ts';
import { compressLz4Frame, decompressLz4Frame } from './portable-lz4.ts';
import { portableSnappy } from './portable-snappy.ts';
import { blockDecompressedBytes } from './snappy-framing.ts';

const maxBytes = 1_000_000;

/** Literals, runs and repetitions of all lengths, some of them across blocks. */
const contents = fc
  .array(fc.tuple(fc.uint8Array({ maxLength: 400, size: 'max' }), fc.constantFrom(1, 1, 2, 9, 300)), { maxLength: 6 })
  .map((parts) => Buffer.concat(parts.flatMap(([bytes, times]) => Array.from({ length: times }, () => bytes))));

const codecs = [
  {
    name: 'snappy',
    compress: portableSnappy.compress,
    decompress: (bytes: Buffer) => portableSnappy.decompress(bytes),
    sizeOf: blockDecompressedBytes,
    nativeCompress: (bytes: Buffer) => compressSync(bytes),
    nativeDecompress: (bytes: Buffer) => uncompressSync(bytes, { asBuffer: true }) as Buffer,
  },
  {
    name: 'lz4',
    compress: compressLz4Frame,
    decompress: (bytes: Buffer) => decompressLz4Frame(bytes, lz4DecompressedBytes(bytes, maxBytes)),
    sizeOf: (bytes: Buffer) => lz4DecompressedBytes(bytes, maxBytes),
    nativeCompress: (bytes: Buffer) =>
      compressFrameSync(bytes, { contentChecksum: bytes.length % 2 === 0, blockChecksums: bytes.length % 3 === 0 }),
    nativeDecompress: (bytes: Buffer) => decompressFrameSync(bytes),
  },
];

describe.each(codecs)('$name in JavaScript', ({ compress, decompress, sizeOf, nativeCompress, nativeDecompress }) => {
  it('writes what the native library reads, and reads what it writes', async () => {
    const property = fc.property(contents, (bytes) => {
      expect(bytes.equals(nativeDecompress(Buffer.from(compress(bytes))))).toBe(true);
      expect(bytes.equals(decompress(nativeCompress(bytes)))).toBe(true);
    });
    await fc.assert(property, { numRuns: isFull() ? 200 : 40 });
  });

  it('compresses repetitions', () => {
    expect(compress(Buffer.from('{"status":"paid"}'.repeat(10_000))).length).toBeLessThan(10_000);
  });

  it('refuses damaged input, or reads it as the native library does', async () => {
    const property = fc.property(contents, fc.nat(), fc.nat(255), fc.boolean(), (bytes, place, value, isCut) => {
      const whole = nativeCompress(bytes);
      const damaged = isCut ? whole.subarray(0, place % whole.length) : whole;
      if (!isCut) damaged[place % whole.length] = value;
      let read: Uint8Array;
      try {
        if (sizeOf(damaged) > maxBytes) return;
        read = decompress(damaged);
      } catch (thrown) {
        expect(thrown).toBeInstanceOf(KafkaError);
        return;
      }
      expect(nativeDecompress(damaged).equals(read)).toBe(true);
    });
    await fc.assert(property, { numRuns: isFull() ? 1000 : 200 });
  });
});

it('reads an LZ4 frame whose second block refers to the first', () => {
  const header = [0x04, 0x22, 0x4d, 0x18, 0x40, 0x40, 0xc0];
  const blocks = [
    ...[4, 0, 0, 0x80, ...Buffer.from('abcd')],
    ...[9, 0, 0, 0, 0x04, 4, 0, 0x50, ...Buffer.from('vwxyz')],
  ];
  const frame = Buffer.from([...header, ...blocks, 0, 0, 0, 0]);
  expect(decompressLz4Frame(frame, lz4DecompressedBytes(frame, maxBytes))).toEqual(Buffer.from('abcdabcdabcdvwxyz'));
});
