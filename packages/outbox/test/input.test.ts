import { connect, type StandardSchema, topic } from '@streambus/client';
import pg from 'pg';
import { startBroker } from 'streambus/testing';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createOutbox, type Queryable } from '../src/index.ts';

describe('invalid input', () => {
  it.each([{ table: '' }, { table: 'é'.repeat(32) }, { schema: 'a\0b' }, { channel: '' }])(
    '%j is refused',
    (options) => {
      expect(() => createOutbox(options)).toThrow(/1 to 63 bytes/);
    },
  );

  it.each([
    ['a topic', { value: 'x' }, /name of a topic/],
    ['t', {}, /has no value/],
    ['t', { value: { total: 1 } }, /the value is of type object/],
    ['t', { value: 'x', key: 7 }, /the key is of type number/],
    ['t', { value: 'x', partition: -1 }, /partition is -1/],
    ['t', { value: 'x', timestamp: new Date(Number.NaN) }, /timestamp is an invalid Date/],
    ['t', { value: 'x', delayMs: 2 ** 50 }, /100 years/],
    [topic('t', { choosePartition: () => 0 }), { value: 'x' }, /choosePartition/],
  ])('%j with %j is refused before the transaction is used', async (name, record, message) => {
    const query = vi.fn();
    await expect(createOutbox().send({ query }, name as string, record as never)).rejects.toThrow(message);
    expect(query).not.toHaveBeenCalled();
  });

  it('refuses a delay that follows the record', async () => {
    const args = [{ query: vi.fn() }, 't', { value: 'x' }, { delayMs: 1 }];
    await expect(Reflect.apply(createOutbox().send, null, args)).rejects.toThrow('a field of the record');
  });

  const positive: StandardSchema<number> = {
    '~standard': {
      version: 1,
      vendor: 'test',
      validate: (value) => (Number(value) > 0 ? { value: Number(value) } : { issues: [{ message: 'not positive' }] }),
    },
  };

  it.each([
    [-1, {}, /job of q is not valid.*not positive/],
    [1n, {}, /job of q is not valid.*BigInt/],
    [1, { id: '@0-1' }, /id of add/],
    [1, { replace: true }, /needs the id/],
    [1, { runAt: 9e15 }, /runAt of add/],
    [1, { delayMs: 1, runAt: 2e12 }, /not both/],
  ])('the job %s with %j is refused before the transaction is used', async (data, options, message) => {
    const query = vi.fn();
    const adding = createOutbox().add({ query }, { name: 'q', schema: positive }, data as number, options);
    await expect(adding).rejects.toThrow(message);
    expect(query).not.toHaveBeenCalled();
  });

  it('a relay needs a pool, and its error shows no password', () => {
    for (const pool of ['postgres://ann:secret@localhost', new pg.Client()]) {
      const options = { pool: pool as never, cluster: { send: vi.fn(), queue: vi.fn() } };
      expect(() => createOutbox().relay(options)).toThrow(
        /^pool of relay is (a string|an object); it must be a Pool of pg$/,
      );
    }
  });
});

describe('a row stores the options as the client reads them', () => {
  async function storedBy(insert: (tx: Queryable) => Promise<string>): Promise<unknown> {
    let stored: unknown;
    await insert({ query: async (_text, values) => (stored = JSON.parse(String(values[4]))) });
    return stored;
  }

  it.each([
    [{ timestamp: null }, {}],
    [{ timestamp: 0 }, { timestamp: 0 }],
    [{ deduplicate: Object.create({ id: 'a', windowMs: 5 }) }, { deduplicate: { id: 'a', windowMs: 5 } }],
  ])('of a record: %j', async (fields, expected) => {
    const stored = await storedBy((tx) => createOutbox().send(tx, 't', { value: 'x', ...fields } as never));
    expect(stored).toEqual({ headers: [], ...expected });
  });

  it.each([
    ['workers', undefined, 0],
    ['jobs', 4, 0],
    [undefined, 4, 1],
  ] as const)('of a queue object with retryScope %s', async (retryScope, attempts, warnings) => {
    using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    await using broker = await startBroker();
    await using cluster = connect(broker.bootstrap);
    const queue = cluster.queue('scoped', { attempts: 4, retryScope });
    await storedBy((tx) => createOutbox().add(tx, queue, 1));
    expect(warn).not.toHaveBeenCalled();
    vi.stubEnv('STREAMBUS_UPGRADE_NOTICES', '1');
    onTestFinished(() => void vi.unstubAllEnvs());
    const stored = await storedBy((tx) => createOutbox().add(tx, queue, 1, { id: 'a' }));
    expect(stored).toEqual({ job: { id: 'a', attempts } });
    expect(warn.mock.calls.filter(([message]) => String(message).includes('retryScope'))).toHaveLength(warnings);
  });

  it('of a job', async () => {
    const options = { id: 'a', runAt: { getTime: () => 2e12 } as Date, backoff: Object.create({ initialMs: 5 }) };
    const stored = await storedBy((tx) => createOutbox().add(tx, 'q', 1, options));
    expect(stored).toEqual({ job: { id: 'a', runAt: 2e12, backoff: { initialMs: 5 } } });
  });
});
