import { describe, expect, it } from 'vitest';
import { BlockPool, sharedBlockBytes } from '../resources/block-pool.ts';
import { TailMemory } from './tail-memory.ts';

const bytes = (length: number, first: number): Uint8Array =>
  Buffer.alloc(
    length,
    Uint8Array.from({ length: 251 }, (_, index) => (index + first) % 251),
  );

const joined = (chunks: readonly Uint8Array[]): Buffer => Buffer.concat(chunks);

describe('the memory of the end of a log', () => {
  it('takes for one frame no more than its size, also after a busy time', () => {
    const memory = new TailMemory(new BlockPool());
    for (let frame = 0; frame < 2000; frame++) memory.store([bytes(100, frame)], 100);
    memory.releaseBefore(memory.end);
    const chunks = memory.store([bytes(100, 1)], 100);
    expect(chunks.map(({ buffer }) => buffer.byteLength)).toEqual([100]);
  });

  it('keeps frames of any size as they were, while others are released', () => {
    const memory = new TailMemory(new BlockPool());
    const kept = Array.from({ length: 100 }, (_, index) => {
      const source = [bytes(7, index), bytes((index * 7919) % 200_000, index)];
      const sizeBytes = source.reduce((sum, { length }) => sum + length, 0);
      const stored = memory.store(source, sizeBytes);
      memory.store([bytes(90_000, index + 1)], 90_000);
      memory.releaseFrom(memory.end - 90_000);
      return { source, stored };
    });
    for (const { source, stored } of kept) expect(joined(stored).equals(joined(source))).toBe(true);
  });

  it.each([
    ['a busy log', false],
    ['a log that is idle between them', true],
  ])('uses the blocks of released frames again for %s', (_, isIdleBetween) => {
    const memory = new TailMemory(new BlockPool());
    const used = new Set<ArrayBufferLike>();
    const sizeBytes = 5 * sharedBlockBytes;
    for (let frame = 0; frame < 20; frame++) {
      for (const { buffer } of memory.store([bytes(sizeBytes, frame)], sizeBytes)) used.add(buffer);
      memory.releaseBefore(isIdleBetween ? memory.end : memory.end - 1);
    }
    expect(used.size).toBeLessThanOrEqual(7);
  });
});
