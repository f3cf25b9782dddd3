import { describe, expect, it } from 'vitest';
import { type LeaderEffect, LeaderState, type LeaderStateSeed } from './leader-state.ts';
import type { IsrProposal, PartitionRegistration, RegisteredBroker } from './registration.ts';

const brokers = new Map<number, RegisteredBroker>(
  [1, 2, 3].map((brokerId) => [brokerId, { brokerEpoch: 10, incarnation: `${brokerId}-a`, isActive: true }]),
);

function registration(changes: Partial<PartitionRegistration> = {}): PartitionRegistration {
  return { leaderEpoch: 5, partitionEpoch: 20, replicas: [1, 2, 3], isr: [1, 2, 3], minInsyncReplicas: 2, ...changes };
}

function leader(changes: Partial<PartitionRegistration> = {}, seed: Partial<LeaderStateSeed> = {}): LeaderState {
  return new LeaderState({
    topic: 'orders',
    partition: 0,
    brokerId: 1,
    brokers: { find: (id) => brokers.get(id) },
    registration: registration(changes),
    epochStartOffset: 100,
    highWatermark: 90,
    lagTimeMaxMs: 1000,
    nowMs: 0,
    ...seed,
  });
}

function fetched(
  state: LeaderState,
  brokerId: number,
  endOffset: number,
  nowMs = 1,
  brokerEpoch = 10,
): readonly LeaderEffect[] {
  return state.fetched({ brokerId, brokerEpoch, endOffset, logStartOffset: 0 }, nowMs);
}

function raised(highWatermark: number): LeaderEffect {
  return { kind: 'raiseHighWatermark', highWatermark };
}

function proposalIn(effects: readonly LeaderEffect[]): IsrProposal {
  for (const effect of effects) if (effect.kind === 'proposeIsr') return effect.proposal;
  throw new Error(`nothing is proposed by ${JSON.stringify(effects)}`);
}

describe('the high watermark', () => {
  it('is what every member of the ISR has said to have in this epoch, the slowest of them', () => {
    const state = leader();
    expect(state.advanced(110, 120, 1)).toEqual([]);
    expect(fetched(state, 2, 120)).toEqual([]);
    expect(fetched(state, 3, 105)).toEqual([raised(105)]);
    expect(fetched(state, 3, 112)).toEqual([raised(110)]);
    expect(state.advanced(118, 120, 1)).toEqual([raised(112)]);
  });

  it('does not go back when a follower does, nor rise for one that is not in sync', () => {
    const state = leader({ isr: [1, 2] });
    state.advanced(110, 110, 1);
    expect(fetched(state, 2, 108)).toEqual([raised(108)]);
    expect(fetched(state, 2, 95)).toEqual([]);
    expect(state.highWatermark).toBe(108);
    expect(fetched(state, 3, 50)).toEqual([]);
    expect(fetched(state, 2, 110)).toEqual([raised(110)]);
  });

  it('stands while fewer are in sync than must be, whatever the replicas have (KIP-966)', () => {
    const state = leader({ isr: [1] });
    expect(state.advanced(110, 110, 1)).toEqual([]);
    const proposal = proposalIn(fetched(state, 2, 110));
    expect(state.highWatermark).toBe(90);
    expect(state.isEnoughInSync).toBe(false);
    expect(state.onResponse(proposal, { kind: 'accepted', partitionEpoch: 21, isr: [1, 2] }, 2)).toEqual([raised(110)]);
  });

  it('of a sole replica follows its own disk', () => {
    const state = leader({ replicas: [1], isr: [1], minInsyncReplicas: 1 });
    expect(state.advanced(110, 120, 1)).toEqual([raised(110)]);
  });

  it('of a new leader may be old: it says so until it has reached the start of the epoch (KIP-207)', () => {
    const state = leader({ isr: [1, 2] });
    state.advanced(100, 100, 1);
    expect(state.knowsHighWatermark).toBe(false);
    fetched(state, 2, 100);
    expect(state.knowsHighWatermark).toBe(true);
  });
});

it('waits for a replica that may have entered the ISR, as in the example of IsrState', () => {
  const state = leader({ isr: [1, 2] });
  state.advanced(110, 110, 1);
  fetched(state, 2, 110);
  const proposal = proposalIn(fetched(state, 3, 110));
  state.advanced(120, 120, 1);
  fetched(state, 2, 120);
  expect(state.highWatermark).toBe(110);
  state.onResponse(proposal, { kind: 'unknown' }, 2);
  expect(state.highWatermark).toBe(110);
  state.update(registration({ partitionEpoch: 21, isr: [1, 2] }));
  expect(state.highWatermark).toBe(120);
  state.update(registration({ partitionEpoch: 22, isr: [1], eligibleReplicas: [2] }));
  state.advanced(130, 130, 3);
  expect(state.highWatermark).toBe(120);
});

describe('an eligible replica outside the ISR (KIP-966)', () => {
  const eligible = { isr: [1, 2], eligibleReplicas: [3] };
  const awaited: LeaderEffect = { kind: 'awaitEligible', brokerIds: [3] };

  it('holds the high watermark back until it has caught up, or a registration drops it', () => {
    const state = leader(eligible);
    state.advanced(110, 110, 1);
    expect(fetched(state, 2, 110)).toEqual([awaited]);
    expect(fetched(state, 3, 104)).toEqual([raised(104)]);
    expect(state.update(registration({ partitionEpoch: 21, isr: [1, 2] }))).toEqual([raised(110)]);
  });

  it('is told once for each partition epoch, and again while it lasts', () => {
    const state = leader(eligible);
    state.advanced(110, 110, 1);
    expect(fetched(state, 2, 110)).toEqual([awaited]);
    expect(state.advanced(120, 120, 2)).toEqual([]);
    expect(fetched(state, 2, 120)).toEqual([]);
    expect(state.tick(3)).toEqual([awaited]);
  });

  it('is not abandoned while no record waits for it', () => {
    const state = leader(eligible, { highWatermark: 100 });
    expect(state.advanced(100, 100, 1)).toEqual([]);
    expect(fetched(state, 2, 100)).toEqual([]);
    expect(state.tick(2)).toEqual([]);
  });
});

describe('while a change of the ISR is under way (KIP-497)', () => {
  it('who is about to enter is waited for, until the change certainly did not happen', () => {
    const state = leader({ isr: [1, 2] });
    state.advanced(110, 110, 1);
    fetched(state, 2, 110);
    const proposal = proposalIn(fetched(state, 3, 110));
    state.advanced(115, 115, 1);
    expect(fetched(state, 2, 115)).toEqual([]);
    expect(state.onResponse(proposal, { kind: 'rejected' }, 2)).toEqual([raised(115)]);
  });

  it('who is about to leave is waited for, until the change has happened', () => {
    const state = leader();
    state.advanced(110, 110, 1);
    for (const brokerId of [2, 3]) fetched(state, brokerId, 105, 500);
    fetched(state, 2, 110, 1600);
    const proposal = proposalIn(state.tick(1601));
    expect(proposal).toMatchObject({ leaving: [3], entering: [], partitionEpoch: 20, leaderEpoch: 5 });
    expect(fetched(state, 2, 110, 1602)).toEqual([]);
    expect(state.onResponse(proposal, { kind: 'accepted', partitionEpoch: 21, isr: [1, 2] }, 1603)).toEqual([
      raised(110),
    ]);
  });

  it('a change with an unknown outcome counts until the partition epoch moves', () => {
    const state = leader({ isr: [1, 2] });
    state.advanced(110, 110, 1);
    fetched(state, 2, 110);
    const lost = proposalIn(fetched(state, 3, 110));
    expect(state.onResponse(lost, { kind: 'unknown' }, 2)).toEqual([]);
    state.advanced(115, 115, 1);
    expect(fetched(state, 2, 115, 3)).toEqual([]);
    const again = proposalIn(state.tick(200));
    expect(state.onResponse(again, { kind: 'rejected' }, 201)).toEqual([]);
    expect(state.update(registration({ partitionEpoch: 21, isr: [1, 2] }))).toEqual([raised(115)]);
  });

  it('one that a later registration has ended blocks no broker when its response comes', () => {
    const state = leader({ isr: [1] });
    state.advanced(110, 110, 1);
    const first = proposalIn(fetched(state, 2, 110, 1));
    fetched(state, 3, 110, 2);
    state.update(registration({ isr: [1], partitionEpoch: 21 }));
    const both = proposalIn(state.tick(3));
    expect(both.entering).toEqual([2, 3]);
    state.onResponse(first, { kind: 'rejected' }, 4);
    state.update(registration({ isr: [1], partitionEpoch: 22 }));
    expect(proposalIn(state.tick(5)).entering).toEqual([2, 3]);
  });

  it('one goes at a time, and a rejected one is not repeated at once', () => {
    const state = leader({ isr: [1], minInsyncReplicas: 1 });
    state.advanced(110, 110, 1);
    const proposal = proposalIn(fetched(state, 2, 110, 1));
    expect(fetched(state, 3, 110, 2)).toEqual([]);
    state.onResponse(proposal, { kind: 'rejected' }, 3);
    expect(fetched(state, 3, 110, 4)).toEqual([]);
    expect(proposalIn(state.tick(150)).entering).toEqual([2, 3]);
  });

  it('what is heard late changes nothing', () => {
    const state = leader({ isr: [1, 2] });
    state.advanced(110, 110, 1);
    const proposal = proposalIn(fetched(state, 3, 110));
    state.update(registration({ partitionEpoch: 23, isr: [1] }));
    for (const kind of ['rejected', 'unknown'] as const) expect(state.onResponse(proposal, { kind }, 2)).toEqual([]);
    state.onResponse(proposal, { kind: 'accepted', partitionEpoch: 21, isr: [1, 2, 3] }, 2);
    state.update(registration({ partitionEpoch: 22, isr: [1, 2] }));
    expect(state.registration).toMatchObject({ partitionEpoch: 23, isr: [1] });
    const ofAnother = { ...proposal, leaderEpoch: 4 };
    expect(state.onResponse(ofAnother, { kind: 'accepted', partitionEpoch: 99, isr: [1, 2, 3] }, 2)).toEqual([]);
  });

  it('those who wait are told when fewer are in sync than must be', () => {
    const state = leader({ isr: [1, 2] });
    expect(state.update(registration({ partitionEpoch: 21, isr: [1] }))).toEqual([{ kind: 'reportTooFewInSync' }]);
  });
});

describe('entering the ISR', () => {
  it('takes the high watermark and the start of the epoch: a new leader may know an old high watermark', () => {
    const state = leader();
    // Broker 3 has just left, and keeps up.
    state.update(registration({ isr: [1, 2], partitionEpoch: 21 }));
    state.advanced(120, 120, 1);
    expect(fetched(state, 3, 95)).toEqual([]);
    expect(fetched(state, 3, 99)).toEqual([]);
    expect(proposalIn(fetched(state, 3, 100))).toMatchObject({
      entering: [3],
      isr: [
        { brokerId: 1, incarnation: '1-a' },
        { brokerId: 2, incarnation: '2-a' },
        { brokerId: 3, incarnation: '3-a' },
      ],
    });
  });

  it('takes a fetch from after it left, where others took it out: what it had may be all that it will ever have', () => {
    const state = leader();
    state.advanced(110, 110, 1);
    fetched(state, 2, 110);
    fetched(state, 3, 110);
    state.update(registration({ isr: [1, 2], partitionEpoch: 21 }));
    expect(state.tick(2)).toEqual([]);
    expect(proposalIn(fetched(state, 3, 110, 3)).entering).toEqual([3]);
  });

  it('takes a fetch from after a loss was reported', () => {
    const state = leader({ isr: [1, 2] });
    state.advanced(110, 110, 1);
    fetched(state, 2, 110);
    const proposal = proposalIn(fetched(state, 3, 110));
    const lostReplicas = [{ brokerId: 3, partitionEpoch: 21 }];
    state.update(registration({ isr: [1, 2], partitionEpoch: 21, lostReplicas }));
    state.onResponse(proposal, { kind: 'rejected' }, 2);
    expect(state.tick(200)).toEqual([]);
    expect(fetched(state, 3, 40, 201)).toEqual([]);
    expect(proposalIn(fetched(state, 3, 110, 202)).entering).toEqual([3]);
  });

  it('is not for who would have to leave again: one that is silent and lacks what too few have', () => {
    const state = leader({ isr: [1, 2], replicas: [1, 2] });
    state.advanced(110, 110, 1);
    fetched(state, 2, 110, 5);
    state.advanced(111, 111, 6);
    const leaving = proposalIn(state.tick(1100));
    expect(leaving.leaving).toEqual([2]);
    state.onResponse(leaving, { kind: 'accepted', partitionEpoch: 21, isr: [1] }, 1101);
    expect(state.highWatermark).toBe(110);
    expect(state.tick(1350)).toEqual([]);
    expect(proposalIn(fetched(state, 2, 111, 1400)).entering).toEqual([2]);
  });

  it('is for the process that caught up, and for one that is not fenced (KIP-903)', () => {
    const view = new Map(brokers);
    const state = leader({ isr: [1, 2] }, { brokers: { find: (id) => view.get(id) } });
    state.advanced(110, 110, 1);
    view.set(3, { brokerEpoch: 10, incarnation: '3-a', isActive: false });
    expect(fetched(state, 3, 110)).toEqual([]);
    // It was started again, as the metadata knows; what its earlier process asked for comes late.
    view.set(3, { brokerEpoch: 30, incarnation: '3-b', isActive: true });
    expect(fetched(state, 3, 110)).toEqual([]);
    expect(fetched(state, 3, 80, 2, 30)).toEqual([]);
    expect(proposalIn(fetched(state, 3, 110, 3, 30)).isr.at(-1)).toEqual({ brokerId: 3, incarnation: '3-b' });
  });

  it('waits for the metadata where a process is newer than it knows', () => {
    const state = leader({ isr: [1, 2] });
    state.advanced(110, 110, 1);
    expect(fetched(state, 3, 110, 1, 40)).toEqual([]);
    expect(fetched(state, 3, 110, 1, 10)).toEqual([]);
    expect([...state.followers()].find(({ brokerId }) => brokerId === 3)).toMatchObject({ brokerEpoch: 40 });
  });
});

describe('leaving the ISR', () => {
  it('is for followers that have not caught up for too long, though under steady load none is ever at the end', () => {
    const state = leader();
    state.advanced(200, 200, 1);
    fetched(state, 2, 150, 400);
    fetched(state, 3, 150, 400);
    state.advanced(300, 300, 500);
    // Broker 2 has by now what the leader had at its fetch before.
    fetched(state, 2, 210, 900);
    fetched(state, 3, 190, 900);
    expect(proposalIn(state.tick(1350))).toMatchObject({ leaving: [3] });
  });

  it('is not for who has everything, however long ago it asked', () => {
    const state = leader();
    state.advanced(110, 110, 1);
    for (const brokerId of [2, 3]) fetched(state, brokerId, 110, 5);
    expect(state.tick(1_000_000)).toEqual([]);
  });

  it('is not for who had everything until now, and has not asked for long because nothing happened', () => {
    const state = leader();
    state.advanced(110, 110, 1);
    for (const brokerId of [2, 3]) fetched(state, brokerId, 110, 5);
    state.advanced(111, 111, 60_000);
    expect(state.tick(60_001)).toEqual([]);
    expect(proposalIn(state.tick(61_001)).leaving).toEqual([2, 3]);
  });

  it('gives a new leader time to hear of its followers', () => {
    const state = leader();
    state.advanced(110, 110, 1);
    expect(state.tick(1000)).toEqual([]);
    expect(proposalIn(state.tick(1001)).leaving).toEqual([2, 3]);
  });
});

describe('the progress of a follower', () => {
  const progressOf = (state: LeaderState, id: number) => [...state.followers()].find(({ brokerId }) => brokerId === id);

  it('is ignored from an earlier process than the registered one, and from a broker without a replica', () => {
    const state = leader({ isr: [1, 2] });
    state.advanced(110, 110, 1);
    expect([fetched(state, 2, 110, 1, 9), fetched(state, 4, 110), fetched(state, 1, 110)]).toEqual([[], [], []]);
    expect(progressOf(state, 2)).toMatchObject({ brokerEpoch: -1, endOffset: -1, logStartOffset: -1 });
    expect([1, 2, 4].map((id) => state.isReplica(id))).toEqual([false, true, false]);
  });

  it('counts if the metadata lacks the broker, but does not add it to the ISR', () => {
    const state = leader({ isr: [1, 2] }, { brokers: { find: () => undefined } });
    state.advanced(110, 110, 1);
    expect([fetched(state, 2, 105, 1, 0), fetched(state, 3, 110)]).toEqual([[raised(105)], []]);
    expect(proposalIn(state.tick(2000)).isr).toStrictEqual([{ brokerId: 1 }]);
  });

  it('counts with its latest report, even if that is lower', () => {
    const state = leader();
    state.advanced(110, 110, 1);
    for (const endOffset of [110, 95]) fetched(state, 2, endOffset);
    expect(fetched(state, 3, 110)).toEqual([raised(95)]);
  });

  it('shows when it was caught up, as in the example of noteFetch, and a new process inherits nothing', () => {
    const state = leader();
    const rows = [
      [100, 80, 10],
      [120, 90, 10],
      [120, 100, 10],
      [140, 120, 10],
      [140, 140, 10],
      [140, 130, 10],
      [140, 130, 11],
    ] as const;
    const caughtUpMs = rows.map(([leaderEnd, endOffset, brokerEpoch], index) => {
      state.advanced(100, leaderEnd, index + 1);
      fetched(state, 2, endOffset, index + 1, brokerEpoch);
      expect(progressOf(state, 2)).toMatchObject({ lastFetchMs: index + 1, leaderEndOffsetAtLastFetch: leaderEnd });
      state.advanced(100, leaderEnd, index + 1.5);
      return progressOf(state, 2)?.lastCaughtUpMs;
    });
    expect(caughtUpMs).toEqual([0, 0, 1, 3, 5, 5, Number.NEGATIVE_INFINITY]);
  });

  it.each([
    [
      {
        lostReplicas: [
          { brokerId: 2, partitionEpoch: 20 },
          { brokerId: 3, partitionEpoch: 21 },
        ],
      },
      [3],
    ],
    [{ isr: [1, 3] }, [2]],
    [{ isr: [1, 3], partitionEpoch: 19 }, []],
    [{}, []],
  ])('after the registration %j is forgotten for %j', (changes, brokerIds: number[]) => {
    const state = leader();
    for (const id of [2, 3]) fetched(state, id, 0);
    expect(state.update(registration({ partitionEpoch: 21, ...changes }))).toEqual(
      brokerIds.length > 0 ? [{ kind: 'forgetFollowers', brokerIds }] : [],
    );
    expect([2, 3].filter((id) => progressOf(state, id)?.endOffset === -1)).toEqual(brokerIds);
  });

  it('is kept if the leader has proposed its removal', () => {
    const state = leader();
    fetched(state, 2, 100);
    fetched(state, 3, 50);
    expect(proposalIn(state.tick(2000)).isr).toMatchObject([{ brokerId: 1 }, { brokerId: 2 }]);
    expect(state.tick(2001)).toEqual([]);
    expect(state.update(registration({ partitionEpoch: 21, isr: [1] }))).toEqual([
      { kind: 'forgetFollowers', brokerIds: [2] },
      { kind: 'reportTooFewInSync' },
    ]);
  });

  it('is awaited from a replica that a reassignment adds', () => {
    const state = leader({ replicas: [1, 2], isr: [1, 2] });
    fetched(state, 2, 100);
    state.update(registration({ partitionEpoch: 21 }));
    expect([state.advanced(100, 100, 1), fetched(state, 3, 100)]).toEqual([[], [raised(100)]]);
  });

  it('must reach the high watermark for the ISR, and adds no other replica', () => {
    const state = leader({ isr: [1], minInsyncReplicas: 1 });
    fetched(state, 3, 50);
    state.advanced(110, 120, 1);
    expect([fetched(state, 2, 110), fetched(state, 3, 109)]).toEqual([[], []]);
    expect(proposalIn(fetched(state, 3, 110))).toMatchObject({ isr: [{ brokerId: 1 }, { brokerId: 3 }], leaving: [] });
  });
});

describe('a proposal to add a replica', () => {
  function proposing() {
    const state = leader({ isr: [1], minInsyncReplicas: 1 });
    state.advanced(100, 100, 1);
    const proposal = proposalIn(fetched(state, 3, 100));
    expect(state.advanced(110, 110, 1)).toEqual([]);
    const update = (partitionEpoch: number) =>
      state.update(registration({ isr: [1], minInsyncReplicas: 1, partitionEpoch }));
    return { state, proposal, update };
  }

  it('is not ended by a repeated registration, nor by the response to an earlier proposal', () => {
    const { state, proposal, update } = proposing();
    expect(update(20)).toEqual([]);
    const earlier = { ...proposal, partitionEpoch: 19 };
    expect(state.onResponse(earlier, { kind: 'rejected' }, 2)).toEqual([]);
    expect(state.onResponse(earlier, { kind: 'accepted', partitionEpoch: 20, isr: [1, 2] }, 2)).toEqual([]);
    expect([state.tick(500), state.registration.isr]).toEqual([[], [1]]);
  });

  it('with an unknown outcome holds nothing back in a later partition epoch', () => {
    const { state, proposal, update } = proposing();
    expect(update(21)).toEqual([raised(110)]);
    state.onResponse(proposal, { kind: 'unknown' }, 2);
    expect(state.advanced(120, 120, 2)).toEqual([raised(120)]);
  });

  it.each([
    ['accepted', 2],
    ['rejected', 102],
    ['unknown', 102],
  ] as const)('that is %s at 2 ms allows the next at %i ms', (kind, nextMs) => {
    const { state, proposal } = proposing();
    fetched(state, 2, 110);
    state.onResponse(proposal, { kind, partitionEpoch: 21, isr: [1, 3] }, 2);
    expect([2, 101, 102].find((nowMs) => state.tick(nowMs).length > 0)).toBe(nextMs);
  });
});

it('awaits the slowest eligible replica, and names only those that lack records', () => {
  const state = leader(
    { replicas: [1, 4, 5, 6, 7], isr: [1], minInsyncReplicas: 1, eligibleReplicas: [4, 5, 6] },
    { epochStartOffset: 110 },
  );
  for (const [brokerId, endOffset] of [
    [4, 95],
    [5, 97],
    [6, 100],
  ] as const)
    fetched(state, brokerId, endOffset);
  expect(state.advanced(95, 110, 1)).toEqual([raised(95)]);
  expect(state.advanced(100, 110, 1)).toEqual([{ kind: 'awaitEligible', brokerIds: [4, 5] }]);
});

it('applies a new min.insync.replicas within the same partition epoch', () => {
  const state = leader({ isr: [1, 2] });
  expect(state.update(registration({ isr: [1, 2], minInsyncReplicas: 3 }))).toEqual([{ kind: 'reportTooFewInSync' }]);
});

it('waits for no replica outside of a proposal, and ignores a response of another leader epoch', () => {
  const state = leader({ isr: [1], minInsyncReplicas: 1 });
  state.advanced(100, 110, 1);
  const proposal = proposalIn(fetched(state, 3, 110));
  state.onResponse({ ...proposal, leaderEpoch: 4 }, { kind: 'accepted', partitionEpoch: 21, isr: [1, 2] }, 2);
  expect(state.advanced(110, 110, 2)).toEqual([raised(110)]);
});

it.each([
  [20, 95],
  [21, -1],
  [22, -1],
  [23, -1],
])(
  'from partition epoch 20 to 23, a follower that lost records in epoch %i counts as at %i',
  (partitionEpoch, endOffset) => {
    const state = leader({ isr: [1, 2] });
    fetched(state, 3, 95);
    state.update(registration({ isr: [1, 2], partitionEpoch: 23, lostReplicas: [{ brokerId: 3, partitionEpoch }] }));
    expect([...state.followers()].at(-1)).toMatchObject({ brokerId: 3, endOffset });
  },
);

it.each([{ isr: [1, 1] }, { isr: [1, 9] }])('the ISR $isr has only one copy, and acknowledges nothing', ({ isr }) => {
  const state = leader({ isr });
  expect([state.isEnoughInSync, state.advanced(110, 110, 1)]).toEqual([false, []]);
});

describe('a demoted follower', () => {
  const demoted = (...ids: number[]): Partial<LeaderStateSeed> => ({
    brokers: { find: (id) => ({ ...(brokers.get(id) as RegisteredBroker), isDemoted: ids.includes(id) }) },
  });

  it('is waited for until the metadata has removed it, and is not added back', () => {
    const state = leader({}, demoted(3));
    state.advanced(110, 110, 1);
    const proposal = proposalIn(state.tick(1));
    expect(proposal.leaving).toEqual([3]);
    expect(fetched(state, 2, 110)).toEqual([]);
    expect(state.onResponse(proposal, { kind: 'accepted', partitionEpoch: 21, isr: [1, 2] }, 1)).toEqual([raised(110)]);
    expect(fetched(state, 3, 110)).toEqual([]);
  });

  it.each([
    { isr: [1, 2, 3], minInsyncReplicas: 3 },
    { isr: [1, 3], minInsyncReplicas: 2 },
    { isr: [1, 3], minInsyncReplicas: 1 },
  ])('stays in, or returns to, the ISR $isr with a minimum of $minInsyncReplicas', (needed) => {
    expect(leader(needed, demoted(3)).tick(1)).toEqual([]);
    const without = leader({ ...needed, isr: needed.isr.slice(0, -1) }, demoted(3));
    expect(proposalIn(fetched(without, 3, 100)).entering).toEqual([3]);
  });

  it('stays if another follower leaves in the same change', () => {
    expect(proposalIn(leader({}, demoted(2, 3)).tick(1)).leaving).toEqual([2]);
    const state = leader({}, demoted(3));
    fetched(state, 3, 100);
    expect(proposalIn(state.tick(2000)).leaving).toEqual([2]);
  });
});
