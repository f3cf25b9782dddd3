import type { SeededRandom } from '@streambus/runtime/testing';
import type { BrokerConfig } from 'streambus/internal';
import { brokerFaultKinds, type FaultKind } from './fault-kinds.ts';
import { pick } from './pick.ts';

/** A topic as it is created. */
export interface TopicTraits {
  readonly partitions: number;
  readonly replicationFactor: number;
  readonly minInsyncReplicas: number;
  /** Of each key the latest record stays. */
  readonly isCompacted: boolean;
  /** Records may be due later. Default false. */
  readonly isDelaying?: boolean;
}

/** What Kafka clients do. */
export interface KafkaClientTraits {
  /** Idempotent ones, which repeat a request until it gets a response: acks=all. */
  readonly producers: number;
  /** Producers without an id, with acks=all or acks=1. */
  readonly plainProducers: number;
  /** Programs that use `@streambus/client`. The first waits for each record as long as it takes. */
  readonly applications: number;
  /** Programs that read with it, alone and as members of a group. */
  readonly customers: number;
  /** Programs that process records with it, several at a time. */
  readonly bakers: number;
  readonly readers: number;
  /** Of one consumer group. */
  readonly groupMembers: number;
  /** Between a response and the next request, at most. */
  readonly thinkMs: number;
  /** A request without a response for so long is abandoned, with its connection. */
  readonly requestTimeoutMs: number;
  /** Batches of one producer under way at a time. */
  readonly maxInflight: number;
  readonly maxRecords: number;
  readonly maxValueBytes: number;
  /** Of a hundred times so many a reader asks a follower. */
  readonly followerReadPercent: number;
}

/** What clients do that use transactions. */
export interface TransactionTraits {
  /** Transactional ids that write. */
  readonly producers: number;
  /** Transactional ids that write a record for each that they read, and commit their position with it. */
  readonly transformers: number;
  /** The same with `@streambus/client`. */
  readonly shippers: number;
  /** Consumers that read committed records only. */
  readonly committedReaders: number;
  /** Which generation of the protocol the first client of each kind speaks; the others take turns. */
  readonly firstGeneration: 0 | 1;
  /** After which the coordinator aborts a transaction. */
  readonly timeoutMs: number;
  /** How long a process runs before it is killed or replaced, at most. */
  readonly lifeMs: number;
}

/** What members of groups do whose partitions the coordinator assigns. */
export interface GroupTraits {
  readonly consumers: number;
  /** Of those, members with an instance id. */
  readonly staticConsumers: number;
  /** Whether some of them subscribe to a regular expression. */
  readonly usePatterns: boolean;
  /** Members of a share group. */
  readonly workers: number;
  /** The same with `@streambus/client`. */
  readonly mailers: number;
  readonly heartbeatIntervalMs: number;
  readonly sessionTimeoutMs: number;
  /** After which a member leaves or disappears, at most. */
  readonly heartbeats: number;
}

/** What producers do whose records are due later. */
export interface DelayTraits {
  readonly producers: number;
  readonly maxDelayMs: number;
}

/** What whole brokers are set to, and what is asked of them. */
export interface BrokerTraits {
  readonly config: Partial<BrokerConfig>;
  readonly topics: readonly TopicTraits[];
  readonly clients: KafkaClientTraits;
  /** Undefined if the run has no transactions. */
  readonly transactions?: TransactionTraits;
  /** Undefined if the run does not use these groups. */
  readonly groups?: GroupTraits;
  /** Undefined where no record is due later. */
  readonly delays?: DelayTraits;
}

/** Draws what whole brokers are like. Other settings have their defaults, `flush.policy=acked` too. */
export function drawBrokers(random: SeededRandom): BrokerTraits {
  const logSegmentBytes = pick(random, [8192, 65_536, 16_777_216]);
  return {
    config: {
      brokerSessionTimeoutMs: pick(random, [500, 3000, 3000]),
      replicaLagTimeMaxMs: pick(random, [500, 2000, 10_000]),
      logSegmentBytes,
      messageMaxBytes: 8192,
      logIndexIntervalBytes: pick(random, [64, 4096]),
      tailCacheBytes: pick(random, [0, 4096, 67_108_864]),
      journalMaxBytes: pick(random, [131_072, 131_072, 67_108_864]),
      logCleanerBackoffMs: pick(random, [200, 2000]),
      logCleanerDedupeBufferSize: 65_536,
      logRetentionCheckIntervalMs: pick(random, [2000, 300_000]),
      leaderImbalanceCheckIntervalSeconds: pick(random, [1, 300]),
      groupInitialRebalanceDelayMs: 0,
      groupMinSessionTimeoutMs: 1000,
      offsetsTopicNumPartitions: 2,
      // The clock of a broker jumps by up to an hour, several times. By default it would then refuse what producers send.
      logMessageTimestampAfterMaxMs: Number.MAX_SAFE_INTEGER,
    },
    topics: Array.from({ length: 1 + random.below(3) }, () => drawTopic(random)),
    clients: {
      producers: 1 + random.below(3),
      plainProducers: random.below(3),
      applications: 2,
      customers: 2,
      bakers: random.below(3),
      readers: 1 + random.below(3),
      groupMembers: random.below(4),
      thinkMs: pick(random, [50, 200, 1000]),
      requestTimeoutMs: pick(random, [500, 2000, 5000]),
      maxInflight: pick(random, [1, 5]),
      maxRecords: pick(random, [1, 5, 20]),
      maxValueBytes: pick(random, [20, 20, 200]),
      followerReadPercent: pick(random, [0, 30, 100]),
    },
  };
}

/** A topic of up to three partitions, mostly with three copies of each. */
export function drawTopic(random: SeededRandom): TopicTraits {
  const replicationFactor = pick(random, [1, 2, 3, 3, 3, 3]);
  return {
    partitions: 1 + random.below(3),
    replicationFactor,
    minInsyncReplicas: Math.min(replicationFactor, pick(random, [1, 2, 2])),
    isCompacted: random.below(4) === 0,
  };
}

/** A part of all kinds, as for nodes. */
export function drawBrokerFaults(random: SeededRandom): ReadonlySet<FaultKind> {
  const percent = pick(random, [20, 50, 100]);
  return new Set(brokerFaultKinds.filter(() => random.below(100) < percent));
}
