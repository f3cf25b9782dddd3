import { type ClusterLink, deleteRecords, findOffsets } from '@streambus/client/parts';
import { apis, errorCodes } from '@streambus/kafka';
import { convertError, describeCode, protocolErrorOf } from '../errors/convert-error.ts';
import { KafkaJSCreateTopicError, type KafkaJSError, KafkaJSNonRetriableError } from '../errors/errors.ts';
import {
  KafkaJSAggregateError,
  KafkaJSDeleteTopicRecordsError,
  type KafkaJSDeleteTopicRecordsErrorPartition,
} from '../errors/state-errors.ts';
import { describeTopics } from '../topics/describe-topics.ts';
import type { Admin, ITopicConfig } from './admin-types.ts';
import { askController } from './ask-controller.ts';
import { checkList, checkText, checkTopics, shown } from './check.ts';

const defaultTimeoutMs = 5000;

type Options<Method extends keyof Admin> = Admin[Method] extends (options: infer Argument) => unknown
  ? Argument
  : never;

export async function createTopics(link: ClusterLink, options: Options<'createTopics'>): Promise<boolean> {
  const { topics, validateOnly = false, timeout = defaultTimeoutMs, waitForLeaders = true } = options;
  const names = checkList(topics, 'topics').map(({ topic }) => topic);
  checkTopics(names);
  const request = { topics: topics.map(toCreation), timeoutMs: timeout, validateOnly };
  const what = `create the topics ${names.join(', ')}`;
  const { response, isRepeated } = await askController(link, what, apis.createTopics, request, (answer) =>
    answer.topics.map(({ errorCode }) => errorCode),
  );
  const isDone = (code: number): boolean => code === 0 || (isRepeated && code === errorCodes.TOPIC_ALREADY_EXISTS);
  const refused = response.topics.filter(({ errorCode }) => !isDone(errorCode));
  if (refused.length > 0) {
    if (refused.every(({ errorCode }) => errorCode === errorCodes.TOPIC_ALREADY_EXISTS)) return false;
    const errors = refused.map(
      ({ errorCode, errorMessage, name }) => new KafkaJSCreateTopicError(describeCode(errorCode, errorMessage), name),
    );
    const reasons = errors.map(({ topic, message }) => `${topic}: ${message}`);
    throw new KafkaJSAggregateError(`Topic creation errors: ${reasons.join('; ')}`, errors);
  }
  if (waitForLeaders && !validateOnly) await Promise.all(names.map((topic) => link.topic(topic)));
  return true;
}

function toCreation({
  topic,
  numPartitions = -1,
  replicationFactor = -1,
  replicaAssignment = [],
  configEntries = [],
}: ITopicConfig) {
  for (const entry of checkList(configEntries ?? [], `configEntries for the topic ${topic}`))
    if (typeof entry?.name !== 'string' || typeof entry?.value !== 'string')
      throw new KafkaJSNonRetriableError(
        `Invalid configEntries for topic "${topic}": ${shown(entry)}; name and value must be strings`,
      );
  // An explicit assignment determines the partition count and the replication factor.
  const isAssigned = replicaAssignment.length > 0;
  return {
    name: topic,
    numPartitions: isAssigned ? -1 : numPartitions,
    replicationFactor: isAssigned ? -1 : replicationFactor,
    assignments: replicaAssignment.map(({ partition, replicas }) => ({
      partitionIndex: partition,
      brokerIds: replicas,
    })),
    configs: configEntries ?? [],
  };
}

export async function deleteTopics(link: ClusterLink, options: Options<'deleteTopics'>): Promise<void> {
  const { topics, timeout = defaultTimeoutMs } = options;
  checkTopics(checkList(topics, 'topics'));
  const request = { topics: topics.map((name) => ({ name })), topicNames: topics, timeoutMs: timeout };
  const what = `delete the topics ${topics.join(', ')}`;
  const { response, isRepeated } = await askController(link, what, apis.deleteTopics, request, ({ responses }) =>
    responses.map(({ errorCode }) => errorCode),
  );
  for (const { name, errorCode } of response.responses) if (errorCode === 0 && name !== null) link.forgetTopic(name);
  const isDone = (code: number): boolean =>
    code === 0 || (isRepeated && code === errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
  const refused = response.responses.find(({ errorCode }) => !isDone(errorCode));
  if (refused !== undefined) throw protocolErrorOf(refused.errorCode, refused.errorMessage);
}

export async function createPartitions(link: ClusterLink, options: Options<'createPartitions'>): Promise<boolean> {
  const { topicPartitions, validateOnly = false, timeout = defaultTimeoutMs } = options;
  checkTopics(checkList(topicPartitions, 'topicPartitions', false).map(({ topic }) => topic));
  const topics = topicPartitions.map(({ topic, count, assignments }) => ({
    name: topic,
    count,
    assignments: assignments?.map((brokerIds) => ({ brokerIds })) ?? null,
  }));
  const request = { topics, timeoutMs: timeout, validateOnly };
  const { response, isRepeated } = await askController(
    link,
    'create partitions',
    apis.createPartitions,
    request,
    ({ results }) => results.map(({ errorCode }) => errorCode),
  );
  const isDone = (code: number): boolean => code === 0 || (isRepeated && code === errorCodes.INVALID_PARTITIONS);
  const refused = response.results.find(({ errorCode }) => !isDone(errorCode));
  if (refused !== undefined) throw protocolErrorOf(refused.errorCode, refused.errorMessage);
  await link.refresh();
  return true;
}

export async function fetchTopicMetadata(
  link: ClusterLink,
  { topics }: { readonly topics?: string[] } = {},
): ReturnType<Admin['fetchTopicMetadata']> {
  for (const topic of checkList(topics ?? [], 'topics')) checkText(topic, 'topic');
  const { topicMetadata } = await describeTopics(link, topics?.length ? topics : null);
  const refused = topicMetadata.find(({ topicErrorCode }) => topicErrorCode !== 0);
  if (refused !== undefined)
    throw protocolErrorOf(refused.topicErrorCode, `${describeCode(refused.topicErrorCode).message} (${refused.topic})`);
  return {
    topics: topicMetadata.map(({ topic, partitionMetadata }) => ({ name: topic, partitions: partitionMetadata })),
  };
}

export async function fetchTopicOffsets(link: ClusterLink, topic: string): ReturnType<Admin['fetchTopicOffsets']> {
  checkText(topic, 'topic');
  const highs = await findOffsets(link, topic, 'latest');
  const lows = new Map(
    (await findOffsets(link, topic, 'earliest')).map(({ partition, offset }) => [partition, offset]),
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
  checkText(topic, 'topic');
  const position = timestamp === undefined ? 'latest' : new Date(Number(timestamp));
  const offsets = await findOffsets(link, topic, position);
  return offsets.map(({ partition, offset }) => ({ partition, offset: String(offset) }));
}

export async function deleteTopicRecords(link: ClusterLink, options: Options<'deleteTopicRecords'>): Promise<void> {
  const { topic, partitions } = options;
  checkText(topic, 'topic');
  const results = await Promise.allSettled(
    checkList(partitions, 'partitions', false).map(({ partition, offset }) =>
      deleteRecords(link, [{ topic, partition, offset: Number(offset) }]),
    ),
  );
  const failed = results.flatMap((result, at): KafkaJSDeleteTopicRecordsErrorPartition[] => {
    const { partition = -1, offset = '' } = partitions[at] ?? {};
    return result.status === 'fulfilled'
      ? []
      : [{ partition, offset, error: convertError(result.reason) as KafkaJSError }];
  });
  if (failed.length > 0) throw new KafkaJSDeleteTopicRecordsError({ topic, partitions: failed });
}
