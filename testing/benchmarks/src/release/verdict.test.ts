import { createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { assess, type Verdict } from './verdict.ts';

const rounds = 8;
const steady = (ratio: number): number[] => new Array<number>(rounds).fill(ratio);
const alternating = (one: number, other: number): number[] => steady(one).fill(other, rounds / 2);

describe('assess', () => {
  it('reports the median and the quartiles of all rounds', () => {
    expect(assess([[0.9, 0.5], [0.7], [0.6, 0.8]])).toEqual({
      ratio: 0.7,
      lowerQuartile: 0.6,
      upperQuartile: 0.8,
      verdict: 'passed',
    });
  });

  it.each<[string, number[][], Verdict]>([
    ['one equal attempt', [steady(1)], 'repeat'],
    ['two equal attempts', [1, 1].map(steady), 'passed'],
    ['equal attempts with disturbed rounds', [steady(1), steady(1).fill(9, 0, 3)], 'passed'],
    ['two attempts near the limit', [1.07, 1.07].map(steady), 'repeat'],
    ['a low median with one slow attempt', [1, 1.2, 1].map(steady), 'repeat'],
    ['two slow attempts', [2, 2].map(steady), 'repeat'],
    ['three slow attempts', [1.11, 1.11, 1.11].map(steady), 'worse'],
    ['three attempts that disagree', [1.2, 1.08, 1.2].map(steady), 'repeat'],
    ['one slow attempt of five', [1.5, 1, 1, 1, 1].map(steady), 'passed'],
    ['one fast attempt of five', [1.15, 0.9, 1.15, 1.15, 1.15].map(steady), 'worse'],
    ['five attempts at the limit', [1.1, 1.1, 1.1, 1.1, 1.1].map(steady), 'passed'],
    ['a high median of rounds that disagree', new Array(5).fill(alternating(0.7, 1.4)), 'unclear'],
  ])('judges %s', (_name, attempts, verdict) => {
    expect(assess(attempts).verdict).toBe(verdict);
  });

  it.each([[[]], [[1, 1, Number.NaN]], [[1, 1, 0]], [[1, 1, Number.POSITIVE_INFINITY]]])(
    'refuses the rounds %o instead of passing them',
    (ratios: number[]) => {
      expect(() => assess([ratios])).toThrow(/round/);
    },
  );
});

describe('in 1,000 simulated runs, whose processes differ by up to 4 %', () => {
  /** @param noise - the largest factor by which other load changes a side's cost in a round */
  function countAlarms(trueRatio: number, noise: number): number {
    const random = createSeededRandom(1);
    const upTo = (factor: number): number => factor ** (random.below(1001) / 1000);
    const run = (attempts: readonly number[][]): Verdict => {
      const ratio = (trueRatio * upTo(1.04)) / upTo(1.04);
      const all = [...attempts, steady(ratio).map((each) => (each * upTo(noise)) / upTo(noise))];
      const { verdict } = assess(all);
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
