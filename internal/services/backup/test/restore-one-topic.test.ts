import { encodeRecordBatch, encodeTransactionMarker, offsetsTopicName, stampBatch } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { metadataOf } from './simulated-metadata.ts';
import { batchesOf, startMs, WrittenBackup } from './written-backup.ts';

const offsetsId = '00000000-0000-4000-8000-000000000002';
const producer = { producerId: 1, producerEpoch: 0 };

/** The key of the offset that the group `g` commits for partition 0 of a topic. */
const offsetKey = (topic: string): Buffer =>
  Buffer.from([0, 1, 0, 1, ...Buffer.from('g'), 0, topic.length, ...Buffer.from(topic), 0, 0, 0, 0]);

/** A pipeline that reads `input` commits at 1000 and 9000. One broker has saved only until 5000. */
async function backupWithPipeline(input: string, { lacksOffsets = false } = {}): Promise<WrittenBackup> {
  const backup = new WrittenBackup();
  const topics = [...metadataOf().topics.values()].flatMap((topic) => [
    { ...topic, name: offsetsTopicName, topicId: offsetsId, partitions: topic.partitions.slice(0, 1) },
    topic,
  ]);
  const batches = [1000, 9000].flatMap((atMs) => [
    encodeRecordBatch([{ key: offsetKey(input), value: null }], { ...producer, isTransactional: true }),
    encodeTransactionMarker({ ...producer, coordinatorEpoch: 0, committed: true }, startMs + atMs),
  ]);
  for (const [offset, batch] of batches.entries()) stampBatch(batch, 0, offset, 0);
  await backup.metadata(0, 5, { topics });
  const offsets = { batches, ...(lacksOffsets && { endOffset: 6 }) };
  await backup.recent(9500, { 0: { batches: batchesOf('a') }, 1: {}, [`${offsetsId}/0`]: offsets });
  await backup.recent(5000, { 2: {} }, { brokerId: 2 });
  return backup;
}

it('the transactions of a pipeline on other topics are no loss for the restore of one topic', async () => {
  const backup = await backupWithPipeline('orders');
  expect((await backup.restore()).problems).toContainEqual(expect.stringContaining('__consumer_offsets-0: aborted 1'));
  expect(await backup.restore({ topic: 't' })).toMatchObject({ problems: [], logs: [{ committed: 'a' }, {}, {}] });
});

it('a commit of its own offsets after the printed time is no loss either, but one in doubt is', async () => {
  const { problems } = await (await backupWithPipeline('t')).restore({ topic: 't' });
  expect(problems).toEqual([expect.stringContaining('__consumer_offsets-0: a transaction may not be atomic')]);
});

it('missing offsets of groups are a loss for every topic', async () => {
  const { problems } = await (await backupWithPipeline('orders', { lacksOffsets: true })).restore({ topic: 't' });
  expect(problems).toEqual(['__consumer_offsets-0 lacks the offsets 4 to 5']);
});
