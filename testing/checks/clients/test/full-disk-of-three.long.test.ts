import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { makeTemporaryDirectory, startBrokerProcesses } from '@streambus-testing/harness';
import { mayMount, mountSmallDisk, takeAllSpace } from '@streambus-testing/harness/small-disk';
import { Kafka, logLevel } from 'kafkajs';
import { expect, it, vi } from 'vitest';
import { createTopic, leaderOf, readPartition } from '../src/wire-calls.ts';

const topic = 'orders';
const waitOptions = { timeout: 120_000, interval: 50 };
const diskBytes = 16 * 1024 * 1024;

it.skipIf(!mayMount)(
  `one of three disks is full${mayMount ? '' : ' (skipped: file systems cannot be mounted here)'}: others lead at once, a kafkajs application notices nothing, and the broker is in sync again when there is room`,
  async () => {
    await using directory = await makeTemporaryDirectory();
    await using disk = await mountSmallDisk(join(directory.path, 'broker-1'), diskBytes);
    const ballast = join(disk.path, 'ballast');
    await writeFile(ballast, Buffer.alloc(diskBytes / 2));
    await using brokers = await startBrokerProcesses({ dataDir: directory.path });
    const { port } = brokers.of(2);
    // So many that the broker with the small disk leads some.
    const partitionCount = 3;
    await createTopic(port, topic, partitionCount, { replicationFactor: 3, configs: { 'min.insync.replicas': '2' } });
    const leaders = (): Promise<number[]> =>
      Promise.all(Array.from({ length: partitionCount }, (_, partition) => leaderOf(port, topic, partition)));
    expect((await leaders()).toSorted()).toEqual([1, 2, 3]);

    const kafka = new Kafka({ brokers: brokers.bootstrap.split(','), logLevel: logLevel.NOTHING });
    const producer = kafka.producer({ idempotent: true });
    await producer.connect();
    await using stack = new AsyncDisposableStack();
    stack.defer(() => producer.disconnect());
    const sent = Array.from({ length: partitionCount }, () => 0);
    const send = async (rounds: number): Promise<void> => {
      for (let round = 0; round < rounds; round += 1) {
        // One partition after the other: kafkajs drops what it had for a partition that moves to a broker which has responded for another one.
        for (const [partition, number] of sent.entries()) {
          await producer.send({ topic, messages: [{ partition, value: `${number}`.padEnd(10_000) }] });
          sent[partition] = number + 1;
        }
      }
    };
    await send(10);
    await takeAllSpace(join(disk.path, 'rest'));
    await send(20);
    expect(await leaders()).not.toContain(1);

    const underReplicated = async (): Promise<number> => {
      const text = await (await fetch(`${brokers.of(2).adminUrl}/metrics`)).text();
      return Number(/^streambus_cluster_under_replicated_partitions (\d+)$/m.exec(text)?.[1]);
    };
    expect(await underReplicated()).toBeGreaterThanOrEqual(partitionCount);
    await rm(ballast);
    await vi.waitFor(async () => expect(await underReplicated()).toBe(0), waitOptions);
    await send(5);
    for (const [partition, count] of sent.entries()) {
      const expected = Array.from({ length: count }, (_, number) => number);
      // Its preferred leader may just have it back, and learn from the others how far they are.
      await vi.waitFor(async () => {
        const { records } = await readPartition(
          brokers.of(await leaderOf(port, topic, partition)).port,
          topic,
          partition,
        );
        expect(records.map(({ value }) => Number(value))).toEqual(expected);
      }, waitOptions);
    }
  },
);
