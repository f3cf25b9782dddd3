import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import * as openTelemetry from '@opentelemetry/api';
import { AsyncLocalStorageContextManager } from '@opentelemetry/context-async-hooks';
import { CompositePropagator, W3CBaggagePropagator, W3CTraceContextPropagator } from '@opentelemetry/core';
import { MeterProvider, MetricReader } from '@opentelemetry/sdk-metrics';
import {
  InMemorySpanExporter,
  type ReadableSpan,
  SimpleSpanProcessor,
  type SpanProcessor,
  TracerProvider,
} from '@opentelemetry/sdk-trace';
import { type Cluster, connect, RetryAfter, workBatches } from '@streambus/client';
import { startBroker, type TestBroker } from 'streambus/testing';
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest';

const { context, metrics, propagation, SpanKind, SpanStatusCode, trace } = openTelemetry;

class ManualReader extends MetricReader {
  protected async onForceFlush(): Promise<void> {}
  protected async onShutdown(): Promise<void> {}
}

const exporter = new InMemorySpanExporter();
const processor: SpanProcessor = new SimpleSpanProcessor({ exporter });
const reader = new ManualReader();
let tracer: openTelemetry.Tracer;
let broker: TestBroker;
let cluster: Cluster;

beforeAll(async () => {
  broker = await startBroker();
  // The SDK may be registered after the client was created.
  cluster = connect(broker.bootstrap, { openTelemetry });
  openTelemetry.trace.setGlobalTracerProvider(new TracerProvider({ spanProcessors: [processor] }));
  openTelemetry.context.setGlobalContextManager(new AsyncLocalStorageContextManager().enable());
  const propagators = [new W3CTraceContextPropagator(), new W3CBaggagePropagator()];
  openTelemetry.propagation.setGlobalPropagator(new CompositePropagator({ propagators }));
  tracer = trace.getTracer('shop');
  metrics.setGlobalMeterProvider(new MeterProvider({ readers: [reader] }));
});

beforeEach(() => exporter.reset());

afterAll(async () => {
  await cluster.close();
  await broker.close();
  for (const api of [trace, context, propagation, metrics]) api.disable();
});

const spansNamed = (name: string): ReadableSpan[] => exporter.getFinishedSpans().filter((span) => span.name === name);
const idOf = (span: ReadableSpan | undefined): string | undefined => span?.spanContext().spanId;

/** Sends one HTTP request with a `traceparent` to a server that continues its trace, as instrumented servers do. */
async function request(traceId: string, handle: () => Promise<unknown>): Promise<void> {
  await using server = createServer((incoming, response) => {
    const parent = propagation.extract(context.active(), incoming.headers);
    void tracer.startActiveSpan('POST /mails', { kind: SpanKind.SERVER }, parent, async (span) => {
      await handle().catch(() => response.writeHead(500));
      span.end();
      response.end();
    });
  });
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/mails`;
  const response = await fetch(url, { method: 'POST', headers: { traceparent: `00-${traceId}-00f067aa0ba902b7-01` } });
  expect(response.status).toBe(200);
}

function untilTestEnds(): { readonly signal: AbortSignal } {
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  return { signal: stop.signal };
}

it('continues one trace from an HTTP request through a delay and a retry to the handler', async () => {
  const traceId = '1'.repeat(32);
  await cluster.admin.createTopic('mails', { partitions: 1, config: { 'streambus.delay.enable': true } });
  await request(traceId, () => cluster.send('mails', { value: 'Welcome', delayMs: 300 }));
  const dueTimes: (string | undefined)[] = [];
  void cluster.run('mails', { group: 'mailers', retryDelayMs: 10, ...untilTestEnds(), onError() {} }, (mail) => {
    if (dueTimes.push(mail.header('streambus.deliver-at')) === 1) throw new RangeError('the mailbox is full');
    tracer.startSpan('smtp').end();
  });
  await expect.poll(() => spansNamed('process mails')).toHaveLength(2);

  expect(dueTimes).toEqual([expect.any(String), expect.any(String)]);
  const spans = exporter.getFinishedSpans();
  expect(spans.map((span) => span.spanContext().traceId)).toEqual(Array(5).fill(traceId));
  const [send] = spansNamed('send mails');
  const [failed, retried] = spansNamed('process mails');
  const common = { 'messaging.system': 'kafka', 'messaging.destination.name': 'mails' };
  expect(send).toMatchObject({
    kind: SpanKind.PRODUCER,
    parentSpanContext: { spanId: idOf(spansNamed('POST /mails')[0]) },
    attributes: { ...common, 'messaging.operation.type': 'send', 'messaging.destination.partition.id': '0' },
  });
  const processed = { kind: SpanKind.CONSUMER, parentSpanContext: { spanId: idOf(send) } };
  expect(failed).toMatchObject({
    ...processed,
    status: { code: SpanStatusCode.ERROR },
    attributes: { 'error.type': 'RangeError', 'streambus.attempt': 1 },
  });
  expect(retried).toMatchObject({
    ...processed,
    status: { code: SpanStatusCode.UNSET },
    attributes: { ...common, 'messaging.consumer.group.name': 'mailers', 'streambus.attempt': 2 },
  });
  expect(spansNamed('smtp')[0]?.parentSpanContext?.spanId).toBe(idOf(retried));

  const { resourceMetrics } = await reader.collect();
  const totals = resourceMetrics.scopeMetrics[0]?.metrics.map(({ descriptor, dataPoints }) => [
    descriptor.name,
    dataPoints
      .filter(({ attributes }) => attributes['messaging.destination.name'] === 'mails')
      .map(({ value }) => (typeof value === 'number' ? value : value.count)),
  ]);
  expect(Object.fromEntries(totals ?? [])).toEqual({
    'messaging.client.sent.messages': [1],
    'messaging.client.operation.duration': [1],
    'messaging.client.consumed.messages': [2],
    'messaging.process.duration': [1, 1],
  });
});

it('keeps the trace in a dead letter', async () => {
  const traceId = '2'.repeat(32);
  await request(traceId, () => cluster.send('orders', { value: 'tea', headers: { shop: 'north' } }));
  const options = { group: 'kitchen', maxAttempts: 1, deadLetterTopic: 'failed', ...untilTestEnds(), onError() {} };
  await cluster.admin.createTopic('failed', { partitions: 1 });
  // The span in which a consumer happens to be started is not the parent of its work.
  tracer.startActiveSpan('startup', () => {
    void cluster.run('orders', options, () => Promise.reject(new Error('no tea')));
  });
  const { value: letter } = await cluster.read('failed', untilTestEnds())[Symbol.asyncIterator]().next();
  expect(letter?.header('traceparent')).toBe(`00-${traceId}-${idOf(spansNamed('send orders')[0])}-01`);
  expect(letter?.header('shop')).toBe('north');
  expect(spansNamed('process orders')[0]?.spanContext().traceId).toBe(traceId);
});

it('gives the spans of adds and of handlers the id of their job', async () => {
  const queue = cluster.queue('invoices');
  const ids = [(await queue.add(1, { id: 'march' })).id, (await queue.add(2)).id];
  await cluster.transaction('invoicing', async (transaction) => void ids.push((await transaction.add(queue, 3)).id));
  void queue.work(untilTestEnds(), () => {});
  await expect.poll(() => spansNamed('process invoices')).toHaveLength(3);
  for (const name of ['send invoices', 'process invoices'])
    expect(spansNamed(name).map(({ attributes }) => attributes['messaging.message.id'])).toEqual(ids);
  await cluster.send('events', { value: 'not a job' });
  expect(spansNamed('send events')[0]?.attributes).not.toHaveProperty(['messaging.message.id']);
});

it('links the span of a batch of jobs to their adds, and counts each job', async () => {
  const queue = cluster.queue('rows');
  for (const id of ['a', 'b']) await queue.add(id, { id });
  void workBatches(queue, { maxJobs: 2, maxWaitMs: 60_000, ...untilTestEnds() }, () => {});
  await expect.poll(() => spansNamed('process rows')).toHaveLength(1);
  const [span] = spansNamed('process rows');
  expect(span?.attributes['messaging.batch.message_count']).toBe(2);
  expect(span?.links.map(({ context, attributes }) => [context.spanId, attributes])).toEqual(
    spansNamed('send rows').map((add, index) => [idOf(add), { 'messaging.message.id': 'ab'[index] }]),
  );
  const { resourceMetrics } = await reader.collect();
  const consumed = resourceMetrics.scopeMetrics[0]?.metrics.find(
    ({ descriptor }) => descriptor.name === 'messaging.client.consumed.messages',
  );
  expect(consumed?.dataPoints).toContainEqual(
    expect.objectContaining({
      value: 2,
      attributes: expect.objectContaining({ 'messaging.destination.name': 'rows' }),
    }),
  );
});

it('reports one span for sendAll, whose context all records have', async () => {
  await cluster.sendAll('lines', [{ value: 'a' }, { value: 'b' }]);
  const [span] = spansNamed('send lines');
  expect(span?.attributes['messaging.batch.message_count']).toBe(2);
  const parents = [];
  for await (const line of cluster.read('lines', { until: 'end' })) parents.push(line.header('traceparent'));
  expect(parents).toEqual(Array(2).fill(`00-${span?.spanContext().traceId}-${idOf(span)}-01`));
});

it('marks the span of a failed send with the error code', async () => {
  await cluster.admin.createTopic('plain', { partitions: 1 });
  await expect(cluster.send('plain', { value: 'a', delayMs: 5 })).rejects.toThrow('would ignore delayMs');
  expect(spansNamed('send plain')).toMatchObject([{ attributes: { 'error.type': 'CLIENT_INVALID' } }]);
});

it.each(['onStart', 'onEnd'] as const)('sends although a span processor throws in %s', async (hook) => {
  const emitWarning = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  const broken = vi.spyOn(processor, hook).mockImplementation(() => {
    throw new Error(hook);
  });
  onTestFinished(() => {
    for (const spy of [emitWarning, broken]) spy.mockRestore();
  });
  await expect(cluster.send('lines', { value: 'a' })).resolves.toMatchObject({ topic: 'lines' });
  expect(emitWarning).toHaveBeenCalledWith(`OpenTelemetry threw: ${hook}`, 'StreamBusWarning', 'SB_CALLBACK_THREW');
});

it('keeps headers that are given as an iterator', async () => {
  await cluster.admin.createTopic('tenants', { partitions: 1 });
  const record = () => ({ value: 'x', headers: new Map([['tenant', 'a']]).entries() });
  await cluster.send('tenants', record());
  await cluster.sendAll('tenants', [record()]);
  const tenants: unknown[] = [];
  for await (const each of cluster.read('tenants', { until: 'end' })) tenants.push(each.header('tenant'));
  expect(tenants).toEqual(['a', 'a']);
});

it('rejects sendAll for a record with invalid headers', async () => {
  const records = [{ value: 'x', headers: 'a=1' as never }];
  await expect(cluster.sendAll('tenants', records)).rejects.toMatchObject({ code: 'CLIENT_INVALID' });
});

it('does not report a RetryAfter as an error', async () => {
  await cluster.send('limited', { value: 'call' });
  void cluster.run('limited', { group: 'limited', ...untilTestEnds() }, (_, { attempt }) => {
    if (attempt === 1) throw new RetryAfter(1);
  });
  await expect.poll(() => spansNamed('process limited')).toHaveLength(2);
  expect(spansNamed('process limited')[0]?.status.code).toBe(SpanStatusCode.UNSET);
});

it('lists the header names for propagators that search them by prefix', async () => {
  await cluster.send('baggage', { value: 'call', headers: { 'uberctx-tenant': 'ann' } });
  using extract = vi.spyOn(propagation, 'extract');
  void cluster.run('baggage', { group: 'baggage', ...untilTestEnds() }, () => {});
  await expect.poll(() => spansNamed('process baggage')).toHaveLength(1);
  expect(extract.mock.calls.flatMap(([, carrier, getter]) => getter?.keys(carrier))).toContain('uberctx-tenant');
});
