import { randomBytes } from 'node:crypto';
import { isFull } from '@streambus/runtime/seeds';
import type { TransportTlsOptions } from '@streambus/transport';
import { startTcpProxy, type TcpProxyOptions } from '@streambus-testing/processes';
import { describe, expect, it } from 'vitest';
import {
  beats,
  blobs,
  ca,
  carelessTls,
  connected,
  logged,
  notes,
  nowhere,
  startTlsNode,
  type TlsNode,
  type TlsNodeOptions,
  until,
  watchingTls,
} from './tls/tls-node.ts';

/** Starts the nodes 1 to `count`, each of which finds each other through a proxy of the two. */
async function startBehindProxies(stack: AsyncDisposableStack, count: number, options: Partial<TlsNodeOptions> = {}) {
  const nodes: TlsNode[] = [];
  for (let nodeId = 1; nodeId <= count; nodeId++) {
    nodes.push(stack.use(await startTlsNode({ ...options, nodeId })));
  }
  const captures: Buffer[][] = [];
  const saw = (text: string): boolean => captures.some((chunks) => Buffer.concat(chunks).includes(text));
  for (const { transport, id } of nodes) {
    const peers = nodes
      .filter((other) => other.id !== id)
      .map(async (other) => {
        const chunks: Buffer[] = [];
        captures.push(chunks);
        const capture = (chunk: Buffer): void => void chunks.push(chunk);
        const proxy = stack.use(await startTcpProxy(other.port, { onRequest: capture, onResponse: capture }));
        return { id: other.id, address: proxy.address };
      });
    transport.setPeers(await Promise.all(peers));
  }
  await connected(...nodes);
  return { nodes, captures, saw };
}

/** Two nodes of which the first dials the second through a proxy, and the second never dials. */
async function startPairBehindProxy(stack: AsyncDisposableStack, options?: TcpProxyOptions) {
  const dialler = stack.use(await startTlsNode({ nodeId: 1 }));
  const acceptor = stack.use(await startTlsNode({ nodeId: 2 }));
  const proxy = stack.use(await startTcpProxy(acceptor.port, options));
  acceptor.transport.setPeers([{ id: 1, address: nowhere }]);
  dialler.transport.setPeers([{ id: 2, address: proxy.address }]);
  return { dialler, acceptor };
}

/** Sends from each node to each other, and waits for all of it. */
async function talk(nodes: readonly TlsNode[], text: string): Promise<void> {
  const pairs = nodes.flatMap((from) => nodes.filter((to) => to !== from).map((to) => ({ from, to })));
  for (const { from, to } of pairs) expect(from.transport.send(to.id, notes, { text })).toBe('queued');
  await until(`all hear '${text}'`, () => pairs.every(({ from, to }) => to.received.includes(`${from.id}: ${text}`)));
}

describe.concurrent('mutual TLS', () => {
  it('three nodes exchange messages in all directions, over one connection per pair', async () => {
    await using stack = new AsyncDisposableStack();
    const tlsPort = watchingTls();
    const { nodes } = await startBehindProxies(stack, 3, { tlsPort });
    await talk(nodes, 'hello');
    expect(nodes.flatMap((node) => node.transport.metrics().peers.map(({ connects }) => connects))).toEqual(
      Array.from({ length: 6 }, () => 1),
    );
    expect(tlsPort.met.every((fingerprint) => /^([0-9A-F]{2}:){31}[0-9A-F]{2}$/.test(fingerprint))).toBe(true);
  });

  it('hides messages and the names of channels, cluster and peers on the wire', async () => {
    await using stack = new AsyncDisposableStack();
    const { nodes, captures, saw } = await startBehindProxies(stack, 3, { clusterId: 'a-secret-cluster' });
    await talk(nodes, 'a secret note');
    const [node] = nodes as [TlsNode];
    expect(captures.reduce((sum, seen) => sum + Buffer.concat(seen).length, 0)).toBeGreaterThan(1000);
    for (const secret of ['SBTP', 'a secret note', 'notes', 'a-secret-cluster', 'node-1', 'node-2', 'Test authority']) {
      expect(saw(secret)).toBe(false);
    }
    // The same eyes see all of it where there is no TLS.
    const without = await startBehindProxies(stack, 2, { clusterId: 'a-secret-cluster', tls: 'none' });
    await talk(without.nodes, 'a secret note');
    for (const secret of ['SBTP', 'a secret note', 'notes', 'a-secret-cluster']) {
      expect(without.saw(secret)).toBe(true);
    }
    expect(node.transport.metrics().refusedHandshakes.malformed).toBe(0);
  });

  it('a byte that is changed on the wire is not delivered and ends the connection; the next connection works', async () => {
    await using stack = new AsyncDisposableStack();
    let changesNext = false;
    const { dialler, acceptor } = await startPairBehindProxy(stack, {
      onRequest(bytes) {
        // The chunk may hold several records, such as the message and then a pong. No record after the first is read.
        const afterRecordHeader = 5;
        if (changesNext) bytes.writeUInt8(bytes.readUInt8(afterRecordHeader) ^ 1, afterRecordHeader);
        changesNext = false;
      },
    });
    await connected(dialler, acceptor);
    changesNext = true;
    dialler.transport.send(2, notes, { text: 'changed' });
    await until('both have lost the connection', () =>
      [acceptor, dialler].every(({ events }) => events.some((event) => event.startsWith('down'))),
    );
    await connected(dialler, acceptor);
    await talk([dialler, acceptor], 'after');
    expect(acceptor.received).toEqual(['1: after']);
  });

  if (isFull())
    it('10 MiB messages both ways arrive as they were; urgent ones overtake them', async () => {
      await using stack = new AsyncDisposableStack();
      const one = stack.use(await startTlsNode({ nodeId: 1 }));
      const two = stack.use(await startTlsNode({ nodeId: 2 }));
      const arrived = new Map<TlsNode, string[]>([one, two].map((node) => [node, []]));
      const [sent, ofTwo] = [randomBytes(10 * 1024 * 1024), randomBytes(10 * 1024 * 1024)];
      for (const [node, expected] of [
        [one, ofTwo],
        [two, sent],
      ] as const) {
        const log = arrived.get(node) as string[];
        node.transport.receive(blobs, (_, bytes) => log.push(expected.equals(bytes) ? 'blob' : 'another blob'));
        node.transport.receive(beats, (_, { beat }) => log.push(`beat ${beat}`));
        node.transport.setPeers([one.asPeer, two.asPeer]);
      }
      await connected(one, two);
      for (let blob = 0; blob < 3; blob++) {
        expect(one.transport.send(2, blobs, sent)).toBe('queued');
        expect(two.transport.send(1, blobs, ofTwo)).toBe('queued');
      }
      // Bulk has begun to flow when the beats are sent behind it.
      await new Promise(setImmediate);
      one.transport.send(2, beats, { beat: 1 });
      two.transport.send(1, beats, { beat: 1 });
      await until('all has arrived', () => [...arrived.values()].every(({ length }) => length === 4));
      for (const log of arrived.values()) expect(log).toEqual(['beat 1', 'blob', 'blob', 'blob']);
    });
});

/** A process that says that it is this node, and has the certificate of that one. */
const liar = (nodeId: number, certificateOf: number): TlsNodeOptions => ({
  nodeId,
  tls: { credentials: ca.issue({ names: [`node-${certificateOf}`] }) },
  tlsPort: carelessTls([`node-${nodeId}`]),
});

/** What both sides say and count when one of them, whichever dialled, refuses the other's certificate for its name. */
async function expectRefusedName(refuser: TlsNode, refused: TlsNode, detail: string): Promise<void> {
  const reason = 'certificate-name';
  await logged(refuser, 'refused a handshake', { reason, detail });
  await until('both have counted it', () => {
    const byRefused = refused.metricsOf(refuser.id).connectFailures[reason];
    return refuser.transport.metrics().refusedHandshakes[reason] > 0 && byRefused > 0;
  });
  expect(refused.events).toEqual([]);
  expect(refuser.events).not.toContain(`up ${refused.id}`);
}

describe.concurrent('peer identity', () => {
  const detail = "node 2 needs a certificate with the name 'node-2'; this one has: node-3";

  it('an acceptor that claims id 2 with the certificate of node 3 is refused', async () => {
    await using stack = new AsyncDisposableStack();
    const honest = stack.use(await startTlsNode({ nodeId: 1 }));
    const other = stack.use(await startTlsNode(liar(2, 3)));
    other.transport.setPeers([{ id: 1, address: nowhere }]);
    honest.transport.setPeers([other.asPeer]);
    await expectRefusedName(honest, other, detail);
    await logged(honest, 'cannot connect to a peer', { peer: 2, failure: 'certificate-name', detail });
    await logged(other, 'a peer dialled this node and rejected it', { peer: 1, reason: 'certificate-name', detail });
  });

  it('a dialer with a false, lower id is refused', async () => {
    await using stack = new AsyncDisposableStack();
    const honest = stack.use(await startTlsNode({ nodeId: 5 }));
    const other = stack.use(await startTlsNode(liar(2, 3)));
    honest.transport.setPeers([{ id: 2, address: nowhere }]);
    other.transport.setPeers([honest.asPeer]);
    await expectRefusedName(honest, other, detail);
    await logged(other, 'cannot connect to a peer', { peer: 5, failure: 'certificate-name', detail });
  });

  it('a dial request with a false, higher id is ignored', async () => {
    await using stack = new AsyncDisposableStack();
    // After its first attempt it waits; only a wish that is heard makes it dial again.
    const honest = stack.use(await startTlsNode({ nodeId: 1, minBackoffMs: 3_600_000, maxBackoffMs: 3_600_000 }));
    const other = stack.use(await startTlsNode(liar(2, 3)));
    const decoy = stack.use(await startTcpProxy(nowhere.port));
    honest.transport.setPeers([{ id: 2, address: decoy.address }]);
    await until('the first attempt has failed', () => honest.metricsOf(2).connectFailures.lost > 0);
    other.transport.setPeers([honest.asPeer]);
    await expectRefusedName(honest, other, detail);
    await logged(other, 'cannot connect to a peer', { peer: 1, failure: 'certificate-name', detail });
    await until('it is refused again and again', () => other.metricsOf(1).connectFailures['certificate-name'] >= 5);
    expect(decoy.connections).toBe(1);
  });

  it('a node with a false id does not disturb the connection of the real one', async () => {
    await using stack = new AsyncDisposableStack();
    const { dialler, acceptor } = await startPairBehindProxy(stack);
    await connected(dialler, acceptor);
    const other = stack.use(await startTlsNode({ ...liar(1, 3), incarnation: Number.MAX_SAFE_INTEGER }));
    other.transport.setPeers([acceptor.asPeer]);
    await until('the liar is refused, again and again', () => {
      return acceptor.transport.metrics().refusedHandshakes['certificate-name'] >= 3;
    });
    await talk([dialler, acceptor], 'undisturbed');
    expect([dialler.events, acceptor.events]).toEqual([['up 2'], ['up 1']]);
  });

  it('a connection that is redirected to another node is refused by its certificate', async () => {
    await using stack = new AsyncDisposableStack();
    const [one, three] = [stack.use(await startTlsNode({ nodeId: 1 })), stack.use(await startTlsNode({ nodeId: 3 }))];
    const proxy = stack.use(await startTcpProxy(three.port));
    three.transport.setPeers([{ id: 1, address: nowhere }]);
    one.transport.setPeers([{ id: 2, address: proxy.address }]);
    await logged(one, 'refused a handshake', { reason: 'certificate-name', detail });
    await logged(one, 'cannot connect to a peer', { peer: 2, failure: 'certificate-name', detail });
    await logged(three, 'a peer dialled this node and rejected it', { peer: 1, reason: 'certificate-name', detail });
    await until('node 3 has counted it', () => three.metricsOf(1).connectFailures['certificate-name'] > 0);
    expect(three.transport.metrics().refusedHandshakes['unknown-node']).toBe(0);
  });

  it('a connection that is redirected back to the dialer is refused by its certificate', async () => {
    await using stack = new AsyncDisposableStack();
    const one = stack.use(await startTlsNode({ nodeId: 1 }));
    const mirror = stack.use(await startTcpProxy(one.port));
    one.transport.setPeers([{ id: 2, address: mirror.address }]);
    const own = "node 2 needs a certificate with the name 'node-2'; this one has: node-1";
    await logged(one, 'refused a handshake', { reason: 'certificate-name', detail: own });
    expect(one.events).toEqual([]);
  });

  it('certificateName: names of the user, URIs too; one among many is enough', async () => {
    await using stack = new AsyncDisposableStack();
    const certificateName = (id: number): string => `spiffe://streambus.example/broker/${id}`;
    const issue = (...names: readonly string[]): TransportTlsOptions => ({
      credentials: ca.issue({ names }),
      certificateName,
    });
    const one = stack.use(
      await startTlsNode({ nodeId: 1, tls: issue('one.example', certificateName(1), 'spiffe://elsewhere/1') }),
    );
    const two = stack.use(await startTlsNode({ nodeId: 2, tls: issue(certificateName(2)) }));
    for (const { transport } of [one, two]) transport.setPeers([one.asPeer, two.asPeer]);
    await connected(one, two);
    await talk([one, two], 'hello');
    const other = stack.use(
      await startTlsNode({
        nodeId: 3,
        tls: { credentials: ca.issue({ names: ['node-3', `${certificateName(3)}0`] }), certificateName },
        tlsPort: carelessTls([certificateName(3)]),
      }),
    );
    one.transport.setPeers([two.asPeer, { id: 3, address: nowhere }]);
    other.transport.setPeers([one.asPeer]);
    const name = certificateName(3);
    await expectRefusedName(
      one,
      other,
      `node 3 needs a certificate with the name '${name}'; this one has: node-3, ${name}0`,
    );
  });

  it('names are compared as they are written: no wildcard, no other case', async () => {
    await using stack = new AsyncDisposableStack();
    const honest = stack.use(await startTlsNode({ nodeId: 1 }));
    const other = stack.use(
      await startTlsNode({
        nodeId: 2,
        tls: { credentials: ca.issue({ names: ['node-*', 'NODE-2', '*'] }) },
        tlsPort: carelessTls(['node-2']),
      }),
    );
    honest.transport.setPeers([other.asPeer]);
    other.transport.setPeers([honest.asPeer]);
    await expectRefusedName(
      honest,
      other,
      "node 2 needs a certificate with the name 'node-2'; this one has: node-*, NODE-2, *",
    );
  });
});
