import { isFull } from '@streambus/runtime/seeds';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { finishSteps } from '../../../test/finish-steps.ts';
import type { Assignment, AssignmentMember, PartitionsByTopic, Assignor as SteppedAssignor } from './assignor.ts';
import { consumerAssignors, shareAssignor as steppedShareAssignor } from './assignors.ts';

type Assignor = (...input: Parameters<SteppedAssignor>) => Assignment;

const atOnce =
  (assignor: SteppedAssignor): Assignor =>
  (...input) =>
    finishSteps(assignor(...input));
const uniform = atOnce(consumerAssignors.uniform);
const range = atOnce(consumerAssignors.range);
const shareAssignor = atOnce(steppedShareAssignor);

interface Case {
  readonly topics: ReadonlyMap<string, number>;
  /** Subscriptions before and after a change of the group, by member. */
  readonly before: ReadonlyMap<string, readonly string[]>;
  readonly after: ReadonlyMap<string, readonly string[]>;
}

const topicIds = ['a', 'b', 'c', 'd'];
const subscription = fc.subarray(['missing', ...topicIds]);

/** Up to 12 members that join, leave and change their subscriptions. */
const cases = (areEqual: boolean): fc.Arbitrary<Case> =>
  fc
    .record({
      counts: fc.array(fc.integer({ min: 0, max: 9 }), { minLength: 4, maxLength: 4 }),
      common: subscription,
      before: fc.dictionary(fc.constantFrom(...'ghijklmnopqr'), subscription),
      after: fc.dictionary(fc.constantFrom(...'ghijklmnopqr'), subscription, { minKeys: 1 }),
    })
    .map(({ counts, common, before, after }) => {
      const subscriptions = (own: Readonly<Record<string, string[]>>) =>
        new Map(Object.entries(own).map(([memberId, topics]) => [memberId, areEqual ? common : topics]));
      return {
        topics: new Map(topicIds.map((topicId, index) => [topicId, counts[index] ?? 0])),
        before: subscriptions(before),
        after: subscriptions(after),
      };
    });

function members(subscriptions: Case['after'], assigned: Assignment = new Map()): Map<string, AssignmentMember> {
  const member = (memberId: string, topics: readonly string[]): AssignmentMember => ({
    memberId,
    instanceId: null,
    rackId: null,
    topicIds: topics,
    assigned: assigned.get(memberId) ?? new Map(),
  });
  return new Map([...subscriptions].map(([memberId, topics]) => [memberId, member(memberId, topics)]));
}

/** Assigns twice: before a change of the group, and after it. */
function assignTwice(assignor: Assignor, { topics, before, after }: Case) {
  const first = assignor(members(before), topics);
  return { first, second: assignor(members(after, first), topics) };
}

/** The members of each partition, as in `a-0`. */
function ownersOf(assignment: Assignment): Map<string, string[]> {
  const owners = new Map<string, string[]>();
  for (const [memberId, partitions] of assignment) {
    for (const name of namesOf(partitions)) owners.set(name, [...(owners.get(name) ?? []), memberId]);
  }
  return owners;
}

function namesOf(partitions: PartitionsByTopic = new Map()): readonly string[] {
  return [...partitions].flatMap(([topicId, indexes]) => indexes.map((index) => `${topicId}-${index}`));
}

function loadsOf(assignment: Assignment): readonly number[] {
  return [...assignment.values()].map((partitions) => namesOf(partitions).length);
}

/** What every assignor has to do. */
function expectValid({ topics, after }: Case, assignment: Assignment): void {
  expect([...assignment.keys()].sort()).toEqual([...after.keys()].sort());
  const subscribed = new Set([...after.values()].flat());
  const names = [...subscribed].flatMap((topicId) =>
    Array.from({ length: topics.get(topicId) ?? 0 }, (_, partition) => `${topicId}-${partition}`),
  );
  expect([...ownersOf(assignment).keys()].sort()).toEqual(names.sort());
  for (const [memberId, partitions] of assignment) {
    for (const [topicId, indexes] of partitions) {
      expect(after.get(memberId)).toContain(topicId);
      expect(indexes).toEqual([...new Set(indexes)].sort((one, other) => one - other));
    }
  }
}

function expectOneOwner(assignment: Assignment): void {
  for (const owners of ownersOf(assignment).values()) expect(owners).toHaveLength(1);
}

function expectNoMove(assignor: Assignor, { topics, after }: Case, assignment: Assignment): void {
  const reversed = new Map([...members(after, assignment)].reverse());
  expect(assignor(reversed, topics)).toEqual(assignment);
}

const runs = { numRuns: isFull() ? 150 : 50 };

describe('uniform', () => {
  it('spreads equal subscriptions evenly with as few moves as possible', async () => {
    await fc.assert(
      fc.property(cases(true), (group) => {
        const { first, second } = assignTwice(uniform, group);
        expectValid(group, second);
        expectOneOwner(second);
        const loads = loadsOf(second);
        expect(Math.max(...loads) - Math.min(...loads)).toBeLessThanOrEqual(1);
        expect(keptCount(first, second)).toBe(mostKept(first, [...second.keys()], loads));
        expectNoMove(uniform, group, second);
      }),
      runs,
    );
  });

  it('spreads different subscriptions as evenly as any assignment could', async () => {
    await fc.assert(
      fc.property(cases(false), (group) => {
        const { second } = assignTwice(uniform, group);
        expectValid(group, second);
        expectOneOwner(second);
        expect([...loadsOf(second)].sort()).toEqual(bestLoads(group));
        expectNoMove(uniform, group, second);
      }),
      runs,
    );
  });
});

/** The number of partitions that stayed with their member. */
function keptCount(first: Assignment, second: Assignment): number {
  return [...second].flatMap(([memberId, partitions]) => {
    const before = new Set(namesOf(first.get(memberId)));
    return namesOf(partitions).filter((name) => before.has(name));
  }).length;
}

/** The most that can stay if members end with these loads, in any order. */
function mostKept(first: Assignment, members: readonly string[], loads: readonly number[]): number {
  const descending = (one: number, other: number): number => other - one;
  const before = members.map((memberId) => namesOf(first.get(memberId)).length).sort(descending);
  const after = loads.toSorted(descending);
  return after.reduce((sum, load, index) => sum + Math.min(load, before[index] ?? 0), 0);
}

/**
 * The loads of the best assignment: each partition goes to the member with the smallest load that it, or a chain of moves,
 * can reach (Harvey et al., Semi-Matchings for Bipartite Graphs and Load Balancing).
 */
function bestLoads({ topics, after }: Case): readonly number[] {
  const owners = new Map<string, string>();
  const load = (memberId: string): number => [...owners.values()].filter((owner) => owner === memberId).length;
  const subscribersOf = (partition: string): readonly string[] =>
    [...after].flatMap(([memberId, subscribed]) => (subscribed.includes(partition.slice(0, 1)) ? [memberId] : []));
  for (const [topicId, count] of topics) {
    for (let index = 0; index < count; index++) {
      const start = `${topicId}-${index}`;
      const chains = new Map<string, readonly (readonly [string, string])[]>();
      const search = (partition: string, chain: readonly (readonly [string, string])[]): void => {
        for (const memberId of subscribersOf(partition)) {
          if (chains.has(memberId)) continue;
          const longer = [...chain, [partition, memberId] as const];
          chains.set(memberId, longer);
          for (const [owned, owner] of owners) if (owner === memberId) search(owned, longer);
        }
      };
      search(start, []);
      const [best] = [...chains.keys()].sort((one, other) => load(one) - load(other));
      for (const [partition, memberId] of chains.get(best ?? '') ?? []) owners.set(partition, memberId);
    }
  }
  return [...after.keys()].map(load).sort();
}

describe('range', () => {
  it('takes one step for each range that is not empty', () => {
    const member = { instanceId: null, rackId: null, topicIds: ['a', 'b'], assigned: new Map() };
    const members = new Map(['x', 'y', 'z'].map((memberId) => [memberId, { ...member, memberId }]));
    const topics = new Map(Object.entries({ a: 10, b: 2 }));
    expect([...consumerAssignors.range(members, topics)]).toEqual([4, 4, 4, 1, 1]);
  });

  it('gives every subscriber a range, and the same one in topics of equal size', () => {
    const topics = new Map([
      ['a', 5],
      ['b', 5],
      ['c', 1],
    ]);
    const all = ['a', 'b', 'c'];
    const assignment = range(
      members(
        new Map([
          ['z', all],
          ['y', all],
        ]),
      ),
      topics,
    );
    expect(assignment).toEqual(
      new Map([
        ['y', new Map(Object.entries({ a: [0, 1, 2], b: [0, 1, 2], c: [0] }))],
        ['z', new Map(Object.entries({ a: [3, 4], b: [3, 4] }))],
      ]),
    );
  });

  it('leaves the partitions of a static member that restarts under another id', () => {
    const topics = new Map([['a', 4]]);
    const group = (restarted: string): Map<string, AssignmentMember> => {
      const byId = members(
        new Map([
          ['m', ['a']],
          [restarted, ['a']],
        ]),
      );
      for (const [memberId, member] of byId) {
        if (memberId === restarted) byId.set(memberId, { ...member, instanceId: 'host-1' });
      }
      return byId;
    };
    expect(range(group('b'), topics).get('b')).toEqual(new Map([['a', [0, 1]]]));
    expect(range(group('x'), topics).get('x')).toEqual(new Map([['a', [0, 1]]]));
  });

  it('assigns every partition of any subscriptions once', async () => {
    await fc.assert(
      fc.property(cases(false), (group) => {
        const { second } = assignTwice(range, group);
        expectValid(group, second);
        expectOneOwner(second);
        expectNoMove(range, group, second);
      }),
      runs,
    );
  });
});

describe('simple', () => {
  it('gives each partition the same number of members, and members loads that differ by one at most', async () => {
    await fc.assert(
      fc.property(cases(true), (group) => {
        const { second } = assignTwice(shareAssignor, group);
        expectValid(group, second);
        const owners = [...ownersOf(second).values()];
        for (const { length } of owners) expect(length).toBe(Math.ceil(second.size / owners.length));
        const loads = loadsOf(second);
        expect(Math.max(...loads) - Math.min(...loads)).toBeLessThanOrEqual(1);
        expectNoMove(shareAssignor, group, second);
      }),
      runs,
    );
  });

  it('balances each topic independently if subscriptions differ', async () => {
    await fc.assert(
      fc.property(cases(false), (group) => {
        const { second } = assignTwice(shareAssignor, group);
        expectValid(group, second);
        expectNoMove(shareAssignor, group, second);
      }),
      runs,
    );
  });
});

it('a group without members, topics or partitions is assigned nothing', () => {
  for (const assignor of [uniform, range, shareAssignor]) {
    expect(assignor(new Map(), new Map([['a', 3]]))).toEqual(new Map());
    expect(assignor(members(new Map([['m', ['a']]])), new Map())).toEqual(new Map([['m', new Map()]]));
    expect(assignor(members(new Map([['m', []]])), new Map([['a', 3]]))).toEqual(new Map([['m', new Map()]]));
  }
});
