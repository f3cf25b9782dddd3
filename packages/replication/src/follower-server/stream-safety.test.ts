import { createManualClock } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { ScriptedPartition, topicId } from '../../test/scripted-partition.ts';
import {
  decodeLeaderMessage,
  encodeFollowerMessage,
  type FollowerMessage,
  type StreamStart,
} from '../fetch/stream-messages.ts';
import { createFollowerServer, type FollowerServerOptions } from './follower-server.ts';

/** The handle of a partition is its number, unless the test sets another. */
function start(partition: number, changes: Partial<StreamStart> = {}): StreamStart {
  return {
    handle: partition,
    topicId,
    partition,
    leaderEpoch: 5,
    fetchOffset: 0,
    lastFetchedEpoch: 3,
    logStartOffset: 0,
    ...changes,
  };
}

function setUp(options: FollowerServerOptions = {}, msPerLook = 0) {
  const clock = createManualClock({ msPerLook });
  const [first, second] = [new ScriptedPartition(), new ScriptedPartition()];
  const messages: string[] = [];
  const link = { drops: 0 };
  const server = createFollowerServer(options, {
    clock,
    find: (_id, _topic, index) => [first, second][index] ?? 'UNKNOWN_TOPIC_ID',
    stream(_brokerId, chunks) {
      if (link.drops-- > 0) return false;
      const { ended, records } = decodeLeaderMessage(Buffer.concat(chunks));
      const parts = records.map(
        (one) => `${one.handle}: ${one.sizeBytes} bytes, ${one.logStartOffset}..${one.highWatermark}`,
      );
      messages.push([...parts, ...ended.map((handle) => `${handle}: ended`)].join('; '));
      return true;
    },
  });
  /** The new messages: for each partition its handle, the size of its records, its start and its high watermark. */
  const sent = (afterMs = 0) => clock.advance(afterMs).then(() => messages.splice(0));
  const receive = (changes: Partial<FollowerMessage>) => {
    server.receive(
      2,
      encodeFollowerMessage({
        stream: 1,
        brokerEpoch: 12,
        completedBytes: 0,
        started: [],
        progress: [],
        stopped: [],
        ...changes,
      }),
    );
    return sent();
  };
  return { clock, first, second, server, link, sent, receive };
}

const progress = [{ handle: 0, safeEndOffset: 2, logStartOffset: 1 }];

describe('the leader of a stream', () => {
  it('compares the logs once, and then counts only what the follower reports', async () => {
    const { first, receive, sent, server } = setUp();
    first.logEndOffset = 4;
    expect(await receive({ started: [start(0, { fetchOffset: 1 })], progress })).toEqual(['0: 300 bytes, 0..0']);
    expect(first.reports).toEqual([]);
    expect(await receive({ progress, brokerEpoch: 13 })).toEqual([]);
    expect(first.reports).toEqual([{ brokerId: 2, brokerEpoch: 13, endOffset: 2, logStartOffset: 1, leaderEpoch: 5 }]);
    first.change({ logEndOffset: 5 });
    expect(await sent()).toEqual(['0: 100 bytes, 0..0']);
    expect(first.fetches).toMatchObject([
      {
        fetchOffset: 1,
        lastFetchedEpoch: 3,
        reader: { brokerId: 2, brokerEpoch: 12, logStartOffset: 0, reportsProgress: true },
      },
      { fetchOffset: 4, lastFetchedEpoch: -1, reader: { brokerEpoch: 13, logStartOffset: 1, reportsProgress: false } },
    ]);
    expect([server.sentBytes.get(2), server.partitionCount]).toEqual([400, 1]);
  });

  it('neither sends a high watermark nor counts progress if the logs diverge', async () => {
    const { first, receive, sent } = setUp();
    const disk = Promise.withResolvers<void>();
    Object.assign(first, { diverges: true, disk: disk.promise });
    await receive({ started: [start(0)] });
    first.raise(2);
    expect([await receive({ progress }), await sent(100)]).toEqual([[], []]);
    disk.resolve();
    expect([await sent(), await receive({ progress }), first.reports, first.listeners.size]).toEqual([
      ['0: ended'],
      [],
      [],
      0,
    ]);
  });

  it('sends no high watermark of a later leader epoch while the window is full', async () => {
    const { first, receive, sent } = setUp({ maxStreamedBytes: 100 });
    first.logEndOffset = 2;
    await receive({ started: [start(0)] });
    first.raise(1);
    expect(await sent(100)).toEqual(['0: 0 bytes, 0..1']);
    first.change({ leaderEpoch: -1 });
    first.raise(2);
    expect(await sent(100)).toEqual([]);
    expect(await receive({ completedBytes: 200 })).toEqual(['0: ended']);
  });

  it.each([true, false])(
    'sends each change of the offsets once (high watermark at once: %s)',
    async (tellsHighWatermarkAtOnce) => {
      const { first, receive, sent } = setUp({ tellsHighWatermarkAtOnce });
      first.logStartOffset = 1;
      expect(await receive({ started: [start(0)] })).toEqual(['0: 0 bytes, 1..0']);
      for (const offset of [2, 3]) {
        first.raise(offset);
        first.change({});
        const told = [`0: 0 bytes, 1..${offset}`];
        expect([await sent(), await sent(100)]).toEqual(tellsHighWatermarkAtOnce ? [told, []] : [[], told]);
      }
      first.raise(4);
      first.change({ logStartOffset: 2 });
      expect(await sent(100)).toEqual(['0: 0 bytes, 2..4']);
    },
  );

  it('sends a high watermark at once although nothing else has changed', async () => {
    const { first, receive, sent } = setUp({ tellsHighWatermarkAtOnce: true });
    await receive({ started: [start(0)] });
    first.raise(1);
    expect(await sent()).toEqual(['0: 0 bytes, 0..1']);
  });

  it('limits messages and the window, and serves the partitions in turn', async () => {
    const { first, second, receive } = setUp({ maxStreamedBytes: 1_800_000 });
    for (const partition of [first, second]) Object.assign(partition, { batchBytes: 600_000, logEndOffset: 2 });
    expect(await receive({ started: [start(0), start(1)] })).toEqual([
      '0: 600000 bytes, 0..0; 1: 0 bytes, 0..0',
      '0: 600000 bytes, 0..0',
      '1: 600000 bytes, 0..0',
    ]);
    expect(await receive({ completedBytes: 1 })).toEqual(['1: 600000 bytes, 0..0']);
  });

  it.each([
    [{}, 2 ** 20],
    [{ maxStreamedBytes: 100 }, 100],
  ])('adds no partition to a message that fills its limit: %o', async (options, batchBytes) => {
    const { first, receive } = setUp(options);
    Object.assign(first, { batchBytes, logEndOffset: 1 });
    expect((await receive({ started: [start(0), start(1)] }))[0]).toBe(`0: ${batchBytes} bytes, 0..0`);
  });

  it('continues in later turns if many partitions change at once', async () => {
    const { first, second, receive, sent } = setUp({}, 3);
    const idle = Array.from({ length: 200 }, (_, index) => start(0, { handle: 2 + index }));
    expect((await receive({ started: [...idle, start(1)] })).length).toBeGreaterThan(1);
    first.change({});
    second.change({ logEndOffset: 1 });
    expect(await sent()).toEqual(['1: 100 bytes, 0..0']);
  });

  it('ends all partitions after a dropped message, which does not count towards the window', async () => {
    const { first, link, receive } = setUp({ maxStreamedBytes: 100 });
    first.logEndOffset = 1;
    link.drops = 1;
    expect(await receive({ started: [start(0), start(1)] })).toEqual(['0: ended; 1: ended']);
    expect(await receive({ started: [start(0, { handle: 2 })] })).toEqual(['2: 100 bytes, 0..0']);
  });

  it('sends the high watermark also in a later stream, and leaves no timer behind', async () => {
    const { first, clock, receive, sent, server } = setUp();
    for (const stream of [1, 2]) {
      await receive({ stream, started: [start(0)] });
      first.raise(stream);
    }
    expect(await sent(100)).toEqual(['0: 0 bytes, 0..2']);
    first.raise(3);
    server.close();
    expect(clock.pendingTimers).toBe(0);
  });

  it('gives a new stream a new window, and ignores the old stream', async () => {
    const { first, receive } = setUp({ maxStreamedBytes: 100 });
    first.logEndOffset = 1;
    for (const stream of [1, 2]) expect(await receive({ stream, started: [start(0)] })).toEqual(['0: 100 bytes, 0..0']);
    await receive({ stream: 1, progress, stopped: [0] });
    expect([first.reports, first.listeners.size]).toEqual([[], 2]);
  });

  it.each<[string, string[], (bench: ReturnType<typeof setUp>) => unknown]>([
    ['the follower stops it', [], ({ receive }) => receive({ stopped: [0, 9] })],
    ['the connection is lost', [], ({ server }) => server.disconnected(2)],
    ['the follower is forgotten', ['0: ended'], ({ server }) => server.forget(2)],
    ['the server closes', ['0: ended'], ({ server }) => server.close()],
    [
      'a message is malformed',
      ['0: ended'],
      ({ server }) => expect(() => server.receive(2, new Uint8Array(3))).toThrow(RangeError),
    ],
    ['the leader epoch changes', ['0: ended'], ({ first }) => first.change({ leaderEpoch: 6 })],
  ])('releases a partition when %s', async (_, expected, end) => {
    const bench = setUp();
    const { first, receive, sent, server } = bench;
    await receive({ started: [start(0)] });
    first.change({ logEndOffset: 1 });
    first.raise(1);
    const ending = end(bench);
    expect(await (ending instanceof Promise ? ending : sent())).toEqual(expected);
    expect([
      await sent(100),
      await receive({ progress }),
      first.reports,
      first.listeners.size,
      server.partitionCount,
    ]).toEqual([[], [], [], 0, 0]);
    server.close();
    expect(await sent()).toEqual([]);
  });
});

describe('a disk read for a stream', () => {
  async function reading(options: FollowerServerOptions = {}, isFollowerInSync = true) {
    const bench = setUp(options);
    const disk = Promise.withResolvers<void>();
    Object.assign(bench.first, { disk: disk.promise, logEndOffset: 1, isFollowerInSync });
    const before = await bench.receive({ started: [start(0), start(1)] });
    bench.first.disk = undefined;
    return { ...bench, disk, before };
  }

  it('delays only its partition, and loses no change that happens meanwhile', async () => {
    const { first, disk, before, sent } = await reading();
    first.raise(1);
    first.change({});
    expect([before, await sent()]).toEqual([['1: 0 bytes, 0..0'], []]);
    disk.resolve();
    expect(await sent(100)).toEqual(['0: 100 bytes, 0..0', '0: 0 bytes, 0..1']);
  });

  it('counts towards the window while it runs', async () => {
    const { disk, before, sent } = await reading({ maxStreamedBytes: 1000 });
    disk.resolve();
    expect([before, await sent()]).toEqual([[], ['1: 0 bytes, 0..0; 0: 100 bytes, 0..0']]);
  });

  it('frees the window also if its partition has left', async () => {
    const { disk, before, sent } = await reading({ maxStreamedBytes: 1000 }, false);
    disk.resolve();
    expect([before, await sent()]).toEqual([['0: ended'], ['1: 0 bytes, 0..0']]);
  });

  it('ends the partition if it fails', async () => {
    const { disk, sent } = await reading();
    disk.reject(new Error('unreadable'));
    expect(await sent()).toEqual(['0: ended']);
  });

  it('is left to a fetch if the follower is out of sync', async () => {
    const { disk, before, sent } = await reading({}, false);
    disk.resolve();
    expect([before, await sent()]).toEqual([['1: 0 bytes, 0..0; 0: ended'], []]);
  });
});
