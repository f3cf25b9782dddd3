import type { PendingLimits } from '../api/channel.ts';
import type { ListEntry } from '../tools/linked-list.ts';
import type { Budget } from './budget.ts';
import type { Expiring } from './deadlines.ts';
import { type Failure, sendFailures, toMessengerError } from './failures.ts';
import type { CallOptions } from './messenger.ts';
import type { Payload } from './payload.ts';
import { createPendingBudget, type Route, tooManyPending } from './route.ts';
import type { Outgoing } from './send-queue.ts';

/** The calls of `write` for one peer and channel. */
export class Writer {
  readonly #route: Route<unknown>;
  readonly #subject: string;
  readonly #budget: Budget;
  readonly #pending = new Set<Expiring>();

  /** @param subject - names these calls in errors */
  constructor(route: Route<unknown>, limits: PendingLimits, subject: string) {
    this.#route = route;
    this.#subject = subject;
    this.#budget = createPendingBudget(limits);
  }

  /** @returns a promise if the message has to wait @throws MessengerError */
  write(message: unknown, payload: Payload, options: CallOptions): Promise<void> | undefined {
    const route = this.#route;
    if (route.queue.isEmpty && route.trySend(message, payload.chunks) === 'queued') return undefined;
    if (!this.#budget.tryAdd(payload.length))
      throw toMessengerError(this.#subject, tooManyPending(this.#budget), false);
    return new Promise((resolve, reject) => {
      let entry: ListEntry<Outgoing> | undefined;
      const end = (failure?: Failure): void => {
        if (!this.#pending.delete(call)) return;
        unwatch();
        this.#budget.remove(payload.length);
        if (entry !== undefined) route.queue.withdraw(entry);
        if (failure === undefined) resolve();
        else reject(toMessengerError(this.#subject, failure, false));
      };
      const call: Expiring = { describeWait: () => route.describeWait(), fail: end };
      const unwatch = route.deadlines.watch(call, options);
      this.#pending.add(call);
      entry = route.queue.add({
        waitsForConnection: true,
        trySend: () => route.trySend(message, payload.chunks),
        onSent: () => end(),
        onFailed: (failure) => end(sendFailures[failure]),
      });
    });
  }

  failAll(failure: Failure): void {
    for (const call of [...this.#pending]) call.fail(failure);
  }
}
