import { execFileSync } from 'node:child_process';
import type { TlsCredentials } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import { sized } from '@streambus/runtime/seeds';
import { createManualClock, createMemoryNetwork, createMemoryTls } from '@streambus/runtime/testing';
import type { Transport } from '@streambus/transport';
import { createCertificateAuthority } from '@streambus-testing/certificates';
import { startTcpProxy, type TcpProxy } from '@streambus-testing/processes';
import { describe, expect, it } from 'vitest';
import {
  ca,
  connected,
  describe as describeCertificate,
  logged,
  notes,
  nowhere,
  startTlsNode,
  type TlsNode,
  type TlsNodeOptions,
  until,
  watchingTls,
} from './tls/tls-node.ts';

const old = ca;
const renewed = createCertificateAuthority({ name: 'Renewed authority' });

const issue = (id: number, by = old, trusted = by.certificate): TlsCredentials => ({
  ...by.issue({ names: [`node-${id}`] }),
  authorities: trusted,
});

/** Two connected nodes; what one meets at the other is kept, and the connection can be cut. */
async function startPair(stack: AsyncDisposableStack, options: Partial<Record<1 | 2, Partial<TlsNodeOptions>>> = {}) {
  const [oneMeets, twoMeets] = [watchingTls(), watchingTls()];
  const one = stack.use(await startTlsNode({ nodeId: 1, tlsPort: oneMeets, ...options[1] }));
  const two = stack.use(await startTlsNode({ nodeId: 2, tlsPort: twoMeets, ...options[2] }));
  const proxy = stack.use(await startTcpProxy(two.port));
  two.transport.setPeers([{ id: 1, address: nowhere }]);
  one.transport.setPeers([{ id: 2, address: proxy.address }]);
  await connected(one, two);
  return { one, two, proxy, met: () => [twoMeets.met.at(-1), oneMeets.met.at(-1)] };
}

/** Cuts the connection of two nodes and waits for the next one. */
async function reconnect(proxy: TcpProxy, one: TlsNode, two: TlsNode): Promise<void> {
  const before = [one.metricsOf(2).connects, two.metricsOf(1).connects] as const;
  proxy.cut();
  await until(
    'they are connected anew',
    () => one.metricsOf(2).connects > before[0] && two.metricsOf(1).connects > before[1],
  );
  await connected(one, two);
}

/** Sends numbers until all are queued. */
async function pump(from: TlsNode, to: number, count: number, onTurn: (sent: number) => void): Promise<void> {
  for (let sent = 0; sent < count;) {
    for (let burst = 0; burst < 20 && sent < count; burst++) {
      const result = from.transport.send(to, notes, { text: String(sent) });
      if (result !== 'queued') {
        expect(result).toBe('queue-full');
        break;
      }
      sent++;
    }
    onTurn(sent);
    await new Promise(setImmediate);
  }
}

const numbers = (from: number, count: number): string[] =>
  Array.from({ length: count }, (_, sent) => `${from}: ${sent}`);

/** Credentials of node 1 that are their own CA. */
function selfSigned(extension: string): TlsCredentials {
  const command = 'req -x509 -newkey ed25519 -nodes -subj /CN=node-1 -addext subjectAltName=DNS:node-1 -keyout -';
  const pem = execFileSync('openssl', [...command.split(' '), '-addext', extension], { stdio: 'pipe' }).toString();
  return { certificate: pem, privateKey: pem, authorities: pem };
}

describe.concurrent('reloadCredentials', () => {
  it('refuses a certificate that the next handshake would reject', async () => {
    await using node = await startTlsNode({ nodeId: 1, tls: { credentials: issue(1) } });
    const reload = (credentials: TlsCredentials) => () => node.transport.reloadCredentials(credentials);
    expect(reload(issue(1, renewed, old.certificate))).toThrow('was not issued by a CA in authorities');
    expect(reload(selfSigned('keyUsage=critical,keyEncipherment'))).toThrow('needs the key usage digitalSignature');
    expect(reload(selfSigned('1.2.3.4=critical,ASN1:NULL'))).toThrow('has a critical extension');
    expect(reload(issue(1, old.createIntermediate({ name: 'Intermediate' }), old.certificate))).not.toThrow();
    expect(reload(selfSigned('keyUsage=critical,digitalSignature'))).not.toThrow();
    expect(reload(selfSigned('1.2.3.4=ASN1:NULL'))).not.toThrow();
  });

  it('drops no connection: what flows both ways meanwhile arrives whole and in order', async () => {
    await using stack = new AsyncDisposableStack();
    const { one, two, proxy } = await startPair(stack);
    const count = sized(500, 5000);
    let reloads = 0;
    const reloading = (node: TlsNode) => (sent: number) => {
      if (sent % sized(100, 500) < sized(80, 480)) return;
      node.transport.reloadCredentials(issue(node.id));
      reloads++;
    };
    await Promise.all([pump(one, 2, count, reloading(one)), pump(two, 1, count, reloading(two))]);
    await until('all has arrived', () => one.received.length === count && two.received.length === count);
    expect(one.received).toEqual(numbers(2, count));
    expect(two.received).toEqual(numbers(1, count));
    expect(reloads).toBeGreaterThanOrEqual(10);
    expect(proxy.connections).toBe(1);
    expect([one.events, two.events]).toEqual([['up 2'], ['up 1']]);
  });

  it('rotates a CA step by step, and each next handshake uses the new credentials', async () => {
    await using stack = new AsyncDisposableStack();
    const both = [old.certificate, renewed.certificate].join('');
    const before = [issue(1), issue(2)] as const;
    const after = [issue(1, renewed, both), issue(2, renewed, both)] as const;
    const { one, two, proxy, met } = await startPair(stack, {
      1: { tls: { credentials: before[0] } },
      2: { tls: { credentials: before[1] } },
    });
    const fingerprints = (...credentials: readonly TlsCredentials[]): string[] =>
      credentials.map((each) => describeCertificate(each).fingerprint);
    expect(met()).toEqual(fingerprints(...before));

    one.transport.reloadCredentials({ ...before[0], authorities: both });
    two.transport.reloadCredentials({ ...before[1], authorities: both });
    await reconnect(proxy, one, two);
    expect(met()).toEqual(fingerprints(...before));

    one.transport.reloadCredentials(after[0]);
    // It is the next handshake that shows it, not the reload.
    expect(met()).toEqual(fingerprints(...before));
    await reconnect(proxy, one, two);
    expect(met()).toEqual(fingerprints(after[0], before[1]));
    two.transport.reloadCredentials(after[1]);
    await reconnect(proxy, one, two);
    expect(met()).toEqual(fingerprints(...after));

    one.transport.reloadCredentials({ ...after[0], authorities: renewed.certificate });
    two.transport.reloadCredentials({ ...after[1], authorities: renewed.certificate });
    await reconnect(proxy, one, two);
    expect(met()).toEqual(fingerprints(...after));
    const late = stack.use(await startTlsNode({ nodeId: 3, tls: { credentials: issue(3, old, both) } }));
    late.transport.setPeers([one.asPeer]);
    await logged(late, 'cannot connect to a peer', { peer: 1, failure: 'certificate' });
    expect(one.events.filter((event) => event === 'up 2')).toHaveLength(5);
  });

  it('to CAs that do not trust the peer keeps the connection, and refuses the next one until they do', async () => {
    await using stack = new AsyncDisposableStack();
    const { one, two, proxy } = await startPair(stack);
    const credentials = issue(2);
    two.transport.reloadCredentials({ ...credentials, authorities: renewed.certificate });
    one.transport.send(2, notes, { text: 'still here' });
    await until('it has arrived', () => two.received.includes('1: still here'));
    expect(two.transport.metrics().refusedHandshakes.certificate).toBe(0);
    proxy.cut();
    const detail = 'the certificate was not issued by a trusted CA';
    await logged(two, 'refused a handshake', { reason: 'certificate', detail });
    await logged(one, 'cannot connect to a peer', { peer: 2, failure: 'certificate', detail });
    expect([one, two].map(({ transport }) => transport.connectedPeers())).toEqual([[], []]);
    two.transport.reloadCredentials(credentials);
    await connected(one, two);
  });

  it('before start applies to the first handshake', async () => {
    await using stack = new AsyncDisposableStack();
    const reloaded = issue(1);
    const beforeStart = (transport: Transport) => transport.reloadCredentials(reloaded);
    const { one, two, met } = await startPair(stack, { 1: { tls: { credentials: issue(1, renewed) }, beforeStart } });
    expect(met()[0]).toBe(describeCertificate(reloaded).fingerprint);
    expect(two.transport.metrics().refusedHandshakes.certificate).toBe(0);
    expect(one.transport.metrics().refusedHandshakes.certificate).toBe(0);
  });

  it('of a transport without TLS: TRANSPORT_CREDENTIALS', async () => {
    await using node = await startTlsNode({ nodeId: 1, tls: 'none' });
    expect(() => node.transport.reloadCredentials(issue(1))).toThrow(
      expect.objectContaining({ code: 'TRANSPORT_CREDENTIALS', message: 'this transport was made without tls' }),
    );
  });
});

describe.concurrent('a certificate that expires while it is in use', () => {
  it('keeps the connection that it made; the next handshake is refused, and one after a reload is not', async () => {
    // Only TLS uses this clock, so the certificate expires exactly when the test says.
    const notAfter = new Date('2077-01-01T00:00:00Z');
    const clock = createManualClock({ wallTimeMs: notAfter.getTime() - 1000 });
    const inMemory = { network: createMemoryNetwork({ clock: nodeClock }), tlsPort: createMemoryTls({ clock }) };
    const credentials = ca.issue({ names: ['node-2'], notAfter });
    await using one = await startTlsNode({ nodeId: 1, ...inMemory });
    await using two = await startTlsNode({ nodeId: 2, tls: { credentials }, ...inMemory });
    two.transport.setPeers([{ id: 1, address: nowhere }]);
    one.transport.setPeers([two.asPeer]);
    await connected(one, two);
    await clock.advance(2000);
    one.transport.send(2, notes, { text: 'still here' });
    await until('it has arrived', () => two.received.includes('1: still here'));
    expect([one.events, two.events]).toEqual([['up 2'], ['up 1']]);

    one.transport.setPeers([]);
    one.transport.setPeers([two.asPeer]);
    const detail = `the certificate expired at ${notAfter.toISOString()}`;
    await logged(one, 'refused a handshake', { reason: 'certificate', detail });
    await logged(two, 'a peer dialled this node and rejected it', { peer: 1, reason: 'certificate', detail });
    two.transport.reloadCredentials(issue(2));
    await connected(one, two);
  });

  it('is shown in the metrics, which have no expiry without TLS', async () => {
    const notAfter = new Date('2077-01-01T00:00:00Z');
    const credentials = ca.issue({ names: ['node-1'], notAfter });
    await using node = await startTlsNode({ nodeId: 1, tls: { credentials } });
    const validUntilMs = () => node.transport.metrics().certificateValidUntilMs;
    expect(validUntilMs()).toBe(notAfter.getTime());
    expect(() => node.transport.reloadCredentials({ ...issue(1), privateKey: credentials.privateKey })).toThrow();
    expect(validUntilMs()).toBe(notAfter.getTime());
    node.transport.reloadCredentials(issue(1));
    expect(validUntilMs()).toBe(Date.parse('2100-01-01T00:00:00Z'));
    await using plain = await startTlsNode({ nodeId: 2, tls: 'none' });
    expect(plain.transport.metrics().certificateValidUntilMs).toBeUndefined();
  });
});
