import { setTimeout as wait } from 'node:timers/promises';
import { type ClientError, connect } from '@streambus/client';
import { startCluster } from 'streambus';
import { expect, it } from 'vitest';

const config = { numPartitions: 6, defaultReplicationFactor: 3, minInsyncReplicas: 2 };
const maxBufferedBytes = 500_000;

it('everything goes on after all brokers were away, and memory stays within its limit meanwhile', async () => {
  await using brokers = await startCluster({ brokers: 3, config });
  const bootstrap = brokers.ids.map((id) => brokers.bootstrapOf(id));
  await using sender = connect(bootstrap, { timeoutMs: Number.POSITIVE_INFINITY, maxBufferedBytes });
  await using hasty = connect(bootstrap, { timeoutMs: 2000 });
  await using reader = connect(bootstrap);
  await sender.admin.createTopic('orders');
  await hasty.send('orders', { value: 'hasty' });
  const [alone, group, handled] = [new Set<string>(), new Set<string>(), new Set<string>()];
  const reading = Promise.all([
    (async () => {
      for await (const { value } of reader.read('orders')) alone.add(`${value}`);
    })(),
    (async () => {
      for await (const { value } of reader.read('orders', { group: 'loops' })) group.add(`${value}`);
    })(),
    reader.run('orders', { group: 'handlers', concurrency: 5 }, ({ value }) => handled.add(`${value}`)),
  ]);
  const sent = new Set<string>(['hasty']);
  const refusals = new Set<string>();
  const sending = new Set<Promise<unknown>>();
  let [next, isOver] = [0, false];
  const work = (async () => {
    for (; !isOver; await wait(5)) {
      const value = `${next++}`.padEnd(100, '.');
      const response = sender.send('orders', { value }).then(
        () => sent.add(value),
        ({ code }: ClientError) => refusals.add(code),
      );
      sending.add(response);
      void response.then(() => sending.delete(response));
    }
  })();
  await expect.poll(() => Math.min(alone.size, group.size, handled.size)).toBeGreaterThan(100);
  await Promise.all(brokers.ids.map((id) => brokers.kill(id)));
  await expect(hasty.send('orders', { value: 'late' })).rejects.toMatchObject({ code: 'CLIENT_TIMEOUT' });
  await expect.poll(() => refusals.size).toBe(1);
  // So many fit into the buffer.
  expect(sending.size).toBeLessThan(maxBufferedBytes / 256);
  expect([...refusals]).toEqual(['CLIENT_BUFFER_FULL']);
  await Promise.all(brokers.ids.map((id) => brokers.restart(id)));
  const back = next;
  await expect.poll(() => [...sent].some((value) => Number.parseInt(value, 10) > back)).toBe(true);
  isOver = true;
  await work;
  await Promise.all(sending);
  for (const seen of [alone, group, handled]) await expect.poll(() => sent.difference(seen).size).toBe(0);
  await reader.close();
  await reading;
}, 600_000);
