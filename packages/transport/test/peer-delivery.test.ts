import { defineChannel, defineRequest } from '@streambus/transport';
import { describe, expect, it, vi } from 'vitest';
import { listedNames } from '../src/api/channel-places.ts';
import { frameKind } from '../src/wire/frame.ts';
import { encodeHello, encodeRefusal } from '../src/wire/hello.ts';
import { counterFrame, firstChunk, frame, messageFrame, nextChunk } from './support/frame-bytes.ts';
import { helloOf, type RawConnection } from './support/raw-node.ts';
import { textCodec } from './support/scripted-messenger.ts';
import { dropped, kept, peerOf, type ScriptedNode, startScriptedNode } from './support/scripted-node.ts';
import { addressOf } from './support/simulated-world.ts';

const peers = [peerOf(1)];
const message = (channel: number, text: string): Uint8Array => messageFrame(channel, Buffer.from(text));
const pause = (name: string): Uint8Array => frame(frameKind.pause, 0, Buffer.from(name));
const textsOf = (raw: RawConnection | undefined): string[] =>
  (raw?.frames ?? []).flatMap((event) => ('bytes' in event ? [Buffer.from(event.bytes).toString()] : []));

describe('the next connection', () => {
  it('gets what was kept, nothing that was sent or dropped, and no pause of the previous one', async () => {
    const node = await startScriptedNode({ peers });
    const first = await node.connect(1, { canPause: true });
    node.transport.send(1, kept, 'sent');
    await node.say(first, pause('c'), pause('d'), pause('unknown'));
    node.transport.send(1, kept, 'kept');
    node.transport.send(1, dropped, 'dropped');
    node.transport.subscribe({ onPeerUp: () => node.transport.send(1, kept, 'new') });
    const second = await node.connect(1);
    expect([textsOf(first), first.closed, textsOf(second)]).toEqual([['sent'], true, ['kept', 'new']]);
    expect(await node.take()).toEqual(['up 1', 'down 1 replaced', 'up 1', 'unreachable 1 peer-down']);
    expect(node.firstPeer()).toMatchObject({ connects: 2, disconnects: { replaced: 1 }, lastFailure: undefined });
  });

  it('has its own channel numbers, and neither late nor partial messages of the previous one', async () => {
    const node = await startScriptedNode({ peers });
    const handler = vi.fn();
    node.transport.receive(kept, handler);
    const first = await node.connect(1);
    await node.say(first, firstChunk(0, 2, Buffer.of(1)));
    first.connection.pause();
    const second = await node.connect(1, { channelNames: ['d', 'c'] });
    await node.say(first, nextChunk(0, Buffer.of(2)), message(0, 'late'));
    await node.say(second, message(0, 'other'), message(1, 'new'));
    first.connection.destroy();
    expect([handler.mock.calls, await node.take()]).toEqual([[[1, 'new']], ['up 1', 'down 1 replaced', 'up 1']]);
  });

  it.each([
    ['too-large', { maxMessageBytes: 3 }],
    ['no-such-channel', { channelNames: ['d'] }],
  ])('reports queued messages as %s, and its limit ends with it', async (cause, hello) => {
    const node = await startScriptedNode({ peers, maxMessageBytes: 4 });
    const { transport } = node;
    transport.send(1, kept, 'lost');
    const first = await node.connect(1, hello);
    expect(await node.take()).toEqual(['up 1', `unreachable 1 ${cause}`]);
    expect([transport.send(1, kept, 'lost'), transport.trySend?.(1, kept, [Buffer.alloc(4)])]).toEqual([cause, cause]);
    expect(await node.take()).toEqual(cause === 'too-large' ? [] : [`unreachable 1 ${cause}`]);
    expect(node.firstPeer()?.channels['c']?.sendDrops).toMatchObject({ [cause]: 2 });
    first.connection.destroy();
    await node.take();
    expect(['kept', 'large'].map((text) => transport.send(1, kept, text))).toEqual(['queued', 'too-large']);
    expect([textsOf(first), textsOf(await node.connect(1))]).toEqual([[], ['kept']]);
  });

  it('is paused while the handler is at its limit, and resumed when it is below', async () => {
    const node = await startScriptedNode({ peers });
    const finish = Promise.withResolvers<void>();
    node.transport.receive(kept, () => finish.promise);
    const first = await node.connect(1, { canPause: true });
    const pausesOf = ({ frames }: RawConnection) =>
      frames.flatMap((one) => ('name' in one ? [`${one.type} ${one.name}`] : []));
    await node.say(first, message(0, 'a'));
    expect(pausesOf(first)).toEqual([]);
    await node.say(first, message(0, 'b'));
    // Other channels need the acknowledgements.
    await node.say(first, message(1, 'x'.repeat(65_536)));
    expect(first.frames.at(-1)).toEqual({ type: 'acknowledge', value: 65_553 });
    const second = await node.connect(1, { canPause: true });
    finish.resolve();
    await node.take();
    expect([first, second].map(pausesOf)).toEqual([['pause c'], ['pause c', 'resume c']]);
  });
});

it('trySend queues only with a connection and room, drops nothing, and is followed by onRoom', async () => {
  const node = await startScriptedNode({ peers, maxMessageBytes: 2 });
  const trySend = (text: string, to = 1) =>
    node.transport.trySend?.(
      to,
      kept,
      [...text].map((one) => Buffer.from(one)),
    );
  expect([trySend('a'), trySend('a', 2)]).toEqual(['peer-down', 'unknown-peer']);
  const raw = await node.connect(1);
  expect(['abc', 'de', 'f', 'g'].map((text) => trySend(text))).toEqual(['too-large', 'queued', 'queued', 'queue-full']);
  expect([await node.take(), textsOf(raw)]).toEqual([
    ['up 1', 'room 1 c'],
    ['de', 'f'],
  ]);
  void node.transport.stop();
  expect(trySend('a')).toBe('stopped');
});

it.each(['drop-newest', 'drop-oldest'] as const)(
  'a loss by %s is reported once until the queues are empty',
  async (whenFull) => {
    const channel = { ...kept, whenFull };
    const node = await startScriptedNode({ peers, channels: [channel, dropped] });
    const overflow = (): Promise<string[]> => {
      for (const text of 'abcd') node.transport.send(1, channel, text);
      return node.take();
    };
    expect(await overflow()).toEqual(['unreachable 1 peer-down']);
    const raw = await node.connect(1, { canPause: true });
    expect(textsOf(raw)).toEqual(whenFull === 'drop-newest' ? ['a', 'b'] : ['c', 'd']);
    await node.say(raw, pause('c'));
    expect(await overflow()).toEqual(['up 1', 'room 1 c', 'unreachable 1 queue-full']);
    node.transport.send(1, dropped, 'other');
    await node.take();
    expect(await overflow()).toEqual([]);
    await node.say(raw, frame(frameKind.resume, 0, Buffer.from('c')));
    expect(await overflow()).toContain('unreachable 1 queue-full');
  },
);

it.each([
  ['a pause that was not announced', {}, pause('c')],
  ['a pause without a name', { canPause: true }, pause('')],
  ['a pause with a long name', { canPause: true }, pause('x'.repeat(65))],
  ['an unknown frame', { canPause: true }, frame(10, 0, Buffer.of(1))],
  ['a message above the limit of this node', {}, message(0, 'large')],
  ['a channel that this node lacks', { channelNames: ['c', '*normal'] }, message(1, '\x01c')],
  ['an acknowledgement of unsent bytes', {}, counterFrame('acknowledge', 1)],
] as const)('%s ends the connection, after the messages before it', async (_, hello, bytes) => {
  const node = await startScriptedNode({ peers, maxMessageBytes: 4 });
  const handler = vi.fn();
  node.transport.receive(kept, handler);
  const raw = await node.connect(1, hello);
  if ('canPause' in hello) raw.say(pause('x'.repeat(64)));
  await node.say(
    raw,
    counterFrame('acknowledge', 0),
    counterFrame('pong', 9),
    message(0, 'good'),
    bytes,
    message(0, 'late'),
  );
  expect([handler.mock.calls, await node.take(), raw.closed]).toEqual([
    [[1, 'good']],
    ['up 1', 'down 1 protocol'],
    true,
  ]);
  expect(node.firstPeer()?.lastRoundTripMs).toBeUndefined();
});

describe('a multiplexed channel', () => {
  const fillers = Array.from({ length: 64 }, (_, at) => defineChannel({ name: `${at}`, codec: textCodec }));
  const channels = [...fillers, kept];
  const channelNames = listedNames(channels);

  it.each([
    [10, 10, 8],
    [20, 10, 8],
    [10, 20, 10],
  ])(
    'with limits of %i bytes here and %i at the peer sends at most %i, as its name counts there',
    async (own, ofPeer, largest) => {
      const node = await startScriptedNode({ peers, channels, maxMessageBytes: own });
      const raw = await node.connect(1, { channelNames, maxMessageBytes: ofPeer });
      const results = [largest + 1, largest].flatMap((length) => [
        node.transport.send(1, kept, 'x'.repeat(length)),
        node.transport.trySend?.(1, kept, [Buffer.alloc(length, 'x')]),
      ]);
      await node.take();
      expect(results).toEqual(['too-large', 'too-large', 'queued', 'queued']);
      expect(textsOf(raw)).toEqual(Array(2).fill(`\x01c${'x'.repeat(largest)}`));
    },
  );

  it.each(['', '\x02c'])('drops what it cannot deliver, and disconnects at the incomplete name %j', async (last) => {
    const node = await startScriptedNode({ peers, channels });
    const handler = vi.fn();
    node.transport.receive(kept, handler);
    const texts = ['\x01xunknown', '\x01cundecodable', '\x01c', '\x01cgood', last];
    await node.say(await node.connect(1, { channelNames }), ...texts.map((text) => message(62, text)));
    expect([handler.mock.calls.flat(), await node.take()]).toEqual([
      [1, '', 1, 'good'],
      ['up 1', 'down 1 protocol'],
    ]);
    expect(node.logger.lines.flatMap(({ fields }) => fields['channel'] ?? [])).toEqual(['x', 'c']);
  });
});

describe('stop', () => {
  const stopAtOnce = (node: ScriptedNode) => node.clock.until(node.transport.stop(), { limitMs: 0 });

  it.each([1, 9])('sends the queue over the coming connection with node %i, and reports nothing of it', async (id) => {
    const node = await startScriptedNode();
    const handler = vi.fn();
    node.transport.receive(kept, handler);
    const accepted = await node.listen(
      id,
      ...(id === 1 ? [encodeRefusal({ reason: 'other-direction', detail: '' })] : []),
    );
    await node.setPeers(id);
    node.transport.send(id, kept, 'last');
    void node.transport.stop();
    await node.clock.advance(999);
    const raw = id === 1 ? await node.dial() : accepted[0];
    await node.say(raw, encodeHello(helloOf(id, 5, { address: addressOf(id) })), message(0, 'late'));
    await stopAtOnce(node);
    expect([textsOf(raw), handler.mock.calls, await node.take()]).toEqual([['last'], [], []]);
  });

  it.each(['has failed', 'fails', 'is refused here'])(
    'does not wait if the attempt %s, and reports the loss',
    async (how) => {
      const node = await startScriptedNode();
      if (how === 'is refused here') await node.listen(9, encodeHello(helloOf(8, 5)));
      node.transport.setPeers([peerOf(9)]);
      if (how === 'has failed') await node.take();
      node.transport.send(9, kept, 'last');
      await stopAtOnce(node);
      expect(await node.take()).toEqual(['unreachable 9 peer-down']);
    },
  );

  it('does not wait for an attempt if nothing is queued', async () => {
    const node = await startScriptedNode();
    await node.listen(9);
    await node.setPeers(9);
    await stopAtOnce(node);
    expect([await node.take(), node.failures]).toEqual([[], []]);
  });

  it.each([true, false])('reports a loss once, also one of its own turn: %s', async (isSameTurn) => {
    const node = await startScriptedNode();
    await node.setPeers(9);
    for (const text of 'abc') node.transport.send(9, kept, text);
    if (!isSameTurn) await node.clock.settle();
    await stopAtOnce(node);
    expect(await node.take()).toEqual(['unreachable 9 peer-down']);
  });

  it.each(['connected', 'removed', 'replaced'])(
    'resolves only when a %s connection is closed, also for a listener',
    async (state) => {
      const node = await startScriptedNode({ peers });
      const raw = await node.connect(1);
      raw.connection.pause();
      if (state === 'removed') await node.setPeers();
      if (state === 'replaced') await node.connect(1);
      const stopped = vi.fn();
      node.transport.subscribe({ onStop: () => node.transport.stop().then(stopped) });
      void node.transport[Symbol.asyncDispose]().then(stopped);
      await node.clock.advance(999);
      expect(stopped).not.toHaveBeenCalled();
      await node.clock.advance(1);
      expect(stopped).toHaveBeenCalledTimes(2);
      raw.connection.destroy();
    },
  );
});

it('a removed peer gets nothing of its queue, also when it is added again', async () => {
  const node = await startScriptedNode({ peers });
  const first = await node.connect(1);
  node.transport.send(1, kept, 'secret');
  node.transport.subscribe({ onPeerDown: (_id, reason) => reason === 'removed' && node.transport.setPeers(peers) });
  await node.setPeers();
  expect([textsOf(first), textsOf(await node.connect(1))]).toEqual([[], []]);
  expect(await node.take()).toEqual(['up 1', 'down 1 removed', 'unreachable 1 peer-down', 'up 1']);
});

describe('failed attempts', () => {
  const withFallback = [{ ...peerOf(1), fallbackAddresses: [addressOf(2)] }];

  it('are reported once per cause and outage, whichever side refuses', async () => {
    const node = await startScriptedNode({ peers });
    const fail = async (): Promise<string[]> => {
      await node.clock.advance(1000);
      await node.greet(1, { clusterId: 'other' });
      await node.say(await node.greet(1), encodeRefusal({ reason: 'version', detail: 'why' }));
      return node.failures.splice(0);
    };
    const all = ['1 refused', '1 wrong-cluster', '1 version'];
    expect([await fail(), await fail()]).toEqual([all, []]);
    expect(node.firstPeer()).toMatchObject({ connectFailures: { version: 2 }, lastFailure: { detail: 'why' } });
    await node.connect(1);
    expect([await fail(), node.firstPeer()?.lastFailure]).toEqual([[], undefined]);
    node.network.resetConnections();
    expect(await fail()).toEqual(all);
  });

  it.each([
    ['timeout', 'other-direction'],
    ['certificate', 'certificate'],
  ] as const)('after %s, a request to be dialled shows %s, and keeps its address', async (reason, shown) => {
    const node = await startScriptedNode();
    await node.listen(1, encodeRefusal({ reason, detail: '' }));
    await node.listen(2, encodeRefusal({ reason: 'other-direction', detail: '' }));
    node.transport.setPeers(withFallback);
    await node.clock.advance(2000);
    expect([node.dialled.slice(0, 3), node.failures]).toEqual([[1, 2, 2], [`1 ${reason}`]]);
    expect(node.firstPeer()?.lastFailure?.failure).toBe(shown);
  });

  it('at a fallback address do not prove that the process is gone', async () => {
    const node = await startScriptedNode();
    const accepted = await node.listen(1);
    node.transport.setPeers(withFallback);
    await node.connect(1);
    await node.clock.advance(100);
    for (const _ of ['the connection', 'an attempt at once', 'a second one, as the process may be ending']) {
      node.network.resetConnections();
      await node.clock.advance(0);
    }
    expect(accepted).toHaveLength(3);
    await node.clock.advance(1000);
    expect([node.dialled, await node.take()]).toEqual([
      [1, 1, 1, 2],
      ['up 1', 'down 1 reset'],
    ]);
  });

  it('at an old address do not skip the new one', async () => {
    const node = await startScriptedNode();
    node.transport.setPeers([{ id: 1, address: addressOf(3) }]);
    node.transport.setPeers(withFallback);
    await node.clock.advance(1000);
    expect(node.dialled).toEqual([3, 1]);
  });
});

describe('guests', () => {
  it('have only the channels of the latest call, whenever the handlers were set', async () => {
    const node = await startScriptedNode();
    const { transport } = node;
    transport.setGuests?.(peers, [kept]);
    const received: string[] = [];
    const [, remove] = [kept, dropped].map((channel) =>
      transport.receive(channel, (_from, text) => received.push(text)),
    );
    const raw = await node.connect(1);
    const exchange = async (): Promise<string[]> => {
      await node.say(raw, message(0, 'c'), message(1, 'd'));
      return [...received.splice(0), transport.send(1, kept, ''), transport.send(1, dropped, '')];
    };
    expect(await exchange()).toEqual(['c', 'queued', 'unknown-peer']);
    transport.setGuests?.(peers, [dropped]);
    transport.setPeers([]);
    expect(await exchange()).toEqual(['d', 'unknown-peer', 'queued']);
    remove?.();
    expect(await exchange()).toEqual(['unknown-peer', 'queued']);
    transport.receive(dropped, () => received.push('successor'));
    remove?.();
    expect(await exchange()).toContain('successor');
    transport.setGuests?.([], [dropped]);
    expect([await node.take(), raw.closed]).toEqual([['guest up 1', 'guest down 1'], true]);
    expect((await node.connect(1)).verdict).toBe('unknown-node');
  });

  it('cause no event of a peer, follow a new address, and are never a peer or this node', async () => {
    const node = await startScriptedNode({ peers: [peerOf(2)] });
    node.transport.setGuests?.([1, 2, 5].map(peerOf), [kept]);
    expect(node.dialled).toEqual([2, 1]);
    for (const text of 'abc') node.transport.send(1, kept, text);
    await node.connect(1);
    await node.clock.advance(100);
    node.transport.setGuests?.([{ id: 1, address: addressOf(3) }], [kept]);
    node.network.resetConnections();
    await node.clock.advance(0);
    expect([await node.take(), node.failures, node.dialled]).toEqual([
      ['guest up 1', 'guest down 1'],
      ['2 refused'],
      [2, 1, 3],
    ]);
  });

  it.each(['sets others', 'stops'])('are not added after a listener %s', async (action) => {
    const { transport, connect, dialled } = await startScriptedNode();
    transport.setGuests?.(peers, []);
    await connect(1);
    transport.subscribe({ onGuestDown: () => (action === 'stops' ? transport.stop() : transport.setGuests?.([], [])) });
    transport.setGuests?.([peerOf(2)], []);
    void transport.stop();
    expect(() => transport.setGuests?.(peers, [])).toThrow('setGuests while stopped');
    expect(dialled).toEqual([1]);
  });

  it('get no request, and no plaintext connection beyond loopback', async () => {
    const request = defineRequest({ name: 'request' });
    const { transport, dialled } = await startScriptedNode({ channels: [kept, request] });
    expect(() => transport.setGuests?.(peers, [kept, request])).toThrow("guests cannot use the request 'request'");
    const address = { host: 'elsewhere.invalid', port: 1 };
    for (const guest of [
      { id: 1, address },
      { ...peerOf(1), fallbackAddresses: [address] },
    ])
      expect(() => transport.setGuests?.([guest], [kept])).toThrow('is not loopback');
    expect(dialled).toEqual([]);
  });
});

it('no peer is added after a listener has stopped the transport', async () => {
  const { transport, dialled } = await startScriptedNode({ peers });
  transport.subscribe({ onPeerRemoved: () => transport.stop() });
  transport.setPeers([peerOf(2)]);
  expect(dialled).toEqual([1]);
});

it('a wrong argument is refused, and not taken for an unknown peer', async () => {
  const { transport } = await startScriptedNode({ peers });
  const wrong = '1' as never;
  expect(() => transport.send(wrong, kept, '')).toThrow('must be');
  expect(() => transport.trySend?.(wrong, kept, [])).toThrow('must be');
  expect(() => transport.trySend?.(1, kept, [wrong])).toThrow('must be');
  expect(() => transport.receive(kept, wrong)).toThrow('must be');
  expect(() => transport.subscribe({ onPeerUp: wrong })).toThrow('must be');
  expect(() => transport.redial?.(wrong)).toThrow('must be');
  expect(() => transport.setGuests?.([], wrong)).toThrow('must be');
});
