import { createMetadataStateMachine, partitionEpoch } from '@streambus/metadata';
import { silentLogger } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { FailingReplicas } from './failing-replicas.ts';
import type { PartitionsByTopic } from './isr-without.ts';

const self = 1;

/** Broker 1 with the partitions orders-0 (others are in sync) and orders-1 (no other is). What it does is told in order. */
function createBench() {
  const machine = createMetadataStateMachine();
  for (const brokerId of [1, 2]) {
    const incarnation = `broker ${brokerId}`;
    machine.apply({
      kind: 'registerBroker',
      brokerId,
      incarnation,
      endpoints: [{ listener: 'k', host: 'h', port: 1 }],
    });
    machine.apply({ kind: 'unfenceBroker', brokerId, incarnation });
  }
  const topicId = '00000000-0000-4000-8000-000000000001';
  const replicas = [
    [1, 2],
    [1, 2],
  ];
  machine.apply({ kind: 'createTopic', name: 'orders', topicId, placement: { kind: 'explicit', replicas } });
  const where = { name: 'orders', partition: 1, partitionEpoch: partitionEpoch(0) };
  machine.apply({ kind: 'changePartition', ...where, isr: [{ brokerId: 1 }] });
  const clock = createManualClock();
  const told: string[] = [];
  const given = {
    hasCapacity: false,
    isControllerAway: false,
    state: 'rejecting' as 'absent' | 'failed' | 'rejecting',
  };
  const failing = new FailingReplicas(self, {
    store: machine,
    clock,
    logger: silentLogger,
    acceptsWrites: async () => given.hasCapacity,
    async withdraw(topics: PartitionsByTopic) {
      told.push(`ask ${JSON.stringify(topics.map(({ name, partitions }) => [name, ...partitions]))}`);
      if (given.isControllerAway) throw new Error('no leader is known');
      return topics;
    },
    replicas: {
      stateOf: () => given.state,
      suspend: ({ partition }, leaderEpoch) =>
        told.push(leaderEpoch < 0 ? `stop copying ${partition}` : `suspend ${partition} up to epoch ${leaderEpoch}`),
      resume: ({ partition }) => told.push(`resume ${partition}`),
    },
  });
  return { clock, told, given, failing, machine };
}

describe('replicas with a failing disk', () => {
  it('leave the in-sync replicas in one request, except where there is no other replica', async () => {
    const { clock, told, failing } = createBench();
    for (const partition of [0, 1, 0]) failing.add({ topic: 'orders', partition });
    await clock.advance(0);
    const first = ['stop copying 0', 'stop copying 1', 'ask [["orders",0]]', 'suspend 0 up to epoch 0'];
    expect(told).toEqual(first);
    // Nothing has changed since, as far as is known here.
    await clock.advance(1000);
    expect(told).toEqual(first);
    await failing.stop();
  });

  it('resume when there is free space again, but not at the first check', async () => {
    const { clock, told, given, failing } = createBench();
    given.hasCapacity = true;
    for (const partition of [0, 1]) failing.add({ topic: 'orders', partition });
    await clock.advance(0);
    expect(told).toHaveLength(4);
    await clock.advance(1000);
    expect(told.slice(-2)).toEqual(['resume 0', 'resume 1']);
    expect(clock.pendingTimers).toBe(0);
  });

  it('are not withdrawn again when the disks of all others fail too', async () => {
    const { clock, told, failing, machine } = createBench();
    const change = (isr: number, epoch: number): void => {
      const where = { name: 'orders', partition: 0, partitionEpoch: partitionEpoch(epoch) };
      machine.apply({ kind: 'changePartition', ...where, isr: [{ brokerId: isr }] });
    };
    machine.apply({
      kind: 'configureTopic',
      name: 'orders',
      changes: [{ key: 'min.insync.replicas', operation: 'set', value: '2' }],
    });
    change(1, 0);
    failing.add({ topic: 'orders', partition: 0 });
    await clock.advance(0);
    expect(told.at(-1)).toBe('suspend 0 up to epoch 0');
    const count = told.length;
    change(2, 1);
    change(1, 2);
    await clock.advance(3000);
    expect(told).toHaveLength(count);
    await failing.stop();
  });

  it('retry until there is a controller', async () => {
    const { clock, told, given, failing } = createBench();
    given.isControllerAway = true;
    failing.add({ topic: 'orders', partition: 0 });
    await clock.advance(2500);
    given.isControllerAway = false;
    await clock.advance(500);
    expect(told.filter((line) => line.startsWith('ask'))).toHaveLength(4);
    expect(told.at(-1)).toBe('suspend 0 up to epoch 0');
    await failing.stop();
  });

  it('stay suspended after a disk failure, until their topic is deleted', async () => {
    const { clock, told, given, failing } = createBench();
    Object.assign(given, { hasCapacity: true, state: 'failed' });
    failing.add({ topic: 'orders', partition: 1 });
    await clock.advance(5000);
    expect(told).toEqual(['stop copying 1']);
    given.state = 'absent';
    await clock.advance(2000);
    expect(clock.pendingTimers).toBe(0);
  });
});
