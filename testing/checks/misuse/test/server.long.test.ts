import { apis, createProtocolClient } from '@streambus/kafka';
import { type Connection, createConnectionPair, delay, type SocketAddress } from '@streambus/runtime';
import { anonymous, createPlainExchange } from '@streambus/security';
import { createServerMetrics, KafkaServer, RequestRouter } from '@streambus/server';
import { misuse, reasons, type Trial } from '../src/misuse.ts';

const address = { host: '127.0.0.1', port: 0 };
const metrics = createServerMetrics();
const ports = (t: Trial) => ({ network: t.network, clock: t.clock, logger: t.logger, metrics, onFatal: t.report });
const listGroups = { api: apis.listGroups, handle: () => ({ errorCode: 0, groups: [] }) };
const router = (t: Trial) => new RequestRouter([listGroups], metrics.request, t.clock);

const listener = () => ({
  secure: async (connection: Connection) => ({ connection, principal: anonymous }),
  serveHttp: () => () => {},
  login: {
    mechanisms: ['PLAIN'],
    failureDelayMs: 0,
    isStale: () => false,
    onRevoked: () => () => {},
    start: () => createPlainExchange(async () => anonymous),
  },
});

/** One client authenticates, and another speaks HTTP. */
async function visit(t: Trial, connect: () => Promise<Connection>): Promise<void> {
  const client = createProtocolClient(await connect(), { clock: t.clock });
  await client.call(apis.saslHandshake, 1, { mechanism: 'PLAIN' }).catch(() => {});
  await client.call(apis.saslAuthenticate, 1, { authBytes: Buffer.from('\0a\0b') }).catch(() => {});
  await client.call(apis.listGroups, 0, {}).catch(() => {});
  const http = await connect();
  http.start({ onData() {}, onDrain() {}, onEnd() {}, onClose() {} });
  http.write([Buffer.from('GET / HTTP/1.1\r\n\r\n')]);
  await delay(t.clock, 10);
  http.destroy();
}

function useListener(bound: SocketAddress, t: Trial, server: KafkaServer): Promise<void> {
  server.open(router(t));
  return visit(t, () => t.network.connect(bound, { timeoutMs: 1000 }));
}

await misuse('@streambus/server', {
  opaque: ['Api', 'ServerMetrics', 'Omit', 'Principal'],
  examples: {
    KafkaServer: {
      args: (t) => [listener(), ports(t)],
      use: async (server: KafkaServer, t) => useListener(await server.bind(address), t, server),
    },
    'KafkaServer().bind': { args: () => [address, listener()], use: useListener },
    'KafkaServer().serve': () => [{ connection: createConnectionPair(address, address).server, principal: anonymous }],
    'KafkaServer().open': (t) => [router(t)],
    'KafkaServer().close': () => [0],
    'KafkaServer().disconnect': () => [address],
    'KafkaServer().limitConnectionAge': () => [1000],
    RequestRouter: {
      args: (t) => [[listGroups], metrics.request, t.clock, 10_000],
      async use(own: RequestRouter, t) {
        const server = new KafkaServer({}, ports(t));
        t.defer(() => server.close(0));
        server.open(own);
        const connection = await t.network.connect(await server.bind(address), { timeoutMs: 1000 });
        await createProtocolClient(connection, { clock: t.clock }).call(apis.listGroups, 0, {});
      },
    },
  },
  documented: {
    'called only after a failed assertion': [
      'KafkaServer(dependencies.onFatal: throws)',
      'KafkaServer(dependencies.onFatal: rejects)',
    ],
    'the client is already secured and speaks Kafka': [
      'KafkaServer().serve(own.se*: throws)',
      'KafkaServer().serve(own.se*: re*)',
    ],
  },
  exempt: {
    [reasons.pure]: 'errorResponse',
    [reasons.brokerPart]: 'RequestRouter().route RequestRouter().dispatch createServerMetrics()',
    'callbacks of the application, which the default options leave unset':
      'defaultServerOptions.secure defaultServerOptions.serveHttp defaultServerOptions.login.start defaultServerOptions.login.onRevoked',
  },
});
