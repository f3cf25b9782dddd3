import { isDeepStrictEqual } from 'node:util';
import { sized } from '@streambus/runtime/seeds';
import { describe, expect, it } from 'vitest';
import { type ConfChangeSingle, ConfChangeTransition, ConfChangeType } from '../types/conf-change.ts';
import { type ConfState, createConfState, emptyConfState } from '../types/conf-state.ts';
import { emptyBytes } from '../types/entry.ts';
import { type NodeId, nodeId } from '../types/identifiers.ts';
import {
  type Membership,
  type MembershipStep,
  membershipAfter,
  stepOf,
  toConfState,
  toMembership,
  wasRemoved,
} from './membership.ts';
import { isQuorum } from './quorums.ts';

const { addNode, addLearnerNode, removeNode, updateNode } = ConfChangeType;
const ids = (...values: number[]): NodeId[] => values.map(nodeId);
const change = (type: ConfChangeType, id: number): ConfChangeSingle => ({ type, nodeId: nodeId(id) });
const enter = (...changes: ConfChangeSingle[]): MembershipStep => ({ kind: 'enter', changes, autoLeave: true });
const simple = (single: ConfChangeSingle): MembershipStep => ({ kind: 'simple', changes: [single] });

/** The long test has five. */
const size = sized(4, 5);
const nodes = ids(1, 2, 3, 4, 5).slice(0, size);
const singles = nodes.flatMap((id) =>
  [addNode, addLearnerNode, removeNode, updateNode].map((type) => change(type, id)),
);

/** Every membership in which each node is a voter, a learner or absent, with at least one voter. */
const memberships = Array.from({ length: 3 ** size }, (_, code) => {
  const having = (digit: number): NodeId[] => nodes.filter((id) => Math.floor(code / 3 ** (id - 1)) % 3 === digit);
  return toMembership(createConfState(having(1), having(2)));
}).filter(({ voters }) => voters.length > 0);

/** What the changes ask for, in the simplest terms. */
function requested(before: ConfState, changes: readonly ConfChangeSingle[]): ConfState {
  let { voters, learners } = before;
  for (const { type, nodeId: id } of changes.filter(({ type }) => type !== updateNode)) {
    voters = voters.filter((other) => other !== id).concat(type === addNode ? [id] : []);
    learners = learners.filter((other) => other !== id).concat(type === addLearnerNode ? [id] : []);
  }
  return createConfState(voters, learners);
}

/** Whether there is no way to split the nodes into a quorum of `a` and a quorum of `b`. */
function quorumsOverlap(a: ConfState, b: ConfState): boolean {
  for (let split = 0; split < 2 ** size; split += 1) {
    const isLeft = (id: NodeId): boolean => ((split >> (id - 1)) & 1) === 1;
    if (isQuorum(a, isLeft) && isQuorum(b, (id) => !isLeft(id))) return false;
  }
  return true;
}

function accepted(before: Membership, step: MembershipStep): Membership {
  const after = membershipAfter(before, step);
  if (typeof after === 'string') throw new Error(`${JSON.stringify({ before, step })} was refused: ${after}`);
  return after;
}

describe(`in every membership of ${size} nodes`, () => {
  it('each simple change gives the requested roles, keeps a voter, and keeps quorums overlapping', () => {
    const wrong = memberships.flatMap((before) =>
      singles.flatMap((single) => {
        const expected = requested(before, [single]);
        const after = membershipAfter(before, simple(single));
        const isRight =
          expected.voters.length === 0
            ? after === 'noVoterLeft'
            : isDeepStrictEqual(after, expected) && quorumsOverlap(before, expected);
        return isRight ? [] : [{ before, single, after }];
      }),
    );
    expect(wrong.slice(0, 3)).toEqual([]);
  });

  it('each joint change of two nodes does so too, and keeps the outgoing voters until it is left', () => {
    const isRight = (before: Membership, changes: readonly ConfChangeSingle[]): boolean => {
      const expected = requested(before, changes);
      if (expected.voters.length === 0) return membershipAfter(before, enter(...changes)) === 'noVoterLeft';
      const joint = accepted(before, enter(...changes));
      const after = accepted(joint, { kind: 'leave' });
      // Every quorum of the joint membership is then a quorum of both the old one and the new one.
      const spansBoth = `${joint.votersOutgoing}` === `${before.voters}` && `${joint.voters}` === `${after.voters}`;
      return spansBoth && `${after.voters}/${after.learners}` === `${expected.voters}/${expected.learners}`;
    };
    const pairs = singles.flatMap((first) => singles.map((second) => [first, second]));
    const wrong = memberships.flatMap((before) =>
      pairs.filter((changes) => !isRight(before, changes)).map((changes) => ({ before, changes })),
    );
    expect(wrong.slice(0, 3)).toEqual([]);
  });
});

describe('a membership', () => {
  const before = toMembership(createConfState(ids(1, 2, 3), ids(5)));
  const joint = accepted(before, enter(change(addLearnerNode, 3), change(addNode, 4)));

  it('lets a demoted voter vote until the joint membership is left', () => {
    const expected = { voters: [1, 2, 4], votersOutgoing: [1, 2, 3], learners: [5], learnersNext: [3] };
    expect(joint).toEqual({ ...expected, autoLeave: true });
    expect(accepted(joint, { kind: 'leave' })).toEqual(createConfState(ids(1, 2, 4), ids(3, 5)));
  });

  it('needs the joint step to replace a voter', () => {
    const after = accepted(joint, { kind: 'leave' });
    const overlaps = [quorumsOverlap(before, after), quorumsOverlap(before, joint), quorumsOverlap(joint, after)];
    expect(overlaps).toEqual([false, true, true]);
  });

  it('survives a round trip through ConfState, and is normalized on the way in', () => {
    expect(toMembership(toConfState(joint))).toEqual(joint);
    expect(toMembership({ ...joint, voters: ids(4, 1, 2, 4), addresses: { 1: 'a' } })).toStrictEqual(joint);
  });

  it('refuses a step that does not fit', () => {
    expect(membershipAfter(before, { kind: 'leave' })).toBe('nothingToLeave');
    expect(membershipAfter(joint, simple(change(addNode, 6)))).toBe('simpleWhileJoint');
    expect(membershipAfter(joint, enter())).toBe('enterWhileJoint');
    expect(membershipAfter(toMembership(emptyConfState), enter(change(addNode, 1)))).toBe('enterWithoutVoters');
  });

  it('skips a change of node 0, and throws for an unknown type', () => {
    expect(accepted(before, simple(change(addNode, 0)))).toEqual(before);
    expect(() => membershipAfter(before, simple(change(9 as ConfChangeType, 1)))).toThrow('membership change: 9');
  });

  it('treats a learner that was removed and added again as new, but not an outgoing voter', () => {
    const step = enter(...[3, 5].flatMap((id) => [change(removeNode, id), change(addNode, id)]));
    expect(ids(1, 3, 5).map((id) => wasRemoved(id, step, accepted(before, step)))).toEqual([false, false, true]);
  });

  it.each([
    [{ learners: ids(1) }, 'node 1 is learner and voter'],
    [{ learnersNext: ids(4) }, 'node 4 is to become a learner and is not an outgoing voter'],
    [{ autoLeave: true }, 'autoLeave is set in a configuration that is not joint'],
  ])('cannot have %o', (fields, message) => {
    expect(() => toMembership({ ...before, ...fields })).toThrow(message);
  });
});

it.each([
  [ConfChangeTransition.auto, 0, { kind: 'leave' }],
  [ConfChangeTransition.auto, 1, { kind: 'simple' }],
  [ConfChangeTransition.auto, 2, { kind: 'enter', autoLeave: true }],
  [ConfChangeTransition.jointImplicit, 0, { kind: 'enter', autoLeave: true }],
  [ConfChangeTransition.jointExplicit, 1, { kind: 'enter', autoLeave: false }],
])('transition %i with %i changes is the step %o', (transition, count, step) => {
  expect(stepOf({ transition, changes: singles.slice(0, count), context: emptyBytes })).toMatchObject(step);
});
