import type { Connection } from '@streambus/runtime';
import { NetworkError } from '@streambus/runtime';
import { expect, it } from 'vitest';
import { nodePorts } from '../../src/connection/node-ports.ts';
import { type ClientPorts, CloseError, type ConsumerHandle } from '../../src/index.ts';
import {
  collectWarnings,
  createSkippingClock,
  forever,
  numbered,
  unique,
  useRealCluster,
} from '../support/real-cluster.ts';

const real = useRealCluster();

/** A network whose connections a test can cut for good. */
function createCuttableNetwork(): Pick<ClientPorts, 'dial'> & { cut(): void } {
  const ports = nodePorts(undefined);
  const connections: Connection[] = [];
  let isCut = false;
  return {
    async dial(...parameters) {
      const connection = await ports.dial(...parameters);
      connections.push(connection);
      if (!isCut) return connection;
      connection.destroy();
      throw new NetworkError('NETWORK_REFUSED', 'the network is cut');
    },
    cut() {
      isCut = true;
      for (const connection of connections) connection.destroy();
    },
  };
}

it('waits for the record of a loop when the code that started the loop closes the client', async () => {
  const [name, group, cluster] = [await real.topic(), unique('kitchen'), real.connect()];
  await cluster.send(name, { value: 'coffee' });
  const started = Promise.withResolvers<void>();
  const cook = async (): Promise<void> => {
    for await (const _ of cluster.read(name, { group })) {
      started.resolve();
      await real.values(name);
    }
  };
  let isCooked = false;
  void cook().then(() => (isCooked = true));
  await started.promise;
  await cluster.close();
  expect(await real.committed(group, name)).toEqual({ 0: 1 });
  expect(isCooked).toBe(true);
});

it('gives handlers the whole timeout, in which they can still send', async () => {
  const clock = createSkippingClock();
  const [name, results, group] = [await real.topic(), await real.topic(), unique('kitchen')];
  const cluster = real.connect({ timeoutMs: 10_000 }, { clock });
  await cluster.send(name, { value: 'coffee' });
  const [started, proceed] = [Promise.withResolvers<AbortSignal>(), Promise.withResolvers<void>()];
  const consumer = cluster.run(name, { group }, async (_, { signal }) => {
    started.resolve(signal);
    await proceed.promise;
    await cluster.send(results, { value: 'cooked' });
  });
  const signal = await started.promise;
  const closed = cluster.close({ timeoutMs: 600_000 });
  await real.values(name);
  clock.skip(25_000);
  await real.values(name);
  expect([signal.aborted, consumer.status().state]).toEqual([false, 'closing']);
  proceed.resolve();
  await Promise.all([closed, consumer]);
  expect([await real.values(results), await real.committed(group, name)]).toEqual([['cooked'], { 0: 1 }]);
});

it.each(['run', 'runBatches'] as const)(
  'rejects with the handler of %s that it abandoned, and commits the rest',
  async (method) => {
    const clock = createSkippingClock();
    const [name, group, cluster] = [await real.topic(), unique('kitchen'), real.connect({}, { clock })];
    await cluster.sendAll(name, numbered(4));
    const started = Promise.withResolvers<AbortSignal>();
    const handle = (offset: number | undefined, signal: AbortSignal): unknown => {
      if (offset !== 2) return undefined;
      started.resolve(signal);
      // A handler that returns because it was aborted has not processed its record.
      return new Promise((resolve) => signal.addEventListener('abort', resolve));
    };
    const consumer =
      method === 'run'
        ? cluster.run(name, { group }, ({ offset }, { signal }) => handle(offset, signal))
        : cluster.runBatches(name, { group, maxRecords: 1 }, ([first], { signal }) => handle(first?.offset, signal));
    const signal = await started.promise;
    const closed = cluster.close({ timeoutMs: 10_000 }).catch((thrown: unknown) => thrown);
    clock.skip(8000);
    const error = await closed;
    expect(error).toBeInstanceOf(CloseError);
    expect(error).toMatchObject({
      code: 'CLIENT_TIMEOUT',
      abandoned: { unfinished: [{ group, topic: name, partition: 0 }] },
    });
    expect(String(error)).toContain(`running handlers of ${name}[0] in the group ${group}`);
    await expect(consumer).resolves.toBeUndefined();
    expect([signal.aborted, await real.committed(group, name)]).toEqual([true, { 0: 2 }]);
  },
);

it('names uncommitted records, unsent records and transactions when the cluster is gone', async () => {
  const network = createCuttableNetwork();
  const [name, group, id] = [await real.topic(), unique('kitchen'), unique('shop')];
  const cluster = real.connect({}, { dial: network.dial });
  await cluster.send(name, { value: 'coffee' });
  const [started, sent, cut] = [
    Promise.withResolvers<void>(),
    Promise.withResolvers<void>(),
    Promise.withResolvers<void>(),
  ];
  void cluster.run(name, { group }, () => {
    started.resolve();
    return cut.promise;
  });
  const transaction = cluster.transaction(id, async ({ send }) => {
    await send(name, { value: 'tea' });
    sent.resolve();
    await cut.promise;
  });
  await Promise.all([started.promise, sent.promise]);
  network.cut();
  cut.resolve();
  const outcomes = Promise.allSettled([cluster.send(name, { value: 'late' }), transaction]);
  const reason = {
    abandoned: { unfinished: [], uncommitted: [{ group, topic: name, partition: 0 }], unsent: 1, transactions: [id] },
  };
  // The call with the later deadline reports what the other one has abandoned.
  const closes = await Promise.allSettled([cluster.close(), cluster.close({ timeoutMs: 300 })]);
  expect(closes).toMatchObject([{ reason }, { reason }]);
  expect((await outcomes).map(({ status }) => status)).toEqual(['rejected', 'rejected']);
});

it('aborts a transaction whose work hangs, so that readers are not blocked', async () => {
  const clock = createSkippingClock();
  const [name, id, cluster] = [await real.topic(), unique('shop'), real.connect({}, { clock })];
  const sent = Promise.withResolvers<void>();
  const transaction = cluster.transaction(
    id,
    async ({ send }) => {
      await send(name, { value: 'never' });
      sent.resolve();
      await forever();
    },
    { timeoutMs: 600_000 },
  );
  const failure = transaction.catch((thrown: unknown) => thrown);
  await sent.promise;
  const closed = cluster.close({ timeoutMs: 10_000 });
  clock.skip(8000);
  await expect(closed).rejects.toMatchObject({ abandoned: { transactions: [id] } });
  expect(await failure).toMatchObject({ code: 'CLIENT_CLOSED' });
  await real.connect().send(name, { value: 'later' });
  await expect.poll(() => real.values(name)).toEqual(['later']);
});

it('ends the backoff of runInTransactions', async () => {
  const [name, cluster] = [await real.topic(), real.connect()];
  await cluster.send(name, { value: 'coffee' });
  const failed = Promise.withResolvers<unknown>();
  const options = { group: unique('kitchen'), retryDelayMs: 3_600_000, onError: failed.resolve };
  const consumer = cluster.runInTransactions(unique('shop'), name, options, () => Promise.reject(new Error('cold')));
  await failed.promise;
  await cluster.close();
  await expect(consumer).resolves.toBeUndefined();
});

it('reports that the last transaction of runInTransactions could not be committed', async () => {
  const [name, id, group, cluster] = [await real.topic(), unique('shop'), unique('kitchen'), real.connect()];
  await cluster.send(name, { value: 'coffee' });
  const [started, fenced] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const errors: unknown[] = [];
  const stop = new AbortController();
  const options = { group, signal: stop.signal, onError: (error: unknown) => errors.push(error) };
  const consumer = cluster.runInTransactions(id, name, options, () => {
    started.resolve();
    return fenced.promise;
  });
  await started.promise;
  stop.abort();
  const closing = cluster.close();
  await real.connect().transaction(id, async () => {});
  fenced.resolve();
  const expected = { abandoned: { unfinished: [], uncommitted: [{ group, topic: name, partition: 0 }] } };
  await expect(closing).rejects.toMatchObject(expected);
  await expect(consumer).rejects.toMatchObject(expected);
  expect(errors).toMatchObject([{ code: 'CLIENT_FENCED' }]);
  expect(await real.committed(group, name)).toEqual({});
});

it('ends a loop inside a transaction without waiting for the deadline', async () => {
  const [name, group, cluster] = [await real.topic(), unique('kitchen'), real.connect()];
  await cluster.send(name, { value: 'coffee' });
  const started = Promise.withResolvers<void>();
  const transaction = cluster.transaction(unique('shop'), async () => {
    for await (const _ of cluster.read(name, { group })) started.resolve();
  });
  await started.promise;
  await Promise.all([cluster.close({ timeoutMs: 30_000 }), transaction]);
  expect(await real.committed(group, name)).toEqual({ 0: 1 });
});

it('reports a lost connection to the coordinator in its status', async () => {
  const network = createCuttableNetwork();
  const clock = createSkippingClock();
  const cluster = real.connect({}, { dial: network.dial, clock });
  const consumer = cluster.run(await real.topic(), { group: unique('kitchen') }, () => {});
  await consumer.ready;
  network.cut();
  await expect
    .poll(clock.skipping(1000, consumer.status))
    .toMatchObject({ state: 'disconnected', lastError: { retriable: true } });
});

it('closes one consumer and leaves the client open', async () => {
  const [name, group, cluster] = [await real.topic(), unique('kitchen'), real.connect()];
  await cluster.sendAll(name, numbered(3));
  const consumer: ConsumerHandle = cluster.run(name, { group }, ({ offset }) =>
    offset === 1 ? consumer.close() : undefined,
  );
  await consumer;
  expect([consumer.status().state, await real.committed(group, name)]).toEqual(['closed', { 0: 2 }]);
  expect((await cluster.admin.group(group)).members).toEqual([]);
});

it('refuses a wrong timeout, and stays open', async () => {
  const cluster = real.connect();
  await expect(cluster.close({ timeoutMs: -1 })).rejects.toThrow('timeoutMs of close is -1');
  await expect(cluster.send(await real.topic(), { value: 'coffee' })).resolves.toMatchObject({ offset: 0 });
});

it.each(['end', undefined] as const)('lets a handler finish a read with until: %s', async (until) => {
  const [name, prices, group, cluster] = [await real.topic(), await real.topic(), unique('kitchen'), real.connect()];
  await Promise.all([cluster.send(name, { value: 'coffee' }), cluster.sendAll(prices, numbered(3))]);
  const [started, proceed] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const values: string[] = [];
  cluster.run(name, { group }, async () => {
    for await (const { value } of cluster.read(prices, { until })) {
      if (values.push(String(value)) === 3) break;
      started.resolve();
      await proceed.promise;
    }
  });
  await started.promise;
  const closed = cluster.close();
  await real.values(name);
  proceed.resolve();
  await closed;
  expect([values, await real.committed(group, name)]).toEqual([['0', '1', '2'], { 0: 1 }]);
});

it('keeps tables current for a transaction, which can also open tables and reads', async () => {
  const warnings = collectWarnings();
  const [name, cluster] = [await real.topic(), real.connect()];
  const table = await cluster.table(name);
  const [started, proceed, changed] = [
    Promise.withResolvers<void>(),
    Promise.withResolvers<void>(),
    Promise.withResolvers<void>(),
  ];
  table.watch(() => changed.resolve());
  const sizes = cluster.transaction(unique('shop'), async () => {
    started.resolve();
    await proceed.promise;
    await cluster.send(name, { key: 'coffee', value: '3' });
    const records = await Array.fromAsync(cluster.read(name, { until: 'end' }));
    await changed.promise;
    return [records.length, table.size, (await cluster.table(name)).size];
  });
  await started.promise;
  const closed = cluster.close();
  expect(() => cluster.read(name)).toThrow('the client was closed');
  proceed.resolve();
  expect(await sizes).toEqual([1, 1, 1]);
  await closed;
  expect(warnings.join()).toContain('of a table is not compacted');
});

it.each([
  ['end', 'CLIENT_CLOSED'],
  [undefined, true],
] as const)('ends a read outside of handlers with until: %s as %s', async (until, expected) => {
  const [name, cluster] = [await real.topic(), real.connect()];
  await cluster.sendAll(name, numbered(3));
  const records = cluster.read(name, { until })[Symbol.asyncIterator]();
  await records.next();
  await cluster.close();
  expect(
    await records.next().then(
      ({ done }) => done,
      ({ code }) => code,
    ),
  ).toBe(expected);
});

/** Starts a handler for each of two partitions. Only that of the partition that is then lost keeps running. */
async function loseRunningHandler() {
  const clock = createSkippingClock();
  const [name, results, group] = [await real.topic(2), await real.topic(), unique('kitchen')];
  const cluster = real.connect({}, { clock });
  for (const partition of [0, 1]) await cluster.send(name, { value: 'coffee', partition });
  const [lost, proceed] = [Promise.withResolvers<number | undefined>(), Promise.withResolvers<void>()];
  const options = { group, rebalanceTimeoutMs: 20_000 };
  let [started, taken] = [0, 0];
  const consumer = cluster.run(
    name,
    { ...options, concurrency: 2, onRevoked: ([first]) => lost.resolve(first?.partition) },
    async ({ partition }) => {
      started++;
      if (partition !== (await lost.promise)) return;
      await proceed.promise;
      await cluster.send(results, { value: 'cooked' });
    },
  );
  await expect.poll(() => started).toBe(2);
  const other = cluster.run(name, options, () => taken++);
  await expect.poll(clock.skipping(2000, () => taken)).toBe(1);
  await other.close();
  return { clock, cluster, consumer, results, proceed, lost: { group, topic: name, partition: await lost.promise } };
}

it('waits for a handler whose partition was lost earlier', async () => {
  const { cluster, results, proceed } = await loseRunningHandler();
  const closed = cluster.close({ timeoutMs: 600_000 });
  await real.values(results);
  proceed.resolve();
  await closed;
  expect(await real.values(results)).toEqual(['cooked']);
});

it('rejects with a handler whose partition was lost earlier, if it does not end', async () => {
  const { clock, consumer, lost } = await loseRunningHandler();
  const closed = consumer.close({ timeoutMs: 10_000 });
  clock.skip(8000);
  await expect(closed).rejects.toMatchObject({ abandoned: { unfinished: [lost] } });
});
