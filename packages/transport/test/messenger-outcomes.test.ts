import { getEventListeners } from 'node:events';
import { defineRequest, MessengerError } from '@streambus/transport';
import { describe, expect, it } from 'vitest';
import { createScriptedMessenger, type ScriptedMessenger, textCodec } from './support/scripted-messenger.ts';

describe('with a call in each state', () => {
  function start() {
    const node = createScriptedMessenger({ maxOpenRequests: 2 });
    const controller = new AbortController();
    const options = { signal: controller.signal, timeoutMs: 100 };
    node.request('sent', options);
    node.setResult('queue-full');
    node.request('queued', options);
    node.request('waiting', options);
    node.write('note', options);
    return { ...node, controller };
  }

  it.each<[string, boolean, (node: ReturnType<typeof start>) => unknown]>([
    ['TIMEOUT', true, ({ clock }) => clock.advance(100)],
    ['ABORTED', false, ({ controller }) => controller.abort()],
    ['STOPPED', false, ({ messenger }) => messenger.stop()],
    ['STOPPED', false, ({ events }) => events.onStop?.()],
    ['UNKNOWN_PEER', false, ({ events }) => events.onPeerRemoved?.(2)],
  ])('%s rejects the unsent calls for good, cancels the sent one, and leaves nothing', async (code, retriable, end) => {
    const node = start();
    await end(node);
    expect(await node.take()).toEqual([
      'request 1 sent',
      `note: ${code} rejected`,
      `queued: ${code} rejected`,
      `sent: ${code} unknown`,
      `waiting: ${code} rejected`,
    ]);
    for (const error of node.errors.values()) expect(error.retriable).toBe(retriable);
    node.makeRoom();
    node.deliver('response', 1, 'late');
    expect(await node.take()).toEqual(code === 'UNKNOWN_PEER' ? [] : ['cancel 1']);
    expect([node.clock.pendingTimers, getEventListeners(node.controller.signal, 'abort')]).toEqual([0, []]);
  });

  it('room on a channel continues the calls of that channel', async () => {
    const node = start();
    node.setResult('queued');
    node.events.onRoom?.(2, 'notes');
    expect(await node.take()).toContain('note: written');
  });

  it('a lost connection fails only the sent call, and no id is used again', async () => {
    const node = start();
    node.disconnect();
    expect(await node.take()).toEqual(['request 1 sent', 'sent: DISCONNECTED unknown']);
    node.connect();
    node.request('next');
    node.deliver('response', 3, 'ok');
    expect(await node.take()).toEqual([
      'request 2 queued',
      'request 3 waiting',
      'note note',
      'request 4 next',
      'note: written',
      'waiting: ok',
    ]);
  });

  it('a response counts only for a call that was sent to its sender, and only once', async () => {
    const node = start();
    for (const id of [0, 2, 3, 4]) for (const kind of ['response', 'failure'] as const) node.deliver(kind, id);
    node.deliver('response', 1, 'of another node', 3);
    node.deliver('cancel', 1);
    for (const id of [3, 4]) {
      node.events.onRoom?.(id, 'echo');
      node.events.onPeerDown?.(id, 'reset');
      node.events.onPeerRemoved?.(id);
    }
    for (const body of ['first', 'second']) node.deliver('response', 1, body);
    expect(await node.take()).toEqual(['request 1 sent', 'sent: first']);
  });

  it('a signal has one listener, which stays until its last call has ended, and returns with the next', async () => {
    const node = start();
    const { signal } = node.controller;
    node.makeRoom();
    for (const id of [1, 2, 3]) {
      expect(getEventListeners(signal, 'abort')).toHaveLength(1);
      node.deliver('response', id);
    }
    await node.take();
    expect([node.clock.pendingTimers, getEventListeners(signal, 'abort')]).toEqual([0, []]);
    node.request('next', { signal });
    expect(node.clock.pendingTimers).toBe(0);
    node.controller.abort();
    expect(await node.take()).toEqual(['request 4 next', 'cancel 4', 'next: ABORTED unknown']);
  });
});

describe('a failure from the peer', () => {
  async function failWith(body: string) {
    const node = createScriptedMessenger();
    node.request('a');
    node.deliver('failure', 1, body);
    expect(await node.take()).toHaveLength(2);
    return node.errors.get('a');
  }

  it.each([
    ['no-handler', 'NO_HANDLER', 'rejected', true, 'no handler'],
    ['not-admitted', 'NO_HANDLER', 'rejected', true, 'does not admit'],
    ['busy', 'BUSY', 'rejected', true, 'why'],
    ['stopping', 'DISCONNECTED', 'rejected', true, 'is stopping'],
    ['interrupted', 'DISCONNECTED', 'unknown', true, 'before it responded'],
    ['invalid-request', 'INVALID_MESSAGE', 'rejected', false, 'decode it: why'],
    ['invalid-response', 'INVALID_MESSAGE', 'unknown', false, 'encode the response: why'],
    ['response-too-large', 'TOO_LARGE', 'unknown', false, 'why'],
    ['handler-failed', 'HANDLER_FAILED', 'unknown', false, 'threw: why'],
    ['of-a-later-version', 'HANDLER_FAILED', 'unknown', false, 'threw: why'],
  ])('%s is %s with the outcome %s', async (type, code, outcome, retriable, words) => {
    const error = await failWith(JSON.stringify({ type, message: 'why' }));
    expect(error).toMatchObject({
      code: `MESSENGER_${code}`,
      outcome,
      retriable,
      reason: expect.stringContaining(words),
    });
    expect(error?.message).toBe(`request 'echo' to node 2 failed: ${error?.reason}`);
  });

  it.each(['', '{', 'null', '[]', '{"type":"busy"}', '{"type":"busy","message":1}'])(
    'with the body %j has an unknown outcome',
    async (body) =>
      expect(await failWith(body)).toMatchObject({ code: 'MESSENGER_HANDLER_FAILED', outcome: 'unknown' }),
  );

  it.each([
    [
      { name: 'Custom', code: 'X' },
      { name: 'Custom', code: 'X' },
    ],
    [{ code: 0 }, { name: 'Error', code: 0 }],
    [{ name: 1, code: {} }, { name: 'Error' }],
  ])('with the fields %j has a cause with %j', async (fields, expected) => {
    const error = await failWith(JSON.stringify({ message: 'why', ...fields }));
    expect({ ...(error?.cause as Error) }).toStrictEqual(expected);
  });
});

describe('a call', () => {
  it.each([
    ['too-large', 'TOO_LARGE'],
    ['no-such-channel', 'UNKNOWN_REQUEST'],
    ['unknown-peer', 'UNKNOWN_PEER'],
    ['stopped', 'STOPPED'],
  ] as const)('that the transport refuses as %s is rejected, and does not block the next', async (result, code) => {
    const node = createScriptedMessenger({ maxOpenRequests: 1 });
    node.setResult('peer-down');
    for (const text of ['bad', 'good']) for (const call of [node.request, node.write]) call(text);
    node.setResult((line) => (line.endsWith('bad') ? result : 'queued'));
    node.events.onPeerUp?.({ id: 2, incarnation: 1, features: 0 });
    const rejected = `bad: ${code} rejected`;
    expect(await node.take()).toEqual(['request 2 good', 'note good', rejected, rejected, 'good: written']);
  });

  it.each(['request', 'write'] as const)('of %s that cannot succeed does not wait for the peer', async (call) => {
    const node = createScriptedMessenger();
    const [largest, large] = ['x'.repeat(200), 'x'.repeat(201)];
    node.setResult('peer-down');
    node[call]('aborted', { signal: AbortSignal.abort('why') });
    for (const text of ['unencodable', largest, large]) node[call](text);
    expect(await node.take()).toEqual([
      'aborted: ABORTED rejected',
      'unencodable: INVALID_MESSAGE rejected',
      `${large}: TOO_LARGE rejected`,
    ]);
    expect(node.errors.get('aborted')?.cause).toBe('why');
    expect(node.errors.get('unencodable')?.cause).toEqual(new Error('unencodable'));
    node.messenger.stop();
    node[call]('late');
    expect(await node.take()).toEqual(['late: STOPPED rejected', `${largest}: STOPPED rejected`]);
  });

  it('whose response cannot be decoded has an unknown outcome', async () => {
    const node = createScriptedMessenger();
    node.request('a');
    node.deliver('response', 1, 'undecodable');
    expect(await node.take()).toEqual(['request 1 a', 'a: INVALID_MESSAGE unknown']);
  });

  it.each(['ok', 'undecodable'])('ends once if the codec aborts it while it decodes %j', async (body) => {
    const controller = new AbortController();
    const decode = (bytes: Uint8Array): string => {
      controller.abort();
      return textCodec.decode(bytes);
    };
    const node = createScriptedMessenger({ response: { ...textCodec, decode } });
    node.request('a', { signal: controller.signal });
    node.deliver('response', 1, body);
    expect(await node.take()).toEqual(['request 1 a', 'cancel 1', 'a: ABORTED unknown']);
  });

  it('to its own node is always admitted, starts later, and has the size limit of a peer', async () => {
    const node = createScriptedMessenger({}, {}, { admits: () => false });
    const [largest, large] = ['x'.repeat(195), 'x'.repeat(196)];
    for (const text of [largest, large]) node.request(text, {}, 1);
    node.write('note', {}, 1);
    expect(node.handled.size).toBe(0);
    expect(await node.take()).toEqual(['note: UNKNOWN_PEER rejected', `${large}: TOO_LARGE rejected`]);
    node.handled.get(largest)?.resolve('ok');
    expect(await node.take()).toEqual([`${largest}: ok`]);
  });

  it('with failFast waits for room, but neither for a connection nor for open requests', async () => {
    const node = createScriptedMessenger({ failFast: true, maxOpenRequests: 1, maxOpenBytes: 1 });
    node.request('a');
    node.request('b');
    node.setResult('queue-full');
    node.request('c');
    expect(await node.take()).toEqual(['request 1 a', 'request 2 b']);
    node.disconnect();
    node.request('d');
    node.connect();
    expect(await node.take()).toEqual([
      'a: DISCONNECTED unknown',
      'b: DISCONNECTED unknown',
      'c: DISCONNECTED rejected',
      'd: DISCONNECTED rejected',
    ]);
  });

  const failToConnect = (node: ScriptedMessenger, failure: 'tls' | 'refused' = 'tls'): void => {
    node.setResult('peer-down');
    node.events.onConnectFailed?.(2, { failure, detail: 'why', address: { host: 'localhost', port: 1 } });
  };

  it.each<[string, (node: ScriptedMessenger) => unknown]>([
    ['the peer has not responded', () => {}],
    ['earlier requests have reached maxOpenRequests or maxOpenBytes', (node) => node.request('earlier')],
    ["the channel's queue is full", (node) => node.setResult('queue-full')],
    ['the peer is not connected (tls: why)', failToConnect],
    [
      'the peer is not connected (tls: why; refused: why)',
      (node) => [failToConnect(node), failToConnect(node, 'refused')],
    ],
    ['the peer is not connected', (node) => [failToConnect(node), node.connect(), node.disconnect()]],
  ])('that times out explains that %s', async (reason, prepare) => {
    const node = createScriptedMessenger({ maxOpenRequests: 1 });
    prepare(node);
    node.request('a', { timeoutMs: 0 });
    await node.clock.advance(0);
    expect(node.errors.get('a')?.reason).toBe(`it timed out after 0 ms; ${reason}`);
  });

  it('with wrong arguments is refused, and sends nothing', async () => {
    const { messenger, echo, notes, take } = createScriptedMessenger();
    const signal = new AbortController().signal as never;
    await expect(messenger.request(2, echo, '', signal)).rejects.toThrow('options of request are an AbortSignal');
    await expect(messenger.write(2, notes, '', signal)).rejects.toThrow('options of write are an AbortSignal');
    await expect(messenger.request(2, echo, '', { timeoutMs: -1 })).rejects.toThrow('timeoutMs');
    await expect(messenger.request('2' as never, echo, '')).rejects.toThrow(/\bto\b/);
    for (const wrong of [notes, undefined])
      await expect(messenger.request(2, wrong as never, '')).rejects.toThrow('a request from defineRequest');
    await expect(messenger.write(2, echo, '')).rejects.toThrow('a channel from defineChannel');
    expect(() => messenger.receive(echo, () => {})).toThrow('a channel from defineChannel');
    expect(() => messenger.receive(notes, 1 as never)).toThrow('a function');
    expect(() => messenger.handle(echo, 1 as never)).toThrow('a function');
    expect(() => messenger.handle(defineRequest({ name: 'other' }), () => {})).toThrow(MessengerError);
    expect(await take()).toEqual([]);
  });
});

describe('the order of calls', () => {
  it.each([
    ['request', ['request 2 small', 'large: TIMEOUT rejected']],
    ['write', ['note small', 'large: TIMEOUT rejected', 'small: written']],
  ] as const)('holds a small %s behind a large one, until that has failed', async (call, expected) => {
    const node = createScriptedMessenger();
    node.setResult((line) => (line.endsWith('large') ? 'queue-full' : 'queued'));
    node[call]('large', { timeoutMs: 10 });
    node[call]('small');
    expect(await node.take()).toEqual([]);
    await node.clock.advance(10);
    expect(await node.take()).toEqual(expected);
  });

  it('holds at maxOpenBytes, and a cancellation precedes the request that takes its place', async () => {
    const node = createScriptedMessenger({ maxOpenBytes: 4 });
    node.request('aa', { timeoutMs: 10 });
    for (const text of ['bbb', 'c', 'd']) node.request(text);
    expect(await node.take()).toEqual(['request 1 aa']);
    await node.clock.advance(10);
    expect(await node.take()).toEqual(['cancel 1', 'request 2 bbb', 'request 3 c', 'aa: TIMEOUT unknown']);
  });

  it.each(['ABORTED', 'STOPPED'])('lets no waiting call take the place of one that fails with it: %s', async (code) => {
    const node = createScriptedMessenger({ maxOpenRequests: 1 });
    const controller = new AbortController();
    for (const text of ['a', 'b']) node.request(text, { signal: controller.signal });
    node.setResult((line) => (line === 'note c' ? 'queue-full' : 'queued'));
    for (const text of ['c', 'd']) node.write(text, { signal: controller.signal });
    if (code === 'ABORTED') controller.abort();
    else node.messenger.stop();
    const rejected = ['b', 'c', 'd'].map((text) => `${text}: ${code} rejected`);
    expect(await node.take()).toEqual(['request 1 a', 'cancel 1', `a: ${code} unknown`, ...rejected]);
  });

  it('carries no cancellation over to the next connection', async () => {
    const node = createScriptedMessenger();
    node.request('a', { timeoutMs: 10 });
    node.setResult('queue-full');
    await node.clock.advance(10);
    node.disconnect();
    node.connect();
    expect(await node.take()).toEqual(['request 1 a', 'a: TIMEOUT unknown']);
  });
});
