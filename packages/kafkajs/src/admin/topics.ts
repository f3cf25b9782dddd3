import * as operations from '@streambus/client/admin';
import { awaitRemoval, type ClusterLink, edges } from '@streambus/client/parts';
import { checkArray, checkNonEmptyArray, checkString, checkTopics } from '../arguments/check.ts';
import { fromString, toNumber } from '../arguments/with-defaults.ts';
import { describeCode, protocolErrorOf } from '../errors/convert-error.ts';
import { KafkaJSCreateTopicError } from '../errors/errors.ts';
import { KafkaJSAggregateError } from '../errors/state-errors.ts';
import { describeTopics } from '../topics/describe-topics.ts';
import { findStableOffsets, positionOf } from '../topics/topic-offsets.ts';
import type { Admin, ITopicConfig } from './admin-types.ts';
import { checkConfigEntries } from './configs.ts';
import { describeError, retryIfControllerMoved } from './item-errors.ts';

const { kafkaErrorOf, throwIfAny, withRetries } = operations;
const defaultTimeoutMs = 5000;

type Options<Method extends keyof Admin> = Admin[Method] extends (options: infer Argument) => unknown
  ? Argument
  : never;

/**
 * Changes topics at the controller. Those that a quota refuses are tried again, because brokers only delay the older
 * requests of kafkajs (KIP-599).
 *
 * @returns the errors by topic
 */
function changeTopics<Topic extends { readonly name: string }>(
  link: ClusterLink,
  what: string,
  topics: readonly Topic[],
  attemptFor: (topics: readonly Topic[]) => operations.TopicAttempt,
): Promise<operations.Errors<string>> {
  const refused = new Map<string, Error>();
  let attempt = attemptFor(topics);
  return withRetries(link, what, async (transport, mayBeApplied) => {
    const throttled = new Map<string, Error>();
    for (const [name, error] of retryIfControllerMoved(await attempt(transport, mayBeApplied)))
      (kafkaErrorOf(error) === 'THROTTLING_QUOTA_EXCEEDED' ? throttled : refused).set(name, error);
    if (throttled.size > 0) attempt = attemptFor(topics.filter(({ name }) => throttled.has(name)));
    throwIfAny(throttled);
    return refused;
  });
}

export async function createTopics(link: ClusterLink, options: Options<'createTopics'>): Promise<boolean> {
  const { topics, validateOnly, waitForLeaders = true } = options;
  const timeoutMs = toNumber('timeout', options.timeout) ?? defaultTimeoutMs;
  const names = checkArray(topics, 'topics').map(({ topic }) => topic);
  checkTopics(names);
  const wanted = topics.map(toNewTopic);
  const attempts = new Map<string, ReturnType<typeof operations.creationAttempt>>();
  const refused = await changeTopics(link, `create the topics ${names.join(', ')}`, wanted, (pending) => {
    const attempt = operations.creationAttempt(pending, { timeoutMs, validateOnly });
    for (const { name } of pending) attempts.set(name, attempt);
    return attempt;
  });
  const reasons = [...refused.values()];
  if (reasons.some((error) => kafkaErrorOf(error) !== 'TOPIC_ALREADY_EXISTS')) {
    const errors = Array.from(refused, ([name, error]) => new KafkaJSCreateTopicError(describeError(error), name));
    throw new KafkaJSAggregateError(reasons.map(({ message }) => message).join('; '), errors);
  }
  if (validateOnly) return refused.size === 0;
  for (const [name, attempt] of attempts) {
    const deletedId = refused.has(name) ? undefined : attempt.earlierIdOf(name);
    if (deletedId !== undefined) await awaitRemoval(link, name, deletedId);
  }
  if (refused.size > 0) return false;
  if (waitForLeaders) await Promise.all(names.map((topic) => link.topic(topic)));
  return true;
}

function toIds(ids: number[]): number[] {
  return checkArray(ids, 'replicas').map(fromString);
}

function toNewTopic(config: ITopicConfig): operations.NewTopic {
  const { topic, configEntries, replicaAssignment } = config;
  checkArray(replicaAssignment ?? [], `replicaAssignment of ${topic}`);
  checkConfigEntries(configEntries ?? [], topic);
  return {
    name: topic,
    partitions: fromString(config.numPartitions),
    replicas: fromString(config.replicationFactor),
    assignments: replicaAssignment?.map(({ partition, replicas }) => ({
      partition: fromString(partition),
      replicas: toIds(replicas),
    })),
    configs: configEntries?.map(({ name, value }) => [name, value]),
  };
}

export async function deleteTopics(link: ClusterLink, options: Options<'deleteTopics'>): Promise<void> {
  const { topics } = options;
  const timeoutMs = toNumber('timeout', options.timeout) ?? defaultTimeoutMs;
  const names = [...new Set(checkArray(topics, 'topics'))];
  checkTopics(names);
  const refused = await changeTopics(
    link,
    `delete the topics ${names.join(', ')}`,
    names.map((name) => ({ name })),
    (pending) =>
      operations.deletionAttempt(
        pending.map(({ name }) => name),
        { timeoutMs },
      ),
  );
  for (const name of names) if (!refused.has(name)) link.forgetTopic(name);
  throwIfAny(refused);
}

export async function createPartitions(link: ClusterLink, options: Options<'createPartitions'>): Promise<boolean> {
  const { topicPartitions, validateOnly } = options;
  const timeoutMs = toNumber('timeout', options.timeout) ?? defaultTimeoutMs;
  checkTopics(checkNonEmptyArray(topicPartitions, 'topicPartitions').map(({ topic }) => topic));
  const wanted = topicPartitions.map(({ topic, count, assignments }) => ({
    name: topic,
    count: fromString(count),
    assignments: assignments?.length ? checkArray(assignments, `assignments of ${topic}`).map(toIds) : undefined,
  }));
  throwIfAny(
    await changeTopics(link, 'create partitions', wanted, (pending) =>
      operations.growthAttempt(pending, { timeoutMs, validateOnly }),
    ),
  );
  await link.refresh();
  return true;
}

export async function fetchTopicMetadata(
  link: ClusterLink,
  { topics }: { readonly topics?: string[] } = {},
): ReturnType<Admin['fetchTopicMetadata']> {
  for (const topic of checkArray(topics ?? [], 'topics')) checkString(topic, 'topic');
  const { topicMetadata } = await describeTopics(link, topics?.length ? topics : null);
  const refused = topicMetadata.find(({ topicErrorCode }) => topicErrorCode !== 0);
  if (refused !== undefined)
    throw protocolErrorOf(refused.topicErrorCode, `${describeCode(refused.topicErrorCode).message} (${refused.topic})`);
  return {
    topics: topicMetadata.map(({ topic, partitionMetadata }) => ({ name: topic, partitions: partitionMetadata })),
  };
}

export async function fetchTopicOffsets(link: ClusterLink, topic: string): ReturnType<Admin['fetchTopicOffsets']> {
  checkString(topic, 'topic');
  const highs = await findStableOffsets(link, topic, 'latest');
  const lows = new Map(
    (await findStableOffsets(link, topic, 'earliest')).map(({ partition, offset }) => [partition, offset]),
  );
  return highs.map(({ partition, offset }) => {
    const high = String(offset);
    return { partition, offset: high, high, low: String(lows.get(partition)) };
  });
}

export async function fetchTopicOffsetsByTimestamp(
  link: ClusterLink,
  topic: string,
  timestamp?: number,
): ReturnType<Admin['fetchTopicOffsetsByTimestamp']> {
  checkString(topic, 'topic');
  const position = positionOf(timestamp ?? edges.end);
  const offsets = await findStableOffsets(link, topic, position);
  return offsets.map(({ partition, offset }) => ({ partition, offset: String(offset) }));
}
