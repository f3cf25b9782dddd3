import type { ShareGroupTopic, ShareStateSummary } from '@streambus/coordinator';
import {
  apis,
  type DescribeShareGroupOffsetsRequest,
  type DescribeShareGroupOffsetsResponseInput,
  type ErrorName,
  errorCode,
} from '@streambus/kafka';
import { reportIfProgrammingError, toError } from '@streambus/runtime';
import type { Handler, RequestContext } from '@streambus/server';
import { hasManagedGroups } from '../cluster/features.ts';
import { isGroupOfQueue } from '../groups/queue-group.ts';
import { noTopicId } from '../responses/topic-id.ts';
import type { BrokerServices } from '../services/services.ts';
import { duringUpgrade } from './membership.ts';

type Services = Pick<BrokerServices, 'authorizer' | 'coordinator' | 'replicaPositions' | 'store'>;
type Group = DescribeShareGroupOffsetsRequest['groups'][number];
type DescribedGroup = DescribeShareGroupOffsetsResponseInput['groups'][number];
type DescribedTopic = DescribedGroup['topics'][number];
type DescribedPartition = DescribedTopic['partitions'][number];

/** Returns where share groups are in their partitions, and how many records are left. */
export function describeShareGroupOffsetsHandler(services: Services): Handler<typeof apis.describeShareGroupOffsets> {
  return {
    api: apis.describeShareGroupOffsets,
    handle: async (request, context) => ({
      throttleTimeMs: 0,
      groups: await Promise.all(request.groups.map((group) => describeGroup(services, context, group))),
    }),
  };
}

async function describeGroup(services: Services, context: RequestContext, group: Group): Promise<DescribedGroup> {
  const { authorizer, coordinator, store } = services;
  const { groupId } = group;
  const refused = (error: ErrorName, errorMessage: string | null): DescribedGroup => ({
    groupId,
    topics: [],
    errorCode: errorCode(error),
    errorMessage,
  });
  if (!hasManagedGroups(store.state)) return refused('UNSUPPORTED_VERSION', duringUpgrade);
  if (!authorizer.allows(context, 'describe', 'group', groupId))
    return refused('GROUP_AUTHORIZATION_FAILED', `the client may not describe group ${groupId}`);
  const { error, errorMessage, topics: all } = coordinator.shareGroups.topicsOf(groupId);
  if (error !== 'NONE') return refused(error, errorMessage);
  const started = all.filter(({ topicName }) => !isGroupOfQueue(store.state, groupId, topicName));
  const isVisible = (name: string): boolean => authorizer.allows(context, 'describe', 'topic', name);
  const wanted = group.topics?.map(({ topicName, partitions }) => ({
    topicName,
    topicId: store.state.topics.get(topicName)?.topicId ?? noTopicId,
    partitions,
  }));
  const topics = wanted ?? started.filter(({ topicName }) => isVisible(topicName));
  const startedByName = new Map(started.map((topic) => [topic.topicName, topic]));
  const read = await Promise.all(
    topics.map(async (topic) => {
      const known = startedByName.get(topic.topicName);
      const states = isVisible(topic.topicName)
        ? await Promise.all(topic.partitions.map((index) => readState(services, groupId, known, index)))
        : undefined;
      return { ...topic, states };
    }),
  );
  // The ends are read last: records that arrive and finish in between then overstate the lag instead of hiding it.
  const ends = await services.replicaPositions.highWatermarks(
    read.flatMap(({ topicName: name, states = [] }) =>
      states.flatMap(({ index, summary }) => (summary === undefined ? [] : { name, partition: index })),
    ),
  );
  const described = read.map(({ topicName, topicId, partitions, states }) => {
    if (states === undefined) return refusedTopic(topicName, partitions);
    // Only a started partition has a lag. The name of any other may be so long that hashing a key for each takes minutes.
    const endOf = ({ index, summary }: PartitionState) => summary && ends.get(`${topicName}-${index}`);
    return { topicName, topicId, partitions: states.map((state) => describe(state, endOf(state))) };
  });
  return { groupId, topics: described, errorCode: errorCode('NONE'), errorMessage: null };
}

function refusedTopic(topicName: string, partitions: readonly number[]): DescribedTopic {
  const errorMessage = `the client may not describe topic ${topicName}`;
  return {
    topicName,
    topicId: noTopicId,
    partitions: partitions.map((partitionIndex) => ({
      partitionIndex,
      startOffset: -1,
      leaderEpoch: 0,
      lag: -1,
      errorCode: errorCode('TOPIC_AUTHORIZATION_FAILED'),
      errorMessage,
    })),
  };
}

interface PartitionState {
  readonly index: number;
  /** Undefined if the group has not started in the partition. */
  readonly summary?: ShareStateSummary | undefined;
  readonly failure?: string;
}

async function readState(
  { coordinator }: Services,
  groupId: string,
  topic: ShareGroupTopic | undefined,
  index: number,
): Promise<PartitionState> {
  if (topic?.partitions.includes(index) !== true) return { index };
  try {
    return { index, summary: await coordinator.shareGroups.progressOf(groupId, topic.topicId, index) };
  } catch (thrown) {
    reportIfProgrammingError(thrown);
    return { index, failure: toError(thrown).message };
  }
}

function describe({ index, summary, failure }: PartitionState, end: number | undefined): DescribedPartition {
  return {
    partitionIndex: index,
    startOffset: summary?.startOffset ?? -1,
    leaderEpoch: summary?.leaderEpoch ?? 0,
    lag: summary === undefined ? -1 : lagOf(summary, end),
    errorCode: errorCode(failure === undefined ? 'NONE' : 'COORDINATOR_NOT_AVAILABLE'),
    errorMessage: failure ?? null,
  };
}

/** The records that the group has not finished; -1 if that is unknown, or the group has not started. */
function lagOf({ startOffset, deliveryCompleteCount }: ShareStateSummary, end: number | undefined): number {
  if (startOffset < 0 || deliveryCompleteCount < 0 || end === undefined) return -1;
  // A state that is ahead of the log, as after a truncation, says nothing about the records in it.
  return Math.max(-1, end - startOffset - deliveryCompleteCount);
}
