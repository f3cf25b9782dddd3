import { batchesIn, createCompression, decodeRecords, encodeRecordBatch } from '@streambus/kafka';
import type { Partition } from '@streambus/replication';
import { expect, it } from 'vitest';
import { findAbortedRecords, findDeliveredRecords } from '../src/index.ts';
import { batchOf, createWorld } from './world.ts';

async function* batchesOf(partition: Partition): AsyncGenerator<Uint8Array> {
  yield* batchesIn((await partition.read({ fromOffset: 0, maxBytes: 1_000_000, minOneBatch: true })).chunks);
}

it('tells a restore the transaction of each queued record, and where its records were delivered', async () => {
  const world = await createWorld(1);
  const { clock, jobs, queue } = world;
  await clock.advance(100);
  const timestamp = clock.wallTimeMs();
  const producer = { producerId: 9, producerEpoch: 0 };
  const record = { value: 'job', headers: [{ key: 'streambus.delay-ms', value: '2000' }] };
  const batch = encodeRecordBatch([record], { ...producer, timestamp, baseSequence: 0, isTransactional: true });
  const guard = jobs.verifyTransaction(9, 0, 0);
  await clock.until(world.produce(batch, guard && { guard }));
  jobs.endTransaction({ ...producer, coordinatorEpoch: 0, committed: true }, { transactionVersion: 0 });
  await clock.until(
    world.produce(batchOf([{ value: 'plain', headers: { 'streambus.delay-ms': '1000' } }], timestamp, 0)),
  );
  await clock.advance(5000);

  async function* queued() {
    for await (const stored of batchesOf(queue)) yield* decodeRecords(stored);
  }
  const origins: unknown[] = [];
  await clock.until(findAbortedRecords(queued(), (_source, offset, origin) => origins.push([offset, origin]) < 0));
  expect(origins).toEqual([
    [0, 9],
    [2, 'plain'],
  ]);

  const delivered = findDeliveredRecords(batchesOf(jobs), new Set([0]), { clock, compression: createCompression() });
  expect(await clock.until(delivered)).toEqual([4]);
  expect((await clock.until(world.read())).at(-1)).toMatchObject({ offset: 4, value: 'job' });
  await clock.until(world.close());
});
