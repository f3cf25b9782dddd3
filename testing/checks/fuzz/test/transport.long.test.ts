import { firstSeed as seed } from '@streambus/runtime/seeds';
import { describe, expect, it } from 'vitest';
import { fuzzTransport } from '../src/transport/fuzz-transport.ts';

/** The long one is `npm run fuzz -- transport`. */
describe(`a transport that is treated badly (TEST_SEED=${seed})`, () => {
  it('lives, loses nothing of others, takes what is right of all, and gives everything back', {
    timeout: 300_000,
  }, async () => {
    const report = await fuzzTransport({ bytes: 1_000_000, seed });
    expect(report.problems, report.problems.join('\n')).toEqual([]);
    const bytes = Object.values(report.counts).reduce((sum, stage) => sum + stage.bytes, 0);
    expect(bytes).toBeGreaterThanOrEqual(1_000_000);
    expect(report.comparedMessages).toBeGreaterThan(100);
    expect(report.canary.messages).toBeGreaterThan(0);
    expect(report.end.metrics.handshakesInProgress).toBe(0);
  });
});
