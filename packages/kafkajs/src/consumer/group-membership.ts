import { ClassicProtocol, ClientError, type ClusterLink, type GroupMember } from '@streambus/client/parts';
import type { JoinGroupResponse } from '@streambus/kafka';
import { KafkaJSNonRetriableError } from '../errors/errors.ts';
import type { Assigner } from '../types/cluster.ts';
import type { Assignment } from '../types/topics.ts';
import { AssignerProtocol } from './assigner-protocol.ts';
import { countPartitions, type PartitionCounts } from './topic-growth.ts';

export interface MembershipSettings {
  readonly groupId: string;
  readonly topics: readonly string[];
  readonly assigners: readonly Assigner[];
  readonly sessionTimeoutMs: number;
  readonly rebalanceTimeoutMs: number;
}

export interface JoinedGroup {
  readonly identity: GroupMember;
  readonly leaderId: string;
  readonly isLeader: boolean;
  readonly groupProtocol: string;
  readonly assignment: Assignment;
  /**
   * The partitions that the assignment covers. Further ones need a rebalance. The leader has those of all members' topics,
   * because a follower that joins again with the same subscription causes no rebalance.
   */
  readonly partitionCounts: PartitionCounts;
}

/** Classifies an error that requires the member to rejoin; undefined for any other error. */
export function membershipProblem(thrown: unknown): 'rebalancing' | 'unknown member' | undefined {
  if (!(thrown instanceof ClientError) || thrown.kafkaError === undefined) return undefined;
  if (thrown.kafkaError === 'UNKNOWN_MEMBER_ID') return 'unknown member';
  const isRebalancing = thrown.kafkaError === 'REBALANCE_IN_PROGRESS' || thrown.kafkaError === 'ILLEGAL_GENERATION';
  return isRebalancing ? 'rebalancing' : undefined;
}

const rejoinTypes: ReadonlySet<unknown> = new Set([
  'REBALANCE_IN_PROGRESS',
  'NOT_COORDINATOR_FOR_GROUP',
  'ILLEGAL_GENERATION',
  'UNKNOWN_MEMBER_ID',
]);

/** Whether kafkajs rejoins the group when a handler throws this, such as the error of a transaction's `sendOffsets`. */
export function callsForRejoin(thrown: unknown): boolean {
  return rejoinTypes.has((thrown as { readonly type?: unknown } | undefined)?.type);
}

/** A member of a classic group that uses the partition assigners of kafkajs. */
export class GroupMembership {
  readonly #link: ClusterLink;
  readonly #connectionId;
  readonly #settings: MembershipSettings;
  readonly #protocol: ClassicProtocol;
  #joinedAs: ClassicProtocol['identity'] | undefined;

  constructor(link: ClusterLink, settings: MembershipSettings) {
    this.#link = link;
    this.#connectionId = link.reserveConnection('group');
    this.#settings = settings;
    this.#protocol = new ClassicProtocol(link, this.#connectionId, { ...settings, instanceId: null });
  }

  /**
   * The identity of the last completed join, even if the group has removed the member since. The coordinator does not
   * fence a commit that has no member id.
   */
  get identity(): Required<Omit<GroupMember, 'instanceId'>> {
    return { groupId: this.#settings.groupId, ...(this.#joinedAs ?? this.#protocol.identity) };
  }

  /** Joins the group and waits for the rebalance to complete. @throws ClientError if the member is rejected */
  async join(signal: AbortSignal, timeoutMs?: number): Promise<JoinedGroup> {
    for (;;) {
      try {
        return await this.#link.retry(`join the group ${this.#settings.groupId}`, () => this.#joinOnce(signal), {
          signal,
          timeoutMs,
          onRetry: () => this.#link.forgetCoordinator('group', this.#settings.groupId),
        });
      } catch (thrown) {
        const problem = membershipProblem(thrown);
        if (problem === undefined || signal.aborted) throw thrown;
        if (problem === 'unknown member') this.forget();
      }
    }
  }

  /** Makes the next join ask for a new member id, after the group has removed this member. */
  forget(): void {
    this.#protocol.forgetMember();
  }

  /** @throws ClientError */
  heartbeat(): Promise<void> {
    return this.#protocol.heartbeat();
  }

  /** Retries as long as `connect` does. @throws ClientError */
  retryHeartbeat(signal: AbortSignal): Promise<void> {
    const { groupId } = this.#settings;
    const onRetry = (err: Error): void => {
      this.#link.ports.logger.warn({ err, groupId }, 'A heartbeat has failed');
      this.#link.forgetCoordinator('group', groupId);
    };
    const options = { signal, timeoutMs: this.#link.settings.connectTimeoutMs, onRetry };
    return this.#link.retry(`reach the coordinator of the group ${groupId}`, () => this.heartbeat(), options);
  }

  async leave(): Promise<void> {
    await this.#protocol.leave();
    this.forget();
    this.#link.releaseConnection(this.#connectionId);
  }

  async #joinOnce(signal: AbortSignal): Promise<JoinedGroup> {
    const { assigners, topics } = this.#settings;
    let ledCounts: PartitionCounts | undefined;
    const { joined, assignment } = await this.#protocol.rebalance({
      protocols: assigners.map((assigner) => assigner.protocol({ topics: [...topics] })),
      assign: (response) =>
        this.#assign(response, (subscribed) => {
          ledCounts = countPartitions(this.#link, subscribed);
        }),
      signal,
    });
    this.#joinedAs = this.#protocol.identity;
    return {
      identity: this.identity,
      leaderId: joined.leader,
      isLeader: joined.leader === joined.memberId,
      groupProtocol: joined.protocolName ?? '',
      assignment: AssignerProtocol.MemberAssignment.decode(Buffer.from(assignment))?.assignment ?? {},
      partitionCounts: ledCounts ?? countPartitions(this.#link, topics),
    };
  }

  /**
   * Computes the assignment. Only the group leader does this.
   *
   * @param onLoaded - called with the topics of all members when the metadata is as the assigner gets it
   */
  async #assign({ members, protocolName }: JoinGroupResponse, onLoaded: (topics: readonly string[]) => void) {
    const assigner = this.#settings.assigners.find(({ name }) => name === protocolName);
    if (assigner === undefined) throw new KafkaJSNonRetriableError(`there is no partition assigner ${protocolName}`);
    const joined = members.map(({ memberId, metadata }) => ({ memberId, memberMetadata: Buffer.from(metadata) }));
    const topics = new Set(this.#settings.topics);
    for (const { memberMetadata } of joined)
      for (const topic of AssignerProtocol.MemberMetadata.decode(memberMetadata)?.topics ?? []) topics.add(topic);
    const subscribed = [...topics];
    // A deleted topic must not prevent the assignment of the other topics.
    await this.#link.refresh();
    for (const topic of topics)
      if (this.#link.view.topic(topic) === undefined) await this.#dropIfMissing(topic, topics);
    onLoaded(subscribed);
    const assigned = await this.#link.awaitCallback(
      `the partition assigner ${assigner.name}`,
      assigner.assign({ members: joined, topics: [...topics] }),
    );
    return assigned.map(({ memberId, memberAssignment }) => ({ memberId, assignment: memberAssignment }));
  }

  async #dropIfMissing(topic: string, topics: Set<string>): Promise<void> {
    try {
      await this.#link.topic(topic);
    } catch (thrown) {
      if (!(thrown instanceof ClientError) || thrown.code !== 'CLIENT_TOPIC_MISSING') throw thrown;
      topics.delete(topic);
      this.#link.ports.logger.warn({ topic }, 'a topic of the group does not exist');
    }
  }
}
