import { createMetadataStateMachine } from '@streambus/metadata';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { startReplicaChecks } from './maintenance.ts';

it('checks followers at an interval and when a broker becomes active, until it is stopped', async () => {
  const clock = createManualClock();
  const machine = createMetadataStateMachine();
  let looks = 0;
  const stop = startReplicaChecks(
    { lagTimeMaxMs: 4000 },
    {
      clock,
      partitions: { checkReplicas: () => looks++ },
      store: { subscribe: (listener) => machine.onDelta(listener) },
    },
  );
  const broker = { brokerId: 2, incarnation: 'first' };
  const endpoints = [{ listener: 'kafka', host: 'h', port: 1 }];
  await clock.advance(1000);
  expect(looks).toBe(1);
  machine.apply({ kind: 'registerBroker', ...broker, endpoints });
  await clock.settle();
  expect(looks).toBe(1);
  machine.apply({ kind: 'unfenceBroker', ...broker });
  await clock.settle();
  expect(looks).toBe(2);
  machine.apply({ kind: 'fenceBroker', ...broker });
  machine.apply({ kind: 'unfenceBroker', ...broker });
  stop();
  await clock.advance(5000);
  expect(looks).toBe(2);
});
