import { mkdir, symlink, writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { makeTemporaryDirectory } from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import { runStaged } from '../src/run-staged.ts';

const tests = `import { expect, it } from 'vitest';
const fail = (message, code) => () => { throw Object.assign(new Error(message), { code }); };
const reject = async (message, code) => fail(message, code)();
it('reworded error', () => expect(fail('it must be 1')).toThrow('allowed is 1'));
it('reworded output', () => expect('it must be 1').toContain('allowed are 1'));
it('other output', () => expect('it is incomplete').toContain('it is complete'));
it('no error', () => expect(() => {}).toThrow('allowed is 1'));
it('missing member', () => expect(() => ({}).gone()).toThrow('allowed is 1'));
it('other code in the message', () => expect(fail('TIMED_OUT')).toThrow('NOT_AUTHORIZED'));
it('same code', () => expect(reject('new', 'A')).rejects.toMatchObject({ code: 'A', message: 'old' }));
it('other code', () => expect(reject('new', 'B')).rejects.toMatchObject({ code: 'A', message: 'old' }));
it('warning with a code', () => expect({ stderr: 'empty [SB_A]' }).toEqual({ stderr: 'empty' }));
it('new warning', () => expect({ stderr: 'empty [SB_A]' }).toEqual({ stderr: '' }));
it('excepted', fail('broken'));
it('leaves a rejection', () => new Promise((resolve) => { reject('stray'); setImmediate(resolve); }));
`;

it('ignores wording and exceptions, and nothing else', async () => {
  await using directory = await makeTemporaryDirectory();
  await symlink(fileURLToPath(new URL('../../../../node_modules', import.meta.url)), `${directory.path}/node_modules`);
  await mkdir(`${directory.path}/scripts/test`, { recursive: true });
  await writeFile(`${directory.path}/scripts/test/fixed-seed.ts`, '');
  await writeFile(`${directory.path}/a.test.mjs`, tests);
  const exceptions = [{ version: '0.1.0', file: 'a.test.mjs', title: 'excepted' } as const];
  const outcomes = await runStaged(
    directory.path,
    ['a.test.mjs'],
    { droppedPhrases: ['allowed are'], exceptions },
    true,
  );
  const titles = (wanted: string) => outcomes.filter(({ status }) => status === wanted).map(({ title }) => title);
  expect(titles('passed')).toEqual([
    'reworded error',
    'reworded output',
    'same code',
    'warning with a code',
    'leaves a rejection',
  ]);
  expect(titles('skipped')).toEqual(['excepted']);
  const failed = [
    'other output',
    'no error',
    'missing member',
    'other code in the message',
    'other code',
    'new warning',
    '',
  ];
  expect(titles('failed')).toEqual(failed);
  expect(outcomes.at(-1)?.failure).toBe('uncaught: stray');
});
