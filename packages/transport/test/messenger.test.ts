import { sized } from '@streambus/runtime/seeds';
import { createManualClock, createMemoryNetwork, createRecordingLogger } from '@streambus/runtime/testing';
import {
  type AnyChannel,
  bytesCodec,
  createMessenger,
  createTransport,
  defineChannel,
  defineRequest,
  jsonCodec,
  type Messenger,
  MessengerError,
  type Transport,
  type TransportOptions,
} from '@streambus/transport';
import { createMemoryTransportHub } from '@streambus/transport/testing';
import { describe, expect, it, onTestFinished, vi } from 'vitest';

const double = defineRequest<number, number>({ name: 'double', maxOpenRequests: 4 });
const any = defineRequest({ name: 'any' });
const blob = defineRequest({ name: 'blob', request: bytesCodec, response: bytesCodec, maxOpenBytes: 1000 });
const events = defineChannel({
  name: 'events',
  codec: jsonCodec<unknown>(),
  maxQueuedMessages: 4,
  whenFull: 'drop-oldest',
  backpressure: true,
});
const channels = [double, any, blob, events];
/** Marks a definition as another copy of the package does, which may have another version. */
const ofOtherCopy = <Definition>(definition: Definition, kind: string): Definition =>
  Object.defineProperty(definition, Symbol.for('@streambus/transport/origin'), { value: { copy: Symbol(), kind } });
/** More than the 256 messages of a queue. */
const many = sized(300, 2000);
const forever = { timeoutMs: Number.POSITIVE_INFINITY };
const never = (): Promise<never> => new Promise(() => {});
const range = (length: number): number[] => Array.from({ length }, (_, index) => index);

interface Node {
  readonly transport: Transport;
  readonly messenger: Messenger;
  readonly logger: ReturnType<typeof createRecordingLogger>;
  readonly losses: readonly string[];
}

describe.each(['sockets', 'memory'] as const)('a messenger on a transport of %s', (kind) => {
  function createWorld() {
    const clock = createManualClock();
    const hub = createMemoryTransportHub({ clock });
    const network = createMemoryNetwork({ clock });
    const peers = [1, 2].map((id) => ({ id, address: { host: '127.0.0.1', port: 7000 + id } }));
    const start = async (nodeId: number, given: Partial<TransportOptions> = {}): Promise<Node> => {
      const listen = { host: '127.0.0.1', port: 7000 + nodeId };
      const options = { clusterId: 'test', nodeId, listen, peers, channels, maxBackoffMs: 200, ...given };
      const transport = kind === 'memory' ? hub.createTransport(options) : createTransport(options, { clock, network });
      const logger = createRecordingLogger();
      const messenger = createMessenger(transport, options.channels, { clock, logger });
      const losses: string[] = [];
      transport.subscribe({ onUnreachable: (_id, cause) => losses.push(cause) });
      await transport.start();
      onTestFinished(() => clock.until(transport.stop()));
      return { transport, messenger, logger, losses };
    };
    const failure = (call: Promise<unknown>): Promise<unknown> =>
      clock.until(call.then(() => 'it succeeded').catch((error: unknown) => error));
    const disconnect = (): void => (kind === 'memory' ? hub.disconnect(1, 2) : network.resetConnections());
    return { clock, start, failure, disconnect };
  }

  async function startPair(ofTwo: Partial<TransportOptions> = {}) {
    const world = createWorld();
    const [one, two] = [await world.start(1), await world.start(2, ofTwo)];
    await world.clock.advance(300);
    return { ...world, one, two };
  }

  it('responds although the error of a handler cannot be converted to a string', async () => {
    const { one, two, failure } = await startPair();
    two.messenger.handle(any, () => Promise.reject(Object.assign(new Error(), { message: Object.create(null) })));
    expect(await failure(one.messenger.request(2, any, 1))).toMatchObject({ code: 'MESSENGER_HANDLER_FAILED' });
  });

  it('frees the bytes of a request whose handler has transferred them', async () => {
    const large = defineRequest({ name: 'large', request: bytesCodec, response: bytesCodec, maxOpenBytes: 250_000 });
    const { clock, start } = createWorld();
    const [one, two] = [await start(1, { channels: [large] }), await start(2, { channels: [large] })];
    const finish = Promise.withResolvers<void>();
    const started: number[] = [];
    two.messenger.handle(large, async (_from, bytes) => {
      started.push(bytes.length);
      if (started.length === 1) structuredClone(bytes, { transfer: [bytes.buffer as ArrayBuffer] });
      else await finish.promise;
      return new Uint8Array();
    });
    await clock.until(one.messenger.request(2, large, new Uint8Array(200_000)));
    const calls = range(2).map(() => one.messenger.request(2, large, new Uint8Array(100_000)));
    await clock.advance(100);
    expect(started).toEqual([200_000, 100_000, 100_000]);
    finish.resolve();
    await clock.until(Promise.all(calls));
  });

  it('matches responses in any order, from a peer and from itself, without a warning', async () => {
    using warn = vi.spyOn(process, 'emitWarning');
    const { clock, one, two } = await startPair();
    const slow = Promise.withResolvers<void>();
    for (const { messenger } of [one, two])
      messenger.handle(double, async (from, value) => (value === 0 ? slow.promise.then(() => from) : 2 * value));
    const first = [1, 2].map((to) => one.messenger.request(to, double, 0));
    const second = [1, 2].map((to) => one.messenger.request(to, double, 21));
    expect(await clock.until(Promise.all(second))).toEqual([42, 42]);
    slow.resolve();
    expect(await clock.until(Promise.all(first))).toEqual([1, 1]);
    expect(warn).not.toHaveBeenCalled();
  });

  it('carries undefined, and the value as it was at the call', async () => {
    const { clock, one, two } = await startPair();
    for (const { messenger } of [one, two]) messenger.handle(any, (_from, value) => value);
    for (const to of [1, 2]) {
      const value = { items: [1], absent: undefined };
      const calls = [one.messenger.request(to, any, value), one.messenger.request(to, any, undefined)];
      value.items.push(2);
      expect(await clock.until(Promise.all(calls))).toEqual([{ items: [1] }, undefined]);
    }
  });

  it('waits for a peer that starts later, and keeps the order of calls through full queues', async () => {
    const { clock, start } = createWorld();
    const one = await start(1);
    const writes = range(sized(100, 1000)).map((number) => one.messenger.write(2, events, number));
    const requests = range(sized(100, 1000)).map((number) => one.messenger.request(2, double, number));
    await clock.advance(10_000);
    const two = await start(2);
    const [received, handled]: [unknown[], number[]] = [[], []];
    two.messenger.receive(events, (_from, number) => void received.push(number));
    two.messenger.handle(double, (_from, number) => handled.push(number));
    await clock.until(Promise.all([...writes, ...requests]));
    await clock.advance(100);
    expect([received, handled]).toEqual([range(sized(100, 1000)), range(sized(100, 1000))]);
    expect(one.losses).toEqual([]);
    expect(one.transport.metrics().peers[0]?.channels['events']?.sendDrops['queue-full']).toBe(0);
  });

  it.each([
    [{ at: new Date(0) }, 'value.at is an instance of Date'],
    [[1, new Map()], 'value[1] is an instance of Map'],
    [{ a: { b: Number.NaN } }, 'value.a.b is NaN'],
    [[undefined], 'value[0] is undefined'],
    [{ id: 1n }, 'value.id is a bigint'],
    [{ toJSON: (): number => 1 }, 'value.toJSON is a function'],
    [Buffer.of(1), 'value is an instance of Buffer'],
    [/a/.exec('a'), 'value is an array with named properties'],
    [{ [Symbol('s')]: 1 }, 'value[Symbol(s)] is a property with a symbol key'],
  ])('refuses a value that JSON would alter, and sends nothing: %o', async (value, cause) => {
    const { one, failure } = await startPair();
    const expected = {
      code: 'MESSENGER_INVALID_MESSAGE',
      outcome: 'rejected',
      message: expect.stringContaining(cause),
    };
    expect(await failure(one.messenger.request(2, any, value))).toMatchObject(expected);
    expect(await failure(one.messenger.write(2, events, value))).toMatchObject(expected);
    const sent = Object.values(one.transport.metrics().peers[0]?.channels ?? {});
    expect(sent.map(({ sentMessages, queuedMessages }) => sentMessages + queuedMessages)).toEqual([0, 0, 0, 0]);
  });

  it('takes the definition of another copy of the package for its own', async () => {
    const { one, two, clock } = await startPair();
    const copy = ofOtherCopy({ ...double }, 'request');
    two.messenger.handle(copy, (_from, number) => 2 * number);
    expect(() => two.messenger.handle(double, never)).toThrow('has a handler already');
    expect(await clock.until(one.messenger.request(2, copy, 4))).toBe(8);
  });

  it('takes the one-way channel of another copy of the package for its own, and keeps the order', async () => {
    const { one, two, clock } = await startPair();
    const copy = ofOtherCopy({ ...events }, 'channel');
    const received: unknown[] = [];
    two.messenger.receive(copy, (_from, message) => void received.push(message));
    await clock.until(Promise.all(range(20).map((at) => one.messenger.write(2, at % 2 ? copy : events, at))));
    await clock.advance(100);
    expect(received).toEqual(range(20));
    expect(one.transport.send(2, copy, 0)).toBe('queued');
    for (const other of [{ ...copy }, defineChannel(events), ofOtherCopy({ ...events, name: 'any' }, 'channel')])
      expect(() => one.transport.send(2, other, 0)).toThrow('was not given at construction');
  });

  it('names the cause of each call that cannot reach a handler', async () => {
    const strict = defineRequest({ name: 'blob' });
    const { one, two, failure } = await startPair({ channels: [double, strict], maxMessageBytes: 500 });
    two.messenger.handle(strict, never);
    const other: AnyChannel = defineChannel({ name: 'other', codec: bytesCodec });
    const { messenger } = one;
    const cases = [
      [() => messenger.request(2, defineRequest({ name: 'x' }), 1), 'UNKNOWN_REQUEST', 'it has [double, any, blob]'],
      [() => messenger.request(2, defineRequest({ name: 'any' }), 1), 'UNKNOWN_REQUEST', 'pass the same object'],
      [() => messenger.request(2, any, 1), 'UNKNOWN_REQUEST', "not among the peer's channels"],
      [() => messenger.write(2, events, 1), 'UNKNOWN_REQUEST', "not among the peer's channels"],
      [() => messenger.write(2, other, Buffer.of()), 'UNKNOWN_REQUEST', "this node's transport"],
      [() => messenger.request(3, any, 1), 'UNKNOWN_PEER', "request 'any' to node 3"],
      [() => messenger.write(1, events, 1), 'UNKNOWN_PEER', 'that is this node'],
      [() => messenger.request(2, double, 1), 'NO_HANDLER', 'no handler'],
      [() => messenger.request(2, blob, Buffer.of(0)), 'INVALID_MESSAGE', 'cannot decode'],
      [() => messenger.request(2, blob, Buffer.alloc(500)), 'TOO_LARGE', 'maxMessageBytes'],
      [() => messenger.request(2, double, 1, { signal: AbortSignal.abort() }), 'ABORTED', 'cancelled'],
    ] as const;
    for (const [call, code, text] of cases) {
      const error = await failure(call());
      expect(error).toBeInstanceOf(MessengerError);
      expect(error).toMatchObject({
        code: `MESSENGER_${code}`,
        outcome: 'rejected',
        message: expect.stringContaining(text),
      });
    }
    expect(one.losses).toEqual([]);
  });

  it('reports the failure of a handler or of its response to the caller, and logs it', async () => {
    const { one, two, failure } = await startPair({ maxMessageBytes: 500 });
    two.messenger.handle(any, (_from, what) => {
      if (what === 'throw') throw Object.assign(new RangeError('sold out'), { code: 'SOLD_OUT' });
      if (what === 'throw much') throw new Error('x'.repeat(900));
      return what === 'large' ? 'x'.repeat(500) : new Set();
    });
    const errors: unknown[] = [];
    for (const what of ['throw', 'throw much', 'large', 'set'])
      errors.push(await failure(one.messenger.request(2, any, what)));
    expect(errors).toMatchObject([
      {
        code: 'MESSENGER_HANDLER_FAILED',
        outcome: 'unknown',
        cause: { name: 'RangeError', message: 'sold out', code: 'SOLD_OUT' },
      },
      { code: 'MESSENGER_HANDLER_FAILED', outcome: 'unknown' },
      { code: 'MESSENGER_TOO_LARGE', outcome: 'unknown' },
      { code: 'MESSENGER_INVALID_MESSAGE', outcome: 'unknown', message: expect.stringContaining('instance of Set') },
    ]);
    expect(two.logger.lines).toHaveLength(4);
  });

  it('times out after 30 seconds unless it has a signal, and says what it waited for', async () => {
    const { clock, start } = createWorld();
    const one = await start(1, { maxBackoffMs: 30_000 });
    await start(2, { clusterId: 'another', maxBackoffMs: 30_000 });
    const errors: unknown[] = [];
    const { signal } = new AbortController();
    for (const options of [undefined, { signal }, { signal, timeoutMs: 40_000 }]) {
      one.messenger.request(2, double, 1, options).catch((error) => errors.push(error));
      one.messenger.write(2, events, 1, options).catch((error) => errors.push(error));
    }
    await clock.advance(29_999);
    expect(errors).toEqual([]);
    await clock.advance(1);
    const timeout = {
      code: 'MESSENGER_TIMEOUT',
      outcome: 'rejected',
      message: expect.stringContaining('wrong-cluster'),
    };
    expect(errors).toMatchObject([timeout, timeout]);
    await clock.advance(20_000);
    expect(errors).toHaveLength(4);
  });

  it('aborts the handlers of cancelled calls, and never sends those that waited', async () => {
    const { clock, one, two } = await startPair();
    const signals: AbortSignal[] = [];
    two.messenger.handle(double, (_from, _value, { signal }) => {
      signals.push(signal);
      return never();
    });
    const controller = new AbortController();
    const { signal } = controller;
    const calls = Promise.allSettled(range(6).map((value) => one.messenger.request(2, double, value, { signal })));
    await clock.advance(100);
    controller.abort('enough');
    const outcomes = ['unknown', 'unknown', 'unknown', 'unknown', 'rejected', 'rejected'];
    expect(await calls).toMatchObject(
      outcomes.map((outcome) => ({ reason: { code: 'MESSENGER_ABORTED', cause: 'enough', outcome } })),
    );
    await clock.advance(100);
    expect(signals.map(({ aborted }) => aborted)).toEqual([true, true, true, true]);
  });

  it('fails sent calls with the connection, and sends the others over the next one', async () => {
    const { clock, one, two, disconnect } = await startPair();
    const handled: number[] = [];
    two.messenger.handle(double, (_from, value, { signal }) => {
      handled.push(value);
      return value >= 4 ? value : new Promise((resolve) => signal.addEventListener('abort', () => resolve(-1)));
    });
    const calls = Promise.allSettled(range(6).map((value) => one.messenger.request(2, double, value, forever)));
    await clock.advance(100);
    disconnect();
    const lost = { reason: { code: 'MESSENGER_DISCONNECTED', outcome: 'unknown', retriable: true } };
    expect(await clock.until(calls)).toMatchObject([lost, lost, lost, lost, { value: 4 }, { value: 5 }]);
    expect(handled).toEqual(range(6));
  });

  it('runs no more handlers than its limits allow, even if they ignore their signals', async () => {
    const { clock, one, two, disconnect } = await startPair();
    const release = Promise.withResolvers<never>();
    const running = { double: 0, blob: 0 };
    two.messenger.handle(double, () => (running.double++ < 4 ? release.promise : 1));
    two.messenger.handle(blob, () => (running.blob++ < 2 ? release.promise : Buffer.of()));
    for (let round = 0; round < 6; round++) {
      const options = { timeoutMs: 500 };
      const calls = range(10).flatMap(() => [
        one.messenger.request(2, double, 1, options),
        one.messenger.request(2, blob, Buffer.alloc(400), options),
      ]);
      await clock.until(Promise.allSettled(calls));
      if (round % 2 === 1) disconnect();
      await clock.advance(500);
    }
    expect(running).toEqual({ double: 4, blob: 2 });
    const next = one.messenger.request(2, double, 1);
    await clock.advance(100);
    release.reject(new Error('released'));
    expect(await clock.until(next)).toBe(1);
  });

  it('refuses every request above its own limit, also when the refusals overflow the queue', async () => {
    const { clock, start } = createWorld();
    const generous = defineRequest<number, number>({ name: 'double', maxOpenRequests: many });
    const [one, two] = [await start(1, { channels: [generous] }), await start(2)];
    two.messenger.handle(double, never);
    const errors: MessengerError[] = [];
    for (const value of range(many)) one.messenger.request(2, generous, value).catch((error) => errors.push(error));
    await clock.advance(1000);
    expect(errors).toHaveLength(many - 4);
    expect(new Set(errors.map(({ code, outcome }) => `${code} ${outcome}`))).toEqual(
      new Set(['MESSENGER_BUSY rejected']),
    );
    expect(two.losses).toEqual([]);
  });

  it('delivers every cancellation, also when they overflow the queue', async () => {
    const { clock, start } = createWorld();
    const wide = defineRequest({ name: 'wide', maxOpenRequests: many });
    const [one, two] = [await start(1, { channels: [wide] }), await start(2, { channels: [wide] })];
    const signals: AbortSignal[] = [];
    two.messenger.handle(wide, (_from, _value, { signal }) => {
      signals.push(signal);
      return never();
    });
    const controller = new AbortController();
    const calls = Promise.allSettled(
      range(many).map(() => one.messenger.request(2, wide, 1, { signal: controller.signal })),
    );
    await clock.advance(1000);
    controller.abort();
    await calls;
    await clock.advance(1000);
    expect(signals.filter(({ aborted }) => aborted)).toHaveLength(many);
  });

  it('limits the bytes that wait for a missing peer', async () => {
    const { start, failure } = createWorld();
    const { messenger } = await start(1);
    const large = Buffer.alloc(8 * 1024 * 1024);
    for (let call = 0; call < 32; call++) messenger.request(2, blob, large).catch(() => {});
    expect(await failure(messenger.request(2, blob, large))).toMatchObject({
      code: 'MESSENGER_BUSY',
      outcome: 'rejected',
    });
  });

  it.each([
    ['its transport stops', 'MESSENGER_STOPPED', ({ transport }: Node) => transport.stop()],
    ['it stops', 'MESSENGER_STOPPED', async ({ messenger }: Node) => messenger.stop()],
    ['the peer is removed', 'MESSENGER_UNKNOWN_PEER', async ({ transport }: Node) => transport.setPeers([])],
  ])('fails waiting and later calls when %s, and leaves no timer', async (_, code, end) => {
    const { clock, start } = createWorld();
    const one = await start(1);
    const call = () => [one.messenger.write(2, events, 1), ...range(6).map(() => one.messenger.request(2, double, 1))];
    const waiting = Promise.allSettled(call());
    await clock.until(end(one));
    const results = [...(await waiting), ...(await Promise.allSettled(call()))];
    expect(results).toMatchObject(range(14).map(() => ({ reason: { code, outcome: 'rejected' } })));
    await clock.until(one.transport.stop());
    await clock.advance(100);
    expect(clock.pendingTimers).toBe(0);
  });

  it('reports what a stop drops, although a queue has overflowed in the same turn', async () => {
    const { clock, start } = createWorld();
    const { transport, losses } = await start(1);
    await clock.advance(10);
    for (const number of range(5)) transport.send(2, events, number);
    await clock.until(transport.stop());
    expect(losses).toEqual(['peer-down']);
  });

  it('tells callers when it has stopped while its transport runs', async () => {
    const { clock, one, two, failure } = await startPair();
    two.messenger.handle(double, never);
    const running = one.messenger.request(2, double, 1, forever);
    await clock.advance(100);
    two.messenger.stop();
    expect(await failure(running)).toMatchObject({ code: 'MESSENGER_DISCONNECTED', outcome: 'unknown' });
    const later = one.messenger.request(2, double, 1, forever);
    expect(await failure(later)).toMatchObject({ code: 'MESSENGER_DISCONNECTED', outcome: 'rejected' });
  });

  it('registers nothing if one of its requests is not a channel of the transport', async () => {
    const { clock } = createWorld();
    const transport = createMemoryTransportHub({ clock }).createTransport({
      clusterId: 'test',
      nodeId: 1,
      channels: [any],
    });
    expect(() => createMessenger(transport, [any, double])).toThrow("channel 'double' was not given at construction");
    expect(() => createMessenger(transport, [any])).not.toThrow();
  });
});
