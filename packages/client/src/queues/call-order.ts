import { onAbort } from '@streambus/runtime';
import { abortedError } from '../producer/topic-sender.ts';
import { asNeverSent, ClientError } from '../support/errors/client-error.ts';

export type CallKind = 'add' | 'get' | 'cancel' | 'abort' | 'remove' | 'promote' | 'schedule' | 'unschedule';

/** Resolves when some calls have ended; with the error of one that the cluster did not respond to. */
type Ended = Promise<ClientError | undefined>;

/** Consecutive calls of one kind for one id. They run concurrently: the producer orders adds, and the others are alike. */
interface CallGroup {
  readonly kind: CallKind;
  readonly turn: Ended | undefined;
  readonly ended: Ended;
}

/** Applies the calls for one job id or schedule in the order in which they were made. Adds and other calls use different connections. */
export class CallOrder {
  readonly #last = new Map<string | symbol, CallGroup>();
  /** By job key: resolves when its held adds have started. Later adds of the key must not overtake them. */
  readonly #heldKeys = new Map<string, Promise<unknown>>();
  readonly #heldAdds = new Set<Promise<unknown>>();

  /** The adds that wait for another call. Each promise resolves when its add has started or failed. */
  get heldAdds(): readonly Promise<unknown>[] {
    return [...this.#heldAdds];
  }

  /** Whether an add of this job key has to wait, even without an id. */
  holds(key: string | undefined): boolean {
    return key !== undefined && this.#heldKeys.has(key);
  }

  /**
   * @param signal - ends the wait for earlier calls
   * @param key - the job key of an add
   */
  run<Result>(
    id: string | symbol,
    kind: CallKind,
    call: () => Promise<Result>,
    signal?: AbortSignal,
    key?: string,
  ): Promise<Result> {
    const previous = this.#last.get(id);
    // Two updates of a schedule are not alike, and nothing else orders them.
    const turnOfId = previous?.kind === kind && kind !== 'schedule' ? previous.turn : previous?.ended;
    const turnOfKey = key === undefined ? undefined : this.#heldKeys.get(key);
    const turn = turnOfKey?.then(() => turnOfId) ?? turnOfId;
    const start = turn && waitFor(turn, signal);
    // During an outage, the calls would otherwise time out one after another.
    const result = start?.then((outage) => (outage ? Promise.reject(asNeverSent(outage)) : call())) ?? call();
    if (start !== undefined && kind === 'add') {
      const held: Promise<unknown> = start.then(() => this.#heldAdds.delete(held));
      this.#heldAdds.add(held);
      // An aborted add ends its wait before the earlier ones have started.
      if (key !== undefined) this.#holdKey(key, Promise.all([turnOfKey, start]));
    }
    const ended: Ended = result
      .then(() => undefined, outageOf)
      .then(async (outage) => {
        await previous?.ended;
        if (this.#last.get(id)?.ended === ended) this.#last.delete(id);
        return outage;
      });
    this.#last.set(id, { kind, turn, ended });
    // A caller that reacts to the result finds the id free, and a rejection that it ignores is still reported.
    const ordered = () => ended.then(() => result);
    return signal === undefined ? ordered() : result.then(ordered);
  }

  #holdKey(key: string, started: Promise<unknown>): void {
    this.#heldKeys.set(key, started);
    void started.then(() => this.#heldKeys.get(key) === started && this.#heldKeys.delete(key));
  }
}

/** Takes as many microtasks with a signal as without, so that calls keep their order. */
function waitFor(turn: Ended, signal: AbortSignal | undefined): Ended {
  return new Promise((resolve) => {
    const stopListening = signal && onAbort(signal, () => resolve(abortedError(signal, 'rejected')));
    void turn.then((outage) => {
      stopListening?.();
      resolve(outage);
    });
  });
}

function outageOf(thrown: unknown): ClientError | undefined {
  if (!(thrown instanceof ClientError)) return undefined;
  return thrown.code === 'CLIENT_TIMEOUT' || thrown.code === 'CLIENT_UNREACHABLE' ? thrown : undefined;
}
