import { type Logger, reportIfProgrammingError, SerialQueue, toError } from '@streambus/runtime';
import type { CallOptions } from '../../api/call-options.ts';
import { CoordinatorError, type GroupErrorName, groupErrorNames } from '../../api/errors.ts';
import type { GroupTopics } from '../../api/group-topics.ts';
import type { DeletedGroup } from '../../api/requests.ts';
import type {
  DescribedShareGroup,
  ShareGroupHeartbeatRequest,
  ShareGroupHeartbeatResponse,
  ShareGroups,
  ShareGroupTopic,
  ShareOffset,
  ShareOffsetsOutcome,
} from '../../api/share-groups.ts';
import type { SharePartitionKey, ShareStateStore, ShareStateSummary } from '../../api/share-state.ts';
import type { CallToken } from '../../state/effects.ts';
import type { Turn } from '../../state/partition-state.ts';
import type { GroupCalls, Unserved } from '../calls.ts';
import { refusedDescription } from '../consumer/describe.ts';
import { Refusal } from '../refusal.ts';
import {
  refusedStates,
  type StatesOutcome,
  settlePartitions,
  suspendForNewOffsets,
  suspendTopics,
} from './delivery-states.ts';
import { describeGroup, topicsOf } from './describe.ts';
import { handleHeartbeat, refusedHeartbeat } from './heartbeat.ts';
import { listTopics } from './records.ts';
import { ShareGroup } from './share-group.ts';
import type { PartitionsOfTopics, TopicPartitions, ToStart } from './started-partitions.ts';

export interface ShareGroupsDependencies {
  readonly calls: GroupCalls;
  readonly topics: GroupTopics;
  readonly store: ShareStateStore;
  readonly logger: Logger;
}

const unserved = (error: Unserved): Refusal => new Refusal(error, 'the group has no coordinator here at present');

/**
 * Share groups on top of the coordinator's partitions. Delivery states live in a separate store. A group first records
 * which partitions it is about to change there, so that the next coordinator knows which ones to check.
 */
export class DrivenShareGroups implements ShareGroups {
  readonly #dependencies: ShareGroupsDependencies;
  readonly #queues = new GroupQueues();

  constructor(dependencies: ShareGroupsDependencies) {
    this.#dependencies = dependencies;
  }

  async heartbeat(request: ShareGroupHeartbeatRequest, call?: CallOptions): Promise<ShareGroupHeartbeatResponse> {
    const { groupId } = request;
    const { response, toStart } = await this.#dependencies.calls.change(
      groupId,
      call,
      (turn, token) => handleHeartbeat(turn, request, token),
      (error) => refusedHeartbeat(unserved(error)),
    );
    // The next heartbeat asks again for partitions that could not be started.
    if (toStart.size > 0 && !this.#queues.isBusy(groupId)) void this.#start(groupId, toStart);
    return response;
  }

  describe(groupId: string): DescribedShareGroup {
    return this.#dependencies.calls.read(
      groupId,
      (state) => describeGroup(state, groupId),
      (error) => refusedDescription(groupId, unserved(error)),
    );
  }

  topicsOf(groupId: string): ShareOffsetsOutcome & { readonly topics: readonly ShareGroupTopic[] } {
    return this.#dependencies.calls.read(
      groupId,
      (state) => topicsOf(state, groupId),
      (error) => ({ error, errorMessage: unserved(error).message, topics: [] }),
    );
  }

  progressOf(groupId: string, topicId: string, partition: number): Promise<ShareStateSummary | undefined> {
    return this.#dependencies.store.summarize({ groupId, topicId, partition });
  }

  alterOffsets(groupId: string, offsets: readonly ShareOffset[], call?: CallOptions): Promise<ShareOffsetsOutcome> {
    const { topics, store } = this.#dependencies;
    const wanted = new Map<string, ShareOffset & SharePartitionKey>();
    for (const offset of offsets) {
      const topicId = topics.byName(offset.topicName)?.topicId;
      const key = { groupId, topicId: topicId ?? '', partition: offset.partitionIndex };
      if (topicId !== undefined) wanted.set(`${topicId}-${offset.partitionIndex}`, { ...offset, ...key });
    }
    if (wanted.size === 0) return Promise.resolve({ error: 'NONE', errorMessage: null });
    const suspended = partitionsOf([...wanted.values()]);
    return this.#settle(
      groupId,
      call,
      (turn, token) => suspendForNewOffsets(turn, groupId, suspended, token),
      async () => {
        await inSlices([...wanted.values()], async ({ startOffset, topicId, partition }) => {
          const key = { groupId, topicId, partition };
          const stateEpoch = ((await store.summarize(key))?.stateEpoch ?? 0) + 1;
          await store.initialize(key, { stateEpoch, startOffset });
        });
        return true;
      },
    );
  }

  async deleteOffsets(
    groupId: string,
    topicNames: readonly string[],
    call?: CallOptions,
  ): Promise<ShareOffsetsOutcome & { readonly topics: readonly ShareGroupTopic[] }> {
    const { partitions, ...outcome } = await this.#forget(groupId, topicNames, call);
    return { ...outcome, topics: listTopics(partitions) };
  }

  /**
   * Deletes what is stored for a share group elsewhere, then the group.
   *
   * @param remove - deletes the group itself, of any type
   */
  async deleteGroup(
    groupId: string,
    call: CallOptions | undefined,
    remove: () => Promise<DeletedGroup>,
  ): Promise<DeletedGroup> {
    const isShareGroup = this.#dependencies.calls.read(
      groupId,
      (state) => state.groups.get(groupId)?.managed instanceof ShareGroup,
      () => false,
    );
    if (!isShareGroup) return remove();
    const { error } = await this.#forget(groupId, undefined, call);
    return error === 'NONE' ? remove() : { groupId, error };
  }

  #forget(
    groupId: string,
    topicNames: readonly string[] | undefined,
    call: CallOptions | undefined,
  ): Promise<StatesOutcome> {
    const { store } = this.#dependencies;
    return this.#settle(
      groupId,
      call,
      (turn, token) => suspendTopics(turn, groupId, topicNames, token),
      async (partitions) => {
        await inSlices(keysOf(groupId, partitions), async (key) => {
          const state = await store.summarize(key);
          if (state !== undefined) await store.delete(key, state.stateEpoch);
        });
        return false;
      },
    );
  }

  /** Starts the group in partitions to which its members subscribe. */
  async #start(groupId: string, toStart: ToStart): Promise<void> {
    const { calls, store, logger } = this.#dependencies;
    try {
      await this.#queues.run(groupId, async () => {
        await inSlices(keysOf(groupId, toStart), (key) =>
          store.initialize(key, { stateEpoch: 0, startOffset: toStart.get(key.topicId)?.startOffset ?? -1 }),
        );
        await calls.change(
          groupId,
          undefined,
          (turn, token) => settlePartitions(turn, groupId, toStart, true, token),
          (error) => refusedStates(unserved(error)),
        );
      });
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      const err = toError(thrown);
      logger.warn({ groupId, err }, 'cannot start a share group in new partitions; its next heartbeat tries again');
    }
  }

  /**
   * Records which partitions are about to change state, changes it, and records the result.
   *
   * @param change - changes the state; resolves with whether the partitions have a state afterwards
   */
  #settle(
    groupId: string,
    call: CallOptions | undefined,
    suspend: (turn: Turn, token: CallToken) => void,
    change: (partitions: PartitionsOfTopics) => Promise<boolean>,
  ): Promise<StatesOutcome> {
    const { calls } = this.#dependencies;
    const refusal = (error: Unserved): StatesOutcome => refusedStates(unserved(error));
    return this.#queues.run(groupId, async () => {
      const outcome = await calls.change(groupId, call, suspend, refusal);
      const { error, partitions } = outcome;
      if (error !== 'NONE' || partitions.size === 0) return outcome;
      let haveStarted: boolean;
      try {
        haveStarted = await change(partitions);
      } catch (thrown) {
        reportIfProgrammingError(thrown);
        return refusedStates(new Refusal(errorNameOf(thrown), toError(thrown).message));
      }
      return calls.change(
        groupId,
        call,
        (turn, token) => settlePartitions(turn, groupId, partitions, haveStarted, token),
        refusal,
      );
    });
  }
}

/**
 * Limit on states that are changed in one step. A topic may have thousands of partitions, too many for one turn of the
 * event loop.
 */
const sliceLength = 200;

async function inSlices<Item>(items: readonly Item[], change: (item: Item) => Promise<void>): Promise<void> {
  for (let start = 0; start < items.length; start += sliceLength)
    await Promise.all(items.slice(start, start + sliceLength).map(change));
}

function errorNameOf(thrown: unknown): GroupErrorName {
  const code = thrown instanceof CoordinatorError ? thrown.code : undefined;
  return groupErrorNames.find((name) => name === code) ?? 'COORDINATOR_NOT_AVAILABLE';
}

function partitionsOf(offsets: readonly (ShareOffset & SharePartitionKey)[]): PartitionsOfTopics {
  const topics = new Map<string, TopicPartitions>();
  for (const [topicId, ofTopic] of Map.groupBy(offsets, (offset) => offset.topicId)) {
    const topicName = ofTopic[0]?.topicName ?? '';
    topics.set(topicId, { topicName, partitions: new Set(ofTopic.map(({ partition }) => partition)) });
  }
  return topics;
}

function keysOf(groupId: string, topics: PartitionsOfTopics): SharePartitionKey[] {
  return [...topics].flatMap(([topicId, { partitions }]) =>
    Array.from(partitions, (partition) => ({ groupId, topicId, partition })),
  );
}

/** Runs the tasks of each group one after the other. */
class GroupQueues {
  readonly #queues = new Map<string, { readonly queue: SerialQueue; tasks: number }>();

  /** Whether a task of the group is running or waiting. */
  isBusy(groupId: string): boolean {
    return this.#queues.has(groupId);
  }

  async run<T>(groupId: string, task: () => Promise<T>): Promise<T> {
    const entry = this.#queues.get(groupId) ?? { queue: new SerialQueue(), tasks: 0 };
    this.#queues.set(groupId, entry);
    entry.tasks++;
    try {
      return await entry.queue.run(task);
    } finally {
      entry.tasks--;
      if (entry.tasks === 0) this.#queues.delete(groupId);
    }
  }
}
