import { createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import type { TopicView } from '../../cluster/cluster-view.ts';
import { Partitioner } from './partitioner.ts';
import { ProducerCore } from './producer-core.ts';

it('spreads records without a key in full batches while more arrive than brokers take', () => {
  const random = createSeededRandom(1);
  const limits = { maxBatchBytes: 10_000, maxBufferedBytes: 100_000_000, timeoutMs: 5000 };
  const core = new ProducerCore<number>(limits, { leaderOf: () => ({ id: 1, epoch: 0 }) }, random);
  const partitioner = new Partitioner(core, random);
  const partitions = Array.from({ length: 6 }, (_, index) => ({ index, leader: { id: 1, epoch: 0 } }));
  const topic = { name: 'orders', partitions } as unknown as TopicView;
  const chosen = Array.from({ length: 12_000 }, (_, number) => {
    const partition = partitioner.choose(topic, null);
    core.append('orders', partition, { value: 'x'.repeat(90), timestamp: 1 }, number, 0);
    return partition;
  });
  for (const { index } of partitions)
    expect(chosen.filter((partition) => partition === index).length, `partition ${index}`).toBeGreaterThan(1500);
  const changes = chosen.filter((partition, at) => partition !== chosen[at - 1]).length;
  expect(changes).toBeLessThan(130);
});
