import { apis, encodeRecordBatch, errorCodes, partitionOfKey } from '@streambus/kafka';
import { backoffMs, type Clock, delay, type Random } from '@streambus/runtime';
import type { z } from 'zod';
import { ConsoleError, requireSuccess } from '../http/console-error.ts';
import type { ConsoleContext } from '../http/environment.ts';
import { findTopic } from '../operations/partitions.ts';
import { findVersion, refuseMisfit, registryOf } from '../registry/request-registry.ts';
import type { newRecord, ProducedRecord } from '../schemas/records.ts';

type Content = z.infer<typeof newRecord>['value'];

const allReplicas = -1;
const timeoutMs = 10_000;
const backoffBounds = { minMs: 20, maxMs: 500 } as const;
/** The leader of a new topic may learn of it after this broker. Nothing was appended, so a retry adds no duplicate. */
const leaderNotReady: readonly number[] = [
  errorCodes.NOT_LEADER_OR_FOLLOWER,
  errorCodes.LEADER_NOT_AVAILABLE,
  errorCodes.UNKNOWN_TOPIC_ID,
  errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
];

/** Appends one record, and waits until it is acknowledged by all in-sync replicas. @throws ConsoleError */
export async function produceRecord(
  context: ConsoleContext,
  ports: { readonly clock: Clock; readonly random: Random },
  topic: string,
  record: z.infer<typeof newRecord>,
  { refusesDuplicate = false }: { readonly refusesDuplicate?: boolean } = {},
): Promise<ProducedRecord> {
  const { cluster } = context.var;
  let { partitions, id: topicId = '' } = await findTopic(cluster, topic, 'Write');
  const [key, value] = [await encode(context, 'key', record.key), await encode(context, 'value', record.value)];
  const chosen = record.partition ?? choose(key, partitions.length, ports.random);
  if (chosen >= partitions.length) {
    const message = `topic ${topic} has no partition ${chosen}; allowed: 0 to ${partitions.length - 1}`;
    throw new ConsoleError(404, 'UNKNOWN_TOPIC_OR_PARTITION', message);
  }
  // Deserializers prefer a schema id in a header, and would take the new prefix for content.
  const outdated = (['key', 'value'] as const)
    .filter((part) => hasSubject(record[part]))
    .map((part) => `__${part}_schema_id`);
  const headers = record.headers
    .filter(({ name }) => !outdated.includes(name))
    .map(({ name, value }) => ({ key: name, value: bytesOf(value) }));
  const batch = encodeRecordBatch([{ key, value, headers }], {
    timestamp: ports.clock.wallTimeMs(),
  });
  const data = { name: topic, topicId, partitionData: [{ index: chosen, records: batch }] };
  const request = { acks: allReplicas, timeoutMs, topicData: [data] };
  const endMs = ports.clock.monotonicMs() + timeoutMs;
  for (let failures = 1; ; failures++) {
    const broker = partitions[chosen]?.leader ?? -1;
    if (broker < 0)
      throw new ConsoleError(503, 'LEADER_NOT_AVAILABLE', `partition ${chosen} of ${topic} has no leader`);
    const { responses } = await cluster.call({ broker }, apis.produce, request, { timeoutMs: 2 * timeoutMs });
    const result = responses[0]?.partitionResponses[0];
    if (result === undefined)
      throw new ConsoleError(500, 'INTERNAL_ERROR', 'the response of the leader has no result for the record');
    if (!leaderNotReady.includes(result.errorCode) || ports.clock.monotonicMs() >= endMs) {
      requireSuccess(result.errorCode, `partition ${chosen} of ${topic}`, 'Write', result.errorMessage);
      if (refusesDuplicate && result.duplicateRecords.length > 0)
        throw new ConsoleError(409, 'DUPLICATE_RESOURCE', `the queue ${topic} has a job with this id`);
      return { partition: chosen, offset: result.baseOffset };
    }
    await delay(ports.clock, backoffMs(failures, backoffBounds, ports.random));
    ({ partitions } = await findTopic(cluster, topic, 'Write'));
  }
}

function choose(key: Uint8Array | null, partitions: number, random: Random): number {
  return key === null ? random.below(partitions) : partitionOfKey(key, partitions);
}

function hasSubject(content: Content): content is Extract<Content, { readonly subject: string }> {
  return content !== null && typeof content !== 'string' && 'subject' in content;
}

/** @throws ConsoleError if the content does not fit its schema */
async function encode(context: ConsoleContext, part: 'key' | 'value', content: Content): Promise<Uint8Array | null> {
  if (!hasSubject(content)) return bytesOf(content);
  const registry = registryOf(context);
  const { subject, version = 'latest', json, message } = content;
  const found = await findVersion(registry, subject, `${version}`);
  return refuseMisfit(registry.encode(found.schema, json, message), `the ${part} does not fit ${subject}`);
}

function bytesOf(content: Exclude<Content, { readonly subject: string }>): Uint8Array | null {
  if (content === null) return null;
  return typeof content === 'string' ? Buffer.from(content) : Buffer.from(content.base64, 'base64');
}
