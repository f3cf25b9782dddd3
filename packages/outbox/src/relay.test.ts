import { ClientError, type ClientErrorCode } from '@streambus/client';
import { delay } from '@streambus/runtime';
import { createManualClock, createSeededRandom } from '@streambus/runtime/testing';
import { expect, it, vi } from 'vitest';
import type { Database } from './database.ts';
import { OutboxRelay } from './relay.ts';
import { type Row, toRow } from './rows.ts';
import type { OutboxTable } from './table.ts';

const clientTimeoutMs = 30_000;
const minute = 60_000;

/** A table in memory, in virtual time. Each topic has two rows, which by default fill a batch. */
function createWorld(topics: readonly string[]) {
  const clock = createManualClock();
  const queryTimesMs: number[] = [];
  let rows: Row[] = topics
    .flatMap((topic) => [topic, topic])
    .map((topic, index) => ({ ...toRow(String(index), topic, { value: 'x' }), position: String(index) }));
  let holder: { readonly ended: AbortSignal } | undefined;
  const table = {
    async tryLock(session: { readonly ended: AbortSignal }) {
      if (holder?.ended.aborted === false) return undefined;
      holder = session;
      return 'oid';
    },
    listen: async () => {},
    retryUnknownOptions: async () => {},
    async read(
      _session: Database,
      maxRows: number,
      _maxBytes: number,
      skipped: readonly string[],
      inFlight: readonly Row[] = [],
    ) {
      const found = rows
        .filter(({ id, topic }) => !skipped.includes(topic) && inFlight.every((row) => row.id !== id))
        .slice(0, maxRows);
      return found.map((row) => ({ ...row, tableOid: 'oid' }));
    },
    hasRowAfter: async (_session: Database, position: string) =>
      rows.some((row) => Number(row.position) > Number(position)),
    async delete(_session: Database, deleted: readonly Row[]) {
      rows = rows.filter((row) => !deleted.some(({ id }) => id === row.id));
    },
  } as unknown as OutboxTable;
  const query = async () => {
    queryTimesMs.push(clock.monotonicMs());
    return { rows: [{ pid: '7' }] };
  };
  const pool = { connect: async () => ({ processID: 7, query, on() {}, release() {} }) };
  return {
    clock,
    table,
    pool,
    queryTimesMs,
    insert: (topic: string, position: string) => rows.push({ ...toRow(position, topic, { value: 'x' }), position }),
    pendingTopics: () => [...new Set(rows.map(({ topic }) => topic))],
    /** Sending to a topic with an error fails after the client's timeout. */
    startRelay(errorOf: (topic: string) => ClientErrorCode | undefined, maxBatchRows = 2): OutboxRelay {
      async function send(topic: string): Promise<void> {
        const code = errorOf(topic);
        await delay(clock, code === undefined ? 1 : clientTimeoutMs);
        if (code !== undefined) throw new ClientError(code, 'no response');
      }
      const options = { pool, cluster: { send, queue: vi.fn() }, maxBatchRows, pollIntervalMs: 1000, onError() {} };
      return new OutboxRelay(table, options, clock, createSeededRandom(1));
    },
  };
}

it.each(['CLIENT_TIMEOUT', 'CLIENT_TOPIC_MISSING', 'CLIENT_TLS'] as const)(
  'sends the rows behind those of several topics that fail with %s',
  async (code) => {
    const { clock, startRelay, pendingTopics } = createWorld(['a', 'b', 'c', 'healthy']);
    const failing = new Set(['a', 'b', 'c']);
    startRelay((topic) => (failing.has(topic) ? code : undefined));
    await clock.advance(10 * minute);
    expect(pendingTopics()).toEqual(['a', 'b', 'c']);
    failing.delete('c');
    await clock.advance(3 * minute);
    expect(pendingTopics()).toEqual(['a', 'b']);
    failing.clear();
    await clock.advance(minute);
    expect(pendingTopics()).toEqual([]);
  },
);

it('retries failing topics together if their rows fit into one batch', async () => {
  const failing = new Set('abcdefghij');
  const { clock, startRelay, pendingTopics } = createWorld([...failing]);
  startRelay((topic) => (failing.has(topic) ? 'CLIENT_TOPIC_MISSING' : undefined), 100);
  for (const topic of 'jca') {
    failing.delete(topic);
    await clock.advance(2 * minute);
    expect(pendingTopics()).toEqual([...failing]);
  }
});

it('leaves the lock to a standby when its records time out', async () => {
  const { clock, startRelay, pendingTopics } = createWorld(['orders']);
  const isolated = startRelay(() => 'CLIENT_TIMEOUT');
  await clock.advance(500);
  const standby = startRelay(() => undefined);
  await clock.advance(1000);
  expect([isolated.state, standby.state]).toEqual(['active', 'standby']);
  await clock.advance(5 * minute);
  expect([isolated.state, standby.state, pendingTopics()]).toEqual(['standby', 'active', []]);
});

it('reads seldom while reads are slow, but finds a new row at the next poll', async () => {
  const { clock, table, startRelay, pendingTopics, insert } = createWorld(['orders']);
  const read = table.read.bind(table);
  let reads = 0;
  table.read = async (...args) => {
    reads++;
    await delay(clock, 250);
    return await read(...args);
  };
  startRelay(() => undefined);
  await clock.advance(10_000);
  reads = 0;
  await clock.advance(10 * 5250);
  expect(reads).toBe(10);
  for (const position of ['7', '8', '9']) {
    insert('new', position);
    await clock.advance(1300);
    expect(pendingTopics()).toEqual([]);
    await clock.advance(1000);
  }
  insert('late', '3');
  await clock.advance(5300);
  expect(pendingTopics()).toEqual([]);
});

it('renews its lease during a long batch', async () => {
  const { clock, startRelay, queryTimesMs } = createWorld(['orders']);
  startRelay(() => 'CLIENT_TIMEOUT');
  await clock.advance(clientTimeoutMs - 1);
  expect(queryTimesMs.at(-1)).toBe(Number(queryTimesMs[0]) + 15_000);
});

it('sends no further row after a freeze that outlasts its lease', async () => {
  const { clock, table, pool } = createWorld(['orders']);
  const read = table.read.bind(table);
  table.read = async (...args) => (await read(...args)).map((row) => ({ ...row, key: 'AA==' }));
  let frozenMs = 0;
  const send = vi.fn(async () => {
    frozenMs = minute;
  });
  // The acknowledgement arrives before any timer has fired, and the server no longer responds.
  table.delete = async (_session, rows) => (rows.length === 0 ? undefined : new Promise(() => {}));
  const frozenClock = Object.assign(Object.create(clock), {
    monotonicMs: () => clock.monotonicMs() + frozenMs,
    setTimer: clock.setTimer.bind(clock),
  });
  new OutboxRelay(table, { pool, cluster: { send, queue: vi.fn() } }, frozenClock, createSeededRandom(1));
  await clock.advance(1);
  expect(send).toHaveBeenCalledTimes(1);
});

it.each([
  ['gives way to a later row', 'healthy', 700, 'later'],
  ['continues while its batch waits for another topic', 'unavailable', 5100, '49'],
])('has a key whose rows take a round trip each, which %s', async (_title, other, elapsedMs, expected) => {
  const { clock, table, pool, insert } = createWorld([...Array(25).fill('slow'), other]);
  const read = table.read.bind(table);
  table.read = async (...args) => (await read(...args)).map((row) => ({ ...row, key: 'AA==' }));
  const sent: string[] = [];
  async function send(topic: string): Promise<void> {
    await delay(clock, topic === 'unavailable' ? clientTimeoutMs : 100);
    sent.push(topic === 'slow' ? String(sent.length) : topic);
  }
  new OutboxRelay(table, { pool, cluster: { send, queue: vi.fn() } }, clock, createSeededRandom(1));
  await clock.advance(1);
  insert('later', '99');
  await clock.advance(elapsedMs);
  expect(sent).toContain(expected);
});
