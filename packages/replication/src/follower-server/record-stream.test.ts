import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { RecordStream } from './record-stream.ts';

it('tells the follower again which partitions have left, if the message that said so was dropped', async () => {
  const clock = createManualClock();
  const ended: (readonly number[])[] = [];
  const stream = new RecordStream({
    brokerId: 2,
    clock,
    tellsHighWatermarkAtOnce: false,
    maxStreamedBytes: 1000,
    find: () => 'UNKNOWN_TOPIC_ID',
    send: (message) => ended.push(message.ended) > 1,
  });
  const position = { partition: 0, leaderEpoch: 1, fetchOffset: 0, lastFetchedEpoch: -1, logStartOffset: 0 };
  const started = [{ handle: 7, topicId: '00000000-0000-4000-8000-000000000001', ...position }];
  stream.receive({ stream: 1, brokerEpoch: 1, completedBytes: 0, started, progress: [], stopped: [] });
  await clock.settle();
  expect(ended).toEqual([[7], [7]]);
});
