import { createMetadataStateMachine } from '@streambus/metadata';
import { makeBrokerConfig } from '@streambus/settings';
import { expect, it } from 'vitest';
import { preferredReplica } from './preferred-replica.ts';

type Arguments = Parameters<typeof preferredReplica>;

it('sends no consumer to a broker within its leader.rebalance.delay.seconds', () => {
  const store = createMetadataStateMachine();
  for (const brokerId of [1, 2]) {
    const endpoints = [{ listener: 'kafka', host: 'h', port: 1 }];
    store.apply({ kind: 'registerBroker', brokerId, incarnation: 'a', endpoints, rack: `rack-${brokerId}` });
    store.apply({ kind: 'unfenceBroker', brokerId, incarnation: 'a' });
  }
  const config = makeBrokerConfig({ nodeId: 1, replicaSelectorClass: 'RackAwareReplicaSelector' });
  const followers = [{ brokerId: 2, endOffset: 5, logStartOffset: 0 }];
  const partition = { leaderEpoch: 0, registration: { isr: [1, 2] }, followers } as unknown as Arguments[1];
  const chosenWith = (delayMs: number) => {
    const services = { config, store, remainingDelayMs: () => delayMs } as unknown as Arguments[0];
    return preferredReplica(services, partition, 'rack-2', { currentLeaderEpoch: 0, fetchOffset: 0 });
  };
  expect(chosenWith(1)).toBeUndefined();
  expect(chosenWith(0)).toBe(2);
});
