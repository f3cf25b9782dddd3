import { once } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { createCertificateAuthority, type IssuedCertificate } from '@streambus-testing/certificates';
import { describe, expect, it } from 'vitest';
import { dialRaw, helloBytes, refusalBytes } from './support/raw-peer.ts';
import { selfSigned } from './tls/self-signed.ts';
import {
  ca,
  carelessTls,
  connected,
  host,
  logged,
  nowhere,
  startTlsNode,
  type TlsNode,
  until,
} from './tls/tls-node.ts';
import { dialTls, optionsOf } from './tls/tls-stranger.ts';

const foreign = createCertificateAuthority({ name: 'Foreign authority' });
const impostor = createCertificateAuthority({ name: 'Test authority' });
const noTrust = 'the certificate was not issued by a trusted CA';

/** Those that no peer accepts, whoever dials. */
const badCertificates: readonly { what: string; issue(name: string): IssuedCertificate; detail: string }[] = [
  {
    what: 'expired',
    issue: (name) => ca.issue({ names: [name], notAfter: new Date('2020-02-01T00:00:00Z') }),
    detail: 'the certificate expired at 2020-02-01T00:00:00.000Z',
  },
  {
    what: 'not valid yet',
    issue: (name) => ca.issue({ names: [name], notBefore: new Date('2090-02-01T00:00:00Z') }),
    detail: 'the certificate is not valid before 2090-02-01T00:00:00.000Z',
  },
  { what: 'of a foreign CA', issue: (name) => foreign.issue({ names: [name] }), detail: noTrust },
  {
    what: 'of another CA of the same name',
    issue: (name) => impostor.issue({ names: [name] }),
    detail: noTrust,
  },
  { what: 'self-signed', issue: selfSigned, detail: noTrust },
  {
    what: 'expired, and of an intermediate CA',
    issue: (name) =>
      ca.createIntermediate({ name: 'Below' }).issue({ names: [name], notAfter: new Date('2020-02-01T00:00:00Z') }),
    detail: 'the certificate expired at 2020-02-01T00:00:00.000Z',
  },
];

/** A node that shows this certificate, and trusts the others. */
function badNode(nodeId: number, issue: (name: string) => IssuedCertificate): Promise<TlsNode> {
  const credentials = { ...issue(`node-${nodeId}`), authorities: ca.certificate };
  return startTlsNode({ nodeId, tls: { credentials }, tlsPort: carelessTls([`node-${nodeId}`]) });
}

/** The node with the good certificate is dialled by the other: the reason is in both logs and counters. */
async function expectRefusedDialler(good: TlsNode, bad: TlsNode, detail: string): Promise<void> {
  good.transport.setPeers([{ id: bad.id, address: nowhere }]);
  bad.transport.setPeers([good.asPeer]);
  await logged(good, 'refused a handshake', { reason: 'certificate', detail });
  await logged(bad, 'cannot connect to a peer', { peer: good.id, failure: 'certificate', detail });
  expect(good.transport.metrics().refusedHandshakes.certificate).toBeGreaterThan(0);
  expect(bad.metricsOf(good.id).connectFailures.certificate).toBeGreaterThan(0);
  expect([...good.events, ...bad.events]).toEqual([]);
}

/** It dials the other. */
async function expectRefusedAcceptor(good: TlsNode, bad: TlsNode, detail: string): Promise<void> {
  bad.transport.setPeers([{ id: good.id, address: nowhere }]);
  good.transport.setPeers([bad.asPeer]);
  await logged(good, 'refused a handshake', { reason: 'certificate', detail });
  await logged(good, 'cannot connect to a peer', { peer: bad.id, failure: 'certificate', detail });
  await logged(bad, 'a peer dialled this node and rejected it', { peer: good.id, reason: 'certificate', detail });
  expect(good.transport.metrics().refusedHandshakes.certificate).toBeGreaterThan(0);
  expect(good.metricsOf(bad.id).connectFailures.certificate).toBeGreaterThan(0);
  expect(bad.metricsOf(good.id).connectFailures.certificate).toBeGreaterThan(0);
  expect([...good.events, ...bad.events]).toEqual([]);
}

describe.concurrent('a certificate that is refused, with the reason in both logs and both counters', () => {
  for (const { what, issue, detail } of badCertificates) {
    it(`${what}: the dialler's`, async () => {
      await using bad = await badNode(1, issue);
      await using good = await startTlsNode({ nodeId: 2 });
      await expectRefusedDialler(good, bad, detail);
    });

    it(`${what}: of a higher id that asks to be dialled`, async () => {
      await using bad = await badNode(3, issue);
      await using good = await startTlsNode({ nodeId: 2 });
      await expectRefusedDialler(good, bad, detail);
    });

    it(`${what}: the acceptor's`, async () => {
      await using good = await startTlsNode({ nodeId: 1 });
      await using bad = await badNode(2, issue);
      await expectRefusedAcceptor(good, bad, detail);
    });
  }

  it("for servers alone: the dialler's", async () => {
    await using bad = await badNode(1, (name) => ca.issue({ names: [name], roles: ['server'] }));
    await using good = await startTlsNode({ nodeId: 2 });
    await expectRefusedDialler(good, bad, 'the certificate may not be used by a client');
  });

  it("for clients alone: the acceptor's", async () => {
    await using good = await startTlsNode({ nodeId: 1 });
    await using bad = await badNode(2, (name) => ca.issue({ names: [name], roles: ['client'] }));
    await expectRefusedAcceptor(good, bad, 'the certificate may not be used by a server');
  });

  it('on both sides, if the nodes have different CAs', async () => {
    await using one = await startTlsNode({ nodeId: 1 });
    await using two = await startTlsNode({ nodeId: 2, tls: { credentials: foreign.issue({ names: ['node-2'] }) } });
    for (const { transport } of [one, two]) transport.setPeers([one.asPeer, two.asPeer]);
    for (const node of [one, two]) {
      await logged(node, 'refused a handshake', { reason: 'certificate', detail: noTrust });
      await logged(node, 'cannot connect to a peer', { failure: 'certificate', detail: noTrust });
    }
    expect([...one.events, ...two.events]).toEqual([]);
  });

  it('none at all: the client gets the refusal over TLS', async () => {
    await using node = await startTlsNode({ nodeId: 2 });
    node.transport.setPeers([{ id: 1, address: nowhere }]);
    using stranger = await dialTls(node.port);
    stranger.socket.write(helloBytes({ nodeId: 1, meantNodeId: 2 }));
    expect(await stranger.ended).toBeUndefined();
    const detail = 'no certificate was presented';
    expect(stranger.received()).toEqual(refusalBytes(8, detail));
    await logged(node, 'refused a handshake', { reason: 'certificate', detail });
    expect(node.transport.metrics()).toMatchObject({ acceptedConnections: 1, refusedHandshakes: { certificate: 1 } });
    expect(node.events).toEqual([]);
  });

  it('a valid certificate with another protocol: malformed, in either direction', async () => {
    await using node = await startTlsNode({ nodeId: 2 });
    const credentials = ca.issue({ names: ['node-3'] });
    using stranger = await dialTls(node.port, optionsOf(credentials));
    stranger.socket.write('GET / HTTP/1.1\r\n\r\n');
    await stranger.ended;
    const detail = 'the connection does not begin with the magic number';
    await logged(node, 'refused a handshake', { reason: 'malformed', detail });
    await using web = await listening(
      createTlsServer(optionsOf(credentials), (socket) => {
        socket.on('error', () => {});
        socket.end('HTTP/1.1 400 Bad Request\r\n\r\n');
      }),
    );
    node.transport.setPeers([{ id: 3, address: web.address }]);
    await logged(node, 'cannot connect to a peer', { peer: 3, failure: 'malformed', detail });
  });

  it('TLS 1.2 is refused', async () => {
    await using node = await startTlsNode({ nodeId: 2 });
    const credentials = optionsOf(ca.issue({ names: ['node-1'] }));
    using stranger = await dialTls(node.port, { ...credentials, maxVersion: 'TLSv1.2' });
    expect(String(await stranger.ended)).toContain('alert protocol version');
    await logged(node, 'refused a handshake', {
      reason: 'malformed',
      detail: /unsupported protocol; this node uses TLS/,
    });
  });
});

/** A server that is no transport. */
async function listening(
  server: Server,
): Promise<AsyncDisposable & { readonly address: { host: string; port: number } }> {
  const sockets = new Set<Socket>();
  server.on('connection', (socket: Socket) => sockets.add(socket.on('error', () => {})));
  server.listen(0, host);
  await once(server, 'listening');
  return {
    address: { host, port: (server.address() as AddressInfo).port },
    async [Symbol.asyncDispose]() {
      const closed = once(server, 'close');
      server.close();
      for (const socket of sockets) socket.destroy();
      await closed;
    },
  };
}

describe.concurrent('a node with TLS and one without', () => {
  for (const [role, secureId, plainId] of [
    ['lower', 1, 2],
    ['higher', 2, 1],
  ] as const) {
    it(`the one with the ${role} id has TLS and dials: both log the cause`, async () => {
      await using secure = await startTlsNode({ nodeId: secureId });
      await using bare = await startTlsNode({ nodeId: plainId, tls: 'none' });
      bare.transport.setPeers([{ id: secureId, address: nowhere }]);
      secure.transport.setPeers([bare.asPeer]);
      const detail = /wrong version number; this node uses TLS with every peer/;
      await logged(secure, 'cannot connect to a peer', { peer: plainId, failure: 'tls', detail });
      const seen = 'the connection begins as TLS does, which is not used here';
      await logged(bare, 'refused a handshake', { reason: 'malformed', detail: seen });
      expect(secure.metricsOf(plainId).connectFailures.tls).toBeGreaterThan(0);
      expect(bare.transport.metrics().refusedHandshakes.malformed).toBeGreaterThan(0);
    });

    it(`the one with the ${role} id has TLS and is dialed: both log the cause`, async () => {
      await using secure = await startTlsNode({ nodeId: secureId });
      await using bare = await startTlsNode({ nodeId: plainId, tls: 'none' });
      secure.transport.setPeers([{ id: plainId, address: nowhere }]);
      bare.transport.setPeers([secure.asPeer]);
      const detail = /wrong version number; this node uses TLS with every peer/;
      await logged(secure, 'refused a handshake', { reason: 'malformed', detail });
      const seen = /it requires TLS, which this node does not use/;
      await logged(bare, 'cannot connect to a peer', { peer: secureId, failure: 'lost', detail: seen });
      expect(bare.metricsOf(secureId).connectFailures.lost).toBeGreaterThan(0);
      expect(secure.transport.metrics().refusedHandshakes.malformed).toBeGreaterThan(0);
    });
  }
});

describe.concurrent('slow TLS handshakes', () => {
  it('are limited to maxHandshakes: the oldest is evicted, and a real peer connects', async ({ expect }) => {
    await using node = await startTlsNode({ nodeId: 2, maxHandshakes: 8 });
    using sockets = new DisposableStack();
    for (let number = 0; number < 20; number++) sockets.use(await dialRaw(node.port));
    const metrics = () => node.transport.metrics();
    await expect.poll(metrics).toMatchObject({ handshakesInProgress: 8, refusedHandshakes: { 'too-many': 12 } });
    await using good = await startTlsNode({ nodeId: 1 });
    node.transport.setPeers([{ id: 1, address: nowhere }]);
    good.transport.setPeers([node.asPeer]);
    await connected(node, good);
    await expect
      .poll(metrics)
      .toMatchObject({ handshakesInProgress: 7, refusedHandshakes: { 'too-many': 13, malformed: 0 } });
  });

  it('time out even if the client keeps sending single bytes', async () => {
    await using node = await startTlsNode({ nodeId: 2, handshakeTimeoutMs: 200 });
    using slow = await dialRaw(node.port);
    // If each byte restarted the timeout, this record of 500 bytes would arrive, and be refused as malformed.
    let sent = 0;
    const timer = setInterval(() => slow.send(Buffer.of([0x16, 3, 1, 1, 0xf4, 1, 0, 1, 0xf0, 3, 3][sent++] ?? 0)), 20);
    await slow.ended;
    clearInterval(timer);
    await logged(node, 'refused a handshake', { reason: 'timeout', detail: 'the handshake was not complete in time' });
    expect(node.transport.metrics().refusedHandshakes).toMatchObject({ timeout: 1, malformed: 0 });
  });

  it('time out if no hello follows', async () => {
    await using node = await startTlsNode({ nodeId: 2, handshakeTimeoutMs: 200 });
    using silent = await dialTls(node.port, optionsOf(ca.issue({ names: ['node-1'] })));
    await silent.ended;
    await logged(node, 'refused a handshake', { reason: 'timeout' });
    expect(node.transport.metrics().handshakesInProgress).toBe(0);
  });

  it('time out for the dialer, before and after TLS', async () => {
    const servers = [createServer(), createTlsServer(optionsOf(ca.issue({ names: ['node-2'] })))];
    for (const server of servers) {
      await using silent = await listening(server);
      await using node = await startTlsNode({ nodeId: 1, handshakeTimeoutMs: 200 });
      node.transport.setPeers([{ id: 2, address: silent.address }]);
      const detail = 'no handshake within 200 ms';
      await logged(node, 'cannot connect to a peer', { peer: 2, failure: 'timeout', detail });
    }
  });

  it('are not counted as refused if the client only probes the port', async () => {
    await using node = await startTlsNode({ nodeId: 2 });
    for (let look = 0; look < 3; look++) {
      using socket = await dialRaw(node.port);
      await until('it was seen', () => node.transport.metrics().acceptedConnections === look + 1);
      socket[Symbol.dispose]();
      await until('it is over', () => node.transport.metrics().handshakesInProgress === 0);
    }
    expect(Object.values(node.transport.metrics().refusedHandshakes).every((count) => count === 0)).toBe(true);
    expect(node.logger.lines).toEqual([]);
  });
});
