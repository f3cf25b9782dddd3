import { expect, it } from 'vitest';
import { isLogName, parseJournalFileName, pathBelowRoot } from './journal-files.ts';

it('accepts only names of logs that stay below the root', () => {
  expect(['a', 'a/b', 'a..b', '', '..', 'a/../..', '..\\a', 'a\0'].filter(isLogName)).toEqual(['a', 'a/b', 'a..b']);
  for (const path of ['/logs/a', '/logs//a', '/logs/b/../a']) expect(pathBelowRoot('/logs', path)).toBe('/logs/a');
  for (const path of ['/logs', '/logs-a', '/logs/../a']) expect(pathBelowRoot('/logs', path)).toBeUndefined();
});

it('takes no other file for one of a journal', () => {
  const id = '0123456789abcdef';
  const names = [`${id}.0`, `${id}.1`, `${id}.2`, `${id}.0.kept`, `0${id}.0`, 'a.0'];
  expect(names.filter((name) => parseJournalFileName(name))).toEqual([`${id}.0`, `${id}.1`]);
});
