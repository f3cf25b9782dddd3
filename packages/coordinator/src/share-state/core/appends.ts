import { assert } from '@streambus/runtime';
import type { OffsetsRecord } from '../../api/offsets-log.ts';
import type { AppendFailure } from '../../partition/appends.ts';
import { Deadline } from '../../state/deadlines.ts';
import type { AppendId, CallToken } from '../../state/effects.ts';
import { snapshotRecord, stateTombstones, updateRecord } from '../records/share-state-records.ts';
import type { Entry } from '../state/entries.ts';
import type { PartitionState, PendingAppend, ShareStateOutcome, Turn } from '../state/partition-state.ts';

/** Updates with this many batches in total never justify a snapshot. */
const cheapBatches = 5000;

/** Responds to a call once the state that the response is based on is durable. */
export function respondWhenStored(turn: Turn, token: CallToken, entry: Entry, outcome: ShareStateOutcome): void {
  const { state, effects } = turn;
  if (entry.isDurable) {
    effects.push({ type: 'respond', token, outcome });
    return;
  }
  // Append again unless an append in progress already includes this change.
  const pending = lastAppend(state, entry) ?? append(turn, entry);
  pending.calls.set(token, outcome);
  state.calls.set(token, pending);
}

/** The last append of an entry, if it is in progress. */
export function lastAppend({ appends }: PartitionState, { lastAppendId }: Entry): PendingAppend | undefined {
  return lastAppendId === undefined ? undefined : appends.get(lastAppendId);
}

/** Appends an entry, whose state has changed. */
export function append(turn: Turn, entry: Entry): PendingAppend {
  const { state, moment, effects } = turn;
  const appendId = state.nextAppendId++ as AppendId;
  const records = recordsOf(turn, entry);
  const pending = { entry, calls: new Map(), timeout: new Deadline(appendId) };
  state.appends.set(appendId, pending);
  state.deadlines.set(pending.timeout, moment.monotonicMs + state.options.appendTimeoutMs);
  entry.lastAppendId = appendId;
  entry.isDurable = false;
  effects.push({ type: 'append', appendId, records });
  return pending;
}

/**
 * An update is smaller than a snapshot if little has changed in a large state, but it is valid only if all earlier
 * records are known to be in the log.
 */
function recordsOf({ state: { options, counters }, moment }: Turn, entry: Entry): readonly OffsetsRecord[] {
  const { key, state, changed, isDurable } = entry;
  if (state === undefined) return stateTombstones(key);
  const isSmall = 2 * changed.length < state.batches.length;
  // Each update repeats the earlier ones, so in a large state they soon cost more than another snapshot.
  const isCheap = entry.updatedBatches < Math.max(state.batches.length, cheapBatches);
  if (isDurable && isSmall && isCheap && entry.updates < options.maxUpdatesPerSnapshot) {
    entry.updates++;
    entry.updatedBatches += changed.length;
    counters.updates++;
    return [updateRecord(key, state, entry.snapshotEpoch, changed)];
  }
  entry.snapshotEpoch++;
  entry.updates = 0;
  entry.updatedBatches = 0;
  entry.changed = [];
  counters.snapshots++;
  return [snapshotRecord(key, state, entry, moment.wallTimeMs)];
}

/** Handles a durable append: responds to the calls that wait for it. */
export function onAppended(turn: Turn, appendId: AppendId): void {
  const { entry, calls } = endAppend(turn.state, appendId);
  if (entry.lastAppendId === appendId) {
    entry.isDurable = true;
    if (entry.state === undefined) turn.state.entries.delete(entry.key);
  }
  for (const [token, outcome] of calls) respond(turn, token, outcome);
}

/**
 * Handles an append that failed or whose result is unknown. The state is not rolled back, because it may be in the log.
 * The entry's next record is a full snapshot.
 */
export function onAppendFailed(turn: Turn, appendId: AppendId, error: AppendFailure): void {
  turn.state.counters.failedAppends++;
  const { calls } = endAppend(turn.state, appendId);
  const reason = error === 'NOT_COORDINATOR' ? error : 'COORDINATOR_NOT_AVAILABLE';
  for (const token of [...calls.keys()]) respond(turn, token, { error: reason });
}

/** Responds to the calls that have timed out waiting for an append. The append may still succeed. */
export function onAppendDeadline(turn: Turn, appendId: AppendId): void {
  const pending = turn.state.appends.get(appendId);
  for (const token of [...(pending?.calls.keys() ?? [])]) respond(turn, token, { error: 'COORDINATOR_NOT_AVAILABLE' });
}

export function respond(turn: Turn, token: CallToken, outcome: ShareStateOutcome): void {
  cancelCall(turn, token);
  turn.effects.push({ type: 'respond', token, outcome });
}

/** Cancels a call: it gets no response. */
export function cancelCall({ state }: Turn, token: CallToken): void {
  state.calls.get(token)?.calls.delete(token);
  state.calls.delete(token);
}

function endAppend(state: PartitionState, appendId: AppendId): PendingAppend {
  const [oldestId] = state.appends.keys();
  assert(oldestId === appendId, () => `append ${appendId} ended before append ${oldestId}, which is older`);
  const pending = state.appends.get(appendId);
  assert(pending !== undefined, () => `append ${appendId} is not pending`);
  state.appends.delete(appendId);
  state.deadlines.clear(pending.timeout);
  return pending;
}
