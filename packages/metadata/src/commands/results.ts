import type { RefusalCode } from '../errors/errors.ts';
import type { BrokerStatus, LeaderEpoch, MetadataVersion, PartitionEpoch } from '../state/state.ts';
import type { CommandKind, TopicPartition } from './commands.ts';

/** The registration of a broker. */
export interface RegisterBrokerResult {
  readonly kind: 'registerBroker';
  /** {@link Broker.epoch}. */
  readonly epoch: MetadataVersion;
  readonly status: BrokerStatus;
}

/** The result of commands without any data to return. */
export interface PlainResult {
  readonly kind:
    | 'updateBroker'
    | 'unregisterBroker'
    | 'configureTopic'
    | 'configureBroker'
    | 'configureResource'
    | 'setFeatureLevel'
    | 'continueWithout'
    | 'changeAccessRules'
    | 'changeScramCredentials'
    | 'configureClientQuotas'
    | 'createDelegationToken'
    | 'renewDelegationToken'
    | 'expireDelegationToken';
}

/** The effect on leaderships when the status of a broker changed or it lost replicas. */
export interface BrokerStatusResult {
  readonly kind: 'fenceBroker' | 'unfenceBroker' | 'drainBroker' | 'reportLostReplicas';
  /** The number of partitions whose leader changed. */
  readonly movedLeaderCount: number;
  /** Partitions that lost their leader and have none. */
  readonly leaderlessCount: number;
}

/** A created topic. */
export interface CreateTopicResult {
  readonly kind: 'createTopic';
  readonly topicId: string;
  readonly partitionCount: number;
  readonly replicationFactor: number;
}

/** A deleted topic. */
export interface DeleteTopicResult {
  readonly kind: 'deleteTopic';
  readonly topicId: string;
}

/** A topic with more partitions. */
export interface AddPartitionsResult {
  readonly kind: 'addPartitions';
  readonly partitionCount: number;
}

/** A partition after the command. */
export interface PartitionResult {
  readonly kind: 'changePartition' | 'beginReassignment' | 'finishReassignment' | 'cancelReassignment';
  readonly partitionEpoch: PartitionEpoch;
  readonly leaderEpoch: LeaderEpoch;
  readonly leader: number | undefined;
  readonly isr: readonly number[];
}

/** The outcome of an election. */
export interface ElectionOutcome extends TopicPartition {
  /**
   * - `elected`: the preferred leader was elected; in an unclean election: the partition has a leader now.
   * - `notNeeded`: it already was the leader; in an unclean election: the partition already had a leader.
   * - `notAvailable`: the candidate is not active or not in sync; in an unclean election: not active or not a replica.
   * - `unknownPartition`: the partition does not exist.
   */
  readonly outcome: 'elected' | 'notNeeded' | 'notAvailable' | 'unknownPartition';
}

/** The outcome of each requested election. If all partitions were requested, those with `notNeeded` are omitted. */
export interface ElectLeadersResult {
  readonly kind: 'electPreferredLeaders' | 'electUncleanLeaders';
  readonly elections: readonly ElectionOutcome[];
}

/** A block of producer ids. */
export interface AllocateProducerIdsResult {
  readonly kind: 'allocateProducerIds';
  readonly firstProducerId: number;
  readonly count: number;
}

/** The result of a single command that was applied. */
export type SingleResult =
  | RegisterBrokerResult
  | PlainResult
  | BrokerStatusResult
  | CreateTopicResult
  | DeleteTopicResult
  | AddPartitionsResult
  | PartitionResult
  | ElectLeadersResult
  | AllocateProducerIdsResult;

/** The results of a batch, in its order. */
export interface BatchResult {
  readonly kind: 'batch';
  readonly results: readonly SingleResult[];
}

/** The result of a command that was applied; `kind` is that of the command. */
export type CommandResult = SingleResult | BatchResult;

type Matching<Result, Kind> = Result extends { readonly kind: infer Kinds }
  ? Kind extends Kinds
    ? Result
    : never
  : never;

/** The result of a kind of command. */
export type ResultOf<Kind extends CommandKind> = Matching<CommandResult, Kind>;

/** Why a command was refused. */
export interface Refusal {
  readonly code: RefusalCode;
  /** Names the subject, its value and what is allowed. Replicated, so it must stay the same in all versions. */
  readonly message: string;
  /** The index of the refused command in a batch, which is refused as a whole. */
  readonly commandIndex?: number;
}

/** The state machine's result for a command, which is the same on every replica. */
export type CommandAnswer<Kind extends CommandKind = CommandKind> =
  | {
      readonly status: 'applied';
      /** The version of the state after the command. */
      readonly version: MetadataVersion;
      readonly result: ResultOf<Kind>;
    }
  | {
      readonly status: 'refused';
      /** The version of the state, which did not change. */
      readonly version: MetadataVersion;
      readonly refusal: Refusal;
    };
