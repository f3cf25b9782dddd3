import {
  defineTable,
  type IndexRange,
  type IndexValue,
  type ListOptions,
  type Row,
  type StoreView,
  type Table,
  type Transaction,
} from '@streambus/raft-node';
import { startTestStores } from '@streambus/raft-node/testing';
import { describe, expect, expectTypeOf, it } from 'vitest';
import * as z from 'zod/mini';
import { startIndexedCluster } from './indexed-cluster.ts';

const users = defineTable({
  name: 'users',
  schema: z.object({ mail: z.string(), age: z.optional(z.number()) }),
  indexes: { mail: (row) => row.mail, age: (row) => row.age },
});
/** The same rows, as another version of the application writes them. */
const plainUsers = defineTable({ name: 'users' });
const tables = [users];
const keys = (rows: readonly Row<unknown>[]): string[] => rows.map(({ key }) => key);
const withMail = (view: StoreView, equals: string): string[] => keys(view.list(users, { index: 'mail', equals }));

const register =
  (key: string, mail: string) =>
  (tx: Transaction): boolean => {
    if (withMail(tx, mail).length > 0) return false;
    tx.set(users, key, { mail });
    return true;
  };

it.each<IndexValue[]>([
  ['', '\0', '\0\0', '\0\x01', 'a', 'a\0', 'ab', '\ud83d', '😀', '\uffff'],
  [-1e300, -2, -0.5, 0, 5e-324, 1, 2 - 2 ** -52, 2, 10, 2 ** 53],
  [false, true],
])('orders, selects and pages values from %j on', async (...values) => {
  const table = defineTable<IndexValue>({ name: 'values', indexes: { value: (row) => row } });
  await using cluster = await startTestStores({ size: 1, storage: 'memory', tables: [table] });
  const rows = values.flatMap((value, at) => [...'\0abcdefghijklmnop'].map((key) => ({ key: key + (9 - at), value })));
  const check = (view: StoreView): void => {
    const inRange = (range: IndexRange) => keys(view.list(table, { index: 'value', range }));
    const where = (test: (value: IndexValue) => boolean) => keys(rows.filter(({ value }) => test(value)));
    for (const bound of values) {
      expect(keys(view.list(table, { index: 'value', equals: bound }))).toEqual(where((value) => value === bound));
      expect(inRange({ from: bound })).toEqual(where((value) => value >= bound));
      expect(inRange({ after: bound })).toEqual(where((value) => value > bound));
      expect(inRange({ before: bound })).toEqual(where((value) => value < bound));
      const prefix = `${bound}`;
      expect(inRange({ prefix })).toEqual(where((value) => typeof value === 'string' && value.startsWith(prefix)));
    }
    for (const reverse of [false, true]) {
      const paged: Row<IndexValue>[] = [];
      for (let page = 0; page < 9; page++)
        paged.push(...view.list(table, { index: 'value', reverse, limit: 23, cursor: paged.at(-1) }));
      expect(paged).toEqual(reverse ? rows.toReversed() : rows);
    }
  };
  const store = cluster.store(1);
  for (const half of [0, 1]) {
    const write = store.transact((tx) => {
      for (const [at, { key, value }] of rows.entries()) if (at % 2 <= half) tx.set(table, key, value);
      if (half === 1) check(tx);
    });
    await cluster.clock.until(write);
  }
  check(store.local);
});

it.each<[string, (row: { key: string; value: { mail: string } }) => typeof row]>([
  ['changed', (row) => Object.assign(row.value, { mail: 'z' }) && row],
  ['replaced', (row) => Object.assign(row, { value: { mail: 'z' } })],
  ['changed in a rebuilt row', ({ key, value }) => ({ key, value: Object.assign(value, { mail: 'z' }) })],
  ['copied', (row) => structuredClone(row)],
])('continues after a cursor whose value was %s', async (_, toCursor) => {
  await using cluster = await startTestStores({ size: 1, storage: 'memory', tables });
  const store = cluster.store(1);
  await cluster.clock.until(Promise.all([...'abcd'].map((key) => store.transact(register(key, key)))));
  const page = { index: 'mail', limit: 2 } as const;
  const cursor = store.local.list(users, page).map(toCursor).at(-1);
  expect(keys(store.local.list(users, { ...page, cursor }))).toEqual(['c', 'd']);
});

it('lets no index function change what other functions and callers see', async () => {
  const lists = defineTable<number[]>({
    name: 'lists',
    indexes: { least: (row) => row.splice(0).sort()[0], first: (row) => row[0] ?? Number.NaN },
  });
  await using cluster = await startTestStores({ size: 1, storage: 'memory', tables: [lists] });
  const store = cluster.store(1);
  for (const first of [3, 4]) {
    const value = [first, 1];
    await cluster.clock.until(store.transact((tx) => tx.set(lists, 'a', value)));
    expect(store.local.list(lists, { index: 'first', equals: first })).toEqual([{ key: 'a', value }]);
    expect(store.local.list(lists, { index: 'least', equals: 1 })).toEqual([{ key: 'a', value }]);
  }
});

it("sees a transaction's own changes, and omits rows without a value", async () => {
  await using cluster = await startTestStores({ size: 1, storage: 'memory', tables });
  const store = cluster.store(1);
  await cluster.clock.until(Promise.all(['a', 'b'].map((key) => store.transact(register(key, key)))));
  const found = (view: StoreView) => [
    ...['a', 'b', 'c'].map((mail) => withMail(view, mail)),
    keys(view.list(users, { index: 'age' })),
  ];
  const seen = store.transact((tx) => {
    const before = found(tx);
    tx.set(users, 'a', { mail: 'c', age: 0 });
    tx.delete(users, 'b');
    return [before, found(tx)];
  });
  const after = [[], [], ['a'], ['a']];
  expect(await cluster.clock.until(seen)).toEqual([[['a'], ['b'], [], []], after]);
  expect(found(store.local)).toEqual(after);
});

describe.each([true, false])('under a leader that checks conditions: %s', (certifies) => {
  it('keeps a value unique among all nodes', async () => {
    await using cluster = await startIndexedCluster({ tables }, certifies);
    for (const mail of ['a', 'b', 'c']) {
      const calls = [1, 2, 3, 1, 2, 3].map((id, at) => cluster.store(id).transact(register(mail + at, mail)));
      expect((await cluster.clock.until(Promise.all(calls))).filter(Boolean)).toHaveLength(1);
    }
  });

  it('commits on a follower while all nodes keep writing to the table', async () => {
    await using cluster = await startIndexedCluster({ tables }, certifies);
    let isDone = false;
    const writers = [1, 2, 3].map(async (id) => {
      for (let age = 0; !isDone; age++)
        await cluster.store(id).transact((tx) => tx.set(users, `${id}`, { mail: '', age }));
    });
    const call = cluster.store(((await cluster.leader()) % 3) + 1).transact(register('a', 'a'));
    const result = await cluster.clock.until(call, { limitMs: 30 }).finally(() => {
      isDone = true;
    });
    await cluster.clock.until(Promise.all(writers));
    expect(result).toBe(true);
  });

  it('finds a pending row whose pending deletion conflicts', async () => {
    await using cluster = await startIndexedCluster({ tables }, certifies);
    const flags = defineTable<boolean>({ name: 'flags' });
    const id = await cluster.leader();
    const [leader, follower] = [cluster.store(id), cluster.store((id % 3) + 1)];
    for (const store of [leader, follower])
      await cluster.clock.until(store.transact(register('x', `${store === leader}`)));
    const calls = [
      leader.transact((tx) => tx.set(flags, 'keep', true)),
      follower.transact(register('first', 'a')),
      follower.transact((tx) => tx.get(flags, 'keep') ?? tx.delete(users, 'first')),
      follower.transact(register('second', 'a')),
    ];
    await cluster.clock.until(Promise.all(calls));
    expect(withMail(follower.local, 'a')).toEqual(['first']);
  });
});

it('pipelines the lookups of one node, without a conflict or a scan', async () => {
  await using cluster = await startIndexedCluster({ tables });
  const leader = await cluster.leader();
  const store = cluster.store((leader % 3) + 1);
  await cluster.clock.until(store.transact(register('a', 'a')));
  const applied: string[] = [];
  cluster
    .member(leader)
    .machine.observe(({ reads }, isCommitted) => applied.push(`${reads.ranges.length} ${isCommitted}`));
  await cluster.clock.until(
    Promise.all(Array.from({ length: 50 }, (_, at) => store.transact(register(`${at}`, `${at}`)))),
  );
  expect(applied).toEqual(Array(50).fill('0 true'));
});

it('does not report an acknowledged row as missing on a node that lags', async () => {
  await using cluster = await startIndexedCluster({ tables });
  const leader = await cluster.leader();
  const follower = (leader % 3) + 1;
  cluster.hub.cut(leader, follower);
  await cluster.clock.until(cluster.store(leader).transact(register('a', 'a')));
  const found = cluster.store(follower).transact((tx) => withMail(tx, 'a'));
  cluster.hub.healAll();
  expect(await cluster.clock.until(found)).toEqual(['a']);
});

it('fails lookups, and nothing else, while a row cannot be indexed', async () => {
  await using cluster = await startIndexedCluster({ tables });
  const transact = <Result>(run: (tx: Transaction) => Result) => cluster.clock.until(cluster.store(1).transact(run));
  await transact((tx) => tx.set(plainUsers, 'odd', { mail: ['a'] }));
  const error = { code: 'RAFT_NODE_VALUE_INVALID', message: expect.stringContaining('"odd"') };
  await expect(transact(register('a', 'a'))).rejects.toMatchObject(error);
  expect(cluster.warnings[0]).toMatch(/^SB_STORE_ROW_NOT_INDEXED: .*"odd"/);
  await transact((tx) => tx.delete(users, 'odd'));
  expect(await transact(register('a', 'a'))).toBe(true);
  const dates = defineTable<string>({ name: 'dates', indexes: { time: Date.parse } });
  await expect(transact((tx) => tx.set(dates, 'odd', 'soon'))).rejects.toMatchObject(error);
});

it('refuses wrong definitions and options, at run time and in types', async () => {
  for (const indexes of [[], { a: 'a' }, { a: async () => 1 }])
    expect(() => defineTable({ name: 'a', indexes: indexes as never })).toThrow('synchronous functions');
  await expect(startTestStores({ tables: [users, plainUsers] })).rejects.toThrow('"users" twice');
  await expect(startTestStores({ tables: [{ name: 'a' }] })).rejects.toThrow('defineTable');
  await using cluster = await startTestStores({ size: 1, storage: 'memory', tables });
  const { list } = cluster.store(1).local;
  // @ts-expect-error
  expect(() => list(users, { index: 'name' })).toThrow('its indexes are mail, age');
  // @ts-expect-error
  expect(() => list(users, { index: 'mail', equals: undefined })).toThrow('equals of list');
  // @ts-expect-error
  expect(() => list(users, { index: 'age', range: { from: 1, before: 'a' } })).toThrow('different types');
  // @ts-expect-error
  expect(() => list(users, { index: 'age', range: { to: 1 } })).toThrow('no option to');
  // @ts-expect-error
  expect(list(users, { index: 'age', equals: '1' })).toEqual([]);
  expect(() => list(users, { equals: 'a' })).toThrow('needs the option index');
  expect(() => list(users, { index: 'mail', from: 'a' })).toThrow('range: { from }');
  expect(() => list(users, { index: 'mail', equals: 'a', range: {} })).toThrow('at most one');
  expect(() => list(defineTable({ name: 'other' }), { index: 'mail' })).toThrow('option tables');
  expectTypeOf(list(users, { index: 'age', equals: 1 })).toEqualTypeOf<
    Row<{ mail: string; age?: number | undefined }>[]
  >();
  const annotated: Table<{ a: number }> = defineTable({ name: 'annotated' });
  const inferred = defineTable({ name: 'inferred', indexes: { a: (row: { a: number }) => row.a } });
  expectTypeOf(list(inferred)).toEqualTypeOf(list(annotated));
  const mocks: StoreView['list'][] = [
    <Value>(table: Table<Value, never>, options?: ListOptions) => list<Value>(table, options),
    (table, options) => list(table, options).filter(({ key }) => key.startsWith(options?.from ?? '')),
  ];
  expect(mocks.flatMap((mock) => mock(users))).toEqual([]);
});
