import { checkArgument, is } from '@streambus/runtime';
import type { ExportOptions, Store } from './api.ts';

/**
 * The hidden method of a store behind {@link streamExport}. A new member of `Store` would break its implementations by
 * users. The symbol is the same in every copy of the package.
 */
export const exportInPieces: unique symbol = Symbol.for('@streambus/raft-node/exportInPieces');

export interface StreamingStore {
  [exportInPieces]?(options?: ExportOptions): Promise<AsyncIterable<Uint8Array>>;
}

/**
 * The bytes of {@link Store.export} in pieces of about 16 KiB, for `writeFile`, `pipeline` or `foundStore`. It resolves
 * once the state is chosen, and encodes each piece on demand, also after the store has stopped. Rows that change
 * meanwhile stay in memory until the result is dropped. `timeoutMs` limits only the wait for a majority, and `signal`
 * also fails the iteration.
 *
 * @throws RaftNodeError as {@link Store.export}
 */
export async function streamExport(
  store: Pick<Store, 'export'>,
  options?: ExportOptions,
): Promise<AsyncIterable<Uint8Array>> {
  checkArgument('store', store, is.withMethods('a store', 'export'));
  const pieces = (store as StreamingStore)[exportInPieces]?.(options);
  if (pieces !== undefined) return pieces;
  const whole = await store.export(options);
  return {
    async *[Symbol.asyncIterator]() {
      yield whole;
    },
  };
}
