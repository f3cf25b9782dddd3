import type { SeededRandom } from '@streambus/runtime/testing';
import type { BrokerTraits, TransactionTraits } from './broker-traits.ts';
import type { Configuration } from './configuration.ts';
import { brokerFaultKinds, diskLossKinds } from './fault-kinds.ts';
import { pick } from './pick.ts';

/** What is drawn for a short run of whole brokers. */
export type ShortRunTraits = Pick<
  Configuration,
  | 'size'
  | 'warmUpMs'
  | 'breakMs'
  | 'outagePercent'
  | 'calmMs'
  | 'faults'
  | 'faultEveryMs'
  | 'brokers'
  | 'network'
  | 'disk'
>;

/** Draws a small cluster with many short transactions, in which something goes wrong all the time. */
export function drawTransactionRun(random: SeededRandom): ShortRunTraits {
  const percent = pick(random, [10, 30, 60]);
  const surest = pick(random, brokerFaultKinds);
  const losses = random.below(4) === 0 ? [pick(random, diskLossKinds), pick(random, diskLossKinds)] : [];
  const others = brokerFaultKinds.filter(() => random.below(100) < percent);
  // A partition may be moved away from all brokers but the one whose disk is being lost.
  const companions =
    losses.length === 0 ? [surest, ...others] : [surest, ...others].filter((kind) => kind !== 'reassignment');
  return {
    size: 3,
    breakMs: 3000,
    outagePercent: 15,
    calmMs: 200,
    faults: new Set([...losses, ...companions]),
    faultEveryMs: pick(random, [300, 600, 1500]),
    network: { delayUs: 200, jitterUs: pick(random, [0, 200, 1000]), splitPercent: 0, transitBytes: 262_144 },
    disk: { operationUs: 20, syncUs: pick(random, [100, 1000]), slowSyncPercent: pick(random, [0, 5]) },
    brokers: drawBrokers(random),
  };
}

function drawBrokers(random: SeededRandom): BrokerTraits {
  return {
    config: {
      brokerSessionTimeoutMs: pick(random, [500, 1000]),
      replicaLagTimeMaxMs: pick(random, [500, 2000]),
      logSegmentBytes: pick(random, [1024, 4096, 16_777_216]),
      messageMaxBytes: 1024,
      logIndexIntervalBytes: pick(random, [64, 4096]),
      tailCacheBytes: pick(random, [0, 67_108_864]),
      journalMaxBytes: pick(random, [131_072, 131_072, 67_108_864]),
      logCleanerBackoffMs: 500,
      logCleanerDedupeBufferSize: 65_536,
      leaderImbalanceCheckIntervalSeconds: pick(random, [1, 300]),
      groupInitialRebalanceDelayMs: 0,
      groupMinSessionTimeoutMs: 1000,
      groupConsumerMinHeartbeatIntervalMs: 100,
      groupConsumerHeartbeatIntervalMs: 100,
      groupConsumerMinSessionTimeoutMs: 1000,
      groupConsumerSessionTimeoutMs: 1000,
      offsetsTopicNumPartitions: 1,
      transactionStateLogNumPartitions: pick(random, [1, 2]),
      logMessageTimestampAfterMaxMs: Number.MAX_SAFE_INTEGER,
    },
    topics: [
      // Results of transformers go to topics that keep everything.
      { partitions: 2, replicationFactor: 3, minInsyncReplicas: pick(random, [1, 2]), isCompacted: false },
      ...(random.below(3) === 0
        ? [{ partitions: 1, replicationFactor: 3, minInsyncReplicas: 1, isCompacted: true }]
        : []),
    ],
    clients: {
      producers: 0,
      plainProducers: random.below(2),
      applications: 0,
      customers: 0,
      bakers: 0,
      readers: random.below(2),
      groupMembers: 0,
      thinkMs: pick(random, [5, 20, 50]),
      requestTimeoutMs: pick(random, [300, 1000]),
      maxInflight: pick(random, [1, 3]),
      maxRecords: pick(random, [1, 3]),
      maxValueBytes: 20,
      followerReadPercent: pick(random, [0, 50]),
    },
    transactions: drawTransactions(random),
  };
}

function drawTransactions(random: SeededRandom): TransactionTraits {
  return {
    producers: 1 + random.below(2),
    transformers: random.below(2),
    shippers: random.below(3),
    committedReaders: 1,
    firstGeneration: pick(random, [0, 1]),
    timeoutMs: pick(random, [300, 1000, 2000]),
    lifeMs: pick(random, [1000, 3000, 10_000]),
  };
}
