import { errorCodes } from '@streambus/kafka';
import type { Partition, PartitionSettings, StreamedAnswer } from '@streambus/replication';
import { describe, expect, it } from 'vitest';
import {
  batches,
  batchOf,
  type ControlledReplica,
  diverging,
  openReplica,
  response,
  track,
} from './controlled-replica.ts';

const outOfRange = (logStartOffset: number) => ({ errorCode: errorCodes.OFFSET_OUT_OF_RANGE, logStartOffset });
const ends = ({ logStartOffset, highWatermark, logEndOffset }: Partition) => [
  logStartOffset,
  highWatermark,
  logEndOffset,
];

/** Follows in epoch 5. Its records have the epochs 1, 1, 2, 3, and the first two are replicated. */
async function follower(settings?: Partial<PartitionSettings>): Promise<ControlledReplica> {
  const replica = (await openReplica(settings)).follow(5);
  await replica.take({ records: batches(0, 1, 1, 2, 3), highWatermark: 2 });
  replica.events.length = 0;
  return replica;
}

function stream(partition: Partition, changes: Partial<StreamedAnswer>, leaderEpoch = 5) {
  return partition.takeStreamed(leaderEpoch, { highWatermark: 0, logStartOffset: 0, records: batches(0), ...changes });
}

describe.each(['fetched', 'streamed'])('%s records', (way) => {
  const receive = (replica: ControlledReplica, changes: Partial<StreamedAnswer>): Promise<unknown> => {
    if (way === 'fetched') return replica.respond(changes);
    stream(replica.partition, changes);
    return replica.partition.whenStored(replica.partition.logEndOffset);
  };

  it.each([
    ['acked', /^sync /],
    ['acked', /^write /],
    ['os', /^write /],
    ['acked', /^memory begin/],
  ] as const)('are neither reported nor readable under the policy %s while %s is pending', async (kind, operation) => {
    const replica = (await openReplica({ log: { sync: { kind } } })).follow(5);
    const { partition, clock } = replica;
    const from = operation.test('memory begin') ? 0 : 1;
    if (from > 0) await replica.take({ records: batches(0, 5) });
    const release = replica.hold(operation);
    const waits = [receive(replica, { records: batches(from, 5), highWatermark: 9 }), partition.whenFetchable()].map(
      track,
    );
    const state = () => [
      partition.safePosition(5)?.safeEndOffset,
      partition.highWatermark,
      partition.nextFetch()?.fetchOffset,
      ...waits.map((wait) => wait()),
    ];
    await clock.settle();
    stream(partition, { highWatermark: 9 });
    stream(partition, { highWatermark: 0 });
    expect(state()).toEqual([from, from, undefined, 'pending', 'pending']);
    await release();
    expect(state()).toEqual([from + 1, from + 1, from + 1, 'resolved', 'resolved']);
  });

  it('do not wait for a sync that the policy does not require', async () => {
    const replica = await follower({ log: { sync: { kind: 'os' } } });
    replica.hold(/^sync /);
    await replica.clock.until(receive(replica, { records: batches(4, 5) }));
    expect(replica.partition.safePosition(5)).toEqual({ safeEndOffset: 5, logStartOffset: 0 });
  });

  // Under `acked` a write includes its sync, so it takes a change of the policy to tell written from durable.
  it('are not reported while they are written but not synced', async () => {
    const replica = await follower({ log: { sync: { kind: 'os' } } });
    const { partition, clock } = replica;
    await clock.until(partition.flush());
    const release = replica.hold(/^sync /);
    await clock.until(receive(replica, { records: batches(4, 5) }));
    const state = () => {
      stream(partition, { highWatermark: 5 });
      partition.configure(partition.settings);
      return [partition.safePosition(5)?.safeEndOffset, partition.highWatermark, partition.nextFetch()?.fetchOffset];
    };
    partition.configure({ ...partition.settings, log: {} });
    const fetchable = track(partition.whenFetchable());
    await clock.settle();
    expect([...state(), fetchable()]).toEqual([4, 4, undefined, 'pending']);
    await release();
    expect([...state(), fetchable()]).toEqual([5, 5, 5, 'resolved']);
  });

  it('are never reported after a failed sync', async () => {
    const replica = await follower();
    const { partition } = replica;
    replica.disk.failNext({ operation: 'sync', code: 'DISK_IO' });
    const outcome = receive(replica, { records: batches(4, 5), highWatermark: 5 }).catch((error: unknown) => error);
    expect(await replica.clock.until(outcome)).toMatchObject(
      way === 'fetched' ? { kind: 'failed' } : { code: 'PARTITION_STORAGE_FAILED' },
    );
    expect([partition.safePosition(5), partition.nextFetch(), partition.highWatermark]).toEqual([
      undefined,
      undefined,
      4,
    ]);
    expect(replica.events).toEqual(['high watermark 4', 'write failure']);
  });

  it.each([
    ['leave a gap', batches(5, 5)],
    ['overlap', batchOf(2, { baseOffset: 3, partitionLeaderEpoch: 5 })],
    ['have an earlier epoch than the log', batches(4, 2)],
    ['have a later epoch than the leader', batches(4, 6)],
    ['are incomplete', batches(4, 5).subarray(0, -1)],
  ])('change nothing if they %s', async (_, records) => {
    const replica = await follower();
    const sent = { records, highWatermark: 4, logStartOffset: 1 };
    expect(way === 'fetched' ? await replica.take(sent) : stream(replica.partition, sent)).toMatchObject({
      kind: 'failed',
    });
    expect(ends(replica.partition)).toEqual([0, 2, 4]);
  });

  it('stop at the first batch that the write queue refuses', async () => {
    const sizeBytes = batches(0, 5).length;
    const replica = (await openReplica({ log: { maxQueuedBytes: sizeBytes } })).follow(5);
    const { partition } = replica;
    const sent = { records: batches(0, 5, 5, 5) };
    if (way === 'fetched') expect(await replica.take(sent)).toEqual({ kind: 'appended', sizeBytes });
    else expect(stream(partition, sent)).toMatchObject({ kind: 'failed' });
    expect([...partition.producers]).toMatchObject([{ batches: [{ lastOffset: 0 }] }]);
    expect(partition.counters).toMatchObject({ replicatedBatches: 1, replicatedBytes: sizeBytes });
  });

  it.each<[string, number, (replica: ControlledReplica) => Promise<unknown>]>([
    ['the next response', 1, (replica) => receive(replica, { logStartOffset: 1 })],
    ['maintenance', 1, ({ partition }) => partition.maintain()],
    ['a restart of the log', 9, (replica) => replica.respond(outOfRange(9))],
  ])('leave a log start that could not be saved unreported until %s', async (_, startOffset, save) => {
    const replica = await follower();
    const { partition, clock } = replica;
    const reported = () => [partition.safePosition(5)?.logStartOffset, partition.nextFetch()?.logStartOffset];
    for (let attempt = 0; attempt < 2; attempt++) {
      replica.disk.failNext({ operation: 'write', code: 'DISK_FULL', pathIncludes: 'log-checkpoint' });
      await clock.until(receive(replica, { logStartOffset: 1 }));
      await clock.settle();
      expect(reported()).toEqual([0, 0]);
    }
    await clock.until(save(replica));
    await clock.settle();
    expect(reported()).toEqual([startOffset, startOffset]);
    expect((await replica.crashAndOpen()).logStartOffset).toBe(startOffset);
  });

  it('move the log start at most to the end of the log', async () => {
    const replica = await follower();
    await replica.clock.until(receive(replica, { logStartOffset: 9 }));
    expect(ends(replica.partition)).toEqual([4, 4, 4]);
    expect(replica.partition.epochs).toEqual([{ epoch: 3, startOffset: 4 }]);
  });
});

describe('the log start of a follower', () => {
  it('is not reported by a fetch before it is durable', async () => {
    const replica = await follower();
    const release = replica.hold(/^sync/);
    const taken = track(replica.respond({ logStartOffset: 1 }));
    await replica.clock.settle();
    expect([taken(), replica.partition.nextFetch(), stream(replica.partition, {})]).toEqual([
      'pending',
      undefined,
      { kind: 'stale' },
    ]);
    await release();
    expect(replica.partition.nextFetch()).toEqual({
      currentLeaderEpoch: 5,
      fetchOffset: 4,
      lastFetchedEpoch: 3,
      logStartOffset: 1,
    });
  });

  it('is not reported by a stream before it is durable, and reaches the latest offset', async () => {
    const replica = await follower();
    const { partition } = replica;
    const reported = () => [partition.safePosition(5)?.logStartOffset, partition.nextFetch()?.logStartOffset];
    const release = replica.hold(/^sync/);
    for (const logStartOffset of [1, 2]) {
      expect(stream(partition, { logStartOffset })).toEqual({ kind: 'unchanged' });
      await replica.clock.settle();
      expect(reported()).toEqual([0, 0]);
    }
    await release();
    expect(reported()).toEqual([2, 2]);
    expect((await replica.crashAndOpen()).logStartOffset).toBe(2);
  });
});

describe('a follower ignores', () => {
  it.each([{ currentLeaderEpoch: 4 }, { fetchOffset: 3 }, { lastFetchedEpoch: 2 }])(
    'the response to another fetch: %o',
    async (other) => {
      const { partition } = await follower();
      const fetch = { ...(partition.nextFetch() ?? expect.fail()), ...other };
      expect(await partition.takeAnswer(fetch, response(diverging(1, 2)))).toEqual({ kind: 'stale' });
    },
  );

  it.each<[string, (replica: ControlledReplica) => unknown]>([
    ['follows in a later epoch', (replica) => replica.follow(6)],
    ['leads', (replica) => replica.lead({ leaderEpoch: 6 })],
    ['has resigned', ({ partition }) => partition.resign()],
    ['is closed', ({ partition }) => partition.close()],
    ['truncates', (replica) => replica.respond(diverging(1, 2))],
  ])('its leader once it %s', async (_, change) => {
    const replica = await follower();
    const { partition } = replica;
    const fetch = partition.nextFetch() ?? expect.fail();
    const sent = { records: batches(4, 5), highWatermark: 5 };
    change(replica);
    expect([partition.safePosition(5), stream(partition, sent)]).toEqual([undefined, { kind: 'stale' }]);
    expect(await partition.takeAnswer(fetch, response(sent))).toEqual({ kind: 'stale' });
    await replica.clock.settle();
    expect(partition.highWatermark).toBe(2);
  });

  it.each([
    [5, [1, 5, 5]],
    [6, [0, 4, 5]],
  ])('the offsets of a response only if the epoch changes during the sync (%i)', async (leaderEpoch, expected) => {
    const replica = await follower();
    const taken = replica.respond({ records: batches(4, 5), highWatermark: 5, logStartOffset: 1 });
    replica.follow(leaderEpoch);
    await replica.clock.until(taken);
    expect(ends(replica.partition)).toEqual(expected);
  });

  it('the offsets in an error, and in a response that finds a divergence', async () => {
    const replica = await follower();
    const offsets = { highWatermark: 9, logStartOffset: 1 };
    expect(await replica.take({ ...offsets, errorCode: errorCodes.FENCED_LEADER_EPOCH })).toMatchObject({
      kind: 'failed',
    });
    expect(await replica.take({ ...offsets, ...diverging(2, 9) })).toEqual({ kind: 'truncated', endOffset: 3 });
    expect(ends(replica.partition)).toEqual([0, 2, 3]);
  });

  it('a batch that begins before its empty log, if it is streamed or the epoch changes meanwhile', async () => {
    const replica = await follower();
    await replica.take(outOfRange(9));
    const records = batchOf(3, { baseOffset: 8, partitionLeaderEpoch: 5 });
    expect(stream(replica.partition, { records })).toEqual({ kind: 'stale' });
    const taken = replica.respond({ records });
    replica.follow(6);
    expect(await replica.clock.until(taken)).toEqual({ kind: 'stale' });
    expect(ends(replica.partition)).toEqual([8, 8, 8]);
  });
});

it('a follower fetches only while there is a leader, and knows no high watermark until that responds', async () => {
  const replica = (await openReplica()).follow(5, { leader: undefined });
  expect(replica.partition.nextFetch()).toBeUndefined();
  await replica.follow(5).take({ records: batches(0, 5) });
  expect([...ends(replica.partition), replica.partition.tombstonesFromOffset]).toEqual([0, 0, 1, 0]);
});

describe('a truncation', () => {
  it('down to the high watermark is no loss, and removes the epochs and producers of its records', async () => {
    const replica = (await follower()).follow(6, { uncleanEpoch: -1 });
    const { partition } = replica;
    expect(await replica.take(diverging(1, 2))).toEqual({ kind: 'truncated', endOffset: 2 });
    expect(partition.nextFetch()).toMatchObject({ fetchOffset: 2, lastFetchedEpoch: 1 });
    expect([...partition.producers]).toMatchObject([{ producerId: 1 }]);
    expect(replica.remembered).toEqual({ highWatermark: 2, epoch: { epoch: 1, startOffset: 0, endOffset: 2 } });
    expect(replica.events).toEqual([]);
    const grown: number[] = [];
    partition.onLogEnd(() => grown.push(partition.logEndOffset));
    await replica.take({ records: batches(2, 6) });
    expect(grown).toEqual([3]);
  });

  it('below the high watermark needs an unclean election after the last record', async () => {
    const replica = await follower();
    for (const leaderEpoch of [6, 6, 7]) {
      expect(await replica.follow(leaderEpoch, { uncleanEpoch: 3 }).take(diverging(1, 1))).toMatchObject({
        kind: 'failed',
      });
    }
    expect([ends(replica.partition), replica.errorCount]).toEqual([[0, 2, 4], 2]);
    await replica.follow(8, { uncleanEpoch: 4 }).take(diverging(1, 1));
    expect([ends(replica.partition), replica.events, replica.errorCount]).toEqual([[0, 1, 1], ['lost 1 to 2'], 3]);
  });

  it('below the log start restarts the log there', async () => {
    const replica = await follower();
    await replica.take({ logStartOffset: 2 });
    await replica.take(diverging(1, 1));
    expect([ends(replica.partition), replica.partition.epochs, replica.partition.counters.truncations]).toEqual([
      [1, 1, 1],
      [],
      1,
    ]);
  });

  it('to an empty log makes the next records wait for the memory again', async () => {
    const replica = (await openReplica()).follow(5);
    await replica.take({ records: batches(0, 1) });
    await replica.take(diverging(0, 0));
    expect(replica.remembered.highWatermark).toBeUndefined();
    await replica.take({ records: batches(0, 5) });
    expect(replica.remembered.highWatermark).toBe(0);
  });

  it('that fails is reported as failed', async () => {
    const replica = await follower();
    replica.disk.failNext({ operation: 'truncate', code: 'DISK_IO' });
    expect(await replica.take(diverging(1, 2))).toMatchObject({ kind: 'failed' });
  });

  it('stops the replica if the state cannot be rebuilt', async () => {
    const replica = await follower();
    for (const operation of ['open', 'stat'] as const)
      replica.disk.failNext({ operation, code: 'DISK_IO', pathIncludes: 'partition-state' });
    await replica.take(diverging(1, 2));
    expect(replica.partition).toMatchObject({ failure: { code: 'DISK_IO' }, damage: undefined });
    expect(replica.partition.nextFetch()).toBeUndefined();
  });

  it.each(['whenFetchable', 'close', 'destroy'] as const)('delays %s', async (method) => {
    const replica = await follower();
    const release = replica.hold(/^(open|stat) .*partition-state/);
    void replica.respond(diverging(1, 2));
    await replica.clock.settle();
    const called = track(replica.partition[method]());
    await replica.clock.settle();
    expect(called()).toBe('pending');
    await release();
    expect([called(), replica.partition.nextFetch()?.fetchOffset]).toEqual([
      'resolved',
      method === 'whenFetchable' ? 2 : undefined,
    ]);
  });
});

it.each([
  ['an append', { records: batches(4, 5, 5), highWatermark: 6 }, [0, 6, 6]],
  ['a truncation', diverging(2, 3), [0, 2, 3]],
  ['an unclean truncation', diverging(1, 1), [0, 1, 1]],
  ['a truncation of everything', diverging(0, 0), [0, 0, 0]],
  ['a restart', outOfRange(9), [9, 9, 9]],
])(
  '%s is durable when it resolves, and a power failure at any earlier step does not look like lost files',
  async (_, sent, expected) => {
    for (let step = 0, isDone = false; !isDone; step++) {
      const replica = await follower();
      let left = step;
      replica.before = (operation) =>
        /^(sync|memory)/.test(operation) && left-- === 0 ? new Promise(() => {}) : undefined;
      const taken = track(replica.respond(sent));
      await replica.clock.settle();
      isDone = taken() === 'resolved';
      const partition = await replica.crashAndOpen();
      expect(replica.missing, `step ${step}`).toBeUndefined();
      const known = [...partition.producers].flatMap((producer) => producer.batches);
      expect(known).toHaveLength(partition.logEndOffset - partition.logStartOffset);
      if (isDone) expect(ends(partition)).toEqual(expected);
      else expect(left).toBeLessThan(0);
    }
  },
);

it('records that a killed process left unsynced are durable before they are reported', async () => {
  const replica = await follower();
  replica.hold(/^sync /);
  stream(replica.partition, { records: batches(4, 5) });
  await replica.clock.settle();
  await replica.crashAndOpen('none');
  expect(replica.follow(5).partition.nextFetch()?.fetchOffset).toBe(5);
  expect(ends(await replica.crashAndOpen())).toEqual([0, 2, 5]);
});

it.each([
  [8, 'restarted'],
  [0, 'restarted'],
  [9, 'failed'],
  [-1, 'failed'],
])('an empty log at offset 9 that is out of range for a leader starting at %i is %s', async (logStartOffset, kind) => {
  const replica = (await openReplica()).follow(5);
  await replica.take(outOfRange(9));
  expect(await replica.take(outOfRange(logStartOffset))).toMatchObject({ kind });
});
