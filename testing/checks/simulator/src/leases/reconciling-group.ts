import { type Api, apis, errorCodes, type RequestOf } from '@streambus/kafka';
import type { Clock } from '@streambus/runtime';
import { Group } from './groups.ts';

/** The topic as it is now. It has no partitions while it is deleted. */
export interface CurrentTopic {
  readonly topicId: string;
  readonly partitions: readonly unknown[];
}

/** Partitions are named by their topic id and index. */
interface Reconciliation {
  readonly epoch: number;
  isSubscribed: boolean;
  /** The last assignment that the member was sent. */
  sent: readonly string[];
  /** What it has last reported as its own. */
  reported: readonly string[];
}

/** A group of KIP-848 that spreads the partitions. A member gets one only after the last owner has released it. */
export class ReconcilingGroup extends Group {
  readonly apis: readonly Api[] = [apis.consumerGroupHeartbeat];
  readonly #topic: () => CurrentTopic;
  readonly #states = new Map<string, Reconciliation>();

  constructor(clock: Clock, topic: () => CurrentTopic) {
    super(clock);
    this.#topic = topic;
  }

  respond(_api: Api, request: unknown, clientId: string): object {
    const heartbeat = request as RequestOf<typeof apis.consumerGroupHeartbeat>;
    const { memberId, memberEpoch, subscribedTopicNames, topicPartitions } = heartbeat;
    if (memberEpoch === 0)
      this.#states.set(memberId, { epoch: ++this.generation, isSubscribed: false, sent: [], reported: [] });
    if (memberEpoch < 0) this.remove(memberId);
    const state = this.#states.get(memberId);
    const response = { errorCode: 0, memberId, memberEpoch: state?.epoch ?? -1, heartbeatIntervalMs: 2000 };
    if (state === undefined)
      return { ...response, errorCode: memberEpoch < 0 ? 0 : errorCodes.UNKNOWN_MEMBER_ID, assignment: null };
    this.renew(memberId, clientId);
    if (subscribedTopicNames !== null) state.isSubscribed = subscribedTopicNames.length > 0;
    if (topicPartitions !== null)
      state.reported = topicPartitions.flatMap(({ topicId, partitions }) => partitions.map((at) => `${topicId} ${at}`));
    const { topicId } = this.#topic();
    const partitions = this.#assignmentOf(state);
    const names = partitions.map((at) => `${topicId} ${at}`);
    const isNew = names.join() !== state.sent.join() || subscribedTopicNames !== null;
    // Until the member reports again, it may own everything that it was sent.
    if (isNew) state.reported = [...new Set([...state.reported, ...state.sent])];
    state.sent = names;
    const assignment = { topicPartitions: partitions.length === 0 ? [] : [{ topicId, partitions }] };
    return { ...response, assignment: isNew ? assignment : null };
  }

  protected checkGeneration(memberId: string, epoch: number): number {
    return epoch === this.#states.get(memberId)?.epoch ? 0 : errorCodes.STALE_MEMBER_EPOCH;
  }

  protected onRemoved(memberId: string): void {
    this.#states.delete(memberId);
  }

  #assignmentOf(state: Reconciliation): number[] {
    const { topicId, partitions } = this.#topic();
    const all = [...this.#states.values()];
    const subscribed = all.filter(({ isSubscribed }) => isSubscribed);
    const taken = all.flatMap((other) => (other === state ? [] : [...other.sent, ...other.reported]));
    return [...partitions.keys()].filter(
      (at) => subscribed[at % subscribed.length] === state && !taken.includes(`${topicId} ${at}`),
    );
  }
}
