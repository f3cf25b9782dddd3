import { createManualClock } from '@streambus/runtime/testing';
import { ClientQuotas } from '@streambus/security';
import { expect, it, vi } from 'vitest';
import { ConnectionQuotas } from './connection-quotas.ts';

it('throttles for the whole time although its timer fires early', async () => {
  const clock = createManualClock();
  const [setTimer, onReadable] = [clock.setTimer.bind(clock), vi.fn()];
  vi.spyOn(clock, 'setTimer').mockImplementationOnce((delayMs, callback) => setTimer(delayMs - 1, callback));
  new ConnectionQuotas(new ClientQuotas(), clock, onReadable).throttle(100);
  await clock.advance(99);
  expect(onReadable).not.toHaveBeenCalled();
  await clock.advance(1);
  expect(onReadable).toHaveBeenCalledOnce();
});
