import { apis, createCompression, encodeRecordBatch, type RecordInput } from '@streambus/kafka';
import { createTopic, errorName, fresh, produceBytes, produceValues, useBroker } from '@streambus-testing/broker';
import { describe, expect, it } from 'vitest';

const test = useBroker();
const compression = createCompression();

/** Records that are small as they are sent, and take long to open. */
async function heavyBatch(
  records: readonly RecordInput[] = [{ key: 'k', value: new Uint8Array(60_000_000) }],
): Promise<Uint8Array> {
  return encodeRecordBatch(records, { codec: await compression.load('gzip'), timestamp: Date.now() });
}

describe('batches that take long to open', () => {
  it('do not keep other clients waiting', async () => {
    const topic = fresh('heavy');
    const partitions = Array.from({ length: 8 }, (_, index) => index);
    await createTopic(test.client, topic, partitions.length, { 'cleanup.policy': 'compact' });
    const plain = fresh('plain');
    await createTopic(test.client, plain);
    const records = await heavyBatch();
    const client = await test.connect();
    const order: string[] = [];
    const isDone = (what: string) => () => void order.push(what);
    const partitionData = partitions.map((index) => ({ index, records }));
    const produced = client.call(apis.produce, 9, {
      acks: -1,
      timeoutMs: 60_000,
      topicData: [{ name: topic, partitionData }],
    });
    produced.then(isDone('heavy'), () => {});
    await produceValues(test.client, plain, ['light']).then(isDone('light'));
    const { responses } = await produced;
    expect(responses[0]?.partitionResponses.map(({ errorCode }) => errorCode)).toEqual(partitions.map(() => 0));

    const asked = partitions.map((partitionIndex) => ({ partitionIndex, timestamp: 1 }));
    const found = client.call(apis.listOffsets, 7, { replicaId: -1, topics: [{ name: topic, partitions: asked }] });
    found.then(isDone('search'), () => {});
    await produceValues(test.client, plain, ['light']).then(isDone('light'));
    expect((await found).topics[0]?.partitions.map(({ offset }) => offset)).toEqual(partitions.map(() => 0));
    expect(order).toEqual(['light', 'heavy', 'light', 'search']);
  });

  it('keep their place: an idempotent producer has five requests under way, light and heavy ones', async () => {
    const topic = fresh('in-order');
    await createTopic(test.client, topic);
    const { producerId } = await test.client.call(apis.initProducerId, 4, {
      transactionalId: null,
      transactionTimeoutMs: 1,
    });
    const gzip = await compression.load('gzip');
    const client = await test.connect();
    const sizes = [2_000_000, 1, 100_000, 1, 30_000_000, 1, 5000, 1, 1, 300_000];
    const responses = sizes.map((size, baseSequence) => {
      const options = { producerId, producerEpoch: 0, baseSequence, timestamp: 1, ...(size > 1 && { codec: gzip }) };
      return produceBytes(client, { topic }, encodeRecordBatch([{ value: new Uint8Array(size) }], options));
    });
    const offsets = (await Promise.all(responses)).map(({ errorCode, baseOffset }) => [
      errorName(errorCode),
      baseOffset,
    ]);
    expect(offsets).toEqual(sizes.map((_, index) => ['NONE', index]));
  });

  it('are refused beyond the bound', async () => {
    const topic = fresh('bomb');
    await createTopic(test.client, topic);
    const bomb = await heavyBatch([{ value: new Uint8Array(135_000_000) }]);
    expect(errorName((await produceBytes(test.client, { topic }, bomb)).errorCode)).toBe('MESSAGE_TOO_LARGE');
  });
});
