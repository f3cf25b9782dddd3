import { nodeClock } from '@streambus/runtime/node';
import * as fc from 'fast-check';
import { afterAll, describe, expect, it } from 'vitest';
import { createCompression } from '../compression/compression.ts';
import { compressionTypes } from '../compression/compression-type.ts';
import { KafkaError } from '../errors/kafka-error.ts';
import { batchCompression } from '../records/batch-header.ts';
import { encodeRecordBatch, type RecordInput } from '../records/encode-batch.ts';
import { recordSection } from '../records/records.ts';
import { createRecordProcessor, createThreadedRecordProcessor } from './record-processor.ts';

const compression = createCompression();
const threaded = createThreadedRecordProcessor({ clock: nodeClock }, { threads: 2 });
const atOnce = createRecordProcessor(compression);
afterAll(() => threaded.close());

async function outcome(run: () => unknown): Promise<unknown> {
  try {
    const result = await run();
    return result instanceof Uint8Array ? Buffer.from(result).toString('latin1') : result;
  } catch (thrown) {
    if (!(thrown instanceof KafkaError)) throw thrown;
    return thrown.code;
  }
}

describe.each(compressionTypes)('records compressed by %s', (type) => {
  const records: readonly RecordInput[] = Array.from({ length: 3000 }, (_, index) => ({
    key: index % 7 === 0 ? null : `key-${index}`,
    value: `value ${(index * 7919) % 1000}`,
    timestamp: 1000 + ((index * 31) % 997),
  }));

  it('are found the same in a thread as at once, whatever their number and whatever is broken', async () => {
    const codec = await compression.load(type);
    const property = fc.property(
      fc.integer({ min: 1, max: records.length }),
      fc.array(fc.record({ place: fc.nat(), byte: fc.nat({ max: 255 }) }), { maxLength: 1 }),
      async (count, changes) => {
        const batch = encodeRecordBatch(records.slice(0, count), { codec });
        for (const { place, byte } of changes) batch[61 + (place % (batch.length - 61))] = byte;
        const limits = { requireKeys: true, maxTimestamp: 1500 };
        const [mine, theirs] = [threaded, atOnce].map((processor) =>
          Promise.all([
            outcome(() => processor.inspect(batch, limits)),
            outcome(() => processor.findTimestamp(batch, { timestamp: 1900, fromOffset: 5 })),
            outcome(() => processor.decompress(batch)),
            outcome(async () => (await processor.recompress(batch, { type: 'gzip', level: 1 }, limits)).batch),
          ]),
        );
        expect(await mine).toEqual(await theirs);
      },
    );
    await fc.assert(property, { numRuns: 8 });
  });

  it('are compressed in a thread as they are at once', async () => {
    const codec = await compression.load(type);
    const section = recordSection(encodeRecordBatch(records));
    const compressed = await threaded.compress(type, section);
    expect(Buffer.compare(codec.decompress(compressed, section.length), section)).toBe(0);
  });
});

describe('threads', () => {
  it('recompress batches of any size and format, with no codec on the event loop', async () => {
    const refuse = (): never => expect.unreachable('a codec is used on the event loop');
    const own = createThreadedRecordProcessor(
      { clock: nodeClock, compression: { load: refuse, loaded: refuse } },
      { threads: 1 },
    );
    try {
      for (const from of compressionTypes) {
        for (const bytes of [1, 100_000]) {
          const batch = encodeRecordBatch([{ value: new Uint8Array(bytes) }], { codec: await compression.load(from) });
          for (const type of compressionTypes) {
            if (type === from) continue;
            const { batch: stored = new Uint8Array() } = await own.recompress(batch, { type });
            expect(batchCompression(stored)).toBe(type);
          }
        }
      }
    } finally {
      await own.close();
    }
  });

  it('open large batches one at a time, and let small ones pass', async () => {
    const codec = await compression.load('zstd');
    const large = encodeRecordBatch([{ value: new Uint8Array(40_000_000) }], { codec });
    const small = encodeRecordBatch(
      Array.from({ length: 2000 }, (_, index) => ({ value: `${index * 7919} ${index}` })),
      { codec, timestamp: 5 },
    );
    const ended: string[] = [];
    const inspect = async (name: string, batch: Uint8Array): Promise<void> => {
      expect(await threaded.inspect(batch)).toMatchObject({ rejected: [] });
      ended.push(name);
    };
    await Promise.all([
      ...Array.from({ length: 4 }, () => inspect('large', large)),
      ...Array.from({ length: 4 }, () => inspect('small', small)),
    ]);
    expect(ended.slice(0, 5)).toContain('small');
    expect(ended.at(-1)).toBe('large');
  });

  it('open no large batch while the last one is in use, but compress for its user', async () => {
    const large = encodeRecordBatch([{ value: new Uint8Array(17_000_000) }], { codec: await compression.load('zstd') });
    const released = Promise.withResolvers<void>();
    const section = await threaded.decompress(large, released.promise);
    const ended: string[] = [];
    const next = Promise.resolve(threaded.inspect(large)).then(() => ended.push('next'));
    // Large tasks run in order, so the next batch would end before the second of these.
    for (let round = 0; round < 2; round++) await threaded.compress('zstd', section);
    ended.push('released');
    released.resolve();
    await next;
    expect(ended).toEqual(['released', 'next']);
  });

  it('refuse what grows beyond the bound', async () => {
    const codec = await compression.load('gzip');
    const bomb = encodeRecordBatch([{ value: new Uint8Array(130 * 1024 * 1024) }], { codec });
    expect(await outcome(() => threaded.inspect(bomb))).toBe('KAFKA_BATCH_TOO_LARGE');
  });

  it('take no more than they may hold, and all that was taken gets a result', async () => {
    await using stack = new AsyncDisposableStack();
    const narrow = createThreadedRecordProcessor({ clock: nodeClock }, { threads: 1, maxQueuedBytes: 100_000 });
    stack.defer(() => narrow.close());
    const codec = await compression.load('lz4');
    const noise = await fc.sample(fc.uint8Array({ minLength: 30_000, maxLength: 30_000 }), { numRuns: 1, seed: 1 });
    const batch = encodeRecordBatch(
      noise.map((value) => ({ value })),
      { codec },
    );
    const outcomes = await Promise.all(Array.from({ length: 6 }, () => outcome(() => narrow.inspect(batch))));
    expect(outcomes).toContain('KAFKA_OVERLOADED');
    expect(await outcome(() => narrow.inspect(batch))).toEqual({ maxTimestamp: -1, rejected: [] });
  });
});
