import { chmod, writeFile } from 'node:fs/promises';
import { createServer, Socket } from 'node:net';
import { type AccessRule, type ConnectOptions, connect } from '@streambus/client';
import { createCertificateAuthority } from '@streambus-testing/certificates';
import { freePort, makeTemporaryDirectory } from '@streambus-testing/harness';
import { startBroker, type TestBroker } from 'streambus/testing';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';

const host = '127.0.0.1';
const certificateAuthority = createCertificateAuthority({ name: 'Cluster' });
const ca = certificateAuthority.certificate;
const login = { mechanism: 'SCRAM-SHA-256', username: 'admin', password: 'secret' } as const;

const ports = { plain: 0, tls: 0, login: 0, nobody: 0, http: 0 };
let broker: TestBroker;
let directory: Awaited<ReturnType<typeof makeTemporaryDirectory>>;
const http = createServer((socket) => {
  socket.on('error', () => {});
  socket.end('HTTP/1.1 400 Bad Request\r\n\r\n');
});

beforeAll(async () => {
  directory = await makeTemporaryDirectory();
  const { certificate, privateKey } = certificateAuthority.issue({ names: [host] });
  const sslKeystoreLocation = `${directory.path}/broker.pem`;
  const adminPasswordFile = `${directory.path}/password`;
  await writeFile(sslKeystoreLocation, privateKey + certificate);
  await writeFile(adminPasswordFile, login.password);
  await chmod(adminPasswordFile, 0o600);
  for (const name of ['plain', 'tls', 'login', 'nobody', 'http'] as const) ports[name] = await freePort();
  await new Promise<void>((listening) => http.listen(ports.http, host, listening));
  broker = await startBroker({
    config: {
      listeners: [
        { name: 'PLAINTEXT', host, port: ports.plain },
        { name: 'SSL', host, port: ports.tls },
        { name: 'SASL_PLAINTEXT', host, port: ports.login },
      ],
      sslKeystoreLocation,
      adminUser: 'admin',
      adminPasswordFile,
      saslEnabledMechanisms: ['PLAIN', 'SCRAM-SHA-256'],
      superUsers: 'User:ANONYMOUS',
    },
  });
});

afterAll(async () => {
  await broker.close();
  await directory[Symbol.asyncDispose]();
  http.close();
});

async function send(port: keyof typeof ports, options: ConnectOptions): Promise<unknown> {
  await using cluster = connect(`${host}:${ports[port]}`, { connectTimeoutMs: 1000, ...options });
  return await cluster.send('orders', { value: 'coffee' });
}

it.each<[port: keyof typeof ports, options: ConnectOptions]>([
  ['plain', {}],
  ['tls', { tls: { ca } }],
  ['tls', { tls: { ca, cert: undefined, minVersion: 'TLSv1.3' } }],
  ['login', { sasl: login }],
  ['login', { sasl: { ...login, mechanism: 'PLAIN' } }],
])('sends through the port %s with %o', async (port, options) => {
  expect(await send(port, options)).toMatchObject({ topic: 'orders' });
});

it.each<[what: string, port: keyof typeof ports, options: ConnectOptions, code: string, message: string]>([
  ['a wrong port', 'nobody', {}, 'CLIENT_UNREACHABLE', 'refused'],
  ['another server', 'http', {}, 'CLIENT_UNREACHABLE', 'speaks HTTP (admin.listen does'],
  ['no TLS on a port with TLS', 'tls', {}, 'CLIENT_UNREACHABLE', 'it may expect TLS'],
  ['TLS on a port without', 'plain', { tls: { ca } }, 'CLIENT_TLS', 'not use TLS'],
  ['an authority that is not trusted', 'tls', { tls: true }, 'CLIENT_TLS', 'no trusted CA has issued: set "ca"'],
  ['another server name', 'tls', { tls: { ca, servername: 'other.test' } }, 'CLIENT_TLS', `for other hosts: ${host}`],
  ['an invalid key', 'tls', { tls: { ca, cert: 'x', key: 'x' } }, 'CLIENT_INVALID', 'tls is not valid'],
  ['a check that throws', 'tls', { tls: { ca, checkServerIdentity: () => JSON.parse('{') } }, 'CLIENT_TLS', 'JSON'],
  ['no login', 'login', {}, 'CLIENT_LOGIN', 'it may require authentication (option sasl)'],
  ['a login on a port without', 'plain', { sasl: login }, 'CLIENT_LOGIN', 'omit the option sasl'],
  ['a wrong password', 'login', { sasl: { ...login, password: 'x' } }, 'CLIENT_LOGIN', 'refused authentication'],
  ['another mechanism', 'login', { sasl: { ...login, mechanism: 'SCRAM-SHA-512' } }, 'CLIENT_LOGIN', 'SCRAM-SHA-256'],
])('names the cause: %s', async (_what, port, options, code, message) => {
  const error: unknown = await send(port, options).catch((thrown) => thrown);
  expect(error).toMatchObject({ code, outcome: 'rejected', message: expect.stringContaining(message) });
});

it.each([
  [undefined, [[true, 60_000]]],
  [5000, [[true, 5000]]],
  [0, []],
])('sets TCP keepalive by keepAliveMs %s', async (keepAliveMs, calls) => {
  using setKeepAlive = vi.spyOn(Socket.prototype, 'setKeepAlive');
  await send('plain', { keepAliveMs });
  expect(setKeepAlive.mock.calls).toEqual(calls);
});

it('adds, lists and deletes ACLs', async () => {
  await using cluster = connect(`${host}:${ports.login}`, { sasl: login });
  const { admin } = cluster;
  const rule: AccessRule = {
    principal: 'User:alice',
    permission: 'deny',
    operation: 'write',
    resource: 'topic',
    name: 'secret',
    pattern: 'prefixed',
    host: '*',
  };
  await admin.addAccessRules([rule, { ...rule, principal: 'User:bob' }]);
  expect(await admin.accessRules({ principal: 'User:alice' })).toEqual([rule]);
  expect(await admin.deleteAccessRules({ principal: 'User:alice' })).toEqual([rule]);
  expect(await admin.accessRules({ name: 'secret' })).toHaveLength(1);
});
