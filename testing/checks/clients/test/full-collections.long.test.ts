import { makeTemporaryDirectory, startBrokerProcess } from '@streambus-testing/harness';
import { Kafka, logLevel } from 'kafkajs';
import { expect, it, vi } from 'vitest';

/** Has a process say at its end how often V8 has collected the whole heap. */
const counting = `
  import { constants, PerformanceObserver } from 'node:perf_hooks';
  let full = 0;
  new PerformanceObserver((list) => {
    for (const { detail } of list.getEntries()) if (detail.kind === constants.NODE_PERFORMANCE_GC_MAJOR) full++;
  }).observe({ entryTypes: ['gc'] });
  process.on('exit', () => process.stderr.write('full collections: ' + full + '\\n'));`;

const messages = Array.from({ length: 64 }, () => ({ value: 'x'.repeat(15_000) }));
const sends = 100;

it('a broker that takes 100 MB does not stop for a full collection every few of them', async () => {
  await using directory = await makeTemporaryDirectory();
  await using broker = await startBrokerProcess({
    command: 'dev',
    dataDir: directory.path,
    nodeOptions: [`--import=data:text/javascript,${encodeURIComponent(counting)}`],
  });
  const producer = new Kafka({ brokers: [broker.bootstrap], logLevel: logLevel.NOTHING }).producer();
  await producer.connect();
  for (let sent = 0; sent < sends; sent++) await producer.send({ topic: 'busy', messages });
  await producer.disconnect();
  expect(await broker.stop()).toBe(0);
  const full = await vi.waitFor(
    () => /full collections: (\d+)/.exec(broker.stderr())?.[1] ?? Promise.reject(new Error('not said')),
    { timeout: 120_000 },
  );
  // With V8's own limits it does for every 7 MB.
  expect(Number(full)).toBeLessThan(6);
});
