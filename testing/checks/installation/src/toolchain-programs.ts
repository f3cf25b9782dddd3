/** The files of an application that uses both client packages with each toolchain, by their paths. */
export const toolchainFiles: Readonly<Record<string, string>> = {
  // Sends a gzip record with each package, and reads both with each.
  'round-trip.ts': `
import { connect } from '@streambus/client';
import { CompressionTypes, Kafka, logLevel } from 'kafkajs';

export async function roundTrip(topic: string): Promise<string> {
  const broker = process.env.BROKER as string;
  const cluster = connect(broker, { compression: 'gzip' });
  await cluster.send(topic, { value: 'coffee' });
  // Batches of this size are compressed in a thread.
  await cluster.send(topic, { value: 'tea'.padEnd(50_000) });
  const kafka = new Kafka({ brokers: [broker], logLevel: logLevel.ERROR });
  const producer = kafka.producer();
  await producer.connect();
  await producer.send({ topic, compression: CompressionTypes.GZIP, messages: [{ value: 'milk' }] });
  await producer.disconnect();

  const values: string[] = [];
  for await (const record of cluster.read(topic, { until: 'end' })) values.push(String(record.value).trim());
  await cluster.close();
  const consumer = kafka.consumer({ groupId: topic, maxWaitTimeInMs: 100 });
  await consumer.connect();
  await consumer.subscribe({ topics: [topic], fromBeginning: true });
  await new Promise<void>((resolve, reject) => {
    const eachMessage = async ({ message }: { message: { value: Buffer | null } }) => {
      if (values.push(String(message.value).trim()) === 6) resolve();
    };
    consumer.run({ eachMessage }).catch(reject);
  });
  await consumer.disconnect();
  return values.join(' ');
}
`,
  'main.ts': `
import { roundTrip } from './round-trip.ts';

roundTrip(process.argv[2]).then(console.log);
`,
  'nest.ts': `
import 'reflect-metadata';
import { Injectable, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { roundTrip } from './round-trip';

@Injectable()
class Orders {
  place(): Promise<string> {
    return roundTrip('nest');
  }
}

@Module({ providers: [Orders] })
class Shop {}

NestFactory.createApplicationContext(Shop, { logger: ['error'] }).then(async (app) => {
  console.log(await app.get(Orders).place());
  await app.close();
});
`,
  // With this module format, TypeScript 5 reads main and types, and not exports.
  'tsconfig.nest.json': JSON.stringify({
    compilerOptions: {
      module: 'commonjs',
      target: 'es2021',
      strict: true,
      skipLibCheck: true,
      experimentalDecorators: true,
      emitDecoratorMetadata: true,
      types: ['node'],
      outDir: 'compiled',
    },
    files: ['nest.ts'],
  }),
  'webpack.cjs': `
const config = {
  mode: 'production',
  target: 'node',
  entry: './compiled/webpack-main.js',
  output: { path: process.argv[2], filename: 'webpack.cjs', chunkFilename: '[id].cjs' },
  optimization: { minimize: false },
};
require('webpack')(config, (error, stats) => {
  if (error || stats.hasErrors() || stats.hasWarnings()) throw error ?? new Error(stats.toString());
});
`,
  'compiled/webpack-main.js': `require('./round-trip.js').roundTrip('webpack').then(console.log);`,
  'bluebird.cjs': `
globalThis.Promise = require('bluebird');
require('./compiled/round-trip.js').roundTrip('bluebird').then(console.log);
`,
  'snappy.cjs': `
const cluster = require('@streambus/client').connect(process.env.BROKER, { compression: 'snappy' });
cluster.send('snappy', { value: 'coffee' }).then(() => {
  const loaded = Object.keys(process.getBuiltinModule('node:module')._cache);
  console.log(loaded.some((file) => file.endsWith('.node')) ? 'sent natively' : 'sent in JavaScript');
  return cluster.close();
});
`,
  'jest/timers.test.js': `
const expected = 'coffee tea milk coffee tea milk';
const load = () => require('../compiled/round-trip.js').roundTrip;

afterEach(() => {
  jest.useRealTimers();
  jest.resetModules();
});

test('real timers', async () => {
  expect(await load()('jest-real')).toBe(expected);
});

test('fake timers throughout', async () => {
  jest.useFakeTimers();
  expect(await load()('jest-fake')).toBe(expected);
});

test('fake timers while the packages are loaded', async () => {
  jest.useFakeTimers();
  const roundTrip = load();
  jest.useRealTimers();
  expect(await roundTrip('jest-loaded')).toBe(expected);
});
`,
  'jest/jest.config.json': JSON.stringify({ transform: {}, testTimeout: 120_000, cacheDirectory: '<rootDir>/cache' }),
  'vitest/timers.test.mts': `
import { expect, test, vi } from 'vitest';

test('fake timers while the packages are loaded, then real ones, then fake ones', async () => {
  vi.useFakeTimers();
  const { roundTrip } = await import('../round-trip.ts');
  vi.useRealTimers();
  expect(await roundTrip('vitest-real')).toBe('coffee tea milk coffee tea milk');
  vi.useFakeTimers();
  expect(await roundTrip('vitest-fake')).toBe('coffee tea milk coffee tea milk');
});
`,
  'app/orders/route.js': `
import { roundTrip } from '../../compiled/round-trip.js';

export async function POST() {
  return new Response(await roundTrip('next'));
}
`,
  // Next.js gives the route and the page their own copies of this file and of the packages.
  'app/store.js': `
import { defineTable, startStore } from '@streambus/raft-node';
import { defineRequest } from '@streambus/transport';

export const flags = defineTable({ name: 'flags', indexes: { value: (value) => value } });
export const echo = defineRequest({ name: 'echo' });
const options = { clusterId: 'web', nodeId: 1, directory: 'store-data', peers: { 1: '127.0.0.1:0' } };
export const getStore = () => (globalThis.store ??= startStore({ ...options, tables: [flags], channels: [echo] }));
`,
  'app/flags/route.js': `
import { echo, flags, getStore } from '../store.js';

export async function POST() {
  const store = await getStore();
  store.node.messenger.handle(echo, (_from, text) => text);
  await store.transact((tx) => tx.set(flags, 'theme', 'dark'));
  return new Response('stored');
}
`,
  'app/layout.js': 'export default ({ children }) => <html><body>{children}</body></html>;',
  'app/page.js': `
import { echo, flags, getStore } from './store.js';

export const dynamic = 'force-dynamic';

export default async function Page() {
  const store = await getStore();
  const [row] = await store.read((view) => view.list(flags, { index: 'value', equals: 'dark' }));
  return <p>{await store.node.messenger.request(1, echo, row.key + ' is ' + row.value)}</p>;
}
`,
  'next-request.cjs': `
const app = require('next')({ dev: false });
app.prepare().then(() => {
  const server = require('node:http').createServer(app.getRequestHandler());
  server.listen(0, '127.0.0.1', async () => {
    for (const [method, path] of [['POST', '/orders'], ['POST', '/flags'], ['GET', '/']]) {
      const response = await fetch('http://127.0.0.1:' + server.address().port + path, { method });
      console.log(await response.text());
    }
    process.exit();
  });
});
`,
};
