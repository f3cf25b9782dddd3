import { createMetadataStateMachine, type MetadataStateMachine } from '@streambus/metadata';
import { silentLogger } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { duePreferredElections, startLeaderRebalancing } from './leader-rebalancing.ts';

const topicId = '00000000-0000-4000-8000-000000000001';
const endpoints = [{ listener: 'k', host: 'h', port: 1 }];

/** Three brokers, and a topic whose partitions all prefer broker 1. */
function cluster(partitionCount: number): MetadataStateMachine {
  const machine = createMetadataStateMachine();
  for (const brokerId of [1, 2, 3]) start(machine, brokerId, 'first');
  const replicas = Array.from({ length: partitionCount }, () => [1, 2, 3]);
  machine.apply({ kind: 'createTopic', name: 't', topicId, placement: { kind: 'explicit', replicas } });
  return machine;
}

function start(machine: MetadataStateMachine, brokerId: number, incarnation: string): void {
  machine.apply({ kind: 'registerBroker', brokerId, incarnation, endpoints });
  machine.apply({ kind: 'unfenceBroker', brokerId, incarnation });
}

/** Its followers say that broker 1 has everything again. */
function catchUp(machine: MetadataStateMachine, partitions: readonly number[]): void {
  for (const partition of partitions) {
    const { partitionEpoch } = partitionsOf(machine)[partition] ?? {};
    const isr = [1, 2, 3].map((brokerId) => ({ brokerId }));
    if (partitionEpoch === undefined) throw new Error(`there is no partition ${partition}`);
    machine.apply({ kind: 'changePartition', name: 't', partition, partitionEpoch, isr });
  }
}

function partitionsOf({ state }: MetadataStateMachine): NonNullable<ReturnType<typeof state.topics.get>>['partitions'] {
  return state.topics.get('t')?.partitions ?? [];
}

function ledBy(machine: MetadataStateMachine, brokerId: number): number {
  return partitionsOf(machine).filter(({ leader }) => leader === brokerId).length;
}

const indexes = (count: number): number[] => Array.from({ length: count }, (_, index) => index);

describe('elections of preferred leaders', () => {
  const anybody = (): boolean => true;

  it('none for a broker that is fenced, draining or not in sync', () => {
    const machine = cluster(4);
    machine.apply({ kind: 'fenceBroker', brokerId: 1, incarnation: 'first' });
    expect(duePreferredElections(machine.state, 0, anybody)).toEqual([]);
    start(machine, 1, 'second');
    expect(duePreferredElections(machine.state, 0, anybody)).toEqual([]);
    catchUp(machine, [1, 3]);
    expect(duePreferredElections(machine.state, 0, anybody)).toEqual([
      { name: 't', partition: 1 },
      { name: 't', partition: 3 },
    ]);
    machine.apply({ kind: 'drainBroker', brokerId: 1, incarnation: 'second' });
    expect(duePreferredElections(machine.state, 0, anybody)).toEqual([]);
  });

  it('a tenth of the partitions in each step, and none below the tolerated percentage', () => {
    const machine = cluster(200);
    machine.apply({ kind: 'drainBroker', brokerId: 1, incarnation: 'first' });
    machine.apply({ kind: 'unfenceBroker', brokerId: 1, incarnation: 'first' });
    const first = duePreferredElections(machine.state, 10, anybody);
    expect(first).toHaveLength(20);
    machine.apply({
      kind: 'electPreferredLeaders',
      partitions: indexes(180).map((partition) => ({ name: 't', partition })),
    });
    expect(duePreferredElections(machine.state, 10, anybody)).toEqual([]);
    expect(duePreferredElections(machine.state, 9, anybody)).toHaveLength(20);
  });
});

describe('leader rebalancing', () => {
  it('waits for the delay, which begins again with a restart and with a new controller', async () => {
    const clock = createManualClock();
    const machine = cluster(5);
    const store = {
      get state() {
        return machine.state;
      },
      async electPreferredLeaders(fields: object) {
        machine.apply({ kind: 'electPreferredLeaders', ...fields });
        return { kind: 'electPreferredLeaders', elections: [] } as const;
      },
    };
    const options = { checkIntervalMs: 5000, toleratedPercentage: 0, delayMs: 60_000 };
    const elect = () => startLeaderRebalancing(options, { clock, logger: silentLogger, store });
    const restart = (from: string, to: string): void => {
      machine.apply({ kind: 'fenceBroker', brokerId: 1, incarnation: from });
      start(machine, 1, to);
      catchUp(machine, indexes(5));
    };
    const endFirst = elect();
    restart('first', 'second');
    await clock.advance(60_000);
    restart('second', 'third');
    await clock.advance(60_000);
    expect(ledBy(machine, 1)).toBe(0);
    endFirst();
    const endSecond = elect();
    await clock.advance(60_000);
    expect(ledBy(machine, 1)).toBe(0);
    await clock.advance(5000);
    expect(ledBy(machine, 1)).toBe(5);
    endSecond();
  });

  it('starts when a broker was active at two checks, with one entry for each step', async () => {
    const clock = createManualClock();
    const machine = cluster(150);
    machine.apply({ kind: 'fenceBroker', brokerId: 1, incarnation: 'first' });
    const entries: number[] = [];
    const end = startLeaderRebalancing(
      { checkIntervalMs: 5000, toleratedPercentage: 0 },
      {
        clock,
        logger: silentLogger,
        store: {
          get state() {
            return machine.state;
          },
          async electPreferredLeaders(fields) {
            entries.push(fields.partitions?.length ?? 0);
            const response = machine.apply({ kind: 'electPreferredLeaders', ...fields });
            if (response.status !== 'applied' || response.result.kind !== 'electPreferredLeaders')
              throw new Error('refused');
            return response.result;
          },
        },
      },
    );
    await clock.advance(5000);
    start(machine, 1, 'second');
    catchUp(machine, indexes(150));
    await clock.advance(5000);
    expect(ledBy(machine, 1)).toBe(0);
    await clock.advance(5000);
    expect(ledBy(machine, 1)).toBe(15);
    await clock.advance(60_000);
    expect(ledBy(machine, 1)).toBe(150);
    expect(entries).toEqual(Array.from({ length: 10 }, () => 15));
    end();
    machine.apply({ kind: 'drainBroker', brokerId: 1, incarnation: 'second' });
    machine.apply({ kind: 'unfenceBroker', brokerId: 1, incarnation: 'second' });
    await clock.advance(60_000);
    expect(ledBy(machine, 1)).toBe(0);
  });
});
