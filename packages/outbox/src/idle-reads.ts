import type { Row } from './rows.ts';

/** An idle relay spends at most about a twentieth of its time on reads. */
const backoffPerCost = 20;
const maxBackoffMs = 5000;

/**
 * Decides how often an idle relay reads from the beginning of its table.
 *
 * An open snapshot, such as that of `pg_dump`, keeps deleted rows in the index, and each read passes all of them. The
 * relay then reads less often, and in between polls only for rows above {@link lastPosition}, which is cheap. It never
 * sends what such a poll finds without a full read, because an earlier row of the same key may have committed late.
 */
export class IdleReads {
  #lastPosition: bigint | undefined;
  #costsMs: readonly [number, number] = [0, 0];

  /** The highest position that was read. */
  get lastPosition(): string | undefined {
    return this.#lastPosition?.toString();
  }

  /** One slow read may be a stall of this process, so the faster of the last two counts. */
  get backoffMs(): number {
    return Math.min(backoffPerCost * Math.min(...this.#costsMs), maxBackoffMs);
  }

  /** @param rows - in the order of their positions */
  onRows(rows: readonly Row[]): void {
    const position = BigInt(rows.at(-1)?.position ?? 0);
    if (this.#lastPosition === undefined || position > this.#lastPosition) this.#lastPosition = position;
  }

  /** @param costMs - the duration of the read, without the network's round trip */
  onEmpty(costMs: number): void {
    this.#costsMs = [this.#costsMs[1], costMs];
  }
}
