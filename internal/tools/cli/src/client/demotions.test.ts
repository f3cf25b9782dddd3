import { expect, it } from 'vitest';
import { planAroundDemotions } from './demotions.ts';

it.each([
  ['avoids a demoted broker', 'abb', [1, 3]],
  ['uses a demoted broker if there is no other', 'ab', [1, 2]],
  ['uses a demoted broker if only it adds a rack', 'aba', [1, 2]],
])('a plan %s', (_, racks, replicas) => {
  const brokers = Array.from(racks, (rack, index) => ({ brokerId: index + 1, rack }));
  const partitions = [{ name: 'orders', partition: 0, replicas: [1] }];
  expect(planAroundDemotions({ brokers, partitions, replicasOf: () => 2 }, [2])).toMatchObject([{ replicas }]);
});
