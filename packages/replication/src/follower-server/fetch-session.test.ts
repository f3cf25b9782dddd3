import { expect, it } from 'vitest';
import { FetchSession, type ResponseBuilder, type ServedPartition } from './fetch-session.ts';

const request = { topics: [], forgottenTopicsData: [] };
const topicId = '00000000-0000-4000-8000-000000000001';

/** The high watermarks that a response has. */
function told({ responses }: ResponseBuilder): readonly unknown[] {
  return responses.flatMap(({ partitions }) => partitions.map(({ highWatermark }) => highWatermark));
}

it('tells a high watermark that rises while records are read from the disk', async () => {
  const disk = Promise.withResolvers<void>();
  const rises: (() => void)[] = [];
  const leader = {
    highWatermark: 0,
    logStartOffset: 0,
    logEndOffset: 1,
    isInSync: () => true,
    onLogEnd: () => () => {},
    onHighWatermark: (listener: () => void) => {
      rises.push(listener);
      return () => {};
    },
    fetch: async () => {
      const response = {
        kind: 'records',
        chunks: [new Uint8Array(1)],
        sizeBytes: 1,
        highWatermark: 0,
        logStartOffset: 0,
      };
      await disk.promise;
      return response;
    },
  };
  const session = new FetchSession(1, { brokerId: 2, brokerEpoch: 1 }, () => leader as never as ServedPartition, false);
  const asked = { partition: 0, fetchOffset: 0, partitionMaxBytes: 1000 };
  session.update({ ...request, topics: [{ topicId, topic: 'orders', partitions: [asked] }] } as never);

  const reading = session.collect(1000);
  leader.highWatermark = 1;
  for (const rise of rises) rise();
  disk.resolve();
  const first = await reading;
  session.addEnds(first);
  expect(told(first)).toEqual([0]);

  session.advance(1, 0);
  const second = await session.collect(1000);
  session.addEnds(second);
  expect(told(second)).toEqual([1]);
});

it('tells no high watermark before it is known whether the logs agree', async () => {
  const disk = Promise.withResolvers<void>();
  const ends = { highWatermark: 9, logStartOffset: 0 };
  const partition = (isInSync: boolean, fetch: () => unknown) => {
    const listens = { onLogEnd: () => () => {}, onHighWatermark: () => () => {} };
    return { ...ends, ...listens, logEndOffset: 9, isInSync: () => isInSync, fetch };
  };
  const partitions = [
    partition(true, () => ({ kind: 'records', chunks: [new Uint8Array(1)], sizeBytes: 1, ...ends })),
    partition(false, async () => {
      await disk.promise;
      return { kind: 'diverging', epoch: 0, endOffset: 5, ...ends };
    }),
  ];
  const session = new FetchSession(
    1,
    { brokerId: 2, brokerEpoch: 1 },
    (_id, _topic, index) => partitions[index] as never as ServedPartition,
    false,
  );
  const asked = [0, 1].map((index) => ({ partition: index, fetchOffset: 8, partitionMaxBytes: 1000 }));
  session.update({ ...request, topics: [{ topicId, topic: 'orders', partitions: asked }] } as never);
  const first = await session.collect(1000);
  session.addEnds(first);
  expect(first.responses[0]?.partitions.map(({ partitionIndex }) => partitionIndex)).toEqual([0]);

  disk.resolve();
  session.advance(1, 0);
  const second = await session.collect(1000);
  session.addEnds(second);
  const diverging = second.responses[0]?.partitions.find(({ partitionIndex }) => partitionIndex === 1);
  expect(diverging?.divergingEpoch).toEqual({ epoch: 0, endOffset: 5 });
});
