import type { SeenRecord } from '../records/seen-records.ts';

/** Records that a producer sends together. */
export interface SentBatch {
  /** Topic and number, as in `orders-0`. */
  readonly partition: string;
  readonly producer: ProducerSession;
  /** Of the first record among all of the session. */
  readonly firstNumber: number;
  /** As they are stored: no two records of a run have the same. */
  readonly values: readonly string[];
}

/** What one producer sends to one partition under one producer id, or under none. */
export interface ProducerSession {
  /** The records' values begin with it. */
  readonly name: string;
  readonly isIdempotent: boolean;
  /** What an acknowledgement promises: that all in-sync replicas have it, or that the leader has. */
  readonly acks: 'all' | 'leader';
  /** It gives records up after some time and continues with the next ones. */
  readonly mayLack?: boolean;
  /** Undefined for records outside of transactions. */
  readonly transaction?: Transaction;
}

/** A transaction, as the producer names it. */
export interface Transaction {
  /** No two transactions of a run have the same. */
  readonly name: string;
  readonly identity: TransactionalIdentity;
}

/** What the coordinator has given to a process for its transactional id. */
export interface TransactionalIdentity {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
}

/**
 * What the producer of a transaction knows about its end.
 *
 * - `commit asked`: it may be committed from now on.
 * - `committed`: the coordinator says so.
 * - `aborted`: no commit was requested, or the request cannot succeed.
 */
export type TransactionStep = 'begun' | 'commit asked' | 'committed' | 'aborted';

/** Where an acknowledgement says that records are. */
export interface Acknowledgement {
  readonly broker: number;
  /** Undefined where a repeated batch is so old that its offset is no longer known. */
  readonly baseOffset: number | undefined;
}

/** Which records a consumer asks for. */
export type Isolation = 'uncommitted' | 'committed';

/** The response to a reader. */
export interface Sight {
  readonly reader: string;
  readonly partition: string;
  readonly broker: number;
  /** In which the reader believes the partition to be. */
  readonly leaderEpoch: number;
  /** The reader asked a follower, as consumers do that read from the closest replica. */
  readonly isOfFollower: boolean;
  readonly fromOffset: number;
  readonly highWatermark: number;
  readonly isolation: Isolation;
  readonly lastStableOffset: number;
  /** All that came, transaction markers too. */
  readonly records: readonly SeenRecord[];
  /** Offsets of records that the consumer skips, since their transaction was aborted. */
  readonly hidden: ReadonlySet<number>;
}

/** What a group has committed, as a client knows it. */
export interface CommittedOffset {
  readonly group: string;
  readonly partition: string;
  readonly offset: number;
  /** The group's client also commits past markers and aborted records, which its program does not see. */
  readonly passesGaps?: boolean;
  /** Our client has committed it by itself, as the place where the group began to read. */
  readonly isStoredStart?: boolean;
}

/** What a member of a group is to do. */
export interface GroupAssignment {
  readonly group: string;
  readonly member: string;
  readonly generationId: number;
  readonly partitions: readonly string[];
}

/** The partitions that a member of a group uses from now on. */
export interface GroupOwnership {
  readonly group: string;
  readonly member: string;
  readonly partitions: readonly string[];
  /** In the time of the run, as all times. */
  readonly atMs: number;
  /** Before, its session cannot have ended. */
  readonly heldUntilMs: number;
}

/** Records that a share group has given to a member. */
export interface Delivery {
  readonly group: string;
  readonly partition: string;
  readonly firstOffset: number;
  readonly lastOffset: number;
  /** How often they were delivered, as the broker says. */
  readonly deliveryCount: number;
  /** Whether the member reports its failed attempts, so that its other deliveries do not count. */
  readonly reportsAttempts?: boolean;
  /** Whether the record has waited in the member for a free handler, so that the broker delivered it earlier. */
  readonly wasPrefetched?: boolean;
  readonly atMs: number;
}

/** Records that a member of a share group has accepted. */
export interface Acceptance extends Pick<Delivery, 'group' | 'partition' | 'firstOffset' | 'lastOffset'> {
  /** Whether the broker has said that it knows. */
  readonly isSure: boolean;
}

/** Who hears what Kafka clients do and see. */
export interface KafkaObserver {
  /** For the first time. */
  onProduce(batch: SentBatch): void;
  onAcknowledged(batch: SentBatch, acknowledgement: Acknowledgement): void;
  /** The client says that the records were not written, and never will be. */
  onRefused(batch: SentBatch): void;
  /** For the first time, records of which some are due later. */
  onPostponed(batch: SentBatch): void;
  /** They are acknowledged. */
  onKept(batch: SentBatch): void;
  onRead(sight: Sight): void;
  /** A process has got the permission to use a transactional id, which all others have lost. */
  onInitialized(identity: TransactionalIdentity): void;
  onTransaction(step: TransactionStep, transaction: Transaction): void;
  /** A leader says that a reader's position, which it came to by reading, does not exist. */
  onPositionRefused(reader: string, partition: string, offset: number, broker: number): void;
  /** The end of a partition as a leader says it, and the farthest that this reader knew of when it asked. */
  onLatestOffset(reader: string, partition: string, offset: number, knownOffset: number): void;
  /** A commit leaves, a response says that it is stored, or it is read back. */
  onCommit(step: 'asked' | 'stored' | 'read', committed: CommittedOffset): void;
  /** A new member is about to ask for its share. */
  onJoining(group: string, member: string): void;
  /** A member of a group knows its share. */
  onAssigned(assignment: GroupAssignment): void;
  /** A member takes partitions, or has just stopped to use some. */
  onOwned(ownership: GroupOwnership): void;
  /** For some time nothing was wrong and no member has joined or left; the group subscribes to these partitions. */
  onSettled(group: string, partitions: readonly string[], atMs: number): void;
  /** A member of a share group was given records. */
  onDelivered(delivery: Delivery): void;
  /** A member of a share group takes records of this topic from now on, and of no other. */
  onSubscribed(group: string, member: string, topic: string): void;
  /** A member's fetch had no response. It may have delivered records of the partition. */
  onFetchLost(group: string, partition: string): void;
  /** It has accepted some. */
  onAccepted(acceptance: Acceptance): void;
  /** A member of a group has handled the records from one offset to before another, and is about to commit that. */
  onHandled(group: string, partition: string, fromOffset: number, endOffset: number): void;
  /**
   * A member that works on several records at a time begins one. It begins them in order, and finishes them in any.
   *
   * @param unfinished - the offsets that this member has begun and not finished
   */
  onBegun(group: string, partition: string, offset: number, unfinished: ReadonlySet<number>): void;
  onFinished(group: string, partition: string, offset: number): void;
}
