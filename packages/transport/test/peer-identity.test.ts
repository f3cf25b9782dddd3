import { createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it, vi } from 'vitest';
import { encodeContent, encodeHello, encodeRefusal, readDialler } from '../src/wire/hello.ts';
import { messageFrame } from './support/frame-bytes.ts';
import { helloOf } from './support/raw-node.ts';
import { certified, credentials, kept, peerOf, ping, startScriptedNode, untrusted } from './support/scripted-node.ts';
import { addressOf } from './support/simulated-world.ts';

const announcing = { address: addressOf(77) };
const processOf = (incarnation: number, last = incarnation) => ({
  incarnation,
  instance: Uint8Array.of(0, 0, 0, 0, 0, 0, 0, last),
});

describe.each([
  ['an untrusted certificate', untrusted, 'certificate'],
  ['the certificate of another node', certified('node-2', 'node-5', 'node-10', 'node-90', 'node-'), 'certificate-name'],
  ['a certificate without names', certified(), 'certificate-name'],
])('a process with %s', (_, certificate, reason) => {
  describe.each(['peer', 'guest'])('and the id of a %s', (role) => {
    async function start(id: number, use: 'required' | 'preferred', first = certificate) {
      const node = await startScriptedNode({ tls: { credentials, use } });
      const add = async (): Promise<void> => {
        if (role === 'peer') node.transport.setPeers([peerOf(id)]);
        else node.transport.setGuests?.([peerOf(id)], [kept]);
        node.transport.send(id, kept, 'secret');
        await node.clock.settle();
      };
      node.tls.result = first;
      return { ...node, add };
    }

    it.each([
      [1, 'required'],
      [1, 'preferred'],
      [9, 'required'],
    ] as const)('has no effect by dialling as node %i, with TLS %s', async (id, use) => {
      const node = await start(id, use);
      const handler = vi.fn();
      node.transport.receive(kept, handler);
      await node.add();
      const raw = await node.dial(encodeHello(helloOf(id, 5, announcing)), messageFrame(0, Buffer.of(1)));
      expect([raw.verdict, raw.frames, raw.closed]).toEqual([reason, [], true]);
      expect([await node.take(), handler.mock.calls, node.dialled]).toEqual([[], [], [id]]);
      expect(node.refusals()).toEqual({ [reason]: 1 });
    });

    it('gets neither a hello nor a plaintext connection when it is dialled', async () => {
      const node = await start(9, 'required');
      const accepted = await node.listen(9, encodeHello(helloOf(9, 5, announcing)));
      await node.add();
      expect(accepted).toMatchObject([{ verdict: reason, frames: [], closed: true }]);
      expect([await node.take(), node.refusals()]).toEqual([[], { [reason]: 1 }]);
      expect(node.failures).toEqual(role === 'peer' ? [`9 ${reason}`] : []);
    });

    it.each([1, 9])('cannot replace node %i, or follow it, even with its hello', async (id) => {
      const node = await start(id, 'required', certified('other', `node-${id}`));
      await node.listen(9, encodeHello(helloOf(9, 5)));
      await node.add();
      if (id === 1) await node.connect(1);
      expect(await node.take()).toEqual([role === 'peer' ? `up ${id}` : `guest up ${id}`]);
      node.tls.result = certificate;
      for (const more of [{}, processOf(2)]) expect((await node.connect(id, more)).verdict).toBe(reason);
      expect(await node.take()).toEqual([]);
      node.network.resetConnections();
      await node.clock.advance(1000);
      expect((await node.connect(id)).verdict).toBe(reason);
      expect((await node.take()).join()).not.toContain('up');
    });
  });
});

describe('an announced address', () => {
  it.each([
    [3, 'node-3', ['address 3 4077']],
    [3, 'node-1', []],
    [4, 'node-4', []],
  ])('of the unknown node %i with the certificate of %s is reported as %j', async (id, name, events) => {
    const certificateName = (of: number): string => {
      if (of === 4) throw new Error('unknown node');
      return `node-${of}`;
    };
    const node = await startScriptedNode({ tls: { credentials, certificateName } });
    node.tls.result = certified(name);
    expect((await node.connect(id, announcing)).verdict).toBe('unknown-node');
    expect(await node.take()).toEqual(events);
  });

  it('needs no certificate without TLS', async () => {
    const node = await startScriptedNode();
    await node.greet(3, announcing);
    expect(await node.take()).toEqual(['address 3 4077']);
  });

  it('of a connected peer is reported only with a connection that replaces the present one', async () => {
    const node = await startScriptedNode({ peers: [peerOf(1)] });
    await node.connect(1, processOf(2));
    await node.connect(1, { ...processOf(1), ...announcing });
    const restarted = await node.greet(1, { ...processOf(3), ...announcing });
    expect(await node.take()).toEqual(['up 1']);
    await node.say(restarted, ping);
    expect(await node.take()).toEqual(['down 1 replaced', 'up 1', 'address 1 4077']);
  });
});

describe('a second process with the id of a peer', () => {
  it.each([processOf(1), processOf(2, 3)])('loses although its handshake began first: %j', async (other) => {
    const node = await startScriptedNode({ peers: [peerOf(1)] });
    const slow = await node.greet(1, other);
    const real = await node.connect(1, processOf(2));
    await node.say(slow, ping);
    expect((await node.connect(1, other)).verdict).toBe('duplicate-node');
    expect([slow.closed, real.closed, await node.take(), node.failures]).toEqual([
      true,
      false,
      ['up 1'],
      ['1 refused'],
    ]);
  });

  it.each(['its address changes', 'it is disconnected'])('disconnects it only once, until %s', async (change) => {
    const node = await startScriptedNode();
    await node.listen(9, encodeHello(helloOf(9, 5)));
    await node.setPeers(9);
    await node.greet(9, processOf(2));
    expect(await node.take()).toEqual(['up 9', 'down 9 replaced', 'up 9']);
    await node.setPeers(9);
    expect((await node.greet(9, processOf(2))).verdict).toBe('duplicate-node');
    expect((await node.greet(9)).verdict).toBe('other-direction');
    expect(await node.take()).toEqual([]);
    if (change === 'its address changes') node.transport.setPeers([{ id: 9, ...announcing }]);
    else node.network.resetConnections();
    await node.clock.advance(1000);
    expect((await node.greet(9, processOf(2))).verdict).toBe('other-direction');
  });

  it('is not suspected when the peer itself has asked to be dialled', async () => {
    const node = await startScriptedNode();
    await node.setPeers(9);
    await node.listen(9, encodeHello(helloOf(9, 5)));
    for (const _ of [1, 2]) expect((await node.greet(9)).verdict).toBe('other-direction');
    expect([await node.take(), node.failures]).toEqual([['up 9'], ['9 refused']]);
  });
});

it('a peer that is removed during its handshake is not connected', async () => {
  const node = await startScriptedNode({ peers: [peerOf(1)] });
  const raw = await node.greet(1);
  await node.setPeers();
  await node.say(raw, ping);
  expect([raw.closed, await node.take()]).toEqual([true, ['removed 1']]);
});

it.each([
  [certified('other', 'node-2'), ['2 certificate']],
  [certified('node-3'), []],
  [untrusted, []],
  [undefined, []],
])('a refusal before any hello counts only for the peer that its certificate proves: %#', async (peer, failures) => {
  const certificateName = (id: number) => [`alias-${id}`, `node-${id}`];
  const node = await startScriptedNode(peer && { tls: { credentials, certificateName } });
  await node.setPeers(1, 2);
  node.tls.result = peer ?? untrusted;
  const raw = await node.dial(encodeRefusal({ reason: 'certificate', detail: '' }));
  expect([raw.closed, node.failures.slice(2)]).toEqual([true, failures]);
});

it('the hello of a node has its options, its present address, and the time of its start', async () => {
  const options = { features: 6, maxMessageBytes: 777, idleTimeoutMs: 8888 };
  const node = await startScriptedNode({ ...options, peers: [peerOf(1)] });
  const own = { ...options, incarnation: node.clock.wallTimeMs(), instance: createSeededRandom(1).bytes(8) };
  const hello = helloOf(5, 1, { ...own, instance: Uint8Array.from(own.instance), canPause: true, takesUnlisted: true });
  expect((await node.greet(1)).handshake).toEqual({ type: 'hello', hello });
  await node.clock.advance(10);
  node.transport.setPeers([peerOf(1), { id: 5, ...announcing }]);
  expect((await node.greet(1)).handshake).toEqual({ type: 'hello', hello: { ...hello, ...announcing } });
  expect(node.dialled).toEqual([1]);
});

it('readDialler names a node only by its complete hello', () => {
  const hello = encodeHello(helloOf(3, 5));
  const starts = [hello, hello.subarray(0, -1), encodeContent('question', hello), ping];
  expect(starts.map(readDialler)).toEqual([3, undefined, 'stranger', 'stranger']);
});

it('a peer that a listener removes at once announces no address, and delivers nothing', async () => {
  const node = await startScriptedNode();
  const handler = vi.fn();
  node.transport.receive(kept, handler);
  node.transport.subscribe({ onPeerUp: () => node.transport.setPeers([]) });
  await node.listen(9, encodeHello(helloOf(9, 5, announcing)), messageFrame(0, Buffer.of(1)));
  await node.setPeers(9);
  expect([await node.take(), handler.mock.calls]).toEqual([['up 9', 'down 9 removed', 'removed 9'], []]);
});
