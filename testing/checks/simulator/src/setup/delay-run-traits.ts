import type { SeededRandom } from '@streambus/runtime/testing';
import { brokerFaultKinds, type FaultKind } from './fault-kinds.ts';
import { pick } from './pick.ts';
import { drawTransactionRun, type ShortRunTraits } from './transaction-run-traits.ts';

/** A record would be up to an hour late, without any error. */
const delaying: readonly FaultKind[] = ['wall clock jump'];

/** Draws a small cluster with many records that are due within seconds, while something goes wrong all the time. */
export function drawDelayRun(random: SeededRandom): ShortRunTraits {
  const { brokers, ...traits } = drawTransactionRun(random);
  const { transactions: _transactions, ...others } = brokers;
  const percent = pick(random, [10, 30, 60]);
  const kinds = brokerFaultKinds.filter((kind) => !delaying.includes(kind));
  return {
    ...traits,
    breakMs: 6000,
    faults: new Set([pick(random, kinds), ...kinds.filter(() => random.below(100) < percent)]),
    brokers: {
      ...others,
      topics: [
        {
          partitions: 1 + random.below(3),
          replicationFactor: 3,
          minInsyncReplicas: pick(random, [1, 2]),
          isCompacted: false,
          isDelaying: true,
        },
      ],
      clients: { ...brokers.clients, producers: random.below(2), plainProducers: 0, readers: 1 },
      delays: { producers: 1 + random.below(3), maxDelayMs: pick(random, [50, 1000, 4000]) },
    },
  };
}
