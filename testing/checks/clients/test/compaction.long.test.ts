import { apis, batchLastOffset, batchRecordCount, nextBatch } from '@streambus/kafka';
import { ignoreKafkajsTimerWarning } from '@streambus-testing/harness';
import { startBroker, type TestBroker } from 'streambus/testing';
import { beforeAll, describe, expect, it } from 'vitest';
import { codecs, hasKcat, kafkajsClient, kcatClient, platformaticClient, type TestRecord } from '../src/index.ts';
import { createTopic } from '../src/wire-calls.ts';
import { withWireConnection } from '../src/wire-connection.ts';

beforeAll(ignoreKafkajsTimerWarning);

const readers = [kafkajsClient, platformaticClient, ...(hasKcat ? [kcatClient] : [])];
const keyCount = 50;
const rounds = 200;

/** What the broker says of itself. */
async function metric(broker: TestBroker, name: string): Promise<number> {
  const text = await (await fetch(`http://127.0.0.1:${broker.adminAddress?.port}/metrics`)).text();
  return Number(new RegExp(`^${name} (.*)$`, 'm').exec(text)?.[1]);
}

/** The records of partition 0, as its batches say. */
function countRecords(port: number, topic: string): Promise<number> {
  return withWireConnection(port, async (connection) => {
    let count = 0;
    for (let fetchOffset = 0; ;) {
      const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: 1_000_000 }];
      const request = { maxWaitMs: 0, minBytes: 0, topics: [{ topic, partitions }], forgottenTopicsData: [] };
      const { responses } = await connection.call(apis.fetch, 11, request);
      const response = responses[0]?.partitions[0];
      const bytes = response?.records ?? new Uint8Array(0);
      for (let at = 0; at < bytes.length; at = nextBatch(bytes, at)) {
        count += batchRecordCount(bytes, at);
        fetchOffset = batchLastOffset(bytes, at) + 1;
      }
      if (fetchOffset >= (response?.highWatermark ?? 0)) return count;
      if (bytes.length === 0) throw new Error(`${topic} gives nothing at ${fetchOffset}`);
    }
  });
}

/** Each key once in each round; only the last values are short. */
const updates = Array.from({ length: keyCount * rounds }, (_, index): TestRecord => {
  const isLast = index >= keyCount * (rounds - 1);
  const value = isLast ? `last of ${index % keyCount}` : `${index} ${'x'.repeat(index % 300)}`;
  return {
    key: `key-${index % keyCount}`,
    value,
    headers: [['at', String(index)]],
    timestamp: 1_767_225_600_000 + index,
  };
});

describe('a compacted topic', () => {
  it.each(codecs)('of records compressed by %s is read by every client, without what was replaced', async (codec) => {
    await using broker = await startBroker({ storage: 'temp', adminPort: 0, config: { logCleanerBackoffMs: 20 } });
    const { port } = broker.kafkaAddress;
    const topic = `accounts-${codec}`;
    await createTopic(port, topic, 1, {
      configs: { 'cleanup.policy': 'compact', 'segment.bytes': '20000', 'min.cleanable.dirty.ratio': '0.01' },
    });
    await kafkajsClient.write(broker.bootstrap, topic, codec, updates);
    await expect
      .poll(() => metric(broker, 'streambus_compaction_removed_bytes_total'), { timeout: 120_000 })
      .toBeGreaterThan(0);
    await expect.poll(() => metric(broker, 'streambus_compaction_max_dirty_ratio'), { timeout: 120_000 }).toBe(0);
    const count = await countRecords(port, topic);
    expect(count).toBeLessThan(updates.length / 4);
    for (const reader of readers) {
      const found = await reader.read(broker.bootstrap, topic, count);
      expect(found, reader.name).toHaveLength(count);
      const last = new Map(found.map(({ key, value }) => [key, value]));
      expect([...last].sort(), reader.name).toEqual(
        Array.from({ length: keyCount }, (_, key) => [`key-${key}`, `last of ${key}`]).sort(),
      );
      // What is left is as it was sent, and in its order.
      const places = found.map((record) => Number(record.headers[0]?.[1]));
      expect(found, reader.name).toEqual(places.map((place) => updates[place]));
      expect(places, reader.name).toEqual([...places].sort((a, b) => a - b));
    }
  });
});
