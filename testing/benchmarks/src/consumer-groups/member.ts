import { apis, errorByCode, type RequestInputOf } from '@streambus/kafka';
import { connectKafka, type KafkaClient } from '@streambus-testing/harness';

type Partitions = readonly { readonly topicId: string; readonly partitions: readonly number[] }[];

/** What a member has after a heartbeat. */
export interface MemberState {
  readonly epoch: number;
  readonly partitionCount: number;
}

/** What tells a member from others. */
export interface MemberOptions {
  readonly groupId: string;
  readonly memberId: string;
  readonly topics: readonly string[];
  /** From 0 to 1: when in an interval it sends heartbeats. */
  readonly phase: number;
}

/**
 * A consumer with `group.protocol=consumer`, without the work of one. It gives up partitions as soon as it is asked to, and
 * says so at once, as clients do whose application has nothing to finish.
 */
export class GroupMember {
  readonly #client: KafkaClient;
  readonly #groupId: string;
  readonly #memberId: string;
  readonly #topics: readonly string[];
  /** From 0 to 1: when in an interval it sends heartbeats. */
  readonly #phase: number;
  readonly #onState: (state: MemberState) => void;
  #owned: Partitions = [];
  #epoch = 0;
  #isLeaving = false;
  #wake: () => void = () => undefined;
  #ended: Promise<void> | undefined;

  private constructor(client: KafkaClient, options: MemberOptions, onState: (state: MemberState) => void) {
    this.#client = client;
    this.#groupId = options.groupId;
    this.#memberId = options.memberId;
    this.#topics = options.topics;
    this.#phase = options.phase;
    this.#onState = onState;
  }

  static async connect(
    address: string,
    options: MemberOptions,
    onState: (state: MemberState) => void,
  ): Promise<GroupMember> {
    return new GroupMember(await connectKafka(address, { timeoutMs: 120_000 }), options, onState);
  }

  /** Joins, and then sends heartbeats until {@link leave}. */
  start(): void {
    this.#isLeaving = false;
    this.#ended = this.#run();
  }

  async leave(): Promise<void> {
    this.#isLeaving = true;
    this.#wake();
    await this.#ended;
  }

  close(): void {
    this.#client.close();
  }

  async #run(): Promise<void> {
    let next = await this.#heartbeat({
      memberEpoch: 0,
      rebalanceTimeoutMs: 60_000,
      subscribedTopicNames: this.#topics,
      topicPartitions: [],
    });
    // Clients are started one after the other, so that their heartbeats are spread over time.
    let delayed = this.#phase;
    while (!this.#isLeaving) {
      if (!next.hasChanged) {
        await this.#sleep(next.intervalMs * delayed);
        delayed = 1;
      }
      if (this.#isLeaving) break;
      next = await this.#heartbeat({ topicPartitions: next.hasChanged ? this.#owned : null });
    }
    await this.#heartbeat({ memberEpoch: -1 });
    this.#owned = [];
    this.#epoch = 0;
    this.#onState({ epoch: 0, partitionCount: 0 });
  }

  async #heartbeat(
    request: Partial<RequestInputOf<typeof apis.consumerGroupHeartbeat>>,
  ): Promise<{ readonly hasChanged: boolean; readonly intervalMs: number }> {
    const { errorCode, errorMessage, memberEpoch, heartbeatIntervalMs, assignment } = await this.#client.call(
      apis.consumerGroupHeartbeat,
      1,
      {
        groupId: this.#groupId,
        memberId: this.#memberId,
        memberEpoch: this.#epoch,
        rebalanceTimeoutMs: -1,
        subscribedTopicNames: null,
        subscribedTopicRegex: null,
        topicPartitions: null,
        ...request,
      },
    );
    if (errorCode !== 0) throw new Error(`a heartbeat was refused: ${errorByCode(errorCode)?.name}: ${errorMessage}`);
    this.#epoch = memberEpoch;
    if (assignment !== null) this.#owned = assignment.topicPartitions;
    const partitionCount = this.#owned.reduce((sum, { partitions }) => sum + partitions.length, 0);
    this.#onState({ epoch: memberEpoch, partitionCount });
    return { hasChanged: assignment !== null, intervalMs: heartbeatIntervalMs };
  }

  #sleep(durationMs: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, durationMs);
      this.#wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }
}
