import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { connect } from '@streambus/client';
import { useCluster } from '@streambus-testing/broker';
import { describe, expect, it, vi } from 'vitest';
import { makeDirectory } from './cli-process.ts';
import { waitOptions } from './wait-options.ts';

const { broker, run } = useCluster(3);

async function reassign(...args: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await run(['cluster', 'reassign', ...args]);
  expect(code, stderr).toBe(0);
  return stdout;
}

async function replicasOf(topic: string): Promise<readonly (readonly number[])[]> {
  const { stdout } = await run(['topics', 'describe', topic, '--json']);
  const [description] = JSON.parse(stdout) as { partitions: { replicas: number[] }[] }[];
  return description?.partitions.map(({ replicas }) => replicas) ?? [];
}

describe('cluster reassign', () => {
  it('moves everything off a broker, with its records, and spreads it again', async () => {
    await run(['topics', 'create', 'orders', '--partitions', '6', '--replicas', '2']);
    await run(['produce', 'orders'], 'one\ntwo\nthree\n');
    const before = await replicasOf('orders');
    const plan = await reassign('--off', '3', '--dry-run');
    expect(plan).toMatch(/^TOPIC +PARTITION +FROM +TO\norders +\d +\d,\d +\d,\d\n/);
    expect(plan).toContain('4 partitions would change, 4 copies would be made\n');
    expect(await replicasOf('orders')).toEqual(before);
    expect(await reassign('--off', '3', '--wait', '--throttle', '50000000')).toBe('all reassignments are complete\n');
    expect((await replicasOf('orders')).flat()).not.toContain(3);
    const { stdout } = await run(['consume', 'orders', '--from-beginning', '--exit-on-end']);
    expect(stdout.trimEnd().split('\n').sort()).toEqual(['one', 'three', 'two']);
    expect(JSON.parse(await reassign('--spread', '--wait', '--json', '--throttle', 'none'))).toEqual({ moving: 0 });
    const after = (await replicasOf('orders')).flat();
    for (const id of [1, 2, 3]) expect(after.filter((each) => each === id)).toHaveLength(4);
    expect(await reassign('--spread')).toBe('no partition needs to move\n');
  });

  it('gives a topic more replicas, and fewer', async () => {
    await run(['topics', 'create', 'growing', '--partitions', '3', '--replicas', '1']);
    expect(await reassign('--replicas', '3', '--topic', 'growing', '--wait')).toBe('all reassignments are complete\n');
    for (const replicas of await replicasOf('growing')) expect(replicas.toSorted()).toEqual([1, 2, 3]);
    await reassign('--replicas', '2', '--topic', 'growing', '--wait');
    for (const replicas of await replicasOf('growing')) expect(replicas).toHaveLength(2);
    const refused = await run(['cluster', 'reassign', '--replicas', '4', '--topic', 'growing']);
    expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining('there are 3 brokers for them') });
  });

  it('takes a plan in the form in which it prints one, shows what is on its way, and gives it up', async () => {
    using directory = makeDirectory();
    await run(['topics', 'create', 'parcels', '--partitions', '1', '--replicas', '1']);
    const [[from = 0] = []] = await replicasOf('parcels');
    const to = (from % 3) + 1;
    const path = join(directory.path, 'plan.json');
    const plan = { version: 1, partitions: [{ topic: 'parcels', partition: 0, replicas: [to] }] };
    await writeFile(path, JSON.stringify(plan));
    expect(JSON.parse(await reassign('--plan', path, '--dry-run', '--json'))).toEqual(plan);
    // No replica arrives where nothing may be taken.
    await run(['produce', 'parcels'], 'one\n');
    expect(await reassign('--plan', path, '--throttle', '0')).toBe('1 partition moving\n');
    const moving = [{ topic: 'parcels', partition: 0, replicas: [to], adding: [to], removing: [from] }];
    expect(JSON.parse(await reassign('--json'))).toEqual(moving);
    expect(JSON.parse(await reassign('--cancel', '--dry-run', '--json'))).toEqual(moving);
    expect(await reassign('--cancel', '--throttle', 'none')).toBe('cancelled the reassignment of 1 partition\n');
    expect(await reassign()).toBe('no reassignment is in progress\n');
    expect(await replicasOf('parcels')).toEqual([[from]]);
  });

  it('fails after waiting if a reassignment was cancelled, but not if its topic was deleted', async () => {
    await run(['topics', 'create', 'cancelled', 'deleted', '--partitions', '1', '--replicas', '1']);
    for (const topic of ['cancelled', 'deleted']) await run(['produce', topic], 'one\n');
    const wish = ['--replicas', '3', '--topic', 'cancelled,deleted', '--throttle', '0'];
    const waiting = run(['cluster', 'reassign', ...wish, '--wait']);
    await vi.waitUntil(async () => JSON.parse(await reassign('--json')).length === 2, waitOptions);
    await run(['topics', 'delete', 'deleted']);
    await reassign('--cancel', '--throttle', 'none');
    expect(await waiting).toMatchObject({
      code: 1,
      stdout: '',
      stderr: expect.stringMatching(
        /of 1 partition was cancelled or replaced: cancelled-0 is on \d instead of \d,\d,\d\n$/,
      ),
    });
  });

  it('reads a plan as editors save it, and refuses in a dry run what it would refuse for real', async () => {
    using directory = makeDirectory();
    await run(['topics', 'create', 'letters', '--partitions', '2', '--replicas', '1']);
    const path = join(directory.path, 'plan.json');
    const plan = (...replicas: readonly number[][]): string =>
      JSON.stringify({
        version: 1,
        partitions: replicas.map((each, partition) => ({
          topic: 'letters',
          partition,
          replicas: each,
          log_dirs: ['any'],
        })),
      });
    const present = await replicasOf('letters');
    for (const encoding of ['utf8', 'utf16le'] as const) {
      await writeFile(
        path,
        Buffer.from(`\uFEFF${plan(...present.map((each) => [...each])).replaceAll(',', ',\r\n')}`, encoding),
      );
      expect(await reassign('--reassignment-json-file', path, '--execute')).toBe('no partition needs to move\n');
    }
    const refuses = async (content: string, message: string): Promise<void> => {
      await writeFile(path, content);
      for (const dryRun of [['--dry-run'], []]) {
        const { code, stdout, stderr } = await run([
          'cluster',
          'reassign',
          '--plan',
          path,
          '--throttle',
          '1',
          ...dryRun,
        ]);
        expect([code === 0, stdout, stderr]).toEqual([false, '', expect.stringContaining(message)]);
      }
      // The part that would have been possible has not begun either.
      expect(await replicasOf('letters')).toEqual(present);
    };
    const [[first = 0] = []] = present;
    await refuses(plan([(first % 3) + 1], [9]), 'streambus: 1 of 2 partitions were refused: letters-1: ');
    await refuses(plan([(first % 3) + 1], [1, 1]), 'streambus: 1 of 2 partitions were refused: letters-1: ');
    await refuses(plan([1], [1], [1]), 'streambus: there is no partition letters-2; letters has 0 to 1\n');
    await refuses(plan([1]).replace('letters', 'leters'), 'leters-0; did you mean letters?\n');
    await refuses(plan([1], [2]).replace('"partition":1', '"partition":0'), ' has letters-0 twice; allowed: ');
    expect((await run(['cluster', 'settings'])).stdout).toBe('there are no dynamic settings\n');
  });

  it('refuses to remove a misspelled setting, unless it is stored', async () => {
    const settings = (...args: readonly string[]) => run(['cluster', 'settings', ...args]);
    expect(await settings('--unset', 'follower.replication.throttle.rate')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('is not a broker setting'),
    });
    await using cluster = connect(broker(1).bootstrap);
    await cluster.admin.configure({ broker: 'all' }, { 'plugin.setting': 'a' });
    await cluster.admin.configure({ broker: 2 }, { 'plugin.own': 'a' });
    await vi.waitUntil(async () => /plugin.setting.*plugin.own/s.test((await settings()).stdout), waitOptions);
    expect(await settings('--unset', 'plugin.setting')).toMatchObject({ code: 0 });
    expect(await settings('--unset', 'plugin.own', '--broker', '2')).toMatchObject({ code: 0 });
    expect(await settings('--unset', 'log.retention.ms')).toMatchObject({ code: 0 });
  });

  it('says what is wrong in a line', async () => {
    const wrong = async (...args: readonly string[]): Promise<[number | null, string]> => {
      const { code, stderr } = await run(['cluster', 'reassign', ...args]);
      return [code, stderr];
    };
    expect(await wrong('--off', '9')).toEqual([1, 'streambus: unknown broker 9; allowed: 1, 2, 3\n']);
    expect(await wrong('--off', '1', '--spread')).toEqual([
      2,
      'streambus: --off and --spread cannot be combined; allowed: one of them\n',
    ]);
    expect((await wrong('--plan', '/no/such/file'))[0]).toBe(2);
  });
});
