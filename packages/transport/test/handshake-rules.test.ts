import { getEventListeners } from 'node:events';
import { type AskOptions, ask, createTransport, refusalReasons } from '@streambus/transport';
import { describe, expect, it, vi } from 'vitest';
import { encodeContent, encodeHello, encodeRefusal } from '../src/wire/hello.ts';
import { concat, messageFrame } from './support/frame-bytes.ts';
import { helloOf } from './support/raw-node.ts';
import {
  certified,
  credentials,
  kept,
  peerOf,
  type ScriptedNode,
  startScriptedNode,
  untrusted,
} from './support/scripted-node.ts';
import { addressOf } from './support/simulated-world.ts';

const content = Uint8Array.of(7);
const [request, response] = [encodeContent('question', content), encodeContent('answer', content)];
const helloFrom = (id: number): Uint8Array => encodeHello(helloOf(id, 5));

/** @returns the response of node 9, or the error */
function askNine({ clock, network, tls }: ScriptedNode, options: Partial<AskOptions> = {}): Promise<unknown> {
  const asked = ask({ address: addressOf(9), question: content, ...options }, { clock, network, tls });
  return clock.until(asked.catch((error: unknown) => error));
}

describe.each(['required', 'preferred'] as const)('with TLS %s', (use) => {
  const failures = [
    ['TLS_HANDSHAKE', 'tls', true],
    ['TLS_CREDENTIALS', 'tls', true],
    ['TLS_CLOSED', 'lost', true],
    ['TLS_TIMEOUT', 'timeout', false],
    [untrusted, 'certificate', true],
  ] as const;

  it.each([...failures, [certified('node-8'), 'certificate-name', true] as const])(
    'a node falls back to plaintext only if it may: %#',
    async (result, failure, suggestsNoTls) => {
      const node = await startScriptedNode({ tls: { credentials, use } });
      node.tls.result = result;
      await node.listen(9, helloFrom(9));
      await node.setPeers(9);
      const fallsBack = use === 'preferred' && suggestsNoTls;
      expect([await node.take(), node.failures]).toEqual(fallsBack ? [['up 9'], []] : [[], [`9 ${failure}`]]);
      expect(node.firstPeer()?.encrypted).toBe(false);
      node.network.resetConnections();
      await node.clock.advance(1000);
      const warnings = node.logger.lines.filter(({ message }) => message.endsWith('connecting without it'));
      expect(warnings).toHaveLength(fallsBack ? 1 : 0);
      // A fallback holds for one connection only.
      node.tls.result = certified('node-9');
      node.tls.clientUsesTls = false;
      node.network.resetConnections();
      await node.clock.advance(1000);
      expect(node.firstPeer()?.encrypted).toBe(true);
    },
  );

  it.each(failures)('ask sends its request in plaintext only if it may: %#', async (result, failure, suggestsNoTls) => {
    const node = await startScriptedNode();
    node.tls.result = result;
    const accepted = await node.listen(9, response);
    const fallsBack = use === 'preferred' && suggestsNoTls;
    const error = { code: 'TRANSPORT_UNANSWERED', retriable: failure === 'lost' || failure === 'timeout' };
    expect(await askNine(node, { credentials, ...(use === 'preferred' && { use }) })).toMatchObject(
      fallsBack ? content : error,
    );
    expect([accepted[0]?.verdict, accepted.length]).toEqual([undefined, fallsBack ? 2 : 1]);
  });

  it.each(['wrong-cluster', 'other-direction', 'stopped'] as const)('%s causes no fallback', async (reason) => {
    const node = await startScriptedNode({ tls: { credentials, use } });
    node.tls.result = certified('node-9');
    await node.listen(9, ...(reason === 'stopped' ? [] : [encodeRefusal({ reason, detail: '' })]));
    await node.setPeers(9);
    await node.setPeers();
    expect(node.dialled).toEqual([9]);
  });

  it('a client without TLS is accepted only if it may, and reloading does not change that', async () => {
    const node = await startScriptedNode({ tls: { credentials, use }, peers: [peerOf(1)] });
    node.transport.reloadCredentials({ ...credentials });
    node.tls.clientUsesTls = false;
    node.tls.result = 'TLS_HANDSHAKE';
    await node.connect(1);
    expect([await node.take(), node.refusals()]).toEqual(use === 'preferred' ? [['up 1'], {}] : [[], { malformed: 1 }]);
  });
});

it('both roles use the latest valid credentials, which are checked at the time of the reload', async () => {
  const node = await startScriptedNode({ tls: { credentials } });
  await node.dial();
  node.transport.reloadCredentials({ ...credentials, certificate: 'second' });
  node.clock.setWallTime(certified().validUntilMs + 1);
  expect(() => node.transport.reloadCredentials({ ...credentials, certificate: 'third' })).toThrow('expired');
  await node.dial();
  await node.listen(9);
  await node.setPeers(9);
  expect(node.tls.handshakes).toEqual(['server first', 'server second', 'client second']);
});

describe('a handshake', () => {
  it.each([1, 9])(
    'loses no message that arrives with the hello of node %i, and delivers it after onPeerUp',
    async (id) => {
      const node = await startScriptedNode();
      const received: string[] = [];
      node.transport.subscribe({ onPeerUp: () => received.push('up') });
      node.transport.receive(kept, (from, text) => received.push(`${from} ${text}`));
      const bytes = concat([helloFrom(id), messageFrame(0, Buffer.from('a'))]);
      await node.listen(9, bytes);
      await node.setPeers(id);
      if (id === 1) await node.say(await node.dial(bytes.subarray(0, 10)), bytes.subarray(10));
      expect(received).toEqual(['up', `${id} a`]);
    },
  );

  it.each([[response], [helloFrom(1), helloFrom(1)], [helloFrom(1), request]])(
    'with a message out of place is malformed: %#',
    async (...bytes) => {
      const respond = vi.fn(async () => content);
      const node = await startScriptedNode({ peers: [peerOf(1)], respond });
      expect((await node.dial(...bytes)).closed).toBe(true);
      expect([node.refusals(), await node.take(), respond.mock.calls]).toEqual([{ malformed: 1 }, [], []]);
    },
  );

  it.each([
    ['malformed', response],
    ['malformed', content],
    ['wrong-node', helloFrom(8)],
    ['wrong-node', encodeHello(helloOf(9, 4))],
    ['self', helloFrom(5)],
    ['wrong-cluster', encodeHello(helloOf(9, 5, { clusterId: 'Simulated' }))],
    ['version', encodeHello(helloOf(9, 5, { minVersion: 0, maxVersion: 0 }))],
    ['version', encodeHello(helloOf(9, 5, { minVersion: 2, maxVersion: 2 }))],
  ])('is refused by the dialler as %s', async (reason, bytes) => {
    const node = await startScriptedNode();
    const accepted = await node.listen(9, bytes);
    await node.setPeers(9);
    expect([accepted[0]?.closed, node.failures, node.refusals()]).toEqual([true, [`9 ${reason}`], { [reason]: 1 }]);
  });

  it.each([
    ['TLS_TIMEOUT', { timeout: 1 }],
    ['TLS_CLOSED', {}],
  ] as const)('that fails with %s counts as %j', async (code, refusals) => {
    const node = await startScriptedNode({ tls: { credentials } });
    node.tls.result = code;
    await node.dial();
    expect(node.refusals()).toEqual(refusals);
  });

  it('has its own timeout in both roles, which ends with it', async () => {
    const node = await startScriptedNode({ handshakeTimeoutMs: 100, connectTimeoutMs: 50 });
    await node.listen(8, helloFrom(8));
    const silent = await node.listen(9);
    await node.setPeers(1, 8, 9);
    await node.connect(1);
    silent.push(await node.dial());
    await node.clock.advance(99);
    expect(silent.map(({ closed }) => closed)).toEqual([false, false]);
    await node.clock.advance(1);
    expect(silent.map(({ closed }) => closed)).toEqual([true, true]);
    expect([await node.take(), node.failures.at(-1), node.refusals()]).toEqual([
      ['up 8', 'up 1'],
      '9 timeout',
      { timeout: 1 },
    ]);
  });

  it('evicts the oldest of its own address before that of another', async () => {
    const node = await startScriptedNode({ maxHandshakes: 3, maxHandshakesPerAddress: 2 });
    const clients = [];
    const closed = [];
    for (const host of 'abbbc') {
      node.client.host = host;
      clients.push(await node.dial());
      closed.push(clients.flatMap((raw, at) => (raw.closed ? [at] : [])));
    }
    expect(closed).toEqual([[], [], [], [1], [0, 1]]);
    expect(node.transport.metrics()).toMatchObject({ acceptedConnections: 5, handshakesInProgress: 3 });
    await node.clock.until(node.transport.stop(), { limitMs: 0 });
    expect(node.logger.lines.map(({ fields }) => fields['detail'])).toEqual([
      'a newer handshake took its place',
      'this node stops',
    ]);
    expect(node.refusals()).toEqual({ 'too-many': 2, stopping: 3 });
  });

  it.each([
    ['an untrusted certificate', helloFrom(1), untrusted],
    ['an unknown id', helloFrom(1), certified()],
    ['invalid bytes', content, certified()],
    ['a one-off request', request, certified()],
    ['a stray response', response, certified()],
  ])('of a client with %s counts towards the limits until it is closed', async (_, bytes, certificate) => {
    const node = await startScriptedNode({ tls: { credentials }, respond: async () => content });
    node.tls.result = certificate;
    const connection = await node.clock.until(node.network.connect(addressOf(5), { timeoutMs: 1 }));
    connection.start({ onData: () => {}, onClose: () => {} });
    connection.pause();
    connection.write([bytes]);
    await node.clock.advance(999);
    expect(node.transport.metrics().handshakesInProgress).toBe(1);
    await node.clock.advance(1);
    expect(node.transport.metrics().handshakesInProgress).toBe(0);
    connection.destroy();
  });
});

describe('a one-off request', () => {
  it('reaches its handler only with a trusted certificate, and with the names of that', async () => {
    const respond = vi.fn(async () => new Uint8Array(8192));
    const node = await startScriptedNode({ tls: { credentials }, respond });
    expect((await node.dial(request)).verdict).toBe('certificate');
    node.tls.result = certified('a', 'b');
    expect(await node.dial(request)).toMatchObject({ verdict: 'answer', closed: true });
    expect(respond.mock.calls).toEqual([[content, { address: { host: '127.0.0.1', port: 1 }, names: ['a', 'b'] }]]);
  });

  it('has no names without TLS', async () => {
    const respond = vi.fn(async () => content);
    await (await startScriptedNode({ respond })).dial(request);
    expect(respond.mock.calls).toMatchObject([[content, { names: [] }]]);
  });

  it.each(refusalReasons)('that is refused as %s is retriable only if that may pass', async (reason) => {
    const node = await startScriptedNode();
    await node.listen(9, encodeRefusal({ reason, detail: 'why' }));
    const retriable = ['timeout', 'too-many', 'stopping'].includes(reason);
    expect(await askNine(node)).toMatchObject({ message: '127.0.0.1:4009 does not respond: why', retriable });
  });

  it.each([request, helloFrom(9)])('takes no other message for its response: %#', async (bytes) => {
    const node = await startScriptedNode();
    await node.listen(9, bytes);
    const { signal } = new AbortController();
    expect(await askNine(node, { signal })).toMatchObject({ code: 'TRANSPORT_UNANSWERED', retriable: false });
    expect(getEventListeners(signal, 'abort')).toEqual([]);
  });

  it('ends when its signal aborts, without waiting for the timeout', async () => {
    const node = await startScriptedNode();
    await node.listen(9);
    const controller = new AbortController();
    const startMs = node.clock.monotonicMs();
    node.clock.setTimer(10, () => controller.abort('why'));
    expect(await askNine(node, { signal: controller.signal })).toBe('why');
    expect(node.clock.monotonicMs() - startMs).toBe(10);
  });

  it.each<[Partial<AskOptions>, string]>([
    [{}, 'PLAINTEXT_REFUSED'],
    [{ credentials, use: 'preferred' }, 'PLAINTEXT_REFUSED'],
    [{ credentials: { ...credentials, authorities: undefined as never } }, 'CREDENTIALS'],
    [{ credentials }, 'UNANSWERED'],
    [{ plaintext: 'anywhere-without-encryption' }, 'UNANSWERED'],
  ])('beyond loopback with %j fails as %s', async (options, code) => {
    const address = { host: 'elsewhere.invalid', port: 1 };
    expect(await askNine(await startScriptedNode(), { address, ...options })).toMatchObject({
      code: `TRANSPORT_${code}`,
    });
  });

  it('with credentials is not sent if TLS is missing', async () => {
    const { clock, network } = await startScriptedNode();
    const asked = ask({ address: addressOf(5), question: content, credentials }, { clock, network });
    await expect(clock.until(asked)).rejects.toThrow("need the dependency 'tls'");
  });
});

it.each([
  [undefined, /or it requires TLS, which this node does not use$/],
  [certified('node-9'), /^the peer closed the connection$/],
  ['TLS_HANDSHAKE', /^TLS failed; this node uses TLS with every peer$/],
  ['TLS_TIMEOUT', /^TLS failed$/],
] as const)('a failed attempt hints at a mismatch of TLS only where that is likely: %#', async (result, detail) => {
  const node = await startScriptedNode(result && { tls: { credentials } });
  node.tls.result = result ?? untrusted;
  const accepted = await node.listen(9);
  await node.setPeers(9);
  accepted[0]?.connection.end();
  await node.take();
  expect(node.firstPeer()?.lastFailure?.detail).toMatch(detail);
});

it('reloading credentials does not enable TLS', async () => {
  const { transport } = await startScriptedNode();
  expect(() => transport.reloadCredentials(credentials)).toThrow('was made without tls');
});

it('stop waits for the listener to close, and refuses the connections that arrive meanwhile', async () => {
  const { clock, network, dial, transport: previous } = await startScriptedNode();
  await previous.stop();
  const mayClose = Promise.withResolvers<void>();
  const listen = network.listen.bind(network);
  vi.spyOn(network, 'listen').mockImplementation(async (address, accept) => {
    const listener = await listen(address, accept);
    return { address, close: () => mayClose.promise.then(() => listener.close()) };
  });
  const transport = createTransport(
    { clusterId: 'test', nodeId: 5, listen: addressOf(5), channels: [kept] },
    { clock, network },
  );
  await transport.start();
  const stopped = vi.fn();
  void transport.stop().then(stopped);
  expect([(await dial()).closed, stopped.mock.calls]).toEqual([true, []]);
  mayClose.resolve();
  await clock.settle();
  expect(stopped).toHaveBeenCalled();
});

it('an attempt that is cancelled just as it connects sends nothing', async () => {
  const node = await startScriptedNode();
  const accepted = await node.listen(9);
  const connect = node.network.connect.bind(node.network);
  vi.spyOn(node.network, 'connect').mockImplementation((...args) =>
    connect(...args).finally(() => node.transport.setPeers([])),
  );
  await node.setPeers(9);
  expect(accepted).toMatchObject([{ verdict: undefined, closed: true }]);
});

it('a transport that is stopped while it fails to listen stays stopped', async () => {
  const { clock, network } = await startScriptedNode();
  const transport = createTransport(
    { clusterId: 'test', nodeId: 5, listen: addressOf(5), channels: [kept] },
    { clock, network },
  );
  await clock.until(Promise.allSettled([transport.start(), transport.stop()]));
  await expect(transport.start()).rejects.toMatchObject({ code: 'TRANSPORT_STATE' });
});
