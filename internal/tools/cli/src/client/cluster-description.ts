import { apis, type DescribeQuorumResponse, type MetadataResponse } from '@streambus/kafka';
import { describeBrokers, type RegisteredBroker } from './describe-brokers.ts';
import type { BrokerDescription, ClusterDescription } from './described-cluster.ts';
import { findWithoutController, summarizeKnown, withSingleReplica } from './known-brokers.ts';
import { findLostReplicas } from './lost-replicas.ts';
import type { CommandTransport } from './transport.ts';

/** Requests the description of a cluster. Without a controller, one broker describes what it knows. */
export async function describeCluster(transport: CommandTransport): Promise<ClusterDescription> {
  const topics = [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }];
  const readMetadata = (): Promise<MetadataResponse> =>
    transport.call('any', apis.metadata, { topics: null, allowAutoTopicCreation: false });
  const known = await findWithoutController(transport);
  if (known !== undefined) return summarizeKnown(known, await readMetadata());
  const [brokers, quorum, metadata] = await Promise.all([
    describeBrokers(transport),
    transport.call('any', apis.describeQuorum, { topics }),
    readMetadata(),
  ]);
  return { ...summarize(brokers, quorum, metadata), lostReplicas: await findLostReplicas(transport, metadata.topics) };
}

export function summarize(
  registered: readonly RegisteredBroker[],
  quorum: Pick<DescribeQuorumResponse, 'topics'>,
  { clusterId, topics, brokers: reachable }: Pick<MetadataResponse, 'clusterId' | 'topics' | 'brokers'>,
): Omit<ClusterDescription, 'lostReplicas'> {
  const group = quorum.topics[0]?.partitions[0];
  const voters = new Map(group?.currentVoters.map((replica) => [replica.replicaId, replica]));
  const learners = new Map(group?.observers.map((replica) => [replica.replicaId, replica]));
  const ids = [...new Set([...registered.map(({ brokerId }) => brokerId), ...voters.keys(), ...learners.keys()])].sort(
    (a, b) => a - b,
  );
  const partitions = topics.flatMap((topic) => topic.partitions);
  return {
    clusterId,
    controller: group?.leaderId ?? -1,
    waitsFor: null,
    brokers: ids.map((id): BrokerDescription => {
      const broker = registered.find(({ brokerId }) => brokerId === id);
      const part = voters.has(id) ? 'voter' : learners.has(id) ? 'learner' : 'none';
      const end = (voters.get(id) ?? learners.get(id))?.logEndOffset ?? -1;
      return {
        id,
        // One of the first brokers, which has not started yet.
        status: broker?.status ?? 'unknown',
        address: addressOf(reachable.find(({ nodeId }) => nodeId === id) ?? broker),
        rack: broker?.rack ?? null,
        machine: broker?.machine ?? null,
        leaders: broker?.leaderCount ?? 0,
        replicas: broker?.replicaCount ?? 0,
        metadata: id === group?.leaderId ? 'leader' : part,
        lag: end < 0 || group === undefined ? null : Math.max(0, group.highWatermark - end),
      };
    }),
    partitions: partitions.length,
    underReplicated: partitions.filter(({ isrNodes, replicaNodes }) => isrNodes.length < replicaNodes.length).length,
    offline: partitions.filter(({ leaderId }) => leaderId < 0).length,
    singleReplicaTopics: withSingleReplica(topics),
  };
}

/** The metadata has the address of the listener that the command uses, and no fenced broker. */
function addressOf(broker: { readonly host: string; readonly port: number } | undefined): string {
  return broker === undefined ? '' : `${broker.host}:${broker.port}`;
}
