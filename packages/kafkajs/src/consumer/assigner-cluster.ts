import { type ClusterLink, edges, findOffsets } from '@streambus/client/parts';
import { converting } from '../errors/convert-error.ts';
import { KafkaJSNotImplemented } from '../errors/state-errors.ts';
import { describeTopics } from '../topics/describe-topics.ts';
import { partitionMetadataOf } from '../topics/partition-metadata.ts';
import { positionOf } from '../topics/topic-offsets.ts';
import type { Cluster } from '../types/cluster.ts';
import type { PartitionMetadata } from '../types/topics.ts';

/**
 * Builds the `cluster` object that partition assigners receive. Assigners are created before the consumer connects,
 * so `find` returns undefined until then.
 */
export function assignerCluster(find: () => ClusterLink | undefined, connect: () => Promise<ClusterLink>): Cluster {
  const partitionsOf = (topic: string): PartitionMetadata[] => {
    const link = find();
    return link === undefined ? [] : partitionMetadataOf(link, topic);
  };
  const addTopics = (topics: readonly string[]): Promise<void> =>
    converting(async () => {
      const link = await connect();
      await Promise.all(topics.map((topic) => link.topic(topic)));
    });
  const refresh = (): Promise<void> => converting(async () => (await connect()).refresh());
  const noBroker = async (): Promise<never> => {
    throw new KafkaJSNotImplemented('an assigner cannot send its own requests to brokers');
  };
  return {
    getNodeIds: () => [...(find()?.view.brokers.keys() ?? [])],
    metadata: () => converting(async () => describeTopics(await connect(), null)),
    removeBroker() {},
    addMultipleTargetTopics: addTopics,
    addTargetTopic: (topic) => addTopics([topic]),
    isConnected: () => find() !== undefined,
    connect: async () => void (await connect()),
    async disconnect() {},
    refreshMetadata: refresh,
    refreshMetadataIfNecessary: refresh,
    findBroker: noBroker,
    findControllerBroker: noBroker,
    findGroupCoordinator: noBroker,
    findGroupCoordinatorMetadata: noBroker,
    findTopicPartitionMetadata: partitionsOf,
    findLeaderForPartitions(topic, partitions) {
      const leaders: { [leader: string]: number[] } = {};
      for (const { partitionId, leader } of partitionsOf(topic))
        if (partitions.includes(partitionId)) leaders[leader] = [...(leaders[leader] ?? []), partitionId];
      return leaders;
    },
    defaultOffset: ({ fromBeginning }) => (fromBeginning ? edges.beginning : edges.end),
    fetchTopicsOffset: (topics) =>
      converting(async () => {
        const link = await connect();
        return Promise.all(
          topics.map(async ({ topic, partitions, fromTimestamp, fromBeginning }) => {
            const edge = fromBeginning === true ? edges.beginning : edges.end;
            const offsets = await findOffsets(link, topic, positionOf(fromTimestamp ?? edge));
            return {
              topic,
              partitions: offsets
                .filter(({ partition }) => partitions.some((wanted) => wanted.partition === partition))
                .map(({ partition, offset }) => ({ partition, offset: String(offset) })),
            };
          }),
        );
      }),
  };
}
