import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { connect } from '@streambus/client';
import { makeTemporaryDirectory, startBrokerProcesses } from '@streambus-testing/harness';
import { mayMount, mountSmallDisk, takeAllSpace } from '@streambus-testing/harness/small-disk';
import { expect, it } from 'vitest';
import { createTopic } from '../src/wire-calls.ts';

const topic = 'jobs';
const partitions = 6;
const diskBytes = 32 * 1024 * 1024;
const perRound = 600;

it.skipIf(!mayMount).each([
  [1, 'the only'],
  [3, 'one of three'],
])(
  `records that are due while the disk of %i broker, %s, is full arrive once${mayMount ? '' : ' (skipped: file systems cannot be mounted here)'}`,
  async (count) => {
    await using directory = await makeTemporaryDirectory();
    await using disk = await mountSmallDisk(join(directory.path, 'broker-1'), diskBytes);
    const ballast = join(disk.path, 'ballast');
    await writeFile(ballast, Buffer.alloc(diskBytes / 2));
    await using brokers = await startBrokerProcesses({ dataDir: directory.path, count });
    const configs = { 'streambus.delay.enable': 'true' };
    await createTopic(brokers.of(count).port, topic, partitions, { replicationFactor: count, configs });
    await using cluster = connect(brokers.bootstrap);
    const found = new Map<string, number>();
    const reading = new AbortController();
    const reader = (async () => {
      for await (const { value } of cluster.read(topic, { signal: reading.signal }))
        found.set(String(value), (found.get(String(value)) ?? 0) + 1);
    })();
    const send = async (round: string): Promise<void> => {
      const sent = Array.from({ length: perRound }, (_, index) => {
        const headers = { 'streambus.delay-ms': String(3000 + 5 * index) };
        return cluster.send(topic, { partition: index % partitions, value: `${round} ${index}`, headers });
      });
      await Promise.all(sent);
    };
    const countOf = (round: string): number => [...found.keys()].filter((value) => value.startsWith(round)).length;
    await send('full');
    const lastDueMs = Date.now() + 3000 + 5 * perRound;
    await takeAllSpace(join(disk.path, 'rest'));
    // The others deliver them. A broker alone needs room.
    if (count > 1) {
      await send('while full');
      await expect.poll(() => countOf('while full'), { timeout: 120_000 }).toBe(perRound);
    } else await expect.poll(() => Date.now(), { timeout: 120_000 }).toBeGreaterThan(lastDueMs);
    await rm(ballast);
    await expect.poll(() => countOf('full'), { timeout: 120_000 }).toBe(perRound);
    await send('again');
    await expect.poll(() => countOf('again'), { timeout: 120_000 }).toBe(perRound);
    reading.abort();
    await reader.catch(() => {});
    expect([...found.values()].filter((times) => times !== 1)).toEqual([]);
    expect(found.size).toBe((count > 1 ? 3 : 2) * perRound);
  },
);
