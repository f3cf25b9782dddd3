import { fallbackTo, type Timer } from '@streambus/runtime';
import type { TopicPartition } from '../records/topic-partition.ts';
import type { ClusterLink } from './cluster-link.ts';
import type { ConnectionId } from './connections.ts';

/** A healthy broker responds sooner, and a cluster replaces an unresponsive one within a few seconds. */
const silentMs = 1000;

/** An in-flight request to a broker. */
export interface WatchedRequest {
  readonly broker: number;
  readonly connectionId: ConnectionId;
  /** The partitions in the request that the broker is believed to lead. */
  readonly led: readonly TopicPartition[];
}

/**
 * Polls other brokers for leader changes while one does not respond. If it was replaced, its connection is closed, so
 * that its requests are retried elsewhere at once: a machine without power or network never closes its connections.
 *
 * @returns a function that stops watching
 */
export function watchBroker(link: ClusterLink, { broker, connectionId, led }: WatchedRequest): () => void {
  const { clock } = link.ports;
  let isOver = false;
  let timer: Timer;
  const look = async (): Promise<void> => {
    // The next metadata response may omit the address of an unreachable broker.
    const address = link.view.brokers.get(broker);
    // A failed refresh is ignored, because the next check tries again.
    await link.refresh().catch(fallbackTo(undefined));
    if (isOver) return;
    const isReplaced = led.some(({ topic, partition }) => {
      const leader = link.view.leaderOf(topic, partition);
      return leader !== undefined && leader.id !== broker;
    });
    if (isReplaced && address !== undefined) link.disconnect(address, connectionId);
    else wait();
  };
  const wait = (): void => {
    timer = clock.setTimer(silentMs, () => void look());
  };
  wait();
  return () => {
    isOver = true;
    timer.cancel();
  };
}
