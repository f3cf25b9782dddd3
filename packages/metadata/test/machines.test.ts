import {
  createMetadataStateMachine,
  latestMetadataLevel,
  type MetadataCommand,
  type MetadataStateMachine,
  metadataFeature,
  supportedFeatures,
} from '@streambus/metadata';
import { describe, expect, it } from 'vitest';

const endpoints = [{ listener: 'kafka', host: 'h', port: 1 }];

function register(brokerId: number, machine?: number): MetadataCommand {
  const identity = { brokerId, incarnation: `first-${brokerId}` };
  return {
    kind: 'registerBroker',
    ...identity,
    endpoints,
    supportedFeatures,
    ...(machine !== undefined && { machine }),
  };
}

function create(name: string, placement: { replicationFactor: number } | { replicas: number[][] }): MetadataCommand {
  const topicId = `00000000-0000-4000-8000-${name.padStart(12, '0')}`;
  return {
    kind: 'createTopic',
    name,
    topicId,
    placement:
      'replicas' in placement
        ? { kind: 'explicit', ...placement }
        : { kind: 'automatic', partitionCount: 12, ...placement },
  };
}

/** Three machines with two brokers each. */
function threeMachines(): MetadataStateMachine {
  const machine = createMetadataStateMachine();
  machine.apply({ kind: 'setFeatureLevel', name: metadataFeature, level: latestMetadataLevel });
  for (const id of [1, 2, 3]) machine.apply(register(id));
  for (const id of [1, 2, 3]) machine.apply(register(1000 + id, id));
  for (const { brokerId, incarnation } of machine.state.brokers.values()) {
    machine.apply({ kind: 'unfenceBroker', brokerId, incarnation });
  }
  return machine;
}

function refusalOf(machine: MetadataStateMachine, command: MetadataCommand): string {
  const result = machine.apply(command);
  return result.status === 'refused' ? `${result.refusal.code}: ${result.refusal.message}` : 'none';
}

describe('brokers that share a machine', () => {
  it('never have two replicas of a partition', () => {
    const machine = threeMachines();
    machine.apply(create('1', { replicationFactor: 3 }));
    const placed = machine.state.topics.get('1')?.partitions.map(({ replicas }) => replicas) ?? [];
    expect(placed).toHaveLength(12);
    for (const replicas of placed) expect(replicas.map((id) => id % 1000).toSorted()).toEqual([1, 2, 3]);
    expect(new Set(placed.flat()).size).toBe(6);
    expect(refusalOf(machine, create('2', { replicationFactor: 4 }))).toBe(
      'INVALID_REPLICATION_FACTOR: replication factor is 4; it must be an integer from 1 to the number of machines with registered brokers, which is 3',
    );
    expect(refusalOf(machine, create('2', { replicas: [[1, 1001]] }))).toContain(
      'brokers 1 and 1001 run on one machine',
    );
    const targetReplicas = [2, 3, 1002];
    expect(refusalOf(machine, { kind: 'beginReassignment', name: '1', partition: 0, targetReplicas })).toContain(
      'brokers 2 and 1002 run on one machine',
    );
  });

  it('take over each other’s replicas, for which both have one during the move', () => {
    const machine = threeMachines();
    machine.apply(create('1', { replicas: [[1, 2, 3]] }));
    const targetReplicas = [1001, 2, 3];
    machine.apply({ kind: 'beginReassignment', name: '1', partition: 0, targetReplicas });
    expect(machine.state.topics.get('1')?.partitions[0]?.replicas).toEqual([1001, 2, 3, 1]);
  });

  it('can change their machine only without replicas', () => {
    const machine = threeMachines();
    machine.apply(create('1', { replicas: [[1001, 2]] }));
    expect(refusalOf(machine, register(1001, 2))).toBe(
      'BROKER_IN_USE: broker 1001 holds 1 replicas on the machine of broker 1; it must hold none to be registered on that of broker 2',
    );
    expect(refusalOf(machine, register(1001))).toContain('BROKER_IN_USE');
    expect(refusalOf(machine, register(1003, 2))).toBe('none');
  });

  it('are refused while a broker of the cluster cannot read it', () => {
    const machine = createMetadataStateMachine();
    machine.apply({ kind: 'setFeatureLevel', name: metadataFeature, level: 2 });
    expect(refusalOf(machine, register(1001, 1))).toContain(
      'INVALID_FEATURE: broker 1001 shares the machine of broker 1, which needs streambus.metadata at level 3; first upgrade every broker',
    );
  });
});
