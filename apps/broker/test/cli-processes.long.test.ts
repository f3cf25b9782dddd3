import { join } from 'node:path';
import { apis } from '@streambus/kafka';
import { connectClient } from '@streambus-testing/broker';
import { describe, expect, it, vi } from 'vitest';
import { makeDirectory, runCli } from './cli-process.ts';
import {
  ask,
  hostOf,
  numbersIn,
  produceNumbers,
  replicasOf,
  startMachine,
  type TestMachine,
  untilHealthy,
} from './machine-processes.ts';
import { waitOptions } from './wait-options.ts';

interface Status {
  readonly brokers: readonly {
    readonly id: number;
    readonly status: string;
    readonly machine: number;
    readonly metadata: string;
  }[];
}

function numbers(count: number): readonly number[] {
  return Array.from({ length: count }, (_, index) => index);
}

describe('start --processes 2', () => {
  it('continues with the data of one broker, spreads it over both on command, and restarts a process that is killed', async () => {
    using directory = makeDirectory();
    const data = join(directory.path, 'data');
    {
      await using alone = await startMachine(1, data, 1);
      await ask(alone.bootstrap, 'topics', 'create', 'orders', '--partitions', '4');
      await produceNumbers(alone.bootstrap, 'orders', 0, 100);
      alone.cli.process.kill('SIGTERM');
      expect((await alone.cli.ended).code).toBe(0);
    }
    {
      await using machine = await startMachine(1, data, 2);
      const { bootstrap } = machine;
      expect(await numbersIn(bootstrap, 'orders')).toEqual(numbers(100));
      await ask(bootstrap, 'cluster', 'reassign', '--spread', '--wait');
      const replicas = await replicasOf(bootstrap, 'orders');
      expect(replicas.map(([leader]) => leader).toSorted()).toEqual([1, 1, 1001, 1001]);
      for (const id of [1, 1001]) {
        const killed = await machine.kill(id);
        await vi.waitFor(async () => {
          const now = (await machine.brokers()).get(id);
          expect([now, now === killed]).toEqual([expect.any(Number), false]);
        }, waitOptions);
        await untilHealthy(1, '/health/cluster');
        await untilHealthy(1, '/health/ready');
      }
      expect(machine.cli.stderr()).toContain(
        'a broker process of this machine ended unexpectedly; it is started again',
      );
      await produceNumbers(bootstrap, 'orders', 100, 100);
      expect(await numbersIn(bootstrap, 'orders')).toEqual(numbers(200));
      const metrics = await untilHealthy(1, '/metrics');
      expect(metrics.match(/^streambus_build_info\{process="\d+"/gm)).toHaveLength(2);
      expect(metrics.match(/^# TYPE streambus_build_info /gm)).toHaveLength(1);
      machine.cli.process.kill('SIGTERM');
      expect((await machine.cli.ended).code).toBe(0);
      expect((await machine.brokers()).size).toBe(0);
      // The data of the other process lies within that of the first one.
      expect(machine.cli.stderr()).not.toContain('files that this broker did not write');
    }
    const fewer = await runCli(['start', '--data-dir', data, '--kafka-listen', `${hostOf(1)}:9092`]);
    expect([fewer.code, fewer.stderr]).toEqual([
      1,
      expect.stringContaining(
        `${data} has the data of 2 broker processes, and processes is 1; start with --processes 2`,
      ),
    ]);
  });

  it('ends a process that was removed from the cluster, after which fewer can be started', async () => {
    using directory = makeDirectory();
    const data = join(directory.path, 'data');
    {
      await using machine = await startMachine(1, data, 2);
      const { bootstrap } = machine;
      await ask(bootstrap, 'topics', 'create', 'orders', '--partitions', '4');
      await produceNumbers(bootstrap, 'orders', 0, 100);
      await ask(bootstrap, 'cluster', 'remove', '1001', '--move');
      await vi.waitFor(() => expect(machine.cli.stderr()).toContain('its directory can be deleted'), waitOptions);
      expect([...(await machine.brokers()).keys()]).toEqual([1]);
      machine.cli.process.kill('SIGTERM');
      await machine.cli.ended;
    }
    await using alone = await startMachine(1, data, 1);
    expect(await numbersIn(alone.bootstrap, 'orders')).toEqual(numbers(100));
  });

  it('refuses what several processes cannot share, in one line', async () => {
    const refusal = async (...args: readonly string[]): Promise<readonly unknown[]> => {
      const { code, stderr } = await runCli(['start', '--processes', '2', ...args]);
      return [code, stderr];
    };
    expect(await refusal('--storage', 'memory')).toEqual([
      2,
      'streambus: processes is 2; allowed: 1 with storage=memory\n',
    ]);
    expect(await refusal('--node-id', '1000')).toEqual([
      2,
      expect.stringContaining('node.id is 1000; allowed with processes=2: 0 to 999'),
    ]);
    expect(await refusal('--kafka-listen', '127.0.0.1:0')).toEqual([
      2,
      expect.stringContaining('kafka.listen has port 0; allowed with processes=2: 1 to'),
    ]);
    expect(await refusal('--kafka-listen', '0.0.0.0:9092', '--listen-insecure')).toEqual([
      2,
      expect.stringContaining('allowed: kafka.advertise=HOST:PORT'),
    ]);
  });
});

describe('three machines with two processes each', () => {
  it('never have two replicas of a partition, have one vote each, and survive the loss of a process and of a machine', async () => {
    using directory = makeDirectory();
    const peers = [1, 2, 3].map((machine) => `${machine}@${hostOf(machine)}:9093`).join(',');
    const start = (machine: number): Promise<TestMachine> =>
      startMachine(machine, join(directory.path, String(machine)), 2, [
        ...['--peers', peers, '--default-replication-factor', '3', '--min-insync-replicas', '2'],
      ]);
    const machines = await Promise.all([1, 2, 3].map(start));
    await using stack = new AsyncDisposableStack();
    for (const machine of machines) stack.use(machine);
    const [one, two] = machines as [TestMachine, TestMachine, TestMachine];

    await vi.waitFor(async () => {
      const { brokers } = await ask<Status>(one.bootstrap, 'cluster', 'status');
      expect(brokers.map(({ id, machine }) => [id, machine])).toEqual([
        ...[1, 2, 3].map((id) => [id, id]),
        ...[1, 2, 3].map((id) => [1000 + id, id]),
      ]);
      expect(brokers.filter(({ metadata }) => metadata !== 'learner').map(({ id }) => id)).toEqual([1, 2, 3]);
    }, waitOptions);
    // Either process responds at the machine's address, and names the addresses at which each of them is reached.
    for (let connection = 0; connection < 4; connection += 1) {
      await using client = await connectClient(one.bootstrap);
      const { brokers: known } = await client.call(apis.metadata, 9, { topics: [] });
      expect(known.map(({ nodeId, host, port }) => [nodeId, host, port])).toEqual([
        ...[1, 2, 3].map((id) => [id, hostOf(id), 9192]),
        ...[1, 2, 3].map((id) => [1000 + id, hostOf(id), 9193]),
      ]);
    }
    await ask(one.bootstrap, 'topics', 'create', 'orders', '--partitions', '12');
    const placed = await replicasOf(one.bootstrap, 'orders');
    expect(placed).toHaveLength(12);
    for (const replicas of placed) expect(replicas.map((id) => id % 1000).toSorted()).toEqual([1, 2, 3]);
    expect(new Set(placed.map(([leader]) => leader)).size).toBe(6);

    await produceNumbers(one.bootstrap, 'orders', 0, 500);
    await one.kill(1001);
    await produceNumbers(one.bootstrap, 'orders', 500, 500);
    await untilHealthy(1, '/health/cluster');

    await two.lose();
    await produceNumbers(one.bootstrap, 'orders', 1000, 500);
    expect(await numbersIn(one.bootstrap, 'orders')).toEqual(numbers(1500));
    stack.use(await start(2));
    await untilHealthy(2, '/health/cluster');
    expect(await numbersIn(two.bootstrap, 'orders')).toEqual(numbers(1500));
  });
});
