import { expect, it } from 'vitest';
import { changedConfigs, storesTextFromLevel } from './config-changes.ts';

it.each(['constructor', '__proto__'])('appends to the setting %s as to any other', (key) => {
  const changes = [{ operation: 'append', key, value: 'a' }] as const;
  expect(changedConfigs(storesTextFromLevel, 'topic', new Map(), changes, false)).toEqual(new Map([[key, 'a']]));
});
