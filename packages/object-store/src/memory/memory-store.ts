import { createHash } from 'node:crypto';
import { checkedStore } from '../store/checked-store.ts';
import { ObjectStoreError } from '../store/errors.ts';
import { pagesOf } from '../store/list-pages.ts';
import type { ObjectFacts, ObjectStore, WriteCondition } from '../store/object-store.ts';
import { conditionFailed, isMet, partsInMemory } from '../store/writes.ts';

/** Creates an empty store in the memory of this process, for tests. */
export function createMemoryStore(): ObjectStore {
  const objects = new Map<string, Uint8Array>();
  const factsOf = (bytes: Uint8Array): ObjectFacts => ({
    sizeBytes: bytes.length,
    etag: createHash('sha256').update(bytes).digest('hex'),
  });
  const put = (key: string, body: Uint8Array, condition?: WriteCondition): ObjectFacts => {
    const found = objects.get(key);
    if (condition !== undefined && !isMet(condition, found && factsOf(found))) throw conditionFailed(key, 'memory');
    objects.set(key, new Uint8Array(body));
    return factsOf(body);
  };
  return checkedStore({
    location: 'memory',
    async get(key, range) {
      const bytes = objects.get(key);
      if (bytes === undefined) throw new ObjectStoreError('STORE_NOT_FOUND', `there is no object ${key} in memory`);
      if (range === undefined) return { bytes: bytes.slice(), ...factsOf(bytes) };
      return { bytes: bytes.slice(range.from, range.to), sizeBytes: bytes.length };
    },
    async stat(key) {
      const bytes = objects.get(key);
      return bytes && factsOf(bytes);
    },
    put: async (key, body, condition) => put(key, body, condition),
    async *list(options = {}) {
      const all = Array.from(objects, ([key, { length }]) => ({ key, sizeBytes: length }));
      yield* pagesOf(all, options);
    },
    async remove(keys) {
      for (const key of keys) objects.delete(key);
    },
    async startUpload(key) {
      return partsInMemory(async (body, condition) => put(key, body, condition));
    },
    async close() {},
  });
}
