import type { ClusterLink } from '@streambus/client/parts';
import { delay } from '@streambus/runtime';
import type { Emitter } from '../events/emitter.ts';
import { consumerEvents } from '../events/event-names.ts';

/**
 * Emits FETCH_START, or FETCH if there is a duration. kafkajs 2 passes the node id as a string, despite its type, and
 * always reports 0 batches.
 */
export function emitFetchEvent(emitter: Emitter, broker: number, duration?: number): void {
  const nodeId = String(broker);
  if (duration === undefined) emitter.emit(consumerEvents.FETCH_START, { nodeId });
  else emitter.emit(consumerEvents.FETCH, { numberOfBatches: 0, duration, nodeId });
}

interface IdleFetchDependencies {
  readonly link: ClusterLink;
  readonly emitter: Emitter;
  readonly reader: { readonly maxWaitMs: number };
}

/** Keeps an idle consumer from spinning if `maxWaitTimeInMs` is 0. */
const minIntervalMs = 10;

/**
 * kafkajs also emits fetch events while it has no partition to fetch, and liveness checks rely on them.
 *
 * @param isIdle - whether all assigned partitions are paused, or there are none
 */
export async function emitIdleFetchEvents(
  { link, emitter, reader }: IdleFetchDependencies,
  isIdle: () => boolean,
  signal: AbortSignal,
): Promise<void> {
  const intervalMs = Math.max(minIntervalMs, reader.maxWaitMs);
  while (!signal.aborted) {
    const brokers = isIdle() ? [...link.view.brokers.keys()] : [];
    for (const broker of brokers) emitFetchEvent(emitter, broker);
    await delay(link.ports.clock, intervalMs, signal).catch(() => {});
    if (!signal.aborted) for (const broker of brokers) emitFetchEvent(emitter, broker, intervalMs);
  }
}
