import type { LostReplicaDescription } from './lost-replicas.ts';

/** A broker, as `streambus cluster status` shows it. */
export interface BrokerDescription {
  readonly id: number;
  readonly status: string;
  readonly address: string;
  readonly rack: string | null;
  /** The first broker on its machine; null where the cluster does not know. */
  readonly machine: number | null;
  /** The number of partitions that the broker leads, and the number of its replicas. */
  readonly leaders: number;
  readonly replicas: number;
  /** Its role in the metadata quorum: `leader` is the controller. */
  readonly metadata: 'leader' | 'voter' | 'learner' | 'none';
  /** Committed metadata entries that it lacks; null if the leader does not know. */
  readonly lag: number | null;
}

/** A cluster, as `streambus cluster status` shows it. */
export interface ClusterDescription {
  readonly clusterId: string | null;
  /** -1 if no controller is elected. */
  readonly controller: number;
  /** Why no controller is elected, and which brokers to start. Null if there is a controller. */
  readonly waitsFor: string | null;
  readonly brokers: readonly BrokerDescription[];
  readonly partitions: number;
  /** Partitions with fewer in-sync replicas than replicas. */
  readonly underReplicated: number;
  /** Partitions without a leader. */
  readonly offline: number;
  /** Topics and queues with a partition that has one replica. */
  readonly singleReplicaTopics: readonly string[];
  /** Replicas that lost records and are copying them again, or wait for a leader. */
  readonly lostReplicas: readonly LostReplicaDescription[];
}
