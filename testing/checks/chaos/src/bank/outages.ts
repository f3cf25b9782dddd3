import { machineMs } from '@streambus-testing/harness';
import type { Victims } from '../nemesis/nemesis.ts';

const sampleMs = 200;

/** Notes when fewer than a majority of the brokers run. On a busy machine that lasts longer than the faults, because brokers start slowly. */
export class Outages implements Disposable {
  readonly #times: { readonly fromMs: number; toMs: number }[] = [];
  readonly #timer: NodeJS.Timeout;
  #isOut = false;

  constructor(brokers: Victims) {
    this.#timer = setInterval(() => this.#sample(brokers), sampleMs).unref();
  }

  /** The outages between two moments, in milliseconds. */
  between(fromMs: number, toMs: number): number {
    return this.#times.reduce((sum, time) => {
      return sum + Math.max(0, Math.min(toMs, time.toMs) - Math.max(fromMs, time.fromMs));
    }, 0);
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }

  #sample(brokers: Victims): void {
    const nowMs = machineMs();
    const last = this.#times.at(-1);
    if (this.#isOut && last !== undefined) last.toMs = nowMs;
    const running = brokers.nodes.filter((node) => brokers.isWhole(node)).length;
    const isOut = running <= brokers.nodes.length / 2;
    if (isOut && !this.#isOut) this.#times.push({ fromMs: nowMs, toMs: nowMs });
    this.#isOut = isOut;
  }
}
