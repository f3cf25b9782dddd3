import { tickMs } from './plan.ts';

/** Reads the output of a load program. */
export class Delays {
  readonly #lines: readonly string[];
  readonly #arrivedMs = new Map<number, number>();
  readonly #failures: string[] = [];
  #next = 0;

  /** @param lines - may still grow */
  constructor(lines: readonly string[]) {
    this.#lines = lines;
  }

  /** The delay of each record that was planned in that time. It is infinite if the record has not arrived. */
  between(fromMs: number, toMs: number): number[] {
    this.#read();
    const delays: number[] = [];
    for (let plannedMs = Math.ceil(fromMs / tickMs) * tickMs; plannedMs < toMs; plannedMs += tickMs)
      delays.push((this.#arrivedMs.get(plannedMs) ?? Infinity) - plannedMs);
    return delays;
  }

  /** The sends that have failed since the last call. */
  takeFailures(): readonly string[] {
    this.#read();
    return this.#failures.splice(0);
  }

  #read(): void {
    for (const line of this.#lines.slice(this.#next)) {
      const [plannedMs = Number.NaN, arrivedMs = Number.NaN] = line.split(' ').map(Number);
      if (line.startsWith('failed')) this.#failures.push(line);
      else if (!this.#arrivedMs.has(plannedMs)) this.#arrivedMs.set(plannedMs, arrivedMs);
    }
    this.#next = this.#lines.length;
  }
}
