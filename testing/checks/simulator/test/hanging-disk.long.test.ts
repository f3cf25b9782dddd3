import { createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { Cluster } from '../src/cluster/cluster.ts';
import { WholeReplicas } from '../src/cluster/whole-replicas.ts';
import { Checker } from '../src/run/checker.ts';
import { createLoad } from '../src/run/load.ts';
import { configurationOf } from '../src/setup/draw-configuration.ts';
import { noTrace } from '../src/setup/trace.ts';
import { World } from '../src/world/world.ts';

it('a leader whose disk hangs gives its partitions to brokers whose disks respond', async () => {
  const world = new World();
  const random = createSeededRandom(1);
  const drawn = configurationOf(1, 'brokers', 'disks');
  const topics = [{ partitions: 3, replicationFactor: 3, minInsyncReplicas: 2, isCompacted: false }];
  const configuration = { ...drawn, size: 3, brokers: { ...drawn.brokers, topics } };
  const checker = new Checker(world, noTrace, new WholeReplicas(() => cluster));
  const cluster = new Cluster({ configuration, world, random: random.fork(), trace: noTrace, observer: checker });
  const load = createLoad({ world, cluster, configuration, random: random.fork(), checker, trace: noTrace });
  world.afterEvent = () => {
    cluster.look();
    checker.assertNoViolation();
  };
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
