import { type Clock, toError } from '@streambus/runtime';
import { KafkaJSNonRetriableError } from '../errors/errors.ts';
import type { AnyEvent } from '../types/events.ts';
import type { Logger } from '../types/logger.ts';

type Listener = (event: AnyEvent) => unknown;

let lastId = 0;

/** Delivers the instrumentation events of a producer, consumer or admin to the application. */
export class Emitter {
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #events: Readonly<Record<string, string>>;
  readonly #listeners = new Map<string, Set<Listener>>();

  constructor(clock: Clock, logger: Logger, events: Readonly<Record<string, string>>) {
    this.#clock = clock;
    this.#logger = logger;
    this.#events = events;
  }

  /** @returns a function that removes the listener @throws KafkaJSNonRetriableError for an unknown event */
  on(type: string, listener: Listener): () => void {
    if (!Object.values(this.#events).includes(type)) {
      const allowed = Object.values(this.#events).join(', ');
      throw new KafkaJSNonRetriableError(`there is no event ${JSON.stringify(type)}; the events are ${allowed}`);
    }
    // The wrapper makes a listener that is added twice run twice.
    const own: Listener = (event) => listener(event);
    const listeners = this.#listeners.get(type) ?? new Set();
    this.#listeners.set(type, listeners.add(own));
    return () => void listeners.delete(own);
  }

  emit(type: string, payload: unknown = null): void {
    if (!this.#listeners.get(type)?.size) return;
    const event = { id: ++lastId as unknown as string, type, timestamp: this.#clock.wallTimeMs(), payload };
    for (const listener of this.#listeners.get(type) ?? []) void this.#call(listener, event);
  }

  async #call(listener: Listener, event: AnyEvent): Promise<void> {
    try {
      await listener(event);
    } catch (thrown) {
      const { message, stack } = toError(thrown);
      this.#logger.error(`A listener of ${event.type} has failed: ${message}`, { eventName: event.type, stack });
    }
  }
}
