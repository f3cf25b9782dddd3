import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { FetchConnection } from './fetch-connection.ts';

it('probes an idle connection, and waits only once for a broker that hangs', async () => {
  const clock = createManualClock();
  const response = Promise.withResolvers<void>();
  const connection = new FetchConnection({ isClosed: false, call: () => response.promise } as never, clock);
  connection.noteResponse();
  expect(await connection.isAlive()).toBe(true);
  await clock.advance(2000);
  const probed = connection.isAlive();
  await clock.advance(3000);
  expect([await probed, await connection.isAlive()]).toEqual([false, false]);
  response.resolve();
  await clock.advance(2000);
  expect(await connection.isAlive()).toBe(true);
});
