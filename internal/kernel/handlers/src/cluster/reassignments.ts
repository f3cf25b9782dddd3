import { checkReassignments } from '@streambus/broker-api';
import {
  type AlterPartitionReassignmentsRequest,
  type AlterPartitionReassignmentsResponseInput,
  apis,
  type ErrorName,
  errorCode,
  type ListPartitionReassignmentsRequest,
  type ListPartitionReassignmentsResponseInput,
} from '@streambus/kafka';
import {
  type CommandOf,
  checkEach,
  isBeingReassigned,
  MetadataError,
  type MetadataState,
  type Partition,
  partitionsInReassignment,
  type Refusal,
  type SingleCommand,
  submitEach,
} from '@streambus/metadata';
import { reportIfProgrammingError, toError } from '@streambus/runtime';
import type { Handler } from '@streambus/server';
import { changeTimeout } from '../responses/change-timeout.ts';
import { clusterRefusal } from '../responses/cluster-refusal.ts';
import { metadataErrorName } from '../responses/metadata-errors.ts';
import type { BrokerServices } from '../services/services.ts';

type Services = Pick<BrokerServices, 'authorizer' | 'clock' | 'logger' | 'store'>;

type MovedTopic = AlterPartitionReassignmentsRequest['topics'][number];
type ResponseTopic = AlterPartitionReassignmentsResponseInput['responses'][number];
type MovingTopic = ListPartitionReassignmentsResponseInput['topics'][number];

/** Limit on partitions that one request may move; the same as for creating partitions. */
const maxPartitionsPerRequest = 10_000;

/** Starts or cancels moves of partitions to other brokers (KIP-455). */
export function alterPartitionReassignmentsHandler(
  services: Services,
): Handler<typeof apis.alterPartitionReassignments> {
  return {
    api: apis.alterPartitionReassignments,
    async handle({ topics, timeoutMs, allowReplicationFactorChange }, context) {
      const refusal = clusterRefusal(services, context, 'alter');
      if (refusal !== undefined) {
        const responses = topics.map(({ name, partitions }) => ({
          name,
          partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, ...refusal })),
        }));
        return { throttleTimeMs: 0, ...refusal, allowReplicationFactorChange, responses };
      }
      const count = topics.reduce((sum, { partitions }) => sum + partitions.length, 0);
      if (count > maxPartitionsPerRequest) {
        return { ...tooMany(count), allowReplicationFactorChange, responses: [] };
      }
      try {
        const call = { timeoutMs: changeTimeout(timeoutMs) };
        const { state } = services.store;
        const resized = allowReplicationFactorChange ? noPartitions : partitionsOfAnotherSize(state, topics);
        // An unknown name may be so long that hashing a key for each partition takes seconds.
        const isWanted = ({ name, partition }: Move): boolean =>
          !state.topics.has(name) || !resized.has(`${name}-${partition}`);
        const refusals = await submitEach(services, topics.flatMap(commandsFor).filter(isWanted), call);
        let next = 0;
        const makeResponse = (name: string, partition: number): ResponseTopic['partitions'][number] =>
          isWanted({ name, partition }) ? partitionResponse(partition, refusals[next++]) : refusedSize(partition);
        return {
          ...succeeded,
          allowReplicationFactorChange,
          responses: topics.map(({ name, partitions }) => ({
            name,
            partitions: partitions.map(({ partitionIndex }) => makeResponse(name, partitionIndex)),
          })),
        };
      } catch (thrown) {
        reportIfProgrammingError(thrown);
        return { ...failure(services, thrown), allowReplicationFactorChange, responses: [] };
      }
    },
  };
}

function tooMany(count: number): Head {
  const message = `the request names ${count} partitions; one may move at most ${maxPartitionsPerRequest}`;
  return failed('POLICY_VIOLATION', message);
}

/** Checks moves without starting them. */
export function checkReassignmentsHandler(services: Services): Handler<typeof checkReassignments> {
  return {
    api: checkReassignments,
    async handle({ moves }, context) {
      const refusal = clusterRefusal(services, context, 'alter');
      if (refusal !== undefined) return { throttleTimeMs: 0, ...refusal, refusals: [] };
      if (moves.length > maxPartitionsPerRequest) return { ...tooMany(moves.length), refusals: [] };
      const commands = moves.map(
        ({ topic: name, partition, replicas: targetReplicas }) =>
          ({ kind: 'beginReassignment', name, partition, targetReplicas }) as const,
      );
      try {
        const responses = await checkEach(services, commands);
        const refusals = moves.flatMap(({ topic, partition }, index) => {
          const reason = responses[index]?.message;
          return reason === undefined ? [] : [{ topic, partition, reason }];
        });
        return { ...succeeded, refusals };
      } catch (thrown) {
        reportIfProgrammingError(thrown);
        return { ...failure(services, thrown), refusals: [] };
      }
    },
  };
}

type Move = Pick<CommandOf<'beginReassignment'>, 'name' | 'partition'>;

const noPartitions: ReadonlySet<string> = new Set();

/** Returns the partitions whose number of replicas would change, as `TOPIC-PARTITION`. */
function partitionsOfAnotherSize({ topics: known }: MetadataState, topics: readonly MovedTopic[]): ReadonlySet<string> {
  const resized = topics.flatMap(({ name, partitions }) =>
    partitions.flatMap(({ partitionIndex, replicas }) => {
      const partition = known.get(name)?.partitions[partitionIndex];
      if (partition === undefined || replicas === null) return [];
      const count = partition.replicas.length - partition.addingReplicas.length;
      return replicas.length === count ? [] : [`${name}-${partitionIndex}`];
    }),
  );
  return new Set(resized);
}

function refusedSize(partitionIndex: number): ResponseTopic['partitions'][number] {
  const errorMessage = 'the number of replicas would change, which the request does not allow';
  return { partitionIndex, errorCode: errorCode('INVALID_REPLICATION_FACTOR'), errorMessage };
}

function commandsFor({ name, partitions }: MovedTopic): (SingleCommand & Move)[] {
  return partitions.map(({ partitionIndex: partition, replicas }) =>
    replicas === null
      ? { kind: 'cancelReassignment', name, partition }
      : { kind: 'beginReassignment', name, partition, targetReplicas: replicas },
  );
}

function partitionResponse(partitionIndex: number, refusal: Refusal | undefined): ResponseTopic['partitions'][number] {
  if (refusal === undefined) return { partitionIndex, errorCode: errorCode('NONE'), errorMessage: null };
  const { code, message } = refusal;
  // An unknown broker is an error of the assignment that names it.
  const error =
    code === 'UNKNOWN_BROKER' ? 'INVALID_REPLICA_ASSIGNMENT' : metadataErrorName(new MetadataError(code, message));
  return { partitionIndex, errorCode: errorCode(error), errorMessage: message };
}

/** Lists the current moves of partitions. */
export function listPartitionReassignmentsHandler(services: Services): Handler<typeof apis.listPartitionReassignments> {
  return {
    api: apis.listPartitionReassignments,
    async handle({ topics, timeoutMs }, context) {
      const refusal = clusterRefusal(services, context, 'describe');
      if (refusal !== undefined) return { throttleTimeMs: 0, ...refusal, topics: [] };
      try {
        const state = await services.store.read({ barrier: true, timeoutMs: changeTimeout(timeoutMs) });
        return { ...succeeded, topics: movingTopics(state, topics) };
      } catch (thrown) {
        reportIfProgrammingError(thrown);
        return { ...failure(services, thrown), topics: [] };
      }
    },
  };
}

function movingTopics(state: MetadataState, asked: ListPartitionReassignmentsRequest['topics']): MovingTopic[] {
  const { topics } = state;
  const wanted =
    asked?.map(({ name, partitionIndexes }) => ({ name, indexes: new Set(partitionIndexes) })) ??
    Array.from(new Set(partitionsInReassignment(state).map(({ name }) => name)), (name) => ({
      name,
      indexes: undefined,
    }));
  return wanted.flatMap(({ name, indexes }) => {
    const partitions = (topics.get(name)?.partitions ?? []).flatMap((partition, index) =>
      isBeingReassigned(partition) && indexes?.has(index) !== false ? [moving(index, partition)] : [],
    );
    return partitions.length > 0 ? [{ name, partitions }] : [];
  });
}

function moving(partitionIndex: number, partition: Partition): MovingTopic['partitions'][number] {
  const { replicas, addingReplicas, removingReplicas } = partition;
  return { partitionIndex, replicas, addingReplicas, removingReplicas };
}

interface Head {
  readonly throttleTimeMs: number;
  readonly errorCode: number;
  readonly errorMessage: string | null;
}

const succeeded: Head = { throttleTimeMs: 0, errorCode: errorCode('NONE'), errorMessage: null };

function failed(error: ErrorName, errorMessage: string): Head {
  return { throttleTimeMs: 0, errorCode: errorCode(error), errorMessage };
}

function failure({ logger }: Services, thrown: unknown): Head {
  const error = toError(thrown);
  if (!(error instanceof MetadataError)) logger.error({ err: error }, 'checking partition reassignments failed');
  return failed(metadataErrorName(error), error.message);
}
