import { firstSeed as seed } from '@streambus/runtime/seeds';
import { describe, expect, it } from 'vitest';
import { fuzz } from '../src/fuzz.ts';

/** The long one is `npm run fuzz`. */
describe(`a broker that is treated badly (TEST_SEED=${seed})`, () => {
  it('lives, serves others meanwhile, and gives its memory back', { timeout: 300_000 }, async () => {
    const report = await fuzz({
      frames: 3000,
      seed,
      idleConnections: 500,
      idleAtOnce: 500,
      misbehaving: 10,
      largeRounds: 1,
    });
    expect(report.problems, report.problems.join('\n')).toEqual([]);
    expect(Object.values(report.counts.frames).reduce((sum, one) => sum + one, 0)).toBe(3000);
    // How many of them depends on how busy the machine is.
    expect(report.counts.responses).toBeGreaterThan(0);
    expect(report.refused['bad_request']).toBeGreaterThan(0);
    expect(report.canary.rounds).toBeGreaterThan(0);
    expect(report.rest.idleOpenTogether).toBe(500);
  });
});
