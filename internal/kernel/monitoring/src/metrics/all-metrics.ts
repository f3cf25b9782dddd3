import { declareMetric, type MetricFamily } from '@streambus/runtime';
import { type BrokerHealthSources, brokerHealthMetrics } from './broker-health.ts';
import type { BrokerMetrics } from './broker-metrics.ts';
import { type ClusterSample, clusterMetrics } from './cluster.ts';
import { type DiskFloorSources, diskFloorMetrics } from './disk-floor.ts';
import { type GroupSources, groupMetrics } from './groups.ts';
import { type PartitionSources, partitionMetrics } from './partitions.ts';
import { type PeerSample, peerMetrics } from './peers.ts';
import { type QuotaSources, quotaMetrics } from './quotas.ts';
import { type RaftSample, raftMetrics } from './raft.ts';
import { type ReplicaSample, type ReplicationSources, replicationMetrics } from './replication.ts';
import { type ResourceSources, resourceMetrics } from './resources.ts';
import { type ShareStateSources, shareStateMetrics } from './share-states.ts';
import { type TransactionSources, transactionMetrics } from './transactions.ts';

/**
 * The state that a scrape reads from the parts of the broker. Each function is called once or more per scrape and never
 * in between: it may build its result then, from plain objects.
 */
export interface MetricsSources
  extends PartitionSources,
    GroupSources,
    ShareStateSources,
    TransactionSources,
    QuotaSources,
    ResourceSources,
    DiskFloorSources,
    BrokerHealthSources,
    ReplicationSources {
  replicas(): Promise<ReplicaSample>;
  cluster(): ClusterSample;
  raft(): RaftSample;
  /** The other brokers. */
  peers(): readonly PeerSample[];
  serviceMetrics(): readonly MetricFamily[];
  /** Metrics that clients have pushed. */
  clientMetrics(): readonly MetricFamily[];
}

/** All metrics of a broker, for one scrape. @param given - undefined while the broker starts */
export function metricsOf(
  version: string,
  { families }: Pick<BrokerMetrics, 'families'>,
  given: MetricsSources | undefined,
): readonly MetricFamily[] {
  const counted = [buildInfo(version), ...families];
  if (given === undefined) return counted;
  const sources: MetricsSources = {
    ...given,
    // Several metrics come from one pass over all replicas, or from one request to the other brokers.
    replicas: once(() => given.replicas()),
    lags: once(() => given.lags()),
    shareStates: once(() => given.shareStates()),
    transactions: once(() => given.transactions()),
    disk: once(() => given.disk()),
    brokerProblems: once(() => given.brokerProblems()),
    peers: once(() => given.peers()),
  };
  return [
    ...counted,
    ...resourceMetrics(sources),
    ...diskFloorMetrics(sources),
    ...sources.serviceMetrics(),
    ...partitionMetrics(sources),
    ...groupMetrics(sources),
    ...shareStateMetrics(sources),
    ...transactionMetrics(sources),
    ...quotaMetrics(sources),
    ...raftMetrics(() => sources.raft()),
    ...clusterMetrics(() => sources.cluster()),
    ...brokerHealthMetrics(sources),
    ...replicationMetrics(sources),
    ...peerMetrics(() => sources.peers()),
    ...sources.clientMetrics(),
  ];
}

function buildInfo(version: string): MetricFamily {
  return declareMetric({
    type: 'gauge',
    name: 'streambus_build_info',
    help: 'Version of the running broker, in the label version. The value is always 1.',
    labels: ['version'],
    source: () => [{ labels: [version], value: 1 }],
  });
}

function once<Result>(call: () => Result): () => Result {
  let first: { readonly result: Result } | undefined;
  return () => {
    first ??= { result: call() };
    return first.result;
  };
}
