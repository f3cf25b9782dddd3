import { connect, ShareConsumer, type ShareError } from '@streambus/client';
import { Kafka, logLevel } from '@streambus/kafkajs';
import { freePort, startTcpProxy, streambusOutput } from '@streambus-testing/harness';
import { startBroker } from 'streambus';
import { afterAll, beforeAll, expect, it } from 'vitest';

const resources = new AsyncDisposableStack();
const complaint = 'the batch at offset 1 of partition 0 of orders has a wrong checksum';
let bootstrap = '';

/** Clients reach the broker through a proxy that changes one byte of the second record. */
beforeAll(async () => {
  const port = await freePort();
  const onResponse = (chunk: Buffer): void => {
    const at = chunk.indexOf('second');
    if (at >= 0) chunk.write('X', at);
  };
  const proxy = resources.use(await startTcpProxy(port, { onResponse }));
  resources.use(await startBroker({ port, config: { kafkaAdvertise: { host: '127.0.0.1', port: proxy.port } } }));
  bootstrap = `127.0.0.1:${proxy.port}`;
  const cluster = connect(bootstrap);
  for (const value of ['first', 'second', 'third']) await cluster.send('orders', { partition: 0, value });
  await cluster.close();
});

afterAll(() => resources.disposeAsync());

it.each([[[]], [['--group', 'printers']]])('streambus consume %j stops at a corrupt batch', async (group) => {
  const consume = (...more: readonly string[]): Promise<string> =>
    streambusOutput(bootstrap, 'consume', 'orders', '--from-beginning', '--exit-on-end', ...group, ...more);
  expect(await consume()).toMatch(new RegExp(`^first\n[^\n]*${complaint}`));
  expect(await consume('--no-check-crcs')).toMatch(/Xecond\nthird\n$/);
});

it.each([
  [{}, ['first', expect.stringContaining(complaint)]],
  [{ checkCrcs: false }, ['first', 'Xecond', 'third']],
])('a consumer of the kafkajs adapter with the options %j', async (options, expected) => {
  const kafka = new Kafka({ brokers: [bootstrap], logLevel: logLevel.NOTHING });
  const consumer = kafka.consumer({ groupId: `adapter-${expected.length}`, ...options });
  const seen: string[] = [];
  consumer.on(consumer.events.CRASH, ({ payload }) => void seen.push(payload.error.message));
  await consumer.connect();
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  await consumer.run({ eachMessage: async ({ message }) => void seen.push(`${message.value}`) });
  await expect.poll(() => seen, { timeout: 20_000 }).toEqual(expected);
  await consumer.disconnect();
});

it.each([
  [{}, ['first', 'third'], [expect.stringContaining(complaint)]],
  [{ checkCrcs: false }, ['first', 'Xecond', 'third'], []],
])('a share consumer with the options %j', async (options, values, errors) => {
  const seen = { values: [] as string[], errors: [] as string[] };
  const consumer = new ShareConsumer({
    brokers: [bootstrap],
    groupId: `workers-${values.length}`,
    topics: ['orders'],
    fromBeginning: true,
    onError: ({ message }: ShareError) => seen.errors.push(message),
    ...options,
  });
  const running = consumer.run((record) => void seen.values.push(`${record.text()}`));
  await expect.poll(() => seen).toEqual({ values, errors });
  await consumer.stop();
  await running;
});
