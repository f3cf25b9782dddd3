import { createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { decide, listFailures, ratioOfAttempt, type Verdict } from './verdict.ts';

const rounds = 12;
const steady = (ratio: number): number[] => new Array<number>(rounds).fill(ratio);

describe('ratioOfAttempt', () => {
  it.each([9, 0.1])('ignores two disturbed rounds with a ratio of %d', (ratio) => {
    expect(ratioOfAttempt(steady(1.15).fill(ratio, 4, 6))).toBeCloseTo(1.15);
  });

  it('counts a cost that only a third of the rounds have', () => {
    expect(ratioOfAttempt(steady(1).fill(2, 0, 4))).toBeCloseTo(1.19);
  });

  it('favors neither side', () => {
    expect(ratioOfAttempt([2, 0.5])).toBeCloseTo(1);
  });

  it.each([[[]], [[1, 1, Number.NaN]], [[1, 1, 0]], [[1, 1, Number.POSITIVE_INFINITY]]])(
    'refuses the rounds %o instead of passing them',
    (ratios: number[]) => {
      expect(() => ratioOfAttempt(ratios)).toThrow(/round/);
    },
  );
});

it.each<[number[], Verdict]>([
  [[1], 'repeat'],
  [[1.1, 1.1], 'passed'],
  [[1, 1.2, 1], 'repeat'],
  [[1.5, 1, 1, 1], 'passed'],
  [[2, 2], 'repeat'],
  [[1.11, 1.11, 1.11], 'worse'],
  [[1.15, 0.9, 1.15, 1.15, 1.15], 'worse'],
  [[1.2, 1.2, 1.2, 1], 'worse'],
  [[1, 1.2, 1, 1.2, 1, 1.2, 1, 1.2, 1], 'unclear'],
])('the attempts %j have the verdict %s', (attempts, verdict) => {
  expect(decide(attempts.map(steady))).toBe(verdict);
});

it('a high mean of rounds that disagree is unclear', () => {
  expect(decide(new Array(9).fill(steady(0.9).fill(2, rounds / 2)))).toBe('unclear');
});

it('a burst in every attempt never passes, and a single one does once the total allows it', () => {
  const burst = steady(1).fill(7, 0, 1);
  expect(decide(new Array(9).fill(burst), new Array(9).fill(1.5))).toBe('unclear');
  expect(decide([burst, ...new Array(4).fill(steady(1))], [1.5, 1.25, 1.17, 1.13, 1.1])).toBe('passed');
});

it('an unclear cell fails the run, as a worse one does', () => {
  const failures = listFailures([
    { name: 'produce', verdict: 'passed' },
    { name: 'jobs', verdict: 'unclear' },
    { name: 'raft', verdict: 'worse' },
  ]);
  expect(failures).toEqual([expect.stringMatching(/^jobs: unclear/), expect.stringMatching(/^raft: takes more/)]);
});

describe('in 1,000 simulated runs, whose processes differ by up to 4 %', () => {
  /** @param noise - the largest factor by which other load changes a side's cost in a round */
  function countAlarms(trueRatio: number, noise: number): number {
    const random = createSeededRandom(1);
    const upTo = (factor: number): number => factor ** (random.below(1001) / 1000);
    const run = (attempts: readonly number[][]): Verdict => {
      const ratio = (trueRatio * upTo(1.04)) / upTo(1.04);
      const all = [...attempts, steady(ratio).map((each) => (each * upTo(noise)) / upTo(noise))];
      const verdict = decide(all);
      return verdict === 'repeat' ? run(all) : verdict;
    };
    return Array.from({ length: 1000 }, () => run([])).filter((verdict) => verdict === 'worse').length;
  }

  it.each([1.2, 1.5, 3])('equal code raises at most five alarms with noise of a factor of %d', (noise) => {
    expect(countAlarms(1, noise)).toBeLessThanOrEqual(5);
  });

  it('a slowdown of 15 % is found at least 970 times with noise of a fifth', () => {
    expect(countAlarms(1.15, 1.2)).toBeGreaterThanOrEqual(970);
  });
});
