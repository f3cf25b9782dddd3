import { apis } from '@streambus/kafka';
import { type FakeCluster, topicId } from './fake-cluster.ts';

/** Lets a broker describe the group `workers`, which has no settings. */
export function describeWorkers(broker: FakeCluster): void {
  const group = { errorCode: 0, errorMessage: null, resourceType: 32, resourceName: 'workers', configs: [] };
  broker.override(apis.describeConfigs, () => ({ throttleTimeMs: 0, results: [group] }));
}

/** Lets a broker answer each heartbeat of a share group with the same assignment. */
export function assignShares(broker: FakeCluster, partitions: number[]): void {
  broker.override(apis.shareGroupHeartbeat, () => ({
    throttleTimeMs: 0,
    errorCode: 0,
    memberId: 'worker',
    memberEpoch: 1,
    heartbeatIntervalMs: 5000,
    assignment: { topicPartitions: [{ topicId, partitions }] },
  }));
}
