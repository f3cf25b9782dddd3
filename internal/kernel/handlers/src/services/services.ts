import type { PeerRpc } from '@streambus/broker-api';
import type { ClusterClock, HandoverLeader, Isolation, PendingElections } from '@streambus/cluster';
import type { Coordinators } from '@streambus/coordination';
import type { MetadataStore } from '@streambus/metadata';
import type { ClusterDisks, PartitionManager, ReplicaPositions, TopicConfigs } from '@streambus/partitions';
import type { Clock, Logger, Random } from '@streambus/runtime';
import type { Authorizer } from '@streambus/security';
import type { BrokerConfig, BrokerConfigs, LogLevels } from '@streambus/settings';
import type { DelegationTokens } from './delegation-tokens.ts';
import type { NewLeaderships } from './new-leaderships.ts';
import type { LostBrokers } from './present-brokers.ts';
import type { ProduceLatency } from './produce-latency.ts';
import type { ClientTelemetry } from './telemetry/index.ts';
import type { TopicMeters } from './topic-meters.ts';

/** Everything that handlers may use. Each names what it needs with `Pick`. */
export interface BrokerServices extends Coordinators {
  readonly config: BrokerConfig;
  readonly clusterId: string;
  readonly clock: Clock;
  /** The clock for whatever is deleted or becomes due by time. */
  readonly clusterClock: ClusterClock;
  readonly random: Random;
  readonly logger: Logger;
  readonly logLevels: LogLevels;
  /** The log for changes that clients make or attempt. It ignores the level of its logger. */
  readonly audit: Logger;
  readonly store: MetadataStore;
  /** Decides what the client of a request may do. */
  readonly authorizer: Authorizer;
  /** Undefined if delegation tokens are switched off. */
  readonly delegationTokens?: DelegationTokens | undefined;
  readonly elections: Pick<PendingElections, 'settled' | 'isLost'>;
  /** Undefined for a single broker. */
  readonly isolation?:
    | (Pick<Isolation, 'state' | 'isUnconfirmed'> & Partial<Pick<Isolation, 'isBehind' | 'guard'>>)
    | undefined;
  /** Undefined for a single broker. */
  readonly handovers?: Pick<HandoverLeader, 'acknowledge' | 'pauseFor'> | undefined;
  readonly newLeaderships?: Pick<NewLeaderships, 'maxWaitMs' | 'signal'>;
  /** What is left of a broker's `leader.rebalance.delay.seconds`. Undefined without that setting. */
  readonly remainingDelayMs?: ((brokerId: number) => number) | undefined;
  readonly lostBrokers: LostBrokers;
  readonly topicConfigs: TopicConfigs;
  readonly brokerConfigs: BrokerConfigs;
  readonly partitions: PartitionManager;
  /** Requests to other brokers. */
  readonly peers: Pick<PeerRpc, 'call' | 'onUp'>;
  /** Positions of replicas on all brokers. */
  readonly replicaPositions: ReplicaPositions;
  readonly produceLatency: ProduceLatency;
  readonly meters: TopicMeters;
  readonly telemetry: ClientTelemetry;
  /** Aborted when the broker begins to shut down, to end waiting requests. */
  readonly stopping: AbortSignal;
  /** The free space of the brokers' disks; undefined if this broker's has no size, as in memory. */
  readonly disks?: ClusterDisks | undefined;
  /** The data directory. */
  readonly dataDir: {
    readonly path: string;
    freeBytes(): Promise<number>;
    /** Undefined if the system does not report it. */
    totalBytes(): Promise<number | undefined>;
  };
}
