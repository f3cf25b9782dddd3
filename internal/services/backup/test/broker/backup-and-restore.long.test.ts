import { existsSync, mkdirSync, readdirSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describeBackup } from '@streambus/broker-api';
import { apis } from '@streambus/kafka';
import {
  createTopic,
  makeDirectory,
  type ProtocolClient,
  produceValues,
  runCommand,
  startWithClient,
  valuesFrom,
} from '@streambus-testing/broker';
import type { StartBrokerOptions } from 'streambus';
import { expect, it } from 'vitest';

/** A broker in a directory of its own, and a client of it. */
function start(dir: string, config: StartBrokerOptions['config'] = {}) {
  return startWithClient({ storage: { dir }, config: { offsetsTopicNumPartitions: 1, ...config } });
}

async function commit(client: ProtocolClient, groupId: string, topic: string, committedOffset: number) {
  await client.call(apis.findCoordinator, 4, { keyType: 0, coordinatorKeys: [groupId] });
  const partitions = [{ partitionIndex: 0, committedOffset, committedMetadata: '' }];
  const { topics } = await client.call(apis.offsetCommit, 8, { groupId, topics: [{ name: topic, partitions }] });
  expect(topics[0]?.partitions[0]?.errorCode).toBe(0);
}

async function committed(client: ProtocolClient, groupId: string) {
  await client.call(apis.findCoordinator, 4, { keyType: 0, coordinatorKeys: [groupId] });
  const { groups } = await client.call(apis.offsetFetch, 8, { groups: [{ groupId, topics: null }] });
  return groups[0]?.topics.map(({ name, partitions }) => [name, partitions[0]?.committedOffset]);
}

it('restores records, offsets and settings, also of a topic that was deleted since', async () => {
  using directory = makeDirectory();
  const [backup, data] = [join(directory.path, 'backup'), join(directory.path, 'data')];
  mkdirSync(backup);
  // Each stop uploads the rest. With a short delay, a slow stop would look like an outage before `untilMs`.
  const location = { backupLocation: `file:${backup}`, backupMaxDelayMs: 60_000 };
  const first = await start(data, location);
  const topicId = await createTopic(first.client, 'orders', 1, { 'retention.ms': '-1' });
  await produceValues(first.client, 'orders', ['a', 'b', 'c']);
  await commit(first.client, 'billing', 'orders', 2);
  await first.close();
  const untilMs = Date.now();

  const second = await start(data, location);
  await produceValues(second.client, 'orders', ['d']);
  await second.client.call(apis.deleteTopics, 6, { topics: [{ name: 'orders' }], timeoutMs: 30_000 });
  await createTopic(second.client, 'orders');
  await produceValues(second.client, 'orders', ['new']);
  await second.close();

  const restore = async (name: string, ...options: readonly string[]) => {
    const dir = join(directory.path, name);
    const args = ['restore', '--from', `file:${backup}`, '--data-dir', dir, ...options];
    expect(await runCommand(args)).toMatchObject({ code: 0, stderr: '' });
    return await start(dir);
  };
  // An earlier attempt was killed while it moved its files, and no broker starts on them.
  for (const left of ['restoring/raft', 'topics/left'])
    mkdirSync(join(directory.path, 'latest', left), { recursive: true });
  await expect(start(join(directory.path, 'latest'))).rejects.toThrow('has a restore that is not complete');
  const latest = await restore('latest');
  expect(existsSync(join(directory.path, 'latest', 'topics/left'))).toBe(false);
  expect(await valuesFrom(latest.client, 'orders')).toEqual(['new']);
  await latest.close();

  const earlier = await restore('earlier', '--until', String(untilMs));
  expect(await valuesFrom(earlier.client, 'orders')).toEqual(['a', 'b', 'c']);
  expect(await committed(earlier.client, 'billing')).toEqual([['orders', 2]]);
  const { topics } = await earlier.client.call(apis.metadata, 12, { topics: [{ name: 'orders' }] });
  expect(topics[0]?.topicId).toBe(topicId);
  await produceValues(earlier.client, 'orders', ['e']);
  expect(await valuesFrom(earlier.client, 'orders')).toEqual(['a', 'b', 'c', 'e']);
  await earlier.close();

  const from = ['--from', `file:${backup}`];
  const status = await runCommand(['backup', 'status', ...from, '--json']);
  expect(JSON.parse(status.stdout)).toMatchObject([{ topics: 2, partitions: 2 }]);
  const restored = await runCommand(['restore', ...from, '--data-dir', join(directory.path, 'times'), '--json']);
  const reached = expect.stringContaining(new Date(JSON.parse(restored.stdout).transactionsMs).toISOString());
  for (const check of ['verify', 'status'])
    expect(await runCommand(['backup', check, ...from])).toMatchObject({ code: 0, stderr: '', stdout: reached });
  const target = await start(join(directory.path, 'target'));
  const copy = ['restore', ...from, '--until', String(untilMs), '--bootstrap', target.bootstrap, '--topic', 'orders'];
  expect(await runCommand([...copy, '--as', 'old-orders'])).toMatchObject({
    code: 0,
    stderr: '',
    stdout: expect.stringMatching(
      /^copied 3 records of orders to old-orders, complete until \S+(, \w+ before --until)?\n/,
    ),
  });
  expect(await valuesFrom(target.client, 'old-orders')).toEqual(['a', 'b', 'c']);
  expect(await committed(target.client, 'billing')).toEqual([['old-orders', 2]]);
  expect(await runCommand([...copy.slice(0, -1), '__consumer_offsets'])).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('__consumer_offsets is an internal topic'),
  });
  await target.close();

  const unknown = join(directory.path, 'unknown');
  const wrong = (...options: readonly string[]) => runCommand(['restore', ...from, '--data-dir', unknown, ...options]);
  expect(await wrong('--until', '2999-01-01')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('in the future'),
  });
  expect(await wrong('--until', '9d')).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/begins at 2\S+Z, after/),
  });
  expect(readdirSync(unknown)).toEqual([]);

  const again = await runCommand(['restore', '--from', `file:${backup}`, '--data-dir', data]);
  expect(again).toMatchObject({ code: 1, stderr: expect.stringContaining(`${data} is not empty`) });
});

it.each(['backup', 'restoring/backup'])(
  'deletes no other files with the remains of an interrupted restore: %s',
  async (name) => {
    using directory = makeDirectory();
    const backup = join(directory.path, name);
    for (const path of [join(directory.path, 'restoring/topics'), backup]) mkdirSync(path, { recursive: true });
    const { code, stderr } = await runCommand(['restore', '--from', `file:${backup}`, '--data-dir', directory.path]);
    expect(existsSync(backup)).toBe(true);
    expect({ code, stderr }).toEqual({ code: 1, stderr: expect.stringContaining(`it contains ${name};`) });
  },
);

it('fails to copy from a state without topics', async () => {
  using directory = makeDirectory();
  const backup = join(directory.path, 'backup');
  mkdirSync(backup);
  await using broker = await start(join(directory.path, 'data'), { backupLocation: `file:${backup}` });
  await expect.poll(() => runCommand(['backup', 'verify', '--from', `file:${backup}`])).toMatchObject({ code: 0 });
  expect(await runCommand(['restore', '--from', `file:${backup}`, '--bootstrap', broker.bootstrap])).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('had no topics to copy'),
  });
});

it.skipIf(process.platform === 'win32')(
  'reports a partition whose leader cannot open its log (needs POSIX)',
  async () => {
    using path = makeDirectory();
    const [backup, data] = [join(path.path, 'backup'), join(path.path, 'data')];
    mkdirSync(backup);
    const first = await start(data);
    const topicId = await createTopic(first.client, 'orders');
    await produceValues(first.client, 'orders', ['never saved']);
    await first.close();
    // A link to itself cannot be opened, even by the superuser.
    const directory = join(data, 'topics/orders', topicId, '0');
    rmSync(directory, { recursive: true });
    symlinkSync(directory, directory);

    await using second = await start(data, { backupLocation: `file:${backup}` });
    const problem = async () => (await second.client.call(describeBackup, 0, {})).problem;
    await expect.poll(problem).not.toEqual(expect.stringContaining('is still checking the location'));
    expect(await problem()).toBe('cannot save partitions whose logs are not open: orders-0');
  },
);

it.skipIf(process.platform === 'win32')(
  'saves to a location with the mode shared, and shows its status (needs POSIX)',
  async () => {
    using directory = makeDirectory();
    const [backup, restored] = [join(directory.path, 'backup'), join(directory.path, 'restored')];
    mkdirSync(backup);
    const backupLocation = `file:${backup}?mode=shared`;
    const broker = await start(join(directory.path, 'data'), { backupLocation });
    try {
      await createTopic(broker.client, 'orders');
      await produceValues(broker.client, 'orders', ['a']);
      const { code, stdout } = await runCommand(['backup', 'status', '--bootstrap', broker.bootstrap]);
      const [verdict, ...table] = stdout.trimEnd().split('\n');
      expect([code, verdict]).toEqual([0, expect.stringContaining(`the backup in file:${backup} works`)]);
      expect(table.map((row) => row.trim().split(/ {2,}/))).toEqual([
        ['BROKER', 'STATE', 'UNSAVED FOR', 'LOCATION'],
        [expect.stringMatching(/^\d+$/), 'works', expect.stringMatching(/^\d/), `file:${backup}`],
      ]);
    } finally {
      await broker.close();
    }
    const saved = readdirSync(backup, { recursive: true, encoding: 'utf8' }).map((name) =>
      statSync(join(backup, name)),
    );
    const modesOf = (isDirectory: boolean) =>
      new Set(saved.filter((entry) => entry.isDirectory() === isDirectory).map(({ mode }) => mode & 0o777));
    expect([modesOf(true), modesOf(false)]).toEqual([0o777, 0o644].map((mode) => new Set([mode & ~process.umask()])));

    expect(await runCommand(['restore', '--from', backupLocation, '--data-dir', restored])).toMatchObject({ code: 0 });
    await using copy = await start(restored);
    expect(await valuesFrom(copy.client, 'orders')).toEqual(['a']);
  },
);
