import { readFileSync } from 'node:fs';
import { expect, it, vi } from 'vitest';
import { allOf } from './all-simulations.ts';
import { parseCommand } from './command.ts';
import { describeBatchFailures } from './package-simulations.ts';
import { packageSubjects } from './package-subjects.ts';
import type { Simulation } from './simulation.ts';

it('shares the time equally, and continues after a subject that cannot start', async () => {
  using _log = vi.spyOn(console, 'log').mockImplementation(() => {});
  using _table = vi.spyOn(console, 'table').mockImplementation(() => {});
  const one = vi.fn<Simulation>(async () => ({ seeds: 2, failures: [] }));
  const { options } = parseCommand('--subject all --minutes 2 --workers 2'.split(' '));
  const result = await allOf({ a: () => Promise.reject('broken'), b: one, c: one, d: one })(options);
  expect(result).toEqual({ seeds: 6, failures: ['FAILED: a cannot start: broken'] });
  expect(one.mock.calls).toEqual(Array(3).fill([{ ...options, maxMs: 60_000, workers: 1 }]));
});

it('replays the seed that a failure names, and otherwise the batch', () => {
  const output = ' FAIL  a (TEST_SEED=12)\n FAIL  b\nError: TEST_SEED=13\n FAIL  c\nError: Property failed';
  const flags = describeBatchFailures('log', output, 11, 5).map((text) => text.split('--subject log ')[1]);
  expect(flags).toEqual(['--seed 12', '--seed 13', '--from 11 --seeds 5']);
  expect(describeBatchFailures('log', '', 11, 5)).toHaveLength(1);
});

it.each(['--subject logs', '--workers 0', '--minutes x', '--subject log --plant vote-twice'])('refuses %s', (line) => {
  expect(() => parseCommand(['--seeds', '1', ...line.split(' ')])).toThrow(line.split(' ').at(-2));
});

it.each(Object.values(packageSubjects))('%s has a long test that takes the seeds', (file) => {
  const text = readFileSync(new URL(`../../../../../${file}.long.test.ts`, import.meta.url), 'utf8');
  expect(text).toMatch(/TEST_FULL|runtime\/seeds/);
});
