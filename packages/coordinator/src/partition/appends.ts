import type { ErrorName } from '@streambus/kafka';
import { assert } from '@streambus/runtime';
import { onGroupDeleted } from '../groups/delete-group.ts';
import { onSuccessionFailed, onSuccessionStored } from '../groups/succession.ts';
import { onAssignmentsFailed, onAssignmentsStored } from '../groups/sync.ts';
import { onChangeFailed, onChangeStored } from '../managed/changes.ts';
import { commitError, onCommitStored } from '../offsets/committed-offsets.ts';
import { onOffsetsDeleted, onTopicsForgotten } from '../offsets/delete-offsets.ts';
import { endTransactionOffsets } from '../offsets/offset-store.ts';
import { setDurableMetadata } from '../state/durable-metadata.ts';
import type { AppendId, CallToken } from '../state/effects.ts';
import { type PartitionState, removeGroup, type Turn, takeAppendToken } from '../state/partition-state.ts';
import type { Continuation, PendingAppend } from '../state/pending-append.ts';

/** The error for a call whose record could not be stored, or not in time. */
export type AppendFailure = 'COORDINATOR_NOT_AVAILABLE' | 'NOT_COORDINATOR' | TransactionRefusal;

/** The log refuses records or the marker of a transaction. */
export const transactionRefusals = [
  'INVALID_PRODUCER_EPOCH',
  'INVALID_TXN_STATE',
  'TRANSACTION_COORDINATOR_FENCED',
] as const;

type TransactionRefusal = (typeof transactionRefusals)[number];

/**
 * Handles a durable append. Appends complete in the order of their requests, which keeps the state equal to the log.
 */
export function onAppended(turn: Turn, appendId: AppendId): void {
  const pending = endAppend(turn.state, appendId);
  applyStored(turn, pending.continuation);
  const token = takeAppendToken(turn.state, pending);
  if (token !== undefined) respondStored(turn, pending.continuation, token);
  settleForgetTopics(turn, pending.continuation);
}

/** Handles a failed append: the durable state does not change. */
export function onAppendFailed(turn: Turn, appendId: AppendId, error: AppendFailure): void {
  const { state } = turn;
  const pending = endAppend(state, appendId);
  const { continuation } = pending;
  state.counters.failedAppends++;
  if (continuation.kind === 'groupDeleted') continuation.group.deleting = false;
  if (continuation.kind === 'managed') onChangeFailed(turn, continuation);
  if (continuation.kind === 'assignment') {
    continuation.group.assignmentInFlight = -1;
    onAssignmentsFailed(turn, continuation, error);
  }
  if (continuation.kind === 'staticMember') onSuccessionFailed(turn, continuation, error);
  respondFailed(turn, pending, error);
  settleForgetTopics(turn, continuation);
  if (continuation.group !== undefined) dropUnused(state, continuation.group.groupId);
}

/** Responds to the waiting call with a timeout. The append may still succeed. */
export function onAppendDeadline(turn: Turn, appendId: AppendId): void {
  const pending = turn.state.appends.get(appendId);
  if (pending === undefined) return;
  const { continuation } = pending;
  respondFailed(turn, pending, 'COORDINATOR_NOT_AVAILABLE');
  if (continuation.kind === 'assignment') onAssignmentsFailed(turn, continuation, 'COORDINATOR_NOT_AVAILABLE');
}

function endAppend(state: PartitionState, appendId: AppendId): PendingAppend {
  const [oldestId] = state.appends.keys();
  assert(
    oldestId === appendId,
    () => `append ${appendId} ended before append ${oldestId}, which was asked for earlier`,
  );
  const pending = state.appends.get(appendId);
  assert(pending !== undefined, () => `append ${appendId} is not pending`);
  const { continuation } = pending;
  state.appends.delete(appendId);
  state.deadlines.clear(pending.timeout);
  if (continuation.group !== undefined) continuation.group.pendingAppends--;
  if (continuation.kind === 'commit') continuation.group.pendingCommits.delete(continuation);
  return pending;
}

function applyStored(turn: Turn, continuation: Continuation): void {
  const { state } = turn;
  switch (continuation.kind) {
    case 'commit':
      onCommitStored(turn, continuation);
      return;
    case 'managed':
      onChangeStored(state, continuation);
      return;
    case 'assignment':
      onMetadataStored(state, continuation);
      onAssignmentsStored(turn, continuation);
      return;
    case 'staticMember':
      onMetadataStored(state, continuation);
      onSuccessionStored(turn, continuation);
      return;
    case 'emptied':
      onMetadataStored(state, continuation);
      return;
    case 'offsetsDeleted':
      onOffsetsDeleted(turn, continuation);
      return;
    case 'transactionEnded':
      endTransactionOffsets(state, continuation.marker);
      return;
    case 'groupDeleted':
      if (continuation.cause === 'expiry') {
        for (const partitions of continuation.group.offsets.values()) state.counters.expiredOffsets += partitions.size;
      }
      onGroupDeleted(turn, continuation.group);
      return;
  }
}

function onMetadataStored(
  state: PartitionState,
  { group, metadata }: Extract<Continuation, { readonly metadata: Uint8Array }>,
): void {
  setDurableMetadata(state, group, metadata);
  // The records of another protocol were deleted together with this one.
  if (group.managed === undefined) group.unwritten.clear();
}

function respondStored(turn: Turn, continuation: Continuation, token: CallToken): void {
  const { effects } = turn;
  if (continuation.kind === 'commit') {
    effects.push({ type: 'respond', api: 'OffsetCommit', token, response: continuation.response });
  } else if (continuation.kind === 'offsetsDeleted' && continuation.reason.cause === 'request') {
    effects.push({ type: 'respond', api: 'OffsetDelete', token, response: continuation.reason.response });
  } else if (continuation.kind === 'groupDeleted') {
    const response = { groupId: continuation.group.groupId, error: 'NONE' as const };
    effects.push({ type: 'respond', api: 'DeleteGroup', token, response });
  } else if (continuation.kind === 'transactionEnded') {
    effects.push({ type: 'respond', api: 'EndTransaction', token, response: 'NONE' });
  } else if (continuation.kind === 'managed' && continuation.response !== undefined) {
    const { response, group, failedBefore } = continuation;
    // The response reflects earlier changes too, so it is invalid if one of them is missing from the log.
    const isComplete = group.failedChanges === failedBefore;
    if (isComplete) response.onStored?.(turn.moment.monotonicMs);
    effects.push(isComplete ? response.stored : response.failed('COORDINATOR_NOT_AVAILABLE'));
  }
}

/** Responds to the call that waits for the append, if any. */
export function respondFailed(turn: Turn, pending: PendingAppend, error: AppendFailure): void {
  const { continuation } = pending;
  const token = takeAppendToken(turn.state, pending);
  if (token === undefined) return;
  const { effects } = turn;
  if (continuation.kind === 'commit') {
    effects.push({ type: 'respond', api: 'OffsetCommit', token, response: commitError(continuation.request, error) });
  } else if (continuation.kind === 'offsetsDeleted') {
    effects.push({ type: 'respond', api: 'OffsetDelete', token, response: { error, topics: [] } });
  } else if (continuation.kind === 'groupDeleted') {
    effects.push({
      type: 'respond',
      api: 'DeleteGroup',
      token,
      response: { groupId: continuation.group.groupId, error },
    });
  } else if (continuation.kind === 'transactionEnded') {
    effects.push({ type: 'respond', api: 'EndTransaction', token, response: markerError(error) });
  } else if (continuation.kind === 'managed' && continuation.response !== undefined) {
    effects.push(continuation.response.failed(error));
  }
}

/** The transaction coordinator knows the errors of partitions, not those of group coordinators. */
export function markerError(error: AppendFailure | 'COORDINATOR_LOAD_IN_PROGRESS'): ErrorName {
  return error === 'NOT_COORDINATOR' || error === 'COORDINATOR_LOAD_IN_PROGRESS' ? 'NOT_LEADER_OR_FOLLOWER' : error;
}

function settleForgetTopics(turn: Turn, continuation: Continuation): void {
  if (continuation.kind !== 'offsetsDeleted' || continuation.reason.cause !== 'topicDeleted') return;
  onTopicsForgotten(turn, continuation.reason.call);
}

/** Removes a group that was created for an operation that failed. */
export function dropUnused(state: PartitionState, groupId: string): void {
  const group = state.groups.get(groupId);
  if (group === undefined || group.state !== 'Empty' || group.generationId > 0) return;
  const isUsed =
    group.pendingMembers.size > 0 ||
    group.pendingAppends > 0 ||
    group.offsets.size > 0 ||
    group.transactionOffsets.size > 0 ||
    group.durableMetadata !== null ||
    group.managed !== undefined ||
    group.unwritten.size > 0;
  if (!isUsed) removeGroup(state, groupId);
}
