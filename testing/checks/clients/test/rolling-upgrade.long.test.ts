import { mkdir } from 'node:fs/promises';
import {
  type BrokerProcesses,
  makeTemporaryFolder,
  ownBinary,
  runProgram,
  startBrokerProcesses,
} from '@streambus-testing/harness';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import { expect, it } from 'vitest';
import { leaderOf, readPartition } from '../src/wire-calls.ts';
import { consumeOnce, joinOnce } from './support/consumer-protocol.ts';
import { openPreviousBuild, previousBuild } from './support/previous-build.ts';
import { UpgradeLoad } from './support/upgrade-load.ts';

const patience = { timeout: 120_000, interval: 500 };
const topic = 'orders';
const partitionCount = 6;
/** Sent in each state of the cluster, at least. */
const recordsPerState = 200;
const reason = previousBuild === undefined ? ' (TEST_PREVIOUS_BUILD does not name a build of an earlier version)' : '';

/** The order of changes: an upgrade can be undone until the last broker is upgraded. */
const changes = [
  { id: 1, to: 'new' },
  { id: 2, to: 'new' },
  { id: 1, to: 'previous' },
  { id: 2, to: 'previous' },
  { id: 3, to: 'new' },
  { id: 1, to: 'new' },
  { id: 2, to: 'new' },
] as const;

it.skipIf(previousBuild === undefined)(
  `brokers are upgraded and downgraded one at a time, and every acknowledged record is there in order${reason}`,
  async () => {
    await using previous = await openPreviousBuild(previousBuild ?? '');
    await using folder = await makeTemporaryFolder();
    const upgraded = new Set<number>();
    await using cluster = await startBrokerProcesses({
      dataDir: folder.path,
      readyTimeoutMs: 120_000,
      binary: (id) => (upgraded.has(id) ? undefined : previous.binary),
    });
    const kafka = new Kafka({ brokers: cluster.bootstrap.split(','), logLevel: logLevel.NOTHING });
    const admin = kafka.admin();
    const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner, idempotent: true });
    const consumer = kafka.consumer({ groupId: 'readers' });
    await Promise.all([admin.connect(), producer.connect(), consumer.connect()]);
    const configEntries = [{ name: 'min.insync.replicas', value: '2' }];
    await admin.createTopics({
      topics: [{ topic, numPartitions: partitionCount, replicationFactor: 3, configEntries }, { topic: 'payments' }],
    });
    const read = new Set<string>();
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({ eachMessage: async ({ message }) => void read.add(`${message.value}`) });
    const sent: string[][] = Array.from({ length: partitionCount }, () => []);
    let count = 0;
    const produce = async (isOver: () => boolean): Promise<void> => {
      for (let each = 0; each < recordsPerState || !isOver(); each++) {
        const partition = count % partitionCount;
        const value = `${count++}`;
        await producer.send({ topic, acks: -1, messages: [{ partition, value }] });
        sent[partition]?.push(value);
      }
    };
    const whenInSync = (): Promise<void> =>
      expect
        .poll(
          async () => {
            const { topics } = await admin.fetchTopicMetadata({ topics: [topic] });
            return topics[0]?.partitions.map(({ isr }) => isr.length);
          },
          { timeout: 120_000 },
        )
        .toEqual(Array.from({ length: partitionCount }, () => 3));
    await Promise.all([produce(() => true), whenInSync()]);
    // The first version knows no transactions and no groups whose partitions the coordinator assigns.
    const isFirst = await transact(kafka).then(
      () => false,
      () => true,
    );
    for (const { id, to } of changes) {
      let isOver = false;
      const changed = replace(cluster, id, () => (to === 'new' ? upgraded.add(id) : upgraded.delete(id)))
        // All three replicate from each other in every mixture of versions.
        .then(whenInSync)
        .finally(() => {
          isOver = true;
        });
      await Promise.all([produce(() => isOver), changed]);
      if (!isFirst) {
        await expect.poll(() => transact(kafka).then(() => 'committed', String), { timeout: 60_000 }).toBe('committed');
        const { port } = cluster.of(id);
        await expect.poll(() => consumeOnce(port, topic, partitionCount), { timeout: 60_000 }).toBe('committed');
        continue;
      }
      // Newer brokers wait for the older ones.
      if (upgraded.size < 3) await expect(transact(kafka)).rejects.toThrow(/coordinator/);
      // An older coordinator would not answer at all.
      const [anyNew] = upgraded;
      if (upgraded.size < 3 && anyNew !== undefined)
        expect(await joinOnce(cluster.of(anyNew).port, topic)).toBe('UNSUPPORTED_VERSION');
    }
    await expect.poll(() => transact(kafka).then(() => 'committed', String), { timeout: 120_000 }).toBe('committed');
    const port = cluster.of(1).port;
    await expect.poll(() => consumeOnce(port, topic, partitionCount), { timeout: 120_000 }).toBe('committed');
    for (const [partition, values] of sent.entries()) {
      const leader = await leaderOf(port, topic, partition);
      const { records } = await readPartition(cluster.of(leader).port, topic, partition);
      expect(records.map(({ value }) => value)).toEqual(values);
    }
    await expect.poll(() => sent.flat().filter((value) => !read.has(value)), { timeout: 120_000 }).toEqual([]);
    await Promise.all([admin.disconnect(), producer.disconnect(), consumer.disconnect()]);
  },
  600_000,
);

it.skipIf(previousBuild === undefined)(
  `an upgrade that holds the metadata level is rolled back under load and after a crash, and then finalized${reason}`,
  { timeout: 900_000 },
  async ({ skip }) => {
    await using previous = await openPreviousBuild(previousBuild ?? '');
    await using folder = await makeTemporaryFolder();
    const location = `file:${folder.path}/bucket`;
    const remote = 'remote.log.storage.system.enable=true';
    const { stderr } = await run(previous.binary, 'config', '--set', remote);
    skip(/is (no|not a) configuration key/.test(stderr), 'that version has no remote storage');
    await mkdir(`${folder.path}/bucket`);
    const upgraded = new Set<number>();
    await using cluster = await startBrokerProcesses({
      dataDir: folder.path,
      settings: [
        remote,
        `backup.location=${location}`,
        'backup.max.delay.ms=1000',
        'log.retention.check.interval.ms=500',
      ],
      binary: (id) => (upgraded.has(id) ? undefined : previous.binary),
      ownSettings: (id) => (upgraded.has(id) ? ['upgrade.auto.finalize=false'] : []),
    });
    await using load = new UpgradeLoad(cluster.bootstrap);
    // Broker 3 is upgraded last, so the command has to find another broker that knows the request.
    const upgrade = (action: string) =>
      run(ownBinary, 'cluster', 'upgrade', action, '--json', '--bootstrap', cluster.of(3).bootstrap);
    const status = async (): Promise<unknown> => JSON.parse(`${(await upgrade('status')).stdout}`);
    const change = async (id: number, to: 'new' | 'previous', how: 'stop' | 'kill' = 'stop'): Promise<void> => {
      await cluster.of(id)[how]();
      upgraded[to === 'new' ? 'add' : 'delete'](id);
      await cluster.start(id);
      await expect
        .poll(async () => (await fetch(`${cluster.of(id).adminUrl}/health/cluster`)).status, patience)
        .toBe(200);
      await load.progress();
    };
    await load.createTopics();
    load.start();
    await load.progress();

    await change(1, 'new');
    expect(await status()).toMatchObject({ state: 'waiting', isHeld: true });
    expect(await upgrade('finalize')).toMatchObject({ code: 1, stderr: expect.stringContaining('broker 2 supports') });
    for (const id of [2, 3]) await change(id, 'new');
    expect(await status()).toMatchObject({ state: 'ready', isHeld: true });
    await expect.poll(() => localBytes(cluster), patience).toBeLessThan(100_000);

    // The previous version recovers what the crash of this one has left.
    await change(2, 'previous', 'kill');
    for (const id of [3, 1]) await change(id, 'previous');
    await load.verify();
    await expectBackup(previous.binary, cluster, location);

    load.start();
    for (const id of cluster.ids) await change(id, 'new');
    expect(JSON.parse(`${(await upgrade('finalize')).stdout}`)).toMatchObject({ state: 'finalized' });
    await load.progress();
    await load.verify();
    await expectBackup(ownBinary, cluster, location);
    await expect(change(1, 'previous')).rejects.toThrow(/level/);
  },
);

function run(binary: string, ...args: readonly string[]): ReturnType<typeof runProgram> {
  return runProgram(process.execPath, [binary, ...args]);
}

/** The size on disk of a partition with remote storage; NaN until it has more than 150 kB of records. */
async function localBytes(cluster: BrokerProcesses): Promise<number> {
  const { port } = cluster.of(await leaderOf(cluster.of(1).port, 'remote', 0));
  const { records } = await readPartition(port, 'remote', 0);
  if (records.length < 150) return Number.NaN;
  const metrics = await (await fetch(`${cluster.of(1).adminUrl}/metrics`)).text();
  return Number(/^streambus_partition_size_bytes\{topic="remote",partition="0"\} (\S+)$/m.exec(metrics)?.[1]);
}

/** Waits until the brokers report a working backup, and a version finds its objects intact. */
async function expectBackup(binary: string, cluster: BrokerProcesses, location: string): Promise<void> {
  for (const args of [
    ['status', '--bootstrap', cluster.bootstrap],
    ['verify', '--from', location],
  ]) {
    const outcome = async (): Promise<string> => {
      const { code, stdout, stderr } = await run(binary, 'backup', ...args);
      return code === 0 ? 'succeeded' : `${stdout}${stderr}`;
    };
    await expect.poll(outcome, patience).toBe('succeeded');
  }
}

/** Commits a record in a transaction, to a topic of its own. */
async function transact(kafka: Kafka): Promise<void> {
  const createPartitioner = Partitioners.DefaultPartitioner;
  const producer = kafka.producer({ createPartitioner, transactionalId: 'upgrade', idempotent: true });
  try {
    await producer.connect();
    const transaction = await producer.transaction();
    await transaction.send({ topic: 'payments', messages: [{ value: 'paid' }] });
    await transaction.commit();
  } finally {
    await producer.disconnect();
  }
}

/** Stops a broker in order and starts another version on its data. */
async function replace(cluster: BrokerProcesses, id: number, change: () => void): Promise<void> {
  expect(await cluster.of(id).stop()).toBe(0);
  change();
  await cluster.start(id);
}
