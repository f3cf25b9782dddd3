import { inspect } from 'node:util';
import type { ConsumerStatus, Consumption, PartitionStatus, SeekTarget } from '../../handlers/consumer-handle.ts';
import type { TopicPartition } from '../../records/topic-partition.ts';
import { isTopicName } from '../../records/topics/topic.ts';
import type { Abandoned } from '../../support/closing/close-error.ts';
import type { Deadline } from '../../support/closing/deadline.ts';
import { ClientError } from '../../support/errors/client-error.ts';
import { edges, type StartAt } from '../fetch/core/partition-fetch.ts';
import type { PartitionSelector } from './core/paused-partitions.ts';
import type { GroupConsumer } from './group-consumer.ts';
import type { HeldPartition } from './held-partition.ts';

/** A member of a consumer group together with the worker that processes its records, as its handle sees them. */
export class GroupConsumption implements Consumption {
  readonly #consumer: GroupConsumer;
  readonly #worker: { run(): Promise<void> };

  /** @param worker - starts the consumer */
  constructor(consumer: GroupConsumer, worker: { run(): Promise<void> }) {
    this.#consumer = consumer;
    this.#worker = worker;
  }

  get ready(): Promise<void> {
    return this.#consumer.ready;
  }

  get drained(): Promise<void> {
    return this.#consumer.drained;
  }

  async run(): Promise<void> {
    try {
      // A worker may be stuck in a handler.
      await Promise.race([this.#worker.run(), this.#consumer.stopped()]);
    } catch (thrown) {
      this.#consumer.refuseReady(thrown);
      throw thrown;
    }
  }

  close(deadline?: Deadline, flushed?: Promise<void>): Promise<Partial<Abandoned>> {
    return this.#consumer.close(deadline, flushed);
  }

  status(): ConsumerStatus {
    const { state, contactError, lastError } = this.#consumer;
    const partitions = Array.from(this.#consumer.partitions, describe);
    // Only a member in good standing knows that an empty assignment leaves it nothing to read.
    const isIdle = state === 'running' && contactError === undefined;
    const isReading = (state === 'running' || state === 'closing') && partitions.length > 0;
    const isKnown = (isIdle || isReading) && partitions.every(({ lag }) => lag !== undefined);
    const lag = isKnown ? partitions.reduce((sum, partition) => sum + (partition.lag ?? 0), 0) : undefined;
    if (state === 'running' && contactError !== undefined)
      return { state: 'disconnected', partitions, lag, lastError: contactError };
    const failing = Array.from(this.#consumer.partitions).find(({ source }) => source?.lastError !== undefined);
    return { state, partitions, lag, lastError: lastError ?? contactError ?? failing?.source?.lastError };
  }

  setPaused(partitions: readonly PartitionSelector[] | undefined, isPaused: boolean): void {
    if (partitions !== undefined && !(Array.isArray(partitions) && partitions.every(isSelector))) {
      const allowed = "an array such as [{ topic: 'orders', partition: 0 }], in which partition is optional";
      throw invalid(`the argument of ${isPaused ? 'pause' : 'resume'}`, partitions, allowed);
    }
    this.#consumer.partitions.setPaused(partitions, isPaused);
    this.#consumer.notifyChange();
  }

  seek(partition: TopicPartition, target: SeekTarget): void {
    if (!isSelector(partition) || partition.partition === undefined)
      throw invalid('the partition of seek', partition, "an object such as { topic: 'orders', partition: 0 }");
    this.#consumer.seek(partition, toStart(target));
  }
}

function describe({ topic, partition, offset, endOffset, isPaused }: HeldPartition): PartitionStatus {
  const lag = offset === undefined || endOffset < 0 ? undefined : Math.max(0, endOffset - offset);
  return { topic, partition, offset, lag, isPaused };
}

const isIndex = (value: unknown): boolean => Number.isSafeInteger(value) && (value as number) >= 0;

function isSelector(value: PartitionSelector | null): boolean {
  if (!isTopicName(value?.topic)) return false;
  // The form of kafkajs, `{ topic, partitions }`, would select the whole topic.
  return value.partition === undefined ? !('partitions' in value) : isIndex(value.partition);
}

function toStart(target: SeekTarget): StartAt {
  if (target === 'beginning' || target === 'end') return { timestamp: edges[target] };
  if (target instanceof Date && target.getTime() >= 0) return { timestamp: target.getTime() };
  if (typeof target === 'number' && isIndex(target)) return { offset: target };
  throw invalid('the target of seek', target, "an offset from 0, 'beginning', 'end' or a valid Date");
}

function invalid(name: string, value: unknown, allowed: string): ClientError {
  return new ClientError('CLIENT_INVALID', `${name} is ${inspect(value, { depth: 1 })}; it must be ${allowed}`);
}
