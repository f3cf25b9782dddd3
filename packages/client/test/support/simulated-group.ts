import { type Api, apis, errorCodes, type RequestOf } from '@streambus/kafka';
import type { Clock } from '@streambus/runtime';

export const groupApis: readonly Api[] = [
  apis.findCoordinator,
  apis.consumerGroupHeartbeat,
  apis.offsetFetch,
  apis.offsetCommit,
];
export const sessionMs = 45_000;

/** The coordinator of one group (KIP-848). Its oldest member gets all partitions. A member is known by its rack. */
export class SimulatedGroup {
  readonly #clock: Clock;
  readonly #coordinator: object;
  readonly #assignment: { readonly topicId: string; readonly partitions: number[] };
  readonly #members = new Map<string, { readonly rack: string | null; seenAtMs: number }>();
  readonly #committed = new Map<number, number>();

  constructor(clock: Clock, coordinator: object, topicId: string, partitions: number) {
    this.#clock = clock;
    this.#coordinator = coordinator;
    this.#assignment = { topicId, partitions: Array.from({ length: partitions }, (_, at) => at) };
  }

  /** The rack of the member that may have been given the partitions by now. */
  get owner(): string | null | undefined {
    for (const [id, { seenAtMs }] of this.#members)
      if (this.#clock.monotonicMs() - seenAtMs > sessionMs) this.#members.delete(id);
    return this.#members.values().next().value?.rack;
  }

  respond(api: Api, request: unknown): object {
    if (api === apis.consumerGroupHeartbeat)
      return this.#heartbeat(request as RequestOf<typeof apis.consumerGroupHeartbeat>);
    if (api === apis.offsetCommit) return this.#commit(request as RequestOf<typeof apis.offsetCommit>);
    if (api === apis.offsetFetch) return this.#fetch(request as RequestOf<typeof apis.offsetFetch>);
    const { coordinatorKeys } = request as RequestOf<typeof apis.findCoordinator>;
    return {
      coordinators: coordinatorKeys.map((key) => ({ key, ...this.#coordinator, errorCode: 0, errorMessage: null })),
    };
  }

  #heartbeat({ memberId, memberEpoch, rackId }: RequestOf<typeof apis.consumerGroupHeartbeat>): object {
    void this.owner;
    if (memberEpoch < 0) this.#members.delete(memberId);
    if (memberEpoch === 0 && !this.#members.has(memberId)) this.#members.set(memberId, { rack: rackId, seenAtMs: 0 });
    const member = this.#members.get(memberId);
    const response = { errorCode: 0, memberId, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: null };
    if (member === undefined) return { ...response, errorCode: memberEpoch < 0 ? 0 : errorCodes.UNKNOWN_MEMBER_ID };
    member.seenAtMs = this.#clock.monotonicMs();
    const topicPartitions = this.owner === member.rack ? [this.#assignment] : [];
    const hasChanged = rackId !== null || topicPartitions.length !== this.#sent.get(member);
    this.#sent.set(member, topicPartitions.length);
    return hasChanged ? { ...response, assignment: { topicPartitions } } : response;
  }

  readonly #sent = new WeakMap<object, number>();

  #commit({ memberId, topics }: RequestOf<typeof apis.offsetCommit>): object {
    const errorCode = this.owner === this.#members.get(memberId)?.rack ? 0 : errorCodes.UNKNOWN_MEMBER_ID;
    for (const { partitionIndex, committedOffset } of topics.flatMap(({ partitions }) => partitions))
      if (errorCode === 0) this.#committed.set(partitionIndex, committedOffset);
    return {
      topics: topics.map(({ name, topicId, partitions }) => ({
        name,
        topicId,
        partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode })),
      })),
    };
  }

  #fetch({ groups }: RequestOf<typeof apis.offsetFetch>): object {
    const describe = (partitionIndex: number) => {
      const committedOffset = this.#committed.get(partitionIndex) ?? -1;
      return { partitionIndex, committedOffset, metadata: null, errorCode: 0 };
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
