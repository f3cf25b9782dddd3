import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { isFull } from '@streambus/runtime/seeds';
import { makeTemporaryDirectory } from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import { root } from '../src/root.ts';
import { findReceivedAny } from '../src/types/find-any.ts';

const client = join(root, 'packages/client/src/index.ts');

if (isFull()) {
  it('with the type option exact, the client returns no any, and passes none to a callback', async () => {
    await using directory = await makeTemporaryDirectory();
    const [program, from] = [join(directory.path, 'exact.mts'), JSON.stringify(client)];
    await writeFile(
      program,
      `export * from ${from};\ndeclare module ${from} { interface TypeOptions { exact: true } }`,
    );
    expect(findReceivedAny(program)).toEqual([]);
    // The same program without the option shows that the search reaches the client.
    await writeFile(program, `export * from ${from};`);
    const members = new Set(findReceivedAny(program).map((path) => path.split('.').at(-1)));
    expect([...members].sort()).toEqual(['result', 'scheduledAt', 'setConcurrency']);
  });
}

it('finds an any in results and in the arguments of callbacks, but not in what a program supplies', () => {
  expect(findReceivedAny(join(import.meta.dirname, 'planted-any.ts'))).toEqual([
    'open()<0>.branch().loose',
    'open()<0>.list()<0>.loose',
    'open()<0>.passed().loose',
    'open(0).onEvent(0)',
  ]);
});
