import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Checkout } from '../src/checkout.ts';
import { covers, parseExceptions, readExceptions } from '../src/exceptions.ts';
import { findPublicTests } from '../src/public-tests.ts';
import { findDroppedPhrases, isReworded } from '../src/wording.ts';

function checkoutOf(files: Record<string, string>): Checkout {
  return { files: Object.keys(files), read: (file) => files[file] ?? '' };
}

it('a test is public if all that it reaches uses exported names', () => {
  const { files, rewritten } = findPublicTests(
    checkoutOf({
      'testing/checks/surface/surface.txt': 'export a value open\n',
      'packages/a/package.json': JSON.stringify({ name: 'a', exports: { '.': './src/index.ts' } }),
      'packages/a/src/index.ts': '',
      'packages/a/src/inner.ts': '',
      'packages/a/test/entry.test.ts': "import { open } from '../src/index.ts';",
      'packages/a/test/deep.test.ts': "import { open as start, type Hidden } from '../src/inner.ts';",
      'packages/a/test/types.test.ts': "import type { Hidden } from '../src/inner.ts';",
      'packages/a/test/support.ts': "import { hidden } from '../src/inner.ts';",
      'packages/a/test/indirect.test.ts': "import { use } from './support.ts';",
      'packages/a/test/child.test.ts': "start(new URL('./support.ts', import.meta.url));",
      'packages/a/test/slow.long.test.ts': '',
      'apps/broker/test/cli-signals.long.test.ts': '',
    }),
  );
  expect(files).toEqual([
    ...['entry', 'deep', 'types'].map((name) => `packages/a/test/${name}.test.ts`),
    'apps/broker/test/cli-signals.long.test.ts',
  ]);
  expect([...rewritten]).toEqual([
    ['packages/a/test/deep.test.ts', "import { open as start, type Hidden } from './../src/index.ts';"],
  ]);
});

it('only text that the product can no longer say counts as reworded', () => {
  const product = (text: string) => checkoutOf({ 'packages/a/src/a.ts': `say('the backup is complete', '${text}');` });
  const dropped = new Set(findDroppedPhrases(product('allowed are integers'), product('it must be an integer')));
  expect(isReworded('port is -1; allowed are integers', dropped)).toBe(true);
  expect(isReworded(/\d; allowed are \w+/, dropped)).toBe(true);
  expect(isReworded('the backup is complete', dropped)).toBe(false);
  expect(isReworded('value number 1', dropped)).toBe(false);
});

describe('exceptions', () => {
  it('cover a title, its beginning, or a file', () => {
    const list = parseExceptions('hole: why\n0.1.0 a.test.ts > s > one\n0.1.0 a.test.ts > s > on*\n0.2.0 a.test.ts\n');
    const covering = (file: string, title: string) => list.map((exception) => covers(exception, file, title));
    expect(covering('a.test.ts', 's > one')).toEqual([true, true, true]);
    expect(covering('a.test.ts', 's > one more')).toEqual([false, true, true]);
    expect(covering('a.test.ts', 'two')).toEqual([false, false, true]);
    expect(covering('b.test.ts', 's > one')).toEqual([false, false, false]);
  });

  it.each(['0.1.0 a.test.ts', 'flaky: why\n0.1.0 a.test.ts', 'hole: why', 'hole: why\n0.0.1 a.test.ts'])(
    'need a kind, a reason and a test: %j',
    (text) => expect(() => parseExceptions(text)).toThrow('must be'),
  );

  it.each(['hole: why\n0.3.0 a.test.ts', 'wrong result: why\n0.3.0 a.test.ts', 'strict: why\n0.2.0 a.test.ts'])(
    'that add or remove a guard need the test of a harmless case: %j',
    (text) => {
      expect(() => parseExceptions(text)).toThrow('must be followed by harmless');
      expect(parseExceptions(`${text}\nharmless: b.test.ts > works`)).toMatchObject([
        { harmless: ['b.test.ts > works'] },
      ]);
    },
  );

  it('of the list name harmless cases that exist', () => {
    const named = new Set(readExceptions().flatMap(({ harmless = [] }) => harmless));
    const missing = [...named].filter((test) => {
      const [file, ...titles] = test.split(' > ');
      const text = readFileSync(new URL(`../../../../${file}`, import.meta.url), 'utf8');
      return titles.length === 0 || !titles.every((title) => text.includes(title));
    });
    expect(missing).toEqual([]);
  });

  it('of the list are well formed', () => expect(readExceptions()).not.toEqual([]));
});
