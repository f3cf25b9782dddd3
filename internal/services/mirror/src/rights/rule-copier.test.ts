import { type AccessRule, accessRuleKey } from '@streambus/metadata';
import { expect, it } from 'vitest';
import { planRules } from './rule-copier.ts';

const rule = (principal: string): AccessRule => ({
  resourceType: 'topic',
  pattern: 'literal',
  resourceName: 'orders',
  principal,
  host: '*',
  operation: 'read',
  permission: 'allow',
});
const keyed = (...rules: readonly AccessRule[]) => new Map(rules.map((one) => [accessRuleKey(one), one]));

const [alice, bob, carol] = ['User:alice', 'User:bob', 'User:carol'].map(rule) as [AccessRule, AccessRule, AccessRule];

it('takes back a right that the other cluster takes back, and never one that was here before', () => {
  const first = planRules([alice, bob], keyed(bob, carol), new Set());
  expect(first).toMatchObject({ add: [alice], remove: [] });
  const second = planRules([alice, bob], keyed(alice, bob, carol), new Set(first.marks));
  for (const { marks } of [first, second]) {
    const later = planRules([], keyed(alice, bob, carol), new Set(marks));
    expect(later).toEqual({ add: [], remove: [alice], marks: [] });
  }
});

it('copies a right again only if the copy was interrupted, not if it was taken back here', () => {
  const first = planRules([alice], keyed(), new Set());
  const again = planRules([alice], keyed(), new Set(first.marks));
  expect(again).toMatchObject({ add: [alice] });
  const copied = planRules([alice], keyed(alice), new Set(again.marks));
  const takenBack = planRules([alice], keyed(), new Set(copied.marks));
  expect(takenBack).toMatchObject({ add: [], remove: [] });
  expect(planRules([alice], keyed(), new Set(takenBack.marks))).toEqual(takenBack);
});

it('a right that is taken back disappears from two clusters that mirror each other, whichever looks first', () => {
  for (const order of ['first second', 'second first']) {
    const clusters = { first: new Map(keyed(alice)), second: new Map(keyed()) };
    const marks = { first: new Set<string>(), second: new Set<string>() };
    const copy = (to: 'first' | 'second'): void => {
      const from = to === 'first' ? 'second' : 'first';
      const plan = planRules([...clusters[from].values()], clusters[to], marks[to]);
      for (const one of plan.add) clusters[to].set(accessRuleKey(one), one);
      for (const one of plan.remove) clusters[to].delete(accessRuleKey(one));
      marks[to] = new Set(plan.marks);
    };
    const round = (): void => {
      for (const name of order.split(' ')) copy(name as 'first' | 'second');
    };
    round();
    round();
    expect(clusters.second.size).toBe(1);
    clusters.first.clear();
    round();
    round();
    expect([clusters.first.size, clusters.second.size]).toEqual([0, 0]);
  }
});
