import { apis, encodeRecordBatch, partitionOfKey } from '@streambus/kafka';
import type { Clock, Random } from '@streambus/runtime';
import type { z } from 'zod';
import { ConsoleError, requireSuccess } from '../http/console-error.ts';
import type { ConsoleContext } from '../http/environment.ts';
import { findPartitions } from '../operations/partitions.ts';
import { findVersion, refuseMisfit, registryOf } from '../registry/ask-registry.ts';
import type { newRecord, ProducedRecord } from '../schemas/records.ts';

type Content = z.infer<typeof newRecord>['value'];

const allReplicas = -1;
const timeoutMs = 10_000;

/** Appends one record, and waits until it is acknowledged by all in-sync replicas. @throws ConsoleError */
export async function produceRecord(
  context: ConsoleContext,
  ports: { readonly clock: Clock; readonly random: Random },
  topic: string,
  record: z.infer<typeof newRecord>,
): Promise<ProducedRecord> {
  const { cluster } = context.var;
  const { partitions, failures, topicIds } = await findPartitions(cluster, [topic]);
  requireSuccess(failures.get(topic) ?? 0, `topic ${topic}`, 'Write');
  const [key, value] = [await encode(context, 'key', record.key), await encode(context, 'value', record.value)];
  const chosen = record.partition ?? choose(key, partitions.length, ports.random);
  const partition = partitions.find((each) => each.partition === chosen);
  if (partition === undefined) {
    const message = `topic ${topic} has no partition ${chosen}; allowed: 0 to ${partitions.length - 1}`;
    throw new ConsoleError(404, 'UNKNOWN_TOPIC_OR_PARTITION', message);
  }
  if (partition.leader < 0) {
    throw new ConsoleError(503, 'LEADER_NOT_AVAILABLE', `partition ${chosen} of ${topic} has no leader`);
  }
  const headers = record.headers.map(({ name, value }) => ({ key: name, value: bytesOf(value) }));
  const batch = encodeRecordBatch([{ key, value, headers }], {
    timestamp: ports.clock.wallTimeMs(),
  });
  const data = { name: topic, topicId: topicIds.get(topic) ?? '', partitionData: [{ index: chosen, records: batch }] };
  const request = { acks: allReplicas, timeoutMs, topicData: [data] };
  const { responses } = await cluster.call(apis.produce, request, {
    brokerId: partition.leader,
    withinMs: 2 * timeoutMs,
  });
  const answer = responses[0]?.partitionResponses[0];
  if (answer === undefined)
    throw new ConsoleError(500, 'INTERNAL_ERROR', 'the response of the leader has no result for the record');
  requireSuccess(answer.errorCode, `partition ${chosen} of ${topic}`, 'Write', answer.errorMessage);
  return { partition: chosen, offset: answer.baseOffset };
}

function choose(key: Uint8Array | null, partitions: number, random: Random): number {
  return key === null ? random.below(partitions) : partitionOfKey(key, partitions);
}

/** @throws ConsoleError if the content does not fit its schema */
async function encode(context: ConsoleContext, part: 'key' | 'value', content: Content): Promise<Uint8Array | null> {
  if (content === null || typeof content === 'string' || 'base64' in content) return bytesOf(content);
  const registry = registryOf(context);
  const { subject, version = 'latest', json, message } = content;
  const found = await findVersion(registry, subject, `${version}`);
  return refuseMisfit(registry.encode(found.schema, json, message), `the ${part} does not fit ${subject}`);
}

function bytesOf(content: Exclude<Content, { readonly subject: string }>): Uint8Array | null {
  if (content === null) return null;
  return typeof content === 'string' ? Buffer.from(content) : Buffer.from(content.base64, 'base64');
}
