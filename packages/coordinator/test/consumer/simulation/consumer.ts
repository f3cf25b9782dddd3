import type { ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse } from '@streambus/coordinator';
import { handleHeartbeat } from '../../../src/managed/consumer/heartbeat.ts';
import { groupId, type World } from './world.ts';

/** The offsets that consumers commit: later owners of a partition commit higher ones. */
export interface Offsets {
  next(topic: string, partitionIndex: number): number;
  onStored(topic: string, partitionIndex: number): void;
}

/** What a consumer is like. */
export interface ConsumerTraits {
  readonly name: string;
  readonly instanceId: string | null;
  /** Subscribes by names, or by a regular expression. */
  readonly topicNames: readonly string[];
  readonly topicRegex: string | null;
  readonly rebalanceTimeoutMs: number;
}

/** The longest time that a consumer waits for a response. */
const requestTimeoutMs = 2500;
const retryMs = 300;
/** The longest time before it begins with new partitions: less than half a heartbeat interval, as the coordinator expects. */
const takingMs = 400;

/**
 * A consumer as the clients of KIP-848 are: one request at a time; after an error it says everything again; when it is fenced,
 * it drops its partitions and joins again.
 */
export class Consumer {
  readonly traits: ConsumerTraits;
  memberId = '';
  memberEpoch = 0;
  /** The partitions from which it reads, as `topic id/index`, each with the member epoch at which it was assigned. */
  readonly owned = new Map<string, number>();
  isRunning = false;
  /** It does not give up partitions. */
  isStuck = false;
  readonly errors = new Map<string, number>();
  readonly #world: World;
  readonly #onChange: () => void;
  #target: readonly string[] | undefined;
  #isReconciling = false;
  #isComplete = true;
  #reported = '';
  #lives = 0;
  #sessions = 0;
  #requests = 0;

  constructor(world: World, traits: ConsumerTraits, onChange: () => void) {
    this.#world = world;
    this.traits = traits;
    this.#onChange = onChange;
  }

  start(): void {
    if (this.isRunning) return;
    this.isRunning = true;
    this.isStuck = false;
    this.memberId = `${this.traits.name}-${++this.#lives}`;
    this.#beginSession();
    this.#beat();
  }

  /** The process ends without a word. */
  crash(): void {
    this.#stop();
  }

  /** Leaves the group; a static member may come back soon. */
  close(): void {
    if (!this.isRunning || this.memberEpoch === 0) return;
    const { memberId } = this;
    this.#stop();
    this.#send({ memberId, memberEpoch: this.traits.instanceId === null ? -1 : -2 }, () => undefined);
  }

  /** The process stands still, and continues later as if nothing had happened. */
  pause(durationMs: number): void {
    this.#requests++;
    const life = this.#lives;
    this.#world.after(durationMs, () => {
      if (this.isRunning && life === this.#lives) this.#beat();
    });
  }

  #stop(): void {
    this.isRunning = false;
    this.#requests++;
    this.#lives++;
    this.#sessions++;
    this.owned.clear();
  }

  #beginSession(): void {
    this.#sessions++;
    this.#isReconciling = false;
    this.memberEpoch = 0;
    this.owned.clear();
    this.#target = undefined;
    this.#isComplete = true;
    this.#reported = '';
  }

  #beat(): void {
    const request = ++this.#requests;
    const isCurrent = (): boolean => request === this.#requests && this.isRunning;
    const repeat = (delayMs: number): void =>
      this.#world.after(delayMs, () => {
        if (isCurrent()) this.#beat();
      });
    const owned = [...this.owned.keys()].sort();
    // Java's client says with every heartbeat that it has nothing.
    const isChanged = this.#isComplete || owned.length === 0 || owned.join() !== this.#reported;
    const { topicNames, topicRegex, rebalanceTimeoutMs } = this.traits;
    let hasResponse = false;
    this.#send(
      {
        memberId: this.memberId,
        memberEpoch: this.memberEpoch,
        topicPartitions: isChanged ? partitionsOf(owned) : null,
        ...(this.#isComplete && {
          rebalanceTimeoutMs,
          subscribedTopicRegex: topicRegex,
          rackId: `rack-${this.#world.random.below(3)}`,
          subscribedTopicNames: topicRegex === null ? topicNames : null,
        }),
      },
      (response) => {
        if (!isCurrent() || hasResponse) return;
        hasResponse = true;
        if (isChanged) this.#reported = owned.join();
        const isDone = this.#receive(response);
        // A client also says at once what has changed.
        repeat(isDone ? 100 + this.#world.random.below(900) : retryMs);
      },
    );
    this.#world.after(requestTimeoutMs, () => {
      if (!isCurrent() || hasResponse) return;
      hasResponse = true;
      this.#isComplete = true;
      this.#beat();
    });
  }

  #send(
    request: Partial<ConsumerGroupHeartbeatRequest>,
    onResponse: (response: ConsumerGroupHeartbeatResponse) => void,
  ): void {
    const complete: ConsumerGroupHeartbeatRequest = {
      apiVersion: 1,
      clientId: this.traits.name,
      clientHost: '/127.0.0.1',
      groupId,
      memberId: '',
      memberEpoch: 0,
      instanceId: this.traits.instanceId,
      rackId: null,
      serverAssignor: null,
      rebalanceTimeoutMs: -1,
      subscribedTopicNames: null,
      subscribedTopicRegex: null,
      topicPartitions: null,
      ...request,
    };
    const isLost = this.#world.random.below(30) === 0;
    this.#world.call(
      (core, token, moment) => core.handle((turn) => handleHeartbeat(turn, complete, token), moment),
      (response) => {
        if (!isLost) onResponse(response.response as ConsumerGroupHeartbeatResponse);
      },
    );
  }

  /** Returns whether the heartbeat succeeded. */
  #receive({ error, memberEpoch, assignment }: ConsumerGroupHeartbeatResponse): boolean {
    this.errors.set(error, (this.errors.get(error) ?? 0) + 1);
    if (error !== 'NONE') {
      this.#isComplete = true;
      const mustJoin = ['FENCED_MEMBER_EPOCH', 'UNKNOWN_MEMBER_ID', 'GROUP_ID_NOT_FOUND', 'FENCED_INSTANCE_ID'];
      if (mustJoin.includes(error)) this.#beginSession();
      return false;
    }
    this.#isComplete = false;
    this.memberEpoch = memberEpoch;
    if (assignment !== null) {
      this.#target = assignment.topicPartitions.flatMap(({ topicId, partitions }) =>
        partitions.map((partition) => `${topicId}/${partition}`),
      );
      this.#reconcile();
    }
    return true;
  }

  /** Commits the next offset of every partition that it owns. */
  commit(offsets: Offsets): void {
    const { memberId, memberEpoch: generationId } = this;
    const groupInstanceId = this.traits.instanceId;
    const topics = partitionsOf([...this.owned.keys()]).flatMap(({ topicId, partitions }) => {
      const name = this.#world.topics.byId(topicId)?.name;
      const committed = partitions.map((partitionIndex) => {
        return {
          partitionIndex,
          offset: offsets.next(name ?? '', partitionIndex),
          leaderEpoch: -1,
          metadata: memberId,
        };
      });
      return name === undefined ? [] : [{ name, partitions: committed }];
    });
    this.#world.call(
      (core, token, moment) => core.commit({ groupId, generationId, memberId, groupInstanceId, topics }, token, moment),
      (response) => {
        if (response.api !== 'OffsetCommit') return;
        for (const { name, partitions } of response.response.topics) {
          for (const { partitionIndex, error } of partitions)
            if (error === 'NONE') offsets.onStored(name, partitionIndex);
        }
      },
    );
  }

  /** Gives up what is not in the target, and then takes the rest. Both take time, in which the consumer reports what it had. */
  #reconcile(): void {
    const target = this.#target;
    if (target === undefined || this.#isReconciling) return;
    const { random } = this.#world;
    const { memberEpoch } = this;
    const revoked = [...this.owned.keys()].filter((partition) => !target.includes(partition));
    if (revoked.length > 0) {
      this.#reconcileAfter(random.below(1500), () => {
        if (this.isStuck) return;
        for (const partition of revoked) this.owned.delete(partition);
      });
      return;
    }
    const taken = target.filter((partition) => !this.owned.has(partition));
    if (taken.length === 0) return;
    this.#reconcileAfter(random.below(takingMs), () => {
      for (const partition of taken) this.owned.set(partition, memberEpoch);
      this.#onChange();
    });
  }

  /** Changes what the consumer owns once its listener has heard of it, and goes on. */
  #reconcileAfter(delayMs: number, change: () => void): void {
    this.#isReconciling = true;
    const session = this.#sessions;
    this.#world.after(delayMs, () => {
      if (session !== this.#sessions) return;
      this.#isReconciling = false;
      change();
      this.#reconcile();
    });
  }
}

function partitionsOf(owned: readonly string[]): { topicId: string; partitions: number[] }[] {
  const topics = new Map<string, number[]>();
  for (const partition of owned) {
    const [topicId = '', index] = partition.split('/');
    topics.set(topicId, [...(topics.get(topicId) ?? []), Number(index)]);
  }
  return Array.from(topics, ([topicId, partitions]) => ({ topicId, partitions }));
}
