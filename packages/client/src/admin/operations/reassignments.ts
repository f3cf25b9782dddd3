import { apis } from '@streambus/kafka';
import { byTopic } from '../../records/by-topic.ts';
import type { TopicPartition } from '../../records/topic-partition.ts';
import { ClientError } from '../../support/errors/client-error.ts';
import { indexPartitions, partitionName } from './partitions.ts';
import { type Errors, inBatches, omittedError, ResultCollector, type Results, requireSuccess } from './results.ts';
import { type AdminTransport, type ChangeOptions, defaultTimeoutMs } from './transport.ts';

/** A reassignment in progress. */
export interface Reassignment extends TopicPartition {
  readonly adding: readonly number[];
  readonly removing: readonly number[];
  /** The replicas when it is complete, the preferred leader first. */
  readonly replicas: readonly number[];
}

/** A reassignment to start or cancel. */
export interface NewReassignment extends TopicPartition {
  /** Broker ids, the preferred leader first. Null cancels the reassignment in progress. */
  readonly replicas: readonly number[] | null;
}

type Options = Pick<ChangeOptions, 'timeoutMs'>;

/** @param partitions - default: all @throws ClientError */
export async function listReassignments(
  transport: AdminTransport,
  partitions?: readonly TopicPartition[],
  { timeoutMs = defaultTimeoutMs }: Options = {},
): Promise<readonly Reassignment[]> {
  const wanted = partitions && byTopic(partitions, ({ partition }) => partition);
  const topics = wanted?.map(({ name, partitions: partitionIndexes }) => ({ name, partitionIndexes })) ?? null;
  const response = await transport.call('controller', apis.listPartitionReassignments, { topics, timeoutMs });
  requireSuccess(response, 'cannot list partition reassignments');
  return response.topics.flatMap(({ name, partitions: entries }) =>
    entries.map(({ partitionIndex, replicas, addingReplicas, removingReplicas }) => ({
      topic: name,
      partition: partitionIndex,
      adding: addingReplicas,
      removing: removingReplicas,
      replicas: replicas.filter((broker) => !removingReplicas.includes(broker)),
    })),
  );
}

const partitionsPerRequest = 10_000;

/** @returns the refused partitions by name; the others have started @throws ClientError if a whole request is refused */
export async function alterReassignments(
  transport: AdminTransport,
  wanted: readonly NewReassignment[],
  { timeoutMs = defaultTimeoutMs }: Options = {},
): Promise<Errors<string>> {
  // A missing field would be encoded as null, which cancels a reassignment.
  const invalid = wanted.find(({ replicas }) => replicas !== null && !Array.isArray(replicas));
  if (invalid !== undefined) {
    const problem = `replicas of ${partitionName(invalid)} is ${JSON.stringify(invalid.replicas)}`;
    throw new ClientError('CLIENT_INVALID', `${problem}; it must be an array of broker ids, or null to cancel`);
  }
  const results = new ResultCollector<string, true>();
  for (const some of inBatches(wanted, partitionsPerRequest)) {
    const topics = byTopic(some, ({ partition, replicas }) => ({ partitionIndex: partition, replicas }));
    const response = await transport.call('controller', apis.alterPartitionReassignments, { topics, timeoutMs });
    requireSuccess(response, 'cannot reassign partitions');
    const entries = indexPartitions(response.responses);
    for (const name of some.map(partitionName))
      results.add(name, entries.get(name), `cannot reassign ${name}`, () => true);
  }
  return results.errors;
}

/**
 * Moves leadership to the first replica of each partition. `ELECTION_NOT_NEEDED` means that it leads already.
 *
 * @param partitions - default: all that have another leader
 * @returns every partition of the request or the response by name, whether or not it also has an error
 */
export async function electPreferredLeaders(
  transport: AdminTransport,
  partitions?: readonly TopicPartition[],
  { timeoutMs = defaultTimeoutMs }: Options = {},
): Promise<Results<string, TopicPartition>> {
  const wanted = partitions && byTopic(partitions, ({ partition }) => partition);
  const topicPartitions =
    wanted?.map(({ name, partitions: indexes }) => ({ topic: name, partitions: indexes })) ?? null;
  const request = { electionType: 0, topicPartitions, timeoutMs };
  const response = await transport.call('controller', apis.electLeaders, request);
  requireSuccess(response, 'cannot elect leaders');
  const results = new ResultCollector<string, TopicPartition>();
  for (const { topic, partitionResult } of response.replicaElectionResults) {
    for (const entry of partitionResult) {
      const partition = { topic, partition: entry.partitionId };
      const name = partitionName(partition);
      results.values.set(name, partition);
      results.add(name, entry, `cannot elect the leader of ${name}`, () => partition);
    }
  }
  for (const { topic, partition } of partitions ?? []) {
    const name = partitionName({ topic, partition });
    if (results.values.has(name)) continue;
    results.values.set(name, { topic, partition });
    results.errors.set(name, omittedError(`cannot elect the leader of ${name}`));
  }
  return results;
}
