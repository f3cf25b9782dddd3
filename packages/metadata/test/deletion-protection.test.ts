import { refusedSettings } from '@streambus/metadata';
import { protectionKey } from '@streambus/metadata/internal';
import { expect, it } from 'vitest';
import { atLevel, codeOf, configure, createTopic, refusalOf, run, setting } from './cluster.ts';

const create = createTopic('t', 1, [[1]]);
const protect = configure('t', protectionKey, ' TRUE');
const deletion = { kind: 'deleteTopic', name: 't' } as const;
const state = run(atLevel(18), create, protect);

it('refuses to delete a protected topic, whatever the proposing broker knew', () => {
  expect(refusalOf(state, deletion).message).toContain(`topics alter t --config ${protectionKey}=false`);
  expect(codeOf(state, { kind: 'batch', commands: [{ ...deletion, topicId: create.topicId }] })).toBe(
    'INVALID_REQUEST',
  );
});

it.each([
  [true, setting('retention.ms', '1'), 'INVALID_REQUEST'],
  [true, setting(protectionKey, 'false'), 'applied'],
  [false, setting(protectionKey, 'false'), 'applied'],
  [false, { operation: 'delete', key: protectionKey }, 'applied'],
] as const)('lifts the protection only by a change that names it: replace=%s %j', (replace, change, code) => {
  expect(codeOf(run(state, { kind: 'configureTopic', name: 't', replace, changes: [change] }), deletion)).toBe(code);
});

it('promises no protection at a level that earlier versions support, and applies commands as they do', () => {
  const earlier = run(atLevel(17), create);
  const refusal = { code: 'INVALID_CONFIG', message: expect.stringContaining('cluster upgrade finalize') };
  expect(refusedSettings(earlier, protect)).toEqual(refusal);
  expect(refusedSettings(atLevel(17), { ...create, configs: { [protectionKey]: 'true' } })).toEqual(refusal);
  expect(refusedSettings(earlier, configure('t', protectionKey, 'false'))).toBeUndefined();
  expect(codeOf(run(earlier, protect), deletion)).toBe('applied');
});
