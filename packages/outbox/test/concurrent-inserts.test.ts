import pg from 'pg';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createOutbox, fromDrizzle, type Queryable } from '../src/index.ts';

function spyOnWarnings(): unknown[][] {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  return warn.mock.calls;
}

/** Makes three concurrent calls on a connection that throws `error` while it has a query. */
async function sendConcurrently(serializeInserts: boolean | undefined, error: Error): Promise<unknown[]> {
  let isBusy = false;
  const connection: Queryable = {
    async query() {
      if (isBusy) throw error;
      isBusy = true;
      await Promise.resolve();
      isBusy = false;
      return { rows: [{ txid: '1' }] };
    },
  };
  const outbox = createOutbox({ serializeInserts });
  const calls = await Promise.allSettled(['a', 'b', 'c'].map((value) => outbox.send(connection, 'orders', { value })));
  return calls.flatMap((call) => (call.status === 'rejected' ? [call.reason] : []));
}

it("gives a client of pg the application's queries one at a time while they wait behind a row", async () => {
  const seen: string[] = [];
  let running = 0;
  const client = {
    connectionParameters: {},
    async query(text: string) {
      seen.push(`${text.split(' ')[0]} ${++running}`);
      await Promise.resolve();
      running--;
    },
  };
  const send = () => createOutbox().send(client, 'orders', { value: 'a' });
  await Promise.all([send(), client.query('select'), send(), client.query('commit'), client.query('begin')]);
  expect(seen).toEqual(['insert 1', 'select 1', 'insert 1', 'commit 1', 'begin 1']);
});

it("uses the client or pool of pg below Drizzle, and refuses another driver's", () => {
  const drizzleOn = (client: object) => ({ _: { session: { client } } });
  for (const client of [new pg.Client(), new pg.Pool()]) expect(fromDrizzle(drizzleOn(client))).toBe(client);
  expect(() => fromDrizzle(drizzleOn({ query() {} }))).toThrow('drizzle-orm/node-postgres');
});

// One test, because the warning is emitted once per process.
it('names serializeInserts only if it is unset and a concurrent insert fails without an SQLSTATE', async () => {
  const warnings = spyOnWarnings();
  const busy = Object.assign(new Error('busy'), { code: 'EBUSY' });
  const missingTable = Object.assign(new Error('no table'), { code: '42P01' });
  expect(await sendConcurrently(true, busy)).toEqual([]);
  expect(await sendConcurrently(false, busy)).toEqual([busy, busy]);
  expect(await sendConcurrently(undefined, missingTable)).toHaveLength(2);
  expect(await sendConcurrently(undefined, new Error('failed', { cause: missingTable }))).toHaveLength(2);
  await expect(createOutbox().send({ query: () => Promise.reject(busy) }, 'orders', { value: 'a' })).rejects.toBe(busy);
  expect(warnings).toEqual([]);

  expect(await sendConcurrently(undefined, busy)).toEqual([busy, busy]);
  expect(warnings).toEqual([
    [expect.stringContaining('serializeInserts'), 'StreamBusWarning', 'SB_OUTBOX_CONCURRENT_INSERT'],
  ]);
});
