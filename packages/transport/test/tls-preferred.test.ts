import { createNodeNetwork, createNodeTls, nodeClock } from '@streambus/runtime/node';
import { createMemoryNetwork } from '@streambus/runtime/testing';
import { ask, type TransportTlsOptions } from '@streambus/transport';
import { createCertificateAuthority } from '@streambus-testing/certificates';
import { describe, expect, it } from 'vitest';
import { longTimeouts } from './support/long-timeouts.ts';
import { ca, connected, logged, startTlsNode, type TlsNode, type TlsNodeOptions, until } from './tls/tls-node.ts';

type Use = 'none' | 'preferred' | 'required';

function tlsOf(nodeId: number, use: Use): TransportTlsOptions | 'none' {
  return use === 'none' ? use : { credentials: ca.issue({ names: [`node-${nodeId}`] }), use };
}

function start(stack: AsyncDisposableStack, nodeId: number, use: Use, options: Partial<TlsNodeOptions> = {}) {
  return startTlsNode({ nodeId, tls: tlsOf(nodeId, use), ...options }).then((node) => stack.use(node));
}

/** Lets the nodes find each other. */
function introduce(...nodes: readonly TlsNode[]): void {
  for (const { transport } of nodes) transport.setPeers(nodes.map(({ asPeer }) => asPeer));
}

function encryptions(nodes: readonly TlsNode[]): readonly boolean[] {
  return nodes.flatMap(({ transport }) => transport.metrics().peers.map(({ encrypted }) => encrypted));
}

describe.concurrent('TLS that is preferred', () => {
  it.each([
    ['preferred', 'preferred', true],
    ['preferred', 'required', true],
    ['required', 'preferred', true],
    ['preferred', 'none', false],
    ['none', 'preferred', false],
  ] as const)('%s with %s: connected, encrypted: %s', async (one, two, encrypted) => {
    await using stack = new AsyncDisposableStack();
    const nodes = [await start(stack, 1, one), await start(stack, 2, two)];
    introduce(...nodes);
    await connected(...nodes);
    expect(encryptions(nodes)).toEqual([encrypted, encrypted]);
  });

  it('never connects nodes of which one requires TLS and the other has none', async () => {
    await using stack = new AsyncDisposableStack();
    const nodes = [await start(stack, 1, 'required'), await start(stack, 2, 'none')];
    introduce(...nodes);
    const [strict, plain] = nodes as [TlsNode, TlsNode];
    await logged(strict, 'cannot connect to a peer', { failure: 'tls', detail: /this node uses TLS with every peer/ });
    await until('both failed', () => plain.metricsOf(1).lastFailure !== undefined);
    expect(encryptions(nodes)).toEqual([false, false]);
  });

  it('falls back to plaintext when a certificate is not trusted, and logs why', async () => {
    await using stack = new AsyncDisposableStack();
    const foreign = createCertificateAuthority({ name: 'Another authority' }).issue({ names: ['node-2'] });
    const tls = { credentials: { ...foreign, authorities: ca.certificate }, use: 'preferred' } as const;
    const nodes = [await start(stack, 1, 'preferred'), await start(stack, 2, 'preferred', { tls })];
    introduce(...nodes);
    await connected(...nodes);
    expect(encryptions(nodes)).toEqual([false, false]);
    await logged(nodes[0] as TlsNode, 'TLS with a peer failed: connecting without it', {
      detail: /not issued by a trusted CA/,
    });
  });

  it('needs the plaintext option beyond loopback', async () => {
    const listen = { host: '0.0.0.0', port: 0 };
    const network = createMemoryNetwork({ clock: nodeClock });
    await expect(startTlsNode({ nodeId: 1, tls: tlsOf(1, 'preferred'), listen, network })).rejects.toMatchObject({
      code: 'TRANSPORT_PLAINTEXT_REFUSED',
    });
  });

  it('serves one-off requests with and without TLS', async () => {
    await using stack = new AsyncDisposableStack();
    const answer = async (): Promise<Uint8Array> => Uint8Array.of(7);
    const plain = await start(stack, 1, 'none', { answer });
    const both = await start(stack, 2, 'preferred', { answer });
    const dependencies = { clock: nodeClock, network: createNodeNetwork(), tls: createNodeTls() };
    const credentials = ca.issue({ names: ['node-3'] });
    const timeoutMs = longTimeouts.handshakeTimeoutMs;
    for (const { asPeer } of [plain, both]) {
      const { address } = asPeer;
      const question = Uint8Array.of(1);
      expect(await ask({ address, question, timeoutMs, credentials, use: 'preferred' }, dependencies)).toEqual(
        Uint8Array.of(7),
      );
    }
    const { address } = both.asPeer;
    expect(await ask({ address, question: Uint8Array.of(1), timeoutMs }, dependencies)).toEqual(Uint8Array.of(7));
  });
});

describe('a certificate name among several', () => {
  it('is enough', async () => {
    await using stack = new AsyncDisposableStack();
    const certificateName = (id: number): readonly string[] => [`node-${id}`, 'any-node'];
    const shared = { credentials: ca.issue({ names: ['any-node'] }), certificateName };
    const nodes = [
      await start(stack, 1, 'required', { tls: shared }),
      await start(stack, 2, 'required', { tls: shared }),
    ];
    introduce(...nodes);
    await connected(...nodes);
    const stranger = { credentials: ca.issue({ names: ['node-4'] }), certificateName };
    await expect(startTlsNode({ nodeId: 3, tls: stranger })).rejects.toThrow(
      "the certificate of node 3 needs the name 'node-3' or 'any-node'; it has: node-4",
    );
  });
});
