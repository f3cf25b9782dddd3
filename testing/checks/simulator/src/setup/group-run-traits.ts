import type { SeededRandom } from '@streambus/runtime/testing';
import type { GroupTraits } from './broker-traits.ts';
import { brokerFaultKinds } from './fault-kinds.ts';
import { pick } from './pick.ts';
import { drawTransactionRun, type ShortRunTraits } from './transaction-run-traits.ts';

/** Until a quiet group has shared all partitions. Coordinators look for new topics that match a pattern every 10 seconds. */
const settledAfterMs = { names: 6000, patterns: 16_000 } as const;
/** Ten locks, for which a record can wait after the crashes of mailers. */
const maxCrashDelayMs = 10_000;

/** Draws a small cluster whose groups are never at rest, until it is healed and they are. */
export function drawGroupRun(random: SeededRandom): ShortRunTraits {
  const { brokers, ...traits } = drawTransactionRun(random);
  const { transactions: _transactions, ...others } = brokers;
  const groups = drawGroups(random);
  const percent = pick(random, [10, 30, 60]);
  return {
    ...traits,
    calmMs: settledAfterMs[groups.usePatterns ? 'patterns' : 'names'] + (groups.mailers > 0 ? maxCrashDelayMs : 0),
    faults: new Set([pick(random, brokerFaultKinds), ...brokerFaultKinds.filter(() => random.below(100) < percent)]),
    brokers: {
      ...others,
      config: {
        ...brokers.config,
        groupConsumerMinHeartbeatIntervalMs: groups.heartbeatIntervalMs,
        groupConsumerHeartbeatIntervalMs: groups.heartbeatIntervalMs,
        groupConsumerMinSessionTimeoutMs: groups.sessionTimeoutMs,
        groupConsumerSessionTimeoutMs: groups.sessionTimeoutMs,
        groupShareMinRecordLockDurationMs: 1000,
        groupShareRecordLockDurationMs: 1000,
        shareCoordinatorStateTopicNumPartitions: 1,
      },
      clients: {
        ...brokers.clients,
        producers: 1,
        plainProducers: 0,
        applications: 0,
        customers: 2,
        bakers: random.below(3),
        readers: 0,
        thinkMs: pick(random, [50, 200]),
      },
      groups,
    },
  };
}

function drawGroups(random: SeededRandom): GroupTraits {
  return {
    consumers: 2 + random.below(3),
    staticConsumers: random.below(2),
    workers: random.below(3),
    mailers: random.below(3),
    usePatterns: random.below(4) === 0,
    heartbeatIntervalMs: pick(random, [50, 200]),
    sessionTimeoutMs: pick(random, [1000, 2000]),
    heartbeats: pick(random, [5, 20, 100]),
  };
}
