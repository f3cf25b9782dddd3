import type { CompactionReport, CompactOptions, Partition } from '@streambus/replication';
import { silentLogger } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { createCleanerMeters } from './cleaner-metrics.ts';
import { startLogCleaner } from './log-cleaner.ts';

type Outcome = 'compacted' | 'stuck' | 'failed';

/** A partition with so much to compact, which notes when that is done. */
class Log {
  readonly topic: string;
  readonly partition = 0;
  leaderEpoch = 0;
  othersCompactedOffsets: readonly number[] = [];
  neededOffset = Number.POSITIVE_INFINITY;
  dirtyRatio: number;
  compactedOffset = 0;
  hasYielded: boolean | undefined;
  readonly #done: string[];
  readonly #outcome: Outcome;

  constructor(topic: string, dirtyRatio: number, done: string[], outcome: Outcome = 'compacted') {
    this.topic = topic;
    this.dirtyRatio = dirtyRatio;
    this.#done = done;
    this.#outcome = outcome;
  }

  get compactionBacklog() {
    const { dirtyRatio } = this;
    return { fromOffset: 0, endOffset: 10, dirtyBytes: 100, dirtyRatio, ageMs: 0, isDue: dirtyRatio > 0.5 };
  }

  async compact({ belowOffset = 10, shouldYield }: CompactOptions): Promise<CompactionReport> {
    this.hasYielded = shouldYield?.();
    this.#done.push(this.topic);
    if (this.#outcome === 'failed') throw new Error('its records cannot be read');
    if (this.#outcome === 'compacted') {
      this.compactedOffset = Math.min(10, belowOffset);
      if (this.compactedOffset === 10) this.dirtyRatio = 0;
    }
    const { compactedOffset } = this;
    return { compactedOffset, isAbandoned: false, readBytes: 100, keptBytes: 40, keys: 1, durationMs: 5 };
  }
}

function start(logs: readonly Log[], confirmSettings = async () => true, isCongested = false) {
  const clock = createManualClock();
  const meters = createCleanerMeters();
  const stop = startLogCleaner(
    { backoffMs: 1000, dedupeBufferBytes: 1000, bytesPerSecond: Number.POSITIVE_INFINITY },
    {
      clock,
      logger: silentLogger,
      meters,
      confirmSettings,
      isCongested: () => isCongested,
      partitions: {
        open: () => (logs as unknown as Partition[]).values() as Generator<Partition>,
        neededOffset: (log) => (log as unknown as Log).neededOffset,
      },
      othersCompactedOffsets: async (log) => (log as unknown as Log).othersCompactedOffsets,
    },
  );
  return { clock, meters, stop };
}

describe('the log cleaner', () => {
  it.each([
    ['yields to delayed producers', true, 0.8, true],
    ['does not yield without congestion', false, 0.8, false],
    ['does not yield while any log is far behind', true, 0.9, false],
  ])('%s', async (_, isCongested, otherDirtyRatio, hasYielded) => {
    const log = new Log('due', 0.6, []);
    const { clock, stop } = start([log, new Log('other', otherDirtyRatio, [])], undefined, isCongested);
    await clock.settle();
    expect(log.hasYielded).toBe(hasYielded);
    await stop();
  });

  it('compacts nothing while the cleanup policy may be stale', async () => {
    const done: string[] = [];
    let isCurrent = false;
    const { clock, stop } = start([new Log('dirty', 0.9, done)], async () => isCurrent);
    await clock.advance(3000);
    expect(done).toEqual([]);
    isCurrent = true;
    await clock.advance(1000);
    expect(done).toEqual(['dirty']);
    await stop();
  });

  it('waits while a service needs the records that it would compact', async () => {
    const done: string[] = [];
    const log = new Log('delayed', 0.9, done);
    log.neededOffset = 9;
    const { clock, stop } = start([log]);
    await clock.advance(3000);
    expect(done).toEqual([]);
    log.neededOffset = 10;
    await clock.advance(1000);
    expect(done).toEqual(['delayed']);
    await stop();
  });

  it('keeps records that a service begins to need after the log was found due', async () => {
    const log = new Log('delayed', 0.9, []);
    const { clock, stop } = start([log], async () => {
      log.neededOffset = 6;
      return true;
    });
    await clock.advance(3000);
    expect(log.compactedOffset).toBe(6);
    await stop();
  });

  it('compacts a follower whose records may be needed only as far as another replica is compacted', async () => {
    const log = Object.assign(new Log('delayed', 0.9, []), { leaderEpoch: -1, neededOffset: 0 });
    const { clock, stop } = start([log]);
    for (const leaderOffset of [0, 4, 10]) {
      log.othersCompactedOffsets = [0, leaderOffset];
      await clock.advance(3000);
      expect(log.compactedOffset).toBe(leaderOffset);
    }
    await stop();
  });

  it('compacts logs with the highest dirty ratio first, and checks again later', async () => {
    const done: string[] = [];
    const logs = [new Log('some', 0.6, done), new Log('clean', 0.4, done), new Log('dirtiest', 0.9, done)];
    const { clock, meters, stop } = start(logs);
    await clock.settle();
    expect(done).toEqual(['dirtiest', 'some']);
    expect(meters.maxDirtyRatio).toBe(0.4);
    for (const log of logs) log.dirtyRatio = 0.7;
    await clock.advance(999);
    expect(done).toHaveLength(2);
    await clock.advance(1);
    expect(done).toHaveLength(5);
    await stop();
    expect(clock.pendingTimers).toBe(0);
  });

  it('pauses a log that cannot be compacted or makes no progress', async () => {
    const done: string[] = [];
    const { clock, meters, stop } = start([
      new Log('failed', 0.9, done, 'failed'),
      new Log('stuck', 0.8, done, 'stuck'),
    ]);
    await clock.advance(60_000);
    expect(done).toEqual(['failed', 'stuck']);
    expect(meters.failed.value).toBe(1);
    await clock.advance(5 * 60_000);
    expect(done).toEqual(['failed', 'stuck', 'failed', 'stuck']);
    await stop();
  });
});
