import { errorCodes, type FetchRequestInput, type FetchResponse, type FetchResponseInput } from '@streambus/kafka';
import type { Deferred } from '@streambus/runtime';
import { createManualClock, createRecordingLogger } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { receivedResponse } from '../../test/cluster/wire.ts';
import { topicId } from '../../test/scripted-partition.ts';
import type {
  FollowerFetch,
  FollowerOutcome,
  LeaderAnswer,
  StreamedAnswer,
  StreamedOutcome,
} from '../fetch/partition-fetch.ts';
import { epochAfter } from '../fetch/session-epoch.ts';
import { decodeFollowerMessage, encodeLeaderMessage, type FollowerMessage } from '../fetch/stream-messages.ts';
import type { FollowedPartition } from './fetch-schedule.ts';
import type { LeaderStreamListener } from './leader-stream.ts';
import { createReplicaFetcher } from './replica-fetcher.ts';

type PartitionResponse = Partial<FetchResponseInput['responses'][number]['partitions'][number]>;

/** A follower with an offset for each byte. */
class Follower implements FollowedPartition {
  readonly topic = 'orders';
  readonly partition: number;
  currentLeaderEpoch = 5;
  fetchOffset = 10;
  lastFetchedEpoch = 3;
  logStartOffset = 2;
  safeEndOffset = 10;
  isReady = true;
  refusal: 'stale' | 'failed' | undefined;
  disk: Promise<void> | undefined;
  readonly taken: (LeaderAnswer | StreamedAnswer)[] = [];

  constructor(partition: number) {
    this.partition = partition;
  }

  holdDisk(): Deferred<void> {
    const disk = Promise.withResolvers<void>();
    this.disk = disk.promise;
    return disk;
  }

  nextFetch(): FollowerFetch | undefined {
    const { currentLeaderEpoch, fetchOffset, lastFetchedEpoch, logStartOffset } = this;
    return this.isReady ? { currentLeaderEpoch, fetchOffset, lastFetchedEpoch, logStartOffset } : undefined;
  }

  async whenFetchable(): Promise<void> {
    await this.disk;
  }

  async takeAnswer(_fetch: FollowerFetch, response: LeaderAnswer): Promise<FollowerOutcome> {
    this.taken.push(response);
    await this.disk;
    if (this.refusal !== undefined) return { kind: this.refusal, message: 'refused' };
    if (response.errorCode !== 0 || response.divergingEpoch.endOffset >= 0)
      return { kind: 'truncated', endOffset: this.fetchOffset };
    const sizeBytes = response.records?.length ?? 0;
    this.fetchOffset += sizeBytes;
    return sizeBytes > 0 ? { kind: 'appended', sizeBytes } : { kind: 'unchanged' };
  }

  takeStreamed(leaderEpoch: number, response: StreamedAnswer): StreamedOutcome {
    if (leaderEpoch !== this.currentLeaderEpoch) return { kind: 'stale' };
    if (this.refusal !== undefined) return { kind: this.refusal, message: 'refused' };
    this.taken.push(response);
    this.fetchOffset += response.records.length;
    return response.records.length > 0 ? { kind: 'appended', endOffset: this.fetchOffset } : { kind: 'unchanged' };
  }

  async whenStored(endOffset: number): Promise<void> {
    await this.disk;
    this.safeEndOffset = endOffset;
  }

  safePosition(leaderEpoch: number) {
    return leaderEpoch === this.currentLeaderEpoch ? this : undefined;
  }
}

/** A fetcher with two partitions, whose first request is running. The test plays the leader. */
async function setUp({ streams = false, msPerLook = 0 } = {}) {
  const clock = createManualClock({ wallTimeMs: 100, monotonicMs: 1000, msPerLook });
  const logger = createRecordingLogger();
  const requests: ({ request: FetchRequestInput } & Deferred<FetchResponse>)[] = [];
  const reports: FollowerMessage[] = [];
  const link = { brokerEpoch: 12, drops: 0, listener: undefined as LeaderStreamListener | undefined };
  const stream = {
    isAvailable: streams,
    send: (message: Uint8Array) => link.drops-- <= 0 && reports.push(decodeFollowerMessage(message)) > 0,
    listen(listener: LeaderStreamListener) {
      link.listener = listener;
      return () => {
        link.listener = undefined;
      };
    },
  };
  const fetch = (request: FetchRequestInput) => {
    const response = Promise.withResolvers<FetchResponse>();
    requests.push({ request, ...response });
    return response.promise;
  };
  const fetcher = createReplicaFetcher(
    { leaderId: 1, brokerId: 2, brokerEpoch: () => link.brokerEpoch },
    { clock, logger, link: { fetch, stream } },
  );
  const [first, second] = [new Follower(0), new Follower(1)];
  for (const follower of [first, second]) fetcher.add(follower, { topicId });
  const running = () => requests.at(-1) ?? expect.fail();
  let seen = 0;
  /** The new requests: `session/epoch`, then `partition@offset` for each fetch and `-partition` for each removal. */
  const asked = async (afterMs = 0) => {
    await clock.advance(afterMs);
    const added = requests.slice(seen);
    seen = requests.length;
    return added
      .map(({ request: { sessionId, sessionEpoch, topics, forgottenTopicsData = [] } }) =>
        [
          `${sessionId}/${sessionEpoch}`,
          ...topics.flatMap(({ partitions }) =>
            partitions.map(({ partition, fetchOffset }) => `${partition}@${fetchOffset}`),
          ),
          ...forgottenTopicsData.flatMap(({ partitions = [] }) => partitions.map((partition) => `-${partition}`)),
        ].join(' '),
      )
      .join(', ');
  };
  const respond = (results: readonly PartitionResponse[] = [], changes: Partial<FetchResponseInput> = {}) => {
    const partitions = results.map((one, partitionIndex) => ({
      partitionIndex,
      errorCode: 0,
      highWatermark: 0,
      abortedTransactions: null,
      records: null,
      ...one,
    }));
    running().resolve(receivedResponse({ sessionId: 7, responses: [{ topicId, partitions }], ...changes }));
    return asked();
  };
  const reported = (afterMs = 0) => clock.advance(afterMs).then(() => reports.splice(0));
  expect(await asked()).toBe('0/0 0@10 1@10');
  return { clock, logger, fetcher, first, second, link, running, asked, respond, reported };
}

const records = new Uint8Array(4);
const backlog = { records: new Uint8Array(256 * 1024), highWatermark: 10 + 512 * 1024 };

describe("a follower's fetch session", () => {
  it('never uses epoch 0 again', () => {
    expect([0, 2 ** 31 - 2, 2 ** 31 - 1].map(epochAfter)).toEqual([1, 2 ** 31 - 1, 1]);
  });

  it.each(['fetchOffset', 'currentLeaderEpoch', 'lastFetchedEpoch', 'logStartOffset'] as const)(
    'tells the leader a new %s, and its current broker epoch',
    async (field) => {
      const { first, link, clock, respond, running } = await setUp();
      expect(await respond([{}])).toBe('7/1');
      await respond();
      first[field]++;
      link.brokerEpoch++;
      expect(await respond()).toBe('7/3');
      await clock.advance(10_000);
      expect(await respond()).toBe(`7/4 0@${first.fetchOffset}`);
      expect(running().request).toMatchObject({
        replicaState: { replicaEpoch: 13 },
        topics: [{ partitions: [first.nextFetch()] }],
      });
    },
  );

  it('repeats the epoch, the changes and the removals of a lost request', async () => {
    const { fetcher, first, second, respond, running, asked } = await setUp();
    fetcher.remove(second);
    fetcher.remove(second);
    expect(await respond([{ records }, { records }])).toBe('7/1 0@14 -1');
    running().reject(new Error('lost'));
    expect(await asked(10)).toBe('7/1 0@14 -1');
    fetcher.remove(first);
    expect(await respond()).toBe('7/2 -0');
    expect(running().request).toMatchObject({ maxWaitMs: 0, minBytes: 0 });
    expect([await respond(), fetcher.counters.bytes, second.taken]).toEqual(['', 4, []]);
  });

  it('assumes neither that an interrupted request has arrived, nor that it has not', async () => {
    const { fetcher, first, respond, running, asked } = await setUp();
    const third = new Follower(2);
    await respond();
    const interrupted = running();
    first.fetchOffset = 9;
    for (const follower of [first, third]) fetcher.add(follower, { topicId });
    expect([await asked(4), await asked(1)]).toEqual(['', '7/1 0@9 2@10']);
    interrupted.reject(new Error('aborted'));
    first.fetchOffset = 10;
    fetcher.remove(third);
    fetcher.throttleChanged();
    expect([await asked(5), fetcher.counters.failedRequests]).toEqual(['7/1 0@10 -2', 0]);
  });

  it.each([
    ['FETCH_SESSION_ID_NOT_FOUND', 0],
    ['INVALID_FETCH_SESSION_EPOCH', 0],
    ['REQUEST_TIMED_OUT', 1],
  ] as const)('begins again with all partitions after %s', async (error, failures) => {
    const { fetcher, first, second, respond, asked } = await setUp();
    const refusal = { errorCode: errorCodes[error] };
    await respond();
    fetcher.remove(second);
    expect([await respond([{ records }], refusal), await asked(10)]).toEqual(
      failures > 0 ? ['', '0/0 0@10'] : ['0/0 0@10', ''],
    );
    expect([await respond([], refusal), first.taken]).toEqual(['', []]);
  });

  it('adds a partition again whose removal may have arrived', async () => {
    const { fetcher, first, respond, asked } = await setUp();
    first.isReady = false;
    const disk = first.holdDisk();
    expect(await respond()).toBe('7/1 -0');
    first.isReady = true;
    disk.resolve();
    expect([await asked(5), fetcher.counters.interruptedRequests]).toEqual(['7/1 0@10', 1]);
  });

  it('sends full requests once the leader has no session', async () => {
    const { respond } = await setUp();
    expect([await respond(), await respond([], { sessionId: 0 })]).toEqual(['7/1', '0/0 0@10 1@10']);
  });

  it.each([
    ['stale', '7/1 0@10', ''],
    ['failed', '7/1 -0', '7/1 0@10'],
  ] as const)(
    'asks again for a partition whose response is %s, and does not stream it',
    async (refusal, atOnce, later) => {
      const { first, second, respond, asked, reported } = await setUp({ streams: true });
      first.refusal = refusal;
      Object.assign(second, { takeStreamed: undefined });
      expect([await respond([{}]), await asked(10), await reported()]).toEqual([atOnce, later, []]);
    },
  );

  it('keeps the partitions of different topics apart', async () => {
    const { fetcher, respond, running } = await setUp();
    for (const id of ['a', 'b']) fetcher.add(new Follower(0), { topicId: id });
    await respond();
    expect(running().request.topics).toMatchObject([{ topicId: 'a' }, { topicId: 'b' }]);
  });

  it.each(['link', 'partition'])('warns at the fifth failure of the %s in a row', async (failing) => {
    const { first, logger, respond, running, asked } = await setUp();
    const warnings: number[] = [];
    for (const fails of [true, false, true, true, true, true, true, true]) {
      first.refusal = fails ? 'failed' : undefined;
      if (fails && failing === 'link') running().reject(new Error('down'));
      else await respond([{}]);
      await asked(1000);
      warnings.push(logger.lines.length);
    }
    expect(logger.lines).toMatchObject([{ fields: { leaderId: 1 } }]);
    expect(warnings).toEqual([0, 0, 0, 0, 0, 0, 1, 1]);
  });
});

describe("a follower's disk", () => {
  it.each([
    ['new records', { records, highWatermark: 11 }, '', '7/1 0@14'],
    ['many new records', { ...backlog, highWatermark: 10 }, '', '7/1 0@262154'],
    ['a backlog', backlog, '7/1 -0', '7/1 0@262154'],
    ['a truncation', { divergingEpoch: { epoch: 1, endOffset: 0 } }, '7/1 -0', '7/1 0@10'],
    ['a restart', { errorCode: 1, logStartOffset: 30 }, '7/1 -0', '7/1 0@10'],
  ])(
    'that is busy with %s delays the report of that partition, and a stop',
    async (_, result, meanwhile, afterwards) => {
      for (const stops of [false, true]) {
        const { fetcher, clock, first, respond, asked } = await setUp();
        const disk = first.holdDisk();
        expect(await respond([result])).toBe(meanwhile);
        expect(first.taken).toMatchObject([{ ...result, records: 'records' in result ? expect.anything() : null }]);
        let isStopped = false;
        if (stops)
          void fetcher.stop().then(() => {
            isStopped = true;
          });
        expect([await asked(50), isStopped]).toEqual(['', false]);
        disk.resolve();
        expect([await asked(), isStopped, clock.pendingTimers]).toEqual([stops ? '' : afterwards, stops, 0]);
      }
    },
  );

  it.each(['ready', 'failed', 'not a follower'])(
    'keeps its partition out of the requests until it is %s',
    async (result) => {
      const { first, respond, asked } = await setUp();
      await respond([{ records }]);
      first.isReady = false;
      const applied = first.holdDisk();
      await respond([{}]);
      const disk = first.holdDisk();
      applied.resolve();
      expect(await asked()).toBe('7/2 -0');
      first.isReady = result !== 'not a follower';
      expect([await respond(), await respond([{ records }]), await asked(50), first.taken.length]).toEqual([
        '7/3',
        '7/4 -0',
        '',
        2,
      ]);
      if (result === 'failed') disk.reject(new Error('full'));
      else disk.resolve();
      const atOnce = await asked();
      first.isReady = true;
      expect([atOnce, await asked(10)]).toEqual(result === 'ready' ? ['7/4 0@14', ''] : ['', '7/4 0@14']);
    },
  );
});

it.each([
  [0, 0],
  [4, 2],
])('a fetcher that needs %i ms for each partition of a response yields %i times', async (msPerLook, turns) => {
  const { clock, first, second, respond } = await setUp({ msPerLook });
  const seen: number[] = [];
  const take = second.takeAnswer.bind(second);
  second.takeAnswer = (...args) => {
    seen.push(clock.turn);
    return take(...args);
  };
  const before = clock.turn;
  await respond([{}, {}]);
  expect([first.taken.length, seen, clock.turn]).toEqual([1, [before + turns / 2], before + turns]);
});

describe('the follower of a stream', () => {
  /** Both partitions are streamed, with the handles 1 and 2. */
  async function streaming() {
    const bench = await setUp({ streams: true });
    expect([await bench.respond([{}, {}]), await bench.respond()]).toEqual(['7/1 -0 -1', '']);
    const position = { topicId, leaderEpoch: 5, fetchOffset: 10, lastFetchedEpoch: 3, logStartOffset: 2 };
    const started = [0, 1].map((partition) => ({ ...position, partition, handle: partition + 1 }));
    expect(await bench.reported()).toEqual([report({ started })]);
    const send = (sizeBytes: number, { stream = 100, ended = [] as number[], handle = 1 } = {}) => {
      const records = [{ handle, sizeBytes, chunks: [new Uint8Array(sizeBytes)], highWatermark: 8, logStartOffset: 1 }];
      bench.link.listener?.onMessage(Buffer.concat(encodeLeaderMessage({ stream, ended, records })));
      return bench.reported();
    };
    return { ...bench, send };
  }

  function report(changes: Partial<FollowerMessage>): FollowerMessage {
    return { stream: 100, brokerEpoch: 12, completedBytes: 0, started: [], progress: [], stopped: [], ...changes };
  }

  const safe = (safeEndOffset: number, handle = 1, logStartOffset = 2) => ({ handle, safeEndOffset, logStartOffset });

  it('reports offsets and frees the window only for stored records', async () => {
    const { fetcher, first, send, reported } = await streaming();
    const earlier = first.holdDisk();
    expect(await send(3)).toEqual([]);
    const later = first.holdDisk();
    expect([await send(4), await send(0), await send(9, { stream: 99, ended: [1] })]).toEqual([[], [], []]);
    earlier.resolve();
    expect(await reported()).toEqual([report({ completedBytes: 3, progress: [safe(13)] })]);
    later.resolve();
    expect(await reported(1000)).toEqual([report({ completedBytes: 7, progress: [safe(17)] })]);
    expect([first.taken.at(-1), fetcher.counters.bytes]).toMatchObject([{ highWatermark: 8, logStartOffset: 1 }, 7]);
  });

  it('reports what one sync has stored in one message', async () => {
    const { first, send, reported } = await streaming();
    const disk = first.holdDisk();
    for (const sizeBytes of [3, 4]) await send(sizeBytes);
    disk.resolve();
    expect(await reported()).toEqual([report({ completedBytes: 7, progress: [safe(17)] })]);
  });

  it.each(['stale', 'failed', 'not stored'] as const)(
    'fetches a partition again whose records are %s',
    async (problem) => {
      const { first, send, asked } = await streaming();
      if (problem === 'not stored') first.holdDisk().reject(new Error('full'));
      else first.refusal = problem;
      expect(await send(3)).toEqual([report({ completedBytes: 3, stopped: [1] })]);
      expect([await asked(), await send(4)]).toEqual([`7/2 0@${first.fetchOffset}`, [report({ completedBytes: 7 })]]);
    },
  );

  it('fetches a partition again that the leader ends', async () => {
    const { fetcher, second, send, asked, reported } = await streaming();
    expect([await send(0, { ended: [9, 2] }), await asked()]).toEqual([[], '7/2 1@10']);
    expect([await send(0), await asked(10)]).toEqual([[], '']);
    fetcher.remove(second);
    expect(await reported()).toEqual([]);
  });

  it('does not begin for a partition that a response had no room for, until another shows its lag', async () => {
    const { respond, reported } = await setUp({ streams: true });
    await respond([backlog]);
    await respond();
    expect(await reported()).toEqual([]);
    await respond([{ partitionIndex: 1, highWatermark: 10 }]);
    expect(await reported()).toMatchObject([{ started: [{ partition: 1 }] }]);
  });

  it('begins only when a response leaves no more to copy than it contained', async () => {
    const { respond, reported } = await setUp({ streams: true });
    await respond([{ records, highWatermark: 19 }, { highWatermark: 11 }]);
    await respond();
    expect(await reported()).toEqual([]);
    await respond([{ records, highWatermark: 22 }]);
    expect(await reported()).toMatchObject([{ started: [{ partition: 0, fetchOffset: 18 }] }]);
  });

  it('does not interrupt the fetch of a partition that is far behind when another has stored its backlog', async () => {
    const { fetcher, first, respond, asked } = await setUp({ streams: true });
    const disk = first.holdDisk();
    await respond([backlog, { highWatermark: 99 }]);
    await respond();
    disk.resolve();
    expect([await asked(50), fetcher.counters.interruptedRequests]).toEqual(['', 0]);
  });

  it('reports no progress in a leader epoch that has ended, and compares the logs again', async () => {
    const { fetcher, first, send, asked, respond, reported } = await streaming();
    const disk = first.holdDisk();
    await send(3);
    first.currentLeaderEpoch = 6;
    disk.resolve();
    expect(await reported()).toEqual([report({ completedBytes: 3 })]);
    fetcher.add(first, { topicId });
    expect([await reported(), await asked()]).toEqual([[report({ completedBytes: 3, stopped: [1] })], '7/2 0@13']);
    await respond([{ records }]);
    expect(await reported()).toMatchObject([{ started: [{ handle: 3, leaderEpoch: 6, fetchOffset: 17 }] }]);
  });

  it('continues after a change of the ISR and repeats its position, unless it is throttled now', async () => {
    const { fetcher, first, asked, reported } = await streaming();
    fetcher.add(first, { topicId });
    expect([await reported(), await asked(10)]).toEqual([[report({ progress: [safe(10)] })], '']);
    fetcher.add(first, { topicId, isThrottled: true });
    expect([await reported(), await asked()]).toEqual([[report({ stopped: [1] })], '7/2 0@10']);
  });

  it('begins although partitions are added faster than the leader responds', async () => {
    const { fetcher, clock, running, respond, reported } = await setUp({ streams: true });
    for (const partition of [2, 3, 4]) {
      fetcher.add(new Follower(partition), { topicId });
      await clock.advance(10);
    }
    expect([fetcher.counters.interruptedRequests, running().request.maxWaitMs]).toEqual([1, 0]);
    expect(await respond([{}, {}, {}])).toBe('0/0 0@10 1@10 2@10, 7/1 3@10 4@10 -0 -1 -2');
    expect(running().request.maxWaitMs).toBe(500);
    expect(await reported()).toMatchObject([{ started: [{ partition: 0 }, { partition: 1 }, { partition: 2 }] }]);
  });

  it('reports a new broker epoch and a new log start once, without records', async () => {
    const { first, link, reported } = await streaming();
    expect(await reported(500)).toEqual([]);
    first.logStartOffset = 4;
    expect(await reported(1000)).toEqual([report({ progress: [safe(10, 1, 4)] })]);
    link.brokerEpoch = 13;
    expect(await reported(1000)).toEqual([report({ brokerEpoch: 13, progress: [safe(10, 1, 4), safe(10, 2)] })]);
  });

  it.each(['a lost connection', 'a malformed message', 'a dropped report'])(
    'begins a new stream after %s, which late results do not affect',
    async (cause) => {
      const { first, link, send, asked, respond, reported } = await streaming();
      await send(1);
      const stored = first.holdDisk();
      await send(1);
      const failed = first.holdDisk();
      await send(1);
      if (cause === 'a lost connection') link.listener?.onDown();
      else if (cause === 'a malformed message') expect(() => link.listener?.onMessage(records)).toThrow(RangeError);
      else link.drops = 1;
      await send(1, { handle: 9 });
      expect(await asked()).toBe('7/2 0@13 1@10');
      await respond();
      stored.resolve();
      failed.reject(new Error('full'));
      expect(await reported()).toMatchObject([
        { stream: 101, completedBytes: 0, started: [{ handle: 3 }, { handle: 4 }], stopped: [] },
      ]);
      expect(await send(2, { stream: 101, handle: 4 })).toEqual([
        report({ stream: 101, completedBytes: 2, progress: [safe(12, 4)] }),
      ]);
    },
  );

  it('stops the partitions that are removed, and all at its end', async () => {
    const { fetcher, clock, first, link, reported } = await streaming();
    fetcher.remove(first);
    expect(await reported()).toEqual([report({ stopped: [1] })]);
    await clock.until(fetcher.stop());
    fetcher.add(first, { topicId });
    expect([await reported(), link.listener, clock.pendingTimers, fetcher.partitionCount]).toEqual([
      [report({ stopped: [2] })],
      undefined,
      0,
      0,
    ]);
  });

  it('looks for changes again after the stream has been empty', async () => {
    const { link, clock, send, respond, reported } = await streaming();
    await send(0, { ended: [1, 2] });
    expect([await reported(500), clock.pendingTimers]).toEqual([[], 0]);
    await respond();
    link.brokerEpoch = 13;
    expect(await reported(500)).toMatchObject([{ brokerEpoch: 12 }, { brokerEpoch: 13 }]);
  });

  it('does not carry an unsent start or stop into the next stream', async () => {
    const { fetcher, clock, first, second, link, send, respond, reported } = await streaming();
    await send(0, { ended: [1] });
    clock.nextTurn(() => {
      fetcher.remove(second);
      link.listener?.onDown();
    });
    await respond([{}]);
    expect([await reported(), first.taken.length]).toEqual([[report({ stream: 101 })], 3]);
  });

  it('does not start a partition that is removed before the message is sent', async () => {
    const { fetcher, clock, second, respond, reported } = await setUp({ streams: true });
    clock.nextTurn(() => fetcher.remove(second));
    await respond([{}, {}]);
    expect(await reported()).toMatchObject([{ started: [{ partition: 0 }], stopped: [] }]);
  });

  it.each(['throttled', 'removed', 'truncated', 'only fetchable'])(
    'does not start a partition that is %s',
    async (state) => {
      const { fetcher, first, respond, reported } = await setUp({ streams: true });
      if (state === 'throttled') fetcher.add(first, { topicId, isThrottled: true });
      if (state === 'removed') fetcher.remove(first);
      if (state === 'only fetchable') Object.assign(first, { takeStreamed: undefined });
      await respond([state === 'truncated' ? { divergingEpoch: { epoch: 1, endOffset: 1 } } : { records }, {}]);
      expect(await reported()).toMatchObject([{ started: [{ partition: 1 }] }]);
    },
  );

  it('starts a partition with a backlog when it has reached the high watermark', async () => {
    const { respond, reported } = await setUp({ streams: true });
    for (const partition of [1, 0]) {
      await respond([backlog, {}]);
      expect(await reported(10)).toMatchObject([{ started: [{ partition }] }]);
    }
  });
});
