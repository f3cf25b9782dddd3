import type { Random } from '../ports/random.ts';

/** The shortest and the longest wait between two attempts, in milliseconds. */
export interface BackoffBounds {
  readonly minMs: number;
  readonly maxMs: number;
}

/** More doublings would only lose precision. */
const maxDoublings = 30;

/**
 * How long to wait before the next attempt, in milliseconds: the shortest wait, doubled after each further failure.
 *
 * @param failures - in a row, from 1
 * @param random - shortens each wait by up to a half, so that many clients that fail together do not come back
 * together. Default: no jitter
 */
export function backoffMs(failures: number, { minMs, maxMs }: BackoffBounds, random?: Random): number {
  const fullMs = Math.min(maxMs, minMs * 2 ** Math.min(Math.max(failures - 1, 0), maxDoublings));
  return random === undefined ? fullMs : fullMs - random.below(Math.floor(fullMs / 2) + 1);
}

/** Counts failures in a row for {@link backoffMs}. */
export class Backoff {
  readonly #bounds: BackoffBounds;
  readonly #random: Random | undefined;
  #failures = 0;

  constructor(bounds: BackoffBounds, random?: Random) {
    this.#bounds = bounds;
    this.#random = random;
  }

  /** Failures since the last {@link reset}. */
  get failures(): number {
    return this.#failures;
  }

  /** An attempt failed. @returns how long to wait before the next one, in milliseconds */
  next(): number {
    this.#failures++;
    return backoffMs(this.#failures, this.#bounds, this.#random);
  }

  /** An attempt succeeded. */
  reset(): void {
    this.#failures = 0;
  }
}
