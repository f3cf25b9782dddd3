import { contentOf, type MetadataState, stateFromContent } from '@streambus/metadata';
import { createMemoryStore, type ObjectStore } from '@streambus/object-store';
import { nodeClock } from '@streambus/runtime/node';
import { expect, it } from 'vitest';
import { cleanBackup } from '../src/cleaning/clean-backup.ts';
import { metadataKey, recentKey, recentPrefix, removedKey, segmentKey } from '../src/format/keys.ts';
import { newestObject } from '../src/format/listing.ts';
import { encodeMetadataObject } from '../src/format/metadata-object.ts';
import type { SavedPosition } from '../src/format/positions.ts';
import { encodeRecentObject } from '../src/format/recent-object.ts';
import { SavedState } from '../src/saving/saved-state.ts';
import { keysIn } from './running-backup.ts';
import { clusterId, metadataOf, topicId } from './simulated-metadata.ts';

const dayMs = 86_400_000;
const startMs = 1_700_000_000_000;
const withTopic = metadataOf({}, 1);
const withoutTopic = stateFromContent({ ...contentOf(withTopic), topics: [] });
const segment = segmentKey(clusterId, {
  topicId,
  partition: 0,
  fromOffset: 0,
  toOffset: 10,
  epoch: 0,
  savedMs: startMs,
});

function clean(store: ObjectStore, day: number, metadata: () => MetadataState): Promise<void> {
  const clock = { ...nodeClock, wallTimeMs: () => startMs + day * dayMs };
  const state = new SavedState({ clusterId, brokerId: 1 }, store, clock);
  return cleanBackup(
    { clusterId, retentionMs: 7 * dayMs },
    { store, state, clock, currentMetadata: async () => metadata() },
  );
}

async function storeWithSegment(): Promise<ObjectStore> {
  const store = createMemoryStore();
  await store.put(segment, Uint8Array.of(1));
  return store;
}

async function putRecent(store: ObjectStore, day: number, position?: Partial<SavedPosition>): Promise<string> {
  const savedMs = startMs + day * dayMs;
  const whole = {
    epoch: 0,
    startOffset: 0,
    endOffset: 10,
    lastEpoch: 0,
    completeMs: savedMs,
    segmentsEndOffset: 10,
    segmentsMs: savedMs,
    segmentsBytes: 1,
    ...position,
  };
  const positions = new Map(position === undefined ? [] : [[`${topicId}/0`, whole]]);
  const key = recentKey(clusterId, 1, savedMs);
  await store.put(key, await encodeRecentObject({ brokerId: 1, savedMs, positions }, [], nodeClock));
  return key;
}

it('removes the segments of a deleted topic after the retention of the backup, and not before', async () => {
  const store = await storeWithSegment();
  for (const day of [0, 6]) await clean(store, day, () => withoutTopic);
  expect(await keysIn(store)).toContain(segment);
  await clean(store, 8, () => withoutTopic);
  expect(await keysIn(store)).toEqual([]);
});

it('does not list a topic that is created while it runs', async () => {
  const store = await storeWithSegment();
  let metadata = withoutTopic;
  const slow: ObjectStore = {
    ...store,
    list(options) {
      if (options?.prefix?.includes('/segments/')) metadata = withTopic;
      return store.list(options);
    },
  };
  await clean(slow, 0, () => metadata);
  expect(await keysIn(store)).toEqual([segment]);
});

it('keeps a listed segment that the current metadata needs', async () => {
  const store = await storeWithSegment();
  await store.put(removedKey(clusterId, startMs), Buffer.from(segment));
  await clean(store, 8, () => withTopic);
  expect(await keysIn(store)).toEqual([segment]);
});

it('keeps the newest old metadata in a store that does not list keys in order', async () => {
  const store = createMemoryStore();
  const keys = [0, 1, 2].map((day) => metadataKey(clusterId, startMs + day * dayMs, day));
  for (const key of keys) await store.put(key, await encodeMetadataObject(withoutTopic, nodeClock));
  const reversed: ObjectStore = {
    ...store,
    async *list(options) {
      for await (const page of store.list(options)) yield { ...page, objects: page.objects.toReversed() };
    },
  };
  await clean(reversed, 20, () => withoutTopic);
  expect(await keysIn(store)).toEqual(keys.slice(2));
});

it('removes nothing without current metadata', async () => {
  const store = await storeWithSegment();
  await clean(store, 0, () => withoutTopic);
  const noController = (): never => {
    throw new Error('no controller');
  };
  await expect(clean(store, 8, noController)).rejects.toThrow('no controller');
  expect(await keysIn(store)).toContain(segment);
});

it.each([
  [0, true],
  [10, false],
])(
  'with the start %i in the metadata and 10 in the store, keeps the segment below 10: %s',
  async (startOffset, isKept) => {
    const store = await storeWithSegment();
    await putRecent(store, 0, { startOffset: 10 });
    for (const day of [0, 8]) await clean(store, day, () => metadataOf({ startOffset }, 1));
    expect((await keysIn(store)).includes(segment)).toBe(isKept);
  },
);

it.each([
  ['is unknown', undefined, true],
  ['has no segment since', { segmentsMs: startMs }, true],
  ['has later segments', {}, false],
])(
  'keeps old objects with recent records only while a partition needs them: it %s',
  async (_name, position, isKept) => {
    const store = createMemoryStore();
    const oldest = await putRecent(store, 0, position);
    for (const day of [1, 2]) await putRecent(store, day, position);
    await clean(store, 20, () => withTopic);
    expect((await keysIn(store)).includes(oldest)).toBe(isKept);
  },
);

it('finds the newest object behind empty pages', async () => {
  const store = await storeWithSegment();
  const key = recentKey(clusterId, 7, 1000);
  await store.put(key, new Uint8Array(1));
  async function* list(...options: Parameters<ObjectStore['list']>) {
    yield { objects: [], folders: [] };
    yield* store.list(...options);
  }
  expect((await newestObject({ list }, recentPrefix(clusterId, 7)))?.key).toBe(key);
});
