import type { TransactionMarker } from '@streambus/kafka';
import type { Random } from '@streambus/runtime';
import type { GroupCoordinator } from '../api/group-coordinator.ts';
import type { MemberSession } from '../api/member-sessions.ts';
import type { OffsetsMarker, OffsetsRecord, StoredOffsetsRecord } from '../api/offsets-log.ts';
import type { ResolvedGroupCoordinatorOptions } from '../api/options.ts';
import type {
  DescribedGroup,
  GroupState,
  HeartbeatRequest,
  JoinGroupRequest,
  LeaveGroupRequest,
  ListedGroup,
  ListGroupsRequest,
  OffsetCommitRequest,
  OffsetDeleteRequest,
  OffsetFetchRequest,
  OffsetFetchResponse,
  SyncGroupRequest,
  TxnOffsetCommitRequest,
} from '../api/requests.ts';
import type { CommittedOffset } from '../api/statistics.ts';
import { handleDeleteGroup } from '../groups/delete-group.ts';
import { onSessionDeadline } from '../groups/heartbeat.ts';
import { committedOffsets, describeGroup, listGroups } from '../groups/queries.ts';
import { onJoinDeadline, onSyncDeadline } from '../groups/rebalance.ts';
import { releaseId } from '../groups/reservations.ts';
import { appendChange } from '../managed/changes.ts';
import { continueAssignment } from '../managed/target-assignment.ts';
import { fetchOffsets, handleCommit } from '../offsets/committed-offsets.ts';
import { handleForgetTopics, handleOffsetDelete } from '../offsets/delete-offsets.ts';
import { endTransactionOffsets } from '../offsets/offset-store.ts';
import { handleEndTransaction, handleTransactionCommit } from '../offsets/transaction-offsets.ts';
import type { AppendId, CallToken, Effect, Moment } from '../state/effects.ts';
import type { DeadlineEvent, Group } from '../state/group.ts';
import type { ManagedTimer, ManagedType } from '../state/managed-group.ts';
import { inheritSessions, memberSessions, resumeSessions } from '../state/member-sessions.ts';
import type { MemoryBudget, PrefixBytes } from '../state/memory-budget.ts';
import {
  createPartitionState,
  memoryAmountsOf,
  memoryBytesOf,
  type PartitionState,
  type Surroundings,
  type Turn,
} from '../state/partition-state.ts';
import { type AppendFailure, dropUnused, onAppendDeadline, onAppended, onAppendFailed } from './appends.ts';
import { cancelCall, refuseEverybody } from './cancellation.ts';
import { heartbeat, joinGroup, leaveGroup, syncGroup } from './classic-requests.ts';
import { durableRecords } from './durable-records.ts';
import { managedProtocols } from './managed-protocols.ts';
import { finishReplay, replayRecord } from './replay.ts';
import { sweepOffsets } from './retention.ts';

export interface PartitionFigures {
  readonly counters: PartitionState['counters'];
  readonly groupsByState: Readonly<Record<GroupState, number>>;
  readonly managedGroups: Readonly<Record<ManagedType, number>>;
  readonly members: number;
  readonly committedOffsets: number;
  readonly pendingOffsets: number;
  readonly heldBytes: number;
  readonly pendingCalls: number;
}

/**
 * The groups of one coordinator partition: pure and synchronous. Each input returns effects, which the driver executes
 * in order. Every token gets exactly one response, unless it is cancelled.
 *
 * The driver executes the appends in order and reports each result in the same order. The visible offsets therefore
 * always equal a replay of the log up to the last durable append.
 */
export class PartitionCore {
  readonly #state: PartitionState;

  constructor(
    options: ResolvedGroupCoordinatorOptions,
    random: Random,
    surroundings?: Surroundings,
    budget?: MemoryBudget,
  ) {
    this.#state = createPartitionState(options, random, surroundings, budget);
  }

  get bytesByPrefix(): PrefixBytes {
    return this.#state.bytesByPrefix;
  }

  memoryAmounts(): Iterable<readonly [groupId: string, bytes: number]> {
    return memoryAmountsOf(this.#state);
  }

  get memoryBytes(): number {
    return memoryBytesOf(this.#state);
  }

  /**
   * Replays one record. Must precede all other inputs. Returns false for an unknown record type.
   *
   * @param producerId - set if the record belongs to a transaction
   */
  replay(record: StoredOffsetsRecord, producerId?: number): boolean {
    return replayRecord(this.#state, record, producerId);
  }

  /** Replays the end of a transaction. */
  replayMarker(marker: TransactionMarker): void {
    endTransactionOffsets(this.#state, marker);
  }

  /**
   * Ends the replay.
   *
   * @param hasDeletedTopics - whether there are offsets to delete, because their topics are deleted
   * @param formerLeaseMs - for how long the former coordinator may still accept heartbeats
   */
  start(moment: Moment, hasDeletedTopics = false, formerLeaseMs = 0): void {
    finishReplay({ state: this.#state, moment, effects: [] });
    inheritSessions(this.#state, formerLeaseMs);
    if (hasDeletedTopics) this.#state.deadlines.set(this.#state.retention, moment.monotonicMs);
  }

  join(request: JoinGroupRequest, token: CallToken, moment: Moment): Effect[] {
    return this.#run(moment, (turn) => {
      joinGroup(turn, request, token);
      dropUnused(this.#state, request.groupId);
    });
  }

  sync(request: SyncGroupRequest, token: CallToken, moment: Moment): Effect[] {
    return this.#run(moment, (turn) => syncGroup(turn, request, token));
  }

  heartbeat(request: HeartbeatRequest, token: CallToken, moment: Moment): Effect[] {
    return this.#run(moment, (turn) => heartbeat(turn, request, token));
  }

  leave(request: LeaveGroupRequest, token: CallToken, moment: Moment): Effect[] {
    return this.#run(moment, (turn) => {
      leaveGroup(turn, request, token);
      dropUnused(this.#state, request.groupId);
    });
  }

  commit(request: OffsetCommitRequest, token: CallToken, moment: Moment): Effect[] {
    return this.#run(moment, (turn) => handleCommit(turn, request, token));
  }

  commitInTransaction(request: TxnOffsetCommitRequest, token: CallToken, moment: Moment): Effect[] {
    return this.#run(moment, (turn) => handleTransactionCommit(turn, request, token));
  }

  endTransaction(marker: OffsetsMarker, token: CallToken, moment: Moment): Effect[] {
    return this.#run(moment, (turn) => handleEndTransaction(turn, marker, token));
  }

  deleteOffsets(request: OffsetDeleteRequest, token: CallToken, moment: Moment): Effect[] {
    return this.#run(moment, (turn) => handleOffsetDelete(turn, request, token));
  }

  deleteGroup(groupId: string, token: CallToken, moment: Moment): Effect[] {
    return this.#run(moment, (turn) => handleDeleteGroup(turn, groupId, token));
  }

  forgetTopics(topics: readonly string[], token: CallToken, moment: Moment): Effect[] {
    return this.#run(moment, (turn) => handleForgetTopics(turn, topics, token));
  }

  /** Passes a request for a managed group to its protocol. */
  handle(request: (turn: Turn) => void, moment: Moment): Effect[] {
    return this.#run(moment, request);
  }

  /** Reads the state for a protocol of managed groups. */
  read<Result>(query: (state: PartitionState) => Result): Result {
    return query(this.#state);
  }

  /** See {@link GroupCoordinator.memberSessions}. */
  memberSessions({ monotonicMs }: Moment): MemberSession[] {
    return memberSessions(this.#state, monotonicMs);
  }

  /** See {@link GroupCoordinator.resumeSessions}. */
  resumeSessions(sessions: readonly MemberSession[], moment: Moment): Effect[] {
    return this.#run(moment, (turn) => resumeSessions(turn, sessions));
  }

  /** Cancels a call: its token gets no response. */
  cancel(token: CallToken, moment: Moment): Effect[] {
    return this.#run(moment, (turn) => cancelCall(turn, token));
  }

  /** Reports that an append is durable. */
  appended(appendId: AppendId, moment: Moment): Effect[] {
    return this.#run(moment, (turn) => onAppended(turn, appendId));
  }

  /** Reports that an append failed or that its result is unknown. */
  appendFailed(appendId: AppendId, error: AppendFailure, moment: Moment): Effect[] {
    return this.#run(moment, (turn) => onAppendFailed(turn, appendId, error));
  }

  /**
   * Starts to delete expired offsets and groups. Call it every `retentionCheckIntervalMs`.
   *
   * @param neededAfterMs - with `keepsOffsetsWhileRoom`: the memory of offsets that were unused for this long is needed
   */
  expireOffsets(moment: Moment, neededAfterMs?: number): Effect[] {
    return this.#run(moment, (turn) => sweepOffsets(turn, neededAfterMs));
  }

  /** Handles all expired timers. */
  advance(moment: Moment): Effect[] {
    return this.#run(moment, (turn) => {
      const { deadlines } = this.#state;
      for (let event = deadlines.takeDue(moment.monotonicMs); event !== undefined;) {
        onDeadline(turn, event);
        event = deadlines.takeDue(moment.monotonicMs);
      }
    });
  }

  /** Unloads the partition: responds to all waiting calls with NOT_COORDINATOR. Must be the last input. */
  end(moment: Moment): Effect[] {
    return this.#run(moment, (turn) => refuseEverybody(turn));
  }

  /** When to call {@link advance} next, on the monotonic clock; may be slightly early. */
  get nextDeadlineMs(): number {
    return this.#state.deadlines.nextMs;
  }

  fetch(request: OffsetFetchRequest): OffsetFetchResponse {
    return fetchOffsets(this.#state, request);
  }

  describe(groupId: string): DescribedGroup {
    return describeGroup(this.#state, groupId);
  }

  list(request: ListGroupsRequest): ListedGroup[] {
    return listGroups(this.#state, request);
  }

  committedOffsets(): Iterable<CommittedOffset> {
    return committedOffsets(this.#state);
  }

  /** See {@link durableRecords}. */
  durableRecords(): Iterable<OffsetsRecord> {
    return durableRecords(this.#state);
  }

  /** Approximate size of the durable state as records, in bytes. */
  get liveBytes(): number {
    return this.#state.liveBytes;
  }

  figures(): PartitionFigures {
    const state = this.#state;
    const groupsByState = { Empty: 0, PreparingRebalance: 0, CompletingRebalance: 0, Stable: 0, Dead: 0 };
    const managedGroups = { consumer: 0, share: 0, streams: 0 };
    for (const group of state.groups.values()) {
      if (group.managed === undefined) groupsByState[group.state]++;
      else managedGroups[group.managed.type]++;
    }
    return {
      counters: state.counters,
      groupsByState,
      managedGroups,
      members: state.memberCount,
      committedOffsets: state.offsetCount,
      pendingOffsets: state.transactionOffsetCount,
      heldBytes: state.liveBytes + state.memberBytes,
      pendingCalls: state.waiters.size,
    };
  }

  #run(moment: Moment, input: (turn: Turn) => void): Effect[] {
    const turn: Turn = { state: this.#state, moment, effects: [] };
    input(turn);
    return turn.effects;
  }
}

function onManagedTimer(turn: Turn, group: Group, timer: ManagedTimer): void {
  if (timer.kind === 'target') {
    const records: OffsetsRecord[] = [];
    const waiting = continueAssignment(turn, group, records);
    if (records.length > 0) appendChange(turn, group, records, undefined);
    if (waiting !== undefined) managedProtocols[waiting.type]?.repeatHeartbeat(turn, waiting.request, waiting.token);
    return;
  }
  const { managed } = group;
  if (managed !== undefined) managedProtocols[managed.type]?.onTimer(turn, group, timer);
}

function onDeadline(turn: Turn, event: DeadlineEvent): void {
  switch (event.type) {
    case 'session':
      onSessionDeadline(turn, event.group, event.member);
      return;
    case 'pendingMember':
      releaseId(turn, event.group, event.memberId);
      dropUnused(turn.state, event.group.groupId);
      return;
    case 'join':
      onJoinDeadline(turn, event.group);
      return;
    case 'sync':
      onSyncDeadline(turn, event.group);
      return;
    case 'managed':
      onManagedTimer(turn, event.group, event.timer);
      return;
    case 'append':
      onAppendDeadline(turn, event.appendId);
      return;
    case 'retention':
      sweepOffsets(turn);
      return;
  }
}
