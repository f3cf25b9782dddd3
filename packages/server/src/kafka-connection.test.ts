import { type Api, apis, encodeRequest, type RequestInputOf } from '@streambus/kafka';
import { type Deferred, silentLogger } from '@streambus/runtime';
import { createManualClock, createMemoryNetwork, type ManualClock } from '@streambus/runtime/testing';
import { anonymous } from '@streambus/security';
import { describe, expect, it } from 'vitest';
import type { Handler, RequestContext } from './handler.ts';
import { KafkaServer } from './kafka-server.ts';
import { RequestRouter } from './request-router.ts';
import { createServerMetrics } from './server-metrics.ts';
import type { KafkaServerOptions } from './server-options.ts';

interface Call {
  readonly name: string;
  readonly request: object;
  readonly response: Deferred<object | undefined>;
}

/** A server whose handlers respond when the test says so. */
interface Bench extends AsyncDisposable {
  readonly clock: ManualClock;
  readonly server: KafkaServer;
  /** Calls of handlers, in the order in which they began. */
  readonly calls: Call[];
  connect(): Promise<TestClient>;
}

interface TestClient {
  send<A extends Api>(api: A, version: number, correlationId: number, request: RequestInputOf<A>): void;
  sendBytes(bytes: Uint8Array): void;
  end(): void;
  /** Correlation ids of the responses that have come, in order. */
  responses(): Promise<number[]>;
  readonly frames: Buffer[];
  isClosed(): Promise<boolean>;
}

const limits: KafkaServerOptions = {
  maxFrameBytes: 10_000,
  maxInflightRequests: 3,
  advertised: undefined,
  maxConnections: 3,
  maxConnectionsPerIp: 3,
  maxIdleMs: 60_000,
  maxInflightBytes: 20_000,
  maxBufferedBytes: 50_000,
};

async function makeBench(
  options: Partial<KafkaServerOptions> = {},
  others: readonly Handler[] = [],
  clock: ManualClock = createManualClock(),
): Promise<Bench> {
  const network = createMemoryNetwork({ clock });
  const calls: Call[] = [];
  const recording = (api: Api, pipelined: boolean): Handler =>
    ({
      api,
      pipelined,
      handle(request: object) {
        const response = Promise.withResolvers<object | undefined>();
        calls.push({ name: api.name, request, response });
        return response.promise;
      },
    }) as unknown as Handler;
  const metrics = createServerMetrics();
  const server = new KafkaServer(
    { ...limits, ...options },
    { network, clock, logger: silentLogger, metrics, onFatal: (error) => expect.unreachable(error.message) },
  );
  const address = await server.bind({ host: '127.0.0.1', port: 0 });
  const handlers = [
    recording(apis.produce, true),
    recording(apis.metadata, false),
    recording(apis.heartbeat, false),
    ...others,
  ];
  server.open(new RequestRouter(handlers, (api) => metrics.request(api), clock));
  return {
    clock,
    server,
    calls,
    connect: async () => testClient(clock, await clock.until(network.connect(address, { timeoutMs: 1000 }))),
    async [Symbol.asyncDispose]() {
      await clock.until(server.close(0));
    },
  };
}

function testClient(
  clock: ManualClock,
  connection: Awaited<ReturnType<ReturnType<typeof createMemoryNetwork>['connect']>>,
): TestClient {
  let received = Buffer.alloc(0);
  const frames: Buffer[] = [];
  let closed = false;
  connection.start({
    onData(chunk) {
      received = Buffer.concat([received, chunk]);
      while (received.length >= 4 && received.length >= 4 + received.readInt32BE(0)) {
        const end = 4 + received.readInt32BE(0);
        frames.push(received.subarray(4, end));
        received = received.subarray(end);
      }
    },
    onClose() {
      closed = true;
    },
  });
  return {
    send: (api, version, correlationId, request) => {
      connection.write(encodeRequest(api, version, { correlationId, clientId: 'test' }, request));
    },
    sendBytes: (bytes) => {
      connection.write([bytes]);
    },
    end: () => connection.end(),
    async responses() {
      await clock.settle();
      return frames.map((frame) => frame.readInt32BE(0));
    },
    frames,
    async isClosed() {
      await clock.settle();
      return closed;
    },
  };
}

const heartbeat = { groupId: 'g', generationId: 1, memberId: 'm' };
const produce = (acks: number) => ({ acks, timeoutMs: 1000, topicData: [] });

describe('requests of one connection', () => {
  it('get responses in order, each starting after the response to the one before', async () => {
    await using bench = await makeBench();
    const client = await bench.connect();
    client.send(apis.metadata, 4, 1, { topics: null });
    client.send(apis.heartbeat, 3, 2, heartbeat);
    client.send(apis.metadata, 4, 3, { topics: null });
    await bench.clock.settle();
    expect(bench.calls.map(({ name }) => name)).toEqual(['Metadata']);
    bench.calls[0]?.response.resolve({ brokers: [], topics: [] });
    expect(await client.responses()).toEqual([1]);
    expect(bench.calls.map(({ name }) => name)).toEqual(['Metadata', 'Heartbeat']);
    bench.calls[1]?.response.resolve({ errorCode: 0 });
    await bench.clock.settle();
    bench.calls[2]?.response.resolve({ brokers: [], topics: [] });
    expect(await client.responses()).toEqual([1, 2, 3]);
  });

  it('start behind others of a pipelined API, and still get responses in order', async () => {
    await using bench = await makeBench();
    const client = await bench.connect();
    for (const id of [1, 2]) client.send(apis.produce, 7, id, produce(-1));
    client.send(apis.heartbeat, 3, 3, heartbeat);
    await bench.clock.settle();
    expect(bench.calls.map(({ name }) => name)).toEqual(['Produce', 'Produce']);
    bench.calls[1]?.response.resolve({ responses: [] });
    expect(await client.responses()).toEqual([]);
    bench.calls[0]?.response.resolve({ responses: [] });
    expect(await client.responses()).toEqual([1, 2]);
    expect(bench.calls.at(2)?.name).toBe('Heartbeat');
  });

  it('keep their order where one has so long lists that it is read in several turns', async () => {
    await using bench = await makeBench({ maxFrameBytes: 1e6, maxInflightBytes: 1e6, maxBufferedBytes: 1e6 });
    const client = await bench.connect();
    const partitionData = Array.from({ length: 20_000 }, (_, index) => ({ index, records: null }));
    client.send(apis.produce, 7, 1, { ...produce(-1), topicData: [{ name: 'large', partitionData }] });
    client.send(apis.produce, 7, 2, produce(-1));
    await bench.clock.settle();
    expect(bench.calls.map(({ request }) => request)).toMatchObject([
      { topicData: [{ name: 'large' }] },
      { topicData: [] },
    ]);
    for (const { response } of bench.calls) response.resolve({ responses: [] });
    expect(await client.responses()).toEqual([1, 2]);
  });

  it('without a response do not hold up the next', async () => {
    await using bench = await makeBench();
    const client = await bench.connect();
    client.send(apis.produce, 7, 1, produce(0));
    client.send(apis.produce, 7, 2, produce(-1));
    await bench.clock.settle();
    bench.calls[0]?.response.resolve(undefined);
    bench.calls[1]?.response.resolve({ responses: [] });
    expect(await client.responses()).toEqual([2]);
  });

  it('wait unread past the bound, and go on when there is room', async () => {
    await using bench = await makeBench();
    const client = await bench.connect();
    for (let id = 1; id <= 5; id++) client.send(apis.produce, 7, id, produce(-1));
    await bench.clock.settle();
    expect(bench.calls).toHaveLength(3);
    bench.calls[0]?.response.resolve({ responses: [] });
    await bench.clock.settle();
    expect(bench.calls).toHaveLength(4);
    for (const call of bench.calls) call.response.resolve({ responses: [] });
    await bench.clock.settle();
    bench.calls[4]?.response.resolve({ responses: [] });
    expect(await client.responses()).toEqual([1, 2, 3, 4, 5]);
  });

  it('get responses though the client has said that it sends no more', async () => {
    await using bench = await makeBench();
    const client = await bench.connect();
    client.send(apis.heartbeat, 3, 1, heartbeat);
    client.end();
    await bench.clock.settle();
    bench.calls[0]?.response.resolve({ errorCode: 0 });
    expect(await client.responses()).toEqual([1]);
    expect(await client.isClosed()).toBe(true);
  });
});

describe('a request that only waits for more', () => {
  const waiting = (hurried: string[]): Handler =>
    ({
      api: apis.fetch,
      handle: (_request: unknown, context: RequestContext) =>
        new Promise((resolve) => {
          context.onHurry(() => {
            hurried.push(context.clientId);
            resolve({ responses: [] });
          });
        }),
    }) as unknown as Handler;
  const fetch = { maxWaitMs: 60_000, minBytes: 1, topics: [] };

  it('is told when a request of another API waits behind it, before or after it began to wait', async () => {
    const hurried: string[] = [];
    await using bench = await makeBench({}, [waiting(hurried)]);
    for (const together of [true, false]) {
      const client = await bench.connect();
      client.send(apis.fetch, 11, 1, fetch);
      if (!together) await bench.clock.settle();
      client.send(apis.heartbeat, 3, 2, heartbeat);
      expect(await client.responses()).toEqual([1]);
      bench.calls.at(-1)?.response.resolve({ errorCode: 0 });
      expect(await client.responses()).toEqual([1, 2]);
    }
    expect(hurried).toHaveLength(2);
  });

  it('is not told of another of its own kind, or each would chase the one before it away', async () => {
    const hurried: string[] = [];
    await using bench = await makeBench({}, [waiting(hurried)]);
    const client = await bench.connect();
    client.send(apis.fetch, 11, 1, fetch);
    client.send(apis.fetch, 11, 2, fetch);
    expect(await client.responses()).toEqual([]);
    expect(hurried).toEqual([]);
  });
});

describe('requests of all connections', () => {
  it('share one bound of memory, and a waiter gets memory that is freed', async () => {
    await using bench = await makeBench({ maxInflightBytes: 100 });
    const [one, other] = [await bench.connect(), await bench.connect()];
    one.send(apis.heartbeat, 3, 1, { ...heartbeat, memberId: 'm'.repeat(90) });
    await bench.clock.settle();
    other.send(apis.heartbeat, 3, 1, heartbeat);
    await bench.clock.settle();
    expect(bench.calls).toHaveLength(1);
    bench.calls[0]?.response.resolve({ errorCode: 0 });
    await bench.clock.settle();
    expect(bench.calls).toHaveLength(2);
    bench.calls[1]?.response.resolve({ errorCode: 0 });
    expect(await other.responses()).toEqual([1]);
    expect(bench.server.inflightBytes).toBe(0);
  });

  it('take turns: one client is served between the requests of another', async () => {
    const responses: string[] = [];
    const leaving = {
      api: apis.leaveGroup,
      pipelined: true,
      handle: ({ groupId }: { readonly groupId: string }) => {
        responses.push(groupId);
        return { errorCode: 0 };
      },
    } as unknown as Handler;
    await using bench = await makeBench({}, [leaving], createManualClock({ msPerLook: 1 }));
    const [busy, other] = [await bench.connect(), await bench.connect()];
    for (let id = 0; id < 50; id++) busy.send(apis.leaveGroup, 0, id, { groupId: 'busy', memberId: 'm' });
    other.send(apis.leaveGroup, 0, 1, { groupId: 'other', memberId: 'm' });
    expect(await busy.responses()).toEqual(Array.from({ length: 50 }, (_, id) => id));
    expect(responses.indexOf('other')).toBeLessThan(25);
    expect(await other.responses()).toEqual([1]);
  });
});

describe('what clients make the broker hold', () => {
  const half = (length: number): Buffer => {
    const bytes = Buffer.alloc(length);
    bytes.writeInt32BE(length + 100);
    return bytes;
  };

  it('is bounded: the largest holder is closed, the others continue', async () => {
    await using bench = await makeBench({ maxBufferedBytes: 10_000 });
    const [large, small, good] = [await bench.connect(), await bench.connect(), await bench.connect()];
    large.sendBytes(half(8000));
    expect(await large.isClosed()).toBe(false);
    small.sendBytes(half(4000));
    expect([await large.isClosed(), await small.isClosed()]).toEqual([true, false]);
    good.send(apis.heartbeat, 3, 1, heartbeat);
    await bench.clock.settle();
    bench.calls[0]?.response.resolve({ errorCode: 0 });
    expect(await good.responses()).toEqual([1]);
  });

  it('is nothing after whole requests that got responses, however many', async () => {
    await using bench = await makeBench({ maxBufferedBytes: 1000 });
    const client = await bench.connect();
    for (let id = 1; id <= 100; id++) {
      client.send(apis.heartbeat, 3, id, { ...heartbeat, memberId: 'm'.repeat(200) });
      await bench.clock.settle();
      bench.calls[id - 1]?.response.resolve({ errorCode: 0 });
    }
    expect(await client.responses()).toHaveLength(100);
  });
});

describe('malformed requests', () => {
  it.each([
    ['a frame over the limit', Buffer.from([0x7f, 0xff, 0xff, 0xff])],
    ['a negative length', Buffer.from([0xff, 0xff, 0xff, 0xff])],
    ['a frame without a header', Buffer.from([0, 0, 0, 1, 0])],
    ['an API that is not served', Buffer.from([0, 0, 0, 10, 0, 76, 0, 0, 0, 0, 0, 1, 0, 0])],
    ['HTTP', Buffer.from('GET / HTTP/1.1\r\nhost: localhost\r\n\r\n')],
  ])('ends its own connection alone: %s', async (_name, bytes) => {
    await using bench = await makeBench();
    const [bad, good] = [await bench.connect(), await bench.connect()];
    bad.sendBytes(bytes);
    expect(await bad.isClosed()).toBe(true);
    good.send(apis.heartbeat, 3, 9, heartbeat);
    await bench.clock.settle();
    bench.calls[0]?.response.resolve({ errorCode: 0 });
    expect(await good.responses()).toEqual([9]);
  });
});

describe('connections', () => {
  it('over the bound are refused, and may come when another has gone', async () => {
    await using bench = await makeBench();
    const clients = [await bench.connect(), await bench.connect(), await bench.connect()];
    const refused = await bench.connect();
    expect(await refused.isClosed()).toBe(true);
    clients[0]?.end();
    await bench.clock.settle();
    expect(await (await bench.connect()).isClosed()).toBe(false);
  });

  it('that are silent too long are ended; one that waits for its response is not silent', async () => {
    await using bench = await makeBench();
    const [silent, waiting] = [await bench.connect(), await bench.connect()];
    waiting.send(apis.heartbeat, 3, 1, heartbeat);
    await bench.clock.advance(75_000);
    expect(await silent.isClosed()).toBe(true);
    expect(await waiting.isClosed()).toBe(false);
    bench.calls[0]?.response.resolve({ errorCode: 0 });
    expect(await waiting.responses()).toEqual([1]);
  });
});

describe('onSent', () => {
  it('tells a handler when its response has left, not when it is ready', async () => {
    const responses = [Promise.withResolvers<{ errorCode: number }>(), Promise.withResolvers<{ errorCode: number }>()];
    const told: number[] = [];
    let begun = 0;
    const leaving = {
      api: apis.leaveGroup,
      pipelined: true,
      handle(_request: object, context: RequestContext) {
        const index = begun++;
        context.onSent(() => void told.push(index));
        return responses[index]?.promise;
      },
    } as unknown as Handler;
    await using bench = await makeBench({}, [leaving]);
    const client = await bench.connect();
    for (const id of [1, 2]) client.send(apis.leaveGroup, 0, id, { groupId: 'g', memberId: 'm' });
    await bench.clock.settle();
    responses[1]?.resolve({ errorCode: 0 });
    await bench.clock.settle();
    expect(told).toEqual([]);
    responses[0]?.resolve({ errorCode: 0 });
    expect(await client.responses()).toEqual([1, 2]);
    expect(told).toEqual([0, 1]);
  });
});

describe('closing', () => {
  it('completes requests in progress, and aborts unfinished ones at the deadline', async () => {
    const bench = await makeBench();
    const [served, stuck] = [await bench.connect(), await bench.connect()];
    served.send(apis.heartbeat, 3, 1, heartbeat);
    stuck.send(apis.heartbeat, 3, 1, heartbeat);
    await bench.clock.settle();
    const closed = bench.server.close(500);
    bench.calls[0]?.response.resolve({ errorCode: 0 });
    expect(await served.responses()).toEqual([1]);
    expect(await served.isClosed()).toBe(true);
    expect(await stuck.isClosed()).toBe(false);
    await bench.clock.advance(500);
    await bench.clock.until(closed);
    expect(await stuck.isClosed()).toBe(true);
    expect(bench.server.connectionCount).toBe(0);
  });
});

describe('stale credentials', () => {
  const login: NonNullable<KafkaServerOptions['login']> = {
    mechanisms: ['PLAIN'],
    failureDelayMs: 10,
    isStale: () => true,
    start: () => ({
      step: async (reply) =>
        reply[0] === 1
          ? { outcome: 'accepted', principal: anonymous, reply }
          : { outcome: 'refused', reason: 'unknown password', user: 'bob' },
    }),
  };

  async function authenticate({ clock }: Bench, client: TestClient, password: number): Promise<void> {
    client.send(apis.saslHandshake, 1, 1, { mechanism: 'PLAIN' });
    await clock.advance(20);
    client.send(apis.saslAuthenticate, 1, 2, { authBytes: Uint8Array.of(password) });
    await clock.advance(20);
  }

  it.each([
    { passwords: [0], responses: [1] },
    { passwords: [1, 0], responses: [1, 2, 1] },
  ])('cause no authentication error: %j', async ({ passwords, responses }) => {
    await using bench = await makeBench({ login });
    const client = await bench.connect();
    for (const password of passwords) await authenticate(bench, client, password);
    expect([await client.responses(), await client.isClosed()]).toEqual([responses, true]);
  });

  it('begin only a short session', async () => {
    await using bench = await makeBench({ login });
    const client = await bench.connect();
    await authenticate(bench, client, 1);
    await bench.clock.advance(5000);
    client.send(apis.heartbeat, 3, 3, heartbeat);
    expect([await client.responses(), await client.isClosed(), bench.calls]).toEqual([[1, 2], true, []]);
  });
});

describe('a limit on the age of connections', () => {
  it('closes one whose request waits, and serves a new one until it is as old', async () => {
    await using bench = await makeBench();
    const old = await bench.connect();
    old.send(apis.produce, 7, 1, produce(-1));
    await bench.clock.advance(1000);
    bench.server.limitConnectionAge(500);
    const young = await bench.connect();
    young.send(apis.produce, 7, 1, produce(-1));
    await bench.clock.advance(100);
    expect([await old.isClosed(), await young.isClosed(), bench.calls.length]).toEqual([true, false, 2]);
    await bench.clock.advance(500);
    expect(await young.isClosed()).toBe(true);
  });

  it('handles the first request, and those of an exempt API, unless they wait', async () => {
    await using bench = await makeBench();
    const client = await bench.connect();
    await bench.clock.settle();
    bench.server.limitConnectionAge(0, [apis.heartbeat.key]);
    client.send(apis.metadata, 4, 0, { topics: null });
    await bench.clock.settle();
    bench.calls[0]?.response.resolve({ brokers: [], topics: [] });
    await bench.clock.advance(990);
    client.send(apis.heartbeat, 3, 1, heartbeat);
    await bench.clock.advance(50);
    bench.calls[1]?.response.resolve({ errorCode: 0 });
    expect([await client.responses(), await client.isClosed()]).toEqual([[0, 1], false]);
    client.send(apis.heartbeat, 3, 2, heartbeat);
    await bench.clock.advance(200);
    expect(await client.isClosed()).toBe(true);
  });

  it.each([false, true])('ends a long poll, and closes at the next request unless lifted: %s', async (isLifted) => {
    const poll: Handler<typeof apis.listGroups> = {
      api: apis.listGroups,
      handle: (_, { onHurry }) => new Promise((resolve) => onHurry(() => resolve({ errorCode: 0, groups: [] }))),
    };
    await using bench = await makeBench({}, [poll as Handler]);
    const client = await bench.connect();
    client.send(apis.listGroups, 0, 1, {});
    await bench.clock.settle();
    bench.server.limitConnectionAge(0);
    await bench.clock.advance(1000);
    expect([await client.responses(), await client.isClosed()]).toEqual([[1], false]);
    if (isLifted) bench.server.limitConnectionAge();
    client.send(apis.heartbeat, 3, 2, heartbeat);
    expect([await client.isClosed(), bench.calls.length]).toEqual(isLifted ? [false, 1] : [true, 0]);
  });
});
