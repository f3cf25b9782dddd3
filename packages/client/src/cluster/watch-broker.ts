import { fallbackTo, type Timer } from '@streambus/runtime';
import type { TopicPartition } from '../records/topic-partition.ts';
import type { ClusterLink } from './cluster-link.ts';
import type { Lane } from './connections.ts';

/** A healthy broker answers sooner, and a cluster replaces one that does not respond within a few seconds. */
const silentMs = 1000;

/** A request on its way to a broker. */
export interface WatchedRequest {
  readonly broker: number;
  readonly lane: Lane;
  /** Partitions for which the broker is asked because it leads them. */
  readonly led: readonly TopicPartition[];
}

/**
 * Asks other brokers who leads while one does not answer. If it was replaced, its connection is closed, so that its requests are repeated
 * elsewhere at once: a machine without power or network does not close connections itself.
 *
 * @returns ends the watch
 */
export function watchBroker(link: ClusterLink, { broker, lane, led }: WatchedRequest): () => void {
  const { clock } = link.ports;
  let isOver = false;
  let timer: Timer;
  const look = async (): Promise<void> => {
    // The next answer may not have the address of a broker that is away.
    const address = link.view.brokers.get(broker);
    // Without an answer, the next look may have one.
    await link.refresh().catch(fallbackTo(undefined));
    if (isOver) return;
    const isReplaced = led.some(({ topic, partition }) => {
      const leader = link.view.leaderOf(topic, partition);
      return leader !== undefined && leader.id !== broker;
    });
    if (isReplaced && address !== undefined) link.disconnect(address, lane);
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
