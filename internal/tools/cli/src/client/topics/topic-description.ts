import { apis, errorCodes } from '@streambus/kafka';
import { CliError } from '../../base/errors.ts';
import { describeError } from '../client-error.ts';
import { toClusterBrokers } from '../cluster-brokers.ts';
import type { ClientConnection } from '../connection.ts';
import { errorNameOf } from '../error-name.ts';
import { callCommonVersions } from '../groups/common-versions.ts';
import { beginning, end, findOffsets } from '../groups/end-offsets.ts';
import { describeMissingRight, refusedAccess } from '../missing-right.ts';
import { createBrokerCalls } from '../protocol-call.ts';
import { readOwnSettings } from '../setting-plan.ts';
import { unknownTopicError } from '../unknown-topic.ts';

/** The description of one topic. */
export interface TopicDescription {
  readonly topic: string;
  readonly topicId: string;
  readonly partitions: readonly PartitionDescription[];
  /** The settings of this topic; others have the broker's defaults. */
  readonly configs: Readonly<Record<string, string>>;
}

interface PartitionDescription {
  readonly partition: number;
  /** -1: none. */
  readonly leader: number;
  readonly replicas: readonly number[];
  readonly inSyncReplicas: readonly number[];
  /** -1: unknown. */
  readonly startOffset: number;
  readonly endOffset: number;
}

/** Kafka's brokers support it since 2.8. */
const metadataVersion = 12;

const noTopicId = '00000000-0000-0000-0000-000000000000';

/**
 * Asks for partitions, offsets and configuration. A client library would wait for the leaders of partitions that have none, and then
 * describe nothing.
 */
export async function describeTopic(connection: ClientConnection, topic: string): Promise<TopicDescription> {
  const what = `cannot describe ${topic}`;
  const call = createBrokerCalls(connection, what);
  const wanted = { topics: [{ name: topic, topicId: noTopicId }], allowAutoTopicCreation: false };
  const { brokers, topics } = await call(apis.metadata, wanted, metadataVersion);
  if (topics[0]?.errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION) {
    throw await unknownTopicError(connection, what, [topic]);
  }
  const { errorCode = 0, topicId = noTopicId, partitions = [] } = topics[0] ?? {};
  if (refusedAccess(errorCode) !== undefined) {
    const right = { operation: 'describe', type: 'topic', name: topic } as const;
    throw new CliError(
      'CLI_FAILED',
      `${what}: ${describeMissingRight(refusedAccess(errorCode) ?? '', call.user, right)}`,
    );
  }
  if (errorCode !== 0) {
    throw new CliError('CLI_FAILED', `${what}: ${describeError(errorNameOf(errorCode))}`);
  }
  const cluster = toClusterBrokers({ topics, brokers }, call, connection, what);
  const named = partitions.map(({ partitionIndex: partition }) => ({ topic, partition }));
  // A leader that does not answer leaves the offsets of its partitions unknown, and no more.
  const [startOf, endOf] = await Promise.all(
    [beginning, end].map((time) => findOffsets(cluster, callCommonVersions(cluster), named, time)),
  );
  const described = partitions.map(({ partitionIndex: partition, leaderId: leader, replicaNodes, isrNodes }) => ({
    partition,
    leader,
    replicas: replicaNodes,
    inSyncReplicas: isrNodes,
    startOffset: startOf?.({ topic, partition }) ?? -1,
    endOffset: endOf?.({ topic, partition }) ?? -1,
  }));
  const configs = await readOwnSettings(call, 'topic', [topic]);
  const inOrder = described.sort((one, other) => one.partition - other.partition);
  return { topic, topicId, partitions: inOrder, configs: configs.get(topic) ?? {} };
}
