import { fallbackTo } from '@streambus/runtime';
import type { TopicPartition } from '../records/topic-partition.ts';
import type { ClusterLink } from './cluster-link.ts';
import type { ConnectionId } from './connections.ts';
import { watchSilence } from './watch-silence.ts';

/** An in-flight request to a broker. */
export interface WatchedRequest {
  readonly broker: number;
  readonly connectionId: ConnectionId;
  /** The partitions in the request that the broker is believed to lead. */
  readonly led: readonly TopicPartition[];
}

/**
 * Polls other brokers for leader changes while one does not respond. If it was replaced, its connection is closed, so
 * that its requests are retried elsewhere at once.
 *
 * @returns a function that stops watching
 */
export function watchBroker(link: ClusterLink, { broker, connectionId, led }: WatchedRequest): () => void {
  // Any metadata response may omit the address of an unreachable broker, even one before the first check.
  let address = link.view.brokers.get(broker);
  const isReplaced = async (): Promise<boolean> => {
    address = link.view.brokers.get(broker) ?? address;
    await link.refresh().catch(fallbackTo(undefined));
    return led.some(({ topic, partition }) => (link.view.leaderOf(topic, partition)?.id ?? broker) !== broker);
  };
  return watchSilence(link.ports.clock, isReplaced, () => {
    if (address !== undefined) link.disconnect(address, connectionId);
  });
}
