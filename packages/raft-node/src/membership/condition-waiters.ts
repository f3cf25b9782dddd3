import { type Deferred, onAbort, toError } from '@streambus/runtime';
import { RaftNodeError } from '../errors/errors.ts';

export interface Condition {
  readonly isMet: () => boolean;
  /** The timeout, and the error to throw when it expires. Default: none. */
  readonly limit?: { readonly ticks: number; readonly error: () => RaftNodeError };
}

interface Waiter {
  readonly condition: Condition;
  readonly met: Deferred<void>;
  ticks: number;
}

/** Callers that wait until a condition of the node is true. There are few, so all are checked after every change. */
export class ConditionWaiters {
  readonly #waiters = new Set<Waiter>();

  /** @throws RaftNodeError the condition's own, `RAFT_NODE_ABORTED`, or that of {@link endAll} */
  async wait(condition: Condition, signal: AbortSignal | undefined): Promise<void> {
    if (condition.isMet()) return;
    if (signal?.aborted) throw aborted(signal);
    const waiter: Waiter = { condition, met: Promise.withResolvers(), ticks: 0 };
    const stopListening = onAbort(signal, () => waiter.met.reject(aborted(signal as AbortSignal)));
    this.#waiters.add(waiter);
    try {
      await waiter.met.promise;
    } finally {
      this.#waiters.delete(waiter);
      stopListening();
    }
  }

  /** Checks all conditions. Call this after a change. */
  look(): void {
    for (const waiter of this.#waiters) check(waiter);
  }

  onTick(): void {
    for (const waiter of this.#waiters) {
      waiter.ticks++;
      check(waiter);
      const { limit } = waiter.condition;
      if (limit !== undefined && waiter.ticks > limit.ticks) waiter.met.reject(limit.error());
    }
  }

  endAll(error: RaftNodeError): void {
    for (const { met } of this.#waiters) met.reject(error);
  }
}

/** A condition may be the user's code. If it throws, only its own wait fails. */
function check({ condition, met }: Waiter): void {
  try {
    if (condition.isMet()) met.resolve();
  } catch (thrown) {
    met.reject(toError(thrown));
  }
}

function aborted(signal: AbortSignal): RaftNodeError {
  return new RaftNodeError('RAFT_NODE_ABORTED', 'aborted while waiting for a change of the node', {
    cause: signal.reason,
    outcome: 'unknown',
  });
}
