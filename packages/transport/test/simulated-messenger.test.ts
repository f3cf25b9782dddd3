import { afterAll, describe, expect, it } from 'vitest';
import { MessengerSwarm } from './support/messenger-swarm.ts';

/** The long test runs more seeds, and fresh ones. */
const firstSeed = Number(process.env['MESSENGER_FIRST_SEED'] ?? 1);
const seeds = Number(process.env['MESSENGER_SEEDS'] ?? 3);

describe('2,000 calls through kills, resets, stalls and full queues', () => {
  const seen = new Set<string>();
  let runs = 0;
  let withFullQueues = 0;

  it.each(Array.from({ length: seeds }, (_, at) => firstSeed + at))(
    'all end with a true outcome: seed %i',
    async (seed) => {
      const swarm = new MessengerSwarm(seed);
      await swarm.run();
      if (swarm.fullQueues > 0) withFullQueues++;
      for (const { result } of swarm.calls)
        seen.add(typeof result === 'string' ? result : `${result.code} ${result.outcome}`);
      runs++;
    },
  );

  afterAll(() => {
    // Only a complete set of runs has to cover every result.
    if (runs < seeds) return;
    expect(withFullQueues).toBeGreaterThan(0.8 * seeds);
    const both = ['ABORTED', 'TIMEOUT'].flatMap((code) => [`${code} rejected`, `${code} unknown`]);
    const failures = [...both, 'DISCONNECTED unknown', 'HANDLER_FAILED unknown'].map((one) => `MESSENGER_${one}`);
    expect([...seen]).toEqual(expect.arrayContaining(['ok', ...failures]));
  });
});
