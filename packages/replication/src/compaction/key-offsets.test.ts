import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { KeyOffsets } from './key-offsets.ts';

describe('the latest offset of each key', () => {
  it('is what a map says (property)', async () => {
    const key = fc.oneof(
      fc.uint8Array({ maxLength: 3 }),
      fc.integer({ min: 5000, max: 5005 }).map((length) => new Uint8Array(length).fill(length)),
    );
    const property = fc.property(fc.array(key, { maxLength: 100 }), fc.array(key), (noted, asked) => {
      const keys = new KeyOffsets({ memoryBytes: 64 * 1024 * 1024, expectedKeys: noted.length });
      const map = new Map<string, number>();
      for (const [offset, bytes] of noted.entries()) {
        // It lies anywhere in what it came in.
        const around = Uint8Array.from([9, ...bytes, 9]);
        expect(keys.put(around, 1, bytes.length, offset)).toBe(true);
        map.set(String(bytes), offset);
      }
      expect(keys.size).toBe(map.size);
      for (const bytes of [...noted, ...asked]) {
        expect(keys.latest(bytes, 0, bytes.length)).toBe(map.get(String(bytes)) ?? -1);
      }
    });
    await fc.assert(property, { numRuns: 100 });
  });

  it('takes no more keys than there is memory for, and one at least', () => {
    const keyOf = (index: number): Uint8Array => new TextEncoder().encode(`key-${index}`);
    const put = (keys: KeyOffsets, index: number): boolean => keys.put(keyOf(index), 0, keyOf(index).length, index);
    const tiny = new KeyOffsets({ memoryBytes: 1, expectedKeys: 1000 });
    expect([put(tiny, 0), put(tiny, 0)]).toEqual([true, true]);
    const small = new KeyOffsets({ memoryBytes: 1024 * 1024, expectedKeys: 1_000_000 });
    let count = 0;
    while (put(small, count)) count++;
    expect(count).toBeGreaterThan(10_000);
    expect(small.heldBytes).toBeLessThanOrEqual(1024 * 1024);
    // Those that it has may still move on.
    expect(small.put(keyOf(0), 0, keyOf(0).length, 1_000_000)).toBe(true);
    expect(small.latest(keyOf(0), 0, keyOf(0).length)).toBe(1_000_000);
  });
});
