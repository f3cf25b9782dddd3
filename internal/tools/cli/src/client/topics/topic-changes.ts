import { apis } from '@streambus/kafka';
import type { Operation } from '@streambus/security';
import { CliError } from '../../base/errors.ts';
import { describeError } from '../client-error.ts';
import { errorNameOf } from '../error-name.ts';
import { describeMissingRight } from '../missing-right.ts';
import type { CallBroker } from '../protocol-call.ts';
import { describeUnknownTopic } from '../unknown-topic.ts';

/** Kafka's brokers support them since 2.8. */
const versions = { metadata: 9, createTopics: 5, deleteTopics: 5 } as const;
const timeoutMs = 15_000;

/** A topic in the list of all. */
export interface ListedTopic {
  readonly topic: string;
  readonly partitions: number;
  readonly replicas: number;
}

/** Settings of new topics. Without a number, the broker's default applies. */
export interface NewTopics {
  readonly partitions?: number;
  readonly replicas?: number;
  readonly config?: readonly (readonly [string, string])[];
}

/** A topic that a broker refused to create or delete. */
export interface RefusedTopic {
  readonly topic: string;
  /** The name of the error, such as `TOPIC_ALREADY_EXISTS`. */
  readonly error: string;
  /** The error with advice. */
  readonly reason: string;
}

/** Lists the topics that the user may describe, sorted by name. Partitions without a leader do not matter. */
export async function listTopics(call: CallBroker, includeInternal: boolean): Promise<readonly ListedTopic[]> {
  const { topics } = await call(apis.metadata, { topics: null, allowAutoTopicCreation: false }, versions.metadata);
  return topics
    .filter(({ isInternal }) => includeInternal || !isInternal)
    .map(({ name, partitions }) => ({
      topic: name ?? '',
      partitions: partitions.length,
      replicas: partitions[0]?.replicaNodes.length ?? 0,
    }))
    .sort((one, other) => (one.topic < other.topic ? -1 : 1));
}

/** Creates topics, or only checks whether the broker would. @returns those that it refused */
export async function createTopics(
  call: CallBroker,
  names: readonly string[],
  { partitions = -1, replicas = -1, config = [] }: NewTopics,
  { validateOnly }: { readonly validateOnly: boolean },
): Promise<readonly RefusedTopic[]> {
  if (names.length === 0) return [];
  const configs = config.map(([name, value]) => ({ name, value }));
  const topics = names.map((name) => ({
    name,
    numPartitions: partitions,
    replicationFactor: replicas,
    assignments: [],
    configs,
  }));
  const answer = await call(apis.createTopics, { topics, timeoutMs, validateOnly }, versions.createTopics);
  return refusedOf(answer.topics, 'create', call.user);
}

/** Deletes topics. @returns those that the broker refused to delete */
export async function deleteTopics(call: CallBroker, names: readonly string[]): Promise<readonly RefusedTopic[]> {
  if (names.length === 0) return [];
  const { responses } = await call(apis.deleteTopics, { topicNames: [...names], timeoutMs }, versions.deleteTopics);
  return refusedOf(responses, 'delete', call.user);
}

/** Returns the topics that do not exist, or that the user may not see. */
export async function findMissingTopics(call: CallBroker, names: readonly string[]): Promise<readonly RefusedTopic[]> {
  const request = { topics: names.map((name) => ({ name })), allowAutoTopicCreation: false };
  const { topics } = await call(apis.metadata, request, versions.metadata);
  // A partition without a leader is an error of its topic in some versions, and no reason to keep it.
  const missing = refusedOf(topics, 'describe', call.user).filter(({ error }) => error !== 'LEADER_NOT_AVAILABLE');
  if (missing.every(({ error }) => error !== 'UNKNOWN_TOPIC_OR_PARTITION')) return missing;
  const known = (await listTopics(call, false)).map(({ topic }) => topic);
  return missing.map((each) =>
    each.error === 'UNKNOWN_TOPIC_OR_PARTITION'
      ? { ...each, reason: `${each.error}: ${describeUnknownTopic(each.topic, known)}` }
      : each,
  );
}

/** An error with a line for each reason. @param action - such as `create` */
export function refusedError(action: string, refused: readonly RefusedTopic[], consequence: string): CliError {
  const byReason = Map.groupBy(refused, ({ reason }) => reason);
  const lines = Array.from(byReason, ([reason, of]) => {
    return `cannot ${action} ${of.map(({ topic }) => topic).join(', ')}: ${reason}`;
  });
  return new CliError('CLI_FAILED', `${lines.join('\n')}${consequence}`);
}

function refusedOf(
  answers: readonly {
    readonly name: string | null;
    readonly errorCode: number;
    readonly errorMessage?: string | null;
  }[],
  operation: Operation,
  user: string | undefined,
): readonly RefusedTopic[] {
  return answers
    .filter(({ errorCode }) => errorCode !== 0)
    .map(({ name, errorCode, errorMessage }) => {
      const error = errorNameOf(errorCode);
      const topic = name ?? '';
      const reason =
        error === 'TOPIC_AUTHORIZATION_FAILED'
          ? describeMissingRight(error, user, { operation, type: 'topic', name: topic })
          : describeError(error, errorMessage ?? '');
      return { topic, error, reason };
    });
}
