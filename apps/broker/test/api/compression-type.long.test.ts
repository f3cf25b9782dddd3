import {
  batchCompression,
  type CompressionType,
  compressionTypes,
  createCompression,
  decodeRecords,
  encodeRecordBatch,
  type RecordInput,
  validateBatch,
} from '@streambus/kafka';
import { createTopic, errorName, fetchFrom, fresh, given, produceBytes, useBroker } from '@streambus-testing/broker';
import { describe, expect, it } from 'vitest';

const test = useBroker({}, { noTailCache: true });
const compression = createCompression();

async function batchOf(type: CompressionType, records: readonly RecordInput[]): Promise<Uint8Array> {
  const codec = await compression.load(type);
  return encodeRecordBatch(records, { timestamp: 1000, ...(type !== 'none' && { codec }) });
}

/** What is stored at an offset: its compression, and its records. */
async function stored(topic: string, offset = 0): Promise<[CompressionType | undefined, string[]]> {
  const { records } = await fetchFrom(test.client, { topic, offset });
  const bytes = given(records);
  const end = validateBatch(bytes, 0, { maxBatchBytes: bytes.length });
  const type = given(batchCompression(bytes));
  const codec = await compression.load(type);
  const values = Array.from(decodeRecords(bytes.subarray(0, end), 0, { codec }), ({ key, value, headers }) =>
    [key, value, ...headers.map((header) => header.value)].map((part) => Buffer.from(part ?? []).toString()).join(),
  );
  return [type, values];
}

describe.each(compressionTypes)('compression.type for %s', (wanted) => {
  // The large one goes through a thread.
  it.each([2, 5000])('compresses whatever comes, with %i records', async (count) => {
    const topic = fresh('compressed');
    await createTopic(test.client, topic, 1, { 'compression.type': wanted === 'none' ? 'uncompressed' : wanted });
    const records = Array.from({ length: count }, (_, index) => ({
      key: `key ${index}`,
      value: `value ${index}`,
      headers: [{ key: 'h', value: String(index) }],
    }));
    for (const [round, type] of compressionTypes.entries()) {
      const { errorCode, baseOffset } = await produceBytes(test.client, { topic }, await batchOf(type, records));
      expect([errorName(errorCode), baseOffset]).toEqual(['NONE', round * count]);
      const expected = records.map(({ key, value }, index) => `${key},${value},${index}`);
      expect(await stored(topic, round * count)).toEqual([wanted, expected]);
    }
  });
});

describe('recompressed batches', () => {
  it.each([
    ['zstd', 'compression.zstd.level', '22', '1'],
    ['gzip', 'compression.gzip.level', '9', '1'],
  ])('%s takes the level of %s', async (type, key, best, fastest) => {
    const words = ['order', 'customer', 'was', 'delivered', 'cancelled', 'and', 'paid', 'returned', 'shipment', 'late'];
    const records = Array.from({ length: 5000 }, (_, index) => ({
      value: Array.from({ length: 10 }, (__, place) => words[((index + 7) ** (place + 1) % 9973) % 10]).join(' '),
    }));
    const sizes: number[] = [];
    for (const level of [best, fastest]) {
      const topic = fresh('level');
      await createTopic(test.client, topic, 1, { 'compression.type': type, [key]: level });
      const { errorCode } = await produceBytes(test.client, { topic }, await batchOf('none', records));
      expect(errorName(errorCode)).toBe('NONE');
      sizes.push(given((await fetchFrom(test.client, { topic, offset: 0 })).records).length);
    }
    expect(sizes[0]).toBeLessThan(given(sizes[1]) * 0.95);
  });

  it('are held against max.message.bytes as they come and as they are stored', async () => {
    const topic = fresh('grown');
    await createTopic(test.client, topic, 1, { 'compression.type': 'uncompressed', 'max.message.bytes': '300' });
    const send = async (bytes: number): Promise<[string, number]> => {
      const batch = await batchOf('gzip', [{ value: 'x'.repeat(bytes) }]);
      const { errorCode, logStartOffset } = await produceBytes(test.client, { topic }, batch);
      return [errorName(errorCode), logStartOffset ?? -1];
    };
    expect(await send(1000)).toEqual(['MESSAGE_TOO_LARGE', -1]);
    expect(await send(100)).toEqual(['NONE', 0]);
  });

  it('keep their place: an idempotent producer has five requests under way, light and heavy ones', async () => {
    const topic = fresh('ordered');
    await createTopic(test.client, topic, 1, { 'compression.type': 'gzip' });
    const sizes = [400_000, 10, 300_000, 10, 10];
    const responses = sizes.map(async (bytes, baseSequence) => {
      const options = { producerId: 77, producerEpoch: 0, baseSequence, timestamp: 1000 };
      return produceBytes(test.client, { topic }, encodeRecordBatch([{ value: 'x'.repeat(bytes) }], options));
    });
    const offsets = (await Promise.all(responses)).map(({ errorCode, baseOffset }) => [
      errorName(errorCode),
      baseOffset,
    ]);
    expect(offsets).toEqual(sizes.map((_, index) => ['NONE', index]));
  });

  it('with records above max.decompressed.message.bytes are refused, and plain ones are not', async () => {
    const topic = fresh('large-records');
    await createTopic(test.client, topic, 1, { 'max.decompressed.message.bytes': '100' });
    const send = async (type: CompressionType, ...sizes: number[]): Promise<string> => {
      const batch = await batchOf(
        type,
        sizes.map((size) => ({ value: 'x'.repeat(size) })),
      );
      return errorName((await produceBytes(test.client, { topic }, batch)).errorCode);
    };
    expect(await send('lz4', 93, 93)).toBe('NONE');
    expect(await send('lz4', 1, 94)).toBe('INVALID_RECORD');
    expect(await send('none', 500)).toBe('NONE');
  });
});
