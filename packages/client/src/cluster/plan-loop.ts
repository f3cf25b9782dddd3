import { Backoff, delay, reportIfProgrammingError, type Timer } from '@streambus/runtime';
import type { ClientPorts } from '../connection/ports.ts';
import type { Failovers } from './failovers.ts';
import { retryBounds } from './retry-deadline.ts';

/** Planning earlier than asked does no harm, and a timer cannot wait for any time. */
const maxSleepMs = 60_000;

/** Decides when a driver executes the next plan of its core. */
export class PlanLoop {
  isScheduled = false;
  readonly #ports: ClientPorts;
  readonly #run: () => void;
  readonly #backoff: Backoff;
  readonly #failovers: Failovers;
  /** Set from a failure until the core no longer waits for any time. */
  #unsubscribe: (() => void) | undefined;
  #timer: Timer | undefined;
  #wakeAtMs = Number.POSITIVE_INFINITY;
  #isRefreshing = false;

  constructor({ ports, failovers }: { readonly ports: ClientPorts; readonly failovers: Failovers }, run: () => void) {
    this.#failovers = failovers;
    this.#ports = ports;
    this.#run = run;
    this.#backoff = new Backoff(retryBounds, ports.random);
  }

  /** Plans in the next event-loop turn, once for all changes of this one. */
  schedule(): void {
    if (this.isScheduled) return;
    this.isScheduled = true;
    this.#ports.clock.nextTurn(() => {
      this.isScheduled = false;
      this.#run();
    });
  }

  /** @param wakeAtMs - in monotonic milliseconds; Infinity for never */
  wakeAt(wakeAtMs: number): void {
    if (wakeAtMs === Number.POSITIVE_INFINITY) {
      this.#unsubscribe?.();
      this.#unsubscribe = undefined;
    }
    if (wakeAtMs === this.#wakeAtMs) return;
    this.#wakeAtMs = wakeAtMs;
    this.#timer?.cancel();
    if (wakeAtMs === Number.POSITIVE_INFINITY) return;
    const { clock } = this.#ports;
    this.#timer = clock.setTimer(Math.min(Math.max(1, wakeAtMs - clock.monotonicMs()), maxSleepMs), () => {
      this.#wakeAtMs = Number.POSITIVE_INFINITY;
      this.schedule();
    });
  }

  /** Loads metadata unless that is in progress, and plans afterwards. */
  async refresh(load: () => Promise<void>): Promise<void> {
    this.#unsubscribe ??= this.#failovers.subscribe(() => this.schedule());
    if (this.#isRefreshing) return;
    this.#isRefreshing = true;
    try {
      await load();
      this.#backoff.reset();
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      this.#ports.logger.debug({ err: thrown }, 'no broker responds; retrying');
      await delay(this.#ports.clock, this.#backoff.next());
    } finally {
      this.#isRefreshing = false;
      this.schedule();
    }
  }
}
