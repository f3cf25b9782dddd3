import { connect } from '@streambus/client';
import { apis } from '@streambus/kafka';
import { useBroker } from '@streambus-testing/broker';
import { beforeAll, expect, it } from 'vitest';
import { waitOptions } from './wait-options.ts';

const test = useBroker({ config: { authorizerClassName: 'StandardAuthorizer', allowEveryoneIfNoAclFound: true } });
const { run } = test;

const saying = (code: number, text: string) => ({ code, stderr: expect.stringContaining(text) });

beforeAll(async () => {
  await run('topics create orders refunds --partitions 2');
  for (const topic of ['orders', 'refunds']) await run(['produce', topic], 'a\nb\nc\nd\n');
});

async function committed(group: string): Promise<string> {
  type Progress = { topic: string; partition: number; committedOffset: number | null };
  const [{ partitions }]: [{ partitions: Progress[] }] = JSON.parse(
    (await run(`groups describe ${group} --json`)).stdout,
  );
  const known = partitions.filter(({ committedOffset }) => committedOffset !== null);
  return known.map(({ topic, partition, committedOffset }) => `${topic}-${partition}:${committedOffset}`).join(' ');
}

it('deletes the offsets of a topic or a partition, and keeps the others', async () => {
  await run('groups reset billing orders refunds --to-end --yes');
  expect((await run('groups delete-offsets billing orders --dry-run')).stdout).toContain('would delete offsets in 2');
  const { stdout } = await run('groups delete-offsets billing refunds --json');
  expect(JSON.parse(stdout)).toEqual({
    group: 'billing',
    partitions: [0, 1].map((partition) => ({ topic: 'refunds', partition, committedOffset: 2 })),
  });
  expect(await run('groups --delete-offsets --group billing --topic orders:1')).toMatchObject({ code: 0 });
  expect(await committed('billing')).toBe('orders-0:2');
  expect((await run('groups delete-offsets billing refunds')).stdout).toBe('deleted offsets in 0 partitions\n');
  expect(await run('groups delete-offsets billing')).toMatchObject(saying(2, "'PARTITION'"));
  expect(await run('groups delete-offsets billing ordrs')).toMatchObject(saying(1, 'did you mean orders'));
  expect(await run('groups delete-offsets biling orders')).toMatchObject(saying(1, 'there is no group'));
});

it('deletes them while members read other topics only', async () => {
  await run('groups reset busy orders refunds --to-offset 1 --yes');
  await using cluster = connect(test.broker.bootstrap);
  for await (const _ of cluster.read('orders', { group: 'busy' })) {
    expect(await run('groups delete-offsets busy orders')).toMatchObject(saying(1, 'a member subscribes to the topic'));
    expect(await run('groups delete-offsets busy refunds')).toMatchObject({ code: 0 });
    break;
  }
  expect(await committed('busy')).toMatch(/^orders-0:\d orders-1:\d$/);
});

it('deletes the offsets of a share group by whole topics only', async () => {
  const partitions = [0, 1].map((partitionIndex) => ({ partitionIndex, startOffset: 1 }));
  const request = { groupId: 'shared', topics: ['orders', 'refunds'].map((topicName) => ({ topicName, partitions })) };
  const create = async (): Promise<unknown> => {
    await test.client.call(apis.findCoordinator, 2, { key: 'shared', keyType: 0 });
    const { responses } = await test.client.call(apis.alterShareGroupOffsets, 0, request);
    return responses.flatMap((topic) => topic.partitions.map(({ errorCode }) => errorCode));
  };
  await expect.poll(create, waitOptions).toEqual([0, 0, 0, 0]);
  expect(await run('groups delete-offsets shared refunds-0')).toMatchObject(saying(2, 'offset of refunds-1 too'));
  expect(await run('groups delete-offsets shared refunds')).toMatchObject({ code: 0 });
  expect(await committed('shared')).toBe('orders-0:1 orders-1:1');
});

async function saveAndSkip(group: string): Promise<string> {
  await run(`groups reset ${group} orders-0 --to-offset 1 --yes`);
  const { stdout } = await run(`groups describe ${group} --json`);
  await run(`groups reset ${group} --to-end --yes`);
  return stdout;
}

it('restores saved offsets only in the named partitions, and shows what it deletes', async () => {
  const saved = await saveAndSkip('named');
  const restore = (options: string) => run(`groups reset named --from-file - ${options}`, saved);
  expect(JSON.parse((await restore('--dry-run --json')).stdout).deleted).toEqual([
    { topic: 'orders', partition: 1, from: 2 },
  ]);
  await restore('orders-0 --yes');
  expect(await committed('named')).toBe('orders-0:1 orders-1:2');
  expect(await restore('orders-1 --yes')).toMatchObject({ code: 0, stdout: 'reset in 1 partition\n' });
  expect(await committed('named')).toBe('orders-0:1');
});

it('restores what it can for a user who may not delete offsets, and says so', async () => {
  const saved = await saveAndSkip('guarded');
  await run('acls add ANONYMOUS --allow read,describe,describeConfigs --group guarded');
  const restore = (options: string) => run(`groups reset guarded --from-file - ${options}`, saved);
  expect(await restore('--yes')).toMatchObject(
    saying(0, 'keeps its present offsets in orders-1: the user has no Delete'),
  );
  expect(await committed('guarded')).toBe('orders-0:1 orders-1:2');
  expect(await restore('--yes --strict')).toMatchObject({ code: 1 });
});

it('says that the records at a saved offset are gone', async () => {
  await run('produce short', 'a\nb\n');
  await run('groups reset late short --to-end --yes');
  await run('records delete short --before-offset 1 --yes');
  const restore = (options: string) => run(`groups reset late --from-file - ${options}`, 'short,0,0\n');
  expect(await restore('--yes --strict')).toMatchObject(saying(1, 'saved offsets of short-0 are deleted'));
  expect(await committed('late')).toBe('short-0:2');
  expect(await restore('--yes')).toMatchObject(saying(0, 'saved offsets of short-0 are deleted'));
});
