import { isFull } from '@streambus/runtime/seeds';
import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { SimulatedCluster } from './simulated-cluster.ts';

const spread = (partitionCount: number, replicationFactor: number) =>
  ({ kind: 'automatic', partitionCount, replicationFactor }) as const;

/** Three brokers that have got their share of a topic. */
function threeBrokers(partitionCount: number): SimulatedCluster {
  const cluster = new SimulatedCluster([{ brokerId: 1 }, { brokerId: 2 }, { brokerId: 3 }]);
  cluster.createTopic('orders', spread(partitionCount, 3));
  expect(cluster.balance()).toEqual([]);
  return cluster;
}

function preferredOf(cluster: SimulatedCluster, brokerId: number): number {
  return [...cluster.replicas().values()].filter(([first]) => first === brokerId).length;
}

describe('a demoted broker', () => {
  function setDemoted(cluster: SimulatedCluster, brokerId: number, isDemoted: boolean): void {
    const { incarnation = '' } = cluster.state.brokers.get(brokerId) ?? {};
    const demotion = isDemoted ? ({ stage: 'recovering', symptom: 'disk', sinceMs: 0 } as const) : null;
    cluster.apply({ kind: 'updateBroker', brokerId, incarnation, demotion });
  }

  it('causes no moves by the traffic that others take over', () => {
    const cluster = threeBrokers(9);
    for (const name of cluster.replicas().keys()) cluster.traffic.set(name, 5_000_000);
    setDemoted(cluster, 3, true);
    expect(cluster.decide()).toMatchObject({ moves: [], waitsFor: 'the end of the demotion of broker 3' });
  });

  it('gets no replicas from full disks, and its share only afterwards', () => {
    const cluster = threeBrokers(12);
    for (const name of cluster.replicas().keys()) cluster.sizes.set(name, 70);
    cluster.join({ brokerId: 4 });
    setDemoted(cluster, 4, true);
    expect(cluster.balance()).toEqual([]);
    setDemoted(cluster, 4, false);
    cluster.balance();
    expect(cluster.loadOf(4)).toBe(9);
  });
});

describe('a broker that joins', () => {
  it('gets its share of replicas and leaders, with one copy for each', () => {
    const cluster = threeBrokers(12);
    cluster.join({ brokerId: 4 });
    const [first] = cluster.decide().moves;
    expect(first?.reason).toBe('broker 4 has 0 replicas, and its share is 9');
    expect(cluster.balance()).toHaveLength(9);
    expect([1, 2, 3, 4].map((id) => cluster.loadOf(id))).toEqual([9, 9, 9, 9]);
    for (const id of [1, 2, 3, 4]) expect(preferredOf(cluster, id)).toBeGreaterThanOrEqual(2);
  });

  it('looks at the partitions once for a rack that can take none, however many brokers it has', () => {
    const racks = [...'aaaaaaaaaaaa', ...'bbcc'];
    const cluster = new SimulatedCluster(racks.map((rack, index) => ({ brokerId: index + 1, rack })));
    cluster.createTopic('orders', spread(100, 3));
    using values = vi.spyOn(cluster.state.topics, 'values');
    const { moves, served } = cluster.decide();
    expect(moves).toEqual([]);
    expect(served).toHaveLength(racks.length);
    // Two for the simulated report of each broker, and one for partitions that are moving.
    expect(values).toHaveBeenCalledTimes(2 * racks.length + 1 + 1);
  });

  it('stays empty after an operator has moved everything off it', () => {
    const cluster = threeBrokers(12);
    cluster.join({ brokerId: 4 });
    cluster.balance();
    for (const [name, replicas] of cluster.replicas()) {
      const partition = Number(name.slice(name.lastIndexOf('-') + 1));
      const other = [1, 2, 3].find((id) => !replicas.includes(id)) ?? 0;
      const targetReplicas = replicas.map((id) => (id === 4 ? other : id));
      cluster.apply({ kind: 'beginReassignment', name: 'orders', partition, targetReplicas });
    }
    expect(cluster.decide()).toMatchObject({
      moves: [],
      waitsFor: expect.stringContaining('the balancer did not start'),
    });
    cluster.catchUp();
    expect(cluster.balance()).toEqual([]);
    expect(cluster.loadOf(4)).toBe(0);
    // Not even another loss fills it.
    cluster.leave(3);
    expect(cluster.balance()).toEqual([]);
  });
});

describe('a broker that is away', () => {
  it('loses its replicas to others, and gets its share when it returns', () => {
    const cluster = threeBrokers(4);
    cluster.join({ brokerId: 4 });
    cluster.balance();
    expect(cluster.loadOf(2)).toBe(3);
    cluster.leave(2);
    expect(new Set(cluster.balance().map(({ reason }) => reason))).toEqual(new Set(['broker 2 is down']));
    expect([1, 2, 3, 4].map((id) => cluster.loadOf(id))).toEqual([4, 0, 4, 4]);
    cluster.join({ brokerId: 2 });
    cluster.balance();
    expect([1, 2, 3, 4].map((id) => cluster.loadOf(id))).toEqual([3, 3, 3, 3]);
  });

  it('keeps its replicas where no broker can take them without sharing a rack', () => {
    const brokers = [1, 2, 3, 4].map((brokerId) => ({
      brokerId,
      rack: brokerId === 4 ? 'c' : ('ab'[brokerId % 2] ?? ''),
    }));
    const cluster = new SimulatedCluster(brokers);
    cluster.createTopic('orders', { kind: 'explicit', replicas: [[1, 2, 4]] });
    cluster.balance();
    cluster.leave(4);
    expect(cluster.balance()).toEqual([]);
  });

  it('does not keep a move to it going, nor others waiting', () => {
    const cluster = threeBrokers(12);
    cluster.join({ brokerId: 4 });
    cluster.begin(cluster.decide());
    cluster.leave(4);
    expect(cluster.decide().cancelled).toHaveLength(3);
    cluster.balance();
    expect(cluster.loadOf(4)).toBe(0);
  });
});

describe('a disk', () => {
  it('that is almost full gives partitions to the emptiest, and never more than is needed', () => {
    const cluster = new SimulatedCluster([1, 2, 3].map((brokerId) => ({ brokerId })));
    cluster.createTopic('orders', { kind: 'explicit', replicas: [[1], [1], [1], [2], [3]] });
    for (const [index, size] of [500, 250, 100, 600, 10].entries()) cluster.sizes.set(`orders-${index}`, size);
    for (const brokerId of [1, 2, 3]) cluster.begin({ ...cluster.decide(new Set(), 0), served: [brokerId] });
    const moves = cluster.balance();
    expect(moves).toEqual([
      expect.objectContaining({ partition: 0, from: [1], to: [3], reason: 'the disk of broker 1 is 85 % full' }),
    ]);
  });

  it('gets no replicas that would fill it', () => {
    const cluster = threeBrokers(3);
    for (const index of [0, 1, 2]) cluster.sizes.set(`orders-${index}`, 900);
    cluster.diskBytes = 3000;
    cluster.join({ brokerId: 4 });
    expect(cluster.balance()).toHaveLength(2);
    expect(cluster.usedBytes(4)).toBe(1800);
  });
});

describe('a busy broker', () => {
  function busyCluster(replicas: readonly (readonly number[])[], rates: readonly number[]): SimulatedCluster {
    const cluster = new SimulatedCluster([1, 2, 3].map((brokerId) => ({ brokerId })));
    cluster.createTopic('orders', { kind: 'explicit', replicas });
    for (const [index, rate] of rates.entries()) cluster.traffic.set(`orders-${index}`, rate);
    return cluster;
  }

  it('hands leaderships over without a copy', () => {
    const cluster = busyCluster(
      [
        [1, 2, 3],
        [1, 2, 3],
        [1, 2, 3],
        [2, 3, 1],
      ],
      [3e6, 4e6, 2e6, 1e6],
    );
    const moves = cluster.balance();
    expect(moves.map(({ partition, from, to }) => [partition, from[0], to[0]])).toEqual([
      [1, 1, 3],
      [2, 1, 2],
    ]);
    expect(moves[0]?.reason).toBe('producers write 9.0 MB/s to broker 1, and 0.5 to each of the others');
    for (const replicas of cluster.replicas().values()) expect(replicas.toSorted()).toEqual([1, 2, 3]);
  });

  it('keeps a single busy partition, which would make another broker as busy', () => {
    expect(busyCluster([[1, 2, 3]], [9e6]).balance()).toEqual([]);
  });

  it('is not one with little traffic', () => {
    expect(
      busyCluster(
        [
          [1, 2, 3],
          [1, 2, 3],
        ],
        [4e5, 4e5],
      ).balance(),
    ).toEqual([]);
  });
});

describe('whatever the cluster looks like', () => {
  const brokerCount = fc.integer({ min: 2, max: 7 });
  const clusters = brokerCount.chain((count) =>
    fc.record({
      brokers: fc.tuple(...Array.from({ length: count }, () => fc.constantFrom('a', 'b', 'c'))),
      shared: fc.boolean(),
      topics: fc.array(
        fc.record({ partitions: fc.integer({ min: 1, max: 9 }), replicas: fc.integer({ min: 1, max: 3 }) }),
        { minLength: 1, maxLength: 4 },
      ),
      sizes: fc.array(fc.integer({ min: 0, max: 300 }), { minLength: 1, maxLength: 9 }),
      rates: fc.array(fc.integer({ min: 0, max: 5_000_000 }), { minLength: 1, maxLength: 9 }),
      leaving: fc.option(fc.integer({ min: 1, max: count }), { nil: undefined }),
    }),
  );

  it('the moves end, none is undone, and racks and machines stay as separate', async () => {
    await fc.assert(
      fc.property(clusters, ({ brokers, shared, topics, sizes, rates, leaving }) => {
        const described = brokers.map((rack, index) => ({
          brokerId: index + 1,
          rack,
          ...(shared && index % 2 === 1 && { machine: index }),
        }));
        const cluster = new SimulatedCluster(described.slice(0, -1));
        const machines = new Set(described.slice(0, -1).map(({ brokerId, machine = brokerId }) => machine)).size;
        for (const [index, { partitions, replicas }] of topics.entries())
          cluster.createTopic(`t${index}`, spread(partitions, Math.min(replicas, machines)));
        for (const [index, name] of [...cluster.replicas().keys()].entries()) {
          cluster.sizes.set(name, sizes[index % sizes.length] ?? 0);
          cluster.traffic.set(name, rates[index % rates.length] ?? 0);
        }
        cluster.diskBytes = 3000;
        const newcomer = described.at(-1);
        if (newcomer !== undefined) cluster.join(newcomer);
        if (leaving !== undefined) cluster.leave(leaving);
        const racksOf = (replicas: readonly number[]): number => new Set(replicas.map((id) => brokers[id - 1])).size;
        const before = cluster.replicas();
        const left = new Set<string>();
        for (const { name, partition, from, to, reason } of cluster.balance()) {
          // Who gave a replica up may be the only one left to replace a broker.
          for (const id of reason.endsWith('is down') ? [] : to.filter((each) => !from.includes(each)))
            expect(left.has(`${name}-${partition} on ${id}`)).toBe(false);
          for (const id of from.filter((each) => !to.includes(each))) left.add(`${name}-${partition} on ${id}`);
        }
        for (const [name, replicas] of cluster.replicas())
          expect(racksOf(replicas)).toBeGreaterThanOrEqual(racksOf(before.get(name) ?? []));
        expect(cluster.balance()).toEqual([]);
      }),
      { numRuns: isFull() ? 300 : 60 },
    );
  });
});
