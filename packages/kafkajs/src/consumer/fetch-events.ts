import { delay } from '@streambus/runtime';
import type { Emitter } from '../events/emitter.ts';
import { consumerEvents } from '../types/event-names.ts';
import type { Generation } from './generation.ts';

/**
 * Emits FETCH_START, or FETCH if there is a duration. kafkajs 2 passes the node id as a string, despite its type, and
 * always reports 0 batches.
 */
export function emitFetchEvent(emitter: Emitter, broker: number, duration?: number): void {
  const nodeId = String(broker);
  if (duration === undefined) emitter.emit(consumerEvents.FETCH_START, { nodeId });
  else emitter.emit(consumerEvents.FETCH, { numberOfBatches: 0, duration, nodeId });
}

/** Keeps an idle consumer from spinning if `maxWaitTimeInMs` is 0. */
const minIntervalMs = 10;

/** kafkajs also emits fetch events while it has no partition to fetch, and liveness checks rely on them. */
export async function emitIdleFetchEvents({ parts, signal, assigned }: Generation): Promise<void> {
  const { link, emitter, settings, paused } = parts;
  const intervalMs = Math.max(minIntervalMs, settings.maxWaitTimeInMs);
  while (!signal.aborted) {
    const brokers = assigned.every((partition) => paused.has(partition)) ? [...link.view.brokers.keys()] : [];
    for (const broker of brokers) emitFetchEvent(emitter, broker);
    await delay(link.ports.clock, intervalMs, signal).catch(() => {});
    if (!signal.aborted) for (const broker of brokers) emitFetchEvent(emitter, broker, intervalMs);
  }
}
