import type { Authorizer } from '@streambus/security';

/** The state that the broker that serves the console has without a request. None of it is filtered by permissions yet. */
export interface LocalBroker {
  readonly authorizer: Pick<Authorizer, 'allows' | 'isEnabled'>;
  /** Whether committed metadata is not applied, as on a hung disk. */
  readonly isMetadataStuck?: boolean;
  readonly isInMemory: boolean;
  /** The checks of `/health/ready`. */
  readiness(): readonly { readonly name: string; readonly ready: boolean }[];
  /** The counts of `/health/cluster`. */
  partitionCounts(): PartitionCounts;
  topicNames(): Iterable<string>;
  hasMirrors(): boolean;
}

export interface PartitionCounts {
  readonly offline: number;
  readonly underMinIsr: number;
  readonly underReplicated: number;
}
