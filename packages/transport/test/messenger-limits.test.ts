import { createTransport, defineChannel, defineRequest } from '@streambus/transport';
import { describe, expect, it } from 'vitest';
import { createScriptedMessenger, textCodec } from './support/scripted-messenger.ts';

describe.each(['request', 'write'] as const)('pending calls of %s', (call) => {
  describe.each([{ maxPendingCalls: 2 }, { maxPendingBytes: 4 }])('with %j', (limit) => {
    function fill(result: 'peer-down' | 'queue-full' = 'peer-down') {
      const node = createScriptedMessenger(limit, limit);
      node.setResult((_line, to) => (to === 2 ? result : 'queued'));
      node[call]('aa', { timeoutMs: 10 });
      node[call]('bb');
      return node;
    }

    it.each(['peer-down', 'queue-full'] as const)(
      'reject a further call at once, and never send it: %s',
      async (result) => {
        const node = fill(result);
        node[call]('x');
        expect(await node.take()).toEqual(['x: BUSY rejected']);
        const { maxPendingCalls = 65_536, maxPendingBytes = 268_435_456 } = limit;
        expect(node.errors.get('x')).toMatchObject({
          retriable: true,
          message: expect.stringContaining(
            call === 'request' ? "request 'echo' to node 2" : "message 'notes' to node 2",
          ),
          reason: `too many calls are pending; at most ${maxPendingCalls} calls and ${maxPendingBytes} bytes are allowed (maxPendingCalls, maxPendingBytes)`,
        });
        expect(node.clock.pendingTimers).toBe(2);
        node.connect();
        expect(await node.take()).toEqual(
          call === 'request' ? ['request 1 aa', 'request 2 bb'] : ['note aa', 'note bb', 'aa: written', 'bb: written'],
        );
      },
    );

    it('do not affect other peers or channels', async () => {
      const node = fill();
      node[call]('x', {}, 3);
      node[call === 'request' ? 'write' : 'request']('y');
      expect(await node.take()).toEqual(call === 'request' ? ['request 1 x to 3'] : ['note x to 3', 'x: written']);
    });

    it('free exactly their share when they fail or succeed', async () => {
      const node = fill();
      await node.clock.advance(10);
      for (const text of ['cc', 'x']) node[call](text);
      expect(await node.take()).toEqual(['aa: TIMEOUT rejected', 'x: BUSY rejected']);
      node.connect();
      for (const id of [2, 3]) node.deliver('response', id);
      await node.take();
      node.disconnect();
      for (const text of ['dd', 'ee', 'y']) node[call](text);
      expect(await node.take()).toEqual(['y: BUSY rejected']);
    });
  });

  it('may be a single one above maxPendingBytes', async () => {
    const node = createScriptedMessenger({ maxPendingBytes: 1 }, { maxPendingBytes: 1 });
    node.disconnect();
    for (const text of ['large', 'x']) node[call](text);
    expect(await node.take()).toEqual(['x: BUSY rejected']);
  });
});

it('a request is pending until its response, and a write only until it is queued', async () => {
  const node = createScriptedMessenger({ maxPendingCalls: 1 }, { maxPendingCalls: 1 });
  for (const text of ['a', 'b']) node.request(text);
  for (const text of ['c', 'd']) node.write(text);
  expect(await node.take()).toEqual([
    'request 1 a',
    'note c',
    'note d',
    'b: BUSY rejected',
    'c: written',
    'd: written',
  ]);
});

it('with failFast, a call above the limit of the protocol fails, because the peer would ignore it', async () => {
  const node = createScriptedMessenger({ failFast: true });
  for (let count = 0; count < 16_384; count++) node.request('', { timeoutMs: Number.POSITIVE_INFINITY });
  node.request('x');
  expect((await node.take()).slice(16_383)).toEqual(['request 16384', 'x: BUSY rejected']);
});

it.each(['maxPendingCalls', 'maxPendingBytes'])('%s must be a positive integer, also in a copy', (name) => {
  const refused = expect.objectContaining({ code: 'TRANSPORT_INVALID_OPTION', message: expect.stringContaining(name) });
  for (const value of [0, 1.5, Number.NaN, '1']) {
    expect(() => defineRequest({ name: 'a', [name]: value })).toThrow(refused);
    expect(() => defineChannel({ name: 'a', codec: textCodec, [name]: value })).toThrow(refused);
    const channels = [{ ...defineRequest({ name: 'a' }), [name]: value }];
    expect(() => createTransport({ clusterId: 'test', nodeId: 1, channels })).toThrow(refused);
  }
});

it('a request has the documented defaults, and nothing of it stays queued for the next connection', () => {
  expect(defineRequest({ name: 'a' })).toMatchObject({
    priority: 'normal',
    maxOpenRequests: 256,
    maxOpenBytes: 16_777_216,
    failFast: false,
    exposesErrors: true,
    whilePeerIsDown: 'drop',
  });
  expect(defineRequest({ name: 'a', priority: 'bulk', maxOpenRequests: 16_384 }).priority).toBe('bulk');
  expect(() => defineRequest({ name: 'a', maxOpenRequests: 16_385 })).toThrow('maxOpenRequests');
});
