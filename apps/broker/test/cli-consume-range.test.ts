import { connect } from '@streambus/client';
import { useBroker } from '@streambus-testing/broker';
import { beforeAll, expect, it } from 'vitest';

const test = useBroker();
const { run } = test;

const startMs = Date.now() - 3_600_000;
const saying = (code: number, text: string) => ({ code, stderr: expect.stringContaining(text) });

beforeAll(async () => {
  await run('topics create ten --partitions 2');
  const records = Array.from({ length: 10 }, (_, n) => ({ partition: n % 2, timestamp: startMs + n, value: `${n}` }));
  await run('produce ten --from-json', records.map((record) => `${JSON.stringify(record)}\n`).join(''));
});

it.each([
  ['--until-offset 2', '0123'],
  ['--until-offset 0', ''],
  ['--until-offset 5', '0123456789'],
  ['--partition 1 --offset 1 --until-offset 3', '35'],
  [`--until ${startMs + 5}`, '01234'],
  [`--since ${startMs + 3} --until ${startMs + 9}`, '345678'],
  ['--last 2 --until-offset 4', '67'],
  ['--until 1s', '0123456789'],
  ['--offset -2 -e', '6789'],
  ['-p 1 -o beginning -c 2', '13'],
])('consume %s prints %j and exits', async (options, values) => {
  const { code, stdout, stderr } = await run(`consume ten ${options}`);
  expect([code, stdout.split('\n').sort().join(''), stderr]).toEqual([0, values, '']);
});

it.each([
  ['--until-offset 6', 1, '--until-offset is 6, and the next record of ten gets offset 5'],
  ['--until-offset -1', 2, 'Allowed: an integer from 0'],
  ['--until 2999-01-01', 2, 'Allowed: a time in the past'],
  ['--since 1h --until 2h', 2, '--until is before the start'],
  ['--until 1h --until-offset 1', 2, 'cannot be combined'],
  ['--until 1h --group g', 2, '--group and --until cannot be combined'],
  ['--exit-on-end', 0, 'add --from-beginning'],
  ['--exit-on-end --strict', 2, 'add --from-beginning'],
])('consume %s exits with %i and says why it prints nothing', async (options, code, message) => {
  expect(await run(`consume ten ${options}`)).toMatchObject({ ...saying(code, message), stdout: '' });
});

it('says that an open transaction hides acknowledged records', async () => {
  await run('produce held', 'before\n');
  await using cluster = connect(test.broker.bootstrap);
  await cluster.transaction('holder', async (transaction) => {
    await transaction.send('held', { value: 'open' });
    await run('produce held', 'behind\n');
    const consume = (options: string) => run(`consume held --from-beginning ${options}`);
    const warned = { ...saying(0, 'held-0 at offset 1 of 3'), stdout: 'before\n' };
    expect(await consume('--exit-on-end')).toMatchObject(warned);
    expect(await consume('--until 0s')).toMatchObject(warned);
    expect(await consume('--exit-on-end --strict')).toMatchObject({ ...saying(1, 'open transaction'), stdout: '' });
    expect(await consume('--until-offset 1')).toEqual({ code: 0, stdout: 'before\n', stderr: '' });
  });
});
