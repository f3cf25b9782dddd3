import { createConfState, emptyHardState, logIndex, nodeId, term } from '@streambus/raft';
import {
  type Clock,
  type Disk,
  type Logger,
  makeDurableDirectory,
  type Random,
  randomUuid,
  silentLogger,
} from '@streambus/runtime';
import type { StateMachineSnapshot } from '../api/state-machine.ts';
import { SessionTable } from '../sessions/session-table.ts';
import { FileSnapshotStore } from './file-snapshot-store.ts';
import { writeIdentity } from './identity.ts';
import { toStorageError } from './storage-errors.ts';
import { appendRecord, openRecords, wiped } from './stored-log.ts';
import { syncAncestors } from './sync-ancestors.ts';

export interface FoundClusterOptions {
  /** As in the node's {@link RaftNodeOptions}. */
  readonly clusterId: string;
  readonly nodeId: number;
  /** An empty directory, or one that does not exist. */
  readonly folder: string;
  /** The snapshot that the state machine starts from. */
  readonly state: StateMachineSnapshot;
}

export interface FoundClusterDependencies {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger?: Logger;
}

/** The log index of the initial state. Index 1 is the initial membership of a cluster without a snapshot. */
const stateIndex = logIndex(2);
const stateTerm = term(1);

/**
 * Writes the directory of a node that is the only member of a new cluster, whose state machine does not begin empty.
 * Other nodes can be added once it runs.
 *
 * @throws RaftNodeError `RAFT_NODE_IDENTITY_MISSING` when the directory has files of a node; and as
 * {@link RaftNode.start}
 */
export async function foundCluster(
  options: FoundClusterOptions,
  dependencies: FoundClusterDependencies,
): Promise<void> {
  const { folder, clusterId, nodeId: self, state } = options;
  const { disk, clock, random, logger = silentLogger } = dependencies;
  try {
    await makeDurableDirectory(disk, folder);
    const lock = await disk.lock(`${folder}/lock`);
    try {
      const files = await Promise.all(['identity', 'snapshot', 'log'].map((name) => disk.stat(`${folder}/${name}`)));
      if (files.some((found) => found !== undefined)) throw wiped(folder, 'is not empty');
      const snapshots = await FileSnapshotStore.open(disk, folder, clock);
      const metadata = { index: stateIndex, term: stateTerm, confState: createConfState([nodeId(self)]) };
      await snapshots.save(metadata, { sessions: new SessionTable().encode(), state });
      await snapshots.close();
      const log = await openRecords(folder, { disk, clock, logger });
      try {
        const hardState = { ...emptyHardState, term: stateTerm, commit: stateIndex };
        await appendRecord(log, { hardState, entries: [], beginsAfter: { index: stateIndex, term: stateTerm } });
      } finally {
        await log.close();
      }
      await syncAncestors(disk, folder, logger);
      // The identity is written last, because a directory without one is never opened.
      const identity = { clusterId, nodeId: self, firstVoters: [self], storageId: randomUuid(random) };
      await writeIdentity(disk, `${folder}/identity`, identity);
    } finally {
      await lock.release();
    }
  } catch (thrown) {
    throw toStorageError(thrown, `found a cluster in ${folder}`);
  }
}
