import { emptyState } from '@streambus/metadata';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { copyKinds } from './item-copier.ts';

it.each([
  [true, ['ann'], ''],
  [false, [], 'new users are not copied until the ACLs are'],
])('with complete ACLs %s, the new users that are copied are %j', async (hasAcls, users, problem) => {
  const copied: string[] = [];
  const { resourceConfigs, ...state } = emptyState();
  const store = {
    state: { ...state, resourceConfigs: { ...resourceConfigs, mirror: new Map([['old', new Map()]]) } },
    submit: async () => ({ status: 'applied' }),
    changeScramCredentials: async ({ set }: { set: { user: string }[] }) => copied.push(...set.map(({ user }) => user)),
  };
  const credentials = JSON.stringify([['SCRAM-SHA-256', 4096, ['', '', ''], false]]);
  const source = {
    itemsOfMajority: async (title: string) => new Map(title === 'users' ? [['ann', credentials]] : []),
    refresh() {},
    identity: { clusterId: 'c', topicIds: [] },
  };
  const clock = createManualClock();
  const dependencies = { clock, store, superUsers: new Set() };
  const definition = { name: 'old', also: ['all'] };
  const copying = copyKinds(dependencies as never, definition as never, source as never, async () => hasAcls);
  expect([await clock.until(copying), copied]).toEqual([problem, users]);
});
