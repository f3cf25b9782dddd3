import { EntryType, logIndex, nodeId, noLimit } from '@streambus/raft';
import type { Clock, Disk, Logger, Random } from '@streambus/runtime';
import type { StateMachine } from '../api/state-machine.ts';
import { SessionedStateMachine } from '../sessions/sessioned-state-machine.ts';
import { restoreStateMachine } from '../snapshots/restore-state-machine.ts';
import { FileSnapshotStore } from '../storage/file-snapshot-store.ts';
import { replayMembership } from '../storage/force-new-cluster.ts';
import { readIdentity } from '../storage/identity.ts';
import { memberIds } from '../storage/member-ids.ts';
import { toStorageError } from '../storage/storage-errors.ts';
import { assertComplete, openRecords, readView, wiped } from '../storage/stored-log.ts';

export interface ReplayDependencies {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly stateMachine: StateMachine;
  /** Called once, when the entries that the node knows to be committed have been applied. */
  readonly onCommitted: () => void;
}

/** How far the log of a node reaches. */
export interface ReplayedDirectory {
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** The number of last entries that the node does not know to be committed. */
  readonly uncommittedCount: number;
  /** Voters and learners after all entries. */
  readonly memberIds: readonly number[];
}

/**
 * Applies the snapshot and all entries of a directory that no node uses, including uncommitted ones: the state that
 * `forceNewCluster` would continue with. Like a start, it repairs the end of the log after a crash.
 *
 * @throws RaftNodeError as {@link RaftNode.start}
 */
export async function replayDirectory(directory: string, dependencies: ReplayDependencies): Promise<ReplayedDirectory> {
  try {
    return await replay(directory, dependencies);
  } catch (thrown) {
    throw toStorageError(thrown, `read ${directory}`);
  }
}

async function replay(
  directory: string,
  { disk, clock, random, logger, stateMachine, onCommitted }: ReplayDependencies,
): Promise<ReplayedDirectory> {
  const identity = await readIdentity(disk, `${directory}/identity`);
  if (identity === undefined) throw wiped(directory, 'has no identity file');
  const log = await openRecords(directory, { disk, clock, logger });
  let snapshots: FileSnapshotStore | undefined;
  try {
    await assertComplete(log, disk, `${directory}/log-end`);
    snapshots = await FileSnapshotStore.open(disk, directory, clock);
    const { view } = await readView(log, identity, snapshots.current?.metadata);
    const machine = new SessionedStateMachine(stateMachine);
    await restoreStateMachine({ snapshots, machine, clock, isWanted: () => true });
    const base = view.snapshot().metadata;
    const lastIndex = view.lastIndex();
    const commit = Math.max(base.index, view.initialState().hardState.commit);
    const entries =
      lastIndex > base.index ? view.entries(logIndex(base.index + 1), logIndex(lastIndex + 1), noLimit) : [];
    const commands = entries.filter(({ type, data }) => type === EntryType.normal && data.length > 0);
    for (const entry of commands) if (entry.index <= commit) machine.apply(entry);
    onCommitted();
    for (const entry of commands) if (entry.index > commit) machine.apply(entry);
    const { members } = replayMembership(view, nodeId(identity.nodeId), random);
    const lastTerm = entries.at(-1)?.term ?? base.term;
    return { lastIndex, lastTerm, uncommittedCount: lastIndex - commit, memberIds: memberIds(members) };
  } finally {
    await snapshots?.close();
    await log.close();
  }
}
