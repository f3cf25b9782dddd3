import { mkdir, rm } from 'node:fs/promises';
import { CloseError, type Cluster, connect } from '@streambus/client';
import {
  type BrokerProcesses,
  makeTemporaryDirectory,
  ownBinary,
  runProgram,
  startBrokerProcess,
  startBrokerProcesses,
} from '@streambus-testing/harness';
import { expect, it, onTestFailed } from 'vitest';

/** A record that a broker has acknowledged. */
interface Acknowledged {
  readonly partition: number;
  readonly offset: number;
  readonly value: string;
  readonly atMs: number;
}

/** Writers that go on until they are stopped, whatever happens to the brokers. */
class Load {
  readonly #cluster: Cluster;
  readonly records: Acknowledged[] = [];
  readonly transactions: { readonly value: string; readonly atMs: number }[] = [];
  readonly #working: Promise<void>[];
  #isOver = false;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#working = [this.#send(), this.#transfer(), this.#read()];
  }

  async stop(): Promise<void> {
    this.#isOver = true;
    await Promise.all(this.#working);
  }

  async #send(): Promise<void> {
    for (let number = 0; !this.#isOver; number += 50) {
      const values = Array.from({ length: 50 }, (_, index) => `record ${number + index}`);
      const sent = values.map(async (value) => {
        const { partition, offset } = await this.#cluster.send('orders', { key: value, value });
        this.records.push({ partition, offset: Number(offset), value, atMs: Date.now() });
      });
      await Promise.allSettled(sent);
    }
  }

  /** Writes the same value to two topics at once. */
  async #transfer(): Promise<void> {
    for (let number = 0; !this.#isOver; number++) {
      const value = `transfer ${number}`;
      try {
        await this.#cluster.transaction('transfers', async (transaction) => {
          await transaction.send('left', { value });
          await transaction.send('right', { value });
        });
        this.transactions.push({ value, atMs: Date.now() });
      } catch {
        // Whether it took effect is unknown; it must be whole or absent all the same.
      }
    }
  }

  async #read(): Promise<void> {
    for await (const _ of this.#cluster.read('orders', { group: 'billing' })) if (this.#isOver) return;
  }
}

/** What all brokers say of the oldest record that is not saved. */
async function savedUntil(brokers: BrokerProcesses): Promise<number> {
  const nowMs = Date.now();
  const lags = brokers.ids.map(async (id) => {
    const metrics = await (await fetch(`${brokers.of(id).adminUrl}/metrics`)).text();
    return Number(/^streambus_backup_lag_seconds (\S+)$/m.exec(metrics)?.[1]) * 1000;
  });
  return nowMs - Math.max(...(await Promise.all(lags)));
}

async function valuesOf(cluster: Cluster, topic: string) {
  const found: Omit<Acknowledged, 'atMs'>[] = [];
  for await (const { partition, offset, value } of cluster.read(topic, { until: 'end' })) {
    found.push({ partition, offset: Number(offset), value: `${value}` });
  }
  return found;
}

it('a cluster whose brokers were killed in turn and then all lost is restored from its backup', async () => {
  await using directory = await makeTemporaryDirectory();
  await mkdir(`${directory.path}/backup`);
  const location = `file:${directory.path}/backup`;
  const settings = [`backup.location=${location}`, 'backup.max.delay.ms=2000', 'offsets.topic.num.partitions=3'];
  // A wait that times out does not say what the brokers were doing, and a restart replaces a broker's own log.
  const log: string[] = [];
  onTestFailed(() => console.error(log.slice(-200).join('')));
  const onStderr = (id: number, text: string): void => void log.push(`broker ${id}: ${text}`);
  await using brokers = await startBrokerProcesses({ dataDir: `${directory.path}/lost`, settings, onStderr });
  const cluster = connect(brokers.bootstrap);
  for (const name of ['orders', 'left', 'right', 'reborn']) {
    await cluster.admin.createTopic(name, { partitions: 3, replicas: 3 });
  }
  await cluster.send('reborn', { value: 'of the first topic' });
  const load = new Load(cluster);
  for (const id of [1, 2, 3, 1]) {
    await brokers.of(id).kill();
    const before = load.records.length;
    // The others take over and save what it led.
    await expect.poll(() => load.records.length).toBeGreaterThan(before + 500);
    await brokers.start(id);
  }
  await cluster.admin.deleteTopic('reborn');
  await cluster.admin.createTopic('reborn', { partitions: 3, replicas: 3 });
  await cluster.send('reborn', { value: 'of the second topic' });
  const rebornMs = Date.now();
  process.kill(brokers.of(2).pid, 'SIGSTOP');
  const before = load.records.length;
  await expect.poll(() => load.records.length).toBeGreaterThan(before + 500);
  process.kill(brokers.of(2).pid, 'SIGCONT');
  let savedMs = 0;
  await expect.poll(async () => (savedMs = await savedUntil(brokers))).toBeGreaterThan(rebornMs + 5_000);
  await Promise.all(brokers.ids.map((id) => brokers.of(id).kill()));
  await Promise.all([load.stop(), expect(cluster.close({ timeoutMs: 0 })).rejects.toBeInstanceOf(CloseError)]);
  await rm(`${directory.path}/lost`, { recursive: true });

  const dataDir = `${directory.path}/restored`;
  const restored = await runProgram(process.execPath, [
    ...[ownBinary, 'restore', '--from', location, '--data-dir', dataDir, '--json', '--accept-loss'],
  ]);
  expect(restored).toMatchObject({ code: 0 });
  const { transactionsMs, missing: gaps, unsaved, damaged } = JSON.parse(restored.stdout.toString());
  // Only the last transactions may be aborted.
  expect([...gaps, ...unsaved, ...damaged]).toEqual([]);
  await using broker = await startBrokerProcess({ dataDir });
  const again = connect(broker.bootstrap);
  const orders = new Map((await valuesOf(again, 'orders')).map((one) => [`${one.partition}/${one.offset}`, one.value]));
  const lost = load.records.filter(
    ({ partition, offset, value, atMs }) => atMs < savedMs && orders.get(`${partition}/${offset}`) !== value,
  );
  expect(lost).toEqual([]);
  const [left, right] = [await valuesOf(again, 'left'), await valuesOf(again, 'right')].map((found) =>
    found.map(({ value }) => value).sort(),
  );
  expect(left).toEqual(right);
  const present = new Set(left);
  const missing = load.transactions.filter(({ value, atMs }) => atMs < transactionsMs && !present.has(value));
  expect(missing).toEqual([]);
  expect((await valuesOf(again, 'reborn')).map(({ value }) => value)).toEqual(['of the second topic']);
  const ends = new Map((await again.admin.offsets('orders', 'latest')).map((end) => [end.partition, end.offset]));
  const committed = await again.admin.groupOffsets('billing');
  expect(committed.length).toBeGreaterThan(0);
  expect(committed.filter(({ partition, offset }) => offset > (ends.get(partition) ?? -1))).toEqual([]);
  await again.close();
});
