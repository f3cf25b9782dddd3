import { checkArgument, is } from '@streambus/runtime';
import { isStoreError, ObjectStoreError } from './errors.ts';
import type { ObjectStore, WriteCondition } from './object-store.ts';

const content: Uint8Array = new TextEncoder().encode(
  'This object shows that the store respects the conditions of writes.\n',
);

/** Advice for users of other stores. */
export const conditionalStores = 'Use a store with conditional writes, such as Amazon S3, MinIO or Ceph';

/**
 * Checks whether a store respects `ifAbsent`; some S3-compatible stores ignore it silently, so that two writers would
 * overwrite each other. Writes a small object, and leaves it, since other processes may run the same check
 * concurrently.
 *
 * @throws ObjectStoreError `STORE_UNCONDITIONAL`, and as {@link ObjectStore.put}
 */
export async function requireConditions(store: ObjectStore, key: string): Promise<void> {
  checkArgument('store', store, is.withMethods('an ObjectStore', 'put'));
  if (await isRefused(store, key, { ifAbsent: true })) return;
  if (await isRefused(store, key, { ifAbsent: true })) return;
  const why = 'it replaced an object although the request had the header If-None-Match: *';
  throw new ObjectStoreError(
    'STORE_UNCONDITIONAL',
    `${store.location} ignores the conditions of writes: ${why}. ${conditionalStores}`,
  );
}

async function isRefused(store: ObjectStore, key: string, condition: WriteCondition): Promise<boolean> {
  try {
    await store.put(key, content, condition);
    return false;
  } catch (thrown) {
    if (isStoreError(thrown, 'STORE_CONDITION_FAILED')) return true;
    throw thrown;
  }
}
