import { type ClusterLink, deleteRecords, findOffsets } from '@streambus/client/parts';
import { checkNonEmptyArray, checkString } from '../arguments/check.ts';
import { checkOffset } from '../consumer/check-arguments.ts';
import { convertError } from '../errors/convert-error.ts';
import { KafkaJSNonRetriableError, KafkaJSOffsetOutOfRange, type KafkaJSProtocolError } from '../errors/errors.ts';
import { KafkaJSBrokerNotFound, KafkaJSDeleteTopicRecordsError } from '../errors/state-errors.ts';
import { refreshTopic } from '../topics/topic-offsets.ts';
import type { Logger } from '../types/logger.ts';
import type { Admin } from './admin-types.ts';

/** Deletes nothing if the topic lacks one of the partitions. */
export async function deleteTopicRecords(
  link: ClusterLink,
  logger: Logger,
  { topic, partitions }: Parameters<Admin['deleteTopicRecords']>[0],
): Promise<void> {
  checkString(topic, 'topic');
  for (const { offset } of checkNonEmptyArray(partitions, 'partitions')) checkOffset(offset, true);
  const existing = await refreshTopic(link, topic);
  const missing = partitions
    .filter(({ partition }) => !existing.includes(partition))
    .map(({ partition, offset }) => {
      const error = new KafkaJSBrokerNotFound(`${topic} has no partition ${partition}`, { retriable: false });
      return { partition, offset, error };
    });
  if (missing.length > 0) throw new KafkaJSDeleteTopicRecordsError({ topic, partitions: missing });
  const starts = await findOffsets(link, topic, 'earliest');
  const results = partitions.map(async ({ partition, offset }) => {
    if (Number(offset) >= 0 && Number(offset) < (starts[partition]?.offset ?? 0))
      logger.warn('The records before this offset are already deleted', { topic, partition, offset });
    try {
      await deleteRecords(link, [{ topic, partition, offset: Number(offset) }]);
      return [];
    } catch (thrown) {
      const error = convertError(thrown) as KafkaJSProtocolError;
      const isOutOfRange = error.type === 'OFFSET_OUT_OF_RANGE';
      return [
        { partition, offset, error: isOutOfRange ? new KafkaJSOffsetOutOfRange(error, { topic, partition }) : error },
      ];
    }
  });
  const failed = (await Promise.all(results)).flat();
  if (failed.length === 0) return;
  const cause = new KafkaJSDeleteTopicRecordsError({ topic, partitions: failed });
  // kafkajs wraps the error, so `partitions` is on its cause. It is on the error too, where applications look first.
  throw Object.assign(new KafkaJSNonRetriableError(cause, { cause }), { partitions: failed });
}
