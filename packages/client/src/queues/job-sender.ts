import { jobRef } from '@streambus/kafka';
import { fallbackTo, onAbort } from '@streambus/runtime';
import type { SequencePlace } from '../producer/sequence.ts';
import { abortedError } from '../producer/topic-sender.ts';
import type { OutgoingRecord, SentRecord } from '../records/outgoing-record.ts';
import { ClientError, isTopicMissing } from '../support/errors/client-error.ts';
import type { AddedJob } from './queue.ts';

export interface JobSenderDependencies {
  readonly name: string;
  send(record: OutgoingRecord, signal: AbortSignal | undefined, place?: SequencePlace): Promise<SentRecord>;
  /** Whether the queue was deleted, and an ordinary topic has its name. */
  isReplaced(): boolean;
  /** Creates the queue unless it exists. @returns undefined if it is known to exist */
  ensure(): Promise<void> | undefined;
  /** Makes the next {@link ensure} look the queue up in the cluster. */
  forceLookup(): void;
  /** Fails the jobs that the producer has, if the brokers confirm that the queue is missing. */
  failIfMissing(error: ClientError): Promise<void>;
}

/** Passes the jobs of one queue to the producer, in the order of the calls, once the queue exists. */
export class JobSender {
  readonly #dependencies: JobSenderDependencies;
  #preparing: Promise<void> | undefined;
  #waiting = 0;
  #unconfirmed = 0;

  constructor(dependencies: JobSenderDependencies) {
    this.#dependencies = dependencies;
  }

  /** Resolves when the producer has all jobs, or they have failed. Undefined if no job waits. */
  get preparing(): Promise<void> | undefined {
    return this.#waiting > 0 ? this.#preparing : undefined;
  }

  /** The number of jobs that the producer does not have yet. */
  get waiting(): number {
    return this.#waiting;
  }

  async add(
    id: string | undefined,
    record: OutgoingRecord | Promise<OutgoingRecord>,
    signal?: AbortSignal,
    place?: SequencePlace,
  ): Promise<AddedJob> {
    let sent: SentRecord;
    this.#unconfirmed++;
    try {
      sent = await this.#send(record, signal, place);
    } catch (thrown) {
      // Whatever an earlier attempt has written was deleted with the queue.
      if (!isTopicMissing(thrown)) throw thrown;
      this.#dependencies.forceLookup();
      sent = await this.#send(record, signal, place);
    } finally {
      this.#unconfirmed--;
    }
    return this.confirm(id, sent);
  }

  /** @throws ClientError `CLIENT_INVALID` if the record may have gone to an ordinary topic */
  confirm(id: string | undefined, sent: SentRecord): AddedJob {
    // The producer follows a topic that is created again.
    if (this.#dependencies.isReplaced()) {
      const message = `the queue ${this.#dependencies.name} was deleted; the topic that has its name now is not a queue, and may have received the job as a record`;
      throw new ClientError('CLIENT_INVALID', message, { outcome: 'unknown' });
    }
    return { id: id ?? jobRef(sent.partition, sent.offset), added: sent.isDuplicate !== true };
  }

  /** Called when records wait for the queue and the metadata lacks it. The producer keeps the jobs, and so their order. */
  recreateQueue(): void {
    // Records of `send` do not create a queue.
    if (this.#unconfirmed === 0) return;
    const { forceLookup, ensure, failIfMissing } = this.#dependencies;
    forceLookup();
    // After a retriable error, the producer reports the missing topic, and the second attempt of `add` rejects with the reason.
    const onFailure = (thrown: unknown) =>
      thrown instanceof ClientError && !thrown.retriable ? failIfMissing(thrown) : Promise.reject(thrown);
    ensure()?.catch(onFailure).catch(fallbackTo(undefined));
  }

  #send(
    record: OutgoingRecord | Promise<OutgoingRecord>,
    signal: AbortSignal | undefined,
    place?: SequencePlace,
  ): Promise<SentRecord> {
    if (signal?.aborted) throw abortedError(signal, 'rejected');
    const { send, ensure } = this.#dependencies;
    const ensured = ensure();
    if (ensured === undefined && this.#preparing === undefined && !(record instanceof Promise))
      return send(record, signal, place);
    this.#waiting++;
    const { promise, resolve, reject } = Promise.withResolvers<SentRecord>();
    const stopListening =
      signal &&
      onAbort(signal, () => {
        this.#waiting--;
        reject(abortedError(signal, 'rejected'));
      });
    // Earlier jobs are awaited even if this one fails, so that later ones cannot overtake them.
    const preparing = Promise.allSettled([record, ensured, this.#preparing]).then(([encoded, queue]) => {
      stopListening?.();
      if (this.#preparing === preparing) this.#preparing = undefined;
      if (signal?.aborted) return;
      this.#waiting--;
      if (encoded.status === 'rejected' || queue.status === 'rejected') place?.fail();
      if (encoded.status === 'rejected') reject(encoded.reason);
      else if (queue.status === 'rejected') reject(queue.reason);
      else resolve(send(encoded.value, signal, place));
    });
    this.#preparing = preparing;
    return promise;
  }
}
