import {
  defineTable,
  type ListOptions,
  type RaftNode,
  type Store,
  type StoreView,
  type Transaction,
  whileLeader,
} from '@streambus/raft-node';
import { startTestStores, type TestClusterOptions } from '@streambus/raft-node/testing';
import { describe, expect, it } from 'vitest';
import * as z from 'zod';

const accounts = defineTable<number>({ name: 'accounts' });
const anything = defineTable({ name: 'anything' });

async function startAlone(options: TestClusterOptions = {}) {
  const cluster = await startTestStores({ size: 1, storage: 'memory', ...options });
  const store = cluster.store(1);
  return {
    store,
    clock: cluster.clock,
    transact: <Result>(run: (tx: Transaction) => Result) => cluster.clock.until(store.transact(run)),
    [Symbol.asyncDispose]: () => cluster[Symbol.asyncDispose](),
  };
}

describe('a transaction', () => {
  it('sees its own writes, and is visible locally and to reads on every node when it resolves', async () => {
    await using cluster = await startTestStores({ messageDelayMs: 1 });
    const listed = await cluster.clock.until(
      cluster.store(1).transact((tx) => {
        for (const name of ['bob', 'ann', 'cy']) tx.set(accounts, name, 10);
        tx.delete(accounts, 'cy');
        return tx.list(accounts);
      }),
    );
    expect(listed).toEqual([
      { key: 'ann', value: 10 },
      { key: 'bob', value: 10 },
    ]);
    expect(cluster.store(1).local.get(accounts, 'ann')).toBe(10);
    for (const id of [2, 3])
      expect(await cluster.clock.until(cluster.store(id).read((view) => view.list(accounts)))).toEqual(listed);
  });

  it('writes nothing if it throws, and rejects with that exception', async () => {
    await using alone = await startAlone();
    const error = new Error('insufficient funds');
    const run = (tx: Transaction): void => {
      tx.set(accounts, 'ann', (tx.get(accounts, 'ann') ?? 0) + 1);
      throw error;
    };
    await expect(alone.transact(run)).rejects.toBe(error);
    expect(alone.store.local.list(accounts)).toEqual([]);
  });

  it('does not report an exception that only an outdated state caused', async () => {
    await using cluster = await startTestStores({ messageDelayMs: 1 });
    const leader = await cluster.leader();
    const lagging = (leader % 3) + 1;
    cluster.hub.cut(leader, lagging);
    await cluster.clock.until(cluster.store(leader).transact((tx) => tx.set(accounts, 'ann', 10)));
    const seen: unknown[] = [];
    const withdrawal = cluster.store(lagging).transact((tx) => {
      const balance = tx.get(accounts, 'ann');
      seen.push(balance);
      if (balance === undefined) throw new Error('no account');
      tx.set(accounts, 'ann', balance - 1);
      return balance - 1;
    });
    cluster.hub.healAll();
    expect(await cluster.clock.until(withdrawal)).toBe(9);
    expect(seen[0]).toBeUndefined();
  });

  it('does not return what it has read from a pending write that fails', async () => {
    await using alone = await startAlone();
    const controller = new AbortController();
    const write = alone.store.transact((tx) => tx.set(accounts, 'ann', 1), { signal: controller.signal });
    const read = alone.store.transact((tx) => tx.get(accounts, 'ann'));
    controller.abort();
    const [written, found] = await alone.clock.until(Promise.allSettled([write, read]));
    expect(written).toMatchObject({ reason: { code: 'RAFT_NODE_ABORTED', outcome: 'rejected' } });
    expect(found).toEqual({ status: 'fulfilled', value: undefined });
  });

  it('has an unknown outcome only if its writes may be in a log', async () => {
    await using cluster = await startTestStores({ messageDelayMs: 1 });
    const leader = await cluster.leader();
    const store = cluster.store(leader);
    await cluster.clock.until(store.transact((tx) => tx.set(accounts, 'ann', 1)));
    for (const id of [1, 2, 3]) if (id !== leader) cluster.hub.cut(leader, id);
    const calls = Promise.allSettled([
      store.transact((tx) => tx.set(accounts, 'ann', 2)),
      store.transact((tx) => tx.get(accounts, 'ann')),
      store.read((view) => view.get(accounts, 'ann')),
      store.export(),
    ]);
    await cluster.clock.advance(10);
    await cluster.clock.until(store.stop());
    expect(await calls).toMatchObject(
      ['unknown', 'rejected', 'rejected', 'rejected'].map((outcome) => ({
        reason: { code: 'RAFT_NODE_STOPPED', outcome },
      })),
    );
  });

  it('does not conflict with changes beyond the limit of a list', async () => {
    await using cluster = await startTestStores({ messageDelayMs: 1 });
    const leader = await cluster.leader();
    const follower = cluster.store((leader % 3) + 1);
    // This also opens the sessions of both nodes, so that the leader's next write is the first in the log.
    for (const store of [cluster.store(leader), follower])
      await cluster.clock.until(store.transact((tx) => tx.set(accounts, 'a', 1)));
    let runs = 0;
    const other = cluster.store(leader).transact((tx) => tx.set(accounts, 'b', 1));
    const takeFirst = follower.transact((tx) => {
      runs++;
      for (const { key } of tx.list(accounts, { limit: 1 })) tx.delete(accounts, key);
    });
    await cluster.clock.until(Promise.all([other, takeFirst]));
    expect([runs, follower.local.list(accounts)]).toEqual([1, [{ key: 'b', value: 1 }]]);
  });
});

describe('list', () => {
  const keys = ['', 'a', 'a\0', 'ab', 'a\uffff', 'a\uffffz', 'b', '\ud7ff', '😀', '\uffff'];

  it.each<[ListOptions, string[]]>([
    [{}, keys],
    [{ prefix: 'a' }, keys.slice(1, 6)],
    [{ prefix: 'a\uffff', reverse: true }, ['a\uffffz', 'a\uffff']],
    [{ prefix: '\ud7ff' }, ['\ud7ff']],
    [{ prefix: '\uffff' }, ['\uffff']],
    [{ after: 'a', limit: 2 }, ['a\0', 'ab']],
    [{ from: 'a', before: 'ab' }, ['a', 'a\0']],
    [{ prefix: 'a', before: 'ab', reverse: true, limit: 1 }, ['a\0']],
    [{ from: 'b', before: 'a' }, []],
    [{ limit: 0 }, []],
  ])('selects rows by %j, in a transaction that commits and outside', async (options, expected) => {
    await using alone = await startAlone();
    const keysOf = (view: StoreView): string[] => view.list(accounts, options).map(({ key }) => key);
    await alone.transact((tx) => {
      for (const key of keys.filter((_, index) => index % 2 === 0)) tx.set(accounts, key, 1);
    });
    const inside = await alone.transact((tx) => {
      for (const key of keys.filter((_, index) => index % 2 === 1)) tx.set(accounts, key, 1);
      return keysOf(tx);
    });
    expect([inside, keysOf(alone.store.local)]).toEqual([expected, expected]);
  });
});

describe('values', () => {
  it('come back equal, as copies', async () => {
    await using alone = await startAlone();
    const value = () => ({ text: 'é😀\ud800"', list: [null, 1e21, { ['__proto__']: true }] });
    const given = value();
    await alone.transact((tx) => {
      tx.set(anything, 'key', given);
      given.list.pop();
    });
    (alone.store.local.get(anything, 'key') as typeof given).list.pop();
    expect(alone.store.local.get(anything, 'key')).toStrictEqual(value());
  });

  it('lose undefined properties and the sign of zero, as in any JSON', async () => {
    await using alone = await startAlone();
    await alone.transact((tx) => tx.set(anything, 'key', { zero: -0, optional: undefined }));
    expect(alone.store.local.get(anything, 'key')).toStrictEqual({ zero: 0 });
  });

  it('can be missing only if the codec reads that back', async () => {
    await using alone = await startAlone();
    const encode = (value: unknown) => Buffer.from(`${value}`);
    const table = defineTable({ name: 'a', codec: { encode, decode: (bytes): unknown => JSON.parse(`${bytes}`) } });
    await alone.transact((tx) => tx.set(table, 'a', null));
    await expect(alone.transact((tx) => tx.set(table, 'b', undefined))).rejects.toThrow('cannot set key "b"');
    expect(alone.store.local.list(table)).toEqual([{ key: 'a', value: null }]);
  });

  it('can have a schema whose issues are null', async () => {
    await using alone = await startAlone();
    const validate = (value: unknown) => ({ value, issues: null as never });
    const table = defineTable<unknown>({ name: 'a', schema: { '~standard': { validate } } });
    await alone.transact((tx) => tx.set(table, 'a', 1));
    expect(alone.store.local.get(table, 'a')).toBe(1);
  });

  it('can have a codec, whose bytes may be empty', async () => {
    await using alone = await startAlone();
    const blobs = defineTable<Uint8Array>({
      name: 'blobs',
      codec: { encode: (bytes) => bytes, decode: (bytes) => bytes },
    });
    const values = [[], [0, 128, 255]];
    await alone.transact((tx) => {
      for (const [index, bytes] of values.entries()) tx.set(blobs, `${index}`, Uint8Array.from(bytes));
    });
    expect(alone.store.local.list(blobs).map(({ value }) => [...value])).toEqual(values);
  });

  it('can have a schema, which checks writes and reads and fills in defaults', async () => {
    await using alone = await startAlone();
    const users = defineTable({ name: 'anything', schema: z.object({ name: z.string(), age: z.number().default(0) }) });
    await alone.transact((tx) => {
      tx.set(users, 'ann', { name: 'Ann' });
      tx.set(anything, 'old', { name: 7 });
    });
    expect(alone.store.local.get(users, 'ann')?.age).toBe(0);
    expect(() => alone.store.local.get(users, 'old')).toThrow('cannot read key "old" of table "anything": value.name:');
    // @ts-expect-error
    await expect(alone.transact((tx) => tx.set(users, 'bob', { name: 7 }))).rejects.toThrow('cannot set key "bob"');
  });
});

describe('a schema', () => {
  let issued = 0;
  const token = z.number().default(() => ++issued);

  it.each<[string, z.ZodType, unknown, unknown, unknown]>([
    ['strips', z.object({ name: z.string() }), { name: 'ann', password: 'x' }, { name: 'ann' }, { name: 'ann' }],
    ['coerces', z.coerce.date(), 0, '1970-01-01T00:00:00.000Z', new Date(0)],
    ['gets a date', z.coerce.date(), new Date(0), '1970-01-01T00:00:00.000Z', new Date(0)],
    ['allows undefined', z.object({ a: z.number().optional() }), { a: undefined }, {}, {}],
  ])('that %s stores what reads back as its output', async (_, schema, given, stored, read) => {
    await using alone = await startAlone();
    const table = defineTable({ name: 'anything', schema });
    await alone.transact((tx) => tx.set(table, 'key', given));
    expect([alone.store.local.get(anything, 'key'), alone.store.local.get(table, 'key')]).toEqual([stored, read]);
  });

  it.each<[z.ZodType, unknown, string]>([
    [z.number().transform((n) => n * 100), 1, 'changes or refuses its own output'],
    [z.string().transform((text) => text.split(',')), 'a,b', 'changes or refuses its own output'],
    [z.object({ at: z.date() }), { at: new Date(0) }, 'value.at is an instance of Date'],
    [z.any(), { a: Number.NaN }, 'value.a is NaN'],
  ])('refuses a value that would not read back as it was written: %#', async (schema, given, message) => {
    await using alone = await startAlone();
    const table = defineTable({ name: 'anything', schema });
    await expect(alone.transact((tx) => tx.set(table, 'key', given))).rejects.toThrow(message);
  });

  it('generates a default once', async () => {
    await using alone = await startAlone();
    const users = defineTable({ name: 'users', schema: z.object({ token }) });
    const written = await alone.transact((tx) => {
      tx.set(users, 'ann', {});
      return tx.get(users, 'ann');
    });
    expect(alone.store.local.get(users, 'ann')).toEqual(written);
  });
});

it.each([false, true])('pages cover all rows once (reverse: %s)', async (reverse) => {
  await using alone = await startAlone();
  const keys = [...'012345678'];
  await alone.transact((tx) => {
    for (const key of keys) tx.set(accounts, key, 1);
  });
  const seen: string[] = [];
  for (let page = 0; page < 4; page++) {
    const options = { reverse, limit: 3, [reverse ? 'before' : 'after']: seen.at(-1) };
    seen.push(...alone.store.local.list(accounts, options).map(({ key }) => key));
  }
  expect(seen).toEqual(reverse ? keys.toReversed() : keys);
});

describe('bad input fails at the call, names the cause and changes nothing', () => {
  const circular: Record<string, unknown> = {};
  circular['self'] = circular;
  const asyncSchema = defineTable({ name: 'async', schema: z.number().refine(async () => true) });
  const textCodec = defineTable({ name: 'text', codec: { encode: () => 'text' as never, decode: () => 1 } });
  type Case = [string, (tx: Transaction, store: Store<RaftNode>) => unknown];
  const setting = (value: unknown) => (tx: Transaction) => tx.set(anything, 'key', value);
  const cases: Record<string, Case[]> = {
    RAFT_NODE_VALUE_INVALID: [
      ['value is undefined', setting(undefined)],
      ['value.a[1] is NaN', setting({ a: [1, Number.NaN] })],
      ['value is Infinity', setting(Number.POSITIVE_INFINITY)],
      ['value is a bigint', setting(1n)],
      ['value.at is an instance of Date', setting({ at: new Date(0) })],
      ['value is an instance of Map', setting(new Map())],
      ['value is an instance of Buffer', setting(Buffer.of(1))],
      ['value is an instance of Promise', setting(Promise.resolve())],
      ['value.toJSON is a function', setting({ toJSON: () => 1 })],
      ['value[0] is undefined', setting(new Array(1))],
      ['value is an array with named properties', setting(/a/.exec('a'))],
      ['is a property with a symbol key', setting({ [Symbol.iterator]: 1 })],
      ['value.self is a circular reference', setting(circular)],
      ['it must return its result synchronously', (tx) => tx.set(asyncSchema, 'key', 1)],
      ['codec.encode returned "text"', (tx) => tx.set(textCodec, 'key', 1)],
    ],
    RAFT_NODE_TRANSACTION_INVALID: [
      ['returned a promise', (tx) => Promise.resolve().then(() => tx.set(accounts, 'late', 1))],
      ['store.local is used inside a transaction', (_, store) => store.local.get(accounts, 'ann')],
      ['store.transact is used inside a transaction', (_, store) => void store.transact(setting(1))],
      ['store.read is used inside a transaction', (_, store) => void store.read(() => 1)],
    ],
    RAFT_NODE_TOO_LARGE: [
      ['in 2 writes and 0 reads; it must have at most 1000 (maxProposalBytes)', setting('x'.repeat(1000))],
    ],
    TypeError: [
      ['key is a number', (tx) => tx.get(accounts, 7 as never)],
      ['without lone surrogates', (tx) => tx.delete(accounts, '\ud800')],
      ['table is "accounts"; it must be a table of defineTable', (tx) => tx.get('accounts' as never, 'ann')],
      ['list has no option start', (tx) => tx.list(accounts, { start: 'a' } as never)],
      ['limit of list is -1', (tx) => tx.list(accounts, { limit: -1 })],
    ],
  };

  it.each(Object.entries(cases).flatMap(([code, list]) => list.map((each) => [code, ...each] as const)))(
    '%s: %s',
    async (code, message, run) => {
      await using alone = await startAlone({ maxProposalBytes: 1000 });
      const { lastIndex } = alone.store.node.status();
      const call = alone.transact((tx) => {
        tx.set(accounts, 'ann', 1);
        return run(tx, alone.store);
      });
      const kind = code === 'TypeError' ? { name: code } : { code, outcome: 'rejected' };
      await expect(call).rejects.toMatchObject({ ...kind, message: expect.stringContaining(message) });
      await alone.clock.advance(100);
      expect(alone.store.node.status().lastIndex).toBe(lastIndex);
    },
  );

  it('an async function is not even started', async () => {
    await using alone = await startAlone();
    let runs = 0;
    await expect(alone.store.transact(async () => runs++)).rejects.toThrow('the function of transact, is async');
    await expect(alone.store.read(async () => runs++)).rejects.toThrow('the function of read, is async');
    expect(runs).toBe(0);
  });

  it('tx and view cannot be used after the function has returned', async () => {
    await using alone = await startAlone();
    const tx = await alone.transact((given) => given);
    const view = await alone.clock.until(alone.store.read((given) => given));
    const uses = [
      () => tx.set(accounts, 'a', 1),
      () => tx.delete(accounts, 'a'),
      () => tx.get(accounts, 'a'),
      () => view.list(accounts),
    ];
    for (const use of uses) expect(use).toThrow('has returned, so its argument can no longer be used');
  });

  it('the node takes no raw proposals, which would stop every replica', async () => {
    await using alone = await startAlone();
    const { node } = alone.store;
    for (const call of [node.propose, node.proposeOnce, node.prepare]) {
      await expect(call(Uint8Array.of(1))).rejects.toThrow('write with store.transact');
    }
    await expect(node.openSession()).rejects.toThrow('write with store.transact');
  });

  it('a table has a name, and a schema or a codec', () => {
    const codec = { encode: () => new Uint8Array(), decode: () => 1 };
    expect(() => defineTable({ name: '' })).toThrow('name of defineTable is ""');
    expect(() => defineTable({ name: 'a', codec, schema: z.number() })).toThrow('has a schema and a codec');
    expect(() => defineTable({ name: 'a', shema: z.number() } as never)).toThrow('defineTable has no option shema');
  });
});

it('watch gives all rows, then what has changed, and ends with the store', async () => {
  await using alone = await startAlone();
  await alone.transact((tx) => {
    for (const key of ['a', 'b', 'c']) tx.set(accounts, key, 1);
  });
  const steps = alone.store.watch(accounts);
  const next = async () => [...(await alone.clock.until(steps.next())).value];
  expect(await next()).toEqual(alone.store.local.list(accounts));
  await alone.transact((tx) => tx.set(accounts, 'a', 2));
  await alone.transact((tx) => tx.delete(accounts, 'c'));
  expect(await next()).toEqual([
    { key: 'a', value: 2 },
    { key: 'c', value: undefined },
  ]);
  const last = steps.next();
  await alone.clock.until(alone.store.stop());
  expect((await last).done).toBe(true);
});

it('a pending step of watch ends with return and with the signal, and ignores other tables', async () => {
  await using alone = await startAlone();
  const controller = new AbortController();
  const [closed, aborted] = [alone.store.watch(accounts), alone.store.watch(accounts, { signal: controller.signal })];
  await Promise.all([closed.next(), aborted.next()]);
  const pending = Promise.all([closed.next(), aborted.next()]);
  await alone.transact((tx) => tx.set(anything, 'key', 1));
  controller.abort();
  await closed.return?.();
  expect(await pending).toMatchObject([{ done: true }, { done: true }]);
});

it('watch fails on a removed node, whether it began before or after the removal', async () => {
  await using cluster = await startTestStores();
  const follow = async (): Promise<void> => {
    for await (const step of cluster.store(3).watch(accounts)) expect([...step]).toEqual([]);
  };
  const removed = { code: 'RAFT_NODE_REMOVED' };
  const early = expect(follow()).rejects.toMatchObject(removed);
  await cluster.clock.until(cluster.store(1).node.changeMembership([{ type: 'remove', id: 3 }]));
  await cluster.clock.until(early);
  await expect(cluster.clock.until(follow())).rejects.toMatchObject(removed);
});

it('calls end after timeoutMs, and refuse options that they would ignore', async () => {
  await using cluster = await startTestStores({ storage: 'memory' });
  const store = cluster.store(1);
  for (const id of [2, 3]) cluster.hub.cut(1, id);
  const calls = (options: never) =>
    Promise.allSettled([
      store.transact((tx) => tx.set(accounts, 'a', 1), options),
      store.read(() => 1, options),
      store.export(options),
    ]);
  const cases = [
    [
      { timeoutMs: 200 },
      {
        code: 'RAFT_NODE_ABORTED',
        message: expect.stringContaining('timed out after 200 ms'),
        cause: { name: 'TimeoutError' },
      },
    ],
    [{ timeout: 200 }, { message: expect.stringContaining('has no option timeout;') }],
    [new AbortController().signal, { message: expect.stringContaining('pass { signal }') }],
  ];
  for (const [options, reason] of cases)
    expect(await cluster.clock.until(calls(options as never))).toMatchObject([{ reason }, { reason }, { reason }]);
  expect(() => store.watch(accounts, { from: 'a' } as never)).toThrow('watch has no option from');
});

it('status counts rows, bytes and callers', async () => {
  await using alone = await startAlone();
  const { store, clock } = alone;
  const calls = Array.from({ length: 1030 }, (_, key) => store.transact((tx) => tx.set(accounts, `${key % 2}`, 7)));
  expect(store.status()).toMatchObject({ rows: 0, runningTransactions: 1024, waitingTransactions: 6 });
  await clock.until(Promise.all(calls));
  const size = { rows: 2, bytes: 8 };
  const idle = { runningTransactions: 0, waitingTransactions: 0 };
  expect(store.status()).toMatchObject({ ...size, ...idle, tables: [{ name: 'accounts', ...size }] });
});

it('the node of a store works with whileLeader', async () => {
  await using alone = await startAlone();
  const { store, clock } = alone;
  const leading = whileLeader(store.node, ({ term }) => store.transact((tx) => tx.set(accounts, 'term', term)));
  const { term } = await clock.until(store.node.waitFor(() => store.local.get(accounts, 'term') !== undefined));
  expect(store.local.get(accounts, 'term')).toBe(term);
  await clock.until(Promise.all([store.stop(), leading]));
});
