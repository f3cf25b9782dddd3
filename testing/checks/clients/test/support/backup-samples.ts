import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { type Cluster, connect, type JobState } from '@streambus/client';
import { nodeClock } from '@streambus/runtime/node';
import { expect, vi } from 'vitest';
import { readContents } from '../../src/data-directories/contents.ts';
import { tar } from '../../src/data-directories/samples.ts';
import { type StoredBrokers, startStoredBrokers, streambus } from './stored-brokers.ts';

type Version = `version-${7 | 8 | 9 | 10 | 11 | 12 | 13}`;

const range = (length: number, first = 0): number[] => Array.from({ length }, (_, index) => first + index);

/** The values of the topic `tiered`. Offsets below 3007 are only in the backup. */
export const tiered = range(4000, 1).map((number) => `${number}`.padStart(1000, '0'));

/** The samples are older than the default retention. */
export const keepEverything = ['offsets.retention.minutes=100000000', 'log.retention.ms=-1'];

/** Brokers start on the day of the newest sample, so that its delayed jobs and schedules never fall due. */
const shiftMs = Date.parse('2027-01-05T20:00:00Z') - Date.now();
const clock = { ...nodeClock, wallTimeMs: () => Date.now() + shiftMs };

/** @returns the location of the sample's backup */
export async function unpackWithBackup(version: Version, directory: string): Promise<string> {
  const archive = fileURLToPath(new URL(`../../data-directories/${version}/with-backup.tar.xz`, import.meta.url));
  await tar('-xJf', archive, '-C', directory);
  return `file:${directory}/three/backup`;
}

export function clusterIdOf(dataDir: string): string {
  return JSON.parse(readFileSync(`${dataDir}/broker.json`, 'utf8')).clusterId;
}

/** Starts the three brokers of a sample. */
export async function openSample(version: Version, directory: string): Promise<StoredBrokers> {
  const location = await unpackWithBackup(version, directory);
  const settings = [
    `cluster.id=${clusterIdOf(`${directory}/three/1`)}`,
    `backup.location=${location}`,
    'remote.log.storage.system.enable=true',
    'remote.fetch.max.wait.ms=60000',
  ];
  const dataDirs = range(3, 1).map((id) => `${directory}/three/${id}`);
  return startStoredBrokers(dataDirs, [...keepEverything, ...settings], { clock });
}

/** Verifies the backup of a sample, restores one broker from it, and starts that. */
export async function restoreSample(version: Version, directory: string): Promise<StoredBrokers> {
  const from = ['--from', await unpackWithBackup(version, directory)];
  const dataDir = `${directory}/restored`;
  expect(await streambus('backup', 'verify', ...from)).toMatchObject({ problems: [] });
  expect(await streambus('restore', ...from, '--data-dir', dataDir)).toMatchObject({ problems: [], damaged: [] });
  return startStoredBrokers([dataDir], keepEverything, { clock });
}

async function recordsOf(cluster: Cluster, topic: string) {
  return Array.fromAsync(cluster.read(topic, { until: 'end' }));
}

export async function valuesOf(cluster: Cluster, topic: string): Promise<string[]> {
  return (await recordsOf(cluster, topic)).map(({ value }) => String(value));
}

/** Checks the contents of `version-7`, which `version-8`, `version-9` and `version-11` have too. */
export async function expectVersion7({ bootstrap, ports }: StoredBrokers): Promise<void> {
  await using cluster = connect(bootstrap);
  // Partitions have no leader at first, and a group is not listed until it has a coordinator.
  const readWithGroups = async () => {
    const { topics, groups } = await readContents(ports);
    const offsets = { 'notes-0': '300 ()' };
    expect(groups).toMatchObject({ 'classic-readers': offsets, 'new-readers': offsets });
    return topics;
  };
  const topics = await vi.waitFor(readWithGroups, { timeout: 120_000, interval: 200 });
  expect(topics).toMatchObject({
    bank: { partitions: { length: 4 } },
    last: { configs: { 'cleanup.policy': 'compact' }, partitions: { length: 2 } },
    notes: { partitions: [{ startOffset: 0, endOffset: 500 }] },
    tiered: { partitions: [{ startOffset: 0, endOffset: 4000 }] },
  });
  expect(await valuesOf(cluster, 'tiered')).toEqual(tiered);

  const notes = await recordsOf(cluster, 'notes');
  expect(notes.map(({ key, value, headers }) => [key !== null, value?.toString(), `${headers['i']}`])).toEqual(
    range(500).map((n) => [n % 3 === 0, n % 50 === 49 ? undefined : `note ${n} – ünïcode`, `${n}`]),
  );
  const latest = new Map((await recordsOf(cluster, 'last')).map(({ key, value }) => [`${key}`, `${value}`]));
  expect(latest).toEqual(new Map(range(30).map((key) => [`k${key}`, `4 of ${key}`])));

  // Of 200 transfers with two records each, every fifth was aborted. One more transaction is open.
  const committed = await valuesOf(cluster, 'bank');
  expect(committed).toHaveLength(320);
  expect(committed.reduce((sum, value) => sum + Number(value.split(':')[1]), 0)).toBe(0);

  const registry = async (path: string): Promise<unknown> => (await fetch(`http://${bootstrap}${path}`)).json();
  expect(await registry('/subjects/orders-value/versions')).toEqual([1, 2]);
  expect(await registry('/subjects/users-value/versions/1')).toMatchObject({ id: 3, schemaType: 'PROTOBUF' });
  expect(await streambus('delayed', 'list', 'later', '--limit', '100', '--bootstrap', bootstrap)).toMatchObject(
    range(25).map(() => ({ due: '2040-01-01T00:00:00.000Z' })),
  );
  expect(await streambus('schedules', 'list', '--bootstrap', bootstrap)).toContainEqual(
    expect.objectContaining({ name: 'yearly', topic: 'later', value: 'leap' }),
  );
}

/** Checks the job queue of `version-8`, `version-9` and `version-11`. */
export async function expectQueue(cluster: Cluster): Promise<void> {
  const mails = cluster.queue('mails');
  const jobs = async (state: JobState) => {
    const found = await Array.fromAsync(mails.jobs(state));
    return found.sort((a, b) => a.id.localeCompare(b.id, 'en', { numeric: true }));
  };
  expect((await cluster.admin.topics()).find(({ name }) => name === 'mails')).toMatchObject({
    partitions: { length: 2 },
  });
  expect(await mails.status()).toMatchObject({
    counts: { waiting: 29, active: 0, delayed: 10, failed: 5 },
    isPaused: true,
    rateLimit: { max: 1000, perMs: 1000 },
  });
  expect(await mails.schedules()).toMatchObject([{ name: 'leap' }]);
  expect(await jobs('waiting')).toMatchObject(
    range(29, 1).map((n) => ({ id: `waiting-${n}`, data: { n: n === 1 ? 101 : n } })),
  );
  expect((await jobs('delayed')).map(({ id, runAt }) => [id, runAt?.toISOString().slice(0, 7)])).toEqual(
    range(10).map((n) => [`later-${n}`, '2027-12']),
  );
  expect(await jobs('failed')).toMatchObject(
    [0, 4, 8, 12, 16].map((n) => ({ id: `early-${n}`, error: { message: `no mailbox ${n}` } })),
  );
}

/** Checks `version-10`: the job features of metadata level 16, and an aborted transaction. Runs its due jobs. */
export async function expectVersion10(cluster: Cluster): Promise<void> {
  const imports = cluster.queue('imports');
  const ids = ['done', 'broken', 'holding', 'held', 'low', 'high'];
  expect(await Promise.all(ids.map((id) => imports.get(id, {})))).toMatchObject([
    { state: 'completed', key: 'acme', data: { n: 1 }, result: { rows: 7 } },
    { state: 'failed', key: 'globex', progress: { percent: 20 }, error: { message: 'no such file' } },
    { state: 'delayed', key: 'initech', progress: { percent: 30 }, hold: 'key' },
    { state: 'waiting', key: 'initech' },
    { state: 'waiting', key: 'acme', priority: 'low' },
    { state: 'waiting', key: 'globex', priority: 'high' },
  ]);
  // `held` would start before `low` if the hold of its key were lost.
  const started: string[] = [];
  const worker = imports.work(({ id }) => void started.push(id));
  await expect.poll(() => started).toEqual(['high', 'low']);
  await worker.close();
  expect(await valuesOf(cluster, 'bank')).toEqual(['committed', 'committed again']);
}

/** Checks the queue that only `version-11` has: kept results, progress, keys and priorities. */
export async function expectReports(cluster: Cluster): Promise<void> {
  const reports = cluster.queue('reports');
  const jobs = (prefix: string, count: number) =>
    Promise.all(range(count).map((n) => reports.get(`${prefix}-${n}`, {})));
  expect(await jobs('done', 10)).toMatchObject(range(10).map((n) => ({ state: 'completed', result: n * 2 })));
  expect(await reports.get('half', {})).toMatchObject({ progress: { page: 7 } });
  expect(await jobs('keyed', 6)).toMatchObject(
    range(6).map((n) => ({ state: 'waiting', key: `tenant-${n % 2}`, priority: n % 2 === 0 ? 'low' : 'high' })),
  );
}

/** Checks `version-12`: a protected topic, and the job features of metadata level 19. */
export async function expectVersion12(cluster: Cluster): Promise<void> {
  const invoices = cluster.queue('invoices');
  for (const options of [{ id: 'kept' }, { id: 'broken' }, { id: 'repeated', addId: 'add-1' }])
    await invoices.add({ n: 0 }, options);
  const ids = ['kept', 'broken', 'repeated', 'aborted', 'waiting'];
  expect(await Promise.all(ids.map((id) => invoices.get(id, {}))), 'the adds were dropped').toMatchObject([
    { state: 'completed', result: 2 },
    { state: 'failed', error: { message: 'no address' } },
    { state: 'completed', result: 6 },
    { state: 'failed', cancelledAt: expect.any(Date) },
    { state: 'waiting', data: { n: 5 } },
  ]);
  await expect(cluster.admin.deleteTopic('ledger')).rejects.toThrow('streambus.deletion.protection');
  expect(await valuesOf(cluster, 'ledger')).toEqual(['first', 'second']);
}

/** Checks `version-13`: a rate limit for each key, the dropped step of a cancelled job, and a compacted topic. */
export async function expectVersion13(cluster: Cluster): Promise<void> {
  const calls = cluster.queue('calls');
  const ids = ['started', 'limited', 'step', 'free'];
  expect(await Promise.all(ids.map((id) => calls.get(id, {})))).toMatchObject([
    { state: 'completed', key: 'acme', result: 2 },
    { state: 'waiting', key: 'acme' },
    { state: 'failed', data: { n: 3 }, cancelledAt: expect.any(Date) },
    { state: 'waiting', key: 'globex' },
  ]);
  expect(await calls.status()).toMatchObject({ keyRateLimit: { max: 1, perMs: 86_400_000 }, limitedKeys: ['acme'] });
  // `limited` would start before `free` if the start of its key's first job were lost.
  const started: string[] = [];
  const worker = calls.work(({ id }) => void started.push(id));
  await expect.poll(() => started).toEqual(['free']);
  await worker.close();
  expect((await valuesOf(cluster, 'last')).slice(-2)).toEqual(['2 of a', '2 of b']);
}
