import { getDefaultAutoSelectFamily, setDefaultAutoSelectFamily } from 'node:net';
import { afterEach, describe, expect, it, onTestFinished } from 'vitest';
import type { Connection, Listener } from '../ports/network.ts';
import type { Deferred } from '../tools/waiting.ts';
import { freePort } from './free-port.ts';
import { createNodeNetwork } from './node-network.ts';

/** A resolver whose responses the test gives, one lookup after the other. */
function createResolver() {
  const lookups: Deferred<readonly string[]>[] = [];
  const resolve = (): Promise<readonly string[]> => {
    const lookup = Promise.withResolvers<readonly string[]>();
    lookups.push(lookup);
    return lookup.promise;
  };
  return { lookups, resolve, respond: (at: number, ...found: string[]) => lookups[at]?.resolve(found) };
}

describe('connecting to a name', () => {
  const open: (Listener | Connection)[] = [];
  afterEach(async () => {
    for (const one of open.splice(0)) await ('close' in one ? one.close() : one.destroy());
  });

  async function setUp() {
    const resolver = createResolver();
    const network = createNodeNetwork(resolver);
    const listener = await network.listen({ host: '127.0.0.1', port: 0 }, (connection) => void open.push(connection));
    open.push(listener);
    const address = { host: 'broker-2', port: listener.address.port };
    const connect = async (timeoutMs = 5000): Promise<string> => {
      const connection = await network.connect(address, { timeoutMs });
      open.push(connection);
      return connection.remoteAddress.host;
    };
    return { ...resolver, connect, network, address };
  }

  it('a lookup that outlasts its attempts goes on, and the next attempt has its response', async () => {
    const { lookups, respond, connect } = await setUp();
    for (const _ of [1, 2, 3]) {
      await expect(connect(1)).rejects.toMatchObject({ code: 'NETWORK_TIMEOUT', retriable: true });
    }
    expect(lookups).toHaveLength(1);
    respond(0, '127.0.0.1');
    await lookups[0]?.promise;
    expect(await connect()).toBe('127.0.0.1');
    expect(lookups).toHaveLength(1);
  });

  it('is resolved again for each attempt: one that appears or moves is found', async () => {
    const { lookups, respond, connect } = await setUp();
    const unknown = connect();
    lookups[0]?.reject(Object.assign(new Error('getaddrinfo ENOTFOUND broker-2'), { code: 'ENOTFOUND' }));
    await expect(unknown).rejects.toMatchObject({ code: 'NETWORK_ADDRESS_UNAVAILABLE', retriable: true });
    const moved = connect();
    respond(1, '127.0.0.2');
    await expect(moved).rejects.toMatchObject({ code: 'NETWORK_REFUSED' });
    const found = connect();
    respond(2, '127.0.0.1');
    expect(await found).toBe('127.0.0.1');
  });

  it('goes to the last address where the resolver fails, and reports it if nothing listens there', async () => {
    const { lookups, respond, connect, network, address } = await setUp();
    const first = connect();
    respond(0, '127.0.0.1');
    await first;
    const second = connect();
    lookups[1]?.reject(new Error('the resolver is away'));
    expect(await second).toBe('127.0.0.1');
    expect(await connect(50)).toBe('127.0.0.1');
    const elsewhere = network.connect({ ...address, port: await freePort() }, { timeoutMs: 5000 });
    lookups[2]?.reject(new Error('the resolver is away'));
    await expect(elsewhere).rejects.toThrow(
      /ECONNREFUSED.*at 127.0.0.1, the last known address; the lookup failed: the resolver is away/,
    );
  });

  it('a signal ends the wait for its address', async () => {
    const { network, address } = await setUp();
    const giveUp = new AbortController();
    const attempt = network.connect(address, { timeoutMs: 60_000, signal: giveUp.signal });
    giveUp.abort();
    await expect(attempt).rejects.toMatchObject({ code: 'NETWORK_CLOSED' });
  });
});

it.each([true, false])("connects to a name if Node's family autoselection is %s", async (isOn) => {
  const before = getDefaultAutoSelectFamily();
  setDefaultAutoSelectFamily(isOn);
  onTestFinished(() => setDefaultAutoSelectFamily(before));
  const network = createNodeNetwork({ resolve: async () => ['127.0.0.1'] });
  const listener = await network.listen({ host: '127.0.0.1', port: 0 }, (accepted) => accepted.destroy());
  onTestFinished(() => listener.close());
  const connection = await network.connect({ host: 'broker-2', port: listener.address.port }, { timeoutMs: 60_000 });
  expect(connection.remoteAddress).toEqual(listener.address);
  connection.destroy();
});
