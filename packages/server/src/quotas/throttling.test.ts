import { type Api, apis, decodeResponse, encodeRequest, type RequestInputOf } from '@streambus/kafka';
import { mapInTurns, silentLogger } from '@streambus/runtime';
import {
  createManualClock,
  createMemoryNetwork,
  type ManualClock,
  type ManualClockOptions,
} from '@streambus/runtime/testing';
import { ClientQuotas, type QuotaEntity, type QuotaName } from '@streambus/security';
import { describe, expect, it } from 'vitest';
import type { Handler } from '../handler.ts';
import { KafkaServer } from '../kafka-server.ts';
import { RequestRouter } from '../request-router.ts';
import { createServerMetrics } from '../server-metrics.ts';
import { defaultServerOptions } from '../server-options.ts';

interface Client {
  send<A extends Api>(api: A, version: number, request: RequestInputOf<A>): void;
  /** The times that the client was told to wait, for each response so far. */
  waits(): Promise<number[]>;
  isClosed(): Promise<boolean>;
  end(): void;
}

interface Bench extends AsyncDisposable {
  readonly clock: ManualClock;
  readonly quotas: ClientQuotas;
  connect(clientId: string): Promise<Client>;
  readonly server: KafkaServer;
}

/** The correlation id and no tagged fields. */
const headerBytes = 5;

const produced = { topicData: [], acks: 1, timeoutMs: 0, transactionalId: null };

type Limits = readonly (readonly [QuotaEntity, Partial<Record<QuotaName, number>>])[];

function configure(quotas: ClientQuotas, limits: Limits): void {
  const byEntity = new Map(limits.map(([entity, values]) => [JSON.stringify(entity), new Map(Object.entries(values))]));
  quotas.configure({ size: byEntity.size, get: (entity) => byEntity.get(JSON.stringify(entity)) });
}

async function bench(
  limits: Limits,
  onHeartbeat: (clock: ManualClock) => Promise<void> | void = () => {},
  clockOptions: ManualClockOptions = {},
): Promise<Bench> {
  const clock = createManualClock(clockOptions);
  const network = createMemoryNetwork({ clock });
  const quotas = new ClientQuotas();
  configure(quotas, limits);
  const metrics = createServerMetrics();
  const onFatal = (error: Error): never => expect.unreachable(error.message);
  const ports = { network, clock, logger: silentLogger, metrics, quotas, onFatal };
  const server = new KafkaServer(defaultServerOptions, ports);
  const address = await server.bind({ host: '127.0.0.1', port: 0 });
  const handlers = [
    { api: apis.produce, pipelined: true, handle: async () => ({ responses: [] }) },
    {
      api: apis.heartbeat,
      async handle() {
        await onHeartbeat(clock);
        return { errorCode: 0 };
      },
    },
  ] as unknown as Handler[];
  server.open(new RequestRouter(handlers, (api) => metrics.request(api), clock));
  return {
    clock,
    quotas,
    server,
    async connect(clientId) {
      const connection = await clock.until(network.connect(address, { timeoutMs: 1000 }));
      return clientOn(clock, connection, clientId);
    },
    async [Symbol.asyncDispose]() {
      await clock.until(server.close(0));
    },
  };
}

type MemoryConnection = Awaited<ReturnType<ReturnType<typeof createMemoryNetwork>['connect']>>;

function clientOn(clock: ManualClock, connection: MemoryConnection, clientId: string): Client {
  const sent: (readonly [Api, number])[] = [];
  const waits: number[] = [];
  let received = Buffer.alloc(0);
  let closed = false;
  connection.start({
    onData(chunk) {
      received = Buffer.concat([received, chunk]);
      while (received.length >= 4 && received.length >= 4 + received.readInt32BE(0)) {
        const end = 4 + received.readInt32BE(0);
        const [api, version] = sent[waits.length] ?? expect.unreachable('a response has a request');
        const body = decodeResponse(api, version, received.subarray(4, end), headerBytes);
        waits.push((body as { throttleTimeMs: number }).throttleTimeMs);
        received = received.subarray(end);
      }
    },
    onClose() {
      closed = true;
    },
  });
  return {
    send(api, version, request) {
      connection.write(encodeRequest(api, version, { correlationId: sent.length, clientId }, request));
      sent.push([api, version]);
    },
    async waits() {
      await clock.settle();
      return waits;
    },
    end: () => connection.end(),
    async isClosed() {
      await clock.settle();
      return closed;
    },
  };
}

const beat = { groupId: 'g', generationId: 1, memberId: 'm', groupInstanceId: null };

describe('a client beyond its quota', () => {
  it('is told how long to wait, and its connection is not read for as long', async () => {
    await using test = await bench([[{ clientId: 'busy' }, { producer_byte_rate: 1 }]]);
    const busy = await test.connect('busy');
    busy.send(apis.produce, 9, produced);
    const [waitMs = 0] = await busy.waits();
    expect(waitMs).toBeGreaterThan(1000);
    busy.send(apis.heartbeat, 4, beat);
    await test.clock.advance(waitMs - 1);
    expect(await busy.waits()).toHaveLength(1);
    await test.clock.advance(1);
    expect(await busy.waits()).toEqual([waitMs, 0]);
  });

  it('gives its connection back when it leaves before it may continue', async () => {
    await using test = await bench([[{ clientId: 'busy' }, { producer_byte_rate: 1 }]]);
    const busy = await test.connect('busy');
    busy.send(apis.produce, 9, produced);
    await busy.waits();
    busy.end();
    expect(await busy.isClosed()).toBe(true);
    expect(test.server.connectionCount).toBe(0);
  });

  it('does not delay others, nor other users of the same address', async () => {
    await using test = await bench([[{ clientId: 'busy' }, { producer_byte_rate: 1 }]]);
    const [busy, other] = [await test.connect('busy'), await test.connect('other')];
    busy.send(apis.produce, 9, produced);
    await busy.waits();
    for (let count = 0; count < 3; count++) other.send(apis.produce, 9, produced);
    expect(await other.waits()).toEqual([0, 0, 0]);
  });

  it('waits before requests that were sent together with the first one', async () => {
    await using test = await bench([[{ clientId: 'busy' }, { producer_byte_rate: 1 }]]);
    const busy = await test.connect('busy');
    for (let count = 0; count < 3; count++) busy.send(apis.heartbeat, 4, beat);
    busy.send(apis.produce, 9, produced);
    busy.send(apis.heartbeat, 4, beat);
    expect(await busy.waits()).toHaveLength(4);
    await test.clock.advance(1_000_000);
    expect(await busy.waits()).toHaveLength(5);
  });

  it('is read again as soon as its quota allows it after a reconnection, and not before', async () => {
    await using test = await bench([[{ clientId: 'busy' }, { producer_byte_rate: 1 }]]);
    const busy = await test.connect('busy');
    busy.send(apis.produce, 9, produced);
    const [first = 0] = await busy.waits();
    const again = await test.connect('busy');
    again.send(apis.produce, 9, produced);
    const [second = 0] = await again.waits();
    expect(second).toBeGreaterThan(first);
  });

  it('has a new quota from its next request on', async () => {
    await using test = await bench([[{ clientId: 'app' }, { producer_byte_rate: 1_000_000 }]]);
    const client = await test.connect('app');
    client.send(apis.produce, 9, produced);
    expect(await client.waits()).toEqual([0]);
    configure(test.quotas, [[{ clientId: 'app' }, { producer_byte_rate: 1 }]]);
    client.send(apis.produce, 9, produced);
    expect((await client.waits())[1]).toBeGreaterThan(0);
  });
});

describe('the CPU time of requests', () => {
  it('includes all turns of long work', async () => {
    const items = Array.from({ length: 640 }, (_, index) => index);
    const work = async (clock: ManualClock): Promise<void> => {
      await mapInTurns(clock, items, () => {});
    };
    await using test = await bench([[{ clientId: 'app' }, { request_percentage: 1 }]], work, { msPerLook: 1 });
    const client = await test.connect('app');
    client.send(apis.heartbeat, 4, beat);
    expect(await client.waits()).toEqual([1000]);
  });

  it('does not include the time for which a handler waits', async () => {
    const { promise: released, resolve: release } = Promise.withResolvers<void>();
    await using test = await bench([[{ clientId: 'app' }, { request_percentage: 1 }]], () => released);
    const client = await test.connect('app');
    client.send(apis.heartbeat, 4, beat);
    await test.clock.advance(60_000);
    release();
    expect(await client.waits()).toEqual([0]);
  });
});

describe('a connection beyond the quota of its address', () => {
  it('is closed after a while without a response', async () => {
    await using test = await bench([[{ ip: '127.0.0.1' }, { connection_creation_rate: 1 }]]);
    for (let count = 0; count < 10; count++) await test.connect('app');
    const refused = await test.connect('app');
    refused.send(apis.heartbeat, 4, beat);
    expect([await refused.waits(), await refused.isClosed()]).toEqual([[], false]);
    await test.clock.advance(1000);
    expect(await refused.isClosed()).toBe(true);
    const accepted = await test.connect('app');
    accepted.send(apis.heartbeat, 4, beat);
    expect(await accepted.waits()).toEqual([0]);
  });
});
