import { expect, it } from 'vitest';
import { compileJavaPattern } from './java-pattern.ts';

/** A pattern, a text, and the groups that java.util.regex of Java 17 finds in it; undefined: it does not match. */
const responses: readonly (readonly [string, string, readonly (string | undefined)[] | undefined])[] = [
  [String.raw`a\=b`, 'a=b', []],
  [String.raw`[\w-.]+`, 'a-b.c', []],
  ['(?i)abc', 'aBC', []],
  ['(?i)é', 'É', undefined],
  ['(?iu)é', 'É', []],
  ['a(?i)b|c', 'aB', []],
  ['a(?i)b|c', 'C', []],
  ['(a(?i)b)c', 'aBC', undefined],
  ['(a(?i)b)c', 'aBc', ['aB']],
  ['(?i:a)b', 'AB', undefined],
  ['.*+b', 'aab', undefined],
  ['[^b]*+b', 'aab', []],
  ['(?>a|ab)c', 'abc', undefined],
  [String.raw`(a+)(b)\2`, 'aabb', ['aa', 'b']],
  [String.raw`(a)\12`, 'aa2', ['a']],
  [String.raw`\1a`, 'a', undefined],
  [String.raw`(?<n>a)\k<n>`, 'aa', ['a']],
  ['[a-z&&[^b]]+', 'acd', []],
  ['[a-z&&[^b]]+', 'abc', undefined],
  ['[^a-c[x]]', 'x', undefined],
  ['[]a]+', ']a', []],
  ['[a&&]', 'a', []],
  [String.raw`\Qa.b\E+`, 'a.bbb', []],
  [String.raw`\Qa.b`, 'a.b', []],
  [String.raw`\x41\u0042\0103`, 'ABC', []],
  [String.raw`\p{Alpha}\P{Upper}`, 'aé', []],
  [String.raw`\p{IsLatin}\p{Lu}`, 'éÉ', []],
  [String.raw`\h\s`, '  ', []],
  ['a{2,3}?a', 'aaa', []],
  ['(a)|(b)', 'b', [undefined, 'b']],
  [']}-', ']}-', []],
  ['(?=ab)a(?!c).', 'ab', []],
  ['(?<=a)b', 'b', undefined],
  ['(?s).', '\u2028', []],
  ['.', '\u2028', undefined],
];

it.for(responses)('%s finds in %j what Java finds', ([pattern, text, groups]) => {
  expect(compileJavaPattern(pattern)(text)?.slice(1)).toEqual(groups);
});

it.for([
  '(',
  ')',
  'a**',
  '*a',
  '{',
  '[a',
  '[b-a]',
  String.raw`\y`,
  '(?<n',
  String.raw`\p{Nothing}`,
  String.raw`\p{constructor}`,
  'a{2',
  '(?y)a',
])('%s is refused, as by Java', (pattern) => expect(() => compileJavaPattern(pattern)).toThrow(SyntaxError));
