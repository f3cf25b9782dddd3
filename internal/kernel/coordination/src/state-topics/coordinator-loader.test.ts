import { offsetsTopicName } from '@streambus/kafka';
import type { MetadataDelta } from '@streambus/metadata';
import type { Partition } from '@streambus/replication';
import { createManualClock, createRecordingLogger } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { CoordinatorLoader } from './coordinator-loader.ts';

/** The groups of broker 1, and what its coordinator is told. */
class Bench {
  readonly clock = createManualClock();
  readonly log = createRecordingLogger();
  readonly told: string[] = [];
  /** What loading a partition ends with, if not well. */
  readonly failures = new Map<number, Error>();
  readonly groups = new CoordinatorLoader({
    nodeId: 1,
    topic: offsetsTopicName,
    clock: this.clock,
    logger: this.log,
    partitions: { settled: async () => {}, lookup: () => ({ kind: 'absent' }) },
    coordinator: {
      load: async (partition) => {
        this.told.push(`load ${partition}`);
        const failure = this.failures.get(partition);
        if (failure !== undefined) throw failure;
      },
      unload: (partition) => void this.told.push(`unload ${partition}`),
    },
  });

  /** The metadata gives a partition another leader. */
  async lead(
    partition: number,
    leader: number | undefined,
    leaderEpoch: number,
    name = offsetsTopicName,
  ): Promise<void> {
    const after = { leader, leaderEpoch };
    this.groups.follow({ partitions: [{ name, partition, after }] } as unknown as MetadataDelta);
    await this.clock.settle();
  }
}

describe('the groups that a broker leads', () => {
  it('are loaded when it begins to lead, and unloaded when it no longer does', async () => {
    const bench = new Bench();
    await bench.lead(0, 1, 3);
    await bench.lead(1, 2, 3);
    await bench.lead(0, 2, 4);
    await bench.lead(0, undefined, 5);
    expect(bench.told).toEqual(['load 0', 'unload 0']);
  });

  it('are read again when another may have led meanwhile', async () => {
    const bench = new Bench();
    await bench.lead(0, 1, 3);
    await bench.lead(0, 1, 3);
    await bench.lead(0, 1, 5);
    expect(bench.told).toEqual(['load 0', 'unload 0', 'load 0']);
  });

  it('are those of its topic alone', async () => {
    const bench = new Bench();
    await bench.lead(0, 1, 3, 'orders');
    expect(bench.told).toEqual([]);
  });

  it('are not loaded when leadership is lost before the partition is open', async () => {
    const bench = new Bench();
    const opened = Promise.withResolvers<void>();
    const told: string[] = [];
    const groups = new CoordinatorLoader({
      nodeId: 1,
      topic: offsetsTopicName,
      clock: bench.clock,
      logger: bench.log,
      partitions: { settled: () => opened.promise, lookup: () => ({ kind: 'absent' }) },
      coordinator: { load: async (partition) => void told.push(`load ${partition}`), unload: () => {} },
    });
    const step = (leader: number, leaderEpoch: number): void =>
      groups.follow({
        partitions: [{ name: offsetsTopicName, partition: 0, after: { leader, leaderEpoch } }],
      } as never);
    step(1, 3);
    step(2, 4);
    opened.resolve();
    await groups.loaded();
    await bench.clock.settle();
    expect(told).toEqual([]);
  });

  it('that cannot be read are logged once, and retried on a later request', async () => {
    const bench = new Bench();
    bench.failures.set(0, new Error('a flipped bit'));
    await bench.lead(0, 1, 3);
    await bench.lead(1, 1, 3);
    await bench.groups.loaded();
    expect([bench.groups.isUnreadable(0), bench.groups.isUnreadable(1)]).toEqual([true, false]);
    await bench.clock.advance(5000);
    await bench.groups.loaded();
    expect(bench.log.lines.filter(({ level }) => level === 'error')).toHaveLength(1);
    bench.failures.clear();
    await bench.clock.advance(5000);
    await bench.groups.loaded();
    expect(bench.groups.isUnreadable(0)).toBe(false);
    expect(bench.told).toEqual(['load 0', 'load 1', 'load 0', 'load 0']);
  });

  it('are not waited for while their partition has to hear from other replicas, and are served when it has', async () => {
    const clock = createManualClock();
    const loading = Promise.withResolvers<void>();
    let latestOffset: number | undefined;
    const groups = new CoordinatorLoader({
      nodeId: 1,
      topic: offsetsTopicName,
      clock,
      logger: createRecordingLogger(),
      partitions: {
        settled: async () => {},
        lookup: () => ({ kind: 'leading', partition: { latestOffset } as unknown as Partition }),
      },
      coordinator: { load: () => loading.promise, unload: () => {} },
    });
    const after = { leader: 1, leaderEpoch: 3 };
    groups.follow({ partitions: [{ name: offsetsTopicName, partition: 0, after }] } as unknown as MetadataDelta);
    let isOver = false;
    const waiting = groups.loaded().then(() => {
      isOver = true;
    });
    await clock.settle();
    expect(isOver).toBe(false);
    await clock.advance(500);
    await waiting;
    latestOffset = 7;
    loading.resolve();
    await clock.settle();
    expect([groups.isUnreadable(0), clock.pendingTimers]).toEqual([false, 0]);
  });
});
