import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect, RetryAfter } from '@streambus/client';
import { apis } from '@streambus/kafka';
import { startCommand, useBroker, useDirectory } from '@streambus-testing/broker';
import { ShareConsumer } from 'streambus';
import { beforeAll, expect, it, vi } from 'vitest';
import { type Ended, runBinary } from './cli-process.ts';
import { waitOptions } from './wait-options.ts';

const test = useBroker({ config: { autoCreateTopicsEnable: false } });
const { run } = test;
const directory = useDirectory();

beforeAll(async () => {
  await run(['topics', 'create', 'orders', '--partitions', '2']);
  await run(['produce', 'orders', '--from-json'], records(0, 10) + records(1, 5));
});

/** Records whose timestamps are an hour apart, the last one an hour ago. */
function records(partition: number, count: number): string {
  const hourMs = 3_600_000;
  const nowMs = Date.now();
  return Array.from(
    { length: count },
    (_, index) => `${JSON.stringify({ value: 'x', partition, timestamp: nowMs - (count - index) * hourMs })}\n`,
  ).join('');
}

function groups(...args: readonly string[]): Promise<Ended> {
  return run(['groups', ...args]);
}

/** Commits offsets for a group without members, as consumers do that assign partitions themselves. */
async function commit(groupId: string, offsets: Readonly<Record<number, number>>): Promise<void> {
  const { client } = test;
  await vi.waitFor(async () => {
    expect((await client.call(apis.findCoordinator, 2, { key: groupId, keyType: 0 })).errorCode).toBe(0);
    const partitions = Object.entries(offsets).map(([partition, committedOffset]) => ({
      partitionIndex: Number(partition),
      committedOffset,
      committedMetadata: '',
    }));
    const topics = [{ name: 'orders', partitions }];
    const request = { groupId, generationIdOrMemberEpoch: -1, memberId: '', topics };
    const response = await client.call(apis.offsetCommit, 7, request);
    expect(response.topics[0]?.partitions[0]?.errorCode).toBe(0);
  }, waitOptions);
}

/** The committed offsets, sorted by partition. */
async function committed(groupId: string): Promise<readonly number[]> {
  const { client } = test;
  const response = await client.call(apis.offsetFetch, 7, { groupId, topics: null });
  const partitions = response.topics[0]?.partitions ?? [];
  return partitions
    .toSorted((one, other) => one.partitionIndex - other.partitionIndex)
    .map(({ committedOffset }) => committedOffset);
}

it('lists groups by their lag, with names that stay in one line', async () => {
  const strange = 'a\nb\u001b[31m';
  await commit('slow', { 0: 1, 1: 2 });
  await commit(strange, { 0: 8 });
  const { stdout } = await groups('list');
  const rows = stdout.split('\n').map((line) => line.split(/\s{2,}/));
  expect(rows).toEqual([
    ['GROUP', 'LAG', 'MEMBERS', 'STATE', 'TYPE'],
    ['slow', '12', '0', 'Empty', 'classic'],
    ['a\\nb\\u001b[31m', '7', '0', 'Empty', 'classic'],
    [''],
  ]);
  expect(JSON.parse((await groups('list', '--json')).stdout)).toMatchObject([{ group: 'slow' }, { group: strange }]);
  expect((await groups('describe', strange)).stdout).toMatch(/^a\\nb\\u001b\[31m: classic group, Empty/);
  expect(await groups('delete', strange, 'slow')).toMatchObject({ code: 0, stderr: '' });
  expect((await groups('list')).stdout).toBe('there are no groups\n');
});

it('shows who reads a partition, and changes nothing while the group has members', async () => {
  const consumer = startCommand(['consume', 'orders', '--group', 'live', '--from-beginning'], {
    environment: { STREAMBUS_BOOTSTRAP: test.broker.bootstrap },
  });
  await vi.waitFor(async () => {
    const { stdout } = await groups('describe', 'live');
    expect(stdout).toMatch(/^live: classic group, Stable, 1 member, lag 0, /);
    const altered = await groups('alter', 'live', '--config', 'consumer.session.timeout.ms=50000');
    expect(altered.stderr).toBe(
      'streambus: "live" is a classic group, which does not use consumer.session.timeout.ms [SB_GROUP_SETTING_UNUSED]\n',
    );
    expect(stdout).toMatch(/^orders-1 +0 +5 +5 +streambus-cli-\w+ at 127\.0\.0\.1$/m);
  }, waitOptions);
  const inUse = /"live".* it has a member: streambus-cli-\w+ at 127\.0\.0\.1; stop its consumers first\n$/;
  for (const args of [
    ['reset', 'live', '--to-beginning', '--yes'],
    ['delete', 'live'],
  ]) {
    expect(await groups(...args)).toMatchObject({ code: 1, stdout: '', stderr: expect.stringMatching(inUse) });
  }
  consumer.stop('SIGINT');
  await consumer.ended;
  expect(await committed('live')).toEqual([10, 5]);
  expect((await groups('delete', 'live')).stdout).toBe('deleted live\n');
});

it.each([
  ['--to-beginning', [0, 0]],
  ['--to-end', [10, 5]],
  ['--to-offset 3', [3, 3]],
  ['--to-time 150m', [8, 3]],
  ['--last 7', [3, 0]],
  ['--by -2', [4, 1]],
  ['--by 4', [10, 5]],
  // The next record of partition 0 is 4 hours old, and that of partition 1 two hours.
  ['--by -2h', [4, 1]],
  ['--by 90m', [8, 5]],
  ['orders-1 --to-end', [6, 5]],
  ['--topic orders:0 --to-earliest --execute', [0, 3]],
])('resets with %s', async (options, offsets) => {
  await commit('moved', { 0: 6, 1: 3 });
  expect(await groups('reset', 'moved', ...options.split(' '), '--yes')).toMatchObject({ code: 0 });
  expect(await committed('moved')).toEqual(offsets);
});

it('manages share groups too', async () => {
  const { client } = test;
  const startOffsets = [6, 3].map((startOffset, partitionIndex) => ({ partitionIndex, startOffset }));
  const request = { groupId: 'mailers', topics: [{ topicName: 'orders', partitions: startOffsets }] };
  // This creates the group, and the topic for its deliveries.
  const alter = async (): Promise<unknown> => {
    await client.call(apis.findCoordinator, 2, { key: 'mailers', keyType: 0 });
    const { responses } = await client.call(apis.alterShareGroupOffsets, 0, request);
    return responses[0]?.partitions.map((each) => each.errorCode);
  };
  await expect.poll(alter, waitOptions).toEqual([0, 0]);
  expect((await groups('list')).stdout).toMatch(/^mailers +6 +0 +Empty +share$/m);
  expect((await groups('reset', 'mailers', '--by', '-2', '--yes')).stdout).toBe('reset in 2 partitions\n');
  const { stdout } = await groups('describe', 'mailers');
  expect(stdout).toMatch(/^PARTITION +LAG +START.*\norders-0 +6 +4 +10 +-\norders-1 +4 +1 +5 +-$/m);
  expect((await groups('delete', 'mailers')).stdout).toBe('deleted mailers\n');
});

it('lets a share group that has finished its records begin again', async () => {
  const worker = new ShareConsumer({
    brokers: [test.broker.bootstrap],
    groupId: 'bakers',
    topics: ['orders'],
    fromBeginning: true,
  });
  const all = Promise.withResolvers<void>();
  let taken = 0;
  // All records are accepted at once, and the start offset that is stored with them is the one before.
  const bake = async (): Promise<void> => {
    if (++taken === 15) all.resolve();
    await all.promise;
    void worker.stop();
  };
  await worker.run(bake, { concurrency: 15 });
  expect((await groups('describe', 'bakers')).stdout).toMatch(/^orders-0 +0 +10 +10 +-\norders-1 +0 +5 +5 +-$/m);
  const plan = JSON.parse((await groups('reset', 'bakers', '--by', '-2', '--dry-run', '--json')).stdout);
  expect(plan.partitions).toMatchObject([
    { from: 10, to: 8 },
    { from: 5, to: 3 },
  ]);
  expect((await groups('reset', 'bakers', '--to-beginning', '--yes')).stdout).toBe('reset in 2 partitions\n');
  expect((await groups('list')).stdout).toMatch(/^bakers +15 +0 +Empty +share$/m);
  expect((await groups('delete', 'bakers')).stdout).toBe('deleted bakers\n');
});

it('changes the settings of groups, also before they exist', async () => {
  const reset = 'share.auto.offset.reset';
  const plan = await groups('alter', 'packers', '--config', `${reset}=earliest`, '--dry-run');
  expect(plan.stdout).toMatch(/^GROUP +SETTING +FROM +TO\npackers +share\.auto\.offset\.reset +latest +earliest\n$/);
  expect(plan.stderr).toBe('streambus: there is no group "packers" (the settings apply as soon as the group exists)\n');
  await commit('packers', { 0: 6 });
  const settings = async (): Promise<unknown> =>
    JSON.parse((await groups('describe', 'packers', '--json')).stdout)[0].configs;
  expect(await settings()).toEqual({});
  const changed = await groups('alter', 'packers', '--config', `${reset}=earliest`);
  expect(changed).toEqual({ code: 0, stdout: 'changed packers\n', stderr: '' });
  expect(await settings()).toEqual({ [reset]: 'earliest' });
  expect((await groups('describe', 'packers')).stdout).toMatch(/\n\nshare\.auto\.offset\.reset=earliest\n$/);
  expect((await groups('alter', 'packers', '--unset', 'share.auto.offset.rest')).stderr).toMatch(
    /there is no setting share\.auto\.offset\.rest; did you mean share\.auto\.offset\.reset\?\n$/,
  );
  expect(await groups('alter', 'packers', '--unset', reset)).toMatchObject({ code: 0 });
  expect(await settings()).toEqual({});
});

it('shows what a reset does before it asks', async () => {
  await commit('careful', { 0: 6, 1: 3 });
  const plan = /^PARTITION.*\norders-0 +6 +4 +reads 2 again\norders-1 +3 +4 +skips 1\n/;
  const { code, stdout, stderr } = await groups('reset', 'careful', '--to-offset', '4');
  expect([code, stdout]).toEqual([2, '']);
  expect(stderr).toMatch(new RegExp(`${plan.source}.*add --yes to confirm\n$`));
  expect((await groups('reset', 'careful', '--to-offset', '4', '--dry-run')).stdout).toMatch(plan);
  expect(await committed('careful')).toEqual([6, 3]);
});

it('restores saved offsets, of its own output or of Kafka', async () => {
  await commit('saved', { 0: 6, 1: 3 });
  const file = join(directory, 'offsets');
  const restore = async (content: string): Promise<readonly number[]> => {
    await groups('reset', 'saved', '--to-beginning', '--yes');
    writeFileSync(file, content);
    expect(await groups('reset', 'saved', '--from-file', file, '--yes')).toMatchObject({ code: 0 });
    return await committed('saved');
  };
  expect(await restore((await groups('describe', 'saved', '--json')).stdout)).toEqual([6, 3]);
  expect(await restore('"orders",1,2\n')).toEqual([0, 2]);
  expect(await restore('other,orders,0,9\nsaved,orders,0,4\n')).toEqual([4, 0]);
});

it('does not mistake a partition of a file or of --topic for a topic of the same name', async () => {
  await run(['topics', 'create', 'twin', 'twin-0', 'lone-0']);
  const file = join(directory, 'twin');
  writeFileSync(file, 'twin,0,0\n');
  for (const args of [
    ['--topic', 'twin:0', '--to-end', '--yes'],
    ['--from-file', file, '--dry-run'],
  ]) {
    const { stdout } = await groups('reset', 'twins', '--json', ...args);
    expect(JSON.parse(stdout).partitions).toMatchObject([{ topic: 'twin', partition: 0 }]);
  }
  const absent = await groups('reset', 'twins', '--topic', 'lone:0', '--to-end', '--yes');
  expect(absent).toMatchObject({ code: 1, stderr: expect.stringContaining('no partition lone-0') });
});

it('names what is wrong', async () => {
  await commit('billing', { 0: 6 });
  const file = join(directory, 'wrong');
  writeFileSync(file, 'orders,0,1\norders,x,1\n');
  const cases: readonly (readonly [args: string, code: number, text: string])[] = [
    ['describe biling', 1, 'cannot describe the group: there is no group "biling"; did you mean billing?'],
    ['delete billing biling', 1, 'nothing was deleted: there is no group "biling"; did you mean billing?'],
    ['reset biling --to-end', 1, 'cannot reset "biling": there is no group "biling"; did you mean billing?'],
    ['reset billing', 2, 'the new position is missing; allowed: one of --to-beginning'],
    ['reset billing --to-end --by 3', 2, '--to-end and --by cannot be combined'],
    ['reset billing --by 3x', 2, "option '--by <CHANGE>' argument '3x' is invalid. Allowed: a number of records"],
    ['reset billing --to-offset 11', 1, 'offset 11 is beyond the end of orders-0; allowed: 0 to 10'],
    [
      'reset billing orders-1 --by 3',
      1,
      'the group has no committed offset in orders-1, so --by has no starting point',
    ],
    ['reset billing orders-7 --to-end', 1, 'there is no partition orders-7; orders has 0 to 1'],
    [
      `reset billing --from-file ${file}`,
      2,
      `the file ${file} has "orders,x,1" in line 2, which has "x" instead of the partition; allowed: `,
    ],
  ];
  for (const [args, code, text] of cases) {
    const ended = await groups(...args.split(' '));
    expect([ended.code, ended.stderr]).toEqual([code, expect.stringContaining(`streambus: ${text}`)]);
  }
  expect(await committed('billing')).toEqual([6]);
});

it('reads --to-datetime without a zone as UTC, as kafka-consumer-groups does', async () => {
  await commit('zoned', { 0: 0 });
  const time = new Date(Date.now() - 5.5 * 3_600_000).toISOString().slice(0, -1);
  const args = ['groups', '--reset-offsets', '--group', 'zoned', '--topic', 'orders:0', '--to-datetime', time];
  const environment = { STREAMBUS_BOOTSTRAP: test.broker.bootstrap, TZ: 'America/Los_Angeles' };
  const { stdout } = await runBinary([...args, '--dry-run', '--json'], { environment });
  expect(JSON.parse(stdout).partitions).toMatchObject([{ to: 5 }]);
});

it('does not take a second --group of a reset for a topic', async () => {
  await commit('first', { 0: 3 });
  const ended = await groups('--reset-offsets', '--group', 'first', '--group', 'orders', '--to-latest', '--execute');
  expect(ended).toMatchObject({ code: 2, stderr: expect.stringContaining('more than one group: first, orders') });
  expect(await committed('first')).toEqual([3]);
});

it('shows finished records, and keeps them on request', async () => {
  await run('topics create stuck');
  await using cluster = connect(test.broker.bootstrap);
  await cluster.sendAll('stuck', Array(10).fill({ value: 'order' }));
  let calls = 0;
  const consumer = cluster.run('stuck', { group: 'stuck' }, ({ offset }) => {
    calls++;
    if (offset === 2) throw new RetryAfter(3_600_000);
  });
  await expect.poll(() => calls, waitOptions).toBe(10);
  await consumer.close();
  expect((await run('groups describe stuck')).stdout).toContain('Finished records are 7 of the lag of stuck-0.');
  expect((await run('groups reset stuck --by 1 --dry-run')).stdout).toMatch(
    /skips 1, reads 7 again\n.*--keep-finished/,
  );
  expect((await run('groups reset stuck --by 1 --keep-finished --yes')).stderr).toMatch(/skips 1, keeps 7 finished\n$/);
  const { stdout: saved } = await run('groups describe stuck --json');
  expect(JSON.parse(saved)).toMatchObject([{ partitions: [{ committedOffset: 3, finished: 7 }] }]);
  const copied = await run('groups reset unstuck --from-file - --from-group stuck --dry-run', saved);
  expect(copied.stdout).toContain('starts there, repeats any later finished records');
});

it.each(['classic', 'share'])('creates a %s group from the saved offsets of another', async (type) => {
  const partitions = [{ topic: 'orders', partition: 0, committedOffset: 4 }];
  const copy = (options: string) =>
    run(`groups reset new-${type} --from-file - ${options}`, JSON.stringify([{ group: 'old', type, partitions }]));
  expect(await copy('--yes')).toMatchObject({ code: 2, stderr: expect.stringContaining('--from-group') });
  expect(await copy('--yes --from-group old')).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('creates the group'),
  });
  const [described] = JSON.parse((await run(`groups describe new-${type} --json`)).stdout);
  expect([described.type, described.partitions[0].committedOffset]).toEqual([type, 4]);
});
