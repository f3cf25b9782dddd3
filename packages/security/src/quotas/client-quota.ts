/**
 * Kafka's names of the quotas:
 *
 * - `producer_byte_rate`, `consumer_byte_rate`: bytes of Produce requests and Fetch responses per second
 * - `request_percentage`: share of the broker's CPU time that the requests of a client may take; 100 is one core
 * - `controller_mutation_rate`: created and deleted partitions per second
 * - `connection_creation_rate`: new connections per second from one address
 */
export type QuotaName =
  | 'producer_byte_rate'
  | 'consumer_byte_rate'
  | 'request_percentage'
  | 'controller_mutation_rate'
  | 'connection_creation_rate';

/**
 * The subject of a quota: a user, a client id, both, or an address. `null` is the default for all that have no
 * quota.
 */
export interface QuotaEntity {
  readonly user?: string | null;
  readonly clientId?: string | null;
  readonly ip?: string | null;
}
