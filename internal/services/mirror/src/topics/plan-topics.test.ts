import type { Topic } from '@streambus/metadata';
import { expect, it } from 'vitest';
import { changedSettings, copiedSettings, identityProblem, planTopics, withoutLowerMinIsr } from './plan-topics.ts';

const there = (name: string, partitionCount: number, id = 'a') => ({ name, id, partitionCount, replicationFactor: 1 });
const here = (name: string, partitionCount: number, configs: Readonly<Record<string, string>>): Topic => ({
  name,
  topicId: 'own',
  configs: new Map(Object.entries(configs)),
  partitions: Array(partitionCount).fill({}) as Topic['partitions'],
});

it('creates missing topics, and lets only those of the mirror grow that are still the same', () => {
  const own = { 'mirror.name': 'old', 'streambus.mirror.topic.id': 'a' };
  const present = new Map(
    [
      ...[here('same', 1, own), here('other', 1, own), here('stopped', 1, {}), here('full', 2, own)],
      here('taken', 1, { 'mirror.name': 'another' }),
    ].map((topic) => [topic.name, topic]),
  );
  const wanted = [there('new', 3), there('same', 2), there('other', 2, 'b'), there('stopped', 2), there('full', 2)];
  const { create, grow, problems } = planTopics('old', [...wanted, there('taken', 2)], present);
  expect(create.map(({ name }) => name)).toEqual(['new']);
  expect(grow.map(({ name }) => name)).toEqual(['same']);
  expect(problems).toEqual(['taken is copied by the mirror another']);
});

it('names both causes of another topic id before it advises deleting the copy', () => {
  expect(identityProblem({ name: 'orders', id: 'a' }, there('orders', 1, 'b'))).toMatch(
    /deleted and created again.*another cluster.*save what only this cluster has.*delete it here/,
  );
});

it('does not claim that a topic was deleted when the source may be hiding it', () => {
  expect(identityProblem({ name: 'orders', id: 'a' }, undefined)).toMatch(/no longer exists.*or.*Describe permission/);
});

it('copies settings that fit, and changes only what differs beside the marks of the mirror', () => {
  const settings = new Map([
    ['retention.ms', '5'],
    ['min.insync.replicas', '2'],
    ['mirror.name', 'theirs'],
    ['remote.storage.enable', 'true'],
  ]);
  const wanted = copiedSettings(settings, 1, (name) => name !== 'remote.storage.enable');
  expect(wanted).toEqual({ 'retention.ms': '5' });
  const present = new Map([
    ['mirror.name', 'old'],
    ['retention.ms', '7'],
    ['segment.ms', '1'],
  ]);
  expect(changedSettings(present, wanted)).toEqual([
    { operation: 'set', key: 'retention.ms', value: '5' },
    { operation: 'delete', key: 'segment.ms' },
  ]);
});

it('does not lower min.insync.replicas to a default of the source cluster', () => {
  const configured = new Map([['min.insync.replicas', '1']]);
  const inherited = { configured, own: new Map() };
  expect(withoutLowerMinIsr(inherited, 2, 3).size).toBe(0);
  expect(withoutLowerMinIsr({ configured, own: configured }, 2, 3)).toEqual(configured);
  expect(withoutLowerMinIsr(inherited, 2, 1)).toEqual(configured);
});

it('copies the protection from deletion, and neither lifts it nor undoes a lifting', () => {
  const key = 'streambus.deletion.protection';
  const settings = (value?: string) => new Map(value === undefined ? [] : [[key, value]]);
  const changes = (here?: string, there?: string) =>
    changedSettings(
      settings(here),
      copiedSettings(settings(there), 1, () => true),
    );
  expect(changes(undefined, 'true')).toEqual([{ operation: 'set', key, value: 'true' }]);
  expect(
    [changes('true'), changes('true', 'false'), changes('false', 'true'), changes(undefined, 'false')].flat(),
  ).toEqual([]);
});
