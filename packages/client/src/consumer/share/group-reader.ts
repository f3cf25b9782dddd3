import { type Compression, createCompression } from '@streambus/kafka';
import {
  Backoff,
  delay,
  formatAddress,
  randomUuid,
  reportIfProgrammingError,
  type SocketAddress,
  toError,
} from '@streambus/runtime';
import type { ClusterLink } from '../../cluster/cluster-link.ts';
import type { BrokerConnection } from '../../connection/broker-connection.ts';
import type { Delivery, SharedPartition } from './delivery.ts';
import type { ErrorReports } from './error-reports.ts';
import {
  findDifference,
  type PreparedGroup,
  prepareGroup,
  prepareQueue,
  type QueueMembership,
  type StartSetting,
} from './group-settings.ts';
import { LeaderLink } from './leader-link.ts';
import { awaitResults, LeasedPartition, type LeaseHost } from './leased-partition.ts';
import { type Assignment, Membership } from './membership.ts';
import { MetadataPoll } from './metadata-poll.ts';
import type { Demand, RecordStore } from './record-store.ts';
import type { Partitions, RecordTaker } from './record-taker.ts';
import { ShareError } from './share-error.ts';
import { ShareLink } from './share-link.ts';

export interface GroupReaderOptions {
  readonly cluster: ClusterLink;
  readonly groupId: string;
  readonly topics: readonly string[];
  /** Undefined for a queue. */
  readonly start: StartSetting | undefined;
  readonly queue?: QueueMembership;
  /** Awaited before the group is touched. @throws ClientError; it is called again after a retriable one */
  readonly check?: QueueMembership['ensure'] | undefined;
  readonly checkCrcs: boolean | undefined;
  /** If undefined, prefetches only from brokers that can release records without counting a delivery. */
  readonly prefetch: boolean | undefined;
  readonly maxCrashes: number;
  readonly retriesAlone: boolean;
  readonly store: RecordStore;
  readonly reports: ErrorReports;
  /** Called with each assignment that has partitions, once the group's start in them is fixed. */
  onAssigned(): void;
  readonly onResult: LeaseHost['onResult'];
  /** The consumer cannot continue. */
  onFatal(error: Error): void;
}

const refreshBounds = { minMs: 50, maxMs: 5000 };

/** Fetches a share group member's records into a store, following assignment and leader changes. */
export class GroupReader implements RecordTaker {
  readonly #options: GroupReaderOptions;
  readonly #memberId: string;
  readonly #link: ShareLink;
  readonly #membership: Membership;
  readonly #compression: Compression = createCompression();
  readonly #stop = new AbortController();
  /** By the address of the leader, the least recently fetched first. */
  readonly #leaders = new Map<string, LeaderLink>();
  /** Every partition that was ever assigned, by topic id and index, because sessions compare them by identity. */
  readonly #partitions = new Map<string, LeasedPartition>();
  #assignment: Assignment = new Map();
  #assigned: readonly LeasedPartition[] = [];
  #refreshing: Promise<void> | undefined;
  /** Whether something changed since the last metadata request was sent. */
  #isStale = true;
  /** The version of the metadata by which the partitions were last passed to their leaders. */
  #connectedVersion = 0;
  /**
   * A new group that begins at the end skips the records that arrive before its first fetch, so that fetch is sent even
   * if no records are wanted.
   */
  #isFixingStart = false;
  /** The partitions that were fetched since the member last joined. */
  readonly #fetched = new Set<SharedPartition>();
  #group: PreparedGroup | undefined;
  #isOffering = false;
  #hasMetadata = false;
  #hasPrefetched = false;
  readonly #host: LeaseHost;

  constructor(options: GroupReaderOptions) {
    const { cluster, groupId, topics, reports } = options;
    this.#options = options;
    this.#host = {
      clock: cluster.ports.clock,
      isQueue: options.queue !== undefined,
      leaving: this.#stop.signal,
      onResult: options.onResult,
      onOverdue: () => this.refresh(),
    };
    this.#memberId = randomUuid(cluster.ports.random);
    this.#link = new ShareLink(cluster, groupId, () => reports.reached());
    this.#membership = new Membership({
      groupId,
      memberId: this.#memberId,
      topics,
      link: this.#link,
      onAssignment: (assignment) => this.#follow(assignment),
      beforeRejoin: () => {
        this.#fetched.clear();
        return this.#restoreSettings();
      },
      // The group only lists the workers of a queue. They need nothing from it.
      onRefused: options.queue && (() => this.#followAll()),
      onContact: () => this.#noteSuccess(),
      onFailure: (error) => reports.failed(error),
    });
  }

  get partitions(): readonly SharedPartition[] {
    return this.#assigned;
  }

  get contactError(): ShareError | undefined {
    return this.#membership.contactError;
  }

  async run(): Promise<void> {
    const { groupId, start, queue, check: ensure = queue?.ensure, reports, onFatal } = this.#options;
    const { signal } = this.#stop;
    try {
      if (ensure !== undefined) await prepareQueue(this.#link, { ensure }, { reports, signal });
      if (start !== undefined) {
        const group = await prepareGroup(this.#link, groupId, { start, reports, signal });
        reports.maxDeliveries = group.maxDeliveries;
        this.#group = group;
        this.#isFixingStart = !group.startsAtOldest;
      }
      this.refresh();
      await this.#membership.run().finally(this.#options.cluster.failovers.subscribe(this.#followLeaders));
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      onFatal(toError(thrown));
    }
  }

  /**
   * Sends all acknowledgements, gives back the other records, and leaves the group.
   *
   * @param due - ends the wait for the brokers
   */
  async end(due: Promise<void>): Promise<void> {
    await Promise.race([awaitResults([...this.#partitions.values()], this.#host), due]);
    this.#stop.abort();
    const leave = async (): Promise<void> => {
      await Promise.all(Array.from(this.#leaders.values(), (leader) => leader.end()));
      await this.#membership.leave();
    };
    await Promise.race([leave(), due]);
    await this.#link.closeSessions();
    for (const partition of this.#partitions.values()) partition.end();
  }

  /** Tells the leaders that the end of this worker is no crash, and ends the waits of open fetches. */
  beginClosing(): void {
    for (const partition of this.#partitions.values()) partition.announceClosing();
    for (const { session } of this.#leaders.values()) session?.hurry();
  }

  poke(): void {
    for (const leader of this.#leaders.values()) leader.session?.poke();
  }

  /**
   * Leaders that have waited longer go first. Otherwise, with fewer workers than brokers, one leader would get every
   * request.
   */
  reserve(address: string): Demand | undefined {
    if (!this.#isOffering) this.#offerBefore(address);
    const mayPrefetch = this.#mayPrefetch();
    this.#hasPrefetched ||= mayPrefetch;
    const demand = this.#options.store.reserve(Math.max(this.#leaders.size, 1), mayPrefetch);
    const leader = this.#leaders.get(address);
    if (demand !== undefined && leader !== undefined) {
      this.#leaders.delete(address);
      this.#leaders.set(address, leader);
    }
    return demand;
  }

  /**
   * Prefetch only if all leaders allow it. Otherwise some would keep the store full, and starve a leader whose records
   * cannot be prefetched.
   */
  #mayPrefetch(): boolean {
    const { prefetch } = this.#options;
    return prefetch ?? [...this.#leaders.values()].every(({ session }) => session?.allowsPrefetch ?? true);
  }

  #offerBefore(address: string): void {
    this.#isOffering = true;
    for (const [other, leader] of [...this.#leaders]) {
      if (other === address) break;
      leader.session?.fetch();
    }
    this.#isOffering = false;
  }

  onLimit(maxDeliveries: number): void {
    this.#options.reports.maxDeliveries = maxDeliveries;
  }

  needsEmptyFetch(partitions: Partitions, isFirst: boolean): boolean {
    // Prefetching is off until a new leader responds, and it would get no turn before all open prefetches have ended.
    if (isFirst && this.#hasPrefetched && !this.#mayPrefetch()) return true;
    // Apache Kafka ignores an empty fetch, so a leader that will get its turn for an ordinary one waits for that.
    return this.#isFixingStart && this.#lacksStart(partitions) && !this.#options.store.hasReserved;
  }

  beginWatch(): (() => void) | undefined {
    const { store, cluster } = this.#options;
    return store.isSuspended ? undefined : MetadataPoll.of(cluster).subscribe(this.#followLeaders);
  }

  readonly #followLeaders = (): void => {
    if (this.#link.view.version !== this.#connectedVersion) this.#connect();
  };

  #lacksStart(partitions: Iterable<SharedPartition>): boolean {
    return [...partitions].some((partition) => !this.#fetched.has(partition));
  }

  onFetched(partitions: Partitions): void {
    for (const partition of partitions) this.#fetched.add(partition);
    if (this.#isFixingStart) this.#announce();
    this.#noteSuccess();
    // A leader that is cut off from its controller was replaced without knowing it, and responds without an error.
    this.#options.cluster.keepFresh();
    this.#followLeaders();
  }

  /** An outage is over when the coordinator, the metadata and all leaders work. */
  #noteSuccess(): void {
    const { outage } = this.#options.reports;
    if (outage.error === undefined || !this.#hasMetadata || this.contactError !== undefined) return;
    if ([...this.#leaders.values()].every(({ isWorking }) => isWorking)) this.#options.reports.recovered();
  }

  unreserve(count: number): void {
    this.#options.store.unreserve(count);
    this.poke();
  }

  onDeliveries(deliveries: readonly Delivery[], isRateLimited: boolean): void {
    this.#options.store.add(deliveries, isRateLimited);
  }

  onRemoved(from: SharedPartition, count: number): void {
    this.#options.reports.removed(from, count);
  }

  onFailure(error: ShareError): void {
    this.#options.reports.failed(error);
    this.refresh();
  }

  /** Fetches the metadata until each assigned partition has a leader. */
  refresh(): void {
    this.#isStale = true;
    this.#refreshing ??= this.#refresh()
      .catch((thrown: unknown) => this.#options.onFatal(toError(thrown)))
      .finally(() => {
        this.#refreshing = undefined;
      });
  }

  async #refresh(): Promise<void> {
    const { clock, random } = this.#link.ports;
    const { signal } = this.#stop;
    const { queue, reports } = this.#options;
    const backoff = new Backoff(refreshBounds, random);
    while (this.#isStale && !signal.aborted) {
      this.#isStale = false;
      try {
        await this.#link.load(this.#options.topics);
        this.#hasMetadata = true;
      } catch (thrown) {
        this.#hasMetadata = false;
        if (!(thrown instanceof ShareError) || !thrown.retriable) throw thrown;
        this.#isStale = true;
        if (!signal.aborted) reports.failed(thrown);
      }
      // An ordinary topic may have got the name of a deleted queue.
      if (queue !== undefined) await prepareQueue(this.#link, queue, { reports, signal });
      this.#connect();
      await delay(clock, backoff.next(), signal).catch(() => {});
    }
  }

  /** The cluster may have lost the group with its settings. A new group would start at the end, and skip records. */
  async #restoreSettings(mayReplace = false): Promise<void> {
    const { groupId, start, reports } = this.#options;
    if (start === undefined) return;
    // What an operator has set since the start stays.
    const missing = {
      ...start,
      oldest: start.oldest === 'never' || start.oldest === 'end' ? 'never' : 'unless-set',
    } as const;
    const { signal } = this.#stop;
    this.#group = await prepareGroup(this.#link, groupId, { start: mayReplace ? start : missing, reports, signal });
  }

  /**
   * The first fetch fixes the start of a partition for good, with the settings that its leader has at that moment. A
   * leader that is elected after that fetch has them, because brokers apply metadata changes in order.
   *
   * @throws ShareError, which is retriable if the leader lags
   */
  async #confirmSettings(leader: BrokerConnection, partitions: Partitions): Promise<void> {
    const { groupId } = this.#options;
    const group = this.#group;
    if (group === undefined || !this.#lacksStart(partitions)) return;
    const name = await findDifference(leader, groupId, group.settings);
    if (name === undefined) return;
    // The leader may be right: an operator may have changed or deleted the setting since.
    await this.#restoreSettings(group.hasReplacedStart);
    const message = `${leader.address} does not have the current ${name} of the group ${groupId} yet`;
    throw new ShareError('SHARE_UNREACHABLE', message);
  }

  #follow(assignment: Assignment): void {
    this.#assignment = assignment;
    this.#connect();
    this.#announce();
  }

  #followAll(): void {
    const { id, partitions = [] } = this.#link.view.topic(this.#options.groupId) ?? {};
    if (id !== undefined) this.#follow(new Map([[id, [...partitions.keys()]]]));
  }

  #announce(): void {
    if (this.#assignment.size === 0) return;
    // The metadata may lack an assigned topic.
    const isKnown = this.#assigned.length === [...this.#assignment.values()].flat().length;
    if (this.#isFixingStart && (!isKnown || this.#lacksStart(this.#assigned))) return;
    this.#isFixingStart = false;
    this.#options.onAssigned();
  }

  /** Passes each assigned partition to the link to its leader. */
  #connect(): void {
    if (this.#stop.signal.aborted) return;
    const byLeader = new Map<string, { readonly address: SocketAddress; readonly partitions: Set<LeasedPartition> }>();
    const { view } = this.#link;
    this.#connectedVersion = view.version;
    this.#assigned = this.#findPartitions();
    for (const partition of this.#assigned) {
      const leader = view.leaderOf(partition.topic, partition.partition);
      const address = leader && view.brokers.get(leader.id);
      if (address === undefined) {
        this.#isStale = true;
        continue;
      }
      const key = formatAddress(address);
      const group = byLeader.get(key) ?? { address, partitions: new Set() };
      byLeader.set(key, group);
      group.partitions.add(partition);
    }
    for (const [key, leader] of this.#leaders) if (!byLeader.has(key)) leader.assign(new Set());
    for (const [key, { address, partitions: led }] of byLeader) {
      const leader = this.#leaders.get(key) ?? this.#open(address);
      this.#leaders.set(key, leader);
      leader.assign(led);
      leader.start();
    }
    if (this.#isStale) this.refresh();
  }

  /** Returns the assigned partitions whose topics the metadata has. A broker that has just started may lack some. */
  #findPartitions(): readonly LeasedPartition[] {
    const found: LeasedPartition[] = [];
    for (const [topicId, indexes] of this.#assignment) {
      const topic = this.#link.view.nameOf(topicId);
      if (topic === undefined) {
        this.#isStale = true;
        continue;
      }
      for (const partition of indexes) {
        const key = `${topicId} ${partition}`;
        const known = this.#partitions.get(key) ?? new LeasedPartition(topicId, topic, partition, this.#host);
        this.#partitions.set(key, known);
        found.push(known);
      }
    }
    return found;
  }

  #open(address: SocketAddress): LeaderLink {
    const { groupId, checkCrcs, maxCrashes, retriesAlone, onFatal } = this.#options;
    return new LeaderLink({
      checkCrcs,
      groupId,
      memberId: this.#memberId,
      isQueue: this.#host.isQueue,
      maxCrashes,
      retriesAlone,
      requestTimeoutMs: this.#options.cluster.settings.requestTimeoutMs,
      processName: this.#host.isQueue ? this.#link.ports.processName?.() : undefined,
      address,
      link: this.#link,
      compression: this.#compression,
      taker: this,
      confirm: (connection, partitions) => this.#confirmSettings(connection, partitions),
      onIdle: () => this.#leaders.delete(formatAddress(address)),
      onFatal,
    });
  }
}
