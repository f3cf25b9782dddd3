import { apis } from '@streambus/kafka';
import type { ClusterBrokers } from './cluster-brokers.ts';

/** The first version with an isolation level. */
const listOffsetsVersion = 2;
const latest = -1;

/** Returns how many records of a partition readers with `isolation.level=read_committed` do not get yet; undefined if its leader does not say. */
export async function countWaitingRecords(
  cluster: ClusterBrokers,
  topic: string,
  partition: number,
): Promise<number | undefined> {
  const topics = [{ name: topic, partitions: [{ partitionIndex: partition, timestamp: latest }] }];
  const partitions = cluster.topics.find(({ name }) => name === topic)?.partitions;
  const leader = partitions?.find(({ partitionIndex }) => partitionIndex === partition)?.leaderId ?? -1;
  if (leader < 0) return undefined;
  const endOf = async (isolationLevel: number): Promise<number> => {
    const request = { replicaId: -1, isolationLevel, topics };
    const answer = await cluster.callTo(leader)(apis.listOffsets, request, listOffsetsVersion);
    return answer.topics[0]?.partitions[0]?.offset ?? -1;
  };
  const [all, committed] = [await endOf(0), await endOf(1)];
  return all < 0 || committed < 0 ? undefined : Math.max(0, all - committed);
}
