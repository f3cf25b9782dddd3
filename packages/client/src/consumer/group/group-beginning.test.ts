import { createRecordingLogger } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import type { ClusterLink } from '../../cluster/cluster-link.ts';
import { edges } from '../fetch/core/partition-fetch.ts';
import { GroupBeginning } from './group-beginning.ts';

const member = { memberId: 'a', generation: 1 };
const position = { offset: 7, leaderEpoch: -1 };
const committed = new Map([[1, position]]);

/** @param lookups - the committed positions that each OffsetFetch finds; the last entry repeats */
function start(...lookups: (typeof committed)[]) {
  const call = async () => {
    const found = (lookups.length > 1 ? lookups.shift() : lookups[0]) ?? [];
    const partitions = Array.from(found, ([partitionIndex, { offset, leaderEpoch }]) => ({
      partitionIndex,
      committedOffset: offset,
      committedLeaderEpoch: leaderEpoch,
      errorCode: 0,
    }));
    return { groups: [{ groupId: 'g', errorCode: 0, topics: [{ name: 'orders', partitions }] }] };
  };
  const topic = { id: 'first', partitions: [{ index: 0 }, { index: 1 }] };
  const clock = { monotonicMs: () => 0, setTimer: (_: number, fire: () => void) => queueMicrotask(fire) };
  const logger = createRecordingLogger();
  const link = {
    call,
    topic: async () => topic,
    view: { topic: () => topic },
    ports: { clock, logger },
  } as unknown as ClusterLink;
  return { topic, logger, beginning: new GroupBeginning(link, 'orders', { group: 'g', from: 'end' }) };
}

it('starts at the ends that another member commits between two lookups', async () => {
  expect(await start(new Map(), committed).beginning.find(member, [1])).toEqual(committed);
});

it('reads a partition without an offset from its beginning if the group has others, and warns once', async () => {
  const { logger, beginning } = start(committed);
  await beginning.find(member, [0, 1]);
  expect((await beginning.find(member, [0, 1]))?.get(0)).toEqual({ timestamp: edges.beginning });
  expect(logger.lines).toMatchObject([{ level: 'warn', message: expect.stringContaining('from their beginning: 0') }]);
});

it('reads a recreated topic from its beginning after it has resumed in the old one', async () => {
  const { topic, beginning } = start(committed, new Map());
  await beginning.find(member, [1]);
  topic.id = 'second';
  expect(await beginning.find(member, [1])).toEqual(new Map([[1, { timestamp: edges.beginning }]]));
});
