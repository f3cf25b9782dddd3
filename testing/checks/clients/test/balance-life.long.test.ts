import { join } from 'node:path';
import { connect } from '@streambus/client';
import { apis } from '@streambus/kafka';
import {
  connectKafka,
  makeTemporaryDirectory,
  startBrokerProcesses,
  streambusOutput,
} from '@streambus-testing/harness';
import { mayMount, mountSmallDisk } from '@streambus-testing/harness/small-disk';
import { expect, it } from 'vitest';
import { waitOptions } from './support/mirrored-clusters.ts';

const diskBytes = 64 * 1024 * 1024;
const ids = [1, 2, 3, 4] as const;

interface Balance {
  readonly brokers: readonly { readonly replicaCount: number; readonly usedPercent: number }[];
  readonly moves: readonly { readonly isUnderWay: boolean }[];
}

/** A move as the controller logs it. */
interface Move {
  readonly time: number;
  readonly partition: number;
  readonly from: readonly number[];
  readonly to: readonly number[];
  readonly msg: string;
}

/** @param logs - one for each broker, which can be the controller at another time */
function readMoves(logs: ReadonlyMap<number, string>): readonly Move[] {
  const lines = [...logs.values()].flatMap((log) => log.split('\n').slice(0, -1));
  const moves: Move[] = lines.filter((line) => line.includes('moving a partition: ')).map((line) => JSON.parse(line));
  return moves.sort((one, other) => one.time - other.time);
}

it.skipIf(!mayMount)(
  `a cluster balances itself while a broker joins, a disk fills up, balancing is stopped and a broker is away${mayMount ? '' : ' (skipped: file systems cannot be mounted here)'}, and nothing goes back`,
  async () => {
    await using directory = await makeTemporaryDirectory();
    await using disks = new AsyncDisposableStack();
    for (const id of ids) disks.use(await mountSmallDisk(join(directory.path, `broker-${id}`), diskBytes));
    const logs = new Map<number, string>();
    const settings = [
      ...['balance.enable=true', 'balance.check.interval.seconds=1', 'balance.absence.seconds=10'],
      // Slow enough to be stopped in the middle.
      ...['balance.max.bytes.per.second=3000000', 'journal.max.bytes=0', 'log.segment.bytes=1048576'],
    ];
    await using cluster = await startBrokerProcesses({
      dataDir: directory.path,
      count: ids.length,
      settings,
      onStderr: (id, text) => logs.set(id, `${logs.get(id) ?? ''}${text}`),
    });
    const run = (...args: readonly string[]): Promise<string> => streambusOutput(cluster.bootstrap, ...args);
    const balance = async (): Promise<Balance> => JSON.parse(await run('cluster', 'balance', '--json'));
    const replicas = async (): Promise<readonly number[]> =>
      (await balance()).brokers.map(({ replicaCount }) => replicaCount);
    const underWay = async (): Promise<number> => (await balance()).moves.filter(({ isUnderWay }) => isUnderWay).length;

    // Broker 4 is new to the cluster.
    using client = await connectKafka(cluster.of(1).port);
    const assignments = Array.from({ length: 12 }, (_, partitionIndex) => {
      const first = partitionIndex % 3;
      return { partitionIndex, brokerIds: [first + 1, ((first + 1) % 3) + 1] };
    });
    const topics = [{ name: 'orders', numPartitions: -1, replicationFactor: -1, assignments, configs: [] }];
    await client.call(apis.createTopics, 7, { topics, timeoutMs: 30_000 });
    await expect.poll(replicas, waitOptions).toEqual([6, 6, 6, 6]);

    const { topics: found } = await client.call(apis.metadata, 9, { topics: [{ name: 'orders' }] });
    const onFirst = (found[0]?.partitions ?? []).filter(({ replicaNodes }) => replicaNodes.includes(1));
    const producer = connect(cluster.bootstrap);
    const value = Buffer.alloc(100_000, 'x');
    for (let left = 0.83 * diskBytes; left > 0; left -= onFirst.length * value.length)
      await Promise.all(onFirst.map(({ partitionIndex: partition }) => producer.send('orders', { partition, value })));
    await producer.close();
    await expect.poll(underWay, waitOptions).toBeGreaterThan(0);
    expect(await run('cluster', 'balance', '--off')).toContain('balancing is off');
    await expect.poll(underWay, waitOptions).toBe(0);
    const stoppedAt = readMoves(logs).length;
    await expect
      .poll(async () => (await run('cluster', 'reassign')).trim(), waitOptions)
      .toBe('no reassignment is in progress');
    expect(readMoves(logs)).toHaveLength(stoppedAt);
    await run('cluster', 'balance', '--on');
    await expect
      .poll(async () => Math.max(...(await balance()).brokers.map((each) => each.usedPercent)), waitOptions)
      .toBeLessThan(80);

    await cluster.of(4).kill();
    await expect.poll(async () => (await replicas())[3], waitOptions).toBe(0);
    await expect.poll(underWay, waitOptions).toBe(0);
    await cluster.start(4);
    await expect.poll(async () => (await replicas())[3], waitOptions).toBeGreaterThanOrEqual(5);
    await expect.poll(async () => (await balance()).moves, waitOptions).toEqual([]);

    const left = new Set<string>();
    for (const { partition, from, to, msg } of readMoves(logs)) {
      // Who gave a replica up may be the only one left to replace a broker.
      const added = msg.includes('is down') ? [] : to.filter((id) => !from.includes(id));
      expect(
        added.filter((id) => left.has(`${partition} on ${id}`)),
        msg,
      ).toEqual([]);
      // A broker that was away gets back what it had.
      if (!msg.includes('is down')) for (const id of from) if (!to.includes(id)) left.add(`${partition} on ${id}`);
    }
  },
  600_000,
);
