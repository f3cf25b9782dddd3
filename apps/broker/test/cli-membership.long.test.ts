import type { ClusterDescription } from '@streambus/cli';
import { apis } from '@streambus/kafka';
import { freePort } from '@streambus/runtime/node';
import { connectClient, createTopic, fresh } from '@streambus-testing/broker';
import { type RunningCluster, startCluster } from 'streambus';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { makeDirectory, runCli, startCli } from './cli-process.ts';
import { waitOptions } from './wait-options.ts';

let cluster: RunningCluster;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 3 });
  await cluster.add();
});
afterAll(() => cluster?.close());

/** `streambus cluster …`, asked of a broker; gives what it prints. */
async function run(...args: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await runCli(['cluster', ...args, '--bootstrap', cluster.bootstrap]);
  if (code !== 0) throw new Error(stderr);
  return stdout;
}

async function status(): Promise<ClusterDescription> {
  return JSON.parse(await run('status', '--json'));
}

/** A word for each broker, by id. */
async function brokers(word: 'status' | 'metadata'): Promise<readonly string[]> {
  return (await status()).brokers.map((broker) => broker[word]);
}

describe('cluster', () => {
  it('status shows who belongs to it, for people and for programs', async () => {
    const { partitions, underReplicated, offline } = await status();
    expect(await brokers('status')).toEqual(['active', 'active', 'active', 'active']);
    expect((await brokers('metadata')).toSorted()).toEqual(['leader', 'learner', 'voter', 'voter']);
    expect([partitions, underReplicated, offline]).toEqual([0, 0, 0]);
    // On a busy machine, the controller can change between two commands.
    await vi.waitFor(async () => {
      const text = await run('status');
      expect(text).toContain(`controller=${(await status()).controller}\nBROKER  STATUS  ADDRESS`);
      expect(text.trimEnd().split('\n')).toHaveLength(7);
    }, waitOptions);
  });

  it('transfer-leader makes another broker the controller', async () => {
    const { controller } = await status();
    const heir = controller === 3 ? 2 : 3;
    expect(await run('transfer-leader', String(heir))).toBe(`broker ${heir} is the controller\n`);
    expect(await run('transfer-leader')).not.toContain(`broker ${heir} `);
    await expect(run('transfer-leader', '4')).rejects.toThrow('node 4 is not a voter');
  });

  it('drain leaves a broker without leaderships and new replicas, until that is undone', async () => {
    await using client = await connectClient(cluster.bootstrapOf(1));
    const topic = fresh('drained');
    await createTopic(client, topic, 8, {}, 3);
    const leads = async (): Promise<number> => (await status()).brokers[1]?.leaders ?? -1;
    await vi.waitFor(async () => expect(await leads()).toBe(2), waitOptions);
    expect(await run('drain', '2')).toBe('broker 2 is drained; it leads no partitions\n');
    expect([await leads(), (await brokers('status'))[1]]).toEqual([0, 'draining']);
    const { replicas = 0 } = (await status()).brokers[1] ?? {};
    await createTopic(client, fresh('elsewhere'), 8, {}, 3);
    expect((await status()).brokers[1]?.replicas).toBe(replicas);
    await run('drain', '2', '--undo');
    expect((await brokers('status'))[1]).toBe('active');
    await expect(run('remove', '2')).rejects.toThrow(`it holds ${replicas} replicas`);
  });

  it('a broker that was away while others came and led finds them', async () => {
    await cluster.kill(3);
    const fifth = await cluster.add();
    await vi.waitFor(async () => expect(await brokers('metadata')).not.toContain('learner'), waitOptions);
    expect(await run('transfer-leader', String(fifth))).toBe(`broker ${fifth} is the controller\n`);
    await cluster.restart(3);
    await vi.waitFor(async () => expect((await brokers('status'))[2]).toBe('active'), waitOptions);
    expect((await status()).controller).toBe(fifth);
  });

  it('remove takes a broker out, also the controller, whose process ends and does not rejoin automatically', async () => {
    const { controller: id } = await status();
    await using client = await connectClient(cluster.bootstrapOf(1));
    await createTopic(client, fresh('moved'), 5, {}, 3);
    await expect(run('remove', String(id))).rejects.toThrow(/it holds \d+ replicas/);
    expect(await run('remove', String(id), '--move')).toBe(`removed broker ${id}\n`);
    expect(await brokers('status')).toHaveLength(4);
    await vi.waitFor(() => expect(cluster.pidOf(id)).toBeUndefined(), waitOptions);
    await expect(cluster.restart(id)).rejects.toThrow(`broker ${id} was removed from cluster`);
    await expect(run('remove', String(id))).rejects.toThrow('there is no such broker');
  });

  it('add has a new data directory take the place of one that is lost, and nothing else does', async () => {
    await expect(run('add', '4')).rejects.toThrow('it is running, so its data directory is not lost');
    await expect(cluster.restart(4, { onNewDisk: true })).rejects.toThrow('node.id 4 is used by the broker at');
    await vi.waitFor(() => run('add', '4'), waitOptions);
    expect((await brokers('status'))[3]).toBe('vacant');
    await cluster.restart(4, { onNewDisk: true });
    await vi.waitFor(async () => expect((await brokers('status'))[3]).toBe('active'), waitOptions);
    await vi.waitFor(async () => expect((await status()).underReplicated).toBe(0), waitOptions);
  });

  it('a data directory of another cluster does not join', async () => {
    using directory = makeDirectory();
    const other = ['start', '--node-id', '7', '--data-dir', directory.path, '--kafka-listen', '127.0.0.1:0'];
    await using alone = startCli([...other, '--admin-listen', 'none']);
    await alone.line(/^streambus ready/);
    alone.process.kill('SIGTERM');
    await alone.ended;
    const join = ['--join', cluster.peerAddressOf(1), '--peer-listen', `127.0.0.1:${await freePort()}`];
    const { code, stderr } = await runCli([...other, '--admin-listen', 'none', ...join]);
    expect([code, stderr]).toEqual([
      1,
      expect.stringMatching(/belongs to cluster \S+, and 127\S+ to cluster \S+; to join/),
    ]);
  });

  it('groups that come by a broker that has joined are kept in as many copies as by any other', async () => {
    await using client = await connectClient(cluster.bootstrapOf(4));
    await vi.waitFor(async () => {
      const { coordinators } = await client.call(apis.findCoordinator, 4, { coordinatorKeys: ['billing'] });
      expect(coordinators[0]?.errorCode).toBe(0);
    }, waitOptions);
    const { topics } = await client.call(apis.metadata, 9, { topics: [{ name: '__consumer_offsets' }] });
    expect(new Set(topics[0]?.partitions.map(({ replicaNodes }) => replicaNodes.length))).toEqual(new Set([3]));
  });
});
