import { fallbackTo, untilAborted } from '@streambus/runtime';
import type { BrokerServices } from '../services/services.ts';

/** Long enough for two round trips over a slow link, and well below the request timeouts of clients. */
const timeoutMs = 5_000;

/**
 * Waits until this broker's partitions have every leader that the cluster has elected by now.
 *
 * A leader that was paused or cut off has not heard of its successor, and its log ends before offsets that consumers
 * have read there. `OFFSET_OUT_OF_RANGE` would make them reset their position, and repeat or skip records.
 *
 * @returns false if the controller did not respond in time
 */
export async function catchUpWithElections({
  store,
  partitions,
  stopping,
  isolation,
}: Pick<BrokerServices, 'store' | 'partitions' | 'stopping' | 'isolation'>): Promise<boolean> {
  // The client's connection would be closed before the timeout.
  if (isolation?.state === 'isolated') return false;
  const barrier = store.read({ barrier: true, timeoutMs, signal: stopping });
  if ((await untilAborted(barrier, stopping).catch(fallbackTo(undefined))) === undefined) return false;
  // The partitions apply changes of the metadata over several turns.
  await partitions.opened([]);
  return true;
}
