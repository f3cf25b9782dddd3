import { it } from 'vitest';
import { testSeed } from './support/test-seed.ts';
import { expectSameTraceTwice } from './support/trace-twice.ts';

it('a seed keeps every invariant of Raft, and gives the same trace twice', () => expectSameTraceTwice(testSeed));
