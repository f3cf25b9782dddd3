import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { canonicalAddress } from './address.ts';
import type { QuotaEntity, QuotaName } from './client-quota.ts';
import { ClientQuotas } from './client-quotas.ts';
import type { ConfiguredQuotas } from './quota-table.ts';

type Quota = readonly [QuotaEntity, Partial<Record<QuotaName, number>>];

function quotasOf(...quotas: readonly Quota[]): ClientQuotas {
  const all = new ClientQuotas({ maxClients: 100 });
  all.configure(configured(...quotas));
  return all;
}

function configured(...quotas: readonly Quota[]): ConfiguredQuotas {
  const keyOf = ({ user, clientId, ip }: QuotaEntity): string =>
    JSON.stringify([typeof user, user, typeof clientId, clientId, ip && canonicalAddress(ip)]);
  const byKey = new Map(quotas.map(([entity, values]) => [keyOf(entity), new Map(Object.entries(values))]));
  return { size: byKey.size, get: (entity) => byKey.get(keyOf(entity)) };
}

/** Bytes that a client may produce at once, by which quotas can be told apart. */
function burstOf(all: ClientQuotas, user: string, clientId: string): number | undefined {
  const client = all.ofClient(user, clientId);
  if (client === undefined) return undefined;
  return client.fetchableBytes(0) / 10;
}

describe('the quota that applies to a client', () => {
  // From the most to the least specific, as Kafka's documentation lists them.
  const levels: readonly QuotaEntity[] = [
    { user: 'alice', clientId: 'app' },
    { user: 'alice', clientId: null },
    { user: 'alice' },
    { user: null, clientId: 'app' },
    { user: null, clientId: null },
    { user: null },
    { clientId: 'app' },
    { clientId: null },
  ];

  it('is the most specific of any set of quotas', async () => {
    const some = fc.subarray(levels.map((_, index) => index));
    await fc.assert(
      fc.property(some, (indexes) => {
        const all = quotasOf(
          ...indexes.map((index) => [levels[index] ?? {}, { consumer_byte_rate: index + 1 }] as const),
        );
        expect(burstOf(all, 'alice', 'app')).toBe(indexes[0] === undefined ? undefined : indexes[0] + 1);
      }),
      { numRuns: 60 },
    );
  });

  it('is chosen for each kind of quota alone', () => {
    const all = quotasOf(
      [{ user: 'alice' }, { producer_byte_rate: 1 }],
      [{ clientId: 'app' }, { consumer_byte_rate: 5 }],
    );
    expect(burstOf(all, 'alice', 'app')).toBe(5);
    expect(all.ofClient('alice', 'app')?.produce(20, 0)).toBe(10_000);
  });

  it('is a default one for a client without an id, which would escape its quota otherwise', () => {
    const all = quotasOf([{ clientId: null }, { consumer_byte_rate: 5 }]);
    expect(burstOf(all, 'alice', '')).toBe(5);
  });

  it('is shared by the client ids of a user, but not by users with the same default', () => {
    const all = quotasOf([{ user: null }, { producer_byte_rate: 10 }]);
    expect(all.ofClient('alice', 'one')?.produce(100, 0)).toBe(0);
    expect(all.ofClient('alice', 'two')?.produce(10, 0)).toBe(1000);
    expect(all.ofClient('bob', 'one')?.produce(100, 0)).toBe(0);
  });

  it('changes at once: a higher one lets a client continue, and a lower one does not make it wait for what it used before', () => {
    const all = quotasOf([{ user: 'alice' }, { producer_byte_rate: 10 }]);
    expect(all.ofClient('alice', '')?.produce(1100, 0)).toBe(100_000);
    const { version } = all;
    all.configure(configured([{ user: 'alice' }, { producer_byte_rate: 100 }]));
    expect(all.version).not.toBe(version);
    expect(all.ofClient('alice', '')?.produce(0, 0)).toBe(1000);
    all.configure(configured([{ user: 'alice' }, { producer_byte_rate: 1 }]));
    expect(all.ofClient('alice', '')?.produce(0, 0)).toBe(1000);
    all.configure(configured());
    expect(all.ofClient('alice', '')).toBeUndefined();
  });
});

describe('a client beyond its quota', () => {
  it('waits as long as Kafka tells it to', () => {
    // Apache Kafka 4.4 answered 1450 to a first request of this size at 20 bytes per second.
    const client = quotasOf([{ clientId: 'app' }, { producer_byte_rate: 20 }]).ofClient('', 'app');
    expect(client?.produce(229, 5)).toBe(1450);
  });

  it('produces no more than its quota in the long run, on however many connections', async () => {
    await fc.assert(
      fc.property(fc.array(fc.integer({ min: 1, max: 20_000 }), { minLength: 5, maxLength: 60 }), (sizes) => {
        const client = quotasOf([{ user: 'alice' }, { producer_byte_rate: 100 }]).ofClient('alice', '');
        let nowMs = 0;
        let sum = 0;
        for (const bytes of sizes) {
          // A request that is begun while the client waits comes over another connection.
          const waitMs = client?.produce(bytes, nowMs) ?? 0;
          sum += bytes;
          nowMs += waitMs;
          expect(sum).toBeLessThanOrEqual((nowMs / 1000 + 10) * 100 + bytes);
        }
      }),
      { numRuns: 50 },
    );
  });

  it('waits on every connection until the debt of a large request is paid', () => {
    const client = quotasOf([{ user: 'alice' }, { producer_byte_rate: 100 }]).ofClient('alice', '');
    expect(client?.produce(10_000, 0)).toBe(90_000);
    expect(client?.produce(0, 30_000)).toBe(60_000);
    expect(client?.produce(0, 90_000)).toBe(0);
  });

  it('fetches nothing, and what it did not get is not counted', () => {
    const client = quotasOf([{ user: 'alice' }, { consumer_byte_rate: 100 }]).ofClient('alice', '');
    expect(client?.fetch(900, 0)).toEqual({ waitMs: 0, mustBeEmpty: false });
    expect(client?.fetchableBytes(0)).toBe(100);
    expect(client?.fetch(500, 0)).toEqual({ waitMs: 3000, mustBeEmpty: true });
    expect(client?.fetch(100, 0)).toEqual({ waitMs: 0, mustBeEmpty: false });
  });

  it('fetches a batch that is larger than its quota ever allows, and waits afterwards', () => {
    const client = quotasOf([{ user: 'alice' }, { consumer_byte_rate: 100 }]).ofClient('alice', '');
    expect(client?.fetch(5000, 0)).toEqual({ waitMs: 3000, mustBeEmpty: false });
    expect(client?.fetch(5000, 39_000)).toEqual({ waitMs: 3000, mustBeEmpty: true });
    expect(client?.fetch(1, 39_000)).toEqual({ waitMs: 1010, mustBeEmpty: true });
    expect(client?.fetch(5000, 40_000)).toEqual({ waitMs: 3000, mustBeEmpty: false });
  });

  it('waits at most one window for CPU time, at each request', () => {
    const client = quotasOf([{ user: 'alice' }, { request_percentage: 1 }]).ofClient('alice', '');
    expect(client?.process(100, 0)).toBe(0);
    expect(client?.process(1000, 0)).toBe(1000);
  });

  it('may exceed the rate of mutations once, and waits then until the debt is paid', () => {
    const client = quotasOf([{ user: 'alice' }, { controller_mutation_rate: 0.01 }]).ofClient('alice', '');
    expect(client?.mutationWaitMs(0)).toBe(0);
    client?.mutate(5, 0);
    expect(client?.mutationWaitMs(0)).toBe(489_000);
    expect(client?.mutationWaitMs(488_000)).toBe(1000);
    expect(client?.mutationWaitMs(489_000)).toBe(0);
  });
});

describe('new connections', () => {
  it.each([
    ['10.0.0.7', '10.0.0.7'],
    ['10.0.0.7', '::ffff:10.0.0.7'],
    ['::FFFF:10.0.0.7', '10.0.0.7'],
    ['0:0:0:0:0:0:0:1', '::1'],
  ])('of %s are counted for %s', (ip, host) => {
    const all = quotasOf([{ ip }, { connection_creation_rate: 1 }]);
    for (let count = 0; count < 10; count++) expect(all.connect(host, 0)).toBe(0);
    expect(all.connect(host, 0)).toBe(1000);
    expect(all.connect('10.0.0.8', 0)).toBe(0);
  });

  it('that are refused are not counted', () => {
    const all = quotasOf([{ ip: null }, { connection_creation_rate: 1 }]);
    for (let count = 0; count < 100; count++) all.connect('10.0.0.7', 0);
    expect(all.connect('10.0.0.7', 1000)).toBe(0);
  });
});

describe('the memory of clients', () => {
  it('is given back when they are idle', () => {
    const all = quotasOf([{ clientId: null }, { producer_byte_rate: 100 }]);
    for (let id = 0; id < 50; id++) all.ofClient('', `app-${id}`)?.produce(1, 0);
    expect(all.clientCount).toBe(50);
    for (let id = 0; id < 50; id++) all.ofClient('', 'app')?.produce(1, 90_000);
    expect(all.clientCount).toBe(1);
  });

  it('is limited when 100,000 of them are active, and the one that waits is not forgotten', () => {
    const all = quotasOf([{ clientId: null }, { producer_byte_rate: 100 }]);
    const busy = all.ofClient('', 'busy');
    expect(busy?.produce(100_000, 0)).toBe(990_000);
    for (let id = 0; id < 100_000; id++) all.ofClient('', `app-${id}`)?.produce(1, id / 1000);
    expect(all.clientCount).toBeLessThanOrEqual(100);
    expect(busy?.produce(0, 100)).toBe(989_900);
  });
});
