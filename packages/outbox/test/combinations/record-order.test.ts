import { seedRange } from '@streambus/runtime/seeds';
import { createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { toRow } from '../../src/rows.ts';
import { sendBatch } from '../../src/send-batch.ts';
import { pick } from './plan.ts';
import { World } from './world.ts';

const seeds = seedRange(3);

it.each(seeds)('a key keeps its order through refusals, a full buffer and an outage (TEST_SEED=%i)', async (seed) => {
  const random = createSeededRandom(seed);
  const records = Array.from({ length: 60 }, (_, index) => ({
    key: pick(random, ['a', 'a', 'b']),
    value: String(index).padEnd(random.below(15) === 0 ? 3000 : pick(random, [0, 900])),
  }));
  let rows = records.map((record, index) => ({ ...toRow(String(index), 't', record), position: String(index) }));
  const world = new World(seed, '');
  const context = { mayContinue: () => true, abort: new AbortController().signal, clock: world.clock };
  const keysByValue = new Map<number, string>();

  async function interrupt(): Promise<void> {
    await world.sleep(random.below(200));
    await world.stopBroker();
    await world.sleep(pick(random, [0, 1900, 3000]));
    await world.startBroker();
  }

  await world.run(async () => {
    await world.startBroker();
    const limits = { maxBatchBytes: pick(random, [1024, 8192]), maxBufferedBytes: pick(random, [16_384, 2 ** 20]) };
    const cluster = world.connect({ timeoutMs: 2000, ...limits });
    await cluster.admin.createTopic('t', { partitions: pick(random, [1, 3]), config: { 'max.message.bytes': 2000 } });
    const outage = interrupt();
    while (rows.length > 0) {
      const { acknowledged, refused } = await sendBatch(cluster, rows, context);
      rows = rows.filter((row) => !acknowledged.includes(row) && !refused.has(row));
      await world.sleep(10);
    }
    await outage;
    // A duplicate keeps the place of the first arrival.
    for await (const { key, value } of cluster.read('t', { until: 'end' }))
      keysByValue.set(Number(String(value)), String(key));
    await cluster.close();
    await world.stopBroker();
  });

  const expected = records.flatMap(({ key, value }, index) => (value.length < 2000 ? [[index, key] as const] : []));
  expect(Map.groupBy(keysByValue, ([, key]) => key)).toEqual(Map.groupBy(expected, ([, key]) => key));
});
