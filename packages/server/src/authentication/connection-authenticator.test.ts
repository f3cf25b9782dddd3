import {
  type Api,
  apis,
  apiVersionsRows,
  createFrameCutter,
  createProtocolClient,
  encodeRequest,
  type RequestInputOf,
} from '@streambus/kafka';
import { silentLogger } from '@streambus/runtime';
import {
  createManualClock,
  createMemoryNetwork,
  createRecordingLogger,
  type ManualClock,
} from '@streambus/runtime/testing';
import { createPlainExchange } from '@streambus/security';
import { describe, expect, it } from 'vitest';
import type { AnyHandler, Handler } from '../handler.ts';
import { KafkaServer } from '../kafka-server.ts';
import { RequestRouter } from '../request-router.ts';
import { createServerMetrics } from '../server-metrics.ts';
import { defaultServerOptions } from '../server-options.ts';
import type { LoginService } from './login-service.ts';

const login: LoginService = {
  mechanisms: ['PLAIN'],
  failureDelayMs: 100,
  start: () =>
    createPlainExchange(async (user, password) => (password === 'secret' ? { type: 'User', name: user } : undefined)),
};

const handlers = [
  { api: apis.apiVersions, handle: () => ({ errorCode: 0, apiKeys: apiVersionsRows([apis.apiVersions]) }) },
  {
    api: apis.metadata,
    handle: (_request, { principal }) => ({ brokers: [], topics: [], clusterId: principal.name, controllerId: 1 }),
  } satisfies Handler<typeof apis.metadata>,
  { api: apis.saslHandshake, handle: () => ({ errorCode: 34, mechanisms: [] }) },
] as unknown as Handler[];

interface Bench extends AsyncDisposable {
  readonly clock: ManualClock;
  /** Sends bytes and returns the frames that come back. */
  exchange(chunks: readonly Uint8Array[]): Promise<readonly Buffer[]>;
  connect(): Promise<TestClient>;
}

interface TestClient {
  /** Resolves with the response, or `closed`. */
  call<A extends Api>(api: A, version: number, request: RequestInputOf<A>): Promise<unknown>;
}

async function startServer(
  maxSessionMs = 0,
  own: Partial<LoginService> = {},
  more: readonly AnyHandler[] = [],
): Promise<Bench> {
  const clock = createManualClock();
  const network = createMemoryNetwork({ clock });
  const metrics = createServerMetrics();
  const server = new KafkaServer(
    { ...defaultServerOptions, login: { ...login, maxSessionMs, ...own } },
    { network, clock, logger: silentLogger, metrics, onFatal: (error) => expect.unreachable(error.message) },
  );
  const address = await server.bind({ host: '127.0.0.1', port: 0 });
  server.open(new RequestRouter([...handlers, ...more], (api) => metrics.request(api), clock));
  return {
    clock,
    async exchange(chunks) {
      const connection = await clock.until(network.connect(address, { timeoutMs: 1000 }));
      const cutter = createFrameCutter();
      const frames: Buffer[] = [];
      connection.start({
        onData: (chunk) => void frames.push(...cutter.push(chunk).map((frame) => Buffer.from(frame))),
        onClose: () => void frames.push(Buffer.from('closed')),
      });
      connection.write(chunks);
      await clock.advance(login.failureDelayMs);
      connection.destroy();
      return frames;
    },
    async connect() {
      const client = createProtocolClient(await clock.until(network.connect(address, { timeoutMs: 1000 })), { clock });
      return {
        async call(api, version, request) {
          const response = client.call(api, version, request).catch(() => 'closed');
          await clock.advance(login.failureDelayMs);
          return response;
        },
      };
    },
    async [Symbol.asyncDispose]() {
      await clock.until(server.close(0));
    },
  };
}

const software = { clientSoftwareName: 'test', clientSoftwareVersion: '1' };
const plain = (text: string): { authBytes: Uint8Array } => ({ authBytes: Buffer.from(text) });
const metadata = { topics: [{ name: 'orders' }] };

it('lets a client in that asks for the versions, shakes hands and knows the password', async () => {
  await using bench = await startServer();
  const client = await bench.connect();
  expect(await client.call(apis.apiVersions, 3, software)).toMatchObject({ errorCode: 0 });
  const handshake = await client.call(apis.saslHandshake, 1, { mechanism: 'PLAIN' });
  expect(handshake).toEqual({ errorCode: 0, mechanisms: ['PLAIN'] });
  expect(await client.call(apis.saslAuthenticate, 2, plain('\0alice\0secret'))).toMatchObject({ errorCode: 0 });
  expect(await client.call(apis.metadata, 9, metadata)).toMatchObject({ clusterId: 'alice' });
});

it('refuses a wrong password after the delay, and ends the connection', async () => {
  await using bench = await startServer();
  const client = await bench.connect();
  await client.call(apis.saslHandshake, 1, { mechanism: 'PLAIN' });
  const response = client.call(apis.saslAuthenticate, 2, plain('\0alice\0guess'));
  expect(await response).toMatchObject({ errorCode: 58, authBytes: Buffer.of() });
  expect(await client.call(apis.saslAuthenticate, 2, plain('\0alice\0secret'))).toBe('closed');
});

it.each([
  ['any other request', [], apis.metadata],
  ['a second request for the versions', [apis.apiVersions], apis.apiVersions],
  ['a password without a handshake', [apis.apiVersions], apis.saslAuthenticate],
])('closes the connection without a response to %s', async (_case, before, api: Api) => {
  await using bench = await startServer();
  const client = await bench.connect();
  for (const earlier of before) expect(await client.call(earlier, 3, software)).toMatchObject({ errorCode: 0 });
  expect(await client.call(api, 2, { ...metadata, ...plain('') } as RequestInputOf<Api>)).toBe('closed');
});

it('refuses another request after the handshake in its own format, and ends the connection', async () => {
  await using bench = await startServer();
  const client = await bench.connect();
  await client.call(apis.saslHandshake, 1, { mechanism: 'PLAIN' });
  expect(await client.call(apis.metadata, 9, metadata)).toMatchObject({
    topics: [{ errorCode: 34, name: 'orders', partitions: [] }],
  });
  expect(await client.call(apis.saslHandshake, 1, { mechanism: 'PLAIN' })).toBe('closed');
});

it('lets a client ask for the versions again if the server does not have the version of its request', async () => {
  await using bench = await startServer();
  const later = Buffer.concat(encodeRequest(apis.apiVersions, 4, { correlationId: 1 }, software));
  later.writeInt16BE(99, 6);
  const now = encodeRequest(apis.apiVersions, 4, { correlationId: 2 }, software);
  const responses = await bench.exchange([later, ...now]);
  expect(responses.map((frame) => frame.readInt32BE(0))).toEqual([1, 2]);
});

const shakeHands = encodeRequest(apis.saslHandshake, 0, { correlationId: 1 }, { mechanism: 'PLAIN' });
const framed = (text: string): Uint8Array[] => [Uint8Array.of(0, 0, 0, text.length), Buffer.from(text)];

it('exchanges messages without headers after a handshake of version 0, and reads the requests behind them', async () => {
  await using bench = await startServer();
  const request = encodeRequest(apis.metadata, 9, { correlationId: 7 }, metadata);
  const responses = await bench.exchange([...shakeHands, ...framed('\0alice\0secret'), ...request]);
  expect(responses.map((frame) => frame.length > 0 && frame.readInt32BE(0))).toEqual([1, false, 7]);
});

it('ends the connection without a response if a message without a header is refused', async () => {
  await using bench = await startServer();
  expect(await bench.exchange([...shakeHands, ...framed('\0alice\0guess')])).toHaveLength(2);
});

async function logIn(client: TestClient, user: string): Promise<unknown> {
  await client.call(apis.saslHandshake, 1, { mechanism: 'PLAIN' });
  return client.call(apis.saslAuthenticate, 2, plain(`\0${user}\0secret`));
}

it('refuses reauthentication where sessions do not end', async () => {
  await using bench = await startServer();
  const client = await bench.connect();
  expect(await logIn(client, 'alice')).toMatchObject({ errorCode: 0, sessionLifetimeMs: 0 });
  expect(await client.call(apis.saslHandshake, 1, { mechanism: 'PLAIN' })).toMatchObject({ errorCode: 34 });
  expect(await client.call(apis.metadata, 9, metadata)).toMatchObject({ clusterId: 'alice' });
});

it('lets a client prolong its session, and ends the connection after it', async () => {
  await using bench = await startServer(10_000);
  const client = await bench.connect();
  expect(await logIn(client, 'alice')).toMatchObject({ errorCode: 0, sessionLifetimeMs: 10_000 });
  await bench.clock.advance(9_000);
  expect(await logIn(client, 'alice')).toMatchObject({ errorCode: 0, sessionLifetimeMs: 10_000 });
  await bench.clock.advance(9_000);
  expect(await client.call(apis.metadata, 9, metadata)).toMatchObject({ clusterId: 'alice' });
  await bench.clock.advance(1_000);
  expect(await client.call(apis.metadata, 9, metadata)).toBe('closed');
});

it('lets no other client take over a session', async () => {
  await using bench = await startServer(10_000);
  const client = await bench.connect();
  await logIn(client, 'alice');
  await bench.clock.advance(2_000);
  expect(await logIn(client, 'bob')).toMatchObject({ errorCode: 58 });
  expect(await client.call(apis.metadata, 9, metadata)).toBe('closed');
});

it('handles other requests between handshake and password as before authentication', async () => {
  await using bench = await startServer(10_000);
  const client = await bench.connect();
  await logIn(client, 'alice');
  await bench.clock.advance(2_000);
  await client.call(apis.saslHandshake, 1, { mechanism: 'PLAIN' });
  expect(await client.call(apis.metadata, 9, metadata)).toMatchObject({ topics: [{ errorCode: 34 }] });
  expect(await client.call(apis.metadata, 9, metadata)).toBe('closed');
});

it.each([
  [true, 'the client did not authenticate in time'],
  [false, 'the broker is still starting, or waits for a majority of its cluster'],
])('says why it closes a connection without authentication (open: %s)', async (isOpen, why) => {
  const [clock, logger, metrics] = [createManualClock(), createRecordingLogger(), createServerMetrics()];
  const network = createMemoryNetwork({ clock });
  const onFatal = (error: Error) => expect.unreachable(error.message);
  const server = new KafkaServer({ ...defaultServerOptions, login }, { network, clock, logger, metrics, onFatal });
  const address = await server.bind({ host: '127.0.0.1', port: 0 });
  if (isOpen) server.open(new RequestRouter(handlers, (api) => metrics.request(api), clock));
  await clock.until(network.connect(address, { timeoutMs: 1000 }));
  await clock.advance(60_000);
  expect(logger.lines.map(({ message }) => message)).toContain(`closed a connection: ${why}`);
  await clock.until(server.close(0));
});

describe.each([0, 60_000])('a revoked session with a lifetime of %i', (maxSessionMs) => {
  const removal = (name: string) => ({ deletions: [{ name, mechanism: 1 }], upsertions: [] });

  async function start() {
    const listeners = new Map<() => void, string>();
    const revoke = (): void => {
      for (const [listener, name] of listeners) if (name === 'ann') listener();
    };
    const revoking = (api: Api, response: object): AnyHandler => ({
      api,
      handle: () =>
        Promise.resolve()
          .then(revoke)
          .then(() => ({ throttleTimeMs: 0, ...response })),
    });
    const onRevoked: LoginService['onRevoked'] = ({ name }, listener) => {
      if (name === 'gone') listener();
      listeners.set(listener, name);
      return () => listeners.delete(listener);
    };
    const bench = await startServer(maxSessionMs, { onRevoked }, [
      revoking(apis.alterUserScramCredentials, { results: [] }),
      revoking(apis.listGroups, { errorCode: 0, groups: [] }),
    ]);
    const connectAs = async (name: string): Promise<TestClient> => {
      const client = await bench.connect();
      // A session with a lifetime is renewed once.
      for (let round = 0; round < (maxSessionMs > 0 ? 2 : 1); round++) {
        await client.call(apis.saslHandshake, 1, { mechanism: 'PLAIN' });
        await client.call(apis.saslAuthenticate, 2, plain(`\0${name}\0secret`));
      }
      return client;
    };
    return { ...bench, connectAs, connected: () => [...listeners.values()] };
  }

  it('is closed, idle or not, and gets no response', async () => {
    await using bench = await start();
    for (const name of ['ann', 'bob', 'gone']) await bench.connectAs(name);
    const busy = await bench.connectAs('ann');
    expect(bench.connected()).toEqual(['ann', 'bob', 'ann']);
    expect(await busy.call(apis.listGroups, 0, {})).toBe('closed');
    expect(bench.connected()).toEqual(['bob']);
  });

  it('can finish the removal of its own user', async () => {
    await using bench = await start();
    const client = await bench.connectAs('ann');
    const remove = () => client.call(apis.alterUserScramCredentials, 0, removal('ann'));
    expect([await remove(), await remove()]).toMatchObject([{ results: [] }, { results: [{ errorCode: 91 }] }]);
    await bench.clock.advance(5000);
    expect(bench.connected()).toEqual([]);
  });

  it('can do nothing else after that removal', async () => {
    await using bench = await start();
    const upsertions = [
      { name: 'ann', mechanism: 1, iterations: 4096, salt: Buffer.of(1), saltedPassword: Buffer.of(1) },
    ];
    for (const next of [
      (client: TestClient) => client.call(apis.metadata, 9, metadata),
      (client: TestClient) => client.call(apis.alterUserScramCredentials, 0, removal('bob')),
      (client: TestClient) => client.call(apis.alterUserScramCredentials, 0, { ...removal('ann'), upsertions }),
    ]) {
      const client = await bench.connectAs('ann');
      await client.call(apis.alterUserScramCredentials, 0, removal('ann'));
      expect(await next(client)).toBe('closed');
    }
  });
});
