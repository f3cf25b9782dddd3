import type { Clock, Timer } from '@streambus/runtime';
import type { Failure } from './failures.ts';
import type { CallOptions } from './messenger.ts';

const defaultTimeoutMs = 30_000;

/** A pending call that can time out or be cancelled. */
export interface Expiring {
  /** What the call is waiting for, to explain a timeout. */
  describeWait(): string;
  fail(failure: Failure): void;
}

interface SignalGroup {
  readonly calls: Set<Expiring>;
  readonly onAbort: () => void;
}

export function abortedBy(signal: AbortSignal): Failure {
  return { code: 'MESSENGER_ABORTED', reason: 'it was cancelled', cause: signal.reason };
}

/** Fails calls when they time out or their signals are aborted. */
export class Deadlines {
  readonly #clock: Clock;
  /** The calls of a signal share one listener, because adding a listener takes time linear in their number. */
  readonly #groups = new Map<AbortSignal, SignalGroup>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** @returns a function to call when the call has ended */
  watch(
    call: Expiring,
    { signal, timeoutMs = signal ? Number.POSITIVE_INFINITY : defaultTimeoutMs }: CallOptions,
  ): () => void {
    let timer: Timer | undefined;
    if (timeoutMs !== Number.POSITIVE_INFINITY) {
      timer = this.#clock.setTimer(timeoutMs, () => {
        call.fail({ code: 'MESSENGER_TIMEOUT', reason: `it timed out after ${timeoutMs} ms; ${call.describeWait()}` });
      });
    }
    if (signal !== undefined) this.#groupOf(signal).calls.add(call);
    return () => {
      timer?.cancel();
      if (signal !== undefined) this.#leave(signal, call);
    };
  }

  #groupOf(signal: AbortSignal): SignalGroup {
    const known = this.#groups.get(signal);
    if (known !== undefined) return known;
    const calls = new Set<Expiring>();
    const onAbort = (): void => {
      // Newest first: otherwise each cancelled call would make room for the next, which would be sent in vain.
      for (const call of [...calls].reverse()) call.fail(abortedBy(signal));
    };
    signal.addEventListener('abort', onAbort);
    const group = { calls, onAbort };
    this.#groups.set(signal, group);
    return group;
  }

  #leave(signal: AbortSignal, call: Expiring): void {
    const group = this.#groups.get(signal);
    if (group === undefined || !group.calls.delete(call) || group.calls.size > 0) return;
    signal.removeEventListener('abort', group.onAbort);
    this.#groups.delete(signal);
  }
}
