import { type ClusterLink, protocolError } from '@streambus/client/parts';
import { apis } from '@streambus/kafka';
import { describeCode, protocolErrorOf } from '../errors/convert-error.ts';
import { KafkaJSAlterPartitionReassignmentsError, KafkaJSNonRetriableError } from '../errors/errors.ts';
import { KafkaJSAggregateError } from '../errors/state-errors.ts';
import type { Admin } from './admin-types.ts';
import { askController } from './ask-controller.ts';
import { checkList, checkText, checkTopics, shown } from './check.ts';

const defaultTimeoutMs = 5000;

const isId = (id: unknown): boolean => Number.isInteger(id) && Number(id) >= 0;

export async function alterPartitionReassignments(
  link: ClusterLink,
  { topics, timeout = defaultTimeoutMs }: Parameters<Admin['alterPartitionReassignments']>[0],
): Promise<void> {
  checkTopics(checkList(topics, 'topics').map(({ topic }) => topic));
  for (const { topic, partitionAssignment } of topics)
    for (const entry of checkList(partitionAssignment, `partitions array for topic: ${topic}`))
      if (!isId(entry.partition) || !checkList(entry.replicas, `replica assignment for topic: ${topic}`).every(isId))
        throw new KafkaJSNonRetriableError(
          `Invalid replica assignment: ${shown(entry)} for topic: ${topic}; partition and replicas are integers from 0`,
        );
  const request = {
    timeoutMs: timeout,
    topics: topics.map(({ topic, partitionAssignment }) => ({
      name: topic,
      partitions: partitionAssignment.map(({ partition, replicas }) => ({ partitionIndex: partition, replicas })),
    })),
  };
  const { response } = await askController(
    link,
    'reassign partitions',
    apis.alterPartitionReassignments,
    request,
    ({ errorCode }) => [errorCode],
  );
  if (response.errorCode !== 0) throw protocolErrorOf(response.errorCode, response.errorMessage);
  const errors = response.responses.flatMap(({ name, partitions }) =>
    partitions
      .filter(({ errorCode }) => errorCode !== 0)
      .map(
        ({ partitionIndex, errorCode, errorMessage }) =>
          new KafkaJSAlterPartitionReassignmentsError(describeCode(errorCode, errorMessage), name, partitionIndex),
      ),
  );
  if (errors.length === 0) return;
  const reasons = errors.map(({ topic, partition, message }) => `${topic}-${partition}: ${message}`);
  throw new KafkaJSAggregateError(`Errors altering partition reassignments: ${reasons.join('; ')}`, errors);
}

export async function listPartitionReassignments(
  link: ClusterLink,
  { topics, timeout = defaultTimeoutMs }: Parameters<Admin['listPartitionReassignments']>[0] = {},
): ReturnType<Admin['listPartitionReassignments']> {
  for (const { topic, partitions } of checkList(topics ?? [], 'topics')) {
    checkText(topic, 'topic');
    checkList(partitions, `partitions of ${topic}`);
  }
  const request = {
    timeoutMs: timeout,
    topics: topics?.map(({ topic, partitions }) => ({ name: topic, partitionIndexes: partitions })) ?? null,
  };
  const what = 'list partition reassignments';
  const answer = await link.retry(what, async () => {
    const found = await link.call('controller', apis.listPartitionReassignments, request);
    if (found.errorCode !== 0) throw protocolError(`cannot ${what}`, found.errorCode, found.errorMessage);
    return found;
  });
  return {
    topics: answer.topics.map(({ name, partitions }) => ({
      topic: name,
      partitions: partitions.map(({ partitionIndex, replicas, addingReplicas, removingReplicas }) => ({
        partitionIndex,
        replicas: [...replicas],
        addingReplicas: [...addingReplicas],
        removingReplicas: [...removingReplicas],
      })),
    })),
  };
}
