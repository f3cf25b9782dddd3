import type { ClusterCalls } from '@streambus/console/in-process';
import { idForOutside, type MetadataStore } from '@streambus/metadata';
import { type Clock, delay, fallbackTo, withDeadline } from '@streambus/runtime';

export interface WaitUntilKnownDependencies {
  readonly nodeId: number;
  readonly store: Pick<MetadataStore, 'state'>;
  readonly calls: Pick<ClusterCalls, 'brokersSeenBy'>;
  readonly clock: Clock;
}

/** Other brokers normally need a few milliseconds. The limit keeps a hanging broker from blocking startup. */
const knownWithinMs = 5_000;
const pollIntervalMs = 5;

/**
 * Catches up with the committed metadata, including brokers that registered while this one could not respond. Without a
 * quorum, clients are served the local metadata.
 */
export async function readNewest(store: Pick<MetadataStore, 'read'>): Promise<void> {
  await store.read({ barrier: true, timeoutMs: knownWithinMs }).catch(fallbackTo(undefined));
}

/**
 * Waits until all active brokers list this broker in their metadata responses, for at most 5 seconds. Clients can then
 * reach it through any other broker.
 *
 * Brokers that do not respond are left out: they call {@link readNewest} before they serve clients again.
 */
export async function waitUntilKnown(
  { nodeId, store, calls, clock }: WaitUntilKnownDependencies,
  stopping: AbortSignal,
): Promise<void> {
  const waitFor = async (brokerId: number, signal: AbortSignal): Promise<void> => {
    while (!signal.aborted) {
      const brokers = await calls.brokersSeenBy(brokerId, signal);
      if (brokers.some((broker) => broker.nodeId === idForOutside(nodeId))) return;
      await delay(clock, pollIntervalMs);
    }
  };
  const others = [...store.state.brokers.values()].filter(
    ({ brokerId, status }) => brokerId !== nodeId && status === 'active',
  );
  const waitForAll = (signal: AbortSignal) =>
    Promise.allSettled(others.map(({ brokerId }) => waitFor(brokerId, signal)));
  await withDeadline(waitForAll, { clock, timeoutMs: knownWithinMs, signal: stopping });
}
