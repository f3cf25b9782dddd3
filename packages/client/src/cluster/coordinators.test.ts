import type { FindCoordinatorResponse } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { Coordinators } from './coordinators.ts';

it('remembers only the latest thousand coordinators', async () => {
  let lookups = 0;
  const coordinators = new Coordinators(async () => {
    lookups++;
    return { coordinators: [{ errorCode: 0, host: 'a', port: 1 }] } as unknown as FindCoordinatorResponse;
  });
  const find = (id: number) => coordinators.find('transaction', `${id}`);
  for (let id = 0; id <= 1000; id++) await find(id);
  await find(1);
  expect(lookups).toBe(1001);
  await find(0);
  expect(lookups).toBe(1002);
});
