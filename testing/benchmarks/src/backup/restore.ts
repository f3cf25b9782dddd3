import { randomBytes } from 'node:crypto';
import { mkdir } from 'node:fs/promises';
import { setTimeout as wait } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { connect } from '@streambus/client';
import { type BrokerProcess, makeTemporaryDirectory, runProgram, startBrokerProcess } from '@streambus-testing/harness';
import { printTable } from '../table.ts';

const binary = fileURLToPath(new URL('../../../../apps/broker/bin/streambus.js', import.meta.url));
const partitions = 12;
const recordBytes = 10 * 1024;
const recordsAtOnce = 3200;

/** Fills a broker, and restores it from the directory to which it was saved. */
export async function printRestore(gigabytes: number): Promise<void> {
  await using directory = await makeTemporaryDirectory();
  await mkdir(`${directory.path}/backup`);
  const location = `file:${directory.path}/backup`;
  const settings = [`backup.location=${location}`];
  const broker = await startBrokerProcess({ dataDir: `${directory.path}/data`, settings });
  const filledMs = await timed(() => fill(broker, gigabytes * 1e9));
  const savedMs = await timed(() => untilSaved(broker));
  await broker.kill();
  const dataDir = `${directory.path}/restored`;
  const restoredMs = await timed(async () => {
    const { code, stderr } = await runProgram(
      process.execPath,
      [binary, 'restore', '--from', location, '--data-dir', dataDir],
      { timeoutMs: 3_600_000 },
    );
    if (code !== 0) throw new Error(stderr);
  });
  const startedMs = await timed(async () => (await startBrokerProcess({ dataDir })).kill());
  printTable(
    'A broker restored from a directory on the same disk',
    ['GB', 'filled s', 'saved s later', 'restored s', 'MB/s', 'started s'],
    [[gigabytes, filledMs / 1e3, savedMs / 1e3, restoredMs / 1e3, (gigabytes * 1e6) / restoredMs, startedMs / 1e3]],
  );
}

async function timed(work: () => Promise<unknown>): Promise<number> {
  const beganMs = performance.now();
  await work();
  return performance.now() - beganMs;
}

async function fill(broker: BrokerProcess, bytes: number): Promise<void> {
  const cluster = connect(broker.bootstrap);
  await cluster.admin.createTopic('orders', { partitions });
  const value = randomBytes(recordBytes);
  for (let sent = 0; sent < bytes; sent += recordsAtOnce * recordBytes) {
    const records = Array.from({ length: recordsAtOnce }, (_, index) =>
      cluster.send('orders', { partition: index % partitions, value }),
    );
    await Promise.all(records);
  }
  await cluster.close();
}

async function untilSaved(broker: BrokerProcess): Promise<void> {
  for (;;) {
    const text = await (await fetch(`${broker.adminUrl}/metrics`)).text();
    if (/^streambus_backup_lag_seconds 0$/m.test(text)) return;
    await wait(200);
  }
}
