import { chmod, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { connect } from '@streambus/client';
import {
  type BrokerProcesses,
  makeTemporaryDirectory,
  ownBinary,
  runProgram,
  startBrokerProcesses,
  type TemporaryDirectory,
} from '@streambus-testing/harness';
import { afterAll, beforeAll, expect, it } from 'vitest';

const partitions = 6;

let directory: TemporaryDirectory;
let brokers: BrokerProcesses;

const passwordFile = (user: string): string => join(directory.path, `${user}.password`);

beforeAll(async () => {
  directory = await makeTemporaryDirectory();
  for (const user of ['admin', 'alice', 'bob']) {
    await writeFile(passwordFile(user), `${user}-secret`);
    await chmod(passwordFile(user), 0o600);
  }
  brokers = await startBrokerProcesses({
    dataDir: directory.path,
    settings: ['admin.user=admin', `admin.password.file=${passwordFile('admin')}`, 'quota.window.num=2'],
    ownSettings: (_id, port) => [`listeners=SASL_PLAINTEXT://127.0.0.1:${port}`],
  });
  for (const user of ['alice', 'bob'])
    await expectDone('admin', 'users', 'add', user, '--new-password-file', passwordFile(user));
  await createTopic('jobs');
  await expectDone('admin', 'acls', 'add', 'alice', '--allow', 'write', '--topic', 'jobs');
  await expectDone('admin', 'acls', 'add', 'bob', '--allow', 'read', '--topic', 'jobs');
});

afterAll(async () => {
  await brokers?.[Symbol.asyncDispose]();
  await directory?.[Symbol.asyncDispose]();
});

/** Runs `streambus` as a user. */
async function run(
  user: string,
  ...args: readonly string[]
): Promise<{ readonly code: number | null; readonly text: string }> {
  const login = ['--bootstrap', brokers.bootstrap, '--user', user, '--password-file', passwordFile(user)];
  const { code, stdout, stderr } = await runProgram(process.execPath, [ownBinary, ...args, ...login]);
  return { code, text: `${stdout}${stderr}` };
}

async function expectDone(user: string, ...args: readonly string[]): Promise<string> {
  const { code, text } = await run(user, ...args);
  expect(code, text).toBe(0);
  return text;
}

async function expectRefused(user: string, ...args: readonly string[]): Promise<void> {
  expect(await run(user, ...args)).toMatchObject({
    code: 1,
    text: expect.stringMatching(/may not|permission|AUTHORIZATION/),
  });
}

function createTopic(name: string): Promise<string> {
  const configs = ['--config', 'streambus.delay.enable=true', '--replication-factor', '3'];
  return expectDone('admin', 'topics', 'create', name, '--partitions', String(partitions), ...configs);
}

function connectAs(username: string) {
  return connect(brokers.bootstrap, { sasl: { mechanism: 'SCRAM-SHA-256', username, password: `${username}-secret` } });
}

/** Sends a record to each partition. */
async function sendToAll(
  user: string,
  topic: string,
  value: string,
  delayMs: number,
  count = partitions,
): Promise<void> {
  await using cluster = connectAs(user);
  const headers = { 'streambus.delay-ms': String(delayMs) };
  const sent = Array.from({ length: count }, (_, partition) => cluster.send(topic, { partition, value, headers }));
  await Promise.all(sent);
}

/** Reads until there are so many records, and returns all of them. */
async function valuesIn(topic: string, count: number): Promise<readonly string[]> {
  await using cluster = connectAs('admin');
  const values: string[] = [];
  for await (const { value } of cluster.read(topic)) if (values.push(String(value)) >= count) break;
  return values;
}

type Listed = readonly { readonly id: string; readonly value: string }[];

it('users delay, see, deliver and delete only what they have the permissions for', async () => {
  await sendToAll('alice', 'jobs', 'later', 3_600_000);
  await expect(sendToAll('bob', 'jobs', 'not allowed', 10)).rejects.toMatchObject({ code: 'CLIENT_DENIED' });
  await expectRefused('alice', 'delayed', 'list', 'jobs');
  const listed: Listed = JSON.parse(await expectDone('bob', 'delayed', 'list', 'jobs', '--json'));
  expect(listed.map(({ value }) => value)).toEqual(Array(partitions).fill('later'));
  const [first, second] = listed.map(({ id }) => id);
  await expectRefused('bob', 'delayed', 'deliver', 'jobs', first ?? '');
  await expectRefused('alice', 'delayed', 'delete', 'jobs', second ?? '');
  await expectDone('alice', 'delayed', 'deliver', 'jobs', first ?? '');
  await expectDone('admin', 'acls', 'add', 'bob', '--allow', 'delete', '--topic', 'jobs');
  await expectDone('bob', 'delayed', 'delete', 'jobs', second ?? '');
  expect(await valuesIn('jobs', 1)).toEqual(['later']);
  expect(JSON.parse(await expectDone('bob', 'delayed', 'list', 'jobs', '--json'))).toHaveLength(partitions - 2);
  const report = ['report', '--topic', 'jobs', '--cron', '@yearly'];
  await expectRefused('bob', 'schedules', 'create', ...report);
  await expectDone('alice', 'schedules', 'create', ...report);
  await expectRefused('bob', 'schedules', 'run', 'report');
  expect(await expectDone('bob', 'schedules', 'list')).toContain('report');
  await expectDone('alice', 'schedules', 'delete', 'report');
});

it('delayed records count for the quota of their producer, and are delivered without one', async () => {
  await createTopic('mails');
  await expectDone('admin', 'acls', 'add', 'alice', '--allow', 'write', '--topic', 'mails');
  await expectDone('admin', 'quotas', 'add', 'alice', '--producer-byte-rate', '20000');
  const throttled = async (): Promise<number> => {
    const texts = brokers.ids.map(async (id) => (await fetch(`${brokers.of(id).adminUrl}/metrics`)).text());
    const found = (await Promise.all(texts))
      .join('\n')
      .matchAll(/^streambus_quota_throttled_seconds_total\{quota="producer_byte_rate".*\} (\S+)$/gm);
    return [...found].reduce((sum, [, seconds]) => sum + Number(seconds), 0);
  };
  const before = await throttled();
  const value = 'x'.repeat(15_000);
  for (let round = 0; round < 3; round++) await sendToAll('alice', 'mails', value, 5000);
  const after = await throttled();
  expect(after).toBeGreaterThan(before);
  expect(await valuesIn('mails', 3 * partitions)).toEqual(Array(3 * partitions).fill(value));
  expect(await throttled()).toBe(after);
});

it('records wait in partitions that are added, and not for a topic with the name of a deleted one', async () => {
  await createTopic('orders');
  await sendToAll('admin', 'orders', 'deleted', 4000);
  await expectDone('admin', 'topics', 'delete', 'orders', '--yes');
  await createTopic('orders');
  await sendToAll('admin', 'orders', 'before', 3000);
  await expectDone('admin', 'topics', 'alter', 'orders', '--partitions', String(2 * partitions));
  await brokers.of(2).kill();
  await sendToAll('admin', 'orders', 'after', 6000, 2 * partitions);
  await brokers.start(2);
  const wanted = [...Array(2 * partitions).fill('after'), ...Array(partitions).fill('before')];
  expect((await valuesIn('orders', wanted.length)).toSorted()).toEqual(wanted);
});
