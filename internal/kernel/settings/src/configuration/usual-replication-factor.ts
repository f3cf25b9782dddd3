/** With three replicas, one broker can be down for maintenance while another fails. */
const usualCopies = 3;

/** The default replication factor in a cluster of so many brokers: one replica on each, at most 3. */
export function usualReplicationFactor(brokers: number): number {
  return Math.min(brokers, usualCopies);
}
