import {
  apis,
  batchHeaderBytes,
  batchPlaces,
  type CompressionType,
  computeBatchCrc,
  createCompression,
  decodeRecords,
  encodeRecordBatch,
  validateBatch,
} from '@streambus/kafka';
import { createTopic, errorName, fetchFrom, fresh, given, produceBytes, useBroker } from '@streambus-testing/broker';
import { describe, expect, it } from 'vitest';

const test = useBroker();
const compression = createCompression();
const codecs: readonly CompressionType[] = ['gzip', 'snappy', 'lz4', 'zstd'];

/** Changes a batch in place, or makes another one. */
type Change = (batch: Buffer) => Buffer;

/** Two records as one batch, changed as a careless or broken client would, under a checksum that is right. */
async function changedBatch(type: CompressionType, change: Change): Promise<Buffer> {
  const records = [{ value: 'one '.repeat(20) }, { value: 'two '.repeat(20) }];
  const codec = await compression.load(type);
  const batch = Buffer.from(encodeRecordBatch(records, { timestamp: Date.now(), ...(type !== 'none' && { codec }) }));
  const changed = change(batch);
  changed.writeUInt32BE(computeBatchCrc(changed), batchPlaces.crc);
  return changed;
}

function countAs(batch: Buffer, count: number): Buffer {
  batch.writeInt32BE(count, batchPlaces.recordCount);
  batch.writeInt32BE(count - 1, batchPlaces.lastOffsetDelta);
  return batch;
}

function maxTimestampAs(batch: Buffer, timestamp: bigint): Buffer {
  batch.writeBigInt64BE(timestamp, batchPlaces.maxTimestamp);
  return batch;
}

function cutShort(batch: Buffer): Buffer {
  const cut = Buffer.from(batch.subarray(0, -10));
  cut.writeInt32BE(cut.length - 12, batchPlaces.length);
  return cut;
}

describe.each(codecs)('a batch compressed by %s', (type) => {
  // The errors are those that Apache Kafka 4.4 returns.
  it.each<[string, string, Change]>([
    ['cannot be decompressed', 'UNKNOWN_SERVER_ERROR', (batch) => batch.fill(0x5a, batchHeaderBytes)],
    ['is cut short', 'UNKNOWN_SERVER_ERROR', cutShort],
    ['has fewer records than it says', 'INVALID_RECORD', (batch) => countAs(batch, 3)],
    ['has more records than it says', 'INVALID_RECORD', (batch) => countAs(batch, 1)],
  ])('that %s is not stored', async (_, error, change) => {
    const topic = fresh('broken');
    await createTopic(test.client, topic);
    const response = await produceBytes(test.client, { topic }, await changedBatch(type, change));
    expect([errorName(response.errorCode), response.baseOffset]).toEqual([error, -1]);
    expect(await fetchFrom(test.client, { topic, offset: 0 })).toMatchObject({ errorCode: 0, highWatermark: 0 });
  });
});

describe('the latest timestamp of a batch', () => {
  it.each<CompressionType>(['none', ...codecs])(
    'is that of its records, whatever the client says (%s)',
    async (type) => {
      const topic = fresh('times');
      await createTopic(test.client, topic);
      const before = Date.now();
      for (const said of [-1n, 0n, -5n, BigInt(before) * 2n]) {
        const batch = await changedBatch(type, (bytes) => maxTimestampAs(bytes, said));
        expect(await produceBytes(test.client, { topic }, batch)).toMatchObject({ errorCode: 0 });
      }
      const find = async (timestamp: number): Promise<unknown> => {
        const topics = [{ name: topic, partitions: [{ partitionIndex: 0, timestamp }] }];
        return given((await test.client.call(apis.listOffsets, 7, { replicaId: -1, topics })).topics[0]).partitions[0];
      };
      expect(await find(before)).toMatchObject({ errorCode: 0, offset: 0 });
      expect(await find(Date.now() + 1)).toMatchObject({ errorCode: 0, offset: -1 });
      expect(await find(-3)).toMatchObject({ errorCode: 0, timestamp: expect.toSatisfy((time) => time >= before) });
    },
  );

  it('of any record too far ahead refuses the batch, and the response names that record', async () => {
    const topic = fresh('ahead');
    await createTopic(test.client, topic);
    const timestamps = [Date.now(), Date.now() + 7_200_000, Date.now()];
    const batch = encodeRecordBatch(timestamps.map((timestamp) => ({ value: 'v', timestamp })));
    const response = await produceBytes(test.client, { topic }, batch);
    expect(errorName(response.errorCode)).toBe('INVALID_TIMESTAMP');
    expect(response.recordErrors).toMatchObject([{ batchIndex: 1 }]);
  });
});

describe('timestamps in nanoseconds', () => {
  const nanoseconds = (batch: Buffer): Buffer => {
    batch.writeBigInt64BE(1_700_000_000_000_000_000n, batchPlaces.baseTimestamp);
    return maxTimestampAs(batch, 1_700_000_000_000_000_000n);
  };

  it.each<CompressionType>(['none', ...codecs])(
    'are replaced where the broker stamps its own time (%s)',
    async (type) => {
      const topic = fresh('stamped');
      await createTopic(test.client, topic, 1, { 'message.timestamp.type': 'LogAppendTime' });
      const batch = await changedBatch(type, nanoseconds);
      const { errorCode, logAppendTimeMs } = await produceBytes(test.client, { topic }, batch);
      expect(errorName(errorCode)).toBe('NONE');
      const { records } = await fetchFrom(test.client, { topic, offset: 0 });
      // Followers hold a batch against this.
      expect(validateBatch(given(records), 0, { maxBatchBytes: 1000 })).toBe(given(records).length);
      const codec = await compression.load(type);
      const read = Array.from(decodeRecords(given(records), 0, { codec }), ({ timestamp }) => timestamp);
      expect(read).toEqual([logAppendTimeMs, logAppendTimeMs]);
    },
  );

  it.each<CompressionType>(['none', ...codecs])('are refused where records keep their own (%s)', async (type) => {
    const topic = fresh('kept');
    await createTopic(test.client, topic, 1, { 'message.timestamp.after.max.ms': '9223372036854775807' });
    const response = await produceBytes(test.client, { topic }, await changedBatch(type, nanoseconds));
    expect(errorName(response.errorCode)).toBe('INVALID_TIMESTAMP');
    expect(response.recordErrors.map(({ batchIndex }) => batchIndex)).toEqual([0, 1]);
  });
});
