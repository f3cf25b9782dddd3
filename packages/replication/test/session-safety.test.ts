import { getEventListeners } from 'node:events';
import { errorCodes, type FetchRequestInput } from '@streambus/kafka';
import { createFollowerServer, type FollowerServerOptions } from '@streambus/replication';
import { createManualClock } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { receivedRequest, receivedResponse } from './cluster/wire.ts';
import { ScriptedPartition, topicId } from './scripted-partition.ts';

const position = { currentLeaderEpoch: 5, lastFetchedEpoch: 3, logStartOffset: 1, partitionMaxBytes: 4_000_000 };
const waiting = { maxWaitMs: 500, minBytes: 1 };

function setUp(options: FollowerServerOptions = {}) {
  const clock = createManualClock({ monotonicMs: 1000 });
  const [first, second] = [new ScriptedPartition(), new ScriptedPartition()];
  const partitions = [first, second];
  const server = createFollowerServer(options, {
    clock,
    find: (_id, _topic, index) => partitions[index] ?? 'UNKNOWN_TOPIC_ID',
  });
  const controller = new AbortController();
  let nextEpoch = 0;
  /**
   * @param offsets - the fetch offsets by partition
   * @returns for each partition the size of its records, its start and its high watermark
   */
  const ask = async (offsets: Record<number, number> = {}, changes: Partial<FetchRequestInput> = {}) => {
    const asked = Object.entries(offsets).map(([partition, fetchOffset]) => ({
      ...position,
      partition: Number(partition),
      fetchOffset,
    }));
    const request = receivedRequest({
      replicaState: { replicaId: 2, replicaEpoch: 12 },
      maxWaitMs: 500,
      minBytes: 0,
      sessionId: 1,
      sessionEpoch: changes.sessionEpoch ?? nextEpoch++,
      topics: [{ topicId, partitions: asked }],
      ...changes,
    });
    const { errorCode, responses } = receivedResponse(await server.answer(2, request, controller.signal));
    if (errorCode !== 0) return [`error ${errorCode}`];
    return responses
      .flatMap((topic) => topic.partitions)
      .map(({ partitionIndex: index, divergingEpoch, ...one }) => {
        if (one.errorCode !== 0) return `${index}: error ${one.errorCode}`;
        if (divergingEpoch.epoch >= 0)
          return `${index}: epoch ${divergingEpoch.epoch} ends at ${divergingEpoch.endOffset}`;
        return `${index}: ${one.records?.length} bytes, ${one.logStartOffset}..${one.highWatermark}`;
      });
  };
  const now = <T>(promise: Promise<T>) => clock.until(promise, { limitMs: 0 });
  const askNow = (...args: Parameters<typeof ask>) => now(ask(...args));
  return { clock, first, second, partitions, server, controller, ask, now, askNow };
}

describe('a fetch session', () => {
  it('passes the position and the epochs of the follower on, and shares the size limit', async () => {
    const { first, second, askNow, server } = setUp({ maxResponseBytes: 250 });
    first.logEndOffset = second.logEndOffset = 4;
    expect(await askNow({ 0: 2, 1: 3, 7: 0 })).toEqual([
      '0: 200 bytes, 0..0',
      '1: 0 bytes, 0..0',
      `7: error ${errorCodes.UNKNOWN_TOPIC_ID}`,
    ]);
    const reader = { kind: 'follower', brokerId: 2, brokerEpoch: 12, logStartOffset: 1 };
    expect(second.fetches).toEqual([
      { reader, currentLeaderEpoch: 5, fetchOffset: 3, lastFetchedEpoch: 3, maxBytes: 50, minOneBatch: false },
    ]);
    expect([await askNow(), await askNow()]).toEqual([['1: 100 bytes, 0..0'], []]);
    expect([server.sentBytes.get(2), server.sessionCount, first.fetches.length]).toEqual([300, 1, 1]);
  });

  it.each([true, false])(
    'serves one batch for each request with a tiny limit (in sync: %s)',
    async (isFollowerInSync) => {
      for (const maxBytes of [0, isFollowerInSync ? 100 : 400]) {
        const { partitions, askNow } = setUp();
        for (const partition of partitions) Object.assign(partition, { isFollowerInSync, logEndOffset: 1 });
        expect([await askNow({ 0: 0, 1: 0 }, { maxBytes }), await askNow({}, { maxBytes })]).toEqual([
          ['0: 100 bytes, 0..0'],
          ['1: 100 bytes, 0..0'],
        ]);
      }
    },
  );

  it.each([true, false])(
    'repeats exactly the last response for a repeated epoch (in sync: %s)',
    async (isFollowerInSync) => {
      const { first, second, askNow } = setUp();
      first.isFollowerInSync = isFollowerInSync;
      await askNow({ 0: 0, 1: 0 });
      first.change({ logEndOffset: 1 });
      for (const sessionEpoch of [1, 1]) expect(await askNow({}, { sessionEpoch })).toEqual(['0: 100 bytes, 0..0']);
      second.raise(1);
      for (const sessionEpoch of [2, 2]) expect(await askNow({}, { sessionEpoch })).toEqual(['1: 0 bytes, 0..1']);
      for (const sessionEpoch of [1, 4])
        expect(await askNow({}, { sessionEpoch })).toEqual([`error ${errorCodes.INVALID_FETCH_SESSION_EPOCH}`]);
      expect(await askNow({}, { sessionEpoch: 3 })).toEqual([]);
      expect(await askNow({ 1: 0 }, { sessionEpoch: 4 })).toEqual(['1: 0 bytes, 0..1']);
    },
  );

  it('sends no high watermark to a follower whose log diverges', async () => {
    const { first, askNow } = setUp();
    first.diverges = true;
    expect(await askNow({ 0: 3 })).toEqual(['0: epoch 2 ends at 1']);
    first.raise(3);
    expect(await askNow()).toEqual([]);
  });

  it.each([true, false])(
    'sends no high watermark of a later leader epoch while its partition waits for its turn (in sync: %s)',
    async (isFollowerInSync) => {
      const { first, second, askNow } = setUp();
      await askNow({ 0: 0, 1: 0 });
      first.isFollowerInSync = second.isFollowerInSync = isFollowerInSync;
      first.change({ logEndOffset: 1 });
      second.change({ leaderEpoch: -1 });
      second.raise(3);
      expect(await askNow({}, { maxBytes: 1 })).toEqual(['0: 100 bytes, 0..0']);
      expect(await askNow()).toEqual([`1: error ${errorCodes.FENCED_LEADER_EPOCH}`]);
    },
  );

  it('serves a partition that was opened again, and releases the previous one', async () => {
    const { first, partitions, askNow } = setUp();
    await askNow({ 0: 0 });
    first.change({ logEndOffset: 5 });
    partitions[0] = Object.assign(new ScriptedPartition(), { logEndOffset: 1 });
    expect([await askNow({ 0: 0 }), first.listeners.size]).toEqual([['0: 100 bytes, 0..0'], 0]);
  });

  it.each<[string, number, (bench: ReturnType<typeof setUp>) => unknown]>([
    ['the request is aborted', 2, ({ controller }) => controller.abort()],
    ['the next request arrives', 2, ({ ask }) => ask()],
    ['another session begins', 0, ({ ask }) => ask({}, { sessionEpoch: 0 })],
    ['the follower is forgotten', 0, ({ server }) => server.forget(2)],
    ['the server closes', 0, ({ server }) => server.close()],
  ])('stops waiting when %s', async (_, listenerCount, end) => {
    const bench = setUp();
    const { first, clock, ask, now, askNow } = bench;
    await askNow({ 0: 0 });
    const response = ask({}, waiting);
    await clock.settle();
    end(bench);
    expect([await now(response), first.listeners.size, clock.pendingTimers]).toEqual([[], listenerCount, 0]);
    expect(await askNow()).toEqual(listenerCount > 0 ? [] : [`error ${errorCodes.FETCH_SESSION_ID_NOT_FOUND}`]);
  });

  it('stops waiting for a high watermark that is wanted at once, also if it rises during a read', async () => {
    const { first, clock, ask, now, askNow } = setUp({ tellsHighWatermarkAtOnce: true });
    const disk = Promise.withResolvers<void>();
    Object.assign(first, { disk: disk.promise, logEndOffset: 2 });
    const read = ask({ 0: 0 });
    await clock.settle();
    first.raise(1);
    disk.resolve();
    expect([await now(read), await askNow({}, waiting)]).toEqual([['0: 200 bytes, 0..0'], ['0: 0 bytes, 0..1']]);
    const response = ask({}, waiting);
    await clock.settle();
    first.raise(2);
    expect(await now(response)).toEqual(['0: 0 bytes, 0..2']);
  });

  it('keeps a high watermark that rises during a read for the next response, and leaves no listener behind', async () => {
    const { first, clock, controller, ask, now } = setUp();
    const disk = Promise.withResolvers<void>();
    Object.assign(first, { disk: disk.promise, logEndOffset: 1 });
    const read = ask({ 0: 0 });
    await clock.settle();
    first.raise(1);
    disk.resolve();
    await now(read);
    expect([await clock.until(ask({}, waiting)), clock.monotonicMs()]).toEqual([['0: 0 bytes, 0..1'], 1500]);
    expect(getEventListeners(controller.signal, 'abort')).toEqual([]);
  });

  it('does not miss records that arrive during an empty read', async () => {
    const { first, clock, ask, now, askNow } = setUp();
    await askNow({ 0: 0 });
    const disk = Promise.withResolvers<void>();
    first.disk = disk.promise;
    const response = ask({ 0: 0 }, waiting);
    await clock.settle();
    first.change({ logEndOffset: 1 });
    disk.resolve();
    expect(await now(response)).toEqual(['0: 100 bytes, 0..0']);
  });

  it.each(['', '00000000-0000-0000-0000-000000000000', topicId])(
    'distinguishes topics by name only if they have no id: "%s"',
    async (id) => {
      const { server, controller, now } = setUp();
      const request = receivedRequest({
        maxWaitMs: 0,
        minBytes: 0,
        topics: [{ topicId, partitions: [{ ...position, partition: 0, fetchOffset: 0 }] }],
      });
      const names =
        id === topicId ? [{ topicId }, { topicId: 'other' }] : ['a', 'b'].map((topic) => ({ topic, topicId: id }));
      const topics = names.flatMap((name) => request.topics.map((topic) => ({ ...topic, ...name })));
      expect((await now(server.answer(2, { ...request, topics }, controller.signal))).responses).toMatchObject(names);
    },
  );
});

describe('a background read for a follower that catches up', () => {
  async function reading() {
    const bench = setUp();
    const disk = Promise.withResolvers<void>();
    await bench.askNow({ 0: 0 });
    Object.assign(bench.first, { disk: disk.promise, logEndOffset: 2, isFollowerInSync: false });
    expect(await bench.askNow({ 0: 0, 1: 0 }, { maxBytes: 1000 })).toEqual(['1: 0 bytes, 0..0']);
    expect([bench.first.fetches.at(-1), bench.second.fetches.at(-1)]).toMatchObject([
      { maxBytes: 250 },
      { maxBytes: 750 },
    ]);
    bench.first.disk = undefined;
    return { ...bench, disk };
  }

  it.each([
    [5, 2],
    [-1, 0],
  ])(
    'is sent with the current high watermark only in the same leader epoch (%i)',
    async (leaderEpoch, highWatermark) => {
      const { first, disk, clock, askNow } = await reading();
      disk.resolve();
      await clock.settle();
      if (leaderEpoch !== first.leaderEpoch) first.change({ leaderEpoch });
      first.raise(2);
      expect(await askNow()).toEqual([`0: 200 bytes, 0..${highWatermark}`]);
    },
  );

  it.each([
    ['asks for another offset', { 0: 1 }, [], ['0: 100 bytes, 0..0']],
    ['removes the partition', {}, [{ topicId, partitions: [0, 9] }], []],
  ])('is discarded if the follower %s', async (_, offsets, forgottenTopicsData, next) => {
    const { disk, clock, ask, now, askNow } = await reading();
    const response = ask(offsets, { forgottenTopicsData });
    await clock.settle();
    disk.resolve();
    expect([await now(response), await askNow()]).toEqual([[], next]);
  });

  it('fails the request if it fails, and the other partitions are read again', async () => {
    const { partitions, second, clock, ask, askNow } = setUp();
    const disk = Promise.withResolvers<void>();
    for (const partition of partitions) Object.assign(partition, { isFollowerInSync: false, logEndOffset: 1 });
    second.disk = disk.promise;
    const response = ask({ 0: 0, 1: 0 }, { maxBytes: 1000 });
    await clock.settle();
    expect(second.fetches).toMatchObject([{ maxBytes: 150, minOneBatch: false }]);
    disk.reject(new Error('unreadable'));
    await expect(response).rejects.toThrow('unreadable');
    expect(await askNow()).toEqual(['0: 100 bytes, 0..0']);
  });

  it('shrinks while the follower is slow to fetch again, and grows afterwards', async () => {
    const { first, clock, askNow } = setUp();
    first.isFollowerInSync = false;
    for (const [index, delayMs] of [50, 0, 11, 11, 11, 10, 0, 0].entries()) {
      first.logEndOffset = Math.min(index, 1);
      await askNow({ 0: 0 });
      await clock.advance(delayMs);
    }
    expect(first.fetches.map(({ maxBytes }) => maxBytes / 2 ** 20)).toEqual([2, 2, 2, 1, 0.5, 0.5, 1, 2]);
  });
});
