import {
  createMetadataStateMachine,
  type MetadataStateMachine,
  metadataFeature,
  supportedFeatures,
} from '@streambus/metadata';
import { silentLogger } from '@streambus/runtime';
import { createManualClock, type ManualClock } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { EligibleReplicaRemovals } from './eligible-replica-removals.ts';

const partitionCount = 1000;

/** Three brokers with a topic on all of them, of which broker 1 leads every partition, and what broker 1 asks of the metadata. */
class Bench {
  readonly clock: ManualClock = createManualClock();
  readonly machine: MetadataStateMachine = createMetadataStateMachine();
  readonly asked: (readonly number[])[] = [];
  readonly failures: Error[] = [];
  readonly absent: EligibleReplicaRemovals;

  constructor() {
    const { machine, clock } = this;
    const endpoints = [{ listener: 'k', host: 'h', port: 1 }];
    for (const brokerId of [1, 2, 3]) {
      machine.apply({ kind: 'registerBroker', brokerId, incarnation: 'a', endpoints, supportedFeatures });
      machine.apply({ kind: 'unfenceBroker', brokerId, incarnation: 'a' });
    }
    machine.apply({ kind: 'setFeatureLevel', name: metadataFeature, level: 1 });
    const replicas = Array.from({ length: partitionCount }, () => [1, 2, 3]);
    const topicId = '00000000-0000-4000-8000-000000000001';
    machine.apply({ kind: 'createTopic', name: 't', topicId, placement: { kind: 'explicit', replicas } });
    this.absent = new EligibleReplicaRemovals(1, {
      store: {
        get state() {
          return machine.state;
        },
        continueWithout: async (fields) => {
          this.asked.push(fields.absentBrokerIds);
          const failure = this.failures.shift();
          if (failure !== undefined) throw failure;
          machine.apply({ kind: 'continueWithout', ...fields });
          return { kind: 'continueWithout' };
        },
      },
      clock,
      logger: silentLogger,
    });
  }

  /** Every partition says that records wait for eligible replicas. */
  awaitAll(): void {
    for (const { eligibleReplicas } of this.#partitions) this.absent.request(eligibleReplicas);
  }

  get eligibleCount(): number {
    return this.#partitions.filter(({ eligibleReplicas }) => eligibleReplicas.length > 0).length;
  }

  get #partitions() {
    return this.machine.state.topics.get('t')?.partitions ?? [];
  }
}

describe('leaders whose records wait for eligible replicas', () => {
  it('remove the replicas of a lost broker with one entry for all partitions', async () => {
    const bench = new Bench();
    bench.machine.apply({ kind: 'fenceBroker', brokerId: 3, incarnation: 'a' });
    expect(bench.eligibleCount).toBe(partitionCount);
    bench.awaitAll();
    await bench.clock.settle();
    expect([bench.asked, bench.eligibleCount]).toEqual([[[3]], 0]);
  });

  it('retry after a failure', async () => {
    const bench = new Bench();
    bench.machine.apply({ kind: 'fenceBroker', brokerId: 3, incarnation: 'a' });
    bench.failures.push(new Error('nothing commits'));
    bench.awaitAll();
    await bench.clock.advance(1000);
    expect([bench.asked, bench.eligibleCount]).toEqual([[[3], [3]], 0]);
  });

  it('give an active broker time to catch up before they remove its replicas', async () => {
    const bench = new Bench();
    const identity = { brokerId: 3, incarnation: 'a' };
    bench.machine.apply({ kind: 'fenceBroker', ...identity });
    bench.machine.apply({ kind: 'unfenceBroker', ...identity });
    bench.awaitAll();
    await bench.clock.advance(499);
    expect(bench.asked).toEqual([]);
    await bench.clock.advance(1);
    expect([bench.asked, bench.eligibleCount]).toEqual([[[3]], 0]);
    bench.awaitAll();
    bench.absent.request([2]);
    await bench.clock.advance(1000);
    expect(bench.asked).toHaveLength(1);
    expect(bench.clock.pendingTimers).toBe(0);
  });
});
