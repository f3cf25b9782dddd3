import { batchIsControl, decodeRecords, nextBatch } from '@streambus/kafka';
import { createSeededRandom } from '@streambus/runtime/testing';
import { expect, it, vi } from 'vitest';
import { Cluster } from '../src/cluster/cluster.ts';
import { WholeReplicas } from '../src/cluster/whole-replicas.ts';
import { Checker } from '../src/run/checker.ts';
import { createLoad } from '../src/run/load.ts';
import { configurationOf } from '../src/setup/draw-configuration.ts';
import { noTrace } from '../src/setup/trace.ts';
import { World } from '../src/world/world.ts';

const topic = { partitions: 6, replicationFactor: 3, minInsyncReplicas: 2, isCompacted: false, isDelaying: true };
const second = 1_000_000;

/** By how much the delayed records of a partition have missed their time, in milliseconds. */
function latenessIn(bytes: Uint8Array): readonly number[] {
  const late: number[] = [];
  for (let at = 0; at < bytes.length; at = nextBatch(bytes, at)) {
    if (batchIsControl(bytes, at)) continue;
    for (const { timestamp, headers } of decodeRecords(bytes, at)) {
      const due = headers.find(({ key }) => key === 'streambus.deliver-at')?.value;
      if (due !== undefined) late.push(timestamp - Number(Buffer.from(due ?? [])));
    }
  }
  return late;
}

it('99 % of the delayed records are at most a second late while each broker is killed once in a minute', async () => {
  const world = new World();
  const random = createSeededRandom(1);
  const drawn = configurationOf(1, 'brokers', 'delays');
  const clients = { ...drawn.brokers.clients, producers: 0, plainProducers: 0, readers: 0, thinkMs: 50, maxRecords: 3 };
  const configuration = {
    ...drawn,
    size: 3,
    clockDriftPpm: 0,
    brokers: {
      ...drawn.brokers,
      clients,
      topics: [topic],
      delays: { producers: 2, maxDelayMs: 5000 },
      config: { logMessageTimestampType: 'LogAppendTime' as const },
    },
  };
  const checker = new Checker(world, noTrace, new WholeReplicas(() => cluster));
  const cluster = new Cluster({ configuration, world, random: random.fork(), trace: noTrace, observer: checker });
  const load = createLoad({ world, cluster, configuration, random: random.fork(), checker, trace: noTrace });
  const replicas = vi.spyOn(checker.brokers, 'onReplicas');
  world.afterEvent = () => {
    cluster.look();
    checker.assertNoViolation();
  };
  cluster.boot();
  load.start();
  expect(await world.runUntil(() => checker.brokers.figures.recordsPostponed > 0, 10 * second)).toBe(true);
  for (const member of cluster.members) {
    await world.run(10 * second);
    member.kill('none');
    await world.run(2 * second);
    member.boot();
    await world.run(8 * second);
  }
  load.stop();
  await load.converge();
  const leaders = replicas.mock.calls.flatMap(([found]) => found.filter(({ isLeader }) => isLeader));
  const late = leaders
    .filter(({ partition }) => partition.startsWith('delaying'))
    .flatMap(({ bytes }) => latenessIn(bytes));
  const sorted = Float64Array.from(late).sort();
  const [half = 0, most = 0, all = 0] = [0.5, 0.99, 1].map((part) => sorted[Math.ceil(part * sorted.length) - 1]);
  console.log(`${sorted.length} records: half of them late by at most ${half}, 99 % by ${most}, all by ${all} ms`);
  expect(sorted.length).toBeGreaterThan(1000);
  expect(sorted[0]).toBeGreaterThanOrEqual(0);
  expect(most).toBeLessThan(1000);
});
