import { type Compression, offsetsTopicName } from '@streambus/kafka';
import { coordinatorBatches } from './coordinator-batches.ts';
import type { AbortedTransaction } from './describe-losses.ts';
import type { DoubtfulTransaction } from './doubtful-transactions.ts';
import type { RestoredPartition } from './restore-records.ts';

type Finding = AbortedTransaction | DoubtfulTransaction;

/**
 * Selects the aborted and doubtful transactions that are a loss for the restore of one topic. In `__consumer_offsets`,
 * those are the ones that may have committed its offsets in time: a later commit is absent like any later write.
 *
 * @param topic - undefined for the whole cluster
 */
export async function createTopicConcern(
  topic: string | undefined,
  partitions: readonly RestoredPartition[],
  compression: Compression,
): Promise<(finding: Finding) => boolean> {
  if (topic === undefined) return () => true;
  const related = new Set<number>();
  for (const one of partitions)
    if (one.topic === offsetsTopicName && (await mayCommitOffsets(one, topic, compression))) related.add(one.partition);
  return (finding) =>
    finding.topic !== offsetsTopicName || (finding.reason !== 'late' && related.has(finding.partition));
}

async function mayCommitOffsets({ log }: RestoredPartition, topic: string, compression: Compression): Promise<boolean> {
  if (log.isEmpty) return false;
  // The key of an offset has the topic's name after its length.
  const name = Buffer.concat([Buffer.from([topic.length >> 8, topic.length & 0xff]), Buffer.from(topic)]);
  for await (const { records } of coordinatorBatches(await log.open(), compression, new Set()))
    if (records.some(({ key }) => Buffer.from(key).includes(name))) return true;
  return false;
}
