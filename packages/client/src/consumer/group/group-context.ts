import type { ClusterLink } from '../../cluster/cluster-link.ts';
import type { Outage } from '../../cluster/outage.ts';
import type { Subscription } from '../../records/topics/subscription.ts';
import type { GroupConsumerOptions } from './group-options.ts';
import type { HeldPartitions } from './held-partitions.ts';
import type { Membership } from './membership.ts';

/** What the parts of a `GroupConsumer` use of it. */
export interface GroupContext {
  readonly link: ClusterLink;
  readonly options: GroupConsumerOptions;
  readonly subscription: Subscription;
  readonly partitions: HeldPartitions;
  readonly membership: Membership | undefined;
  /** Every loop that retries requests has an outage with this set, which the status shows. */
  readonly outages: Set<Outage>;
  /** Tells the worker that its records may have become obsolete, lost or resumed. */
  notifyChange(): void;
  /** Notes an error after which the consumer continues. */
  onError(thrown: unknown): void;
  fail(thrown: unknown): void;
}
