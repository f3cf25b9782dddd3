import { apis, createProtocolClient } from '@streambus/kafka';
import type { Connection, Deferred } from '@streambus/runtime';
import {
  createManualClock,
  createMemoryNetwork,
  createRecordingLogger,
  type ManualClock,
  type RecordingLogger,
} from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import type { IdentifiedConnection } from './connection-options.ts';
import type { Handler } from './handler.ts';
import { KafkaServer } from './kafka-server.ts';
import { RequestRouter } from './request-router.ts';
import { createServerMetrics } from './server-metrics.ts';
import { defaultServerOptions } from './server-options.ts';

const echoPrincipal = {
  api: apis.metadata,
  handle: (_request, { principal }) => ({ brokers: [], topics: [], clusterId: principal.name, controllerId: 1 }),
} satisfies Handler<typeof apis.metadata>;

interface Bench extends AsyncDisposable {
  readonly clock: ManualClock;
  readonly logger: RecordingLogger;
  readonly server: KafkaServer;
  /** Accepted connections, whose handshakes the test completes. */
  readonly handshakes: { readonly raw: Connection; readonly result: Deferred<IdentifiedConnection> }[];
  connect(): Promise<Connection>;
}

async function startServer(): Promise<Bench> {
  const clock = createManualClock();
  const network = createMemoryNetwork({ clock });
  const logger = createRecordingLogger();
  const metrics = createServerMetrics();
  const handshakes: Bench['handshakes'] = [];
  const server = new KafkaServer(
    { ...defaultServerOptions, maxConnections: 2 },
    { network, clock, logger, metrics, onFatal: (error) => expect.unreachable(error.message) },
  );
  const secure = (raw: Connection): Promise<IdentifiedConnection> => {
    const result = Promise.withResolvers<IdentifiedConnection>();
    handshakes.push({ raw, result });
    return result.promise;
  };
  const address = await server.bind({ host: '127.0.0.1', port: 0 }, { listener: 'OUTSIDE', secure });
  server.open(new RequestRouter([echoPrincipal as unknown as Handler], (api) => metrics.request(api), clock));
  return {
    clock,
    logger,
    server,
    handshakes,
    connect: () => clock.until(network.connect(address, { timeoutMs: 1000 })),
    [Symbol.asyncDispose]: () => clock.until(server.close(0)),
  };
}

it('serves a client under the name in its certificate, once its connection is secured', async () => {
  await using bench = await startServer();
  const { clock, handshakes } = bench;
  const client = createProtocolClient(await bench.connect(), { clock, clientId: 'test' });
  const response = client.call(apis.metadata, 9, { topics: [] });
  await clock.settle();
  const [handshake] = handshakes;
  handshake?.result.resolve({ connection: handshake.raw, principal: { type: 'User', name: 'CN=billing' } });
  expect(await clock.until(response)).toMatchObject({ clusterId: 'CN=billing' });
});

it('counts connections during their handshake, and says why one has failed', async () => {
  await using bench = await startServer();
  const { clock, handshakes, server, logger } = bench;
  for (let count = 0; count < 3; count++) await bench.connect();
  await clock.settle();
  expect([handshakes.length, server.connectionCount]).toEqual([2, 2]);
  handshakes[0]?.result.reject(new Error('TLS handshake with 127.0.0.1:1: the client does not use TLS'));
  await clock.settle();
  expect(server.connectionCount).toBe(1);
  expect(logger.lines.at(-1)).toMatchObject({
    message: expect.stringMatching(/does not use TLS, which this listener requires; set security\.protocol=SSL/),
    fields: { listener: 'OUTSIDE' },
  });
});
