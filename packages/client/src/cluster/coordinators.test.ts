import type { FindCoordinatorResponse } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { Coordinators } from './coordinators.ts';

it('remembers only the latest thousand coordinators', async () => {
  const coordinators = new Coordinators();
  let lookups = 0;
  const find = (id: number) =>
    coordinators.find('transaction', `${id}`, async () => {
      lookups++;
      return { coordinators: [{ errorCode: 0, host: 'a', port: 1 }] } as unknown as FindCoordinatorResponse;
    });
  for (let id = 0; id <= 1000; id++) await find(id);
  await find(1);
  expect(lookups).toBe(1001);
  await find(0);
  expect(lookups).toBe(1002);
});
