import { useBroker } from '@streambus-testing/broker';
import { beforeAll, expect, it } from 'vitest';

const test = useBroker({ config: { autoCreateTopicsEnable: false } });
const { run } = test;

function letter(offset: number, value: string | null, message: string): string {
  const origin = { topic: 'orders', partition: '0', offset: `${offset}`, group: 'billing', message };
  const headers = Object.entries(origin).map(([name, text]) => ({ key: `__dlq.errors.${name}`, value: text }));
  return `${JSON.stringify({ key: value && `k${offset}`, value, headers })}\n`;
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

it('refuses an operator of another language with --strict', async () => {
  const args = ['dead-letters', 'list', 'failed', '--filter', 'value.total gt 100'];
  expect(await run(args)).toMatchObject({ code: 0, stderr: expect.stringContaining('[SB_AMBIGUOUS_FILTER]') });
  expect(await run([...args, '--strict'])).toMatchObject({ code: 2 });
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

it('filters records with a schema by their fields, and selects none that it cannot decode', async () => {
  const schema = JSON.stringify({ type: 'record', name: 'Order', fields: [{ name: 'total', type: 'int' }] });
  const registered = await fetch(`${test.broker.registryUrl}/subjects/orders-value/versions`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ schema }),
  });
  const { id } = (await registered.json()) as { id: number };
  // The magic byte, the schema's id, and a small number in zigzag encoding.
  const avro = (schemaId: number, total: number): string => String.fromCharCode(0, 0, 0, 0, schemaId, 2 * total);
  await run(['topics', 'create', 'typed', '--partitions', '1']);
  const values = [avro(id, 5), avro(id, 50), avro(99, 50)];
  await run(['produce', 'typed', '--from-json'], values.map((value, offset) => letter(offset, value, 'x')).join(''));
  const { stdout, stderr } = await run(['dead-letters', 'list', 'typed', '--filter', 'value.total != 50', '--json']);
  expect(JSON.parse(stdout)).toMatchObject([{ offset: 0 }]);
  expect(stderr).toContain('the value at offset 2');
  const decoded = await run(['dead-letters', 'list', 'typed', '--decode', '--json', '--limit', '1']);
  expect(JSON.parse(decoded.stdout)).toMatchObject([{ value: '{"total":5}' }]);
  const misspelled = await run(['dead-letters', 'list', 'typed', '--source', 'order']);
  expect(misspelled.stdout).toBe('no dead letter is selected; typed has 3 of orders\n');
});

it('dismisses what is selected, and everything only with --all', async () => {
  await run(['topics', 'create', 'stale', '--partitions', '1']);
  await run(['produce', 'stale', '--from-json'], [0, 1, 2].map((offset) => letter(offset, 'v', 'x')).join(''));
  const dismiss = (...args: string[]) => run(['dead-letters', 'dismiss', 'stale', ...args]);
  for (const args of [[], ['--filter', ''], ['--filter', 'value.total gt 100'], ['--all', '--group', 'billing']])
    expect(await dismiss(...args)).toMatchObject({ code: 2 });
  expect((await dismiss('--filter', 'partition = 0 and offset = 1')).stdout).toBe('dismissed 1 dead letter\n');
  expect((await run(['dead-letters', 'list', 'stale', '--include-dismissed'])).stdout).toContain('0-1 (dismissed)');
  expect(JSON.parse((await dismiss('--all', '--json')).stdout)).toEqual({ dismissed: 2 });
  const replayed = await run(['dead-letters', 'replay', 'stale', '--source', 'orders']);
  expect(replayed.stdout).toBe('no dead letter is selected; stale has 3 dismissed (--include-dismissed)\n');
});

it('names a topic that does not exist', async () => {
  const { code, stderr } = await run(['dead-letters', 'replay', 'failed', '--source', 'order']);
  expect([code, stderr]).toEqual([1, expect.stringMatching(/order\b.*orders/)]);
});
