import type { SimulatedCoordinator } from '@streambus/client/simulation';
import { type Api, apis, errorCodes, type RequestOf, zeroUuid } from '@streambus/kafka';
import type { Group } from './groups.ts';
import type { CurrentTopic } from './reconciling-group.ts';

type CommitRequest = RequestOf<typeof apis.offsetCommit | typeof apis.txnOffsetCommit>;
/** By partition. */
type Offsets = Map<number, { readonly offset: number; readonly leaderEpoch: number; readonly metadata: string | null }>;

/** Stores the offsets of one group, also in transactions. These never time out. */
export class Coordinator implements SimulatedCoordinator {
  readonly apis: readonly Api[];
  readonly group: Group;
  readonly committed: Offsets = new Map();
  /** Heartbeats still succeed then, so only the commits can reveal it. */
  refusesCommits = false;
  /** The ids of the clients that have sent a commit meanwhile. */
  readonly refusedClients: Set<string> = new Set();
  /** By transactional id. */
  readonly #pending = new Map<string, Offsets>();
  readonly #topic: () => CurrentTopic;

  constructor(group: Group, topic: () => CurrentTopic) {
    this.#topic = topic;
    this.group = group;
    this.apis = [
      ...group.apis,
      apis.offsetFetch,
      apis.offsetCommit,
      apis.addOffsetsToTxn,
      apis.txnOffsetCommit,
      apis.endTxn,
    ];
  }

  respond(api: Api, request: unknown, clientId: string): object | Promise<object> {
    if (this.refusesCommits && (api === apis.offsetCommit || api === apis.txnOffsetCommit))
      this.refusedClients.add(clientId);
    if (api === apis.offsetFetch) return this.#fetch(request as RequestOf<typeof apis.offsetFetch>);
    if (api === apis.offsetCommit) return this.#commit(request as CommitRequest, this.committed);
    if (this.group.apis.includes(api)) return this.group.respond(api, request, clientId);
    const { transactionalId, committed } = request as RequestOf<typeof apis.endTxn>;
    const pending: Offsets = this.#pending.get(transactionalId) ?? new Map();
    this.#pending.set(transactionalId, pending);
    if (api === apis.txnOffsetCommit) return this.#commit(request as CommitRequest, pending);
    if (api === apis.endTxn) {
      if (committed) for (const [partition, offset] of pending) this.committed.set(partition, offset);
      pending.clear();
    }
    return { errorCode: 0 };
  }

  #commit({ memberId, generationIdOrMemberEpoch, topics }: CommitRequest, offsets: Offsets): object {
    const refusal = this.refusesCommits
      ? errorCodes.COORDINATOR_LOAD_IN_PROGRESS
      : this.group.check(memberId, generationIdOrMemberEpoch);
    return {
      topics: topics.map(({ name, topicId, partitions }) => ({
        name,
        topicId,
        partitions: partitions.map(
          ({
            partitionIndex,
            committedOffset: offset,
            committedLeaderEpoch: leaderEpoch,
            committedMetadata: metadata,
          }) => {
            const errorCode = refusal || this.#checkPartition(topicId, partitionIndex);
            if (errorCode === 0) offsets.set(partitionIndex, { offset, leaderEpoch, metadata });
            return { partitionIndex, errorCode };
          },
        ),
      })),
    };
  }

  /** @param topicId - zero in requests that name the topic */
  #checkPartition(topicId: string, partition: number): number {
    const current = this.#topic();
    if (topicId !== zeroUuid && topicId !== current.topicId) return errorCodes.UNKNOWN_TOPIC_ID;
    return partition < current.partitions.length ? 0 : errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
  }

  #fetch({ groups, requireStable }: RequestOf<typeof apis.offsetFetch>): object {
    const describe = (partitionIndex: number) => {
      const isUnstable = requireStable && [...this.#pending.values()].some((offsets) => offsets.has(partitionIndex));
      const { offset = -1, leaderEpoch = -1, metadata = null } = this.committed.get(partitionIndex) ?? {};
      const errorCode = isUnstable ? errorCodes.UNSTABLE_OFFSET_COMMIT : 0;
      return { partitionIndex, committedOffset: offset, committedLeaderEpoch: leaderEpoch, metadata, errorCode };
    };
    return {
      groups: groups.map(({ groupId, topics }) => ({
        groupId,
        errorCode: 0,
        topics: (topics ?? []).map(({ name, topicId, partitionIndexes }) => ({
          name,
          topicId,
          partitions: partitionIndexes.map(describe),
        })),
      })),
    };
  }
}
