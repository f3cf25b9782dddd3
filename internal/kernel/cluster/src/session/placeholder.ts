import type { Broker } from '@streambus/metadata';
import { type Random, randomUuid } from '@streambus/runtime';

const prefix = 'vacant-';

/**
 * Incarnation of a broker whose data directory was lost. It reserves the id and the broker's replicas until a broker
 * with an empty data directory joins under the id. Users see the status `vacant`.
 */
export function placeholderIncarnation(random: Random): string {
  return `${prefix}${randomUuid(random)}`;
}

/** Whether a registration only reserves its id for a new data directory. */
export function isPlaceholder({ incarnation }: Broker): boolean {
  return incarnation.startsWith(prefix);
}
