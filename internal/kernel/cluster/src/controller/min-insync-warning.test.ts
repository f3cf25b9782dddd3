import { createMetadataStateMachine, type MetadataStore } from '@streambus/metadata';
import { silentLogger } from '@streambus/runtime';
import { expect, it } from 'vitest';
import { warnOfSingleReplicaAcks } from './min-insync-warning.ts';

const endpoints = [{ listener: 'k', host: 'h', port: 1 }];

it('warns once about a new topic with several replicas and min.insync.replicas=1', () => {
  const machine = createMetadataStateMachine();
  for (const brokerId of [1, 2]) {
    machine.apply({ kind: 'registerBroker', brokerId, incarnation: 'a', endpoints });
    machine.apply({ kind: 'unfenceBroker', brokerId, incarnation: 'a' });
  }
  let count = 0;
  const create = (name: string, replicationFactor: number, configs: Record<string, string> = {}): void => {
    count += 1;
    const topicId = `00000000-0000-4000-8000-${String(count).padStart(12, '0')}`;
    const placement = { kind: 'automatic', partitionCount: 3, replicationFactor } as const;
    machine.apply({ kind: 'createTopic', name, topicId, placement, configs });
  };
  create('there before', 2);
  const store: Pick<MetadataStore, 'subscribe'> = { subscribe: (listener) => machine.onDelta(listener) };
  const warnings: string[] = [];
  const logger = { ...silentLogger, warn: (_fields: object, message: string) => warnings.push(message) };
  const end = warnOfSingleReplicaAcks({ nodeId: 1, minInsyncReplicas: 1 }, { store, logger });
  create('orders', 2);
  create('one-replica', 1);
  create('safe', 2, { 'min.insync.replicas': '2' });
  create('__consumer_offsets', 2);
  end();
  create('later', 2);
  expect(warnings).toEqual([
    'a single replica may acknowledge records of topic orders, which are lost with it: set min.insync.replicas=2',
  ]);
  const stricter = warnOfSingleReplicaAcks({ nodeId: 1, minInsyncReplicas: 2 }, { store, logger });
  create('by-the-broker', 2);
  stricter();
  expect(warnings).toHaveLength(1);
});
