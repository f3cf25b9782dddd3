import { createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { Cluster } from '../src/cluster/cluster.ts';
import { WholeReplicas } from '../src/cluster/whole-replicas.ts';
import { Checker } from '../src/run/checker.ts';
import { configurationOf } from '../src/setup/draw-configuration.ts';
import { noTrace } from '../src/setup/trace.ts';
import { World } from '../src/world/world.ts';

/** Whether every broker is known as active, by all of them. */
function isWhole(cluster: Cluster): boolean {
  return (
    cluster.lives.length === cluster.members.length &&
    cluster.lives.every(({ subject }) => {
      if (subject.type !== 'brokers' || subject.services === undefined) return false;
      const { brokers } = subject.services.store.state;
      return (
        brokers.size === cluster.members.length && [...brokers.values()].every(({ status }) => status === 'active')
      );
    })
  );
}

it('a broker that was cut off for five minutes is back two seconds after it can be reached', async () => {
  const world = new World();
  const random = createSeededRandom(1);
  const drawn = configurationOf(1, 'brokers');
  const configuration = { ...drawn, size: 3, brokers: { ...drawn.brokers, config: {} } };
  const checker = new Checker(world, noTrace, new WholeReplicas(() => cluster));
  const cluster = new Cluster({ configuration, world, random, trace: noTrace, observer: checker });
  world.afterEvent = () => checker.assertNoViolation();
  cluster.boot();
  expect(await world.runUntil(() => isWhole(cluster), 10_000_000)).toBe(true);

  const { network } = cluster;
  const lost = cluster.member(2).machine;
  const others = [cluster.member(1).machine, cluster.member(3).machine];
  for (const other of others) {
    network.cut(lost, other);
    network.cut(other, lost);
  }
  await world.run(300_000_000 + world.nowUs);
  expect(isWhole(cluster)).toBe(false);
  for (const other of others) {
    network.mend(lost, other);
    network.mend(other, lost);
  }
  const mendedUs = world.nowUs;
  expect(await world.runUntil(() => isWhole(cluster), mendedUs + 60_000_000)).toBe(true);
  expect((world.nowUs - mendedUs) / 1000).toBeLessThan(2000);
});
