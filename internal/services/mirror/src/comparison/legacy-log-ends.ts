// Serves source clusters of earlier StreamBus versions, which respond with the high watermark instead of the log end.

import { describeReplicas } from '@streambus/broker-api';
import { protocolError } from '@streambus/client/parts';
import { errorCodes } from '@streambus/kafka';
import type { SourceCluster, SourceTopic } from '../source/source-cluster.ts';

/** The limit of one DescribeReplicas request. */
const maxDescribedPartitions = 1000;

/** Replaces the ends of under-replicated partitions by those of their leaders' replicas. @throws ClientError */
export async function correctLogEnds(
  source: SourceCluster,
  topics: ReadonlyMap<string, SourceTopic>,
  ends: Map<string, number>,
): Promise<void> {
  const degraded = source.underReplicated((name) => topics.has(name));
  for (let at = 0; at < degraded.length; at += maxDescribedPartitions) {
    const some = degraded.slice(at, at + maxDescribedPartitions);
    const request = { topics: some.map(({ name, partition }) => ({ name, partitions: [partition] })) };
    const { errorCode, replicas } = await source.link.call('any', describeReplicas, request, { version: 0 });
    if (errorCode === errorCodes.CLUSTER_AUTHORIZATION_FAILED) break;
    if (errorCode !== 0) throw protocolError('cannot describe replicas', errorCode);
    const ofLeaders = new Map(
      replicas
        .filter(({ topic, partition, brokerId }) => brokerId === source.leaderOf(topic, partition))
        .map(({ topic, partition, logEndOffset }) => [`${topic}-${partition}`, logEndOffset]),
    );
    for (const { name, partition } of some) {
      const key = `${name}-${partition}`;
      const [listed, described = -1] = [ends.get(key), ofLeaders.get(key)];
      // The offset is -1 if the leader has not responded to the describing broker in time.
      if (listed === undefined || described < 0) ends.delete(key);
      else ends.set(key, Math.max(listed, described));
    }
  }
}
