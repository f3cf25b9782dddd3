import { batchRecordCount, createCompression, decodeRecords, encodeRecordBatch } from '@streambus/kafka';
import { framesIn } from '@streambus/log';
import { contentOf, metadataVersion, stateFromContent } from '@streambus/metadata';
import { createMemoryStore, type ObjectStore } from '@streambus/object-store';
import { recordBatchFormat } from '@streambus/replication';
import { partitionKey, silentLogger } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { expect } from 'vitest';
import { recentPrefix } from '../src/format/keys.ts';
import { newestObject } from '../src/format/listing.ts';
import { segmentBytes } from '../src/format/needed-segments.ts';
import { readContents } from '../src/restoring/backup-contents.ts';
import { finishRecords, restoreRecords } from '../src/restoring/restore-records.ts';
import { MetadataSaver } from '../src/saving/save-metadata.ts';
import { SavedState } from '../src/saving/saved-state.ts';
import { saveEverything } from './save-everything.ts';
import { SimulatedLog } from './simulated-cluster.ts';
import { clusterId, metadataOf, topicId } from './simulated-metadata.ts';

export const mebibyte = 1024 * 1024;

/** The backup of one compacted partition, which is restored after every upload. */
export class CompactedBackup {
  log = new SimulatedLog(0, 0, [], 0);
  /** The values that the last restore had, by key. */
  restored = new Map<string, string>();
  /** The keys that a restore lacked although the one before had them. */
  readonly lost: string[] = [];
  /** The time until which the last restore claimed to be complete. */
  completeMs = 0;
  /** The process ends after this many more segments. */
  segmentsLeft = Number.POSITIVE_INFINITY;
  nowMs = 1_700_000_000_000;
  readonly #clock = { ...nodeClock, wallTimeMs: () => ++this.nowMs };
  readonly #bucket = createMemoryStore();
  readonly #store: ObjectStore = {
    ...this.#bucket,
    put: async (key, ...rest) => {
      const facts = await this.#bucket.put(key, ...rest);
      await this.#restore();
      if (key.includes('/segments/') && --this.segmentsLeft === 0) throw new Error('ended');
      return facts;
    },
  };
  #state = new SavedState({ clusterId, brokerId: 1 }, this.#store, this.#clock);

  async start(): Promise<void> {
    const metadata = metadataOf({}, 1);
    this.log.settings = { ...this.log.settings, compacted: true };
    await new MetadataSaver(clusterId, this.#bucket, this.#clock, async () => metadata).save(metadata);
  }

  /** Saves metadata in which the topic has a setting. */
  async configure(key: string, value: string): Promise<void> {
    const content = contentOf(metadataOf({}, 1));
    const topics = Array.from(content.topics, (topic) => ({ ...topic, configs: new Map([[key, value]]) }));
    const metadata = stateFromContent({ ...content, topics, version: metadataVersion(content.version + 1) });
    await new MetadataSaver(clusterId, this.#bucket, this.#clock, async () => metadata).save(metadata);
  }

  write(key: string, value: string | null, sizeBytes = 0): void {
    const { logEndOffset: first, leaderEpoch: epoch } = this.log;
    const record = { key, value: value === null ? null : Buffer.from(value.padEnd(sizeBytes)) };
    const bytes = encodeRecordBatch([record], { baseOffset: first, partitionLeaderEpoch: epoch });
    this.log.batches = [...this.log.batches, { bytes, first, next: first + 1, epoch, atMs: 0 }];
  }

  compact(...offsets: readonly number[]): void {
    this.log.batches = this.log.batches.filter(({ first }) => !offsets.includes(first));
    this.log.compactedOffset = this.log.logEndOffset;
  }

  failOver(): void {
    const { batches, settings, leaderEpoch, compactedOffset } = this.log;
    this.log = Object.assign(new SimulatedLog(0, leaderEpoch + 1, batches, 0), { settings, compactedOffset });
    this.#state = new SavedState({ clusterId, brokerId: 1 }, this.#store, this.#clock);
  }

  save(): Promise<void> {
    const process = { options: { clusterId, brokerId: 1 }, store: this.#store, state: this.#state, clock: this.#clock };
    return saveEverything(process, [{ topicId, log: this.log }], () => true);
  }

  async newestRecentKey(): Promise<string> {
    return (await newestObject(this.#bucket, recentPrefix(clusterId, 1)))?.key ?? '';
  }

  /** The offsets that a restore reports as missing once an object is lost. */
  async missingWithout(key: string) {
    await this.#bucket.remove([key]);
    const { contents, partitions } = await this.#restoreRecords();
    return finishRecords(contents, partitions);
  }

  async #restoreRecords() {
    const store = this.#bucket;
    const contents = await readContents(store, {});
    const disk = createMemoryDisk({ directories: ['/topics'] });
    const ports = { store, disk, clock: nodeClock, logger: silentLogger, compression: createCompression() };
    const partitions = await restoreRecords(contents, { directory: '/topics', transactionsSinceMs: 0 }, ports);
    return { contents, partitions };
  }

  async #restore(): Promise<void> {
    const { contents, partitions } = await this.#restoreRecords();
    expect(await finishRecords(contents, partitions)).toEqual([]);
    const values = new Map<string, string>();
    for (const partition of partitions.values()) {
      const log = await partition.log.open();
      const { chunks } = await log.read({ fromOffset: log.startOffset, maxBytes: 4 * segmentBytes });
      for (const { bytes } of framesIn(recordBatchFormat, chunks)) {
        for (const { key, value } of batchRecordCount(bytes) === 0 ? [] : decodeRecords(bytes, 0))
          values.set(text(key), text(value));
      }
      await log.close();
    }
    this.lost.push(...[...this.restored.keys()].filter((key) => !values.has(key)));
    this.restored = values;
    this.completeMs = contents.positions.get(partitionKey(topicId, 0))?.completeMs ?? 0;
  }
}

const text = (bytes: Uint8Array | null): string =>
  Buffer.from(bytes?.subarray(0, 8) ?? [])
    .toString()
    .trim();

export async function backupWithOldValues(isInSegment: boolean): Promise<CompactedBackup> {
  const backup = new CompactedBackup();
  await backup.start();
  for (const key of ['changed', 'deleted', 'kept']) backup.write(key, 'old');
  if (isInSegment) backup.log.awaitedCopyOffset = 3;
  await backup.save();
  await backup.save();
  return backup;
}
