import { nodeClock } from '@streambus/runtime/node';
import { expect, it } from 'vitest';
import { type WaitUntilKnownDependencies, waitUntilKnown } from './wait-until-known.ts';

type State = WaitUntilKnownDependencies['store']['state'];

const state = {
  brokers: new Map(
    (['active', 'active', 'active', 'fenced'] as const).map((status, index) => [
      index + 1,
      { brokerId: index + 1, status },
    ]),
  ),
} as unknown as State;

it('a broker is ready when all active ones that respond name it', async () => {
  const asked: number[] = [];
  const calls: WaitUntilKnownDependencies['calls'] = {
    async brokersSeenBy(brokerId) {
      asked.push(brokerId);
      if (brokerId === 3) throw new Error('it is down');
      const times = asked.filter((each) => each === brokerId).length;
      return (times < 3 ? [2] : [1, 2]).map((nodeId) => ({ nodeId, host: 'one', port: 9092, rack: null }));
    },
  };
  await waitUntilKnown({ nodeId: 1, store: { state }, calls, clock: nodeClock }, new AbortController().signal);
  expect(asked).toEqual([2, 3, 2, 2]);
});

it('a stop ends the wait for a broker that hangs', async () => {
  const stopping = new AbortController();
  const calls: WaitUntilKnownDependencies['calls'] = {
    brokersSeenBy: (_, signal) =>
      new Promise((_resolve, reject) => {
        signal.addEventListener('abort', () => reject(signal.reason));
        stopping.abort();
      }),
  };
  const dependencies = { nodeId: 1, store: { state }, calls, clock: nodeClock };
  await expect(waitUntilKnown(dependencies, stopping.signal)).resolves.toBeUndefined();
});
