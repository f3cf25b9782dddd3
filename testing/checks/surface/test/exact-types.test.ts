import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root } from '../src/root.ts';
import { findReceivedAny } from '../src/types/find-any.ts';

it('the client returns no any, and passes none to a callback', () => {
  expect(findReceivedAny(join(root, 'packages/client/src/index.ts'))).toEqual([]);
});

it('finds an any in results and in the arguments of callbacks, but not in what a program supplies', () => {
  expect(findReceivedAny(join(import.meta.dirname, 'planted-any.ts'))).toEqual([
    'open()<0>.branch().loose',
    'open()<0>.list()<0>.loose',
    'open()<0>.passed().loose',
    'open(0).onEvent(0)',
  ]);
});
