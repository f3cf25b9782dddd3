import { once } from 'node:events';
import { request } from 'node:http';
import { connect, type Socket } from 'node:net';
import {
  type Clock,
  declareMetric,
  type LogFields,
  type Logger,
  type MetricFamily,
  NetworkError,
  silentLogger,
} from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import { createManualClock } from '@streambus/runtime/testing';
import { afterEach, describe, expect, it } from 'vitest';
import { type AdminServer, startAdminServer } from './admin-server.ts';
import type { AdminAuthenticator, AdminCredentials } from './basic-auth.ts';
import type { ReadinessCheck } from './routes.ts';

const gauge = (source: () => number): MetricFamily =>
  declareMetric({ type: 'gauge', name: 'test_gauge', help: 'A gauge.', source });

interface Running {
  readonly server: AdminServer;
  readonly checks: ReadinessCheck[];
  get(path: string, init?: RequestInit): Promise<Response>;
}

const running: AdminServer[] = [];
afterEach(async () => {
  for (const server of running.splice(0)) await server.close();
});

interface Given {
  readonly host?: string;
  readonly clock?: Clock;
  readonly logger?: Logger;
  readonly readiness?: () => readonly ReadinessCheck[];
  readonly metric?: MetricFamily;
  readonly checkLogin?: AdminAuthenticator;
}

async function start(given: Given = {}): Promise<Running> {
  const checks: ReadinessCheck[] = [{ name: 'storage', ready: true }];
  const server = await startAdminServer(
    { listen: { host: given.host ?? '127.0.0.1', port: 0 }, version: '1.2.3' },
    {
      clock: given.clock ?? nodeClock,
      logger: given.logger ?? silentLogger,
      collectMetrics: () => [given.metric ?? gauge(() => 1)],
      readiness: given.readiness ?? (() => checks),
      checkLogin: given.checkLogin,
    },
  );
  running.push(server);
  const host = server.address.host.includes(':') ? `[${server.address.host}]` : server.address.host;
  return { server, checks, get: (path, init) => fetch(`http://${host}:${server.address.port}${path}`, init) };
}

describe('health', () => {
  it('is live while the process responds', async () => {
    const admin = await start();
    admin.server.open();
    const response = await admin.get('/health/live');
    expect([response.status, await response.json()]).toEqual([200, { status: 'live' }]);
  });

  it('is ready when every check is, and says which is not', async () => {
    const admin = await start();
    admin.server.open();
    expect((await admin.get('/health/ready')).status).toBe(200);
    admin.checks.push({ name: 'metadata quorum', ready: false, detail: 'no leader' });
    const response = await admin.get('/health/ready');
    expect([response.status, await response.json()]).toEqual([
      503,
      {
        status: 'not ready',
        checks: [
          { name: 'storage', ready: true },
          { name: 'metadata quorum', ready: false, detail: 'no leader' },
        ],
      },
    ]);
  });

  it('is ready with trouble elsewhere in the cluster, shows it, and has a path for those who wait for its end', async () => {
    const admin = await start();
    admin.server.open();
    expect((await admin.get('/health/cluster')).status).toBe(200);
    const warnings = ['16 partitions have no leader'];
    admin.checks.push({ name: 'replication', ready: true, detail: 'some', warnings });
    const ready = await admin.get('/health/ready');
    const checks = [
      { name: 'storage', ready: true },
      { name: 'replication', ready: true, detail: 'some' },
    ];
    expect([ready.status, await ready.json()]).toEqual([200, { status: 'ready', warnings, checks }]);
    admin.checks.push({ name: 'broker', ready: false, detail: 'fenced' });
    const cluster = await admin.get('/health/cluster');
    expect([cluster.status, await cluster.json()]).toEqual([
      503,
      { status: 'unhealthy', problems: ['this broker: broker: fenced', ...warnings] },
    ]);
  });
});

/** What a probe gets, with its own words on the wire. */
async function responseTo(admin: Running, request: string): Promise<string> {
  const socket = await connectTo(admin);
  const closed = closeOf(socket);
  let response = '';
  socket.on('data', (chunk: Buffer) => {
    response += chunk.toString();
  });
  socket.write(request);
  await closed;
  return response;
}

describe('probes', () => {
  const live = { 'content-type': 'application/json; charset=utf-8', 'content-length': '17', connection: 'close' };

  it.each([
    ['HTTP/1.0 without a host', 'GET /health/live HTTP/1.0\r\n\r\n'],
    ['an empty host', 'GET /health/live HTTP/1.1\r\nHost:\r\nConnection: close\r\n\r\n'],
    ['a host with a zone', 'GET /health/live HTTP/1.1\r\nHost: [fe80::1%25eth0]:9644\r\nConnection: close\r\n\r\n'],
    ['a host that is no host', 'GET /health/live HTTP/1.1\r\nHost: any thing\r\nConnection: close\r\n\r\n'],
    ['a query', 'GET /health/live?at=1 HTTP/1.1\r\nHost: broker_1:9644\r\nConnection: close\r\n\r\n'],
    ['HEAD', 'HEAD /health/live HTTP/1.1\r\nHost: broker\r\nConnection: close\r\n\r\n'],
  ])('get the same response with %s', async (_, request) => {
    const admin = await start();
    admin.server.open();
    const [head = '', body] = (await responseTo(admin, request)).split('\r\n\r\n');
    const [status, ...lines] = head.split('\r\n');
    const headers = new Map(lines.map((line) => [line.slice(0, line.indexOf(':')).toLowerCase(), line]));
    expect(status).toBe('HTTP/1.1 200 OK');
    for (const [name, value] of Object.entries(live)) {
      expect(headers.get(name)?.slice(name.length + 2)).toBe(value);
    }
    expect([...headers.keys()].sort()).toEqual(['connection', 'content-length', 'content-type', 'date']);
    expect(body).toBe(request.startsWith('HEAD') ? '' : '{"status":"live"}');
  });

  it('leave the global objects of the process as they were', async () => {
    const before = [globalThis.Request, globalThis.Response];
    const admin = await start();
    admin.server.open();
    await admin.get('/health/live');
    expect([globalThis.Request, globalThis.Response]).toEqual(before);
  });

  it('get 500 when a response cannot be made, and the log has the reason', async () => {
    const errors: unknown[] = [];
    const logger = { ...silentLogger, error: ({ err }: LogFields) => void errors.push(err) };
    const failure = new Error('no state');
    const fail = (): never => {
      throw failure;
    };
    const admin = await start({ logger, readiness: fail });
    admin.server.open();
    const response = await admin.get('/health/ready');
    expect([response.status, await response.json()]).toEqual([
      500,
      { error: 'internal error: the log of the broker has the reason' },
    ]);
    expect(errors).toEqual([failure]);
  });

  it('see a scrape break off when a metric cannot be read, and the log has the reason', async () => {
    const errors: unknown[] = [];
    const logger = { ...silentLogger, error: ({ err }: LogFields) => void errors.push(err) };
    const failure = new Error('no value');
    const admin = await start({
      logger,
      metric: gauge(() => {
        throw failure;
      }),
    });
    admin.server.open();
    await expect(admin.get('/metrics').then((response) => response.text())).rejects.toThrow();
    expect(errors).toEqual([failure]);
    expect((await admin.get('/health/live')).status).toBe(200);
  });
});

describe('before the broker is ready', () => {
  it('requests wait, and get responses when it opens', async () => {
    const admin = await start({ clock: createManualClock() });
    const waiting = admin.get('/health/live');
    expect(await Promise.race([waiting, acceptedAnother(admin)])).toBe('accepted another');
    admin.server.open();
    expect((await waiting).status).toBe(200);
  });

  it('requests get responses after a second all the same, so that a long recovery can be watched', async () => {
    const clock = createManualClock();
    const admin = await start({ clock });
    admin.checks.push({ name: 'storage', ready: false, detail: 'recovering' });
    const waiting = admin.get('/health/ready');
    await clock.advance(999);
    expect(await Promise.race([waiting, acceptedAnother(admin)])).toBe('accepted another');
    await clock.advance(1);
    expect((await waiting).status).toBe(503);
    expect(await (await admin.get('/metrics')).text()).toContain('test_gauge 1');
  });
});

async function connectTo(admin: Running): Promise<Socket> {
  const socket = connect(admin.server.address.port, '127.0.0.1');
  await once(socket, 'connect');
  return socket;
}

async function requestOnNewConnection(admin: Running): Promise<void> {
  const socket = await connectTo(admin);
  socket.write('GET /health/live HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n');
  await closeOf(socket);
}

function closeOf(socket: Socket): Promise<string> {
  return new Promise((resolve) => {
    socket.resume().once('close', () => resolve('closed'));
  });
}

/** Resolves when the server has accepted and read what came before. */
async function acceptedAnother(admin: Running): Promise<string> {
  (await connectTo(admin)).destroy();
  return 'accepted another';
}

describe('the listener', () => {
  it('tells at / what else there is, and 404 elsewhere', async () => {
    const admin = await start();
    admin.server.open();
    expect(await (await admin.get('/')).json()).toMatchObject({ name: 'streambus', version: '1.2.3' });
    const missing = await admin.get('/nothing');
    expect([missing.status, await missing.json()]).toEqual([
      404,
      { error: 'no route for GET /nothing', paths: expect.anything() },
    ]);
  });

  it('listens on IPv6', async () => {
    const admin = await start({ host: '::1' });
    admin.server.open();
    expect((await admin.get('/health/live')).status).toBe(200);
  });

  it('says which address it cannot have', async () => {
    const { server } = await start();
    const taken = startAdminServer(
      { listen: server.address, version: '1' },
      {
        clock: nodeClock,
        logger: silentLogger,
        collectMetrics: () => [],
        readiness: () => [],
      },
    );
    await expect(taken).rejects.toThrow(NetworkError);
    await expect(taken).rejects.toMatchObject({
      code: 'NETWORK_ADDRESS_IN_USE',
      message: expect.stringContaining(`127.0.0.1:${server.address.port}`),
    });
  });

  it('drops a connection that says nothing for ten seconds', async () => {
    const clock = createManualClock();
    const admin = await start({ clock });
    admin.server.open();
    const gone = closeOf(await connectTo(admin));
    // Connections are taken in order: when this one has its response, the silent one is being listened to.
    await requestOnNewConnection(admin);
    await clock.advance(10_000);
    expect(await gone).toBe('closed');
  });

  it('closes the oldest connection for one that is one too many', async () => {
    const admin = await start({ clock: createManualClock() });
    const kept: Socket[] = [await connectTo(admin)];
    const oldest = closeOf(kept[0] as Socket);
    for (let count = 0; count < 100; count += 1) kept.push(await connectTo(admin));
    expect(await oldest).toBe('closed');
    for (const socket of kept) socket.destroy();
  });

  it('closes before it was opened, dropping who waits', async () => {
    const admin = await start({ clock: createManualClock() });
    const waiting = expect(admin.get('/health/live')).rejects.toThrow();
    await acceptedAnother(admin);
    await admin.server.close();
    await waiting;
  });

  it('closes though a client keeps its connection, and frees the port', async () => {
    const { server } = await start();
    server.open();
    const { port } = server.address;
    const asked = request({ port, path: '/health/live', agent: false, headers: { connection: 'keep-alive' } });
    const [response] = await once(asked.end(), 'response');
    await once(response.resume(), 'end');
    const half = connect(port, '127.0.0.1');
    half.on('error', () => {});
    await server.close();
    await server.close();
    await expect(fetch(`http://127.0.0.1:${port}/`)).rejects.toThrow();
    half.destroy();
  });
});

describe('with authentication', () => {
  const asked: AdminCredentials[] = [];
  const checkLogin: AdminAuthenticator = async (login) => {
    asked.push(login);
    if (login.user === 'starting') return 'unavailable';
    if (login.password !== 'se:cret') return 'refused';
    return login.user === 'prometheus' ? 'allowed' : 'forbidden';
  };
  const as = (user: string, password: string): RequestInit => ({
    headers: { authorization: `Basic ${Buffer.from(`${user}:${password}`).toString('base64')}` },
  });

  it('shows everything to users who may see it, and tells others why not', async () => {
    const admin = await start({ checkLogin });
    admin.server.open();
    const statusOf = async (path: string, init?: RequestInit): Promise<number> => (await admin.get(path, init)).status;
    for (const path of ['/', '/metrics', '/nowhere']) {
      expect(await statusOf(path)).toBe(401);
      expect(await statusOf(path, as('prometheus', 'wrong'))).toBe(401);
      expect(await statusOf(path, as('billing', 'se:cret'))).toBe(403);
      expect(await statusOf(path, as('starting', 'se:cret'))).toBe(503);
      expect(await statusOf(path, as('prometheus', 'se:cret'))).toBe(path === '/nowhere' ? 404 : 200);
    }
    expect(asked.at(-1)).toMatchObject({ user: 'prometheus', address: { host: '127.0.0.1' } });
    const refused = await admin.get('/metrics');
    expect(refused.headers.get('www-authenticate')).toMatch(/^Basic realm="StreamBus"/);
    expect(await refused.text()).not.toContain('streambus_');
  });

  it('serves health checks without credentials, without details', async () => {
    const admin = await start({ checkLogin });
    admin.server.open();
    admin.checks.push({ name: 'replication', ready: true, warnings: ['topic secret has no leader'] });
    expect((await admin.get('/health/live')).status).toBe(200);
    const brief = await admin.get('/health/ready');
    expect([brief.status, await brief.json()]).toEqual([200, { status: 'ready' }]);
    const cluster = await admin.get('/health/cluster');
    expect([cluster.status, await cluster.json()]).toEqual([503, { status: 'unhealthy' }]);
    admin.checks.push({ name: 'metadata quorum', ready: false, detail: 'no leader' });
    const notReady = await admin.get('/health/ready');
    expect([notReady.status, await notReady.json()]).toEqual([503, { status: 'not ready' }]);
    expect(await (await admin.get('/health/ready', as('prometheus', 'se:cret'))).text()).toContain('no leader');
    expect((await admin.get('/health/ready', as('prometheus', 'wrong'))).status).toBe(401);
  });

  it('serves health checks while 100 connections are silent', async () => {
    const admin = await start({ checkLogin });
    admin.server.open();
    const silent = await Promise.all(Array.from({ length: 100 }, () => connectTo(admin)));
    expect((await admin.get('/health/live')).status).toBe(200);
    for (const socket of silent) socket.destroy();
  });
});
