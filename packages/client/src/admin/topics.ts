import type { ClusterLink } from '../cluster/cluster-link.ts';
import { checkTopicName } from '../records/topics/topic.ts';
import { ClientError } from '../support/errors/client-error.ts';
import { type ConfigChanges, toEntries } from './configs.ts';
import { readMetadata } from './operations/metadata.ts';
import { kafkaErrorOf, throwIfAny } from './operations/results.ts';
import type { ChangeOptions } from './operations/transport.ts';
import { refreshCached } from './refresh-cached.ts';
import { creationAttempt, deletionAttempt, growthAttempt, type TopicAttempt } from './topic-attempts.ts';
import { withRetries } from './with-retries.ts';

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

export interface TopicOptions {
  /** Default: the cluster's default. */
  readonly partitions?: number;
  /** Default: the cluster's default. */
  readonly replicationFactor?: number;
  /** Another name of `replicationFactor`, which takes precedence. */
  readonly replicas?: number;
  /** Succeeds if the topic exists, and leaves it as it is. Default false. */
  readonly ifNotExists?: boolean;
  /** Settings such as `{ 'retention.ms': 86_400_000 }`. */
  readonly config?: ConfigChanges;
}

export async function listTopics(link: ClusterLink): Promise<readonly TopicSummary[]> {
  const topics = await withRetries(link, 'list the topics', async (transport) => {
    const metadata = await readMetadata(transport);
    throwIfAny(metadata.errors);
    return [...metadata.topics.values()];
  });
  return topics
    .filter(({ isInternal }) => !isInternal)
    .map(({ name, id, partitions }) => ({
      name,
      id,
      partitions: partitions.map(({ partition, leader, replicas, inSyncReplicas }) => ({
        partition,
        leader: leader < 0 ? undefined : leader,
        replicas,
        inSync: inSyncReplicas,
      })),
    }));
}

export async function createTopic(
  link: ClusterLink,
  name: string,
  { partitions, replicas, replicationFactor = replicas, ifNotExists, config = {} }: TopicOptions = {},
): Promise<void> {
  const topic = { name: checkTopicName(name), partitions, replicas: replicationFactor, configs: toEntries(config) };
  const attempt = creationAttempt([topic], optionsOf(link));
  let deletedId: string | undefined;
  try {
    await change(link, `create the topic ${name}`, attempt);
    deletedId = attempt.earlierIdOf(name);
  } catch (thrown) {
    if (!ifNotExists) throw thrown;
    if (kafkaErrorOf(thrown) !== 'TOPIC_ALREADY_EXISTS') await requireExisting(link, name, thrown);
  }
  await refreshCached(link, [name]);
  if (deletedId !== undefined) await awaitRemoval(link, name, deletedId);
  // The topic was created, so a slow metadata propagation is not an error.
  await link.topic(name, { newTopicMs: link.settings.requestTimeoutMs });
}

/** A broker checks the Create permission first, which an existing topic does not need. */
async function requireExisting(link: ClusterLink, name: string, refusal: unknown): Promise<void> {
  if (!(refusal instanceof ClientError) || refusal.code !== 'CLIENT_DENIED') throw refusal;
  await refreshCached(link, [name]);
  await link.topic(name, { newTopicMs: 0 }).catch(() => Promise.reject(refusal));
}

/** A broker that has yet to learn of a deletion acknowledges records for the deleted topic, and then removes them. */
export function awaitRemoval(link: ClusterLink, name: string, deletedId: string): Promise<void> {
  return link.retry(`find the new topic ${name}`, async () => {
    await link.follow([name], false);
    if (link.view.topic(name)?.id !== deletedId) return;
    const message = 'the metadata still has the deleted topic of that name';
    throw new ClientError('CLIENT_TIMEOUT', message, { outcome: 'unknown', retriable: true });
  });
}

export async function deleteTopic(link: ClusterLink, name: string): Promise<void> {
  await change(link, `delete the topic ${name}`, deletionAttempt([name], optionsOf(link)));
  link.forgetTopic(name);
}

export async function growTopic(link: ClusterLink, name: string, count: number): Promise<void> {
  const what = `grow the topic ${name} to ${count} partitions`;
  await change(link, what, growthAttempt([{ name, count }], optionsOf(link)));
  await link.topic(name, { partition: count - 1, newTopicMs: link.settings.requestTimeoutMs });
}

function optionsOf({ settings }: ClusterLink): ChangeOptions {
  return { timeoutMs: settings.requestTimeoutMs };
}

function change(link: ClusterLink, what: string, attempt: TopicAttempt): Promise<void> {
  return withRetries(link, what, async (transport, mayBeApplied) => throwIfAny(await attempt(transport, mayBeApplied)));
}
