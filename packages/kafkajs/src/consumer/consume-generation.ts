import { delay, toError } from '@streambus/runtime';
import { backoffAfter, retriesOf } from '../connection/retry-times.ts';
import { KafkaJSNonRetriableError, KafkaJSNumberOfRetriesExceeded } from '../errors/errors.ts';
import { consumerEvents } from '../types/event-names.ts';
import { emitIdleFetchEvents } from './fetch-events.ts';
import type { Generation } from './generation.ts';
import type { TakenBatch } from './partition-reader.ts';
import { processBatch } from './process-batch.ts';

/** These errors indicate a bug in the application, so retrying does not help. */
const programmingErrors: ReadonlySet<string> = new Set(['RangeError', 'ReferenceError', 'SyntaxError', 'TypeError']);
/** kafkajs rejoins the group when a handler throws one of these, such as the error of a transaction's `sendOffsets`. */
const rejoinTypes: ReadonlySet<unknown> = new Set([
  'REBALANCE_IN_PROGRESS',
  'NOT_COORDINATOR_FOR_GROUP',
  'ILLEGAL_GENERATION',
  'UNKNOWN_MEMBER_ID',
]);

/**
 * Resolves when the generation has ended and each of its messages is processed or abandoned.
 *
 * @param onProgress - called after each batch
 */
export async function consumeGeneration(generation: Generation, onProgress: () => void): Promise<void> {
  const work = async (): Promise<void> => {
    for (;;) {
      const taken = await generation.reader.take(() => generation.keepAlive());
      if (taken === undefined) return;
      await consumeBatch(generation, taken);
      onProgress();
    }
  };
  void emitIdleFetchEvents(generation);
  const length = Math.max(1, generation.parts.config.partitionsConsumedConcurrently ?? 1);
  await Promise.all(Array.from({ length }, () => work().catch((thrown) => generation.end(thrown))));
  // An offset that the application has committed stays, unless its partition has moved on since.
  await generation.autoCommit((one) => one.position !== one.manuallyCommittedAt);
}

async function consumeBatch(generation: Generation, taken: TakenBatch): Promise<void> {
  const { emitter, link } = generation.parts;
  const { partition, batch } = taken;
  const payload = {
    topic: batch.topic,
    partition: batch.partition,
    highWatermark: batch.highWatermark,
    offsetLag: batch.offsetLag(),
    offsetLagLow: batch.offsetLagLow(),
    batchSize: batch.messages.length,
    firstOffset: batch.firstOffset(),
    lastOffset: batch.lastOffset(),
  };
  const beganMs = link.ports.clock.monotonicMs();
  emitter.emit(consumerEvents.START_BATCH_PROCESS, payload);
  try {
    await processBatch(generation, taken);
    const duration = Math.round(link.ports.clock.monotonicMs() - beganMs);
    emitter.emit(consumerEvents.END_BATCH_PROCESS, { ...payload, duration });
    await generation.autoCommit();
  } catch (thrown) {
    await generation.autoCommit();
    if (generation.isOver) return;
    if (rejoinTypes.has((thrown as { readonly type?: unknown } | undefined)?.type)) generation.end();
    else requireRetriable(generation, thrown, partition.failures + 1);
    await backOff(generation, ++partition.failures);
  } finally {
    // Fetch the unprocessed rest of the batch again.
    if (!partition.isStale && partition.position !== batch.nextOffset) generation.reader.begin(partition);
    generation.reader.release(partition);
  }
}

/** @throws the error with which the consumer crashes, if no retry is left */
export function requireRetriable({ parts: { retry } }: Generation, thrown: unknown, failures: number): void {
  const error = toError(thrown);
  const { retriable = true } = error as { readonly retriable?: boolean };
  if (!retriable || programmingErrors.has(error.name)) throw new KafkaJSNonRetriableError(error, { cause: error });
  if (failures <= retriesOf(retry)) return;
  const retryTime = backoffAfter(failures, retry);
  throw new KafkaJSNumberOfRetriesExceeded(error, { retryCount: failures - 1, retryTime });
}

/** Ends early when the consumer stops. */
export async function backOff({ parts: { link, retry, stopping } }: Generation, failures: number): Promise<void> {
  await delay(link.ports.clock, backoffAfter(failures, retry), stopping).catch(() => {});
}
