import { describe, expect, it } from 'vitest';
import { choosePromotions, chooseReplacement, type MemberStatus, planRemoval, wantedVoterCount } from './voters.ts';

/**
 * Members by id: `V` votes, `L` learns and is ready, `l` learns and lags; `-` after it is one that is fenced, and a number the first broker on its
 * machine.
 */
function members(...kinds: readonly string[]): readonly MemberStatus[] {
  return kinds.map((kind, index) => ({
    id: index + 1,
    isVoter: kind.startsWith('V'),
    isLive: !kind.includes('-'),
    machine: Number(/\d/.exec(kind)?.[0] ?? index + 1),
    isCaughtUp: !kind.startsWith('l'),
  }));
}

const promote = (...ids: readonly number[]) => ids.map((id) => ({ type: 'promote', id }));
const remove = (id: number) => ({ type: 'remove', id });

describe('voters of the metadata quorum', () => {
  it('are one, three or five', () => {
    expect([1, 2, 3, 4, 5, 6, 100].map(wantedVoterCount)).toEqual([1, 1, 3, 3, 5, 5, 5]);
  });

  it.each([
    ['the second of two waits for a third', ['V', 'L'], []],
    ['both new ones of three vote at once', ['V', 'L', 'L'], [2, 3]],
    ['not while one of them lags', ['V', 'L', 'l'], []],
    ['nor while one of them is dead', ['V', 'L', 'L-'], []],
    ['the fourth learns', ['V', 'V', 'V', 'L'], []],
    ['with the fifth it votes', ['V', 'V', 'V', 'L', 'L'], [4, 5]],
    ['the sixth learns', ['V', 'V', 'V', 'V', 'V', 'L'], []],
    ['one that stands ready fills a gap', ['V', 'V', 'L', 'L'], [3]],
    ['two of three that are needed give an even number, so one does', ['V', 'V', 'L', 'L', 'l'], [3]],
    ['two that began a cluster stay as they are', ['V', 'V'], []],
    ['three on one machine have one vote', ['V', 'L1', 'L1'], []],
    ['of six on three machines one on each votes', ['V', 'L', 'L', 'L1', 'L2', 'L3'], [2, 3]],
    ['ten on three machines have three votes', ['V', 'V', 'V', 'L1', 'L2', 'L3', 'L1', 'L2', 'L3', 'L3'], []],
    ['another one on the machine votes while the first cannot', ['V', 'L-', 'L', 'L2'], [3, 4]],
  ])('after a broker joins: %s', (_, kinds, promoted) => {
    expect(choosePromotions(members(...kinds))).toEqual(promote(...promoted));
  });

  it.each([
    ['a ready learner gets it', ['V', 'V-', 'V', 'l', 'L'], 5],
    ['so does one on the same machine', ['V', 'V-', 'V', 'L2'], 4],
    ['no machine gets a second vote', ['V', 'V-', 'V', 'L1'], undefined],
    ['no fenced learner gets it', ['V', 'V-', 'V', 'L-'], undefined],
    ['a broker that is back keeps it', ['V', 'V', 'V', 'L'], undefined],
  ])('the vote of a lost broker: %s', (_, kinds, successor) => {
    const changes = successor === undefined ? [] : [{ type: 'demote', id: 2 }, ...promote(successor)];
    expect(chooseReplacement(members(...kinds), new Set([2]))).toEqual(changes);
  });

  it.each([
    ['a learner goes', ['V', 'V', 'V', 'L'], 4, [remove(4)]],
    ['another one votes in its place, in the same step', ['V', 'V', 'V', 'L'], 2, [remove(2), ...promote(4)]],
    ['a dead one goes', ['V', 'V', 'V-'], 3, [remove(3)]],
    ['one of five goes: four vote until there is a fifth', ['V', 'V', 'V', 'V', 'V'], 5, [remove(5)]],
    ['one of two goes', ['V', 'V'], 1, [remove(1)]],
    ['the learner of two takes over', ['V', 'L'], 1, [remove(1), ...promote(2)]],
    ['a ready learner makes up for a dead voter', ['V', 'V', 'V-', 'L'], 1, [remove(1), ...promote(4)]],
  ])('after a broker is removed: %s', (_, kinds, id, plan) => {
    expect(planRemoval(members(...kinds), id)).toEqual(plan);
  });

  it.each([
    [
      'a majority of the remaining voters is fenced',
      ['V', 'V', 'V-'],
      1,
      'only 1 of the 2 remaining voters would be running, which is not a majority; first start broker 3',
    ],
    ['no other member can vote', ['V', 'l'], 1, 'no broker that can vote would remain'],
    ['it is the only one', ['V'], 1, 'no broker that can vote would remain'],
  ])('a member is not removed while %s', (_, kinds, id, reason) => {
    expect(planRemoval(members(...kinds), id)).toContain(reason);
  });
});
