import { delayedRecordActions, manageDelayedRecords, manageSchedules, scheduleActions } from '@streambus/broker-api';
import { connect } from '@streambus/client';
import { decodeRecords } from '@streambus/kafka';
import { connectClient } from '@streambus-testing/broker';
import { startBroker } from 'streambus';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Comparison } from '../src/requests/comparison.ts';
import { ClusterWork } from '../src/running/cluster-work.ts';
import { endOffsetOf, mirrorCalls } from './mirror-calls.ts';

const topic = 'mails';
const hour = 3_600_000;
const text = (bytes: Uint8Array | null | undefined): string => Buffer.from(bytes ?? []).toString();

async function start() {
  const broker = await startBroker({ storage: 'temp' });
  const cluster = connect(broker.bootstrap);
  const client = await connectClient(broker.bootstrap);
  const stop = async (): Promise<void> => {
    await client[Symbol.asyncDispose]();
    await cluster.close();
    await broker[Symbol.asyncDispose]();
  };
  onTestFinished(stop);
  const request = { action: delayedRecordActions.indexOf('list'), topic, limit: 1000 };
  const pending = async () => (await client.call(manageDelayedRecords, 0, request)).records;
  return {
    cluster,
    client,
    stop,
    pending,
    bootstrap: broker.bootstrap,
    mirror: mirrorCalls(client, 'spare'),
    waiting: async () => (await pending()).map(({ batch }) => text([...decodeRecords(batch)][0]?.value)),
    async schedule(action: 'replace' | 'delete', cron = '@every 200ms'): Promise<void> {
      const schedule = { action: scheduleActions.indexOf(action), name: 'tick', topic, cron };
      await expect.poll(() => client.call(manageSchedules, 0, schedule)).toMatchObject({ errorCode: 0 });
    },
    async read() {
      const records = await Array.fromAsync(cluster.read(topic, { until: 'end' }));
      const runs = records.filter(({ headers }) => 'streambus.schedule' in headers);
      return {
        values: records.filter((record) => !runs.includes(record)).map(({ value }) => String(value)),
        runs: runs.map(({ headers }) => Number(headers['streambus.deliver-at'])),
      };
    },
  };
}

type Cluster = Awaited<ReturnType<typeof start>>;

async function startBoth(): Promise<readonly [Cluster, Cluster]> {
  const clusters = await Promise.all([start(), start()]);
  const config = { 'streambus.delay.enable': 'true' };
  await clusters[0].cluster.admin.createTopic(topic, { partitions: 1, config });
  return clusters;
}

/** Waits for a run that is due from now on. @returns all runs */
async function laterRuns({ read }: Cluster): Promise<readonly number[]> {
  const nowMs = Date.now();
  await expect.poll(async () => (await read()).runs.at(-1)).toBeGreaterThan(nowMs);
  return (await read()).runs;
}

const gapsOf = (runs: readonly number[]) => new Set(runs.slice(1).map((timeMs, at) => timeMs - (runs[at] ?? 0)));

it('continues delayed records and schedules exactly once after a failover', async () => {
  const [first, second] = await startBoth();
  await first.schedule('replace');
  await first.cluster.send(topic, { value: 'far', delayMs: hour, deduplicate: 'far' });
  await first.cluster.send(topic, { value: 'deleted', delayMs: 2 * hour });
  await second.mirror.succeed('create', { 'bootstrap.servers': first.bootstrap, 'copy.all': 'true' });
  await expect.poll(second.waiting).toEqual(expect.arrayContaining(['far', 'deleted']));
  const { queue = -1, offset = -1 } = (await first.pending()).at(-1) ?? {};
  await first.client.call(manageDelayedRecords, 0, {
    action: delayedRecordActions.indexOf('delete'),
    topic,
    queue,
    offset,
  });

  // From here on, only a comparison copies the queues, so the log gets ahead of them.
  using _ = vi.spyOn(ClusterWork.prototype, 'run').mockResolvedValue();
  await first.cluster.send(topic, { value: 'soon', delayMs: 2000 });
  await second.mirror.whenMissing();
  await first.cluster.send(topic, { value: 'late', delayMs: 2 * hour });
  await first.cluster.send(topic, { value: 'duplicate', delayMs: hour, deduplicate: 'far' });
  await expect.poll(async () => (await second.read()).values).toEqual(['soon']);
  const end = await endOffsetOf(first.client, topic);
  await expect.poll(() => endOffsetOf(second.client, topic)).toBeGreaterThanOrEqual(end);
  await first.stop();
  expect(await second.mirror.stop({ acceptLoss: true })).toMatchObject({ isStopped: true });

  expect(gapsOf(await laterRuns(second))).toEqual(new Set([200]));
  await second.cluster.send(topic, { value: 'duplicate', deduplicate: 'far' });
  expect((await second.waiting()).filter(Boolean)).toEqual(['far', 'late']);
  expect((await second.read()).values).toEqual(['soon']);
});

it('stops without a loss although a schedule runs in the source while the copy is halted', async () => {
  const [first, second] = await startBoth();
  await first.schedule('replace', '@every 4s');
  await second.mirror.succeed('create', { 'bootstrap.servers': first.bootstrap, 'copy.all': 'true' });
  const { final } = Comparison.prototype;
  let runs: readonly number[] = [];
  using _ = vi.spyOn(Comparison.prototype, 'final').mockImplementation(async function (this: Comparison, drained) {
    if (drained !== undefined && runs.length === 0) runs = await laterRuns(first);
    return final.call(this, drained);
  });
  expect(await second.mirror.stop()).toMatchObject({ isStopped: true, missing: [] });
  const copied = await laterRuns(second);
  expect(copied.slice(0, runs.length)).toEqual(runs);
  expect(gapsOf(copied)).toEqual(new Set([4000]));
});

it.each([
  { name: 'everything', parts: { 'copy.all': 'true' } },
  { name: 'topics only', parts: {} },
])('repeats no run after a failback of $name', async ({ parts }) => {
  const [first, second] = await startBoth();
  const isAll = 'copy.all' in parts;
  await first.schedule('replace');
  await first.cluster.send(topic, { value: 'far', delayMs: hour });
  await second.mirror.create(first.bootstrap, '*', parts);
  await expect.poll(() => endOffsetOf(second.client, topic)).toBeGreaterThan(1);
  expect(await second.mirror.stop({ acceptLoss: true })).toMatchObject({ isStopped: true });
  await second.schedule('replace');
  await first.mirror.create(second.bootstrap, '*', { truncate: 'true' });
  await laterRuns(second);
  await laterRuns(first);
  if (!isAll) await second.schedule('delete');
  await expect.poll(() => first.mirror.stop({ acceptLoss: isAll })).toMatchObject({ isStopped: true });
  const runs = await laterRuns(first);
  expect(new Set(runs).size).toBe(runs.length);
  expect((await first.waiting()).filter(Boolean)).toEqual(['far']);
});

it('copies a pending run, which waits in the queue of its schedule', async () => {
  const [first, second] = await startBoth();
  // The topic refuses the record, so it stays pending.
  const names = ['a', 'b', 'c'];
  const call = (action: 'create' | 'run', name: string) =>
    first.client.call(manageSchedules, 0, {
      action: scheduleActions.indexOf(action),
      name,
      topic,
      cron: '@yearly',
      value: Buffer.from(name),
    });
  for (const name of names) await expect.poll(() => call('create', name)).toMatchObject({ errorCode: 0 });
  await first.cluster.admin.configure({ topic }, { 'max.message.bytes': '70' });
  for (const name of names) await call('run', name);
  await second.mirror.create(first.bootstrap, '*', { 'copy.all': 'true' });
  await second.mirror.whenMissing();
  expect((await second.waiting()).sort()).toEqual(names);
});

it('keeps the delayed records that the first mirror did not copy, and says so', async () => {
  const [first, second] = await startBoth();
  await first.cluster.send(topic, { value: 'own', delayMs: hour });
  await second.mirror.create(first.bootstrap, '*');
  expect(await second.mirror.stop({ acceptLoss: true })).toMatchObject({ isStopped: true });
  await first.mirror.create(second.bootstrap, '*', { truncate: 'true', 'copy.all': 'true' });
  await first.mirror.whenMissing(expect.stringContaining('delayed records of its own'));
  expect(await first.waiting()).toEqual(['own']);
});
