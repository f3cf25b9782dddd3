import { expect, it } from 'vitest';
import { createLoadedCluster } from './support/loaded-cluster.ts';

it('a leader whose disk hangs gives its partitions to brokers whose disks respond', async () => {
  const { world, checker, cluster, load } = createLoadedCluster(3);
  cluster.boot();
  load.start();
  const { figures } = checker.brokers;
  expect(await world.runUntil(() => figures.acknowledgedByAll > 20, 20_000_000)).toBe(true);

  const hanging = cluster.member(1);
  hanging.blemishes.stalls++;
  hanging.disk.stall();
  await world.run(10_000_000);
  const [healthy] = cluster.lives.filter(({ watch }) => watch.id !== hanging.id);
  const state = healthy?.subject.type === 'brokers' ? healthy.subject.services?.store.state : undefined;
  const leaders = state?.topics.get('topic1')?.partitions.map(({ leader }) => leader) ?? [];
  expect(leaders).toHaveLength(3);
  expect(leaders).not.toContain(hanging.id);
  expect(leaders).not.toContain(undefined);
  const before = figures.acknowledgedByAll;
  await world.run(5_000_000);
  expect(figures.acknowledgedByAll).toBeGreaterThan(before);
});
