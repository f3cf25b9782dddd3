import { expect, it } from 'vitest';
import { startLoadedCluster } from './support/loaded-cluster.ts';
import { ClusterMembers } from './support/members.ts';
import { expectAllStored } from './support/writers.ts';

it('15 changes of the members: all brokers agree on them, and no acknowledged record is lost', async () => {
  await using loaded = await startLoadedCluster(3);
  const { cluster, place, writer, random, lines } = loaded;
  const members = new ClusterMembers(cluster, random);
  for (let step = 0; step < 15; step++) {
    await writer.more(5);
    lines.push(`--- ${await members.disturb()}`);
  }
  await writer.more(5);
  expect(await expectAllStored(place, new Map([['kafkajs', await writer.finish()]]))).toBeGreaterThan(0);
}, 1_800_000);
