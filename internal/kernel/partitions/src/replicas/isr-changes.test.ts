import { createMetadataStateMachine, type MetadataCommand } from '@streambus/metadata';
import type { IsrAnswer, IsrProposal } from '@streambus/replication';
import { silentLogger } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { IsrChanges, type IsrChangesDependencies } from './isr-changes.ts';

const partitionCount = 50;

it('changes of many partitions share one entry, and a rejected one does not affect the others', async () => {
  const machine = createMetadataStateMachine();
  const clock = createManualClock();
  const submitted: MetadataCommand[] = [];
  const store = {
    submit: async (command: MetadataCommand) => {
      submitted.push(command);
      return machine.apply(command);
    },
    read: async () => machine.state,
  } as unknown as IsrChangesDependencies['store'];
  for (const brokerId of [1, 2]) {
    const incarnation = `process-${brokerId}`;
    const endpoints = [{ listener: 'kafka', host: 'h', port: 1 }];
    machine.apply({ kind: 'registerBroker', brokerId, incarnation, endpoints });
    machine.apply({ kind: 'unfenceBroker', brokerId, incarnation });
  }
  const topicId = '00000000-0000-4000-8000-000000000001';
  const replicas = Array.from({ length: partitionCount }, () => [1, 2]);
  machine.apply({ kind: 'createTopic', name: 'orders', topicId, placement: { kind: 'explicit', replicas } });

  const proposals = new IsrChanges({ store, clock, logger: silentLogger });
  const responses = new Map<number, IsrAnswer>();
  for (let partition = 0; partition < partitionCount; partition++) {
    const proposal: IsrProposal = {
      topic: 'orders',
      partition,
      leaderEpoch: 0,
      partitionEpoch: partition === 7 ? 3 : 0,
      isr: [{ brokerId: 1 }],
      entering: [],
      leaving: [2],
    };
    proposals.propose({ isrAnswered: (_proposal, response) => responses.set(partition, response) }, proposal);
  }
  await clock.settle();
  expect(responses.size).toBe(partitionCount);
  expect(responses.get(7)).toEqual({ kind: 'rejected' });
  expect(responses.get(8)).toEqual({ kind: 'accepted', partitionEpoch: 1, isr: [1] });
  // The one that was refused, and the rest.
  expect(submitted.map((command) => command.kind === 'batch' && command.commands.length)).toEqual([50, 49]);
  const isrs = machine.state.topics.get('orders')?.partitions.map(({ isr }) => isr.length);
  expect(isrs?.filter((length) => length === 2)).toHaveLength(1);
});
