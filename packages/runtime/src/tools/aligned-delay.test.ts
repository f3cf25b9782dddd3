import { expect, it } from 'vitest';
import { alignedDelayMs } from './aligned-delay.ts';

const secondMs = 1_800_000_000_000;
const at = (offsetMs: number) => ({ wallTimeMs: () => secondMs + offsetMs });

it('ends different delays at the same beat', () => {
  expect([100 + alignedDelayMs(at(100), 1000), 667 + alignedDelayMs(at(667), 500)]).toEqual([1000, 1000]);
});

it('keeps a whole interval after a timer that was a little early or late', () => {
  expect([-2, 0, 5].map((offsetMs) => alignedDelayMs(at(offsetMs), 1000))).toEqual([1002, 1000, 995]);
});

it('shortens a delay by less than a beat, and never to nothing', () => {
  for (const delayMs of [337, 350, 750, 5000]) {
    const aligned = Array.from({ length: 1000 }, (_, offsetMs) => alignedDelayMs(at(offsetMs), delayMs));
    expect(Math.max(...aligned)).toBeLessThanOrEqual(delayMs + 3);
    expect(Math.min(...aligned)).toBeGreaterThan(delayMs - 333);
  }
});

it('leaves short delays alone', () => {
  expect([0, 100, 333].map((delayMs) => alignedDelayMs(at(300), delayMs))).toEqual([0, 100, 333]);
});
