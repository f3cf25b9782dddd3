import { apis } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { nodePorts } from '../../src/connection/node-ports.ts';
import { ShareConsumer, type ShareError } from '../../src/index.ts';
import { Interceptor } from '../support/intercept.ts';
import { collectWarnings, forever, unique, useRealCluster } from '../support/real-cluster.ts';

const real = useRealCluster();
const hourMs = 3_600_000;

async function topicWithRecord(): Promise<string> {
  const name = await real.topic();
  await real.connect().send(name, { value: 'mail' });
  return name;
}

async function createConsumer({ dial }: Interceptor, errors: ShareError[] = []): Promise<ShareConsumer> {
  const group = { groupId: unique('g'), topics: [await topicWithRecord()], fromBeginning: true };
  return new ShareConsumer(
    { ...group, brokers: [real.bootstrap], requestTimeoutMs: hourMs, onError: (error) => errors.push(error) },
    { ...nodePorts(undefined), dial },
  );
}

it('stop with a timeout does not wait for a frozen broker, and reports what is unconfirmed', async () => {
  const errors: ShareError[] = [];
  const broker = new Interceptor().on(apis.shareAcknowledge, forever);
  const consumer = await createConsumer(broker, errors);
  await consumer.run(() => {
    broker.on(apis.shareGroupHeartbeat, forever);
    void consumer.stop({ timeoutMs: 100 });
  });
  await expect.poll(() => errors).toMatchObject([{ code: 'SHARE_UNCONFIRMED', records: [{ offset: 0 }] }]);
});

it('causes no unhandled rejection if a retryLater that is not awaited fails', async () => {
  const consumer = await createConsumer(new Interceptor().on(apis.shareAcknowledge, () => 'drop'));
  let retried: Promise<void> | undefined;
  await consumer.run((record) => {
    retried ??= record.retryLater({ delayMs: 1000 });
    void consumer.stop();
  });
  await expect(retried).rejects.toMatchObject({ code: 'SHARE_UNCONFIRMED' });
});

it('close does not wait for a leader that never completes the connection', async () => {
  const [name, broker, connecting] = [await real.topic(), new Interceptor(), Promise.withResolvers<void>()];
  const cluster = real.connect({ connectTimeoutMs: hourMs, requestTimeoutMs: hourMs }, { dial: broker.dial });
  broker.on(apis.shareGroupHeartbeat, (response) => {
    broker.on(apis.apiVersions, () => {
      connecting.resolve();
      return forever();
    });
    return response;
  });
  const worker = cluster.work(name, { group: unique('g') }, () => {});
  await connecting.promise;
  await worker.close({ timeoutMs: Infinity });
  expect(worker.status().state).toBe('closed');
});

it.each([true, false])('close reports a lost lock unless the redelivery is confirmed: %s', async (isConfirmed) => {
  collectWarnings();
  const [name, group, broker, firstRun] = [
    await topicWithRecord(),
    unique('g'),
    new Interceptor(),
    Promise.withResolvers<void>(),
  ];
  const [cluster, dropped] = [real.connect({}, { dial: broker.dial }), Promise.withResolvers<void>()];
  const worker = cluster.work(name, { group, concurrency: 2 }, async ({ offset }) => {
    if (offset > 0) return;
    broker.on(apis.shareFetch, () => {
      broker.off(apis.shareFetch);
      dropped.resolve();
      return 'drop';
    });
    await firstRun.promise;
  });
  await dropped.promise;
  const redelivered = Promise.withResolvers<void>();
  broker.on(apis.shareFetch, (response) => {
    if (response.responses[0]?.partitions[0]?.acquiredRecords.length) redelivered.resolve();
    return response;
  });
  await redelivered.promise;
  await cluster.send(name, { value: 'probe' });
  await expect.poll(async () => (await cluster.admin.lag(group)).total).toBe(1);
  if (!isConfirmed) broker.on(apis.shareAcknowledge, forever);
  const closed = worker.close(isConfirmed ? {} : { timeoutMs: 500 });
  firstRun.resolve();
  if (isConfirmed) await expect(closed).resolves.toBeUndefined();
  else await expect(closed).rejects.toMatchObject({ abandoned: { uncommitted: [{ topic: name, partition: 0 }] } });
});

it('work fails like run if its connection settings cannot work', async () => {
  const cluster = real.connect({}, nodePorts({ key: 'no key', cert: 'no certificate' }));
  const worker = cluster.work('mails', { group: unique('g') }, () => {});
  await expect(worker).rejects.toMatchObject({ code: 'CLIENT_INVALID' });
  await expect(worker.ready).rejects.toMatchObject({ code: 'CLIENT_INVALID' });
});
