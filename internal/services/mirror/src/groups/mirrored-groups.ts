import { consumerProtocolAssignment, decodeMessage, KafkaError, offsetsTopicName } from '@streambus/kafka';
import type { Topic } from '@streambus/metadata';
import { getOrSet, mapInTurns, mapLimited, rethrowProgrammingError } from '@streambus/runtime';
import type { ServiceContext } from '@streambus/service';
import type { Group, GroupPartitions, MirroredGroups, OffsetToCommit } from '../ports/dependencies.ts';

type Context = Pick<ServiceContext, 'config' | 'clock' | 'coordinator' | 'leading' | 'offsetsTopic' | 'store'>;

const maxConcurrent = 20;
const everyGroup = { states: [], types: [] };

/** The consumer groups and share groups of this cluster, for mirrors. */
export function mirroredGroups(context: Context): MirroredGroups {
  const { config, coordinator, offsetsTopic, store } = context;
  return {
    offsetsRetentionMs: config.offsetsRetentionMinutes * 60_000,
    ready: () => offsetsTopic.ensure(),
    coordinates: (groupId) => coordinates(context, groupId),
    areAllCoordinated() {
      const partitions = store.state.topics.get(offsetsTopicName)?.partitions ?? [];
      const isLoaded = coordinator.listGroups(everyGroup).error === 'NONE';
      return isLoaded && partitions.every((_, index) => offsetsTopic.leaderOf(index) !== undefined);
    },
    unstable: (topics) => unstableGroups(context, topics),
    async readers(topics) {
      const found = await mapInTurns(context.clock, coordinator.listGroups(everyGroup).groups, (group) =>
        [...new Set(assignedTopics(context, group))]
          .filter((topic) => topics.has(topic))
          .map((topic) => ({ groupId: group.groupId, topic })),
      );
      return found.flat();
    },
    async committed({ groupId, type }, topic, partition) {
      if (type === 'share') {
        const progress = await progressOf(context, groupId, topic, partition);
        return progress && { offset: progress.startOffset, metadata: '' };
      }
      const { error, topics } = coordinator.fetchOffsets({
        groupId,
        topics: [{ name: topic, partitionIndexes: [partition] }],
      });
      const stored = topics[0]?.partitions[0];
      return error === 'NONE' ? { offset: stored?.offset ?? -1, metadata: stored?.metadata ?? '' } : undefined;
    },
    memberships() {
      const used = coordinator.listGroups(everyGroup).groups.filter(({ protocolType }) => protocolType !== '');
      return new Map(used.map(({ groupId, memberCount }) => [groupId, memberCount > 0]));
    },
    positions: () => positions(context),
    delete: (group) => deletePositions(context, group),
    commit: (group, offsets) => commit(context, group, offsets),
    async move(topics, newOffset, options) {
      const consumerGroups = await moveConsumerGroups(context, topics, newOffset);
      return [
        ...consumerGroups,
        ...(await moveShareGroups(context, topics, newOffset, options?.forgetFinished === true)),
      ];
    },
  };
}

type NewOffset = Parameters<MirroredGroups['move']>[1];

function coordinates({ store, coordinator, config }: Context, groupId: string): boolean {
  const partitions = store.state.topics.get(offsetsTopicName)?.partitions;
  return partitions?.[coordinator.partitionFor(groupId)]?.leader === config.nodeId;
}

async function unstableGroups(
  { clock, coordinator, leading }: Context,
  wanted: readonly Topic[],
): Promise<readonly string[]> {
  const topics = wanted.map(({ name, partitions }) => ({ name, partitionIndexes: [...partitions.keys()] }));
  const found = await mapInTurns(clock, coordinator.listGroups(everyGroup).groups, ({ groupId }) => {
    const log = leading(offsetsTopicName, coordinator.partitionFor(groupId));
    // Looking up every partition for every group is slow, and needless without an open transaction.
    if (log !== undefined && log.lastStableOffset === log.logEndOffset) return [];
    const offsets = coordinator.fetchOffsets({ groupId, topics, requireStable: true }).topics;
    return offsets.some(({ partitions }) => partitions.some(({ error }) => error === 'UNSTABLE_OFFSET_COMMIT'))
      ? [groupId]
      : [];
  });
  return found.flat();
}

type ListedGroup = ReturnType<Context['coordinator']['listGroups']>['groups'][number];

function assignedTopics(
  { coordinator }: Context,
  { groupId, type, protocolType, memberCount }: ListedGroup,
): readonly string[] {
  if (memberCount === 0) return [];
  if (type === 'consumer')
    return coordinator.consumerGroups
      .describe(groupId)
      .members.flatMap(({ assignment }) => assignment.topicPartitions.map(({ topicName }) => topicName));
  if (type === 'streams')
    return (coordinator.streamsGroups.describe(groupId).topology?.subtopologies ?? []).flatMap(
      ({ sourceTopics, repartitionSourceTopics }) => [
        ...sourceTopics,
        ...repartitionSourceTopics.map(({ name }) => name),
      ],
    );
  if (protocolType !== 'consumer') return [];
  return coordinator.describeGroup(groupId).members.flatMap(({ assignment }) => decodeTopics(assignment));
}

/** A member has no assignment before its first rebalance, and a client may use its own format. */
function decodeTopics(assignment: Uint8Array): readonly string[] {
  const versionBytes = 2;
  if (assignment.length < versionBytes) return [];
  try {
    const { assignedPartitions } = decodeMessage(consumerProtocolAssignment, 0, assignment, versionBytes, false);
    return assignedPartitions.map(({ topic }) => topic);
  } catch (thrown) {
    if (thrown instanceof KafkaError) return [];
    throw thrown;
  }
}

const notStarted = { startOffset: -1, deliveryCompleteCount: 0 };

/** @returns undefined if the state of the share group cannot be read */
async function progressOf(
  { coordinator, store }: Context,
  groupId: string,
  topic: string,
  partition: number,
): Promise<typeof notStarted | undefined> {
  const { error, topics } = coordinator.shareGroups.topicsOf(groupId);
  if (error !== 'NONE') return undefined;
  const topicId = store.state.topics.get(topic)?.topicId;
  const started = topics.find((one) => one.topicId === topicId);
  if (started?.partitions.includes(partition) !== true) return notStarted;
  try {
    return (await coordinator.shareGroups.progressOf(groupId, started.topicId, partition)) ?? notStarted;
  } catch (thrown) {
    rethrowProgrammingError(thrown);
    return undefined;
  }
}

async function commit(
  { coordinator, store }: Context,
  { groupId, type }: Group,
  offsets: readonly OffsetToCommit[],
): Promise<string | undefined> {
  if (type === 'share') {
    const starts = offsets.map(({ topic, partition, offset }) => ({
      topicName: topic,
      partitionIndex: partition,
      startOffset: offset,
    }));
    const { error } = await coordinator.shareGroups.alterOffsets(groupId, starts);
    return error === 'NONE' ? undefined : error;
  }
  const topics = [...Map.groupBy(offsets, ({ topic }) => topic)].map(([name, own]) => ({
    name,
    topicId: store.state.topics.get(name)?.topicId,
    partitions: own.map(({ partition, offset, metadata }) => ({
      partitionIndex: partition,
      offset,
      metadata,
      leaderEpoch: -1,
    })),
  }));
  const request = { groupId, generationId: -1, memberId: '', groupInstanceId: null, topics };
  const response = await coordinator.commitOffsets(request);
  return response.topics.flatMap(({ partitions }) => partitions).find(({ error }) => error !== 'NONE')?.error;
}

function positions({ coordinator }: Context): readonly GroupPartitions[] {
  const consumers = Array.from(
    Map.groupBy(coordinator.committedOffsets(), ({ groupId }) => groupId),
    ([groupId, offsets]): GroupPartitions => ({
      groupId,
      type: 'consumer',
      partitions: offsets.map(({ topic, partitionIndex }) => ({ topic, partition: partitionIndex })),
    }),
  );
  const shares = coordinator.listGroups({ states: [], types: ['share'] }).groups.map(
    ({ groupId }): GroupPartitions => ({
      groupId,
      type: 'share',
      partitions: coordinator.shareGroups
        .topicsOf(groupId)
        .topics.flatMap(({ topicName, partitions }) =>
          partitions.map((partition) => ({ topic: topicName, partition })),
        ),
    }),
  );
  return [...consumers, ...shares];
}

async function deletePositions(
  { coordinator }: Context,
  { groupId, type, partitions }: GroupPartitions,
): Promise<string | undefined> {
  const topics = Array.from(
    Map.groupBy(partitions, ({ topic }) => topic),
    ([name, own]) => ({ name, partitionIndexes: own.map(({ partition }) => partition) }),
  );
  const { error } = await (type === 'share'
    ? coordinator.shareGroups.deleteOffsets(
        groupId,
        topics.map(({ name }) => name),
      )
    : coordinator.deleteOffsets({ groupId, topics }));
  return error === 'NONE' ? undefined : error;
}

async function moveConsumerGroups(
  context: Context,
  topics: ReadonlySet<string>,
  newOffset: NewOffset,
): Promise<readonly string[]> {
  const { coordinator, clock } = context;
  const moved = new Map<string, OffsetToCommit[]>();
  for (const { groupId, topic, partitionIndex: partition, offset: before } of coordinator.committedOffsets()) {
    const offset = topics.has(topic) ? newOffset(topic, partition, before) : before;
    if (offset === before || !coordinates(context, groupId)) continue;
    const stored = coordinator.fetchOffsets({ groupId, topics: [{ name: topic, partitionIndexes: [partition] }] });
    // Applications keep their own state there, which does not apply to an earlier offset.
    const metadata = offset > before ? (stored.topics[0]?.partitions[0]?.metadata ?? '') : '';
    getOrSet(moved, groupId, () => []).push({ topic, partition, offset, metadata });
  }
  const unmoved = await mapLimited(clock, [...moved], maxConcurrent, async ([groupId, offsets]) =>
    (await commit(context, { groupId, type: 'consumer' }, offsets)) === undefined ? [] : [groupId],
  );
  return unmoved.flat();
}

async function moveShareGroups(
  context: Context,
  topics: ReadonlySet<string>,
  newOffset: NewOffset,
  forgetFinished: boolean,
): Promise<readonly string[]> {
  const { coordinator, clock } = context;
  const { groups } = coordinator.listGroups({ states: [], types: ['share'] });
  const unmoved = await mapLimited(clock, groups, maxConcurrent, async ({ groupId }) => {
    const offsets: OffsetToCommit[] = [];
    for (const { topicName: topic, partitions } of coordinator.shareGroups.topicsOf(groupId).topics) {
      if (!topics.has(topic)) continue;
      const states = await Promise.all(partitions.map((partition) => progressOf(context, groupId, topic, partition)));
      for (const [index, partition] of partitions.entries()) {
        const before = states[index];
        if (before === undefined) return [groupId];
        const offset = newOffset(topic, partition, before.startOffset);
        const mustForget = forgetFinished && before.deliveryCompleteCount !== 0;
        if (offset !== before.startOffset || mustForget) offsets.push({ topic, partition, offset, metadata: '' });
      }
    }
    const error = offsets.length === 0 ? undefined : await commit(context, { groupId, type: 'share' }, offsets);
    return error === undefined ? [] : [groupId];
  });
  return unmoved.flat();
}
