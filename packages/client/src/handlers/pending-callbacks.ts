import { type Clock, callSafely, type Deferred, withDeadline } from '@streambus/runtime';
import { callHandler, isCalledByWork } from '../support/closing/current-work.ts';
import { awaitEach } from '../support/options/callbacks.ts';

/** A callback may itself wait for the end of its consumer, so the wait for it is short. */
const maxWaitMs = 5000;

/** The calls of `onError` and `onCompleted` that have not ended. A closing worker keeps its client usable for them. */
export class PendingCallbacks {
  readonly #calls = new Set<Deferred<void>>();

  /** Calls back now, and reports what the callback throws. @param after - calls back once this is fulfilled, instead */
  call(name: string, callback: () => unknown, after?: Promise<void>): void {
    const call = Promise.withResolvers<void>();
    this.#calls.add(call);
    const end = (): void => this.#end(call);
    const run = () => callSafely(name, () => callHandler(call, () => awaitEach(callback())));
    void (after === undefined ? run() : after.then(run))?.then(end, end);
  }

  /** Called by `close`. A callback that closes its own consumer is not waited for, because it may await that. */
  releaseCaller(): void {
    for (const call of this.#calls) if (isCalledByWork(call)) this.#end(call);
  }

  /** Resolves when the current calls have ended, after a few seconds, or when `due` does. */
  async ended(clock: Clock, due: Promise<void>): Promise<void> {
    if (this.#calls.size === 0) return;
    const ended = Promise.all(Array.from(this.#calls, ({ promise }) => promise));
    await withDeadline(Promise.race([ended, due]), { clock, timeoutMs: maxWaitMs });
  }

  #end(call: Deferred<void>): void {
    this.#calls.delete(call);
    call.resolve();
  }
}
