import { seedRange, sized } from '@streambus/runtime/seeds';
import { afterAll, describe, expect, it } from 'vitest';
import { Swarm } from './support/swarm.ts';

/** The long test runs more seeds, and fresh ones. So few must be fixed to cover every kind of event. */
const seeds = sized(
  Array.from({ length: 10 }, (_, at) => 1 + at),
  seedRange(200),
);
const steps = 60;

async function run(seed: number): Promise<readonly string[]> {
  const swarm = new Swarm(seed);
  try {
    await swarm.run(steps);
  } catch (cause) {
    const trace = swarm.trace.slice(-40).join('\n');
    throw new Error(`${(cause as Error).message}\n${trace}`, {
      cause,
    });
  }
  return swarm.trace;
}

describe('three to five nodes, with partitions, resets, killed processes and removed peers', () => {
  const seen = new Set<string>();
  let runs = 0;

  it.each(seeds)('keep their invariants (TEST_SEED=%i)', async (seed) => {
    for (const line of await run(seed)) seen.add(line.replace(/^\S+ \S+ /, '').replace(/ \d+/g, ''));
    runs++;
  });

  afterAll(() => {
    // Only a complete set of runs has to cover every kind of event.
    if (runs < sized(10, 200)) return;
    const events = ['up', 'gone', 'unreachable', 'room work', 'room snapshots'];
    const downs = ['stopped', 'reset', 'silent', 'replaced', 'removed', 'local-stop'].map((reason) => `down ${reason}`);
    expect([...seen], `TEST_SEED=${seeds[0]}`).toEqual(expect.arrayContaining([...events, ...downs]));
  });

  it('a run depends only on its seed', async () => {
    const [one, again, other] = [await run(7), await run(7), await run(8)];
    expect(again).toEqual(one);
    expect(other).not.toEqual(one);
    expect(one.length).toBeGreaterThan(100);
  });
});
