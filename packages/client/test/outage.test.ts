import { apis, errorCodes } from '@streambus/kafka';
import { isFull } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';
import { FakeCluster } from './support/fake-cluster.ts';
import { forever } from './support/real-cluster.ts';
import { startFake } from './support/start-fake.ts';

if (isFull()) {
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
}

it('waits for a cluster that has never responded if the timeout is infinite', async () => {
  const { clock, network, broker, send } = await startFake({ timeoutMs: Number.POSITIVE_INFINITY });
  await broker.close();
  const sent = Promise.allSettled([send(0, 1)]);
  await clock.advance(60_000);
  await broker.listen(network, 9092);
  expect(await clock.until(sent)).toMatchObject([{ status: 'fulfilled' }]);
});

it('does not report that a topic has grown to fewer partitions than it has, after a lost response', async () => {
  const { clock, broker, cluster } = await startFake();
  broker.partitions.push([]);
  let attempts = 0;
  const results = [{ name: 'orders', errorCode: errorCodes.INVALID_PARTITIONS, errorMessage: null }];
  broker.override(apis.createPartitions, () => (attempts++ === 0 ? 'drop' : { throttleTimeMs: 0, results }));
  await expect(clock.until(cluster.admin.growTopic('orders', 1))).rejects.toMatchObject({
    kafkaError: 'INVALID_PARTITIONS',
  });
  expect(attempts).toBe(2);
});

it('waits while too few brokers are running to create the topic of a coordinator', async () => {
  const { clock, broker, cluster } = await startFake();
  let refusals = 3;
  const refusal = { errorCode: errorCodes.INVALID_REPLICATION_FACTOR, nodeId: -1, host: '', port: -1 };
  broker.override(apis.findCoordinator, () =>
    refusals-- > 0 ? { ...refusal, coordinators: [{ key: 'shop', ...refusal }] } : undefined,
  );
  await clock.until(cluster.transaction('shop', (transaction) => transaction.send('orders', { value: 'a' })));
  expect(broker.partitions[0]).toEqual(['a']);
});

it('does not believe a lagging broker that a topic is missing while the others are unreachable', async () => {
  const { clock, network, broker: lagging, cluster } = await startFake();
  const leader = new FakeCluster('orders', 1);
  const brokers = [9093, 9092, 9094].map((port, at) => ({ nodeId: at + 1, host: '127.0.0.1', port }));
  const missing = { errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION, name: 'orders', partitions: [] };
  const topics = [{ ...missing, topicId: '00000000-0000-0000-0000-000000000000' }];
  lagging.override(apis.metadata, () => ({ throttleTimeMs: 0, errorCode: 0, controllerId: 1, brokers, topics }));
  const sent = Promise.allSettled([cluster.send('orders', { value: 'a' })]);
  await clock.advance(20_000);
  await leader.listen(network, 9093);
  expect(await clock.until(sent)).toMatchObject([{ status: 'fulfilled' }]);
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

it('keeps the longer timeout for what has begun before the first response of a broker', async () => {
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

it('rejects at timeoutMs while a request to a silent broker is in flight', async () => {
  const { clock, broker, cluster, send } = await startFake({ timeoutMs: 1000 });
  await clock.until(send(0, 1));
  broker.hang();
  const errors: unknown[] = [];
  for (const call of [cluster.send('other', { value: 'a' }), cluster.admin.growTopic('orders', 2)])
    call.catch((thrown: unknown) => errors.push(thrown));
  await clock.advance(1001);
  expect(errors).toHaveLength(2);
  for (const outcome of ['rejected', 'unknown'])
    expect(errors).toContainEqual(expect.objectContaining({ code: 'CLIENT_TIMEOUT', outcome }));
});

it('counts the lookup of a topic toward the timeout of its record', async () => {
  const { clock, broker, send } = await startFake({ timeoutMs: 5000 });
  broker.override(apis.metadata, () => (clock.monotonicMs() < dueMs - 2000 ? 'drop' : undefined));
  broker.override(apis.produce, () => 'drop');
  const dueMs = clock.monotonicMs() + 5000;
  let error: unknown;
  send(0, 1).catch((thrown) => {
    error = thrown;
  });
  await clock.advance(5100);
  expect(error).toMatchObject({ code: 'CLIENT_TIMEOUT', message: expect.stringContaining('a record for orders-0') });
});

it('does not report a commit as aborted if the timeout passes while it is in flight', async () => {
  const { clock, broker, cluster } = await startFake({ timeoutMs: 1000 });
  broker.override(apis.endTxn, () => void broker.hang());
  const committed = cluster.transaction('shop', (transaction) => transaction.send('orders', { value: 'a' }));
  await expect(clock.until(committed)).rejects.toMatchObject({
    outcome: 'unknown',
    message: expect.stringContaining('may have been committed'),
  });
});

it('aborts a transaction whose work outlasts its timeout, and runs the next one of its id', async () => {
  const { clock, broker, cluster } = await startFake();
  const ends: boolean[] = [];
  broker.override(apis.endTxn, ({ committed }) => void ends.push(committed));
  const stuck = cluster.transaction('shop', (transaction) => transaction.send('orders', { value: 'a' }).then(forever), {
    timeoutMs: 3000,
  });
  const next = cluster.transaction('shop', (transaction) => transaction.send('orders', { value: 'b' }));
  expect(await clock.until(Promise.allSettled([stuck, next]))).toMatchObject([
    { reason: { code: 'CLIENT_ABORTED', message: expect.stringContaining('3000 ms (timeoutMs)') } },
    { status: 'fulfilled' },
  ]);
  expect(ends).toEqual([false, true]);
});
