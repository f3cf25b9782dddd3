import { apis } from '@streambus/kafka';
import { fallbackTo } from '@streambus/runtime';
import type { ClusterLink } from '../cluster/cluster-link.ts';
import { ClientError } from '../errors/client-error.ts';
import { protocolError } from '../errors/protocol-error.ts';
import { checkTopicName } from '../topics/topic.ts';
import type { ConfigChanges } from './configs.ts';
import { toConfigText } from './configs.ts';

/** A topic of the cluster. */
export interface TopicSummary {
  readonly name: string;
  /** Undefined for brokers before Kafka 2.8. */
  readonly id: string | undefined;
  readonly partitions: readonly {
    readonly partition: number;
    /** The id of the broker; undefined during an election. */
    readonly leader: number | undefined;
    readonly replicas: readonly number[];
    readonly inSync: readonly number[];
  }[];
}

/** Properties of a new topic. */
export interface TopicOptions {
  /** Default: the cluster's default. */
  readonly partitions?: number;
  /** The replication factor. Default: the cluster's default. */
  readonly replicas?: number;
  /** Settings such as `{ 'retention.ms': 86_400_000 }`. */
  readonly config?: ConfigChanges;
}

/** From this version on, -1 stands for the cluster's default. */
const defaultsVersion = 4;
const none = '00000000-0000-0000-0000-000000000000';

export async function listTopics(link: ClusterLink): Promise<readonly TopicSummary[]> {
  const { topics } = await link.retry('list the topics', () => link.call('any', apis.metadata, { topics: null }));
  return topics
    .filter(({ isInternal, name }) => !isInternal && name !== null)
    .map(({ name, topicId, partitions }) => ({
      name: name ?? '',
      id: topicId === none ? undefined : topicId,
      partitions: partitions
        .map(({ partitionIndex, leaderId, replicaNodes, isrNodes }) => ({
          partition: partitionIndex,
          leader: leaderId < 0 ? undefined : leaderId,
          replicas: replicaNodes,
          inSync: isrNodes,
        }))
        .sort((one, other) => one.partition - other.partition),
    }))
    .sort((one, other) => (one.name < other.name ? -1 : 1));
}

export async function createTopic(
  link: ClusterLink,
  name: string,
  { partitions = -1, replicas = -1, config = {} }: TopicOptions = {},
): Promise<void> {
  const configs = Object.entries(config).map(([key, value]) => ({ name: key, value: toConfigText(value) }));
  const topic = { name: checkTopicName(name), numPartitions: partitions, replicationFactor: replicas };
  const request = { topics: [{ ...topic, assignments: [], configs }], timeoutMs: link.settings.requestTimeoutMs };
  await change(link, `create the topic ${name}`, 'TOPIC_ALREADY_EXISTS', async () => {
    const connection = await link.connect('controller');
    if ((connection.versionOf(apis.createTopics) ?? 0) < defaultsVersion && (partitions < 0 || replicas < 0))
      throw new ClientError(
        'CLIENT_INVALID',
        `the cluster has no defaults: specify partitions and replicas for ${name}`,
      );
    const { topics } = await connection.call(apis.createTopics, request);
    return topics[0];
  });
  // The topic exists, however long the brokers take to learn of it.
  await link.topic(name, { newTopicMs: link.settings.requestTimeoutMs });
}

export async function deleteTopic(link: ClusterLink, name: string): Promise<void> {
  const request = { topics: [{ name }], topicNames: [name], timeoutMs: link.settings.requestTimeoutMs };
  await change(link, `delete the topic ${name}`, 'UNKNOWN_TOPIC_OR_PARTITION', async () => {
    const { responses } = await link.call('controller', apis.deleteTopics, request);
    return responses[0];
  });
  link.forgetTopic(name);
}

export async function growTopic(link: ClusterLink, name: string, total: number): Promise<void> {
  const topics = [{ name, count: total, assignments: null }];
  const request = { topics, timeoutMs: link.settings.requestTimeoutMs, validateOnly: false };
  await change(link, `grow the topic ${name} to ${total} partitions`, 'INVALID_PARTITIONS', async () => {
    const { results } = await link.call('controller', apis.createPartitions, request);
    return results[0];
  });
  await link.topic(name, { partition: total - 1, newTopicMs: link.settings.requestTimeoutMs });
}

/**
 * Retries a change until it is applied.
 *
 * @param done - the error which says that the change was already applied. It counts as success after an attempt that
 * got no response
 */
async function change(
  link: ClusterLink,
  what: string,
  done: string,
  attempt: () => Promise<{ readonly errorCode: number; readonly errorMessage: string | null } | undefined>,
): Promise<void> {
  let isMaybeDone = false;
  const once = async (): Promise<void> => {
    const answer = await attempt();
    if (answer === undefined || answer.errorCode === 0) return;
    const error = protocolError(`cannot ${what}`, answer.errorCode, answer.errorMessage);
    if (!isMaybeDone || error.kafkaError !== done) throw error;
  };
  await link.retry(what, once, {
    onRetry: ({ outcome }) => {
      isMaybeDone ||= outcome === 'unknown';
      // The controller may be another broker now.
      link.refresh().catch(fallbackTo(undefined));
    },
  });
}
