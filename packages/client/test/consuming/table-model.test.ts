import { seedRange } from '@streambus/runtime/seeds';
import { createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { nodePorts } from '../../src/connection/node-ports.ts';
import { type Cluster, type LiveTable, nullable, text, topic } from '../../src/index.ts';
import { collectWarnings, useRealCluster } from '../support/real-cluster.ts';

const real = useRealCluster();
const seeds = seedRange(2);

/**
 * Several writers change a few keys, one at a time, while the topic grows. Each writer keeps the partition count that it
 * has seen first, so keys move back and forth.
 *
 * @param maxSkewMs - how far the clock of a writer may be off
 */
async function start(seed: number, maxSkewMs: number) {
  collectWarnings();
  const random = createSeededRandom(seed);
  const prices = topic(await real.topic(1, { 'cleanup.policy': 'compact' }), { key: text, value: nullable(text) });
  const model = new Map<string, string>();
  const { clock } = nodePorts(undefined);
  let nowMs = clock.wallTimeMs();
  const connectWriter = (): Cluster => {
    const skewMs = random.below(2 * maxSkewMs + 1) - maxSkewMs;
    // Two writes within one millisecond have no order that a new table could know.
    const wallTimeMs = (): number => ++nowMs + skewMs;
    return real.connect({ metadataMaxAgeMs: 3_600_000 }, { clock: { ...clock, wallTimeMs } });
  };
  const [operator, writers] = [real.connect(), [connectWriter()]];
  let partitions = 1;
  const step = async (index: number): Promise<void> => {
    const [key, choice] = [`item-${random.below(6)}`, random.below(20)];
    if (choice < 2 && partitions < 6) {
      partitions += 1 + choice;
      await operator.admin.growTopic(prices, partitions);
      writers.push(connectWriter());
      return;
    }
    const value = choice < 6 ? null : `${index}`;
    await writers[random.below(writers.length)]?.send(prices, { key, value });
    if (value === null) model.delete(key);
    else model.set(key, value);
  };
  const expectCurrent = async (table: LiveTable<string, string>): Promise<void> => {
    await table.catchUp();
    expect(new Map(table)).toEqual(model);
  };
  return { random, model, step, expectCurrent, open: () => real.connect().table(prices) };
}

it.each(seeds)('open and new tables have the last write of each key (TEST_SEED=%i)', async (seed) => {
  const { random, model, step, expectCurrent, open } = await start(seed, 0);
  const tables = [await open()];
  const watched = new Map<string, string>();
  tables[0]?.watch(({ key, value }) => (value === undefined ? watched.delete(key) : watched.set(key, value)));
  for (let index = 0; index < 80; index++) {
    await step(index);
    if (random.below(30) === 0) tables.push(await open());
    const checked = tables[random.below(25)];
    if (checked !== undefined) await expectCurrent(checked);
  }
  await Promise.all([...tables, await open()].map(expectCurrent));
  expect(watched).toEqual(model);
});

it.each(seeds)(
  'an open table follows the writes that it sees in turn, with wrong clocks (TEST_SEED=%i)',
  async (seed) => {
    const { step, expectCurrent, open } = await start(seed, 600_000);
    const table = await open();
    for (let index = 0; index < 50; index++) {
      await step(index);
      await expectCurrent(table);
      // The second call shows the table that no other partition had a record when it read this one.
      await table.catchUp();
    }
  },
);
