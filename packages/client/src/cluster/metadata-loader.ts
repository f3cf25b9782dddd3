import type { MetadataRequestInput, MetadataResponse } from '@streambus/kafka';

/**
 * Requests the metadata of the topics in use. Callers that arrive while a request is in flight share the next request,
 * because the current response may be older than what they already know.
 */
export class MetadataLoader {
  readonly #send: (request: MetadataRequestInput) => Promise<MetadataResponse>;
  readonly #apply: (response: MetadataResponse) => void;
  /** Maps each topic to whether the broker may auto-create it. */
  readonly #wanted = new Map<string, boolean>();
  readonly #neverCreated = new Set<string>();
  #running: Promise<void> | undefined;
  #next: Promise<void> | undefined;

  constructor(
    ask: (request: MetadataRequestInput) => Promise<MetadataResponse>,
    apply: (response: MetadataResponse) => void,
  ) {
    this.#send = ask;
    this.#apply = apply;
  }

  want(topic: string, mayCreate: boolean): void {
    this.#wanted.set(topic, (mayCreate || this.#wanted.get(topic) === true) && !this.#neverCreated.has(topic));
  }

  /** Lets no broker auto-create a topic from now on. */
  neverCreate(topic: string): void {
    this.#neverCreated.add(topic);
    if (this.#wanted.has(topic)) this.#wanted.set(topic, false);
  }

  /** Forgets a topic that does not exist, so that later requests omit it. */
  drop(topic: string): void {
    this.#wanted.delete(topic);
  }

  /** Resolves after a request that was sent later than this call. @throws ClientError */
  refresh(): Promise<void> {
    if (this.#running === undefined) return this.#start();
    this.#next ??= this.#running
      .catch(() => {})
      .then(() => {
        this.#next = undefined;
        return this.#start();
      });
    return this.#next;
  }

  #start(): Promise<void> {
    const running = this.#load().finally(() => {
      if (this.#running === running) this.#running = undefined;
    });
    this.#running = running;
    return running;
  }

  async #load(): Promise<void> {
    const created = [...this.#wanted].filter(([, mayCreate]) => mayCreate).map(([name]) => name);
    const others = [...this.#wanted].filter(([, mayCreate]) => !mayCreate).map(([name]) => name);
    // The auto-create flag applies to a whole request.
    if (others.length > 0 || created.length === 0) await this.#request(others, false);
    if (created.length > 0) await this.#request(created, true);
  }

  async #request(names: readonly string[], allowAutoTopicCreation: boolean): Promise<void> {
    this.#apply(await this.#send({ topics: names.map((name) => ({ name })), allowAutoTopicCreation }));
  }
}
