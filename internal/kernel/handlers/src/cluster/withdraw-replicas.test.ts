import { createMetadataStateMachine, type MetadataCommand, partitionEpoch } from '@streambus/metadata';
import { nodeClock } from '@streambus/runtime/node';
import { expect, it } from 'vitest';
import { withdrawReplicasHandler } from './withdraw-replicas.ts';

function machineOfThree() {
  const machine = createMetadataStateMachine();
  for (const brokerId of [1, 2, 3]) {
    const incarnation = `broker ${brokerId}`;
    const endpoints = [{ listener: 'k', host: 'h', port: 1 }];
    machine.apply({ kind: 'registerBroker', brokerId, incarnation, endpoints });
    machine.apply({ kind: 'unfenceBroker', brokerId, incarnation });
  }
  return machine;
}

const topicId = '00000000-0000-4000-8000-000000000001';

it('a broker leaves in-sync replicas despite concurrent changes, and stays where it is the last', async () => {
  const machine = machineOfThree();
  const replicas = [
    [1, 2, 3],
    [2, 1, 3],
    [1, 3, 2],
  ];
  machine.apply({ kind: 'createTopic', name: 'orders', topicId, placement: { kind: 'explicit', replicas } });
  const shrink = (partition: number, isr: readonly number[]): void => {
    const epoch = machine.state.topics.get('orders')?.partitions[partition]?.partitionEpoch ?? partitionEpoch(0);
    const members = isr.map((brokerId) => ({ brokerId }));
    machine.apply({ kind: 'changePartition', name: 'orders', partition, partitionEpoch: epoch, isr: members });
  };
  shrink(2, [1]);

  let submissions = 0;
  const submit = async (command: MetadataCommand) => {
    submissions += 1;
    if (submissions === 1) shrink(0, [1, 2]);
    return machine.apply(command);
  };
  const store = { submit: submit as never, read: async () => machine.state };
  const handler = withdrawReplicasHandler({ store, clock: nodeClock });
  const topics = [{ name: 'orders', partitions: [0, 1, 2] }];
  expect(await handler.handle({ brokerId: 1, topics })).toMatchObject({
    errorCode: 0,
    topics: [{ name: 'orders', partitions: [0, 1] }],
  });
  const partitions = machine.state.topics.get('orders')?.partitions ?? [];
  expect(partitions.map(({ leader, isr }) => [leader, ...isr])).toEqual([
    [2, 2],
    [2, 2, 3],
    [1, 1],
  ]);
});

it('the only replica in sync leaves too, when an eligible one on an active broker can lead', async () => {
  const machine = machineOfThree();
  const placement = { kind: 'explicit', replicas: [[1, 2, 3]] } as const;
  const configs = { 'min.insync.replicas': '2' };
  machine.apply({ kind: 'createTopic', name: 'orders', topicId, placement, configs });
  const change = { kind: 'changePartition', name: 'orders', partition: 0 } as const;
  machine.apply({ ...change, partitionEpoch: partitionEpoch(0), isr: [{ brokerId: 1 }] });
  machine.apply({ kind: 'fenceBroker', brokerId: 2, incarnation: 'broker 2' });
  const store = {
    submit: (async (command: MetadataCommand) => machine.apply(command)) as never,
    read: async () => machine.state,
  };
  const handler = withdrawReplicasHandler({ store, clock: nodeClock });
  const topics = [{ name: 'orders', partitions: [0] }];
  expect(await handler.handle({ brokerId: 1, topics })).toMatchObject({ errorCode: 0, topics });
  expect(machine.state.topics.get('orders')?.partitions[0]).toMatchObject({ leader: 3, isr: [3] });
});
