import * as openTelemetry from '@opentelemetry/api';
import { AsyncLocalStorageContextManager } from '@opentelemetry/context-async-hooks';
import { CompositePropagator, W3CBaggagePropagator, W3CTraceContextPropagator } from '@opentelemetry/core';
import { TracerProvider } from '@opentelemetry/sdk-trace';
import { connect } from '@streambus/client';
import { hasPostgres } from '@streambus-testing/harness';
import knex, { type Knex } from 'knex';
import { describe, expect, it, onTestFinished } from 'vitest';
import { createOutbox, fromKnex, type Outbox } from '../src/index.ts';
import { countPending, readTopic, untilRelayed, useServers } from './support/use-servers.ts';

describe.skipIf(!hasPostgres())('an outbox (needs PostgreSQL)', () => {
  const servers = useServers();

  it('works in the transactions of Knex', async () => {
    const db = knex({ client: 'pg', connection: servers.url });
    onTestFinished(() => db.destroy());
    const outbox = createOutbox({ table: 'knex? $1 :name' });
    await outbox.install(fromKnex(db));
    const send = (trx: Knex, value: string) => outbox.send(fromKnex(trx), 'knex', { key: 'k', value });
    const undone = db.transaction((trx) =>
      Promise.all([send(trx, 'a'), send(trx, 'b'), Promise.reject(new Error('no'))]),
    );
    await expect(undone).rejects.toThrow('no');
    await db.transaction((trx) => Promise.all([send(trx, '? $1'), send(trx, 'second')]));
    await using _relay = outbox.relay({ pool: servers.pool, cluster: servers.cluster });
    await untilRelayed(servers.pool, 'knex? $1 :name');
    expect((await readTopic(servers.cluster, 'knex')).map(({ value }) => value)).toEqual(['? $1', 'second']);
    expect([await outbox.failed(fromKnex(db)), await outbox.retry(fromKnex(db), 'unknown')]).toEqual([[], false]);
  });

  it.each([
    ['commit', 3],
    ['rollback', 0],
  ] as const)('gives the connection of Knex one query at a time, and all rows before its %s', async (end, count) => {
    const db = knex({ client: 'pg', connection: servers.url });
    onTestFinished(() => db.destroy());
    const outbox = createOutbox({ table: end });
    await outbox.install(servers.pool);
    const trx = await db.transaction();
    const connection = await trx.client.acquireConnection();
    const original = connection.query.bind(connection);
    const started = Promise.withResolvers<void>();
    const concurrency: number[] = [];
    let running = 0;
    connection.query = (config: unknown, callback: (...results: unknown[]) => void) => {
      concurrency.push(++running);
      setImmediate(started.resolve);
      original(config, (...results: unknown[]) => {
        running--;
        callback(...results);
      });
    };
    const sent = Promise.all(['a', 'b', 'c'].map((value) => outbox.send(fromKnex(trx), end, { value })));
    await started.promise;
    await Promise.all([trx[end](), sent]);
    expect([concurrency, await countPending(servers.pool, end)]).toEqual([[1, 1, 1, 1], count]);
  });

  it('sends each row in the trace that inserted it, and none in that which started the relay', async () => {
    const { pool, broker } = servers;
    openTelemetry.trace.setGlobalTracerProvider(new TracerProvider());
    openTelemetry.context.setGlobalContextManager(new AsyncLocalStorageContextManager().enable());
    const propagators = [new W3CTraceContextPropagator(), new W3CBaggagePropagator()];
    openTelemetry.propagation.setGlobalPropagator(new CompositePropagator({ propagators }));
    onTestFinished(() => {
      for (const api of [openTelemetry.trace, openTelemetry.context, openTelemetry.propagation]) api.disable();
    });
    const tracer = openTelemetry.trace.getTracer('test');
    const traceOf = (work: () => Promise<unknown>) =>
      tracer.startActiveSpan('request', (span) => work().then(() => span.spanContext().traceId));
    async function tracesIn(name: string): Promise<(string | undefined)[]> {
      return await Array.fromAsync(
        cluster.read(name, { until: 'end' }),
        (record) => record.header('traceparent')?.split('-')[1],
      );
    }
    await using cluster = connect(broker.bootstrap, { openTelemetry });
    const plain = createOutbox({ table: 'traced' });
    await plain.install(pool);
    const outbox = createOutbox({ table: 'traced', openTelemetry });
    const queue = cluster.queue('traced-jobs', { partitions: 1 });
    const relayWith = (one: Outbox) =>
      traceOf(async () => {
        await using _relay = one.relay({ pool, cluster });
        await untilRelayed(pool, 'traced');
      });
    const sender = await traceOf(() => outbox.send(pool, 'traced', { key: 'k', value: 'first' }));
    const adders = [await traceOf(() => outbox.add(pool, queue, 1)), await traceOf(() => outbox.add(pool, queue, 2))];
    await plain.send(pool, 'traced', { key: 'k', value: 'second' });
    const starters = [await relayWith(outbox)];
    await plain.send(pool, 'traced', { key: 'k', value: 'third' });
    starters.push(await relayWith(plain));
    const traces = await tracesIn('traced');
    expect(traces).toEqual([sender, expect.any(String), expect.any(String)]);
    expect(new Set([...traces, ...starters]).size).toBe(5);
    expect(await tracesIn('traced-jobs')).toEqual(adders);
  });
});
