import { callHandler } from '@streambus/client/parts';
import { errorCodes } from '@streambus/kafka';
import { toError } from '@streambus/runtime';
import { copyOffsets } from '../arguments/copy-options.ts';
import { protocolErrorOf } from '../errors/convert-error.ts';
import { KafkaJSError } from '../errors/errors.ts';
import type { EachBatchPayload, EachMessagePayload } from '../types/consumer.ts';
import type { AssignedPartition } from './assigned-partition.ts';
import { checkOffset, checkOffsets } from './check-arguments.ts';
import type { Generation } from './generation.ts';
import { uncommittedOffsets } from './group-offsets.ts';
import type { TakenBatch } from './partition-reader.ts';

/** Passes a batch to the application's handler. @throws any error that the handler throws */
export async function processBatch(generation: Generation, taken: TakenBatch): Promise<void> {
  const { eachMessage, eachBatch } = generation.parts.config;
  const { partition, batch } = taken;
  if (batch.isEmpty()) partition.position = batch.nextOffset;
  else if (eachMessage) await eachOfBatch(generation, taken, eachMessage);
  else if (eachBatch) await wholeBatch(generation, taken, eachBatch);
  else partition.position = batch.nextOffset;
}

async function eachOfBatch(
  generation: Generation,
  { partition, batch }: TakenBatch,
  eachMessage: (payload: EachMessagePayload) => Promise<void>,
): Promise<void> {
  const { topic, messages } = batch;
  const { paused, config } = generation.parts;
  const common = { topic, partition: batch.partition, ...controlsOf(generation, partition) };
  for (const [at, message] of messages.entries()) {
    await generation.keepAlive();
    if (generation.isOver || partition.isStale || paused.has(partition)) return;
    await call(generation, partition, 'eachMessage', message.offset, () => eachMessage({ ...common, message }));
    // The handler may have called `seek`.
    if (partition.isStale) return;
    partition.position = at === messages.length - 1 ? batch.nextOffset : Number(message.offset) + 1;
    if (config.autoCommit) await generation.commitIfNecessary();
  }
}

async function wholeBatch(
  generation: Generation,
  { partition, batch }: TakenBatch,
  eachBatch: (payload: EachBatchPayload) => Promise<void>,
): Promise<void> {
  const last = batch.messages.at(-1)?.offset;
  const { seekCount, topicId } = partition;
  // A handler may pause its partition, return, and resolve offsets when its work in the background has finished.
  const resolve = (offset: number): void => {
    if (partition.isStale || partition.seekCount !== seekCount || partition.topicId !== topicId) return;
    const isPastFetch = !partition.isBusy && offset > (partition.position ?? 0);
    partition.position = offset;
    if (isPastFetch) generation.reader.begin(partition);
  };
  let wasToldToStop = false;
  const payload: EachBatchPayload = {
    batch,
    resolveOffset(offset) {
      // Resolving -1 returns to the first offset.
      if (Number(offset) !== -1) checkOffset(offset, false);
      // Resolving the last message also skips the records after it that applications never see.
      resolve(String(offset) === last ? batch.nextOffset : Number(offset) + 1);
    },
    ...controlsOf(generation, partition),
    async commitOffsetsIfNecessary(offsets) {
      if (offsets) checkOffsets(offsets);
      await (offsets ? generation.parts.consumer.commit(copyOffsets(offsets).topics) : generation.commitIfNecessary());
    },
    uncommittedOffsets: () => ({ topics: uncommittedOffsets(generation.committable) }),
    isRunning() {
      wasToldToStop ||= generation.isOver || generation.parts.membership.suspension() !== undefined;
      return !wasToldToStop;
    },
    isStale: () => partition.isStale,
  };
  await call(generation, partition, 'eachBatch', batch.firstOffset(), () => eachBatch(payload));
  // A handler that was told to stop may have returned before the end of its batch.
  if (generation.parts.config.eachBatchAutoResolve && !wasToldToStop) resolve(batch.nextOffset);
}

function controlsOf(
  generation: Generation,
  assigned: AssignedPartition,
): Pick<EachBatchPayload, 'heartbeat' | 'pause'> {
  const { link, paused, consumer, stopping } = generation.parts;
  const setPaused = (isPaused: boolean): void => {
    paused.set([assigned], isPaused);
    consumer.applyPauses();
  };
  return {
    async heartbeat() {
      if (assigned.activeAtMs !== undefined) assigned.activeAtMs = link.ports.clock.monotonicMs();
      await generation.keepAlive();
      if (generation.isOver && !stopping.aborted) throw protocolErrorOf(errorCodes.REBALANCE_IN_PROGRESS);
    },
    pause() {
      setPaused(true);
      return () => setPaused(false);
    },
  };
}

async function call(
  { parts: { link, logger, consumer } }: Generation,
  assigned: AssignedPartition,
  name: string,
  offset: string | null,
  handler: () => Promise<void>,
): Promise<void> {
  assigned.activeAtMs = link.ports.clock.monotonicMs();
  try {
    await callHandler(consumer, handler);
    assigned.failures = 0;
  } catch (thrown) {
    const [{ topic, partition }, error] = [assigned, toError(thrown)];
    // An error of this package, such as a rebalance reported by `heartbeat()`, is not the handler's fault.
    if (!(thrown instanceof KafkaJSError))
      logger.error(`${name} has thrown`, { topic, partition, offset, stack: error.stack, error });
    throw thrown;
  } finally {
    assigned.activeAtMs = undefined;
  }
}
