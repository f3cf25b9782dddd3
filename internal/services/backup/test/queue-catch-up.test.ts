import { batchRecordCount, createCompression, decodeRecords } from '@streambus/kafka';
import { framesIn } from '@streambus/log';
import {
  contentOf,
  type MetadataState,
  metadataFeature,
  type Partition,
  queuesFromLevel,
  stateFromContent,
} from '@streambus/metadata';
import { createMemoryStore, type ObjectStore } from '@streambus/object-store';
import { recordBatchFormat } from '@streambus/replication';
import { silentLogger } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import { isFull } from '@streambus/runtime/seeds';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { segmentBytes } from '../src/format/needed-segments.ts';
import { readContents } from '../src/restoring/backup-contents.ts';
import { finishRecords, restoreRecords } from '../src/restoring/restore-records.ts';
import { MetadataSaver } from '../src/saving/save-metadata.ts';
import { SavedState } from '../src/saving/saved-state.ts';
import { saveEverything } from './save-everything.ts';
import { SimulatedLog } from './simulated-cluster.ts';
import { clusterId, metadataOf, topicId } from './simulated-metadata.ts';

/** More than one object of recent records takes. */
const recentBytes = 9 * 1024 * 1024;

function queueMetadata(changes: Partial<Partition>): MetadataState {
  const state = metadataOf(changes, 1);
  const configs = new Map([['streambus.queue.enable', 'true']]);
  const topics = Array.from(state.topics.values(), (topic) => ({ ...topic, configs }));
  const featureLevels = new Map([[metadataFeature, queuesFromLevel]]);
  const supportedFeatures = [{ name: metadataFeature, minLevel: 0, maxLevel: queuesFromLevel }];
  const brokers = Array.from(state.brokers.values(), (broker) => ({ ...broker, supportedFeatures }));
  return stateFromContent({ ...contentOf(state), featureLevels, brokers, topics });
}

async function restore(store: ObjectStore) {
  const contents = await readContents(store, {});
  const disk = createMemoryDisk({ directories: ['/topics'] });
  const ports = { store, disk, clock: nodeClock, logger: silentLogger, compression: createCompression() };
  const partitions = await restoreRecords(contents, { directory: '/topics', transactionsSinceMs: 0 }, ports);
  const missing = (await finishRecords(contents, partitions)).map(({ fromOffset }) => fromOffset);
  const jobs: number[] = [];
  for (const partition of partitions.values()) {
    const log = await partition.log.open();
    const { chunks } = await log.read({ fromOffset: log.startOffset, maxBytes: 4 * segmentBytes });
    for (const { bytes } of framesIn(recordBatchFormat, chunks)) {
      for (const { offset, value } of batchRecordCount(bytes) === 0 ? [] : decodeRecords(bytes, 0))
        if (value?.length === 'job'.length) jobs.push(offset);
    }
    await log.close();
  }
  return { jobs, missing };
}

it.each([
  { name: 'recent objects', sizeBytes: recentBytes, epoch: 0, metadata: {} },
  ...(isFull() ? [{ name: 'segments', sizeBytes: segmentBytes, epoch: 0, metadata: {} }] : []),
  { name: 'a new leader', sizeBytes: recentBytes, epoch: 1, metadata: {} },
  { name: 'remote storage', sizeBytes: recentBytes, epoch: 0, metadata: { startOffset: 2 } },
])('keeps a moved job in every state of a backup that catches up: $name', async ({ sizeBytes, epoch, metadata }) => {
  let nowMs = 1_700_000_000_000;
  const clock = { ...nodeClock, wallTimeMs: () => ++nowMs };
  const bucket = createMemoryStore();
  const restores: Awaited<ReturnType<typeof restore>>[] = [];
  const store: ObjectStore = {
    ...bucket,
    async put(...parameters) {
      const facts = await bucket.put(...parameters);
      restores.push(await restore(bucket));
      return facts;
    },
  };
  const options = { clusterId, brokerId: 1 };
  const state = new SavedState(options, store, clock);
  const save = (log: SimulatedLog) =>
    saveEverything({ options, store, state, clock }, [{ topicId, log, isQueue: true }], () => true);
  const saveMetadata = (saved: MetadataState) =>
    new MetadataSaver(clusterId, bucket, clock, async () => saved).save(saved);
  await saveMetadata(queueMetadata({}));
  const first = new SimulatedLog(0, 0, [], 0);
  first.append('job', 1, 0);
  await save(first);

  const log = new SimulatedLog(0, epoch, first.batches, 0);
  for (const value of ['finished', 'x'.repeat(sizeBytes), 'job']) log.append(value, 1, 0);
  log.retainFrom(2);
  await saveMetadata(queueMetadata(metadata));
  await save(log);
  await save(log);

  expect(restores.filter(({ jobs }) => jobs.length === 0)).toEqual([]);
  expect(restores).toContainEqual({ jobs: [0], missing: [1] });
  expect(restores.at(-1)).toEqual({ jobs: [3], missing: [] });
});
