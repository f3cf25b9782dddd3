import { type Logger, silentLogger } from '@streambus/runtime';
import type { MessageHandler, TransportListener } from '@streambus/transport';
import { describe, expect, it } from 'vitest';
import { PeerRpc } from './peer-rpc.ts';

const encode = (text: string): Uint8Array[] => [Buffer.from(text)];
const decode = (bytes: Uint8Array): string => Buffer.from(bytes).toString();
const never = new AbortController().signal;

/** Brokers 1 and 2, whose messages arrive as bytes, in order, while they are connected. */
class Pair {
  readonly warnings: string[] = [];
  readonly one = new PeerRpc(silentLogger);
  readonly two = new PeerRpc({
    ...silentLogger,
    warn: ({ err }: { readonly err?: unknown }) => void this.warnings.push(String(err)),
  } as Logger);
  readonly #handlers = new Map<number, MessageHandler<never>>();
  readonly #listeners = new Map<number, TransportListener>();
  #connected = true;

  constructor() {
    this.#attach(1, 2, this.one);
    this.#attach(2, 1, this.two);
  }

  disconnect(): void {
    this.#connected = false;
    this.#listeners.get(1)?.onPeerDown?.(2, 'silent');
    this.#listeners.get(2)?.onPeerDown?.(1, 'silent');
  }

  #attach(self: number, other: number, requests: PeerRpc): void {
    const { codec } = requests.channel;
    requests.attach({
      nodeId: self,
      send: (to, _channel, message) => {
        if (!this.#connected || to !== other) return 'peer-down' as never;
        const bytes = codec.encode(message as never);
        queueMicrotask(() => this.#handlers.get(other)?.(self, codec.decode(bytes) as never));
        return 'queued';
      },
      receive: (_channel, handler) => {
        this.#handlers.set(self, handler as never);
        return () => this.#handlers.delete(self);
      },
      subscribe: (listener) => {
        this.#listeners.set(self, listener);
        return () => this.#listeners.delete(self);
      },
    });
  }
}

describe('requests between brokers', () => {
  it('get their own response, in any order', async () => {
    const pair = new Pair();
    const slow = Promise.withResolvers<void>();
    pair.two.serve(async (from, request) => {
      if (decode(request) === 'slow') await slow.promise;
      return [...encode(`${from} asked `), request];
    });
    const first = pair.one.call(2, encode('slow'), never);
    expect(decode(await pair.one.call(2, encode('fast'), never))).toBe('1 asked fast');
    slow.resolve();
    expect(decode(await first)).toBe('1 asked slow');
  });

  it('fail with an unknown outcome when the peer stops waiting for their handlers', async () => {
    const pair = new Pair();
    const started = Promise.withResolvers<void>();
    pair.two.serve(() => new Promise(() => started.resolve()));
    const call = pair.one.call(2, encode('a'), never);
    await started.promise;
    pair.two.failOpenRequests();
    await expect(call).rejects.toMatchObject({ code: 'BROKER_PEER_UNREACHABLE', outcome: 'unknown' });
  });

  it('fail when the peer reports an error or is not connected', async () => {
    const pair = new Pair();
    await expect(pair.one.call(2, encode('a'), never)).rejects.toMatchObject({ code: 'BROKER_PEER_UNREACHABLE' });
    pair.two.serve(async () => {
      throw new Error('no');
    });
    await expect(pair.one.call(2, encode('a'), never)).rejects.toMatchObject({ code: 'BROKER_PEER_UNREACHABLE' });
    await expect(pair.one.call(3, encode('a'), never)).rejects.toMatchObject({
      code: 'BROKER_PEER_UNREACHABLE',
      outcome: 'rejected',
    });
  });

  it('are cancelled on both sides by the caller or a lost connection', async () => {
    const pair = new Pair();
    const given: AbortSignal[] = [];
    pair.two.serve((_from, _request, signal) => {
      given.push(signal);
      return new Promise(() => {});
    });
    const controller = new AbortController();
    const call = pair.one.call(2, encode('a'), controller.signal);
    const lost = pair.one.call(2, encode('b'), never);
    await Promise.resolve();
    controller.abort(new Error('enough'));
    await expect(call).rejects.toThrow('enough');
    expect(given.map(({ aborted }) => aborted)).toEqual([true, false]);
    pair.disconnect();
    await expect(lost).rejects.toMatchObject({ code: 'BROKER_PEER_UNREACHABLE', outcome: 'unknown' });
    expect(given.map(({ aborted }) => aborted)).toEqual([true, true]);
  });

  it('are logged when they fail, except those that the caller has cancelled', async () => {
    const pair = new Pair();
    const controller = new AbortController();
    const begun = Promise.withResolvers<void>();
    pair.two.serve((_, request, signal) => {
      if (decode(request) === 'wrong') return Promise.reject(new Error('wrong'));
      const response = Promise.withResolvers<never>();
      signal.addEventListener('abort', () => response.reject(signal.reason));
      begun.resolve();
      return response.promise;
    });
    const cancelled = pair.one.call(2, encode('slow'), controller.signal);
    await begun.promise;
    controller.abort(new Error('enough'));
    await expect(cancelled).rejects.toThrow('enough');
    await expect(pair.one.call(2, encode('wrong'), never)).rejects.toThrow('it reported an error');
    expect(pair.warnings).toEqual(['Error: wrong']);
  });

  it('fail at once above the limit', async () => {
    const pair = new Pair();
    pair.two.serve(() => new Promise(() => {}));
    const controller = new AbortController();
    const open = Array.from({ length: 64 }, () => pair.one.call(2, encode('a'), controller.signal));
    await expect(pair.one.call(2, encode('one more'), never)).rejects.toMatchObject({
      code: 'BROKER_PEER_UNREACHABLE',
    });
    controller.abort(new Error('enough'));
    for (const call of open) await expect(call).rejects.toThrow('enough');
  });

  it('fail when the broker shuts down', async () => {
    const pair = new Pair();
    pair.two.serve(() => new Promise(() => {}));
    const call = pair.one.call(2, encode('a'), never);
    pair.one.stop();
    await expect(call).rejects.toMatchObject({ code: 'BROKER_PEER_UNREACHABLE' });
    await expect(pair.one.call(2, encode('b'), never)).rejects.toMatchObject({ code: 'BROKER_PEER_UNREACHABLE' });
  });
});
