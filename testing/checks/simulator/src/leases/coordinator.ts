import type { SimulatedCoordinator } from '@streambus/client/simulation';
import { type Api, apis, errorCodes, type RequestOf } from '@streambus/kafka';
import type { Group } from './groups.ts';

type CommitRequest = RequestOf<typeof apis.offsetCommit | typeof apis.txnOffsetCommit>;
/** By partition. */
type Offsets = Map<number, number>;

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

  constructor(group: Group) {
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
    const errorCode = this.refusesCommits
      ? errorCodes.COORDINATOR_LOAD_IN_PROGRESS
      : this.group.check(memberId, generationIdOrMemberEpoch);
    return {
      topics: topics.map(({ name, topicId, partitions }) => ({
        name,
        topicId,
        partitions: partitions.map(({ partitionIndex, committedOffset }) => {
          if (errorCode === 0) offsets.set(partitionIndex, committedOffset);
          return { partitionIndex, errorCode };
        }),
      })),
    };
  }

  #fetch({ groups, requireStable }: RequestOf<typeof apis.offsetFetch>): object {
    const describe = (partitionIndex: number) => {
      const isUnstable = requireStable && [...this.#pending.values()].some((offsets) => offsets.has(partitionIndex));
      const committedOffset = this.committed.get(partitionIndex) ?? -1;
      const errorCode = isUnstable ? errorCodes.UNSTABLE_OFFSET_COMMIT : 0;
      return { partitionIndex, committedOffset, metadata: null, errorCode };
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
