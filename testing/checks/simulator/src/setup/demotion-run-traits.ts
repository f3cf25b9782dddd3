import type { SeededRandom } from '@streambus/runtime/testing';
import { drawBrokers } from './broker-traits.ts';
import type { FaultKind } from './fault-kinds.ts';
import { pick } from './pick.ts';
import { drawTransactionRun, type ShortRunTraits } from './transaction-run-traits.ts';

/** No fault of these runs lasts this long, so with this `replica.lag.time.max.ms` no follower is removed for its lag. */
export const neverLaggingMs = 60_000;

/** What strikes during a demotion, apart from another slow broker. */
export const secondFaultKinds: readonly FaultKind[] = [
  'kill',
  'power loss',
  'power loss between two writes',
  'power loss everywhere',
  'graceful restart',
  'pause',
  'isolation',
  'cut one way',
  'cut both ways',
  'leadership transfer',
  'reassignment',
  'preferred leaders',
];

/** Draws a cluster in which one broker becomes slow before anything else goes wrong. */
export function drawDemotionRun(random: SeededRandom): ShortRunTraits {
  const brokers = random.below(3) === 0 ? drawTransactionRun(random).brokers : drawBrokers(random);
  const size = pick(random, [3, 3, 3, 4, 5]);
  const topicOf = (partitions: number, replicationFactor: number, minInsyncReplicas: number) => ({
    partitions,
    replicationFactor,
    minInsyncReplicas,
    isCompacted: false,
  });
  return {
    size,
    // Delays do not count in a broker's first five seconds.
    warmUpMs: 5000,
    breakMs: pick(random, [4000, 8000]),
    outagePercent: pick(random, [100, 300]),
    calmMs: 500,
    faults: new Set([pick(random, secondFaultKinds), pick(random, secondFaultKinds)]),
    faultEveryMs: pick(random, [3000, 20_000]),
    network: { delayUs: 200, jitterUs: 200, splitPercent: 0, transitBytes: 262_144 },
    disk: { operationUs: 20, syncUs: pick(random, [100, 1000]), slowSyncPercent: 0 },
    brokers: {
      ...brokers,
      config: {
        ...brokers.config,
        brokerSessionTimeoutMs: 3000,
        replicaLagTimeMaxMs: pick(random, [3000, neverLaggingMs, neverLaggingMs]),
      },
      // A demoted broker can leave the ISR of the first topic, and has to stay in that of the second.
      topics: [topicOf(size, 3, pick(random, [1, 2])), pick(random, [topicOf(2, 2, 1), topicOf(1, 3, 3)])],
      clients: { ...brokers.clients, thinkMs: pick(random, [200, 500]) },
    },
  };
}
