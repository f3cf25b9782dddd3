import { apis, apiVersionsRows } from '@streambus/kafka';
import { silentLogger } from '@streambus/runtime';
import { expect, it, vi } from 'vitest';
import { nodePorts } from '../src/connection/node-ports.ts';
import { type ConnectOptions, type Login, topic } from '../src/index.ts';
import { startFake } from './support/start-fake.ts';

const never = (): Promise<never> => new Promise(() => {});
const encodedBy = (encode: (value: string) => string | Promise<string>) =>
  topic('orders', { value: { encode, decode: String } });

async function startWithSasl(sasl: Login, options: ConnectOptions = {}) {
  const fake = await startFake({ ...options, sasl });
  const apiKeys = apiVersionsRows([apis.saslHandshake, apis.saslAuthenticate, apis.metadata]);
  fake.broker.override(apis.apiVersions, () => ({ errorCode: 0, apiKeys }));
  fake.broker.override(apis.saslHandshake, () => ({ errorCode: 0, mechanisms: [sasl.mechanism] }));
  // The client loads it on first use, which takes real time.
  await import('@streambus/security');
  return fake;
}

it.each<[string, Login]>([
  ['authenticate', { mechanism: 'CUSTOM', authenticate: never }],
  ['token', { mechanism: 'OAUTHBEARER', token: never }],
])('fails a send in time when sasl.%s hangs', async (name, sasl) => {
  const { clock, cluster } = await startWithSasl(sasl, { timeoutMs: 3000 });
  await expect(clock.until(cluster.send('orders', { value: 'x' }))).rejects.toMatchObject({
    code: 'CLIENT_LOGIN',
    message: expect.stringContaining(`sasl.${name} or the broker has not responded within 2700 ms`),
  });
});

it('closes in time while authentication hangs, and leaves no timer', async () => {
  const { clock, cluster } = await startWithSasl({ mechanism: 'CUSTOM', authenticate: never });
  const sent = Promise.allSettled([cluster.send('orders', { value: 'x' })]);
  await clock.advance(10);
  await clock.until(Promise.allSettled([cluster.close({ timeoutMs: 100 })]));
  expect(await sent).toMatchObject([{ reason: { code: 'CLIENT_CLOSED', outcome: 'rejected' } }]);
  expect(clock.monotonicMs()).toBeLessThan(200);
  await clock.advance(1);
  expect(clock.pendingTimers).toBe(0);
});

it('sends records with asynchronous codecs before it closes, in call order', async () => {
  const { clock, broker, cluster } = await startFake();
  const slow = encodedBy((value) => new Promise((resolve) => clock.setTimer(Number(value), () => resolve(value))));
  const sent = Promise.all([
    cluster.send(slow, { value: '30' }),
    cluster.send('orders', { value: 'raw' }),
    cluster.send(slow, { value: '10' }),
  ]);
  await clock.until(Promise.all([cluster.close(), sent]));
  expect(broker.partitions[0]).toEqual(['30', 'raw', '10']);
});

it.each([
  { timeoutMs: 2000, expectedMs: 2000 },
  { timeoutMs: Number.POSITIVE_INFINITY, expectedMs: 30_000 },
])('fails only the record whose codec hangs, with timeoutMs $timeoutMs', async ({ timeoutMs, expectedMs }) => {
  const { clock, broker, cluster } = await startFake({ timeoutMs });
  const sent = [cluster.send(encodedBy(never), { value: 'a' }), cluster.send(encodedBy(String), { value: 'b' })];
  const message = `the value codec of orders has not finished within ${expectedMs} ms`;
  expect(await clock.until(Promise.allSettled(sent))).toMatchObject([
    { reason: { code: 'CLIENT_TIMEOUT', message, outcome: 'rejected' } },
    { status: 'fulfilled' },
  ]);
  expect(broker.partitions[0]).toEqual(['b']);
});

it('limits the records that wait for a codec, and abandons them when it closes', async () => {
  const { clock, cluster } = await startFake({ maxBufferedBytes: 1024 });
  const sent = Promise.allSettled(Array.from({ length: 5 }, () => cluster.send(encodedBy(never), { value: 'a' })));
  await clock.until(Promise.allSettled([cluster.close({ timeoutMs: 100 })]));
  const codes = [...Array(4).fill('CLIENT_CLOSED'), 'CLIENT_BUFFER_FULL'];
  expect(await sent).toMatchObject(codes.map((code) => ({ reason: { code } })));
});

it('awaits a promise of another library', async () => {
  const { clock, broker, cluster } = await startFake();
  const foreign = (value: string) =>
    // biome-ignore lint/suspicious/noThenProperty: this is what such a promise looks like.
    ({ then: (resolve: (value: string) => void) => resolve(value) }) as Promise<string>;
  await clock.until(cluster.send(encodedBy(foreign), { value: 'a' }));
  expect(broker.partitions[0]).toEqual(['a']);
});

it('keeps a record whose codec is late out of the next transaction', async () => {
  const { clock, broker, cluster } = await startFake();
  const encoded = Promise.withResolvers<string>();
  const aborted = cluster.transaction('shop', async (transaction) => {
    void transaction.send(
      encodedBy(() => encoded.promise),
      { value: 'late' },
    );
    throw new Error('no');
  });
  await expect(clock.until(aborted)).rejects.toThrow('no');
  await clock.until(
    cluster.transaction('shop', async (transaction) => {
      encoded.resolve('late');
      await transaction.send('orders', { value: 'next' });
    }),
  );
  expect(broker.partitions[0]).toEqual(['next']);
});

// Vitest fails the run at an unhandled rejection.
it('handles the rejection of a key’s codec after the value’s codec has thrown', async () => {
  const { clock, cluster } = await startFake();
  const key = { encode: () => Promise.reject(new Error('key')), decode: String };
  const value = { encode: (): string => JSON.parse('{'), decode: String };
  await expect(cluster.send(topic('orders', { key, value }), { value: 'a' })).rejects.toThrow('the value of a record');
  await clock.advance(1);
});

it.each([
  ['throws', () => JSON.parse('{'), 'choosePartition of orders threw'],
  ['rejects', () => Promise.reject(new Error('no')), 'choosePartition of orders returned of type Promise'],
])('fails the record when the partitioner %s', async (_name, choosePartition, message) => {
  const { clock, cluster } = await startFake();
  await expect(clock.until(cluster.send(topic('orders', { choosePartition }), { value: 'a' }))).rejects.toThrow(
    message,
  );
});

it('turns the errors of a logger into process warnings', async () => {
  using emitWarning = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  const warn = (): never => {
    throw new Error('disk full');
  };
  const { logger } = nodePorts(undefined, { ...silentLogger, warn, info: () => Promise.reject(new Error('offline')) });
  logger.child({ group: 'a' }).warn({}, 'one');
  logger.info({}, 'two');
  await expect
    .poll(() => emitWarning.mock.calls.map(([message]) => message))
    .toEqual(['logger.warn threw: disk full', 'logger.info threw: offline']);
});
