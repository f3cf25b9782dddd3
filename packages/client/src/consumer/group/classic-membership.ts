import { errorCodes } from '@streambus/kafka';
import { Backoff, delay, reportIfProgrammingError } from '@streambus/runtime';
import type { ClusterLink } from '../../cluster/cluster-link.ts';
import type { ConnectionId } from '../../cluster/connections.ts';
import { retryBounds } from '../../cluster/retry-deadline.ts';
import type { TopicPartition } from '../../records/topic-partition.ts';
import { ClientError } from '../../support/errors/client-error.ts';
import { ClassicProtocol, type RebalanceInput, type RebalanceResult } from './classic-protocol.ts';
import {
  type Assign,
  assignByTopic,
  assignRange,
  assignRoundRobin,
  assignSticky,
  partitionName,
  withoutMoving,
} from './core/assignors.ts';
import { decodeAssignment, encodeAssignment, encodeSubscription, readMembers } from './core/consumer-protocol.ts';
import { Lease } from './lease.ts';
import {
  defaultSessionTimeoutMs,
  type MemberIdentity,
  type MemberSettings,
  type Membership,
  type PartitionOwner,
} from './membership.ts';
import { Pause } from './pause.ts';

/** A partition assignment strategy. */
interface Strategy {
  /** Assignors by protocol name. All members must have one in common, which the group leader uses. */
  readonly assignors: ReadonlyMap<string, Assign>;
  /** Whether members keep their partitions while they rejoin (KIP-429). */
  readonly isCooperative: boolean;
}

/** What a group leader has assigned, to notice new partitions. */
interface GrowthCheck {
  /** The topics of all members. */
  readonly topics: readonly string[];
  readonly partitionCount: number;
  readonly intervalMs: number;
  checkedAtMs: number;
}

/** In milliseconds. */
export interface ClassicTiming {
  readonly sessionTimeoutMs: number;
  readonly heartbeatMs: number;
  /** How often the group leader checks for new partitions. */
  readonly growthMs: number;
}

/** A consumer with its own assignors, which use the eager rebalance protocol: the kafkajs adapter. */
export interface ClassicHost {
  readonly timing: ClassicTiming;
  /** Resolves when the member may join. Its `assign` finds the topics of all members in the metadata cache. */
  beforeJoin(): Promise<RebalanceInput>;
  onJoined(result: RebalanceResult): void;
  /** Resolves when the member may tell its group that it is alive. */
  beforeHeartbeat(): Promise<void>;
  onHeartbeat(): void;
  /** Called when a heartbeat shows that the group has begun a rebalance. */
  onRebalance(): void;
}

const cooperative: Strategy = { assignors: new Map([['cooperative-sticky', assignSticky]]), isCooperative: true };
/** Assignors for the eager rebalance protocol. The last one is kafkajs's. */
const eager: Strategy = {
  assignors: new Map([
    ['range', assignRange],
    ['roundrobin', assignRoundRobin],
    ['RoundRobinAssigner', assignRoundRobin],
  ]),
  isCooperative: false,
};

/** The interval while a topic is missing, which may be so new that not every broker knows it yet. */
const missingTopicMs = 5000;

/** The interval of heartbeats during a join if the member has no lease to renew. */
const outageCheckMs = 9000;

/** Errors which mean that the member has lost its partitions. */
const lostErrors: ReadonlySet<number> = new Set([errorCodes.UNKNOWN_MEMBER_ID, errorCodes.ILLEGAL_GENERATION]);

/**
 * Membership with the classic protocol, in which a member computes the assignment. Brokers before Kafka 4 have no
 * other.
 */
export class ClassicMembership implements Membership {
  readonly lease: Lease;
  readonly #link: ClusterLink;
  readonly #protocol: ClassicProtocol;
  readonly #settings: MemberSettings;
  readonly #owner: PartitionOwner;
  readonly #host: ClassicHost | undefined;
  readonly #timing: ClassicTiming;
  readonly #pause: Pause;
  readonly #backoff: Backoff;
  #strategy: Strategy;
  /** Whether the strategy has changed since the member last joined. */
  #hasSwitched = false;
  #owned: readonly TopicPartition[] = [];
  /** Set on the group leader. */
  #led: GrowthCheck | undefined;
  /** The leader's member id in the last JoinGroup response. */
  #leaderId = '';
  /** Set until a static member has checked the assignment that it may have inherited from its previous process. */
  #mayHaveInherited: boolean;
  #mustJoin = true;
  #isLeaving = false;

  constructor(
    link: ClusterLink,
    connectionId: ConnectionId,
    settings: MemberSettings,
    owner: PartitionOwner,
    host?: ClassicHost,
  ) {
    this.#link = link;
    this.#host = host;
    const { groupId, instanceId, sessionTimeoutMs = defaultSessionTimeoutMs, rebalanceTimeoutMs, assign } = settings;
    const heartbeatMs = Math.min(sessionTimeoutMs / 10, 3000);
    this.#timing = host?.timing ?? { sessionTimeoutMs, heartbeatMs, growthMs: 60_000 };
    this.#protocol = new ClassicProtocol(link, connectionId, {
      groupId,
      instanceId,
      sessionTimeoutMs: this.#timing.sessionTimeoutMs,
      rebalanceTimeoutMs,
    });
    this.#settings = settings;
    this.#owner = owner;
    this.#mayHaveInherited = instanceId !== null;
    this.#pause = new Pause(link.ports.clock);
    this.lease = new Lease(link.ports.clock, { onDue: () => this.poke(), onExpired: () => this.#lose() });
    this.#backoff = new Backoff(retryBounds, link.ports.random);
    this.#strategy = host === undefined ? cooperative : eager;
    if (assign !== undefined) this.#strategy = { ...cooperative, assignors: new Map([['own', assignByTopic(assign)]]) };
  }

  get identity(): MemberIdentity {
    return this.#protocol.identity;
  }

  async run(): Promise<void> {
    while (!this.#isLeaving) {
      try {
        if (this.#mustJoin) await this.#rebalance();
        else await this.#beat();
        this.#backoff.reset();
        if (!this.#mustJoin) await this.#pause.wait(this.#timing.heartbeatMs);
      } catch (thrown) {
        reportIfProgrammingError(thrown);
        if (this.#isLeaving) return;
        await this.#pause.wait(this.#recover(thrown));
      }
    }
  }

  poke(): void {
    this.#pause.poke();
  }

  resubscribe(): void {
    this.#mustJoin = true;
    this.#pause.poke();
  }

  async leave(): Promise<void> {
    this.#isLeaving = true;
    this.lease.end();
    this.#pause.poke();
    await this.#protocol.leave();
  }

  /** @returns the backoff before the next attempt @throws ClientError if the error is not retriable */
  #recover(thrown: unknown): number {
    if (!(thrown instanceof ClientError) || this.#link.isClosed) throw thrown;
    const code = thrown.kafkaError === undefined ? 0 : errorCodes[thrown.kafkaError];
    if (code === errorCodes.REBALANCE_IN_PROGRESS) {
      this.#owner.onContact();
      this.#mustJoin = true;
      return 0;
    }
    if (lostErrors.has(code)) {
      if (code === errorCodes.UNKNOWN_MEMBER_ID) this.#protocol.forgetMember();
      this.#lose();
      return this.#backoff.next();
    }
    const maySwitch = this.#settings.assign === undefined && this.#host === undefined && !this.#hasSwitched;
    if (code === errorCodes.INCONSISTENT_GROUP_PROTOCOL && maySwitch) {
      // The other members support only the other rebalance protocol.
      this.#strategy = this.#strategy === cooperative ? eager : cooperative;
      this.#hasSwitched = true;
      return 0;
    }
    if (!thrown.retriable) throw thrown;
    this.#link.ports.logger.debug({ err: thrown }, 'the group coordinator does not respond; retrying');
    this.#owner.onContact(thrown);
    this.#link.forgetCoordinator('group', this.#settings.groupId);
    return this.#backoff.next();
  }

  #confirm(sentAtMs: number): void {
    if (!this.#isLeaving) this.lease.renew(sentAtMs, this.#timing.sessionTimeoutMs);
    this.#owner.onContact();
  }

  async #beat(): Promise<void> {
    await this.#heartbeat();
    if (this.#mayHaveInherited && (await this.#isInheritanceOutdated())) this.#mustJoin = true;
    this.#mayHaveInherited = false;
    await this.#checkGrowth();
  }

  async #heartbeat(connectionId?: ConnectionId): Promise<void> {
    await this.#host?.beforeHeartbeat();
    const sentAtMs = this.#link.ports.clock.monotonicMs();
    await this.#protocol.heartbeat(connectionId).catch((thrown: unknown) => {
      if (thrown instanceof ClientError && thrown.kafkaError === 'REBALANCE_IN_PROGRESS') {
        this.#confirm(sentAtMs);
        this.#host?.onRebalance();
      }
      throw thrown;
    });
    this.#confirm(sentAtMs);
    this.#host?.onHeartbeat();
  }

  /** A join waits for the slowest member, and blocks its connection. Heartbeats renew the lease, and notice outages. */
  async #beatWhileJoining(intervalMs: number, ended: AbortSignal): Promise<void> {
    while (!ended.aborted) {
      await delay(this.#link.ports.clock, intervalMs, ended).catch(() => {});
      if (ended.aborted) return;
      await this.#heartbeat('requests').catch((thrown: unknown) => {
        reportIfProgrammingError(thrown);
        // The join reports what the coordinator refuses, but it would notice an outage only at its own long timeout.
        if (!ended.aborted && thrown instanceof ClientError && thrown.kafkaError === undefined)
          this.#owner.onContact(thrown, { isJoinPending: true });
      });
    }
  }

  /**
   * A static member that restarts gets its previous assignment without a rebalance, even if its topics or their
   * partitions have changed meanwhile.
   */
  async #isInheritanceOutdated(): Promise<boolean> {
    const { topics } = this.#settings;
    if (this.#owned.some(({ topic }) => !topics.includes(topic))) return true;
    const group = await this.#protocol.describe().catch((thrown: unknown) => {
      if (!(thrown instanceof ClientError) || thrown.retriable) throw thrown;
    });
    if (group === undefined) return true;
    // A rebalance that has begun uses the new subscription.
    if (group.groupState !== 'Stable') return false;
    const { members } = group;
    // Before KIP-814, a restarted leader is told that its previous member id leads.
    if (!members.some(({ memberId }) => memberId === this.#leaderId))
      await this.#watchTopics(readMembers(members.map((member) => ({ ...member, metadata: member.memberMetadata }))));
    const assigned = new Set(
      members.flatMap(({ memberAssignment }) => decodeAssignment(memberAssignment)).map(partitionName),
    );
    const partitions = await this.#loadPartitions(this.#led?.topics ?? topics);
    return partitions.some((partition) => !assigned.has(partitionName(partition)));
  }

  async #rebalance(): Promise<void> {
    if (!this.#strategy.isCooperative) await this.#revokeAll();
    const hosted = await this.#host?.beforeJoin();
    const { topics, rack } = this.#settings;
    const owned = this.#strategy.isCooperative ? this.#owned : [];
    const metadata = encodeSubscription({ topics, owned, generation: this.identity.generation, rack });
    const sentAtMs = this.#link.ports.clock.monotonicMs();
    const ended = new AbortController();
    void this.#beatWhileJoining(owned.length > 0 ? 3 * this.#timing.heartbeatMs : outageCheckMs, ended.signal);
    const protocols = Array.from(this.#strategy.assignors.keys(), (name) => ({ name, metadata }));
    const assign: RebalanceInput['assign'] = async (response) => {
      const members = readMembers(response.members);
      const partitions = await this.#watchTopics(members);
      return hosted?.assign(response) ?? this.#computeAssignment(response.protocolName, members, partitions);
    };
    const { joined, assignment } = await this.#protocol
      .rebalance({ protocols, ...hosted, assign })
      .finally(() => ended.abort());
    this.#confirm(sentAtMs);
    this.#hasSwitched = false;
    this.#leaderId = joined.leader;
    if (joined.leader !== joined.memberId) this.#led = undefined;
    // A static leader that has restarted assigns nothing, but must still notice new partitions (KIP-814).
    else if (joined.skipAssignment) await this.#watchTopics(readMembers(joined.members));
    const assigned = decodeAssignment(assignment);
    // The leader withholds claimed partitions that move until the next join, even if this member has lost them since.
    const hasLost = owned.length > 0 && owned !== this.#owned;
    this.#mustJoin = hasLost || topics !== this.#settings.topics;
    this.#host?.onJoined({ joined, assignment });
    await this.#accept(assigned);
    if (this.#mayHaveInherited) this.#pause.poke();
  }

  /** Computes the assignment as the group leader. */
  #computeAssignment(
    protocolName: string | null,
    members: Parameters<Assign>[0],
    partitions: readonly TopicPartition[],
  ) {
    const { assignors, isCooperative } = this.#strategy;
    const assign = assignors.get(protocolName ?? '') ?? assignSticky;
    const wanted = assign(members, partitions);
    const assigned = isCooperative ? withoutMoving(members, wanted) : wanted;
    return members.map(({ id }) => ({ memberId: id, assignment: encodeAssignment(assigned.get(id) ?? []) }));
  }

  /** Starts the leader's checks for new partitions. @returns the current partitions of the members' topics */
  async #watchTopics(members: readonly { readonly topics: readonly string[] }[]): Promise<readonly TopicPartition[]> {
    const topics = [...new Set(members.flatMap((member) => member.topics))];
    const partitions = await this.#loadPartitions(topics);
    const { growthMs } = this.#timing;
    const hasAll = topics.every((topic) => this.#link.view.topic(topic));
    this.#led = {
      topics,
      partitionCount: partitions.length,
      intervalMs: hasAll ? growthMs : Math.min(growthMs, missingTopicMs),
      checkedAtMs: this.#link.ports.clock.monotonicMs(),
    };
    return partitions;
  }

  async #accept(assigned: readonly TopicPartition[]): Promise<void> {
    const before = this.#owned;
    const names = new Set(assigned.map(partitionName));
    const known = new Set(before.map(partitionName));
    const moving = before.filter((partition) => !names.has(partitionName(partition)));
    this.#owned = assigned;
    this.#owner.assign(assigned.filter((partition) => !known.has(partitionName(partition))));
    if (moving.length === 0) return;
    await this.#whileBeating(this.#owner.revoke(moving));
    // The next generation assigns the revoked partitions to other members.
    this.#mustJoin = true;
  }

  async #revokeAll(): Promise<void> {
    const moving = this.#owned;
    if (moving.length === 0) return;
    await this.#whileBeating(this.#owner.revoke(moving));
    this.#owned = [];
    this.lease.end();
  }

  /** Keeps sending heartbeats while a handler is busy. @throws ClientError if the group does not accept this member */
  async #whileBeating(work: Promise<void>): Promise<void> {
    const { heartbeatMs } = this.#timing;
    let isOver = false;
    const end = work.finally(() => {
      isOver = true;
      this.#pause.poke();
    });
    for (let waitMs = heartbeatMs; !isOver;) {
      await this.#pause.wait(waitMs);
      if (isOver) break;
      waitMs = await this.#heartbeat().then(
        () => heartbeatMs,
        // A rebalance needs no backoff, but the member cannot join it yet.
        (thrown: unknown) => this.#recover(thrown) || heartbeatMs,
      );
    }
    await end;
  }

  /** A topic that does not exist has no partitions: the mistake of one member must not stop the others. */
  async #loadPartitions(topics: readonly string[]): Promise<readonly TopicPartition[]> {
    await this.#link.follow(topics, false);
    return topics.flatMap((topic) => this.#link.view.partitionsOf(topic));
  }

  async #checkGrowth(): Promise<void> {
    const led = this.#led;
    if (led === undefined) return;
    const nowMs = this.#link.ports.clock.monotonicMs();
    // A leader that fetches nothing must notice new partitions too.
    this.#link.keepFresh();
    // Other requests may have loaded newer metadata.
    const cached = led.topics.reduce((sum, topic) => sum + (this.#link.view.topic(topic)?.partitions.length ?? 0), 0);
    if (nowMs - led.checkedAtMs < led.intervalMs && cached <= led.partitionCount) return;
    led.checkedAtMs = nowMs;
    if ((await this.#loadPartitions(led.topics)).length !== led.partitionCount) this.#mustJoin = true;
  }

  #lose(): void {
    this.lease.end();
    this.#owned = [];
    this.#protocol.forgetGeneration();
    this.#mustJoin = true;
    this.#owner.loseAll();
  }
}
