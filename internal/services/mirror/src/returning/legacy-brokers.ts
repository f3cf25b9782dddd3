// Serves failbacks in clusters with a broker that does not support metadata level 14.

import { highestLevelOf, type MetadataState, queuesFromLevel } from '@streambus/metadata';

/**
 * The id of a broker, running or not, that may not know the steps of a failback before the truncation. It would start
 * copying at once, and abort no transactions. Only some versions with metadata level 13 know them.
 */
export function findOlderBroker({ brokers }: Pick<MetadataState, 'brokers'>): number | undefined {
  return [...brokers.values()].find((broker) => highestLevelOf(broker) < queuesFromLevel)?.brokerId;
}
