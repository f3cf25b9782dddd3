import { compressionTypes, createCompression, decodeRecords, encodeRecordBatch } from '@streambus/kafka';
import { type OpenedPartition, openPartition, soleReplica } from '@streambus/replication';
import { readWholeFile, silentLogger } from '@streambus/runtime';
import { createManualClock, createMemoryDisk, type ManualClock, type MemoryDisk } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { testSettings } from './settings.ts';

const directory = '/data/orders/0';
const timestamp = Date.UTC(2025, 0, 1);

/** The record batches that docs/internals/formats/replicas.md describes. Later versions must open them. */
const batches: Readonly<Record<string, string>> = {
  // Compaction has removed the only record: an empty batch keeps its offset.
  '00000000000000000000.1.log': `
    0000000000000000 00000031 00000003 02 3830a8fa 0000 00000000 ffffffffffffffff ffffffffffffffff
    ffffffffffffffff ffff ffffffff 00000000`,
  '00000000000000000001.log': `
    0000000000000001 0000003a 00000003 02 f793088e 0000 00000000 000001941f297c00 000001941f297c00
    ffffffffffffffff ffff ffffffff 00000001  10 00 00 00 02 61 02 32 00`,
  '00000000000000000002.log': `
    0000000000000002 0000003a 00000004 02 d7a36e88 0000 00000000 000001941f297c00 000001941f297c00
    0000000000000009 0000 00000000 00000001  10 00 00 00 02 62 02 33 00`,
  '00000000000000000003.log': `
    0000000000000003 0000003a 00000004 02 f9c9f28b 0000 00000000 000001941f297c00 000001941f297c00
    0000000000000009 0000 00000001 00000001  10 00 00 00 02 62 02 34 00`,
};

const epochs = '"epochs":[{"epoch":3,"startOffset":0},{"epoch":4,"startOffset":2}]';
const firstBatch = '{"firstSequence":0,"lastSequence":0,"firstOffset":2,"lastOffset":2,"timestampMs":1735689600000}';
const secondBatch = '{"firstSequence":1,"lastSequence":1,"firstOffset":3,"lastOffset":3,"timestampMs":1735689600000}';
const snapshot = `{"endOffset":3,"highWatermark":3,"compactedOffset":2,${epochs},"producers":[{"producerId":9,"epoch":0,"batches":[${firstBatch}]}]}`;
const closingSnapshot = `{"endOffset":4,"highWatermark":4,"compactedOffset":2,${epochs},"producers":[{"producerId":9,"epoch":0,"batches":[${firstBatch},${secondBatch}]}],"fileEndOffset":3,"bytesSinceFile":70}`;

const segment = (baseOffset: number, sizeBytes: number, maxTimestampMs: number, revision: number): string =>
  `{"baseOffset":${baseOffset},"sizeBytes":${sizeBytes},"endOffset":${baseOffset + 1},"maxTimestampMs":${maxTimestampMs},"createdMs":${timestamp},"lastAppendMs":${timestamp},"revision":${revision}}`;
const segments = [segment(0, 61, -1, 1), ...[1, 2, 3].map((base) => segment(base, 70, timestamp, 0))].join();
const log = `"format":"kafka-record-batch-v2","startOffset":0,"syncedInOrder":true,"resetting":false,"segments":[${segments}]`;

const goldenFiles: Readonly<Record<string, Uint8Array>> = Object.fromEntries([
  ...Object.entries(batches).map(([name, hex]) => [name, Buffer.from(hex.replace(/\s/g, ''), 'hex')] as const),
  ...Object.entries({
    'log-checkpoint': `a3741d31\n{"version":1,${log}}\n`,
    'log-closed': `6500a51f\n{"version":1,"after":"a3741d31","checkpoint":{${log}},"note":${JSON.stringify(closingSnapshot)}}\n`,
    'partition-state.json': `${snapshot.slice(0, -1)},"checksum":"374481c9"}`,
  }).map(([name, text]) => [name, Buffer.from(text)] as const),
]);

async function open(disk: MemoryDisk, clock: ManualClock): Promise<OpenedPartition> {
  const compression = createCompression();
  await Promise.all(compressionTypes.map((type) => compression.load(type)));
  const settings = testSettings({ compacted: true, log: { segmentBytes: 100 } });
  return clock.until(
    openPartition(
      { topic: 'orders', partition: 0, brokerId: 1, folder: directory, settings },
      { disk, clock, logger: silentLogger, compression },
    ),
  );
}

it('writes the bytes that are written down', async () => {
  const disk = createMemoryDisk({ directories: ['/data'] });
  const clock = createManualClock({ wallTimeMs: timestamp });
  const { partition } = await open(disk, clock);
  for (const [leaderEpoch, key, value, producer] of [
    [3, 'a', '1', {}],
    [3, 'a', '2', {}],
    [4, 'b', '3', { producerId: 9, producerEpoch: 0, baseSequence: 0 }],
    [4, 'b', '4', { producerId: 9, producerEpoch: 0, baseSequence: 1 }],
  ] as const) {
    // This saves the snapshot, and leaves the newest segment alone.
    if (value === '4') await clock.until(partition.compact({ maxKeyBytes: 10_000 }));
    partition.becomeLeader(soleReplica(1, leaderEpoch));
    const result = partition.append(encodeRecordBatch([{ key, value, timestamp }], producer));
    if (result.kind === 'refused') expect.unreachable(result.message);
    await clock.until(partition.whenAcknowledged(partition.logEndOffset));
  }
  await clock.until(partition.close());
  const written: Record<string, Buffer> = {};
  for (const { name } of await disk.list(directory)) {
    if (/index$/.test(name)) continue;
    written[name] = Buffer.from(await readWholeFile(disk, `${directory}/${name}`));
  }
  expect(written).toEqual(goldenFiles);
});

it.each([
  ['after a clean stop', []],
  ['after a crash, from the snapshot and the batches behind it', ['log-closed']],
  [
    'after a crash of 0.2.0, whose snapshot has no checksum',
    ['log-closed'],
    { 'partition-state.json': Buffer.from(snapshot) },
  ],
  ['from the batches alone', ['log-closed', 'partition-state.json']],
])('opens the bytes that are written down: %s', async (_, missing: readonly string[], earlierFiles: object = {}) => {
  const disk = createMemoryDisk({ directories: ['/data'] });
  const clock = createManualClock({ wallTimeMs: timestamp });
  await disk.makeDirectory(directory);
  for (const [name, bytes] of Object.entries({ ...goldenFiles, ...earlierFiles })) {
    if (missing.includes(name)) continue;
    const file = await disk.open(`${directory}/${name}`, 'create');
    await file.write([bytes], 0);
    await file.close();
  }
  const { partition } = await open(disk, clock);
  expect(partition.epochs).toEqual([
    { epoch: 3, startOffset: 0 },
    { epoch: 4, startOffset: 2 },
  ]);
  const [producer] = partition.producers;
  expect(producer?.batches.map(({ firstOffset }) => firstOffset)).toEqual([2, 3]);
  expect(partition.compactedOffset).toBe(missing.length === 2 ? 0 : 2);
  partition.becomeLeader(soleReplica(1, 5));
  const values: string[] = [];
  for (let offset = 1; offset < partition.logEndOffset; offset++) {
    const request = { fromOffset: offset, maxBytes: 1, minOneBatch: true };
    const { chunks } = await clock.until(Promise.resolve(partition.read(request)));
    for (const { value } of decodeRecords(chunks[0] ?? expect.unreachable())) values.push(`${value}`);
  }
  expect(values).toEqual(['2', '3', '4']);
});
