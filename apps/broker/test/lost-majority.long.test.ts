import { chownSync, mkdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@streambus/client';
import { apis } from '@streambus/kafka';
import { connectClient, fresh } from '@streambus-testing/broker';
import { expect, it, vi } from 'vitest';
import { makeDirectory, runBinary, runCli } from './cli-process.ts';
import { ask, hostOf, numbersIn, produceNumbers, replicasOf, startMachine, untilHealthy } from './machine-processes.ts';
import { waitOptions } from './wait-options.ts';

interface Report {
  readonly recovered: boolean;
  readonly survivors: readonly number[];
  readonly topics: readonly { readonly name: string; readonly partitions: readonly string[] }[];
}

const peerAddress = (id: number): string => `${hostOf(id)}:9093`;
const withPeers = [
  ...['--peers', [1, 2, 3].map((id) => `${id}@${peerAddress(id)}`).join()],
  ...['--set', 'offsets.topic.num.partitions=1', '--set', 'transaction.state.log.num.partitions=1'],
];
const joining = (id: number): string[] => ['--join', peerAddress(1), '--peer-listen', peerAddress(id)];
const recover = (dataDir: string, ...more: string[]) => runCli(['cluster', 'recover', '--data-dir', dataDir, ...more]);

/** Sends numbers to each partition of the topics until it is stopped, and notes those that were acknowledged. */
function startLoad(bootstrap: string, topics: readonly string[]) {
  const cluster = connect(bootstrap, { timeoutMs: 3000 });
  const acknowledged: { topic: string; partition: number; value: number }[] = [];
  let [sent, isStopped] = [0, false];
  const send = async (topic: string, partition: number): Promise<void> => {
    while (!isStopped) {
      const value = ++sent;
      await cluster.send(topic, { partition, value: String(value) }).then(
        () => acknowledged.push({ topic, partition, value }),
        () => {},
      );
    }
  };
  const sending = topics.flatMap((topic) => [0, 1, 2].map((partition) => send(topic, partition)));
  const stop = async (): Promise<void> => {
    isStopped = true;
    await Promise.all(sending);
    await cluster.close();
  };
  return { acknowledged, stop };
}

/** Registers a new instance of a transactional producer, and returns its producer id. */
function initProducer(ids: readonly number[]): Promise<number> {
  const attempt = async (id: number): Promise<number> => {
    await using client = await connectClient(`${hostOf(id)}:9092`);
    await client.call(apis.findCoordinator, 2, { key: 'billing-1', keyType: 1 });
    const response = await client.call(apis.initProducerId, 1, {
      transactionalId: 'billing-1',
      transactionTimeoutMs: 60_000,
    });
    expect(response.errorCode).toBe(0);
    return response.producerId;
  };
  return vi.waitFor(() => Promise.any(ids.map(attempt)), waitOptions);
}

it('two of three disks are lost under load, and the survivor keeps every record that it had', async () => {
  using directory = makeDirectory();
  const data = (name: number | string): string => join(directory.path, `data-${name}`);
  await using machines = new AsyncDisposableStack();
  const start = async (id: number, more: readonly string[]) => machines.use(await startMachine(id, data(id), 1, more));
  const [survivor, second, third] = await Promise.all([start(1, withPeers), start(2, withPeers), start(3, withPeers)]);
  const { bootstrap } = survivor;
  await ask(bootstrap, ...'topics create orders --partitions 3 --replicas 3 --config min.insync.replicas=2'.split(' '));
  await ask(bootstrap, ...'topics create clicks --partitions 3 --replicas 1'.split(' '));
  const clickOwners = (await replicasOf(bootstrap, 'clicks')).flat();
  const earlierProducerId = await initProducer([1, 2, 3]);
  const load = startLoad(bootstrap, ['orders', 'clicks']);
  await vi.waitUntil(() => load.acknowledged.length > 1000, waitOptions);
  await untilHealthy(1, '/health/cluster');
  await Promise.all([second.lose(), third.lose()]);
  await load.stop();
  for (const id of [2, 3]) renameSync(data(id), data(`old-${id}`));

  expect(await recover(data(1), '--accept-loss')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('stop its broker first'),
  });
  await survivor.lose();
  const shown = await recover(data(1));
  expect(shown).toMatchObject({ code: 1, stderr: expect.stringContaining('nothing was changed') });
  expect(shown.stdout).toMatch(
    /keeps broker 1; gives up broker 2, 3.*clicks +\S+ +ALL LOST.*EVERY partition may lack/s,
  );
  const report: Report = JSON.parse((await recover(data(1), '--accept-loss', '--json')).stdout);
  const conditionsOf = (topic: string) => report.topics.find(({ name }) => name === topic)?.partitions;
  expect(conditionsOf('orders')).toEqual(['in-sync', 'in-sync', 'in-sync']);
  expect(conditionsOf('clicks')).toEqual(clickOwners.map((id) => (id === 1 ? 'in-sync' : 'no-replica')));
  const repeated = await recover(data(1), '--accept-loss');
  expect(repeated).toMatchObject({ code: 0, stdout: expect.stringMatching(/ALL LOST.*was recovered before/s) });

  const recovered = await start(1, withPeers);
  await produceNumbers(bootstrap, 'orders', -10, 10);
  await produceNumbers(bootstrap, 'clicks', -10, 10);
  const producerId = await initProducer([1]);
  expect(producerId).not.toBe(earlierProducerId);
  expect(await initProducer([1])).toBe(producerId);

  // Together these are a majority of the old cluster.
  const returning = [2, 3].map((id) => {
    const own = ['--node-id', `${id}`, '--data-dir', data(`old-${id}`), '--kafka-listen', `${hostOf(id)}:9092`];
    return runCli(['start', ...own, '--admin-listen', 'none', ...withPeers]);
  });
  for (const ended of await Promise.all(returning)) {
    expect(ended).toMatchObject({
      code: 1,
      stdout: '',
      stderr: expect.stringContaining('was recovered without broker'),
    });
  }

  await Promise.all([start(2, joining(2)), start(4, joining(4))]);
  await ask(bootstrap, 'cluster', 'reassign', '--replicas', '3', '--wait');
  await vi.waitFor(async () => {
    const { brokers } = await ask<{ brokers: { metadata: string }[] }>(bootstrap, 'cluster', 'status');
    expect(brokers.map(({ metadata }) => metadata).toSorted()).toEqual(['leader', 'voter', 'voter']);
  }, waitOptions);
  // The records must be on the new brokers too.
  await recovered.lose();
  rmSync(data(1), { recursive: true });
  for (const topic of ['orders', 'clicks']) {
    const found = new Set(await numbersIn(`${hostOf(4)}:9092`, topic));
    const kept = load.acknowledged.filter(
      (one) => one.topic === topic && conditionsOf(topic)?.[one.partition] === 'in-sync',
    );
    expect(kept.length).toBeGreaterThan(0);
    expect([-10, -1, ...kept.map(({ value }) => value)].filter((value) => !found.has(value))).toEqual([]);
  }
});

it('a survivor that was behind continues the backup, which still has the missing records, and reuses no schema id', async () => {
  using directory = makeDirectory();
  const at = (name: string): string => join(directory.path, name);
  mkdirSync(at('backup'));
  const location = `file:${at('backup')}`;
  writeFileSync(at('backup.properties'), `backup.location=${location}\n`);
  const settings = [...withPeers, '--config', at('backup.properties'), '--set', 'backup.max.delay.ms=1000'];
  await using machines = new AsyncDisposableStack();
  const start = async (id: number) => machines.use(await startMachine(id, at(`data-${id}`), 1, settings));
  const register = async (bootstrap: string, name: string): Promise<number> => {
    writeFileSync(at(`${name}.avsc`), JSON.stringify({ type: 'record', name, fields: [] }));
    return (await ask<{ id: number }>(bootstrap, 'schemas', 'register', name, at(`${name}.avsc`))).id;
  };
  const isSaved = (bootstrap: string, count: number, ...until: string[]) =>
    vi.waitFor(async () => {
      const name = fresh('restored');
      const copy = ['--from', location, '--topic', 'orders', '--as', name, '--bootstrap', bootstrap];
      expect(await runCli(['restore', ...copy, ...until])).toMatchObject({ code: 0 });
      expect(await numbersIn(bootstrap, name)).toHaveLength(count);
    }, waitOptions);
  const [survivor, second, third] = await Promise.all([start(1), start(2), start(3)]);
  await ask(second.bootstrap, ...'topics create orders --partitions 1 --replicas 3'.split(' '));
  await produceNumbers(second.bootstrap, 'orders', 0, 10);
  await register(second.bootstrap, 'Known');
  writeFileSync(at('password'), 'a password that has leaked');
  await ask(second.bootstrap, 'users', 'add', 'leaver', '--new-password-file', at('password'));
  await untilHealthy(1, '/health/cluster');
  await survivor.lose();
  await produceNumbers(second.bootstrap, 'orders', 10, 10);
  await ask(second.bootstrap, 'users', 'remove', 'leaver', '--yes');
  const lostId = await register(second.bootstrap, 'Lost');
  await isSaved(second.bootstrap, 20);
  await ask(second.bootstrap, ...'topics create late --replicas 2'.split(' '));
  await vi.waitFor(
    async () => expect((await recover(at('data-1'))).stdout).toMatch(/Only the backup has .*late/),
    waitOptions,
  );
  await Promise.all([second.lose(), third.lose()]);
  const lostMs = Date.now();

  expect(await recover(at('data-1'), '--accept-loss')).toMatchObject({ code: 0 });
  const { bootstrap } = await start(1);
  expect(await ask(bootstrap, 'users', 'list')).toEqual([]);
  expect(await register(bootstrap, 'New')).toBeGreaterThan(lostId);
  await produceNumbers(bootstrap, 'orders', 100, 5);
  await isSaved(bootstrap, 15);
  await isSaved(bootstrap, 20, '--until', String(lostMs), '--accept-loss');
  await ask(bootstrap, 'backup', 'status');
});

it('a machine with several processes keeps the partitions of all of them', async () => {
  using directory = makeDirectory();
  const data = (id: number): string => join(directory.path, `data-${id}`);
  await using machines = new AsyncDisposableStack();
  const start = async (id: number) => machines.use(await startMachine(id, data(id), id === 1 ? 2 : 1, withPeers));
  const [first, ...others] = await Promise.all([start(1), start(2), start(3)]);
  await ask(first.bootstrap, ...'topics create orders --partitions 6 --replicas 3'.split(' '));
  await produceNumbers(first.bootstrap, 'orders', 0, 600);
  const holders = (await replicasOf(first.bootstrap, 'orders')).map((replicas) =>
    replicas.filter((id) => id % 1000 === 1),
  );
  expect(new Set(holders.flat())).toEqual(new Set([1, 1001]));
  await Promise.all([first, ...others].map((machine) => machine.lose()));

  const ownerOf = (name: string): number => statSync(join(data(1), name)).uid;
  if (process.getuid?.() === 0) chownSync(join(data(1), 'high-watermarks'), 54321, 54321);
  const { stdout } = await runBinary(['cluster', 'recover', '--data-dir', data(1), '--accept-loss', '--json']);
  expect(ownerOf('broker.json')).toBe(ownerOf('high-watermarks'));
  expect(JSON.parse(stdout)).toMatchObject({ recovered: true, survivors: [1, 1001], lostBrokers: [2, 3] });
  const { bootstrap } = await start(1);
  expect(await replicasOf(bootstrap, 'orders')).toEqual(holders);
  expect(await numbersIn(bootstrap, 'orders')).toHaveLength(600);
});

it('groups continue where their partitions ended at the recovery, although producers write first', async () => {
  using directory = makeDirectory();
  const data = (id: number): string => join(directory.path, `data-${id}`);
  await using machines = new AsyncDisposableStack();
  const settings = [...withPeers, '--set', 'share.coordinator.state.topic.num.partitions=2'];
  const start = async (id: number) => machines.use(await startMachine(id, data(id), id === 1 ? 2 : 1, settings));
  const [first, ...others] = await Promise.all([start(1), start(2), start(3)]);
  const { bootstrap } = first;
  await ask(bootstrap, ...'topics create orders --partitions 6 --replicas 1'.split(' '));
  const owners = (await replicasOf(bootstrap, 'orders')).flat();
  const groups = ['billing', 'workers'];
  await using cluster = connect(bootstrap);
  const produce = (count: number) =>
    Promise.all(
      Array.from({ length: 6 * count }, (_, at) => cluster.send('orders', { partition: at % 6, value: 'tea' })),
    );
  const commit = async (offset: number): Promise<void> => {
    const offsets = owners.map((_, partition) => ({ topic: 'orders', partition, offset }));
    for (const group of groups) await cluster.admin.setGroupOffsets(group, offsets);
  };
  const expectOffsets = async (offsets: readonly number[]): Promise<void> => {
    for (const group of groups)
      expect(
        (await cluster.admin.groupOffsets(group)).map(({ offset }) => offset),
        group,
      ).toEqual(offsets);
  };
  await produce(10);
  const createShareGroup = async (id: number): Promise<void> => {
    await using client = await connectClient(`${hostOf(id)}:9092`);
    const { host, port } = await client.call(apis.findCoordinator, 2, { key: 'workers' });
    expect(port).toBeGreaterThan(0);
    await using coordinator = await connectClient(`${host}:${port}`);
    const topics = [{ topicName: 'orders', partitions: [{ partitionIndex: 0, startOffset: 0 }] }];
    const response = await coordinator.call(apis.alterShareGroupOffsets, 0, { groupId: 'workers', topics });
    expect(response.errorCode).toBe(0);
  };
  await vi.waitFor(() => createShareGroup(2), waitOptions);
  await commit(10);
  await untilHealthy(1, '/health/cluster');
  await Promise.all([first, ...others].map((machine) => machine.lose()));

  expect(await recover(data(1), '--accept-loss')).toMatchObject({ code: 0 });
  const recovered = await start(1);
  await produce(20);
  expect(new Set(owners)).toEqual(new Set([1, 1001, 2, 3]));
  await expectOffsets(owners.map((id) => (id % 1000 === 1 ? 10 : 0)));
  await commit(15);
  await recovered.lose();
  await start(1);
  await expectOffsets(owners.map(() => 15));
});
