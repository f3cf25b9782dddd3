import { type Clock, createTurns, isUint8Array } from '@streambus/runtime';
import { type SessionedStateMachine, snapshotFailure } from '../sessions/sessioned-state-machine.ts';
import { snapshotPayloads } from '../storage/snapshot-reading.ts';
import type { SnapshotIdentity, SnapshotReader, SnapshotStore } from '../storage/snapshot-store.ts';

/** Longest time that a restore blocks the event loop. */
const turnMs = 5;

export interface RestoreDependencies {
  readonly snapshots: SnapshotStore;
  readonly machine: SessionedStateMachine;
  readonly clock: Clock;
  /** Checked between pieces. The restore ends early when it is false. */
  readonly isWanted: () => boolean;
}

/**
 * Replaces the state machine by the newest durable snapshot, in pieces, with other turns of the event loop in between.
 *
 * @returns the restored snapshot; undefined when there is none, or the restore was cancelled
 * @throws RaftNodeError `RAFT_NODE_STORAGE_DAMAGED`, `RAFT_NODE_STORAGE_FAILED`, `RAFT_NODE_STATE_MACHINE_FAILED`
 */
export async function restoreStateMachine(parts: RestoreDependencies): Promise<SnapshotIdentity | undefined> {
  const reader = await parts.snapshots.open();
  if (reader === undefined) return undefined;
  try {
    return (await restoreFrom(reader, parts)) ? reader.identity : undefined;
  } finally {
    await reader.close();
  }
}

async function restoreFrom(
  reader: SnapshotReader,
  { machine, clock, isWanted }: RestoreDependencies,
): Promise<boolean> {
  const payloads = snapshotPayloads(reader);
  // The first item is the metadata, which the reader already has.
  await payloads.next();
  const { value: sessions } = await payloads.next();
  if (!isUint8Array(sessions)) return false;
  const restore = guarded(() => machine.beginRestore(sessions));
  const turns = createTurns(clock, turnMs, 1);
  for await (const piece of payloads) {
    guarded(() => restore.add(piece));
    if (!isWanted()) return false;
    if (turns.isOver()) await turns.next();
  }
  guarded(() => restore.finish());
  return true;
}

/** A replica that cannot restore a snapshot must not continue. */
function guarded<T>(act: () => T): T {
  try {
    return act();
  } catch (cause) {
    throw snapshotFailure(cause);
  }
}
