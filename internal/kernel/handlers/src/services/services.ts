import type { PeerRpc } from '@streambus/broker-api';
import type { PendingElections } from '@streambus/cluster';
import type {
  GroupCoordinator,
  GroupSettings,
  ProducerIdAllocator,
  TransactionCoordinator,
} from '@streambus/coordinator';
import type { Delays } from '@streambus/delays';
import type { MetadataStore } from '@streambus/metadata';
import type { Mirrors } from '@streambus/mirror';
import type { PartitionManager, ReplicaPositions, TopicConfigs } from '@streambus/partitions';
import type { Clock, Logger, Random } from '@streambus/runtime';
import type { Authorizer } from '@streambus/security';
import type { BrokerConfig, BrokerConfigs, LogLevels } from '@streambus/settings';
import type { SchemaChecks } from '../schema-checks/schema-checks.ts';
import type { CoordinatorTopic } from './coordinator-topic.ts';
import type { DelegationTokens } from './delegation-tokens.ts';
import type { GroupHandover } from './group-handover.ts';
import type { PartitionMarkers } from './partition-markers.ts';
import type { LostBrokers } from './present-brokers.ts';
import type { ShareStateServices } from './start-share-state.ts';
import type { ClientTelemetry } from './telemetry/index.ts';
import type { TopicMeters } from './topic-meters.ts';
import type { Topics } from './topics.ts';
import type { TransactionVerifier } from './transaction-verifier.ts';

/** Everything that handlers may use. Each names what it needs with `Pick`. */
export interface BrokerServices extends ShareStateServices {
  readonly config: BrokerConfig;
  readonly clusterId: string;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly logLevels: LogLevels;
  /** For changes that clients make or try to make. It does not heed the level of its logger. */
  readonly audit: Logger;
  readonly store: MetadataStore;
  /** Decides what the client of a request may do. */
  readonly authorizer: Authorizer;
  /** Undefined if delegation tokens are switched off. */
  readonly delegationTokens?: DelegationTokens | undefined;
  readonly elections: Pick<PendingElections, 'settled' | 'isLost'>;
  readonly lostBrokers: LostBrokers;
  readonly topics: Topics;
  readonly topicConfigs: TopicConfigs;
  readonly brokerConfigs: BrokerConfigs;
  readonly partitions: PartitionManager;
  /** Requests to other brokers. */
  readonly peers: Pick<PeerRpc, 'call'>;
  /** Positions of replicas on all brokers. */
  readonly replicaPositions: ReplicaPositions;
  readonly coordinator: GroupCoordinator;
  readonly offsetsTopic: CoordinatorTopic;
  /** Passes the sessions of group members on when another broker becomes their coordinator. */
  readonly groupHandover: Pick<GroupHandover, 'peerHandler'>;
  /** The settings in force for a group. */
  readonly groupSettings: (groupId: string) => GroupSettings;
  /** Keeps records that are due later. */
  readonly delays: Delays;
  /** Copies topics from other clusters. */
  readonly mirrors: Mirrors;
  /** Refuses records that do not fit their schemas. Default: all fit. */
  readonly schemaChecks?: SchemaChecks | undefined;
  readonly producerIds: ProducerIdAllocator;
  /** Coordinates the transactional ids whose partitions this broker leads. */
  readonly transactions: TransactionCoordinator;
  readonly transactionsTopic: CoordinatorTopic;
  readonly partitionMarkers: PartitionMarkers;
  /** Asked before the first batch of a transaction is written to a partition. */
  readonly transactionVerifier: TransactionVerifier;
  readonly meters: TopicMeters;
  readonly telemetry: ClientTelemetry;
  /** Aborted when the broker begins to shut down, to end waiting requests. */
  readonly stopping: AbortSignal;
  /** The data directory. */
  readonly dataDir: {
    readonly path: string;
    freeBytes(): Promise<number>;
    /** Undefined if the system does not report it. */
    totalBytes(): Promise<number | undefined>;
  };
}
