import { readdir } from 'node:fs/promises';
import { connect } from '@streambus/client';
import { apis } from '@streambus/kafka';
import { connectClient, type Ended, makeDirectory, runCommand } from '@streambus-testing/broker';
import { type RunningBroker, startBroker } from 'streambus';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { topicMarks } from '../src/topics/topic-marks.ts';
import { beginTransaction, mirrorCalls } from './mirror-calls.ts';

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
  const created = await run(target, 'mirror', 'create', 'old', '--from', source.bootstrap, ...names, '--json');
  expect(created).toMatchObject({ stderr: '', code: 0 });
  expect(JSON.parse(created.stdout)).toHaveProperty('missing', []);
  const status = () => run(target, 'mirror', 'status');
  await expect.poll(status).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(
      /^mirror old is complete until \S+Z\nold: active, from \S+\nTOPIC +PARTITIONS +STATE +RECORDS BEHIND +SECONDS BEHIND\norders +1 +complete +0 +\S+\n$/,
    ),
  });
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
    stdout: expect.stringMatching(
      /^stopped 1 of 1 partitions of mirror old; all records were copied, complete until \S+Z\n$/,
    ),
    code: 0,
  });
  expect(await status()).toMatchObject({ code: 1, stderr: expect.stringContaining('there are no mirrors') });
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

it('remembers the lowest delete.retention.ms of the source', async () => {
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
    stdout: expect.stringMatching(/^.*all records were copied.*\n$/),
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

it('lists every range that a failback, or its advice, removes', async () => {
  await using there = connect(source.bootstrap);
  await run(source, 'topics', 'create', 'back-plain', '--partitions', '12');
  await run(source, 'topics', 'create', 'back-keys', '--partitions', '3', '--config', 'cleanup.policy=compact');
  await there.send('back-plain', { partition: 0, value: 'copied' });
  await run(target, 'mirror', 'create', 'spare', '--from', source.bootstrap, '--topics', 'back-*');
  expect(await run(target, 'mirror', 'stop', 'spare')).toMatchObject({ code: 0 });
  const rangesOf = (topic: string, length: number) =>
    Array.from({ length }, (_, partition) => {
      const fromOffset = topic === 'back-plain' && partition === 0 ? 1 : 0;
      return { topic, partition, fromOffset, toOffset: fromOffset + 1 };
    });
  const [keys, plain] = [rangesOf('back-keys', 3), rangesOf('back-plain', 12)];
  await Promise.all(
    [...keys, ...plain].map(({ topic, partition }) => there.send(topic, { partition, key: 'k', value: 'lost' })),
  );
  const back = (...more: readonly string[]) =>
    run(source, 'mirror', 'create', 'back', '--from', target.bootstrap, ...more);

  const refused = await back('--topics', 'back-*', '--truncate');
  expect(refused.code).toBe(1);
  expect(refused.stdout.match(/were never copied$/gm)).toHaveLength(15);
  expect(refused.stdout).toMatch(/back-keys-2: offsets 0 to 0 .*back-keys has compaction.*delete it here\n$/s);
  expect(JSON.parse((await back('--topics', 'back-plain', '--json')).stdout)).toMatchObject({ uncopied: plain });
  expect(JSON.parse((await back('--topics', 'back-plain', '--truncate', '--json')).stdout)).toMatchObject({
    truncated: expect.stringMatching(
      /^12 offsets that were never copied: back-plain-0 from offset 1, .*-11 from offset 0$/,
    ),
    uncopied: plain,
  });
});

it('saves the records that a failback would remove, in the form that produce takes back', async () => {
  using directory = makeDirectory();
  await using there = connect(source.bootstrap);
  for (const topic of ['saved', 'replayed']) await there.admin.createTopic(topic, { partitions: 3 });
  await there.send('saved', { partition: 0, value: 'copied' });
  await run(target, 'mirror', 'create', 'saving', '--from', source.bootstrap, '--topics', 'saved');
  expect(await run(target, 'mirror', 'stop', 'saving')).toMatchObject({ code: 0 });
  const bytes = Buffer.from([0, 0xff, 0x0a]);
  await there.send('saved', { partition: 2, key: bytes, value: bytes, headers: { trace: bytes } });
  await there.send('saved', { partition: 2, key: 'gone', value: null });
  await using client = await connectClient(source.bootstrap);
  const end = await beginTransaction(client, 'saved', 'aborted');
  await there.send('saved', { partition: 0, key: 'k', value: 'lost' });
  const saveTo = `${directory.path}/uncopied`;
  const save = (...more: readonly string[]) =>
    run(
      source,
      'mirror',
      'create',
      'return',
      '--from',
      target.bootstrap,
      '--topics',
      'saved',
      '--save-to',
      saveTo,
      ...more,
    );

  expect((await save()).stderr).toContain('partition 0 cannot be read from offset 1 on yet');
  expect(await readdir(saveTo)).not.toContain('saved.ndjson');
  await end(false);
  expect(await save()).toMatchObject({ code: 1, stderr: expect.stringContaining('saved 3 records of saved to') });
  expect((await save()).stderr).toContain('the file exists');
  expect(await save('--truncate')).toMatchObject({ code: 2 });

  expect(await run(source, 'produce', 'replayed', '--from-json', `${saveTo}/saved.ndjson`)).toMatchObject({ code: 0 });
  const read = async (topic: string) => {
    const { stdout } = await run(source, 'consume', topic, '--from-beginning', '--exit-on-end', '--json');
    const records = stdout
      .trim()
      .split('\n')
      .map((line) => ({ ...JSON.parse(line), topic: '', offset: 0 }));
    return records.toSorted((one, other) => one.partition - other.partition);
  };
  expect(await read('replayed')).toEqual((await read('saved')).slice(1));
});

it('passes as a health check while the source is busy, and names the time of the last copy once it is gone', async () => {
  await using lost = await startBroker();
  await using producer = connect(lost.bootstrap);
  await producer.send('busy', { value: 'first' });
  await run(target, 'mirror', 'create', 'health', '--from', lost.bootstrap, '--topics', 'busy');
  const status = (...more: readonly string[]) => run(target, 'mirror', 'status', 'health', ...more);
  await expect.poll(() => status()).toMatchObject({ code: 0 });
  const beganMs = Date.now();
  let isBusy = true;
  const producing = (async () => {
    while (isBusy) await producer.send('busy', { value: 'more' });
  })();
  for (let round = 0; round < 5; round++) expect(await status()).toMatchObject({ code: 0 });
  isBusy = false;
  await producing;
  await producer.close();
  await lost.close();
  const goneMs = Date.now();

  const failed = await status('--max-lag', '1h', '--json');
  expect(failed.code).toBe(1);
  expect(JSON.parse(failed.stdout)[0].partitions).not.toContainEqual(expect.objectContaining({ state: 'complete' }));
  const { stdout } = await run(target, 'mirror', 'stop', 'health', '--accept-loss');
  const [, time = ''] =
    /^stopped .* with a loss; its records are complete until (\S+)\n {2}- the source cluster/.exec(stdout) ?? [];
  expect(Date.parse(time)).toBeGreaterThanOrEqual(beganMs);
  expect(Date.parse(time)).toBeLessThanOrEqual(goneMs);
});

it('accepts records behind an open transaction within --max-lag', async () => {
  await run(source, 'topics', 'create', 'held', '--partitions', '1');
  await run(target, 'mirror', 'create', 'held', '--from', source.bootstrap, '--topics', 'held');
  const status = (...more: readonly string[]) => run(target, 'mirror', 'status', 'held', ...more);
  await expect.poll(() => status()).toMatchObject({ code: 0 });
  await using client = await connectClient(source.bootstrap);
  await beginTransaction(client, 'held', 'open');
  const [strict, tolerant] = await Promise.all([status('--max-lag', '1ms'), status('--max-lag', '1h')]);
  expect(strict).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(
      /^mirror held is incomplete; its records are complete until \S+\n {2}- held-0: offsets 0/,
    ),
  });
  expect(tolerant).toMatchObject({ code: 0 });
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
  expect(await alter('--topics', 'parts*', '--also', 'schemas')).toMatch(/^changed mirror parts(?!.*no longer)/s);
  expect(await alter('--also', '')).toContain('it no longer copies settings');
  // The checks see a removed setting as absent, not with its old value.
  expect((await run(target, 'mirror', 'alter', 'parts', '--topics', '')).stderr).toContain('no topics are named');
});
