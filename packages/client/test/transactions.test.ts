import { apis, errorCodes } from '@streambus/kafka';
import { expect, it } from 'vitest';
import type { Transaction } from '../src/index.ts';
import { startFake } from './support/start-fake.ts';

it('adds partitions and groups to the transactions of clusters before Kafka 4', async () => {
  const { clock, broker, cluster } = await startFake();
  const work = async (transaction: Transaction): Promise<void> => {
    await transaction.send('orders', { value: 'a' });
    await transaction.commitOffsets('bakery', [{ topic: 'orders', partition: 0, offset: 1 }]);
  };
  await clock.until(cluster.transaction('shipping', work));
  await clock.until(cluster.transaction('shipping', work));
  const calls = broker.requests.filter(({ api }) => !['ApiVersions', 'Metadata', 'FindCoordinator'].includes(api));
  const ofTransaction = ['AddPartitionsToTxn 3', 'Produce 11', 'AddOffsetsToTxn 4', 'TxnOffsetCommit 4', 'EndTxn 4'];
  expect(calls.map(({ api, version }) => `${api} ${version}`)).toEqual([
    'InitProducerId 5',
    ...ofTransaction,
    ...ofTransaction,
  ]);
  expect(broker.partitions[0]).toEqual(['a', 'a']);
});

it('aborts and gets another epoch when a record may arrive late', async () => {
  const { clock, broker, cluster } = await startFake({ timeoutMs: 1000 });
  await clock.until(cluster.transaction('shipping', (transaction) => transaction.send('orders', { value: 'a' })));
  let isAway = true;
  broker.override(apis.produce, () => (isAway ? 'drop' : undefined));
  const late = cluster.transaction('shipping', (transaction) => transaction.send('orders', { value: 'late' }));
  await expect(clock.until(late)).rejects.toMatchObject({ code: 'CLIENT_TIMEOUT' });
  isAway = false;
  broker.override(apis.initProducerId, ({ producerId, producerEpoch }) => ({
    throttleTimeMs: 0,
    errorCode: 0,
    producerId,
    producerEpoch: producerEpoch + 1,
  }));
  await clock.until(cluster.transaction('shipping', (transaction) => transaction.send('orders', { value: 'b' })));
  expect(broker.partitions[0]).toEqual(['a', 'b']);
  expect(broker.requests.filter(({ api }) => api === 'InitProducerId')).toHaveLength(2);
});

it('names a producer that was replaced', async () => {
  const { clock, broker, cluster } = await startFake();
  broker.override(apis.endTxn, () => ({ throttleTimeMs: 0, errorCode: errorCodes.PRODUCER_FENCED }));
  const fenced = cluster.transaction('shipping', (transaction) => transaction.send('orders', { value: 'a' }));
  await expect(clock.until(fenced)).rejects.toMatchObject({
    code: 'CLIENT_FENCED',
    message: expect.stringContaining('another producer uses the transactional id shipping'),
  });
});

it('names the timeout when the cluster aborts a transaction that is to be committed', async () => {
  const { clock, broker, cluster } = await startFake();
  broker.override(apis.endTxn, () => ({ throttleTimeMs: 0, errorCode: errorCodes.INVALID_TXN_STATE }));
  const slow = cluster.transaction('shipping', (transaction) => transaction.send('orders', { value: 'a' }), {
    timeoutMs: 5000,
  });
  await expect(clock.until(slow)).rejects.toMatchObject({
    code: 'CLIENT_ABORTED',
    retriable: true,
    message: 'the cluster has aborted the transaction of shipping; it may take 5000 ms (timeoutMs)',
  });
});
