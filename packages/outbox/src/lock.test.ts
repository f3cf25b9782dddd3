import { createManualClock, createSeededRandom } from '@streambus/runtime/testing';
import { expect, it, vi } from 'vitest';
import { readOutboxOptions } from './options.ts';
import { OutboxRelay } from './relay.ts';
import { toRow } from './rows.ts';
import { OutboxTable } from './table.ts';

/** Runs a relay behind a pooler on two rows, one in each batch. @param between - what another relay does after the first */
async function relayBehindPooler(between: 'nothing' | 'takes the lock' | 'sends the rest') {
  const clock = createManualClock();
  const statements: string[] = [];
  const unread = ['1', '2'].map((id) => ({ ...toRow(id, 't', { value: id }), position: id, tableOid: '5' }));
  function respond(text: string): unknown[] {
    const happened = statements.includes('commit') ? between : 'nothing';
    statements.push(text);
    if (text.includes('advisory')) return happened === 'takes the lock' ? [] : [{ oid: '5' }];
    if (text.includes('having count')) return happened === 'sends the rest' ? [] : [{}];
    return text.startsWith('select position') ? unread.splice(0, 1) : [];
  }
  const connection = { processID: 1, query: async (text: string) => ({ rows: respond(text) }), on() {}, release() {} };
  const [send, onError] = [vi.fn(), vi.fn()];
  const options = {
    pool: { connect: async () => connection },
    cluster: { send, queue: vi.fn() },
    maxBatchRows: 1,
    onError,
  };
  const relay = new OutboxRelay(
    new OutboxTable(readOutboxOptions({ channel: 'c' })),
    options,
    clock,
    createSeededRandom(1),
  );
  await clock.advance(500);
  expect(onError).not.toHaveBeenCalled();
  return { sql: statements.join('\n'), sent: send.mock.calls.length, state: relay.state };
}

it('has a lease, and no session state, behind a pooler', async () => {
  const { sql, sent } = await relayBehindPooler('nothing');
  expect(sent).toBe(2);
  expect(sql).toContain('set local idle_in_transaction_session_timeout = 60000');
  expect(sql).not.toMatch(/\bset (?!local)|set_config|advisory_lock|listen/);
});

it.each([
  ['takes the lock', 'standby'],
  ['sends the rest', 'active'],
] as const)('drops the rows that it has read ahead if another relay %s', async (between, state) => {
  expect(await relayBehindPooler(between)).toMatchObject({ sent: 1, state });
});
