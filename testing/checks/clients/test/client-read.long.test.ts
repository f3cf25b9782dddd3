import { type Assign, type Cluster, connect, json, type ReadOptions, text, topic } from '@streambus/client';
import { startBroker, type TestBroker } from 'streambus/testing';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';

let broker: TestBroker;
beforeAll(async () => {
  broker = await startBroker({ config: { numPartitions: 3 } });
});
afterAll(() => broker.close());

async function readAll(cluster: Cluster, name: string, options: ReadOptions = {}): Promise<string[]> {
  return await Array.fromAsync(cluster.read(name, { until: 'end', ...options }), ({ value }) => String(value));
}

const numbers = (from: number, to: number) => Array.from({ length: to - from }, (_, at) => `${from + at}`);

it('reads each partition in its order, up to the present end', async () => {
  await using cluster = connect(broker.bootstrap);
  await Promise.all(numbers(0, 3000).map((value) => cluster.send('orders', { value, partition: Number(value) % 3 })));
  const values = await readAll(cluster, 'orders');
  for (const partition of [0, 1, 2])
    expect(values.filter((value) => Number(value) % 3 === partition)).toEqual(
      numbers(0, 3000).filter((value) => Number(value) % 3 === partition),
    );
  expect(await readAll(cluster, 'orders', { partitions: [1], from: { 1: 990 } })).toEqual(
    numbers(2970, 3000).filter((value) => Number(value) % 3 === 1),
  );
  expect(await readAll(cluster, 'orders', { from: 'end' })).toEqual([]);
});

it('reads from a time on, and continues with what is new', async () => {
  await using cluster = connect(broker.bootstrap);
  const start = Date.now() - 3_600_000;
  await Promise.all(
    numbers(0, 10).map((value) => cluster.send('hours', { value, timestamp: start + Number(value), partition: 0 })),
  );
  const seen: string[] = [];
  for await (const { value, offset } of cluster.read('hours', { from: new Date(start + 7) })) {
    seen.push(String(value));
    if (offset === 9) await cluster.send('hours', { value: 'new', partition: 0 });
    if (offset === 10) break;
  }
  expect(seen).toEqual(['7', '8', '9', 'new']);
});

it('decodes records by the codecs of their topic', async () => {
  await using cluster = connect(broker.bootstrap);
  const orders = topic('typed', { key: text, value: json<{ item: string }>() });
  await cluster.send(orders, { key: 'a', value: { item: 'tea' }, headers: { trace: '17', tags: ['x', 'y'] } });
  await cluster.send('typed', { key: 'a', value: 'no JSON' });
  const found: unknown[] = [];
  for await (const order of cluster.read(orders, { until: 'end' })) {
    try {
      found.push([order.key, order.value.item, order.header('trace')]);
    } catch (thrown) {
      found.push((thrown as Error).message);
    }
  }
  expect(found).toEqual([
    ['a', 'tea', '17'],
    expect.stringMatching(/^the value of the record at offset 1 of partition \d of typed is not valid: /),
  ]);
});

it('divides a topic among the members of a group, which continue where others have committed', async () => {
  await using first = connect(broker.bootstrap);
  await using second = connect(broker.bootstrap);
  const send = (from: number, to: number) =>
    Promise.all(numbers(from, to).map((value) => first.send('kitchen', { value, partition: Number(value) % 3 })));
  await send(0, 300);
  const seen: string[] = [];
  const done = Promise.withResolvers<void>();
  const work = async (cluster: Cluster): Promise<void> => {
    for await (const { value } of cluster.read('kitchen', { group: 'cooks' })) {
      seen.push(String(value));
      if (seen.length === 600) done.resolve();
    }
  };
  const working = work(first);
  await expect.poll(() => seen.length).toBe(300);
  const helping = work(second);
  await send(300, 600);
  await done.promise;
  await Promise.all([first.close(), second.close()]);
  await Promise.all([working, helping]);
  expect(seen.toSorted((one, other) => Number(one) - Number(other))).toEqual(numbers(0, 600));
});

it('takes part in groups whose members assign the partitions, with an assignor of their own', async () => {
  await using first = connect(broker.bootstrap);
  await using second = connect(broker.bootstrap);
  const assign: Assign = (members, partitions) => {
    const sorted = members.map(({ id }) => id).toSorted();
    return new Map(
      sorted.map((id, at) => [id, partitions.filter(({ partition }) => partition % sorted.length === at)]),
    );
  };
  const send = (from: number, to: number) =>
    Promise.all(numbers(from, to).map((value) => first.send('bakery', { value, partition: Number(value) % 3 })));
  await send(0, 30);
  const seen = new Map<Cluster, string[]>([
    [first, []],
    [second, []],
  ]);
  const work = async (cluster: Cluster): Promise<void> => {
    for await (const { value } of cluster.read('bakery', { group: 'bakers', assign }))
      seen.get(cluster)?.push(String(value));
  };
  const all = () => [...seen.values()].flat();
  const working = [work(first)];
  await expect.poll(() => all().length).toBe(30);
  working.push(work(second));
  let sent = 30;
  await expect
    .poll(async () => {
      await send(sent, sent + 30);
      sent += 30;
      return seen.get(second)?.length;
    })
    .toBeGreaterThan(0);
  await expect.poll(() => all().length).toBe(sent);
  await Promise.all([first.close(), second.close(), ...working]);
  expect(all().toSorted((one, other) => Number(one) - Number(other))).toEqual(numbers(0, sent));
});

it('begins at the end with a group, and skips nothing that comes later', async () => {
  using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  await using cluster = connect(broker.bootstrap);
  await Promise.all(numbers(0, 30).map((value) => cluster.send('news', { value, partition: Number(value) % 3 })));
  const options = { group: 'readers', from: 'end' } as const;
  const take = async (own: Cluster, count: number, whenReading?: () => Promise<unknown>): Promise<string[]> => {
    const values: string[] = [];
    const reading = own.read('news', options);
    const began = whenReading?.();
    for await (const { value } of reading) if (values.push(String(value)) === count) break;
    await began;
    return values;
  };
  const hasBegun = async () => (await cluster.admin.groupOffsets('readers')).length === 3;
  // The group commits where it begins, also in partitions without news.
  const first = take(cluster, 1, async () => {
    await expect.poll(hasBegun).toBe(true);
    await cluster.send('news', { value: 'a', partition: 0 });
  });
  expect(await first).toEqual(['a']);
  await cluster.send('news', { value: 'b', partition: 1 });
  await cluster.admin.growTopic('news', 5);
  await cluster.send('news', { value: 'c', partition: 4 });
  await using next = connect(broker.bootstrap);
  expect((await take(next, 3)).toSorted()).toEqual(['a', 'b', 'c']);
  expect(warn.mock.calls.join()).toContain("from: 'end' does not apply");
});
