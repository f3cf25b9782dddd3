import { createMetadataStateMachine, type MetadataStateMachine } from '@streambus/metadata';
import { makeBrokerConfig } from '@streambus/settings';
import { describe, expect, it } from 'vitest';
import { initialReplicationFactor, missingInternalReplicas, missingInternalTopicConfigs } from './internal-topics.ts';

const peers = [1, 2, 3].map((id) => ({ id, address: { host: '127.0.0.1', port: 9000 + id } }));
const ofThree = makeBrokerConfig({ peers, nodeId: 1 });

function withBrokers(active: readonly number[], fenced: readonly number[] = []): MetadataStateMachine {
  const machine = createMetadataStateMachine();
  for (const brokerId of [...active, ...fenced]) {
    const endpoints = [{ listener: 'k', host: 'h', port: 1 }];
    machine.apply({ kind: 'registerBroker', brokerId, incarnation: 'first', endpoints });
    if (active.includes(brokerId)) machine.apply({ kind: 'unfenceBroker', brokerId, incarnation: 'first' });
  }
  return machine;
}

describe('replicas of the internal topics', () => {
  it('are as many as possible, and at least a majority', () => {
    const counts = [[1], [1, 2], [1, 2, 3]].map((active) =>
      initialReplicationFactor('__consumer_offsets', ofThree, withBrokers(active).state),
    );
    expect(counts).toEqual([2, 2, 3]);
    const alone = makeBrokerConfig({});
    expect(initialReplicationFactor('__consumer_offsets', alone, withBrokers([1]).state)).toBe(1);
    const asked = makeBrokerConfig({ peers, nodeId: 1, offsetsTopicReplicationFactor: 1 });
    expect(initialReplicationFactor('__consumer_offsets', asked, withBrokers([1, 2, 3]).state)).toBe(1);
  });

  it('are added on the brokers that have the fewest', () => {
    const machine = withBrokers([1, 2, 3, 4], [5]);
    const topicId = '00000000-0000-4000-8000-000000000001';
    const replicas = [
      [1, 2],
      [2, 1],
    ];
    machine.apply({
      kind: 'createTopic',
      name: '__consumer_offsets',
      topicId,
      placement: { kind: 'explicit', replicas },
    });
    expect(missingInternalReplicas(ofThree, machine.state).map(({ targetReplicas }) => targetReplicas)).toEqual([
      [1, 2, 3],
      [2, 1, 4],
    ]);
    for (const command of missingInternalReplicas(ofThree, machine.state)) machine.apply(command);
    expect(missingInternalReplicas(ofThree, machine.state)).toEqual([]);
  });

  it('are counted for each topic by its own setting', () => {
    const machine = withBrokers([1, 2, 3]);
    const placement = { kind: 'explicit', replicas: [[1]] } as const;
    for (const [index, name] of ['__consumer_offsets', '__transaction_state'].entries()) {
      machine.apply({ kind: 'createTopic', name, topicId: `00000000-0000-4000-8000-00000000000${index}`, placement });
    }
    const config = makeBrokerConfig({ peers, nodeId: 1, transactionStateLogReplicationFactor: 2 });
    expect(
      missingInternalReplicas(config, machine.state).map(({ name, targetReplicas }) => [name, targetReplicas.length]),
    ).toEqual([
      ['__consumer_offsets', 3],
      ['__transaction_state', 2],
    ]);
  });
});

describe('the offsets topic of an upgraded cluster', () => {
  const create = (count: number): MetadataStateMachine => {
    const machine = withBrokers([1, 2, 3]);
    const placement = { kind: 'automatic', partitionCount: 4, replicationFactor: count } as const;
    const topicId = '00000000-0000-4000-8000-000000000001';
    machine.apply({ kind: 'createTopic', name: '__consumer_offsets', topicId, placement });
    return machine;
  };
  const changes = [{ operation: 'set', key: 'min.insync.replicas', value: '2' }] as const;
  const command = { kind: 'configureTopic', name: '__consumer_offsets', changes } as const;

  it('gets min.insync.replicas=2 when it has three replicas', () => {
    const machine = create(3);
    expect(missingInternalTopicConfigs(machine.state)).toEqual([command]);
    machine.apply(command);
    expect(missingInternalTopicConfigs(machine.state)).toEqual([]);
    expect(missingInternalTopicConfigs(create(2).state)).toEqual([]);
  });

  it('is unchanged while groups would have to wait for replicas', () => {
    const machine = create(3);
    for (const brokerId of [2, 3]) machine.apply({ kind: 'fenceBroker', brokerId, incarnation: 'first' });
    expect(missingInternalTopicConfigs(machine.state)).toEqual([]);
  });

  it('is unchanged where the topic or the cluster has its own setting', () => {
    const one = [{ operation: 'set', key: 'min.insync.replicas', value: '1' }] as const;
    const [own, shared] = [create(3), create(3)];
    own.apply({ ...command, changes: one });
    shared.apply({ kind: 'configureBroker', changes: one });
    expect(missingInternalTopicConfigs(own.state)).toEqual([]);
    expect(missingInternalTopicConfigs(shared.state)).toEqual([]);
  });
});
