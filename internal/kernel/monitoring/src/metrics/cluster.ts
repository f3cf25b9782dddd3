import { declareMetric, type MetricFamily } from '@streambus/runtime';

/** State of the cluster, as far as this broker has the metadata. */
export interface ClusterSample {
  readonly isController: boolean;
  readonly partitions: number;
  readonly underReplicated: number;
  readonly underMinIsr: number;
  readonly offline: number;
  readonly notPreferred: number;
  readonly reassigning: number;
  /** 0 in a cluster of one machine, which has no place for a second replica. */
  readonly singleReplica: number;
  /** Whether a broker lacks a listener that another one has. */
  readonly listenersDiffer: boolean;
  /** Brokers by status: `active`, `fenced`, `draining`. */
  readonly brokers: ReadonlyMap<string, number>;
}

const alike = 'Cluster-wide: every broker reports the same value, so aggregate with max.';

/** Metrics of the whole cluster. */
export function clusterMetrics(cluster: () => ClusterSample): readonly MetricFamily[] {
  return [
    declareMetric({
      type: 'gauge',
      name: 'streambus_active_controller',
      help: '1 on the broker that is the controller and leads the metadata quorum, 0 on the others.',
      source: () => (cluster().isController ? 1 : 0),
    }),
    declareMetric({
      type: 'gauge',
      name: 'streambus_cluster_brokers',
      help: `Brokers by status: active, fenced or draining. ${alike}`,
      labels: ['status'],
      source: () => Array.from(cluster().brokers, ([status, value]) => ({ labels: [status], value })),
    }),
    declareMetric({
      type: 'gauge',
      name: 'streambus_cluster_partitions',
      help: `Partitions of all topics. ${alike}`,
      source: () => cluster().partitions,
    }),
    declareMetric({
      type: 'gauge',
      name: 'streambus_cluster_under_replicated_partitions',
      help: `Partitions with a replica that is not in sync. ${alike}`,
      source: () => cluster().underReplicated,
    }),
    declareMetric({
      type: 'gauge',
      name: 'streambus_cluster_under_min_isr_partitions',
      help: `Partitions with fewer in-sync replicas than min.insync.replicas: they refuse producers with acks=all. ${alike}`,
      source: () => cluster().underMinIsr,
    }),
    declareMetric({
      type: 'gauge',
      name: 'streambus_cluster_offline_partitions',
      help: `Partitions without a leader: they can be neither read nor written. ${alike}`,
      source: () => cluster().offline,
    }),
    declareMetric({
      type: 'gauge',
      name: 'streambus_cluster_not_preferred_leader_partitions',
      help: `Partitions whose leader is not the preferred replica. ${alike}`,
      source: () => cluster().notPreferred,
    }),
    declareMetric({
      type: 'gauge',
      name: 'streambus_cluster_reassigning_partitions',
      help: `Partitions that are being reassigned to other brokers. ${alike}`,
      source: () => cluster().reassigning,
    }),
    declareMetric({
      type: 'gauge',
      name: 'streambus_cluster_single_replica_partitions',
      help: `Partitions with one replica; 0 in a cluster of one machine. ${alike}`,
      source: () => cluster().singleReplica,
    }),
    declareMetric({
      type: 'gauge',
      name: 'streambus_cluster_listeners_differ',
      help: `1 if a broker lacks a listener that another one has. ${alike}`,
      source: () => (cluster().listenersDiffer ? 1 : 0),
    }),
  ];
}
