import { useBroker } from '@streambus-testing/broker';
import { beforeAll, expect, it } from 'vitest';

const { run } = useBroker({ config: { autoCreateTopicsEnable: false } });

function letter(offset: number, value: string | null, message: string): string {
  const origin = { topic: 'orders', partition: '0', offset: `${offset}`, group: 'billing', message };
  const headers = Object.entries(origin).map(([name, text]) => ({ key: `__dlq.errors.${name}`, value: text }));
  return `${JSON.stringify({ key: `k${offset}`, value, headers })}\n`;
}

beforeAll(async () => {
  for (const name of ['orders', 'failed']) await run(['topics', 'create', name, '--partitions', '1']);
  const letters = [
    letter(7, '{"total":5}', 'ECONNREFUSED'),
    letter(8, '{"total":500}', 'no card'),
    letter(9, null, 'x'),
  ];
  await run(['produce', 'failed', '--from-json'], letters.join(''));
});

it('lists and replays what a filter selects, and fails if a dead letter stays', async () => {
  const listed = await run(['dead-letters', 'list', 'failed', '--filter', 'value.total > 100', '--json']);
  expect(JSON.parse(listed.stdout)).toMatchObject([
    { offset: 1, source: { topic: 'orders', offset: 8 }, group: 'billing', message: 'no card', value: '{"total":500}' },
  ]);
  expect((await run(['dead-letters', 'list', 'failed', '--limit', '1'])).stderr).toContain('1 of 3 dead letters');

  const replay = ['dead-letters', 'replay', 'failed', '--source', 'orders'];
  expect(await run([...replay, '--filter', 'ECONNREFUSED'])).toEqual({
    code: 0,
    stdout: 'replayed 1 dead letter to orders\n',
    stderr: '',
  });
  const rest = await run(replay);
  expect(rest).toMatchObject({ code: 1, stdout: 'replayed 1 dead letter to orders\n' });
  expect(rest.stderr).toContain('0-2: it has no value, and orders no longer has the record that failed');
  const consumed = await run(['consume', 'orders', '--from-beginning', '--exit-on-end', '--format', '%k %v [%h]\\n']);
  expect(consumed.stdout).toBe('k7 {"total":5} []\nk8 {"total":500} []\n');
  expect((await run(['dead-letters', 'list', 'failed'])).stdout).toMatch(/^POSITION.*\n0-2 .*orders-0@9.*\n$/);
});

it('names a topic that does not exist', async () => {
  const { code, stderr } = await run(['dead-letters', 'replay', 'failed', '--source', 'order']);
  expect([code, stderr]).toEqual([1, expect.stringMatching(/order\b.*orders/)]);
});
