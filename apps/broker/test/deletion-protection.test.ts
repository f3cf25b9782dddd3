import { apis, errorCode } from '@streambus/kafka';
import { useBroker } from '@streambus-testing/broker';
import { expect, it } from 'vitest';

const fixture = useBroker();
const { run } = fixture;
const failure = (text: string) => ({ code: 1, stderr: expect.stringContaining(text) });

it('refuses to delete a protected topic in every version, also after AlterConfigs, until the advice is followed', async () => {
  const { client } = fixture;
  await run('topics create orders --config streambus.deletion.protection=true');
  const resources = [{ resourceType: 2, resourceName: 'orders', configs: [{ name: 'retention.ms', value: '-1' }] }];
  expect((await client.call(apis.alterConfigs, 1, { resources, validateOnly: false })).responses).toMatchObject([
    { errorCode: 0 },
  ]);
  for (const version of [1, 5, 6]) {
    const request = { topicNames: ['orders'], topics: [{ name: 'orders' }], timeoutMs: 30_000 };
    const { responses } = await client.call(apis.deleteTopics, version, request);
    expect(responses).toMatchObject([{ errorCode: errorCode('POLICY_VIOLATION') }]);
  }
  const [, advice = ''] = /run "streambus (.*)"/.exec((await run('topics delete orders')).stderr) ?? [];
  await run(advice);
  expect(await run('topics delete orders')).toEqual({ code: 0, stdout: 'deleted orders\n', stderr: '' });
});

it('deletes nothing if one name is protected, or for `queues delete` is not a queue', async () => {
  await run('queues create mails --config streambus.deletion.protection=true');
  await run('queues create hooks');
  await run('topics create plain');
  expect(await run('queues delete hooks mails')).toMatchObject(failure('mails is protected'));
  expect(await run('queues delete hooks plain')).toMatchObject(failure('plain: not a queue'));
  expect(await run('queues delete hooks')).toEqual({ code: 0, stdout: 'deleted hooks\n', stderr: '' });
});

it('suggests the full name of the setting, and shows that a queue is protected', async () => {
  const suggested = failure('did you mean streambus.deletion.protection?');
  expect(await run('queues create bills --config deletion.protection=true')).toMatchObject(suggested);
  await run('queues create bills');
  expect(await run('topics alter bills --config deletion.protection=true')).toMatchObject(suggested);
  expect((await run('queues describe bills')).stdout).not.toContain('protected');
  await run('topics alter bills --config streambus.deletion.protection=true');
  expect((await run('queues describe bills')).stdout).toContain('protected from deletion');
});
