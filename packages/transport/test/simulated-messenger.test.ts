import { seedRange, sized } from '@streambus/runtime/seeds';
import { afterAll, describe, expect, it } from 'vitest';
import { MessengerSwarm } from './support/messenger-swarm.ts';

/** The long test runs more seeds, and fresh ones. */
const seeds = sized([1, 2, 3], seedRange(100));

describe('2,000 calls through kills, resets, stalls and full queues', () => {
  const seen = new Set<string>();
  let runs = 0;
  let withFullQueues = 0;

  it.each(seeds)('all end with a true outcome (TEST_SEED=%i)', async (seed) => {
    const swarm = new MessengerSwarm(seed);
    await swarm.run();
    if (swarm.fullQueues > 0) withFullQueues++;
    for (const { result } of swarm.calls)
      seen.add(typeof result === 'string' ? result : `${result.code} ${result.outcome}`);
    runs++;
  });

  afterAll(() => {
    // Only a complete set of runs has to cover every result.
    if (runs < sized(3, 100)) return;
    expect(withFullQueues).toBeGreaterThan(0.8 * runs);
    const both = ['ABORTED', 'TIMEOUT'].flatMap((code) => [`${code} rejected`, `${code} unknown`]);
    const failures = [...both, 'DISCONNECTED unknown', 'HANDLER_FAILED unknown'].map((one) => `MESSENGER_${one}`);
    expect([...seen]).toEqual(expect.arrayContaining(['ok', ...failures]));
  });
});
