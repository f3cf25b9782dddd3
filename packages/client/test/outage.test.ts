import { apis, errorCodes } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { FakeCluster } from './support/fake-cluster.ts';
import { startFake } from './support/start-fake.ts';

it('sends within seconds what has waited for an hour', async () => {
  const { clock, network, broker, send, values } = await startFake({ timeoutMs: Number.POSITIVE_INFINITY });
  await clock.until(send(0, 10));
  await broker.close();
  let isAway = true;
  for (const api of [apis.produce, apis.metadata]) broker.override(api, () => (isAway ? 'drop' : undefined));
  let isSent = false;
  const late = send(10, 20).then(() => {
    isSent = true;
  });
  await clock.advance(3_600_000);
  expect(isSent).toBe(false);
  isAway = false;
  await broker.listen(network, 9092);
  const backMs = clock.monotonicMs();
  await clock.until(late);
  expect(clock.monotonicMs() - backMs).toBeLessThan(5000);
  expect(broker.partitions[0]).toEqual(values(0, 20));
});

it('sends more records than fit into its memory, and takes none after one that is refused', async () => {
  const { clock, broker, cluster, values } = await startFake({ maxBufferedBytes: 20_000, maxBatchBytes: 1024 });
  let taken = 0;
  function* records(badAt: number) {
    for (const value of values(0, 2000)) {
      taken++;
      yield { value: taken === badAt ? (17 as unknown as string) : value };
    }
  }
  expect(await clock.until(cluster.sendAll('orders', records(-1)))).toBe(2000);
  expect(broker.partitions[0]).toEqual(values(0, 2000));
  taken = 0;
  await expect(clock.until(cluster.sendAll('orders', records(100)))).rejects.toMatchObject({ code: 'CLIENT_INVALID' });
  expect(taken).toBeLessThan(2000);
});

it('stays patient with what has begun before the first answer of a broker', async () => {
  const { clock, broker, cluster } = await startFake({ timeoutMs: 60_000 });
  let later: Promise<unknown> | undefined;
  broker.override(apis.metadata, () => {
    if (later !== undefined) return 'drop';
    later = cluster.send('later', { value: 'second' }).catch((thrown) => thrown);
    return undefined;
  });
  const startedMs = clock.monotonicMs();
  await clock.until(cluster.send('orders', { value: 'first' }));
  expect(await clock.until(later ?? expect.unreachable())).toMatchObject({
    message: expect.stringContaining('cannot find the topic later within 60000 ms'),
  });
  expect(clock.monotonicMs() - startedMs).toBeGreaterThan(55_000);
});

it('does not believe one broker alone that a topic is missing', async () => {
  const { clock, network, broker, cluster } = await startFake();
  const other = new FakeCluster('orders', 1);
  await other.listen(network, 9093);
  const brokers = [broker, other].map(({ address }, index) => ({ nodeId: index + 1, ...address }));
  const missing = { name: 'orders', errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION, partitions: [] };
  broker.override(apis.metadata, () => ({ brokers, controllerId: 2, topics: [missing] }));
  await clock.until(cluster.send('orders', { value: 'found' }));
  expect(other.partitions[0]).toEqual(['found']);
});
