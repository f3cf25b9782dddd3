import { readFileSync } from 'node:fs';
import { connect } from '@streambus/client';
import {
  type BrokerProcess,
  buildRelease,
  makeTemporaryDirectory,
  ownBinary,
  runProgram,
  skipMissing,
  startBrokerProcess,
  startBrokerProcesses,
  streambusOutput,
} from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import { waitOptions } from './support/mirrored-clusters.ts';

/** `MIRROR_RECORDS=5000000` is the size that a standby must handle. */
const records = Number(process.env['MIRROR_RECORDS'] ?? 300_000);
const memoryMib = 512;
const topic = 'reminders';
const weekMs = 7 * 86_400_000;
const slowPolling = { timeout: 1_500_000, interval: 1000 };

async function sendDelayed(bootstrap: string, count: number): Promise<void> {
  await using client = connect(bootstrap);
  for (let sent = 0; sent < count; sent += 10_000) {
    const length = Math.min(10_000, count - sent);
    const send = (_: unknown, at: number) =>
      client.send(topic, { value: `${sent + at}`, partition: at % 3, delayMs: weekMs });
    await Promise.all(Array.from({ length }, send));
  }
}

async function createTopic(bootstrap: string): Promise<void> {
  await using client = connect(bootstrap);
  await client.admin.createTopic(topic, { partitions: 3, config: { 'streambus.delay.enable': 'true' } });
}

async function metricOf(brokers: readonly BrokerProcess[], name: string): Promise<number> {
  const pages = await Promise.all(brokers.map(async ({ adminUrl }) => (await fetch(`${adminUrl}/metrics`)).text()));
  return pages.reduce((sum, page) => sum + Number(new RegExp(`^${name} (\\S+)`, 'm').exec(page)?.[1]), 0);
}

const codeOf = async (bootstrap: string, ...args: readonly string[]) =>
  (await runProgram(process.execPath, [ownBinary, ...args, '--bootstrap', bootstrap], { timeoutMs: 400_000 })).code;

/** The peak of the resident memory in MiB, and the CPU time in seconds. */
function usageOf({ pid }: BrokerProcess) {
  const [user = 0, system = 0] =
    readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ').slice(11, 13) ?? [];
  const peakKib = Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]);
  return { peakMib: Math.round(peakKib / 1024), cpuSeconds: (Number(user) + Number(system)) / 100 };
}

it.skipIf(process.platform !== 'linux')(
  `a standby with ${memoryMib} MiB follows ${records} delayed records, idles, restarts and takes over (needs /proc)`,
  async () => {
    await using directory = await makeTemporaryDirectory();
    const start = (name: string) =>
      startBrokerProcess({
        dataDir: `${directory.path}/${name}`,
        settings: [`memory.max.bytes=${memoryMib * 2 ** 20}`],
        binary: process.env['TEST_BINARY'] ?? ownBinary,
        nodeOptions: [`--max-old-space-size=${memoryMib / 2}`],
      });
    const report = (phase: string, broker: BrokerProcess): void => {
      console.log(phase, usageOf(broker));
      expect(usageOf(broker).peakMib).toBeLessThan(memoryMib);
    };
    await using source = await start('source');
    await createTopic(source.bootstrap);
    await sendDelayed(source.bootstrap, records);
    console.log('source', usageOf(source));
    await using first = await start('standby');
    await streambusOutput(first.bootstrap, 'mirror', 'create', 'spare', '--from', source.bootstrap, '--all');
    await expect.poll(() => codeOf(first.bootstrap, 'mirror', 'status'), slowPolling).toBe(0);
    report('copied', first);

    // The first window may still have the compaction of the copied records.
    const idleShare = async (): Promise<number> => {
      const [beganMs, before] = [performance.now(), usageOf(first).cpuSeconds];
      await expect.poll(() => performance.now() - beganMs, slowPolling).toBeGreaterThan(20_000);
      const share = ((usageOf(first).cpuSeconds - before) * 1000) / (performance.now() - beganMs);
      console.log('share of a core while idle', share);
      return share;
    };
    await expect.poll(idleShare, { timeout: 240_000 }).toBeLessThan(0.02);
    await sendDelayed(source.bootstrap, 1000);
    expect(await codeOf(first.bootstrap, 'mirror', 'status')).toBe(0);
    report('followed 1000 more', first);

    await first.stop();
    await using second = await start('standby');
    await expect.poll(() => codeOf(second.bootstrap, 'mirror', 'status'), slowPolling).toBe(0);
    report('compared after a restart', second);
    console.log('source', usageOf(source));
    await source.kill();
    await expect.poll(() => codeOf(second.bootstrap, 'mirror', 'stop', 'spare', '--accept-loss'), slowPolling).toBe(0);
    await expect.poll(() => metricOf([second], 'streambus_delayed_records'), slowPolling).toBe(records + 1000);
    report('took over', second);
  },
  3_600_000,
);

it.for([
  { name: 'a source of 0.2.0', isOldSource: true, old: [] },
  { name: 'a standby with one broker of 0.2.0', isOldSource: false, old: [1] },
  { name: 'a standby of 0.2.0', isOldSource: false, old: [1, 2] },
  { name: 'several brokers', isOldSource: false, old: [] },
])('delayed records are copied with $name', { timeout: 600_000 }, async ({ isOldSource, old }, context) => {
  const binary = await buildRelease('bebf5c6a').catch((thrown: unknown) => skipMissing(context, thrown));
  await using directory = await makeTemporaryDirectory();
  const settings = ['offsets.topic.num.partitions=1'];
  const dataDir = `${directory.path}/source`;
  await using source = await startBrokerProcess({ dataDir, settings, ...(isOldSource && { binary }) });
  await using standby = await startBrokerProcesses({
    dataDir: directory.path,
    count: 2,
    settings,
    binary: (id) => (old.some((one) => one === id) ? binary : undefined),
  });
  await createTopic(source.bootstrap);
  // More than a page for each partition.
  await sendDelayed(source.bootstrap, 33_000);
  await streambusOutput(standby.bootstrap, 'mirror', 'create', 'spare', '--from', source.bootstrap, '--all');
  const brokers = standby.ids.map(standby.of);
  for (const { bootstrap } of brokers) {
    await sendDelayed(source.bootstrap, 10);
    await expect.poll(() => streambusOutput(bootstrap, 'mirror', 'status'), waitOptions).toContain('spare is complete');
  }
  await expect.poll(() => codeOf(standby.bootstrap, 'mirror', 'stop', 'spare'), waitOptions).toBe(0);
  await expect.poll(() => metricOf(brokers, 'streambus_delayed_records'), waitOptions).toBe(33_020);
});
