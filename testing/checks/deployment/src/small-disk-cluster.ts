import { randomBytes } from 'node:crypto';
import { statfsSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@streambus/client';
import { makeTemporaryDirectory, startBrokerProcesses } from '@streambus-testing/harness';
import { mountSmallDisk } from '@streambus-testing/harness/small-disk';
import { expect } from 'vitest';
import { buildUnderTest, runCommand } from './build-under-test.ts';
import { watchAlerts } from './watch-alerts.ts';

const partitions = [0, 1, 2];
export const replicated = { partitions: 3, replicationFactor: 3, config: { 'min.insync.replicas': 2 } };

/**
 * Starts three brokers on file systems of these sizes, and Prometheus. `write` adds numbered records to the topics
 * `big` and `small`.
 */
export async function startOnSmallDisks(diskBytes: readonly number[]) {
  await using cleanup = new AsyncDisposableStack();
  const directory = cleanup.use(await makeTemporaryDirectory());
  const pathOf = (id: number): string => join(directory.path, `broker-${id}`);
  for (const [index, bytes] of diskBytes.entries()) cleanup.use(await mountSmallDisk(pathOf(index + 1), bytes));
  const settings = ['offsets.topic.num.partitions=2', 'transaction.state.log.num.partitions=2'];
  const brokers = cleanup.use(await startBrokerProcesses({ dataDir: directory.path, settings, ...buildUnderTest }));
  const prometheus = cleanup.use(await watchAlerts(brokers.ids.map(brokers.of)));
  // Records wait for as long as the disks are full.
  const client = connect(brokers.bootstrap, { timeoutMs: Number.POSITIVE_INFINITY });
  cleanup.defer(() => client.close());
  for (const topic of ['big', 'small']) await client.admin.createTopic(topic, replicated);
  let rounds = 0;
  const owned = cleanup.move();
  return {
    brokers,
    prometheus,
    client,
    pathOf,
    run: (line: string) => runCommand(brokers.bootstrap, line),
    instanceOf: (id: number) => ({ instance: new URL(brokers.of(id).adminUrl).host }),
    freeShare(id: number): number {
      const { bavail, bsize } = statfsSync(pathOf(id));
      return (bavail * bsize) / (diskBytes[id - 1] ?? 0);
    },
    /** Writes one record to each partition, about 300 kB in all, and resolves when all are acknowledged. */
    async write(): Promise<void> {
      const key = String(rounds);
      await Promise.all(
        partitions.flatMap((partition) => [
          client.send('big', { partition, key, value: randomBytes(100_000) }),
          client.send('small', { partition, key, value: randomBytes(100) }),
        ]),
      );
      rounds += 1;
    },
    /** Requires every acknowledged record of `small`, and those of `big` from its log start on, once and in order. */
    async expectNoLoss(): Promise<void> {
      for (const topic of ['big', 'small']) {
        const found: number[][] = partitions.map(() => []);
        for await (const { partition, offset, key } of client.read(topic, { until: 'end' })) {
          expect(Number(key)).toBe(offset);
          found[partition]?.push(offset);
        }
        for (const { partition, offset } of await client.admin.offsets(topic, 'earliest')) {
          if (topic === 'small') expect(offset).toBe(0);
          expect(found[partition]).toEqual(Array.from({ length: rounds - offset }, (_, index) => offset + index));
        }
      }
    },
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}

export type SmallDiskCluster = Awaited<ReturnType<typeof startOnSmallDisks>>;
