import { expect, it } from 'vitest';
import { coldLimits, recentRate, shortLimits, type WarmUp, warmUp } from './warm-up.ts';

function simulate(rateAt: (second: number) => number, limits = coldLimits): Promise<WarmUp> {
  let second = 0;
  return warmUp(
    async () => rateAt(++second),
    limits,
    () => second * 1000,
  );
}

const afterPlateau = (second: number): number => Math.min(7000, 2000 + 300 * Math.max(0, second - 20));

it('a constant rate is steady after the minimum time', async () => {
  expect(await simulate(() => 100)).toMatchObject({ seconds: coldLimits.minSeconds, isSteady: true });
});

it('a plateau in the first 20 seconds does not end the warm-up', async () => {
  const { rates, isSteady } = await simulate(afterPlateau);
  expect([recentRate(rates), isSteady]).toEqual([7000, true]);
});

it('one slow window does not hide a rise', async () => {
  const { rates } = await simulate((second) => (second === 30 ? 1 : afterPlateau(second)));
  expect(recentRate(rates)).toBe(7000);
});

it('a short warm-up does not take a slow rise for a steady rate', async () => {
  expect(await simulate((second) => 1.04 ** second, shortLimits)).toMatchObject({ isSteady: false });
});

it('a warm-up does not end on a window that is clearly its best', async () => {
  const { rates } = await simulate((second) => (second < coldLimits.minSeconds ? 100 : 118));
  expect(rates.length).toBeGreaterThan(coldLimits.minSeconds);
});

it.each([
  ['keeps rising', (second: number) => second],
  ['keeps falling', (second: number) => 1 / second],
  ['is zero', () => 0],
])('a rate that %s is reported as not steady', async (_name, rateAt) => {
  expect(await simulate(rateAt)).toMatchObject({ seconds: coldLimits.maxSeconds, isSteady: false });
});
