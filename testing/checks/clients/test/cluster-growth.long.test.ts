import type { RunningCluster } from 'streambus';
import { expect, it, vi } from 'vitest';
import { createTopic, leaderOf, metadataGroup, unregisterBroker } from '../src/wire-calls.ts';
import { portOf, startLoadedCluster } from './support/loaded-cluster.ts';
import { expectAllStored } from './support/writers.ts';

const waitOptions = { timeout: 120_000, interval: 100 };

/** Adds a broker whose process is killed as soon as the cluster has let it in, and starts that again. */
async function addOverKill(cluster: RunningCluster, lines: readonly string[]): Promise<number> {
  const id = cluster.ids.length + 1;
  const adding = cluster.add().then(
    () => 'ready',
    () => 'killed',
  );
  await vi.waitFor(
    () => expect(lines.some((line) => line.includes(`"broker":${id}`) && line.includes('a broker joined'))).toBe(true),
    { timeout: 120_000, interval: 1 },
  );
  await cluster.kill(id);
  expect(['ready', 'killed']).toContain(await adding);
  await cluster.restart(id);
  return id;
}

it('a cluster grows from three brokers to five and gives one back, under a producer and kills: nothing acknowledged is lost', async () => {
  await using loaded = await startLoadedCluster(3);
  const { cluster, port, place, writer, lines } = loaded;
  await writer.more(20);

  const fourth = await addOverKill(cluster, lines);
  await writer.more(20);
  expect(await metadataGroup(portOf(cluster, fourth))).toMatchObject({ voters: [1, 2, 3], learners: [4] });

  // The fifth joins through any running broker, and knows its cluster without being told from then on.
  const fifth = await cluster.add();
  await vi.waitFor(async () => expect((await metadataGroup(port)).voters).toEqual([1, 2, 3, 4, 5]), waitOptions);
  await cluster.kill(fifth);
  await writer.more(20);
  await cluster.restart(fifth);

  // What is created now is on the new ones too.
  await createTopic(portOf(cluster, fifth), 'spread', 5, { replicationFactor: 3 });
  await expect(unregisterBroker(port, fifth)).rejects.toThrow(/it holds \d+ replicas/);
  const leaders = await Promise.all([0, 1, 2, 3, 4].map((partition) => leaderOf(port, 'spread', partition)));
  expect(leaders.toSorted()).toEqual([1, 2, 3, 4, 5]);

  // Two of five may be lost at once.
  await Promise.all([cluster.kill(fourth), cluster.kill((await metadataGroup(port)).leader === 2 ? 2 : 3)]);
  await writer.more(20);
  for (const id of cluster.ids) if (cluster.pidOf(id) === undefined) await cluster.restart(id);
  await writer.more(20);

  const total = await expectAllStored(place, new Map([['kafkajs', await writer.finish()]]));
  console.info(`${total} records acknowledged`);
});
