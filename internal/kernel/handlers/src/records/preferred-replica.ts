import { chooseReadReplica, leaderEpochProblem, type Partition } from '@streambus/replication';
import type { BrokerServices } from '../services/services.ts';

/**
 * Returns the broker that a consumer should read from instead of this leader (KIP-392): an in-sync replica in the consumer's rack.
 *
 * @param rack - of the consumer; empty if it sent none
 * @returns undefined if the consumer should read from this broker
 */
export function preferredReplica(
  { config, store, remainingDelayMs }: Pick<BrokerServices, 'config' | 'store' | 'remainingDelayMs'>,
  partition: Pick<Partition, 'leaderEpoch' | 'registration' | 'followers'>,
  rack: string,
  { currentLeaderEpoch, fetchOffset }: { readonly currentLeaderEpoch: number; readonly fetchOffset: number },
): number | undefined {
  const { registration, leaderEpoch } = partition;
  if (rack === '' || registration === undefined || config.replicaSelectorClass === 'LeaderSelector') return undefined;
  // A consumer with a wrong leader epoch must receive that error first.
  if (leaderEpochProblem(currentLeaderEpoch, leaderEpoch) !== undefined) return undefined;
  const { brokers } = store.state;
  const candidates = partition.followers.map(({ brokerId, endOffset, logStartOffset }) => ({
    brokerId,
    endOffset,
    logStartOffset,
    rack: brokers.get(brokerId)?.rack,
    // A broker that is shutting down or demoted would only send the consumer back. A restarted one may be unreachable.
    isInSync:
      registration.isr.includes(brokerId) &&
      brokers.get(brokerId)?.status === 'active' &&
      brokers.get(brokerId)?.demotion === undefined &&
      !remainingDelayMs?.(brokerId),
  }));
  return chooseReadReplica({ rack, fetchOffset, leaderRack: brokers.get(config.nodeId)?.rack }, candidates);
}
