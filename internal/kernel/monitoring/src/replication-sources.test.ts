import { emptyState } from '@streambus/metadata';
import { PartitionHealth } from '@streambus/partitions';
import type { FollowerProgress, Partition } from '@streambus/replication';
import type { Clock } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { limits } from '@streambus/settings';
import { describe, expect, it } from 'vitest';
import { createReplicationSources } from './replication-sources.ts';

/** As a leader knows them: how far each is, and when it had everything. */
function followers(...all: readonly (readonly [number, number, number])[]): FollowerProgress[] {
  const unheard = {
    brokerEpoch: -1,
    logStartOffset: -1,
    lastFetchMs: 0,
    leaderEndOffsetAtLastFetch: 0,
    markedEndOffset: 0,
    markedMs: 0,
  };
  return all.map(([brokerId, endOffset, lastCaughtUpMs]) => ({ ...unheard, brokerId, endOffset, lastCaughtUpMs }));
}

/** As far as a look sees of it. */
function partitionOf(known: Partial<Partition>): Partition {
  return {
    role: 'leader',
    logStartOffset: 10,
    queuedBytes: 7,
    highWatermarkAgeMs: 0,
    openTransactionSilenceMs: 0,
    followers: [],
    ...known,
  } as unknown as Partition;
}

function sourcesOf(open: () => Generator<Partition>, clock: Clock) {
  const broken = { topic: 'lost', partition: 0, error: new Error('no such disk') };
  return createReplicationSources({
    store: { state: emptyState() },
    partitions: {
      *inspect() {
        for (const partition of open()) yield { partition, error: undefined };
      },
      offline: () => [broken].values() as Generator<typeof broken>,
    },
    watch: { health: new PartitionHealth().counts },
    fetchers: { all: () => [] },
    followerServer: { sentBytes: new Map(), sessionCount: 0, partitionCount: 0 },
    clock,
    isController: () => false,
  });
}

describe('a look at all partitions', () => {
  it('tells of each follower the partition on which it is furthest behind', async () => {
    const clock = createManualClock({ monotonicMs: 1000 });
    const never = Number.NEGATIVE_INFINITY;
    const sources = sourcesOf(function* () {
      const [one, other] = [followers([3, 100, 0], [2, 90, 4000]), followers([2, 49, 2000], [4, -1, never])];
      yield partitionOf({ logEndOffset: 100, highWatermarkAgeMs: 20, followers: one });
      yield partitionOf({ logEndOffset: 50, highWatermarkAgeMs: 70, openTransactionSilenceMs: 900, followers: other });
      yield partitionOf({ role: 'follower', logEndOffset: 900 });
    }, clock);
    await clock.advance(4000);
    expect(await sources.replicas()).toEqual({
      leaderCount: 2,
      followerCount: 1,
      queuedAppendBytes: 21,
      maxQueuedAppendBytes: 3 * limits.maxQueuedAppendBytes,
      lags: [
        { follower: 2, lagRecords: 10, lagMs: 3000 },
        { follower: 3, lagRecords: 0, lagMs: 0 },
        // Nobody heard of it: it lacks everything that is kept, and for as long as somebody looks.
        { follower: 4, lagRecords: 40, lagMs: 4000 },
      ],
      highWatermarkAgeMs: 70,
      openTransactionSilenceMs: 900,
      failedReplicas: 1,
    });
  });

  it('lets others work in between', async () => {
    let nowMs = 0;
    let turns = 0;
    const manual = createManualClock();
    const clock: Clock = {
      ...manual,
      monotonicMs: () => nowMs,
      nextTurn(callback) {
        turns += 1;
        queueMicrotask(callback);
      },
    };
    const sources = sourcesOf(function* () {
      for (let index = 0; index < 10_000; index += 1) {
        nowMs += 0.01;
        yield partitionOf({ logEndOffset: 100 });
      }
    }, clock);
    await sources.replicas();
    // 100 ms of work, and no caller waits for longer than 2 ms and a few looks.
    expect(turns).toBeGreaterThanOrEqual(20);
  });
});
