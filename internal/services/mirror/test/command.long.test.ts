import { connect } from '@streambus/client';
import { apis } from '@streambus/kafka';
import { connectClient, type Ended, runCommand } from '@streambus-testing/broker';
import { type RunningBroker, startBroker } from 'streambus';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { topicMarks } from '../src/topics/topic-marks.ts';
import { mirrorCalls } from './mirror-calls.ts';

let source: RunningBroker;
let target: RunningBroker;

beforeAll(async () => {
  [source, target] = await Promise.all([startBroker(), startBroker()]);
});

afterAll(() => Promise.all([source?.close(), target?.close()]));

function run(broker: RunningBroker, ...args: readonly string[]): Promise<Ended> {
  return runCommand(args, { environment: { STREAMBUS_BOOTSTRAP: broker.bootstrap }, input: '' });
}

async function consume(broker: RunningBroker, ...args: readonly string[]): Promise<readonly object[]> {
  const { stdout } = await run(broker, 'consume', 'orders', '--json', ...args);
  return stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
}

it('copies topics with their offsets and groups, until it is stopped', async () => {
  await run(source, 'topics', 'create', 'orders', '--partitions', '1', '--config', 'retention.ms=7200000');
  const client = connect(source.bootstrap);
  const headers = { from: 'old' };
  for (let index = 0; index < 10; index++) await client.send('orders', { key: `${index}`, value: `${index}`, headers });
  await consume(source, '--group', 'kitchen', '--from-beginning', '--max-messages', '4');
  const names = ['--topics', 'order*', '--groups', '*'];
  const created = await run(target, 'mirror', 'create', 'old', '--from', source.bootstrap, ...names);
  expect(created).toMatchObject({ stderr: '', code: 0 });
  const status = async () => (await run(target, 'mirror', 'status')).stdout;
  await expect.poll(status).toMatch(/orders +1 +complete +0 +0\.0/);
  await client.send('orders', { key: 'late', value: 'late' });
  await client.close();
  const everything = ['--from-beginning', '--max-messages', '11'];
  expect(await consume(target, ...everything)).toEqual(await consume(source, ...everything));
  const refused = await runCommand(['produce', 'orders'], {
    environment: { STREAMBUS_BOOTSTRAP: target.bootstrap },
    input: 'early\n',
  });
  expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining('is read-only: the mirror old copies it') });
  const stopped = await run(target, 'mirror', 'stop', 'old');
  expect(stopped).toMatchObject({
    stdout: 'stopped 1 of 1 partitions of mirror old\nall records were copied\n',
    code: 0,
  });
  expect(await status()).toBe('there are no mirrors\n');
  const here = connect(target.bootstrap);
  await here.send('orders', { key: 'new', value: 'new' });
  await here.close();
  const rest = await consume(target, '--group', 'kitchen', '--max-messages', '8');
  expect(rest.map((record) => (record as { value: string }).value)).toEqual([
    '4',
    '5',
    '6',
    '7',
    '8',
    '9',
    'late',
    'new',
  ]);
});

it('copies nothing that is sent right after a pause', async () => {
  await using client = connect(source.bootstrap);
  const partitions = [0, 1, 2];
  const sendAll = () => Promise.all(partitions.map((partition) => client.send('paused', { partition, value: 'a' })));
  const here = (...args: readonly string[]) => run(target, ...args);
  const copies = async (): Promise<readonly string[]> => {
    const [mirror] = JSON.parse((await here('mirror', 'status', 'resting', '--json')).stdout);
    return mirror.partitions.map((one: { state: string; endOffset: number }) => `${one.state} ${one.endOffset}`);
  };
  await run(source, 'topics', 'create', 'paused', '--partitions', '3');
  await sendAll();
  await here('mirror', 'create', 'resting', '--from', source.bootstrap, '--topics', 'paused');
  await expect.poll(copies).toEqual(partitions.map(() => 'complete 1'));
  const paused = await here('mirror', 'pause', 'resting', '--json');
  await sendAll();
  expect(JSON.parse(paused.stdout).partitions).toMatchObject(partitions.map(() => ({ state: 'paused' })));
  expect(await copies()).toEqual(partitions.map(() => 'paused 1'));
  await here('mirror', 'resume', 'resting');
  await expect.poll(copies).toEqual(partitions.map(() => 'complete 2'));
});

it('remembers the lowest delete.retention.ms of the source, and says what a stop cannot verify', async () => {
  await using there = connect(source.bootstrap);
  await using client = await connectClient(target.bootstrap);
  const mirror = mirrorCalls(client, 'keys');
  const notes = async () => {
    const resources = [{ resourceType: 2, resourceName: 'users', configurationKeys: [topicMarks.gaps] }];
    const { results } = await client.call(apis.describeConfigs, 1, { resources });
    return results[0]?.configs[0]?.value?.match(/retention:\d+/g);
  };
  await run(source, 'topics', 'create', 'users', '--config', 'cleanup.policy=compact');
  await there.send('users', { key: 'a', value: 'a' });
  await mirror.create(source.bootstrap, 'users');
  await mirror.whenMissing();
  expect(await notes()).toEqual(['retention:86400000']);
  for (const value of ['100', '5000']) {
    const configs = [{ name: 'delete.retention.ms', configOperation: 0, value }];
    await using admin = await connectClient(source.bootstrap);
    const resources = [{ resourceType: 2, resourceName: 'users', configs }];
    await admin.call(apis.incrementalAlterConfigs, 1, { resources, validateOnly: false });
    // A stop of no topic makes the mirror read the settings at once.
    await mirror.call('stop', {}, { topics: ['absent'] });
    expect(await notes()).toEqual(['retention:100']);
  }
  expect(await run(target, 'mirror', 'stop', 'keys')).toMatchObject({
    stdout: expect.stringContaining(
      'all records were copied\nnot verified: keys that were deleted in users can remain',
    ),
    code: 0,
  });
});

it('names the topics that a stop cannot verify in JSON', async () => {
  await run(source, 'topics', 'create', 'json-compacted', '--config', 'cleanup.policy=compact');
  await run(source, 'topics', 'create', 'json-plain');
  await run(target, 'mirror', 'create', 'json', '--from', source.bootstrap, '--topics', 'json-*');
  const { stdout } = await run(target, 'mirror', 'stop', 'json', '--json');
  const message = expect.stringContaining('keys that were deleted in json-compacted can remain');
  expect(JSON.parse(stdout)).toMatchObject({
    isStopped: true,
    missing: [],
    unverified: [{ kind: 'tombstones', topic: 'json-compacted', message }],
  });
});

it('reports no truncation for new topics, and passes on a refusal', async () => {
  const create = ['mirror', 'create', 'fresh', '--from', source.bootstrap, '--topics', 'fresh', '--truncate'];
  const { stdout } = await run(target, ...create, '--json');
  expect(JSON.parse(stdout)).toMatchObject({ name: 'fresh', truncated: '' });
  expect(await run(target, ...create)).toMatchObject({
    stderr: expect.stringContaining('cannot create the mirror fresh: there is a mirror fresh already'),
    code: 1,
  });
});

it('says what a failback truncates', async () => {
  await using there = connect(source.bootstrap);
  await there.admin.createTopic('returned', { partitions: 2 });
  await there.send('returned', { partition: 0, value: 'copied' });
  await using client = await connectClient(target.bootstrap);
  const mirror = mirrorCalls(client, 'spare');
  await mirror.create(source.bootstrap, 'returned');
  expect(await mirror.stop()).toMatchObject({ isStopped: true });
  for (const value of ['lost', 'lost too']) await there.send('returned', { partition: 0, value });
  const from = ['--from', target.bootstrap, '--topics', 'returned'];
  expect(await run(source, 'mirror', 'create', 'back', ...from, '--truncate')).toMatchObject({
    stdout: expect.stringMatching(/\ntruncating 2 offsets that were never copied: returned-0 from offset 1\n$/),
    code: 0,
  });
});

it('names a group that the source does not have when a mirror is created or changed', async () => {
  await using client = connect(source.bootstrap);
  await client.admin.createTopic('bills', { partitions: 1 });
  await client.admin.setGroupOffsets('billing', [{ topic: 'bills', partition: 0, offset: 0 }]);
  const names = ['--topics', 'bills', '--groups', 'billing,biling,later*'];
  const warned = { code: 0, stdout: expect.stringContaining('the source cluster lists no group biling;') };
  await expect.poll(() => run(source, 'groups', 'list')).toMatchObject({ code: 0 });
  expect(await run(target, 'mirror', 'create', 'typo', '--from', source.bootstrap, ...names)).toMatchObject(warned);
  expect(await run(target, 'mirror', 'alter', 'typo', ...names)).toMatchObject(warned);
  expect((await run(target, 'mirror', 'alter', 'typo', '--groups', 'billing')).stdout).not.toContain('lists no group');
});

it('keeps the other parts when schemas are added, and names those that a change drops', async () => {
  const create = ['mirror', 'create', 'parts', '--from', source.bootstrap, '--topics', 'parts*', '--also', 'settings'];
  expect(await run(target, ...create)).toMatchObject({ code: 0 });
  const alter = async (...args: readonly string[]) => (await run(target, 'mirror', 'alter', 'parts', ...args)).stdout;
  expect(await alter('--topics', 'parts*', '--also', 'schemas')).toMatch(/^changed mirror parts(?!.*no longer)/);
  expect(await alter('--also', '')).toContain('it no longer copies settings');
  // The checks see a removed setting as absent, not with its old value.
  expect((await run(target, 'mirror', 'alter', 'parts', '--topics', '')).stderr).toContain('no topics are named');
});
