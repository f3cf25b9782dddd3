import { expect, it } from 'vitest';
import { type Cluster, NonRetryableError } from '../../src/index.ts';
import { createSkippingClock, numbered, unique, useRealCluster } from '../support/real-cluster.ts';

const real = useRealCluster();
const count = 12;
const ignore = (): void => {};

type Consume = (cluster: Cluster, name: string, group: string, block: () => void) => unknown;

const consumers: Record<string, Consume> = {
  run: (cluster, name, group, block) => cluster.run(name, { group }, block),
  'run with records that wait for their key': (cluster, name, group, block) =>
    cluster.run(name, { group, concurrency: 2 }, () => Promise.resolve().then(block)),
  runBatches: (cluster, name, group, block) => cluster.runBatches(name, { group, maxRecords: 1 }, block),
  'runBatches while it bisects': (cluster, name, group, block) =>
    cluster.runBatches(name, { group, onError: ignore }, () => {
      block();
      throw new NonRetryableError('spoiled');
    }),
  runInTransactions: (cluster, name, group, block) => cluster.runInTransactions(group, name, { group }, block),
  read: async (cluster, name, group, block) => {
    for await (const _ of cluster.read(name, { group })) block();
  },
};

// Heartbeats and commits need the event loop. Without them, the group redelivers the same records forever.
it.each(Object.entries(consumers))('yields to the event loop after each blocking handler: %s', async (_, consume) => {
  const clock = createSkippingClock();
  let turn = 0;
  const nextTurn = (callback: () => void): void =>
    clock.nextTurn(() => {
      turn++;
      callback();
    });
  const [name, cluster] = [await real.topic(), real.connect({}, { clock: { ...clock, nextTurn } })];
  await cluster.sendAll(name, numbered(count, { key: 'ann' }));
  const done = Promise.withResolvers<void>();
  const turns: number[] = [];
  consume(cluster, name, unique('g'), () => {
    clock.skip(10);
    if (turns.push(turn) === count) done.resolve();
  });
  await done.promise;
  expect(new Set(turns.slice(0, count)).size).toBe(count);
});
