import {
  ByteRate,
  createReplicaFetcher,
  type FollowedPartition,
  type FollowOptions,
  type LeaderLink,
  type ReplicaFetcher,
} from '@streambus/replication';
import type { Clock, Logger } from '@streambus/runtime';
import type { PartitionFollowers } from '../manager/apply-role.ts';

export interface ReplicaFetchersOptions {
  readonly brokerId: number;
  /** {@link BrokerSession.epoch}. */
  readonly brokerEpoch: () => number;
  /** Total rate limit for the replicas that a reassignment adds to this broker, in bytes per second; Infinity: none. */
  readonly throttledRate: number;
  /** Whether records that arrive at the leaders meanwhile are exempt from the throttle. Default false. */
  readonly exemptsNewRecords?: () => boolean;
}

export interface ReplicaFetchersDependencies {
  readonly linkTo: (leader: number) => LeaderLink;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Fetches records for the followers on this broker, with one fetcher for each leader's broker. */
export class ReplicaFetchers implements PartitionFollowers {
  readonly #options: ReplicaFetchersOptions;
  readonly #dependencies: ReplicaFetchersDependencies;
  readonly #fetchers = new Map<number, ReplicaFetcher>();
  readonly #leaders = new Map<FollowedPartition, number>();
  readonly #throttle: ByteRate;

  constructor(options: ReplicaFetchersOptions, dependencies: ReplicaFetchersDependencies) {
    this.#options = options;
    this.#dependencies = dependencies;
    this.#throttle = new ByteRate(options.throttledRate, dependencies.clock.monotonicMs());
  }

  follow(partition: FollowedPartition, leader: number, options: FollowOptions): void {
    if (this.#leaders.get(partition) !== leader) this.release(partition);
    this.#leaders.set(partition, leader);
    this.#fetcher(leader).add(partition, options);
  }

  /** Changes `throttledRate`. */
  throttle(bytesPerSecond: number): void {
    this.#throttle.change(bytesPerSecond, this.#dependencies.clock.monotonicMs());
    for (const fetcher of this.#fetchers.values()) fetcher.throttleChanged();
  }

  /** Ends the retry delay of a leader's broker, because there is a connection again. */
  connected(leader: number): void {
    this.#fetchers.get(leader)?.leaderReturned();
  }

  release(partition: FollowedPartition): void {
    const leader = this.#leaders.get(partition);
    if (leader === undefined) return;
    this.#leaders.delete(partition);
    this.#fetchers.get(leader)?.remove(partition);
  }

  /** One fetcher for each broker that has been followed since the start. */
  all(): Iterable<ReplicaFetcher> {
    return this.#fetchers.values();
  }

  /** Resolves when no fetch is running. */
  async stop(): Promise<void> {
    await Promise.all([...this.#fetchers.values()].map((fetcher) => fetcher.stop()));
  }

  #fetcher(leaderId: number): ReplicaFetcher {
    const known = this.#fetchers.get(leaderId);
    if (known !== undefined) return known;
    const { linkTo, clock, logger } = this.#dependencies;
    const { exemptsNewRecords = () => false, brokerId, brokerEpoch } = this.#options;
    const fetcher = createReplicaFetcher(
      { leaderId, brokerId, brokerEpoch },
      { link: linkTo(leaderId), clock, logger, throttle: this.#throttle, exemptsNewRecords },
    );
    this.#fetchers.set(leaderId, fetcher);
    return fetcher;
  }
}
