import { it } from 'vitest';
import { BankSubject, type BankSubjectOptions } from '../src/bank/bank-subject.ts';
import { preloadOf } from './support/broker-bugs.ts';
import { expectFinding } from './support/runs.ts';

it.each<{ readonly bug: string; readonly options: Partial<BankSubjectOptions> }>([
  { bug: 'transfers outside of their transaction', options: { writesBesideTransaction: true } },
  {
    bug: 'a last stable offset that passes open transactions',
    options: { preload: preloadOf('stable-offset-too-high') },
  },
  {
    bug: 'aborted transactions that are forgotten when a broker restarts',
    options: { preload: preloadOf('forget-aborted') },
  },
])('a run of the bank finds $bug', { timeout: 900_000 }, ({ options }) =>
  expectFinding(/^wrong-balance/m, 1, (seed) => {
    const durationMs = 12_000;
    const createSubject = (directory: string) =>
      new BankSubject({ directory, seed, durationMs, cuttable: false, paceMs: 4000, ...options });
    return { kind: 'kill', durationMs, createSubject };
  }),
);
