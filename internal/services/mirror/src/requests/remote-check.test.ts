import { delay } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { RemoteCheck } from './remote-check.ts';

it('does not wait for a slow store, and gives its result to a later request', async () => {
  const clock = createManualClock();
  const check = new RemoteCheck(clock);
  let listings = 0;
  const partition = {
    earliestOffset: 0,
    logStartOffset: 5,
    async confirmRemote() {
      listings++;
      await delay(clock, 8000);
      return true;
    },
  };
  const request = () => clock.until(check.problemOf(partition));
  expect(await request()).toContain('offsets 0 to 4 are only in the remote storage');
  expect(await request()).toContain('has not confirmed them yet');
  expect([await request(), await request(), listings]).toEqual(['', '', 1]);
  await clock.advance(600_000);
  expect(await request()).toContain('has not confirmed them yet');
});
