import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { makeTemporaryDirectory, type TemporaryDirectory } from '@streambus-testing/harness';
import { startBroker } from 'streambus';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { install, packLibraries, root, runIn } from '../src/index.ts';

/** An application of NestJS, as its manual shows it: nothing in it knows that `kafkajs` is another package. */
const nestApplication = `
import 'reflect-metadata';
import { Controller, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { ClientKafka, EventPattern, MessagePattern, type MicroserviceOptions, Payload, Transport } from '@nestjs/microservices';
import { logLevel } from 'kafkajs';
import type { KafkaConfig } from 'kafkajs/types';
import { firstValueFrom } from 'rxjs';

const closed = Promise.withResolvers<string>();

@Controller()
class Kitchen {
  @MessagePattern('kitchen.order')
  cook(@Payload() { item, count }: { item: string; count: number }) {
    return { ready: count + ' ' + item };
  }

  @EventPattern('kitchen.closed')
  close(@Payload() { reason }: { reason: string }) {
    closed.resolve(reason);
  }
}

@Module({ controllers: [Kitchen] })
class KitchenModule {}

const client = { clientId: 'restaurant', brokers: [process.argv[2] ?? ''], logLevel: logLevel.ERROR } satisfies KafkaConfig;
const server = await NestFactory.createMicroservice<MicroserviceOptions>(KitchenModule, {
  logger: ['error'],
  transport: Transport.KAFKA,
  options: { client, consumer: { groupId: 'kitchen' } },
});
await server.listen();

const waiter = new ClientKafka({ client, consumer: { groupId: 'waiters' } });
waiter.subscribeToResponseOf('kitchen.order');
await waiter.connect();
for (const count of [1, 2, 3]) {
  const reply: { ready: string } = await firstValueFrom(waiter.send('kitchen.order', { item: 'coffee', count }));
  console.log(reply.ready);
}
waiter.emit('kitchen.closed', { reason: 'no more coffee' }).subscribe();
console.log(await closed.promise);
await waiter.close();
await server.close();
`;

const roundTrip = `
  const kafka = new Kafka({ brokers: [process.argv[2]], logLevel: logLevel.ERROR });
  const producer = kafka.producer();
  await producer.connect();
  await producer.send({ topic: 'traced', messages: [{ value: 'coffee' }] });
  await producer.disconnect();
  const consumer = kafka.consumer({ groupId: 'traced' });
  await consumer.connect();
  await consumer.subscribe({ topics: ['traced'], fromBeginning: true });
  const received = Promise.withResolvers();
  await consumer.run({ eachMessage: async () => received.resolve() });
  await received.promise;
  await consumer.disconnect();`;

const tracedApplication = `
const { KafkaJsInstrumentation } = require('@opentelemetry/instrumentation-kafkajs');
const { context, propagation } = require('@opentelemetry/api');
const { AsyncLocalStorageContextManager } = require('@opentelemetry/context-async-hooks');
const { W3CTraceContextPropagator } = require('@opentelemetry/core');
const { InMemorySpanExporter, SimpleSpanProcessor, TracerProvider } = require('@opentelemetry/sdk-trace');

const exporter = new InMemorySpanExporter();
const tracerProvider = new TracerProvider({ spanProcessors: [new SimpleSpanProcessor({ exporter })] });
context.setGlobalContextManager(new AsyncLocalStorageContextManager().enable());
propagation.setGlobalPropagator(new W3CTraceContextPropagator());
const instrumentation = new KafkaJsInstrumentation();
instrumentation.setTracerProvider(tracerProvider);
const { Kafka, logLevel } = require('kafkajs');

(async () => {${roundTrip}
  const spans = exporter.getFinishedSpans();
  console.log(spans.map(({ name }) => name).join(', '));
  console.log(new Set(spans.map((span) => span.spanContext().traceId)).size, 'trace');
})();
`;

/** Loads the hooks of Datadog's tracer without starting the tracer, so that nothing connects to an agent. */
const datadogApplication = `
require('dd-trace');
require('dd-trace/packages/datadog-instrumentations');
const { subscribe } = require('node:diagnostics_channel');
subscribe('dd-trace:instrumentation:load', () => {});
for (const name of ['produce', 'consume']) subscribe('apm:kafkajs:' + name + ':start', () => console.log(name));
const { Kafka, logLevel } = require('kafkajs');

(async () => {${roundTrip}
})();
`;

const compilerOptions = {
  module: 'nodenext',
  target: 'es2022',
  lib: ['esnext'],
  strict: true,
  skipLibCheck: true,
  experimentalDecorators: true,
  emitDecoratorMetadata: true,
  types: ['node'],
  typeRoots: [join(root, 'node_modules', '@types')],
};

let temporary: TemporaryDirectory;
let directory: string;

beforeAll(async () => {
  temporary = await makeTemporaryDirectory();
  directory = temporary.path;
  const [packed] = await packLibraries(directory, ['@streambus/kafkajs']);
  await install(
    directory,
    `kafkajs@file:${packed}`,
    'dd-trace@6',
    ...['@nestjs/common@12', '@nestjs/core@12', '@nestjs/microservices@12', 'reflect-metadata', 'rxjs'],
    ...['api@1.10', 'context-async-hooks@3', 'core@3', 'instrumentation-kafkajs@0.36', 'sdk-trace@3'].map(
      (name) => `@opentelemetry/${name}`,
    ),
  );
}, 600_000);

afterAll(() => temporary?.[Symbol.asyncDispose]());

describe('@streambus/kafkajs, installed under the name kafkajs', () => {
  it('runs a server and a client of NestJS, with requests and replies', async () => {
    await writeFile(join(directory, 'nest.mts'), nestApplication);
    await writeFile(join(directory, 'tsconfig.json'), JSON.stringify({ compilerOptions, files: ['nest.mts'] }));
    await runIn({ directory }, join(root, 'node_modules', '.bin', 'tsc'), '-p', 'tsconfig.json');
    await using broker = await startBroker();
    const output = await runIn({ directory }, process.execPath, 'nest.mjs', broker.bootstrap);
    expect(output.trim().split('\n')).toEqual(['1 coffee', '2 coffee', '3 coffee', 'no more coffee']);
  });

  it('is traced by the instrumentation of OpenTelemetry for kafkajs', async () => {
    await writeFile(join(directory, 'traced.cjs'), tracedApplication);
    await using broker = await startBroker();
    const output = await runIn({ directory }, process.execPath, 'traced.cjs', broker.bootstrap);
    expect(output.trim().split('\n')).toEqual(['send traced, process traced', '1 trace']);
  });

  it("is found by the hooks of Datadog's tracer", async () => {
    await writeFile(join(directory, 'datadog.cjs'), datadogApplication);
    await using broker = await startBroker();
    expect(await runIn({ directory }, process.execPath, 'datadog.cjs', broker.bootstrap)).toBe('produce\nconsume\n');
  });
});
