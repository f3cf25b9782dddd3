import { errorCodes } from '@streambus/kafka';
import { silentLogger } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { protocolError } from '../support/errors/protocol-error.ts';
import { Outage } from './outage.ts';

it('reports the wait for an earlier transaction as a problem only when it lasts', async () => {
  const clock = createManualClock();
  const outage = new Outage({ clock, logger: silentLogger }, 'add a group');
  outage.note(protocolError('cannot add a group', errorCodes.CONCURRENT_TRANSACTIONS));
  expect(outage.problem).toBeUndefined();
  await clock.advance(10_000);
  expect(outage.problem).toMatchObject({ type: 'cluster', durationMs: 10_000 });
});
