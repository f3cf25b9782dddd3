import { firstSeed as seed } from '@streambus/runtime/seeds';
import { Namespaces, noNamespaces } from '@streambus-testing/namespaces';
import { describe, expect, it } from 'vitest';
import { failOver, restartFollower } from './processes/failover.ts';
import { findFaults } from './processes/faults.ts';
import type { NodeProcess } from './processes/node-process.ts';
import { RaftCluster } from './processes/raft-cluster.ts';
import { noSmallDisks, SmallDisk } from './processes/small-disk.ts';
import { stallEventLoops } from './processes/stalled-load.ts';

/*
 * Safety and recovery with real processes, sockets and disks. How soon a cluster recovers is asserted on a manual clock
 * (cluster.test.ts, disk-failover.test.ts), and measured by the programs in bench/.
 */

const clients = 2;
/** An election timeout of 100 seconds, so that a busy machine causes no election. */
const longTimeout = { electionTimeoutTicks: 1000 };

const skipped = (reason: string | undefined): string => (reason === undefined ? '' : ` (skipped: ${reason})`);

/** Waits until the clients of each node have new acknowledgements. */
async function untilProgress(nodes: readonly NodeProcess[]): Promise<void> {
  await Promise.all(nodes.map((node) => node.call('progress', 10 * clients)));
}

describe('three processes under load lose no acknowledged entry, and apply each once and in order', () => {
  it('when the leader is killed five times, and frozen once', async () => {
    await using cluster = await RaftCluster.start();
    await cluster.load(clients);
    for (let round = 0; round < 5; round++) await failOver(cluster, 'kill', clients);
    await failOver(cluster, 'freeze', clients);
    expect(await findFaults(cluster)).toEqual([]);
  });

  it('when followers are killed and restarted while logs are compacted, which causes no election', async () => {
    await using cluster = await RaftCluster.start({ raft: { snapshotAfterEntries: 200, ...longTimeout } });
    await cluster.load(clients);
    const before = await cluster.leadership();
    for (let round = 0; round < 5; round++) expect(await restartFollower(cluster, clients)).toEqual(before);
    expect(await findFaults(cluster)).toEqual([]);
  });

  it(`when event loops are blocked at random for up to 800 ms (TEST_SEED=${seed})`, async () => {
    await using cluster = await RaftCluster.start();
    await cluster.load(clients);
    const { stalls } = await stallEventLoops(cluster, { forMs: 10_000, maxStallMs: 800, seed });
    expect(stalls).toBeGreaterThan(0);
    await untilProgress(cluster.living);
    expect(await findFaults(cluster)).toEqual([]);
  });

  it.skipIf(noNamespaces !== undefined)(
    `when the leader is partitioned in both directions, outbound only, and inbound only${skipped(noNamespaces)}`,
    async () => {
      using network = new Namespaces(3);
      const transport = { plaintext: 'anywhere-without-encryption' } as const;
      await using cluster = await RaftCluster.start({ network, transport });
      await cluster.load(clients);
      for (const direction of ['both', 'outbound', 'inbound']) {
        const { leader } = await cluster.leadership();
        const others = cluster.others(leader);
        for (const { id } of others) {
          if (direction !== 'inbound') network.cut(leader, id);
          if (direction !== 'outbound') network.cut(id, leader);
        }
        await cluster.leadership(others);
        await untilProgress(others);
        network.heal();
        await untilProgress(cluster.living);
      }
      expect(await findFaults(cluster)).toEqual([]);
    },
  );

  it.skipIf(noSmallDisks !== undefined)(
    `when the leader's disk fills up: it hands over, serves stale reads, and rejoins when there is space${skipped(noSmallDisks)}`,
    async () => {
      // With so long a timeout, only a handover can give the cluster another leader.
      await using cluster = await RaftCluster.spawn({ raft: longTimeout });
      using disk = new SmallDisk(cluster.directoryOf(1), 128 * 1024);
      await cluster.startAll();
      await cluster.node((await cluster.leadership()).leader).call('transferLeadership', 1);
      const full = cluster.node(1);
      await cluster.load(clients);

      await full.event('storageFull', (event) => event.full);
      await full.event('log', (line) => line.level === 'error' && line.message.startsWith('cannot write to the log'));
      await cluster.leadership(cluster.others(1));
      await untilProgress(cluster.others(1));
      expect(await full.call('status')).toMatchObject({ phase: 'full', role: 'follower' });
      const { acknowledged } = full;
      const stale = await full.call('staleLedger');
      for (const [client, last] of Object.entries(acknowledged)) {
        expect(stale.clients[client], client).toBeGreaterThanOrEqual(last);
      }

      const { mark } = full;
      disk.resize(64 * 1024 * 1024);
      await full.event('storageFull', (event) => !event.full, mark);
      await untilProgress(cluster.living);
      expect(await full.call('status')).toMatchObject({ phase: 'running' });
      expect(await findFaults(cluster)).toEqual([]);
    },
  );
});
