import {
  type Transaction as ClientTransaction,
  type TransactionalProducer,
  UnknownCommitError,
} from '@streambus/client/parts';
import { checkOffsets } from '../consumer/check-arguments.ts';
import type { OffsetToCommit } from '../consumer/group-offsets.ts';
import type { RunningMember } from '../consumer/running-members.ts';
import { convertCommitError, convertError } from '../errors/convert-error.ts';
import { KafkaJSNonRetriableError } from '../errors/errors.ts';
import type { Offsets } from '../types/topics.ts';

/** Thrown inside the client's transaction callback to abort the transaction. */
const aborted = new Error('the application has aborted the transaction');

/** Adapts the client's callback-scoped transaction to the explicit `commit` and `abort` of kafkajs. */
export class OpenTransaction {
  readonly #transaction: ClientTransaction;
  readonly #work: PromiseWithResolvers<void>;
  readonly #end: Promise<void>;
  /** Calls whose messages may still wait for metadata, a codec or memory, so that the client does not know them yet. */
  readonly #sends = new Set<Promise<unknown>>();
  readonly #afterCommit: (() => void)[] = [];
  #state: 'active' | 'committing' | 'failed' | 'over' = 'active';
  /** Why the transaction must not be committed. */
  #refusal: unknown;
  /** The error of a commit that may have succeeded. */
  #unknownCommit: Error | undefined;

  private constructor(transaction: ClientTransaction, work: PromiseWithResolvers<void>, end: Promise<void>) {
    this.#transaction = transaction;
    this.#work = work;
    this.#end = end;
  }

  static begin(producer: TransactionalProducer): Promise<OpenTransaction> {
    return new Promise((resolve, reject) => {
      const work = Promise.withResolvers<void>();
      const end: Promise<void> = producer.run((transaction) => {
        resolve(new OpenTransaction(transaction, work, end));
        return work.promise;
      });
      end.catch((thrown) => reject(convertError(thrown)));
    });
  }

  get isActive(): boolean {
    return this.#state === 'active';
  }

  send(...record: Parameters<ClientTransaction['send']>): ReturnType<ClientTransaction['send']> {
    if (this.#state !== 'committing') this.requireActive();
    return this.#transaction.send(...record);
  }

  /** Makes {@link commit} wait for a call that is still running then, and fail if it does. */
  track<T>(sending: Promise<T>): Promise<T> {
    const forget = (): boolean => this.#sends.delete(sending);
    this.#sends.add(sending);
    sending.then(forget, forget);
    return sending;
  }

  /** @param findMember - throws if the partitions were revoked */
  async sendOffsets(groupId: string, { topics }: Offsets, findMember: () => RunningMember | undefined): Promise<void> {
    this.requireActive();
    const offsets = topics.flatMap(({ topic, partitions }) =>
      // kafkajs also sends `metadata`, although its types omit it.
      partitions.map(({ partition, offset, metadata = null }: OffsetToCommit) => ({
        topic,
        partition: Number(partition),
        // kafkajs reads both -1 and -2 as no committed offset.
        offset: Math.max(Number(offset), -1),
        metadata,
      })),
    );
    if (offsets.length === 0) return;
    try {
      checkOffsets({ topics });
      const member = findMember();
      this.#afterCommit.push(() => member?.noteCommitted({ topics }));
      const withIds = offsets.map((each) => ({ ...each, topicId: member?.topicIdOf(each.topic, each.partition) }));
      await this.#transaction.commitOffsets(member?.identity ?? { groupId }, withIds);
    } catch (thrown) {
      const error = convertCommitError(thrown);
      this.#refusal ??= error;
      throw error;
    }
  }

  async commit(): Promise<void> {
    this.requireActive();
    this.#state = 'committing';
    if (this.#refusal !== undefined) this.#work.reject(this.#refusal);
    else Promise.all(this.#sends).then(() => this.#work.resolve(), this.#work.reject);
    try {
      await this.#end;
      this.#state = 'over';
    } catch (thrown) {
      this.#state = 'failed';
      const error = convertError(thrown);
      if (thrown instanceof UnknownCommitError) this.#unknownCommit = error;
      throw error;
    }
    for (const notify of this.#afterCommit) notify();
  }

  /** A failed commit has already aborted the transaction, unless its outcome is unknown. */
  async abort(): Promise<void> {
    if (this.#state === 'failed') {
      this.#state = 'over';
      if (this.#unknownCommit !== undefined) throw this.#unknownCommit;
      return;
    }
    this.requireActive();
    this.#state = 'over';
    this.#work.reject(aborted);
    await this.#end.catch((thrown) => {
      if (thrown !== aborted) throw convertError(thrown);
    });
  }

  /** @throws KafkaJSNonRetriableError */
  requireActive(): void {
    if (!this.isActive) throw new KafkaJSNonRetriableError('the transaction has ended: begin another one');
  }
}
