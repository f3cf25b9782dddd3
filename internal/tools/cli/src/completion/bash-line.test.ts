import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { readBashLine, toBashText } from './bash-line.ts';

const breaks = ' \t\n"\'><=;|&(:';

it.each([
  ['streambus topics ', ['streambus', 'topics', ''], 0, ''],
  ['streambus topics  al', ['streambus', 'topics', 'al'], 0, ''],
  [`streambus produce 'a b' "c\\"d" e\\ f`, ['streambus', 'produce', 'a b', 'c"d', 'e f'], 0, ''],
  // Readline replaces only the text behind these characters.
  [
    'streambus topics alter --config=cleanup.policy=com',
    ['streambus', 'topics', 'alter', '--config=cleanup.policy=com'],
    24,
    '',
  ],
  ['streambus groups describe a\\:b:c', ['streambus', 'groups', 'describe', 'a:b:c'], 4, ''],
  ['streambus groups describe "a b', ['streambus', 'groups', 'describe', 'a b'], 0, '"'],
])('reads %s', (line, words, kept, quote) => {
  expect(readBashLine(line, breaks)).toEqual({ words, kept, quote });
});

it('quotes any name so that bash reads it back', () => {
  const names = ['orders', 'a b$(touch /tmp/x)`x`;&|<>(){}[]*?~#!\\"\'é✓', '~', '#x'];
  for (const name of names) {
    for (const quote of ['', '"', "'"] as const) {
      const word = `${quote}${toBashText(name, { kept: 0, quote })}${quote}`;
      expect(execFileSync('bash', ['-c', `printf %s ${word}`]).toString()).toBe(name);
    }
  }
});
