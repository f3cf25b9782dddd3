import { connect } from '@streambus/client';
import { type Ended, runCommand } from '@streambus-testing/broker';
import { type RunningBroker, startBroker } from 'streambus';
import { afterAll, beforeAll, expect, it } from 'vitest';

let broker: RunningBroker;

beforeAll(async () => {
  broker = await startBroker();
  expect(await run('topics', 'create', 'jobs')).toMatchObject({ code: 0 });
});

afterAll(() => broker?.close());

function run(...args: readonly string[]): Promise<Ended> {
  return runCommand(args, { environment: { STREAMBUS_BOOTSTRAP: broker.bootstrap }, input: '' });
}

it('creates, lists, pauses, runs and deletes schedules', async () => {
  const report = ['report', '--topic', 'jobs', '--cron', '0 7 * * 1-5', '--time-zone', 'Europe/Berlin'];
  const preview = await run('schedules', 'create', ...report, '--dry-run');
  expect(preview.stdout.trim().split('\n')).toHaveLength(10);
  expect(preview.stdout).toMatch(/^(\d{4}-\d\d-\d\d (Mon|Tue|Wed|Thu|Fri) 07:00 GMT\+[12]\n){10}$/);
  expect(await run('schedules', 'list')).toMatchObject({ stdout: 'there are no schedules\n' });
  const created = await run('schedules', 'create', ...report, '--value', '{"job":"report"}', '--key', 'a');
  expect(created).toMatchObject({ code: 0, stdout: expect.stringMatching(/^created schedule report; next time: 2/) });
  expect(await run('schedules', 'pause', 'report')).toMatchObject({ stdout: 'paused schedule report\n' });
  expect((await run('schedules', 'list')).stdout).toMatch(/report +jobs +0 7 \* \* 1-5 +Europe\/Berlin +paused\n$/);
  expect(await run('schedules', 'run', 'report')).toMatchObject({ stdout: 'sent the record of schedule report\n' });
  const consumed = await run('consume', 'jobs', '--from-beginning', '--max-messages', '1', '--json');
  expect(JSON.parse(consumed.stdout)).toMatchObject({
    key: 'a',
    value: '{"job":"report"}',
    headers: [{ key: 'streambus.schedule', value: 'report' }, { key: 'streambus.deliver-at' }],
  });
  expect(await run('schedules', 'delete', 'report')).toMatchObject({ stdout: 'deleted schedule report\n' });
});

it('lists delayed records, and delivers or deletes them', async () => {
  await run('topics', 'create', 'mails', '--config', 'streambus.delay.enable=true');
  expect(await run('delayed', 'list', 'mails')).toMatchObject({ stdout: 'there are no delayed records\n' });
  const connection = connect(broker.bootstrap);
  const headers = { 'streambus.delay-ms': '3600000' };
  for (const value of ['one', 'two']) await connection.send('mails', { key: 'ann', value, headers });
  await connection.close();
  const listed = JSON.parse((await run('delayed', 'list', 'mails', '--json')).stdout);
  expect(listed).toMatchObject([
    { key: 'ann', value: 'one' },
    { key: 'ann', value: 'two' },
  ]);
  const [{ id: first }, { id: second }] = listed;
  expect(await run('delayed', 'delete', 'mails', first)).toMatchObject({ stdout: `deleted record ${first}\n` });
  expect(await run('delayed', 'deliver', 'mails', second)).toMatchObject({ stdout: `delivered record ${second}\n` });
  const consumed = await run('consume', 'mails', '--from-beginning', '--max-messages', '1', '--json');
  expect(JSON.parse(consumed.stdout)).toMatchObject({ value: 'two' });
  const again = await run('delayed', 'deliver', 'mails', second);
  expect(again).toMatchObject({ code: 1, stderr: expect.stringContaining('no record with this id is waiting') });
});

it.each([
  [['create', 'x', '--topic', 'jobs', '--cron', '0 0 30 2 *'], 'never matches'],
  [['create', 'x', '--topic', 'nowhere', '--cron', '@daily'], 'there is no topic nowhere'],
  [['create', 'x', '--topic', 'jobs', '--cron', '@daily', '--partition', '7'], 'jobs has partitions 0 to 0'],
  [['create', 'x', '--topic', '__streambus_delays', '--cron', '@daily', '--key', 'a'], 'is an internal topic'],
  [['delete', 'x'], 'cannot delete the schedule x: there is no schedule x'],
])('refuses %j with the reason', async (args, reason) => {
  expect(await run('schedules', ...args)).toMatchObject({ code: 1, stderr: expect.stringContaining(reason) });
});

it.each([
  ['keyed', 'cleanup.policy=compact', 'the record has no key; keyed is compacted'],
  ['small', 'max.message.bytes=500', 'max.message.bytes of small allows 500'],
  ['checked', 'confluent.value.schema.validation=true', 'the value does not begin with the id of a schema'],
])('refuses a record that a producer could not send to the topic %s', async (topic, setting, reason) => {
  await run('topics', 'create', topic, '--config', setting);
  const refused = await run(
    'schedules',
    'create',
    'x',
    '--topic',
    topic,
    '--cron',
    '@daily',
    '--value',
    'a'.repeat(400),
  );
  expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining(reason) });
});

it('delivers the largest record that it takes for a topic', async () => {
  await run('topics', 'create', 'tight', '--config', 'max.message.bytes=500');
  const create = (bytes: number): Promise<Ended> =>
    run('schedules', 'create', 'full', '--topic', 'tight', '--cron', '@yearly', '--value', 'a'.repeat(bytes));
  expect([(await create(347)).code, (await create(346)).code]).toEqual([1, 0]);
  await run('schedules', 'run', 'full');
  expect((await run('consume', 'tight', '--from-beginning', '--max-messages', '1')).stdout).toHaveLength(347);
});
