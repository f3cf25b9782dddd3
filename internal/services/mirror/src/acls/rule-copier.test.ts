import { createHash } from 'node:crypto';
import {
  type AccessRule,
  accessRuleKey,
  applyCommand,
  contentOf,
  emptyState,
  stateFromContent,
} from '@streambus/metadata';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { copyRules, planRules } from './rule-copier.ts';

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

it('deletes an ACL that the source cluster deletes, and never one that existed before', () => {
  const first = planRules([alice, bob], keyed(bob, carol), new Set());
  expect(first).toMatchObject({ add: [alice], remove: [] });
  const second = planRules([alice, bob], keyed(alice, bob, carol), new Set(first.marks));
  for (const { marks } of [first, second]) {
    const later = planRules([], keyed(alice, bob, carol), new Set(marks));
    expect(later).toEqual({ add: [], remove: [alice], marks: [] });
  }
});

it('copies an ACL again only if the copy was interrupted, not if it was deleted on the target', () => {
  const first = planRules([alice], keyed(), new Set());
  const again = planRules([alice], keyed(), new Set(first.marks));
  expect(again).toMatchObject({ add: [alice] });
  const copied = planRules([alice], keyed(alice), new Set(again.marks));
  const takenBack = planRules([alice], keyed(), new Set(copied.marks));
  expect(takenBack).toMatchObject({ add: [], remove: [] });
  expect(planRules([alice], keyed(), new Set(takenBack.marks))).toEqual(takenBack);
});

it('a deleted ACL disappears from two clusters that mirror each other, whichever looks first', () => {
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

it('hides the marks of registry ACLs from earlier versions, which would delete those ACLs', () => {
  const isRecognized = (one: AccessRule): boolean => {
    const earlierMark = createHash('sha256').update(accessRuleKey(one)).digest('base64url').slice(0, 12);
    return planRules([one], keyed(), new Set()).marks.includes(`${earlierMark}+`);
  };
  const types = ['topic', 'subject', 'registry'] as const;
  expect(types.map((resourceType) => isRecognized({ ...alice, resourceType }))).toEqual([true, false, false]);
});

/** A target cluster. @returns a function that copies the given ACLs of the source to it */
function createTarget({ allowsWithoutRule = false, onChange = (_rules: readonly AccessRule[]) => {} } = {}) {
  let state = stateFromContent({ ...contentOf(emptyState()), featureLevels: new Map([['streambus.metadata', 14]]) });
  const settings = new Map<string, string>();
  const store = {
    get state() {
      return { ...state, resourceConfigs: { mirror: new Map([['old', settings]]) } };
    },
    read: async () => state,
    async submit(command: Parameters<typeof applyCommand>[1]) {
      const applied = applyCommand(state, command);
      state = applied.state;
      onChange([...state.accessRules.values()]);
      return applied.answer;
    },
    async configureResource({ changes }: { changes: { key: string; value: string }[] }) {
      for (const { key, value } of changes) settings.set(key, value);
    },
  };
  return async (...rules: readonly AccessRule[]) => {
    const source = { accessRules: async () => rules, refresh() {}, identity: { clusterId: 'c', topicIds: [] } };
    const clock = createManualClock();
    const problem = await clock.until(copyRules('old', source as never, { clock, store, allowsWithoutRule } as never));
    return { problem, copied: [...state.accessRules.values()] };
  };
}

const invalid = rule(`User:${'x'.repeat(40_000)}`);
const problem = expect.stringContaining('the principal of an access rule');

it('copies the other ACLs when the target refuses an allow ACL', async () => {
  expect(await createTarget()(alice, invalid, bob)).toEqual({ problem, copied: [alice, bob] });
});

it('revokes access, but grants none, while the target refuses a deny ACL', async () => {
  const copy = createTarget();
  await copy(alice);
  const denied = { ...carol, permission: 'deny' } as const;
  expect(await copy(bob, { ...invalid, permission: 'deny' }, denied)).toEqual({ problem, copied: [denied] });
});

it('never leaves a resource without an ACL while it replaces one', async () => {
  const counts: number[] = [];
  const copy = createTarget({ allowsWithoutRule: true, onChange: (rules) => void counts.push(rules.length) });
  await copy(alice);
  await copy(bob);
  await copy({ ...carol, permission: 'deny' });
  expect(await copy(alice)).toEqual({ problem: '', copied: [alice] });
  expect(counts).not.toContain(0);
  expect(await copy()).toEqual({ problem: '', copied: [] });
});

it.each(['allow', 'deny'] as const)(
  'keeps the last ACL of a resource while an %s ACL is refused, only if the resource would be open',
  async (permission) => {
    const refused = { ...invalid, permission };
    const [closed, open] = [createTarget(), createTarget({ allowsWithoutRule: true })];
    for (const copy of [closed, open]) await copy(alice);
    expect(await closed(refused)).toEqual({ problem, copied: [] });
    expect(await open(refused)).toEqual({ problem, copied: [alice] });
    const covering = { ...carol, pattern: 'prefixed', resourceName: 'ord', permission: 'deny' } as const;
    expect(await open(refused, covering)).toEqual({ problem, copied: [covering] });
  },
);

it('keeps a deny ACL for as long as it keeps the allow ACL that it restricts', async () => {
  const copy = createTarget({ allowsWithoutRule: true });
  const everyone = { ...rule('User:*'), pattern: 'prefixed', resourceName: 'ord' } as const;
  const denied = { ...bob, permission: 'deny' } as const;
  await copy(everyone, denied, carol);
  expect((await copy(carol, invalid)).copied).toEqual(expect.arrayContaining([everyone, denied]));
  expect(await copy(carol)).toEqual({ problem: '', copied: [carol] });
});
