import { createSeededRandom } from '@streambus/runtime/testing';
import { chance, drawProductTraits, type ProductTraits } from '../product/setup/product-traits.ts';
import { survivorStates } from '../product/setup/recovery-kinds.ts';
import { pick } from '../setup/pick.ts';

/** What a seed decides before a majority is lost. */
export interface RecoveryTraits {
  readonly stage: ProductTraits;
  readonly survivorId: number;
  readonly survivorState: (typeof survivorStates)[number];
  /** Whether the lost brokers come back with their disks before these are emptied. */
  readonly oldBrokersReturn: boolean;
  /** Whether the survivor is lost too once the new brokers are in sync. */
  readonly losesSurvivor: boolean;
}

export function drawRecoveryTraits(seed: number): RecoveryTraits {
  const random = createSeededRandom(seed).fork();
  const size = chance(random, 10) ? 5 : 3;
  const { config, ...usual } = drawProductTraits(seed);
  const stage: ProductTraits = {
    ...usual,
    features: new Set(),
    variations: new Set(chance(random, 30) ? ['node id 0'] : []),
    sizes: [size, 1],
    linkMs: pick(random, [0.1, 1, 5]),
    syncMs: pick(random, [0.1, 2]),
    thinkMs: 600,
    config: { ...config, brokerSessionTimeoutMs: 1500, replicaLagTimeMaxMs: 1000 },
  };
  return {
    stage,
    survivorId: 1 + random.below(size),
    survivorState: pick(random, survivorStates),
    oldBrokersReturn: chance(random, 50),
    losesSurvivor: chance(random, 20),
  };
}
