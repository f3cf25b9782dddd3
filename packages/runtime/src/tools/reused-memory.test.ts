import { describe, expect, it } from 'vitest';
import { overwriteReturnedMemory, resetReusedMemory, returnMemory, takeMemory } from './reused-memory.ts';

const mebibyte = 1024 * 1024;

describe('memory that is used again', () => {
  it('is given to the next one who needs about as much', () => {
    const first = takeMemory(mebibyte);
    expect(first).toHaveLength(mebibyte);
    returnMemory([first.subarray(10, 20)]);
    const second = takeMemory(mebibyte - 100_000);
    expect(second.buffer).toBe(first.buffer);
    expect(second).toHaveLength(mebibyte - 100_000);
    returnMemory([second]);
    expect(takeMemory(100_000).buffer).not.toBe(first.buffer);
  });

  it('has one owner, however often it is returned', () => {
    const taken = takeMemory(mebibyte);
    returnMemory([taken, taken.subarray(5)]);
    returnMemory([taken]);
    const owners = [takeMemory(mebibyte), takeMemory(mebibyte), takeMemory(mebibyte)];
    expect(new Set(owners.map(({ buffer }) => buffer)).size).toBe(3);
  });

  it('is not taken from a holder that got it elsewhere', () => {
    const own = new Uint8Array(mebibyte);
    returnMemory([own]);
    const taken = Array.from({ length: 40 }, () => takeMemory(mebibyte).buffer);
    expect(taken).not.toContain(own.buffer);
  });

  it('is overwritten at once if a test looks for those who still use it', () => {
    overwriteReturnedMemory();
    const taken = takeMemory(10).fill(1);
    returnMemory([taken]);
    expect(taken).toEqual(new Uint8Array(10).fill(0xdb));
    resetReusedMemory();
    const later = takeMemory(10).fill(1);
    returnMemory([later]);
    expect(later).toEqual(new Uint8Array(10).fill(1));
    expect(later.buffer.byteLength).toBe(10);
  });
});
