import type { FetchRequestInput } from '@streambus/kafka';
import { openJournal } from '@streambus/log';
import {
  createFollowerServer,
  createReplicaFetcher,
  type FollowerServer,
  type LeaderStreamListener,
  type Partition,
  type ReplicaFetcher,
} from '@streambus/replication';
import { silentLogger } from '@streambus/runtime';
import { createMemoryDisk, createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { receivedRequest, receivedResponse } from './cluster/wire.ts';
import { createReplicas, type Replicas, registration, send, valuesIn } from './replicas.ts';

const topicId = '00000000-0000-4000-8000-000000000001';

/** Broker 1 leads, and broker 2 follows over a connection without delay. */
interface Bench extends Pick<Replicas, 'clock'> {
  readonly leader: Partition;
  readonly follower: Partition;
  readonly server: FollowerServer;
  readonly fetcher: ReplicaFetcher;
  readonly requests: FetchRequestInput[];
  /** Sizes of the messages of the leader. */
  readonly streamed: number[];
  /** While it is there, the follower's disk syncs nothing. */
  disk: Promise<void> | undefined;
  /** While it is there, the follower's disk writes, but no sync ends. */
  syncs?: Promise<void>;
  /** Stalls the leader's journal. */
  journal?: Promise<void>;
  isConnected: boolean;
  disconnect(): void;
}

async function createBench({ maxStreamedBytes = 8 * 1024 * 1024 } = {}): Promise<Bench> {
  const { clock, open } = createReplicas();
  const disk = createMemoryDisk({
    directories: ['/data'],
    beforeOperation: ({ path }) => (path.startsWith('/data/journal/') ? bench.journal : undefined),
  });
  const { journal } = await openJournal(
    { directory: '/data/journal', root: '/data' },
    { disk, clock, random: createSeededRandom(1) },
  );
  journal.start();
  const leader = await open(1, { disk, journal });
  const follower = await open(2, {
    disk: createMemoryDisk({
      directories: ['/data'],
      beforeOperation: ({ kind }) => {
        if (kind === 'sync') return bench.disk ?? bench.syncs;
        return kind === 'write' ? bench.disk : undefined;
      },
    }),
  });
  let listener: LeaderStreamListener | undefined;
  const server = createFollowerServer(
    { maxStreamedBytes },
    {
      clock,
      find: () => leader,
      stream(_brokerId, chunks) {
        const message = Uint8Array.from(Buffer.concat(chunks));
        bench.streamed.push(message.length);
        clock.nextTurn(() => listener?.onMessage(message));
        return true;
      },
    },
  );
  const fetcher = createReplicaFetcher(
    { leaderId: 1, brokerId: 2, brokerEpoch: 12 },
    {
      clock,
      logger: silentLogger,
      link: {
        fetch(request, signal) {
          bench.requests.push(request);
          return server.answer(2, receivedRequest(request), signal).then(receivedResponse);
        },
        stream: {
          get isAvailable() {
            return bench.isConnected;
          },
          send(message) {
            clock.nextTurn(() => server.receive(2, message));
            return bench.isConnected;
          },
          listen(to) {
            listener = to;
            return () => {
              listener = undefined;
            };
          },
        },
      },
    },
  );
  const bench: Bench = {
    clock,
    leader,
    follower,
    server,
    fetcher,
    requests: [],
    streamed: [],
    disk: undefined,
    isConnected: true,
    disconnect() {
      bench.isConnected = false;
      server.disconnected(2);
      listener?.onDown();
    },
  };
  leader.becomeLeader(registration());
  follower.becomeFollower({ leaderEpoch: 1, leader: 1 });
  fetcher.add(follower, { topicId });
  await clock.advance(1000);
  return bench;
}

/** Appends 50 batches one after another. @returns the bytes that were streamed meanwhile */
async function streamedWhileAppending({
  clock,
  leader,
  streamed,
}: Awaited<ReturnType<typeof createBench>>): Promise<number> {
  const before = streamed.length;
  for (let batch = 0; batch < 50; batch++) {
    send(leader, ['x'.repeat(400)]);
    await clock.advance(2);
  }
  return streamed.slice(before).reduce((sum, size) => sum + size, 0);
}

describe('a record stream', () => {
  it('brings new records without any request', async () => {
    const { clock, leader, follower, requests } = await createBench();
    const before = requests.length;
    for (const value of ['a', 'b', 'c']) {
      const endOffset = send(leader, [value]);
      await clock.until(leader.whenAcknowledged(endOffset));
    }
    await clock.advance(1000);
    expect(await valuesIn(clock, follower)).toEqual(['a', 'b', 'c']);
    expect(requests).toHaveLength(before);
  });

  it("replicates records while the leader's journal syncs, and acknowledges them afterwards", async () => {
    const bench = await createBench();
    const { clock, leader, follower } = bench;
    await clock.until(leader.whenAcknowledged(send(leader, ['a'])));
    const stalled = Promise.withResolvers<void>();
    bench.journal = stalled.promise;
    const endOffset = send(leader, ['b']);
    await clock.advance(200);
    expect(follower.safePosition(1)?.safeEndOffset).toBe(2);
    expect([leader.highWatermark, follower.highWatermark]).toEqual([1, 1]);
    stalled.resolve();
    await clock.until(leader.whenAcknowledged(endOffset));
  });

  it('sends the next records while the last ones are on their way to the disk, and counts none before they are there', async () => {
    const bench = await createBench();
    const { clock, leader, follower } = bench;
    const disk = Promise.withResolvers<void>();
    bench.disk = disk.promise;
    const first = leader.whenAcknowledged(send(leader, ['a']));
    await clock.advance(10);
    const second = leader.whenAcknowledged(send(leader, ['b']));
    await clock.advance(10);
    expect([follower.logEndOffset, leader.highWatermark]).toEqual([2, 0]);
    bench.disk = undefined;
    disk.resolve();
    await clock.until(Promise.all([first, second]));
    expect(leader.highWatermark).toBe(2);
  });

  it('has a window: a follower with a stuck disk gets no more, and the rest as soon as it continues', async () => {
    const bench = await createBench({ maxStreamedBytes: 1000 });
    const { clock, leader, follower } = bench;
    const disk = Promise.withResolvers<void>();
    bench.disk = disk.promise;
    const bytes = await streamedWhileAppending(bench);
    expect(bytes).toBeGreaterThan(1000);
    expect(bytes).toBeLessThan(2000);
    bench.disk = undefined;
    disk.resolve();
    await clock.until(leader.whenAcknowledged(50));
    expect(follower.logEndOffset).toBe(50);
  });

  it('keeps the window when the leader forgets the follower, which still holds what was sent', async () => {
    const bench = await createBench({ maxStreamedBytes: 1000 });
    const { clock, leader, server, follower } = bench;
    for (let batch = 0; batch < 20; batch++)
      await clock.until(leader.whenAcknowledged(send(leader, ['x'.repeat(400)])));
    server.forget(2);
    await clock.until(leader.whenAcknowledged(send(leader, ['a'])));
    await clock.advance(1000);
    const disk = Promise.withResolvers<void>();
    bench.disk = disk.promise;
    expect(await streamedWhileAppending(bench)).toBeLessThan(2000);
    bench.disk = undefined;
    disk.resolve();
    await clock.until(leader.whenAcknowledged(leader.logEndOffset));
    expect(follower.logEndOffset).toBe(leader.logEndOffset);
  });

  it('ends with the connection; the follower fetches what it lacks, and streams again', async () => {
    const bench = await createBench();
    const { clock, leader, follower, requests, streamed } = bench;
    bench.disconnect();
    await clock.until(leader.whenAcknowledged(send(leader, ['a'])));
    expect(requests.length).toBeGreaterThan(0);
    bench.isConnected = true;
    await clock.until(leader.whenAcknowledged(send(leader, ['b'])));
    await clock.advance(1000);
    const before = { requests: requests.length, streamed: streamed.length };
    await clock.until(leader.whenAcknowledged(send(leader, ['c'])));
    expect(requests).toHaveLength(before.requests);
    expect(streamed.length).toBeGreaterThan(before.streamed);
    expect(await valuesIn(clock, leader)).toEqual(['a', 'b', 'c']);
    expect(follower.logEndOffset).toBe(3);
  });

  it('ends when the leader forgets the follower, whose progress is then reported by a fetch', async () => {
    const { clock, server, requests } = await createBench();
    const before = requests.length;
    server.forget(2);
    await clock.advance(100);
    expect(requests.length).toBeGreaterThan(before);
  });

  it('tells a new high watermark and log start without records', async () => {
    const { clock, leader, follower } = await createBench();
    await clock.until(leader.whenAcknowledged(send(leader, ['a', 'b'])));
    await clock.advance(200);
    expect(follower.highWatermark).toBe(2);
    await clock.until(leader.deleteRecordsBefore(1));
    await clock.advance(200);
    expect(follower.logStartOffset).toBe(1);
  });

  it('a malformed message ends it, and is reported to the caller', async () => {
    const { clock, leader, server } = await createBench();
    expect(() => server.receive(2, new Uint8Array(3))).toThrow(RangeError);
    await clock.until(leader.whenAcknowledged(send(leader, ['a'])));
  });
});

it('a follower reports streamed records as safe only once they are synced', async () => {
  const bench = await createBench();
  const { clock, leader, follower } = bench;
  send(leader, ['synced']);
  await clock.advance(10);
  const synced = Promise.withResolvers<void>();
  bench.syncs = synced.promise;
  send(leader, ['written']);
  await clock.advance(500);
  const offsets = () => [follower.logEndOffset, follower.safePosition(1)?.safeEndOffset, leader.highWatermark];
  expect(offsets()).toEqual([2, 1, 1]);
  synced.resolve();
  await clock.advance(10);
  expect(offsets()).toEqual([2, 2, 2]);
});

it('a former leader does not report the records that it has sent before its own sync', async () => {
  const bench = await createBench();
  const { clock, leader } = bench;
  await clock.until(leader.whenAcknowledged(send(leader, ['synced'])));
  bench.journal = new Promise(() => {});
  send(leader, ['sent']);
  await clock.settle();
  leader.becomeFollower({ leaderEpoch: 2, leader: 2 });
  expect([leader.safePosition(2)?.safeEndOffset, leader.nextFetch()]).toEqual([1, undefined]);
});
