import type { ObjectStore } from '@streambus/object-store';
import type { Clock } from '@streambus/runtime';
import { verifyBackup } from '../inspection/verify-backup.ts';

export interface VerifyCopyOptions {
  readonly clusterId: string;
  readonly source: ObjectStore;
  readonly target: ObjectStore;
  readonly clock: Clock;
  /** False once brokers may be using the target. */
  readonly mayReplace: boolean;
}

/**
 * Verifies the target of a move. An interrupted attempt may have left a damaged copy of an object that the cleanup has
 * since removed from the source, so that it cannot be copied again. Such copies are deleted if the backup is complete
 * without them.
 *
 * @returns the problems
 */
export async function verifyCopy(options: VerifyCopyOptions): Promise<readonly string[]> {
  const { clusterId, source, target, clock, mayReplace } = options;
  const verify = (store: ObjectStore) => verifyBackup({ clusterId, isMoveTarget: true }, { store, clock });
  const { problems, damaged } = await verify(target);
  if (!mayReplace || damaged.length === 0) return problems;
  const leftovers = damaged.map(({ key }) => key);
  for (const key of leftovers) if ((await source.stat(key)) !== undefined) return problems;
  if ((await verify(without(target, new Set(leftovers)))).problems.length > 0) return problems;
  await target.remove(leftovers);
  return [];
}

function without(store: ObjectStore, keys: ReadonlySet<string>): ObjectStore {
  return {
    location: store.location,
    get: (key, range) => store.get(key, range),
    stat: (key) => store.stat(key),
    put: (key, body, condition) => store.put(key, body, condition),
    remove: (removed) => store.remove(removed),
    startUpload: (key) => store.startUpload(key),
    close: () => store.close(),
    async *list(options) {
      for await (const page of store.list(options))
        yield { ...page, objects: page.objects.filter(({ key }) => !keys.has(key)) };
    },
  };
}
