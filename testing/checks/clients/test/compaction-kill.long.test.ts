import { readdir } from 'node:fs/promises';
import { encodeRecordBatch } from '@streambus/kafka';
import { type BrokerProcess, freePort, makeTemporaryDirectory, startBrokerProcess } from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import { partitionDirectory } from '../src/partition-files.ts';
import { createSeededRandom, seedOfThisRun } from '../src/seeded-random.ts';
import { createTopic, produce, readPartition } from '../src/wire-calls.ts';
import { withWireConnection } from '../src/wire-connection.ts';

const rounds = 15;
const keyCount = 300;
const topic = 'accounts';

/** One record that was sent; its offset is its place. Without a value it deletes the key. */
interface Sent {
  readonly key: string;
  readonly value: string;
}

/** Whether rewritten segments exist beside those that they are to replace. */
async function isCompacting(directory: string): Promise<boolean> {
  const bases = (await readdir(directory)).filter((name) => name.endsWith('.log')).map((name) => name.split('.')[0]);
  return new Set(bases).size < bases.length;
}

/** Suspends the broker again and again, and leaves it suspended when it is in the middle of a compaction. */
async function suspendWhileCompacting({ pid }: BrokerProcess, directory: string): Promise<void> {
  const suspend = async (): Promise<boolean> => {
    process.kill(pid, 'SIGSTOP');
    if (await isCompacting(directory)) return true;
    process.kill(pid, 'SIGCONT');
    return false;
  };
  await expect.poll(suspend, { interval: 5 }).toBe(true);
}

it(`${rounds} brokers are killed while they compact: every key has its latest value, and no deleted one comes back`, async () => {
  const seed = seedOfThisRun();
  const random = createSeededRandom(seed);
  await using directory = await makeTemporaryDirectory();
  const dataDir = `${directory.path}/data`;
  const port = await freePort();
  const settings = ['log.cleaner.backoff.ms=1'];
  const start = (): Promise<BrokerProcess> => startBrokerProcess({ dataDir, kafkaPort: port, settings });
  await using stack = new AsyncDisposableStack();
  let broker = await start();
  stack.defer(() => broker.kill());
  await createTopic(port, topic, 1, {
    configs: {
      'cleanup.policy': 'compact',
      'segment.bytes': '30000',
      'min.cleanable.dirty.ratio': '0',
      'delete.retention.ms': '5000',
    },
  });
  const sent: Sent[] = [];
  let acknowledged = 0;
  let interrupted = 0;

  /** Writes until the broker is gone. What was not acknowledged may be there or not: the log says it. */
  const write = (): Promise<void> =>
    withWireConnection(port, async (connection) => {
      for (;;) {
        const records = Array.from({ length: random.between(1, 40) }, (): Sent => {
          const value = random.below(4) === 0 ? '' : `${random.below(1e9)} ${'x'.repeat(random.below(100))}`;
          return { key: `key-${random.below(1 + random.below(keyCount))}`, value };
        });
        const first = sent.length;
        sent.push(...records);
        const inputs = records.map(({ key, value }) => ({ key, value: value === '' ? null : value }));
        const batch = encodeRecordBatch(inputs, { timestamp: Date.now() });
        expect(await produce(connection, topic, 0, batch)).toBe(first);
        acknowledged = sent.length;
      }
    });

  const check = async (): Promise<void> => {
    const { records, highWatermark } = await readPartition(port, topic, 0);
    expect(highWatermark).toBeGreaterThanOrEqual(acknowledged);
    sent.length = highWatermark;
    for (const { offset, key, value } of records) expect({ key, value }).toEqual(sent[offset]);
    const last = (all: readonly Sent[]): Sent[] =>
      [...new Map(all.map((record) => [record.key, record])).values()].filter(({ value }) => value !== '');
    const byKey = (a: Sent, b: Sent): number => (a.key < b.key ? -1 : 1);
    const found = last(records.map(({ key, value }) => ({ key, value })));
    expect(found.sort(byKey)).toEqual(last(sent).sort(byKey));
  };

  try {
    for (let round = 0; round < rounds; round++) {
      let isKilled = false;
      const writing = write().catch((thrown: unknown) => (isKilled ? undefined : Promise.reject(thrown)));
      await Promise.race([writing, new Promise((resolve) => setTimeout(resolve, random.between(200, 700)))]);
      const directory = await partitionDirectory(dataDir, topic, 0);
      // Few random moments fall into a compaction.
      if (round % 2 === 0) await Promise.race([writing, suspendWhileCompacting(broker, directory)]);
      isKilled = true;
      await broker.kill();
      await writing;
      if (await isCompacting(directory)) interrupted++;
      broker = await start();
      await check();
    }
  } catch (thrown) {
    const last = `the broker's last lines:\n${broker.stderr().slice(-3000)}`;
    throw new Error(`TEST_SEED=${seed}; ${last}`, { cause: thrown });
  }
  console.info(`${interrupted} of ${rounds} kills came while segments were being replaced; ${sent.length} records`);
  expect(interrupted).toBeGreaterThan(0);
});
