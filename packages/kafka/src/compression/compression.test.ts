import { gzipSync, zstdCompressSync } from 'node:zlib';
import * as fc from 'fast-check';
import { compressSync } from 'snappy';
import { describe, expect, it } from 'vitest';
import { codeOf } from '../../test/code-of.ts';
import { createCompression } from './compression.ts';
import { compressionTypes } from './compression-type.ts';
import { lz4DecompressedBytes } from './lz4-size.ts';

const compression = createCompression();
const real = compressionTypes.filter((type) => type !== 'none');
const zeros = new Uint8Array(300_000);

describe('compression', () => {
  it('is not loaded before it is asked for, and once only', async () => {
    const fresh = createCompression();
    expect(fresh.loaded('lz4')).toBeUndefined();
    const codec = await fresh.load('lz4');
    expect(fresh.loaded('lz4')).toBe(codec);
    expect(await fresh.load('lz4')).toBe(codec);
  });

  it.each(real)('%s gives back what it took', async (type) => {
    const codec = await compression.load(type);
    const property = fc.property(fc.uint8Array({ maxLength: 2000 }), (bytes) => {
      expect(Buffer.compare(codec.decompress(codec.compress(bytes), 4000), bytes)).toBe(0);
    });
    await fc.assert(property, { numRuns: 50 });
    expect(Buffer.compare(codec.decompress(codec.compress(zeros), zeros.length), zeros)).toBe(0);
  });

  it.each(real)('%s refuses to give more than it may, and gives exactly as much', async (type) => {
    const codec = await compression.load(type);
    const bomb = codec.compress(zeros);
    expect(codeOf(() => codec.decompress(bomb, zeros.length - 1))).toBe('KAFKA_BATCH_TOO_LARGE');
    expect(codec.decompress(bomb, zeros.length).length).toBe(zeros.length);
  });

  it.each(real)('%s says so when bytes are not its own', async (type) => {
    const codec = await compression.load(type);
    const whole = codec.compress(Buffer.from('some text, some text, some text, some text'));
    const property = fc.property(fc.uint8Array({ maxLength: 100 }), fc.nat(whole.length - 1), (noise, length) => {
      expect(codeOf(() => codec.decompress(noise, 1000))).toMatch(/^(KAFKA_|nothing)/);
      expect(codeOf(() => codec.decompress(whole.subarray(0, length), 1000))).toMatch(/^(KAFKA_|nothing)/);
      expect(codeOf(() => codec.decompress(Buffer.concat([whole.subarray(0, length), noise]), 1000))).toMatch(
        /^(KAFKA_|nothing)/,
      );
    });
    await fc.assert(property, { numRuns: 60 });
    expect(codeOf(() => codec.decompress(Buffer.from('this is no compressed text'), 1000))).toBe(
      'KAFKA_COMPRESSION_FAILED',
    );
  });

  it('snappy reads the framing of snappy-java as well as one bare block', async () => {
    const codec = await compression.load('snappy');
    const text = Buffer.from('a bare block');
    expect(codec.compress(text).subarray(0, 8)).toEqual(Buffer.from('\x82SNAPPY\0', 'latin1'));
    expect(Buffer.from(codec.decompress(compressSync(text), 1000)).toString()).toBe('a bare block');
  });

  it('zstd reads a frame that does not say its size', async () => {
    const codec = await compression.load('zstd');
    const text = Buffer.from('streamed '.repeat(1000));
    const streamed = zstdCompressSync(text, { params: { 200: 0 } });
    expect(Buffer.from(codec.decompress(streamed, text.length)).equals(text)).toBe(true);
  });

  it.each([
    ['zstd', (bytes: Buffer) => zstdCompressSync(bytes, { params: { 200: 0 } })],
    ['gzip', (bytes: Buffer) => Buffer.concat([gzipSync(bytes.subarray(9999)), gzipSync(bytes.subarray(0, 9999))])],
  ] as const)('%s writes a large result of unknown size into one buffer, within the limit', async (type, compress) => {
    const codec = await compression.load(type);
    const text = Buffer.alloc(17_000_000, 'x');
    const compressed = compress(text);
    const result = codec.decompress(compressed, 20_000_000);
    expect(text.equals(result)).toBe(true);
    // A result that was assembled from pieces has a buffer of its exact size.
    expect(result.buffer.byteLength).toBeGreaterThan(text.length);
    expect(codeOf(() => codec.decompress(compressed, text.length - 1))).toBe('KAFKA_BATCH_TOO_LARGE');
  });

  it('lz4 is the frame format with independent blocks, and its size is known without decompressing', async () => {
    const codec = await compression.load('lz4');
    const property = fc.property(
      fc.uint8Array({ maxLength: 500 }),
      fc.integer({ min: 1, max: 400 }),
      (bytes, times) => {
        const text = Buffer.concat(Array.from({ length: times }, () => bytes));
        const frame = codec.compress(text);
        expect([...frame.subarray(0, 4)]).toEqual([0x04, 0x22, 0x4d, 0x18]);
        expect((frame[4] ?? 0) & 0x20).toBe(0x20);
        expect(lz4DecompressedBytes(frame, Number.MAX_SAFE_INTEGER)).toBe(text.length);
      },
    );
    await fc.assert(property, { numRuns: 60 });
  });
});
