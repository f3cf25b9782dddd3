import { compressionTypes, createCompression, encodeRecordBatch } from '@streambus/kafka';
import { beforeAll, expect, it } from 'vitest';
import { createReplicas, registration } from './replicas.ts';
import { testSettings } from './settings.ts';

// A compacted partition loads the codecs, and the manual clock does not wait for a first import.
beforeAll(() => Promise.allSettled(compressionTypes.map((type) => createCompression().load(type))));

it('every compaction advances within a batch whose keys do not fit into memory', async () => {
  const replicas = createReplicas();
  const { clock } = replicas;
  const leader = await replicas.open(1, {
    settings: testSettings({ log: { segmentBytes: 100 }, compacted: true, deleted: false }),
  });
  leader.becomeLeader(registration({ isr: [1] }));
  const keys = 2000;
  for (const length of [keys, 1]) {
    leader.append(encodeRecordBatch(Array.from({ length }, (_, key) => ({ key: `${key}`, value: 'v' }))));
    await clock.until(leader.whenAcknowledged(leader.logEndOffset));
  }
  while (leader.compactedOffset < keys) {
    const before = leader.compactedOffset;
    const report = await clock.until(leader.compact({ maxKeyBytes: 30_000 }));
    expect(report?.keys).toBeLessThan(keys);
    expect(report?.keptBytes).toBe(report?.readBytes);
    expect(leader.compactedOffset).toBeGreaterThan(before);
  }
  await clock.until(leader.close());
});
