import { type CurrentWork, enterLoop } from '../closing/current-work.ts';
import type { DecodedRecord } from '../reading/received-record.ts';
import type { RecordSource } from '../reading/record-iterator.ts';
import type { GroupConsumer } from './group-consumer.ts';
import type { GroupWork } from './group-work.ts';

/** Delivers a group's records one at a time. Each counts as processed when the loop asks for the next one. */
export class GroupReading implements RecordSource {
  readonly #consumer: GroupConsumer;
  readonly #signal: AbortSignal | undefined;
  readonly #client: object;
  #work: GroupWork | undefined;
  #body: CurrentWork | undefined;

  constructor(client: object, consumer: GroupConsumer, signal: AbortSignal | undefined) {
    this.#client = client;
    this.#consumer = consumer;
    this.#signal = signal;
  }

  async begin(): Promise<void> {
    this.#body = enterLoop(this.#client);
    this.#body.isOver = true;
    this.#signal?.addEventListener('abort', this.#close, { once: true });
    if (this.#signal?.aborted) this.#close();
    else await this.#consumer.start();
  }

  next(): DecodedRecord | undefined | Promise<DecodedRecord | undefined> {
    this.#work?.finish();
    this.#begin(undefined);
    const work = this.#consumer.next();
    return work instanceof Promise ? work.then((found) => this.#begin(found)) : this.#begin(work);
  }

  async end(): Promise<void> {
    // The loop exited while processing a record, so the next owner reads that record again.
    this.#work?.abandon();
    this.#begin(undefined);
    this.#signal?.removeEventListener('abort', this.#close);
    await this.#consumer.close();
  }

  readonly #close = (): void => void this.#consumer.close();

  #begin(work: GroupWork | undefined): DecodedRecord | undefined {
    this.#work = work;
    if (this.#body !== undefined) this.#body.isOver = work === undefined;
    return work?.record;
  }
}
