import { once } from 'node:events';
import * as net from 'node:net';
import * as tls from 'node:tls';
import { createCertificateAuthority } from '@streambus-testing/certificates';
import { afterEach, describe, expect, it } from 'vitest';
import type { Connection } from '../ports/network.ts';
import type { TlsError } from '../ports/tls.ts';
import type { SecuredClient, TlsServer, TlsServerOptions } from '../ports/tls-server.ts';
import { createNodeNetwork } from './node-network.ts';
import { createNodeTlsServer } from './node-tls-server.ts';

const ca = createCertificateAuthority({ name: 'Test authority' });
const own = ca.issue({ names: ['localhost'] });
const options: TlsServerOptions = {
  credentials: own,
  clientCertificates: 'none',
  protocols: ['TLSv1.2', 'TLSv1.3'],
  handshakeTimeoutMs: 10_000,
  maxHandshakes: 100,
};

const cleanUps: (() => unknown)[] = [];

afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).toReversed()) await cleanUp();
});

interface Service {
  readonly port: number;
  readonly server: TlsServer;
  /** The outcome for the next client. */
  next(): Promise<SecuredClient | TlsError>;
}

/** Secures each connection, and echoes what it gets. */
async function serve(changes: Partial<TlsServerOptions> = {}): Promise<Service> {
  const server = createNodeTlsServer({ ...options, ...changes });
  const outcomes: Promise<SecuredClient | TlsError>[] = [];
  const readers: ((outcome: Promise<SecuredClient | TlsError>) => void)[] = [];
  const accept = (raw: Connection): void => {
    cleanUps.push(() => raw.destroy());
    const outcome = server.secure(raw).then(
      (client) => {
        const { connection } = client;
        connection.start({ onData: (chunk) => connection.write([chunk]), onClose: () => {} });
        return client;
      },
      (error: TlsError) => error,
    );
    const reader = readers.shift();
    if (reader === undefined) outcomes.push(outcome);
    else reader(outcome);
  };
  const listener = await createNodeNetwork().listen({ host: '127.0.0.1', port: 0 }, accept);
  cleanUps.push(() => listener.close());
  return {
    port: listener.address.port,
    server,
    next: () =>
      new Promise((resolve) => (outcomes.length > 0 ? resolve(outcomes.shift() as never) : readers.push(resolve))),
  };
}

function connect({ port }: Service, changes: tls.ConnectionOptions = {}): tls.TLSSocket {
  const socket = tls.connect({
    host: '127.0.0.1',
    port,
    ca: ca.certificate,
    servername: 'localhost',
    ...changes,
  });
  socket.on('error', () => {});
  cleanUps.push(() => socket.destroy());
  return socket;
}

function connectPlain({ port }: Service): net.Socket {
  const socket = net.connect({ host: '127.0.0.1', port });
  socket.on('error', () => {});
  cleanUps.push(() => socket.destroy());
  return socket;
}

async function echoed(socket: tls.TLSSocket, text: string): Promise<string> {
  socket.write(text);
  const [response] = (await once(socket, 'data')) as [Buffer];
  return response.toString();
}

describe('a TLS server for clients', () => {
  it.each(['TLSv1.2', 'TLSv1.3'] as const)('encrypts with %s', async (version) => {
    const service = await serve();
    const socket = connect(service, { minVersion: version, maxVersion: version });
    expect(await echoed(socket, 'hello')).toBe('hello');
    expect(await service.next()).toMatchObject({ protocol: version, certificate: undefined });
  });

  it('refuses versions that are not enabled', async () => {
    const service = await serve({ protocols: ['TLSv1.3'] });
    connect(service, { maxVersion: 'TLSv1.2' });
    expect(await service.next()).toMatchObject({ code: 'TLS_HANDSHAKE', message: expect.stringContaining('protocol') });
  });

  it.each([
    ['required', ca.issue({ names: [] }), undefined],
    ['requested', ca.issue({ names: [] }), undefined],
    ['requested', undefined, undefined],
    ['required', undefined, 'no certificate was presented'],
    ['required', createCertificateAuthority({ name: 'Other' }).issue({ names: [] }), 'not issued by a trusted'],
    ['requested', createCertificateAuthority({ name: 'Other' }).issue({ names: [] }), 'not issued by a trusted'],
  ] as const)('takes and refuses certificates of clients: %s %#', async (clientCertificates, issued, problem) => {
    const service = await serve({ clientCertificates });
    const socket = connect(service, issued && { cert: issued.certificate, key: issued.privateKey });
    if (problem !== undefined) {
      expect(await service.next()).toMatchObject({ code: 'TLS_HANDSHAKE', message: expect.stringContaining(problem) });
      return;
    }
    expect(await echoed(socket, 'hello')).toBe('hello');
    const { certificate } = (await service.next()) as SecuredClient;
    expect(certificate === undefined).toBe(issued === undefined);
  });

  it('uses a new certificate for the next client, and keeps the connections of the others', async () => {
    const service = await serve();
    const before = connect(service);
    expect(await echoed(before, 'one')).toBe('one');
    const renewed = ca.issue({ names: ['localhost', 'renewed'] });
    service.server.renew(renewed);
    expect(() => service.server.renew({ certificate: 'none', privateKey: 'none' })).toThrow('TLS credentials');
    const after = connect(service);
    expect(await echoed(after, 'two')).toBe('two');
    expect(after.getPeerX509Certificate()?.subjectAltName).toContain('renewed');
    expect(await echoed(before, 'three')).toBe('three');
  });

  it('says so when a client does not use TLS', async () => {
    const service = await serve();
    connectPlain(service).write('GET / HTTP/1.1');
    expect(await service.next()).toMatchObject({
      code: 'TLS_HANDSHAKE',
      message: expect.stringContaining('does not use TLS'),
    });
  });

  it('ends handshakes that are not completed in time', async () => {
    const service = await serve({ handshakeTimeoutMs: 50 });
    connectPlain(service);
    expect(await service.next()).toMatchObject({ code: 'TLS_TIMEOUT' });
    connectPlain(service).write(Buffer.from('160301', 'hex'));
    expect(await service.next()).toMatchObject({ code: 'TLS_TIMEOUT' });
  });

  it('disconnects the client that has waited longest when too many are in the middle of a handshake', async () => {
    const service = await serve({ maxHandshakes: 2 });
    for (let count = 0; count < 3; count++) connectPlain(service).write(Buffer.from('160301', 'hex'));
    const outcomes = [service.next(), service.next(), service.next()];
    expect(await Promise.race(outcomes)).toMatchObject({
      code: 'TLS_TIMEOUT',
      message: expect.stringContaining('newer'),
    });
    expect(await echoed(connect(service), 'hello')).toBe('hello');
  });
});
