import { createCompression, encodeRecordBatch } from '@streambus/kafka';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { findDeliveredRecords } from './delivered-records.ts';

it("searches past a producer's batch that decompresses to more than a client accepts by default", async () => {
  const compression = createCompression();
  async function* batches() {
    const options = { producerId: 1, producerEpoch: 0, baseSequence: 0, codec: await compression.load('zstd') };
    yield encodeRecordBatch([{ value: new Uint8Array(65 * 1024 * 1024) }], options);
  }
  expect(await findDeliveredRecords(batches(), new Set(), { clock: createManualClock(), compression })).toEqual([]);
});
