import { makeTemporaryDirectory } from '@streambus-testing/harness';
import type { RunningBroker } from 'streambus/internal';
import { expect, vi } from 'vitest';
import { readContents } from '../../src/data-directories/contents.ts';
import { type Sample, settingsFor, unpack } from '../../src/data-directories/samples.ts';
import { untilSettled } from '../../src/data-directories/settled.ts';
import { startStoredBrokers } from './stored-brokers.ts';

/** One sample of each released format without backups. The long test opens the others. */
export const quickSamples = ['version-4/three-brokers'];

/** What replicas copied from their leaders since their brokers started. */
async function copiedBytes(brokers: readonly RunningBroker[]): Promise<number> {
  let sum = 0;
  for (const { adminAddress } of brokers) {
    const metrics = await (await fetch(`http://127.0.0.1:${adminAddress?.port}/metrics`)).text();
    for (const [, value] of metrics.matchAll(/^streambus_replication_received_bytes_total.* (\d+)$/gm))
      sum += Number(value);
  }
  return sum;
}

/** Opens a sample twice, because the first start upgrades it, and compares its contents. */
export async function expectToOpenWhole(sample: Sample): Promise<void> {
  await using directory = await makeTemporaryDirectory();
  await unpack(sample, directory.path);
  const dataDirs = Array.from({ length: sample.brokers }, (_, index) => `${directory.path}/broker-${index + 1}`);
  for (const _start of ['first', 'second']) {
    await using started = await startStoredBrokers(dataDirs, settingsFor(directory.path));
    await untilSettled(started.ports);
    // A partition may get another leader while it is read. Errors are tried again, other contents are not.
    const contents = await vi.waitFor(() => readContents(started.ports), { timeout: 60_000, interval: 200 });
    expect(contents).toEqual(sample.contents);
    // Every replica is whole on its own: a leader would replace what is missing.
    expect(await copiedBytes(started.brokers)).toBe(0);
  }
}
