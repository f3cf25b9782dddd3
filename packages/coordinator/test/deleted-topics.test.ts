import type { GroupCoordinator, GroupTopics } from '@streambus/coordinator';
import type { createMemoryOffsetsLog } from '@streambus/coordinator/testing';
import { expect, it } from 'vitest';
import { commitErrorOf, commitRequest, committedOffset, createDriverFixture } from './driver-fixture.ts';
import { TestTopics } from './managed-fixture.ts';

/** The metadata of a broker, which learns of changes at {@link refresh}. */
class LateTopics extends TestTopics implements GroupTopics {
  #changes: (() => void)[] = [];

  later(change: () => void): void {
    this.#changes.push(change);
  }

  refresh(): Promise<void> {
    for (const change of this.#changes.splice(0)) change();
    return Promise.resolve();
  }
}

function commit(coordinator: GroupCoordinator, offset: number, topicId?: string): Promise<string | undefined> {
  const partitions = [{ partitionIndex: 0, offset, leaderEpoch: -1, metadata: null }];
  return coordinator
    .commitOffsets(commitRequest(offset, { topics: [{ name: 'topic', topicId, partitions }] }))
    .then(commitErrorOf);
}

/** A topic, and a group that has read 5 records of it. */
async function readTopic(withId = true) {
  const topics = new LateTopics();
  const topicId = topics.set('topic', 1);
  const first = createDriverFixture({}, { topics });
  await first.until(first.coordinator.load(0));
  expect(await first.until(commit(first.coordinator, 5, withId ? topicId : undefined))).toBe('NONE');
  return { ...first, topics };
}

/** The coordinator after a failover, and what it finds. */
async function successor(log: ReturnType<typeof createMemoryOffsetsLog>, topics: GroupTopics) {
  const next = createDriverFixture({}, { log: log.copy(), topics });
  await next.until(next.coordinator.load(0));
  return { ...next, found: committedOffset(next.coordinator) };
}

it('the offsets of a deleted topic do not count for a topic with its name', async () => {
  const { coordinator, topics, until } = await readTopic();
  topics.delete('topic');
  expect(committedOffset(coordinator)).toBe(-1);
  const topicId = topics.set('topic', 1);
  expect(committedOffset(coordinator)).toBe(-1);
  expect(coordinator.fetchOffsets({ groupId: 'group', topics: null }).topics).toEqual([]);
  expect([...coordinator.committedOffsets()]).toEqual([]);
  expect(await until(commit(coordinator, 2, topicId))).toBe('NONE');
  expect(committedOffset(coordinator)).toBe(2);
});

it.each([
  ['deleted', (topics: TestTopics) => topics.delete('topic')],
  [
    'deleted and created again',
    (topics: TestTopics) => {
      topics.delete('topic');
      topics.set('topic', 1);
    },
  ],
])('a coordinator forgets the offsets of a topic that was %s while none was running', async (_, change) => {
  const { log, topics } = await readTopic();
  change(topics);
  const { found, coordinator, log: newLog, clock } = await successor(log, topics);
  expect(found).toBe(-1);
  // The log forgets them too, for coordinators of earlier versions.
  await clock.advance(1);
  expect(newLog.batches(0).at(-1)?.records).toMatchObject([{ value: null }]);
  expect(coordinator.statistics().committedOffsets).toBe(0);
});

it('a coordinator that does not know a new topic yet keeps its offsets', async () => {
  const { log, topics } = await readTopic();
  const behind = new LateTopics();
  behind.later(() => behind.set('topic', 1));
  expect(behind.byId(topics.byName('topic')?.topicId ?? '')).toBeUndefined();
  expect((await successor(log, behind)).found).toBe(5);
});

it('offsets without a topic id, as earlier versions wrote them, end with the topic', async () => {
  const { log, topics } = await readTopic(false);
  const next = await successor(log, topics);
  expect(next.found).toBe(5);
  topics.delete('topic');
  topics.set('topic', 1);
  expect(committedOffset(next.coordinator)).toBe(-1);
  topics.delete('topic');
  expect((await successor(log, topics)).found).toBe(-1);
});

it('offsets of an open transaction for a deleted topic block no request', async () => {
  const { coordinator, topics, until } = await readTopic();
  const partitions = [{ partitionIndex: 0, offset: 9, leaderEpoch: -1, metadata: null }];
  const request = commitRequest(9, {
    topics: [{ name: 'topic', topicId: topics.byName('topic')?.topicId, partitions }],
  });
  const transaction = { producerId: 7, producerEpoch: 0 };
  await until(coordinator.commitTransactionOffsets({ ...request, apiVersion: 5, transaction }));
  const fetch = () =>
    coordinator.fetchOffsets({
      groupId: 'group',
      requireStable: true,
      topics: [{ name: 'topic', partitionIndexes: [0] }],
    }).topics[0]?.partitions[0];
  expect(fetch()).toMatchObject({ error: 'UNSTABLE_OFFSET_COMMIT' });
  topics.delete('topic');
  topics.set('topic', 1);
  expect(fetch()).toMatchObject({ error: 'NONE', offset: -1 });
  await until(coordinator.endTransaction(0, { ...transaction, coordinatorEpoch: 0, committed: true }));
  expect(fetch()).toMatchObject({ error: 'NONE', offset: -1 });
});
