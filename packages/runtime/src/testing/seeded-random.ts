import { assert } from '../base/assert.ts';
import type { Random } from '../ports/random.ts';

/** Deterministic random numbers: a seed gives the same sequence on every machine. */
export interface SeededRandom extends Random {
  /** The seed, to be included in the message of a failing test. */
  readonly seed: number;
  /** Creates an independent generator, so that the use of one does not change the sequence of another. */
  fork(): SeededRandom;
}

/**
 * Creates a generator (xoshiro128** with its state initialized by splitmix32; both by Blackman, Vigna and Steele). It
 * uses only integers, so that no rounding differs between machines. Not for secrets.
 *
 * @param seed - an integer from 0 to 2^53-1
 */
export function createSeededRandom(seed: number): SeededRandom {
  assert(Number.isSafeInteger(seed) && seed >= 0, () => `seed is ${seed}; it must be an integer from 0 to 2^53-1`);
  return new Xoshiro128(seed);
}

class Xoshiro128 implements SeededRandom {
  readonly seed: number;
  readonly #state = new Uint32Array(4);

  constructor(seed: number) {
    this.seed = seed;
    // Mixes both halves, so that seeds above 2^32 differ from their lower halves.
    let mixed = splitmix32(Math.floor(seed / 2 ** 32)) ^ seed;
    for (let index = 0; index < 4; index++) {
      mixed = (mixed + 0x9e3779b9) | 0;
      this.#state[index] = splitmix32(mixed);
    }
  }

  uint32(): number {
    const state = this.#state;
    // An array pattern would create an iterator for each number.
    const { 0: a = 0, 1: b = 0, 2: c = 0, 3: d = 0 } = state;
    const result = Math.imul(rotateLeft(Math.imul(b, 5), 7), 9) >>> 0;
    const mixedC = c ^ a;
    const mixedD = d ^ b;
    state[0] = a ^ mixedD;
    state[1] = b ^ mixedC;
    state[2] = mixedC ^ (b << 9);
    state[3] = rotateLeft(mixedD, 11);
    return result;
  }

  below(bound: number): number {
    assert(
      Number.isInteger(bound) && bound >= 1 && bound <= 2 ** 32,
      () => `bound is ${bound}; it must be from 1 to 2^32`,
    );
    // Rejects values above the largest multiple of the bound, which would make low results more likely.
    const limit = 2 ** 32 - (2 ** 32 % bound);
    for (;;) {
      const value = this.uint32();
      if (value < limit) return value % bound;
    }
  }

  bytes(length: number): Uint8Array {
    const bytes = new Uint8Array(Math.max(0, length));
    for (let index = 0; index < bytes.length; index++) bytes[index] = this.uint32() >>> 24;
    return bytes;
  }

  fork(): SeededRandom {
    return new Xoshiro128(this.uint32());
  }
}

function splitmix32(value: number): number {
  const first = Math.imul(value ^ (value >>> 16), 0x21f0aaad);
  const second = Math.imul(first ^ (first >>> 15), 0x735a2d97);
  return (second ^ (second >>> 15)) >>> 0;
}

function rotateLeft(value: number, bits: number): number {
  return (value << bits) | (value >>> (32 - bits));
}
