import { createConfState, emptyHardState, logIndex, type MemberAddresses, nodeId, term } from '@streambus/raft';
import {
  type Clock,
  conforms,
  type Disk,
  defineOptions,
  directoryOf,
  is,
  type Logger,
  makeDurableDirectory,
  type OptionsReader,
  type Random,
  randomUuid,
  type WithDefaults,
} from '@streambus/runtime';
import * as z from 'zod/mini';
import type { StateMachineSnapshot } from '../api/state-machine.ts';
import { invalidOptions, RaftNodeError } from '../errors/errors.ts';
import { SessionTable } from '../sessions/session-table.ts';
import { snapshotRule } from '../sessions/sessioned-state-machine.ts';
import { directoryFields } from './directory-option.ts';
import { defineEnvironment, type Environment } from './environment.ts';
import { FileSnapshotStore } from './file-snapshot-store.ts';
import { minRestoredMark, writeIdentity } from './identity.ts';
import { toStorageError } from './storage-errors.ts';
import { appendRecord, openRecords } from './stored-log.ts';
import { syncAncestors } from './sync-ancestors.ts';

export interface FoundClusterOptions {
  /** As in the node's {@link RaftNodeOptions}. */
  readonly clusterId: string;
  readonly nodeId: number;
  /** An empty directory, or one that does not exist. */
  readonly directory?: string;
  /** Another name for `directory`. One of the two is required. */
  readonly folder?: string;
  /** The snapshot that the state machine starts from. */
  readonly state: StateMachineSnapshot;
}

export interface FoundClusterDependencies {
  /** This and the next two default to Node's. */
  readonly disk?: Disk;
  readonly clock?: Clock;
  readonly random?: Random;
  readonly logger?: Logger;
}

const isState = (value: unknown): boolean =>
  Array.isArray(value) ? value.every((each) => conforms(each, is.bytes)) : conforms(value, snapshotRule);

const readOptions: OptionsReader<
  FoundClusterOptions,
  WithDefaults<FoundClusterOptions, 'directory' | 'folder'>
> = defineOptions(
  'foundCluster',
  () =>
    z.object({
      clusterId: z.string().check(z.minLength(1), z.maxLength(255)),
      nodeId: z.int().check(z.gte(1), z.lte(Number.MAX_SAFE_INTEGER - 2)),
      ...directoryFields(),
      state: z.custom<StateMachineSnapshot>(isState, snapshotRule[1]),
    }),
  invalidOptions,
);
const readDependencies = defineEnvironment('foundCluster');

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
  dependencies?: FoundClusterDependencies,
): Promise<void> {
  const environment = readDependencies(dependencies);
  const settings = readOptions(options, dependencies?.logger);
  await writeFounder({ ...settings, directory: directoryOf('foundCluster', settings, invalidOptions) }, environment);
}

interface Founder extends Pick<FoundClusterOptions, 'clusterId' | 'nodeId' | 'state'> {
  readonly directory: string;
  /** The addresses of all first voters, each of which is founded from the same state. Default: this node alone. */
  readonly addresses?: MemberAddresses | undefined;
}

/** @throws RaftNodeError as {@link foundCluster} */
export async function writeFounder(
  { clusterId, nodeId: self, state, directory, addresses }: Founder,
  { disk, clock, random, logger }: Environment,
): Promise<void> {
  const firstVoters = addresses === undefined ? [self] : Object.keys(addresses).map(Number);
  const confState = { ...createConfState(firstVoters.map(nodeId)), ...(addresses && { addresses }) };
  try {
    await makeDurableDirectory(disk, directory);
    const lock = await disk.lock(`${directory}/lock`);
    try {
      const files = await Promise.all(['identity', 'snapshot', 'log'].map((name) => disk.stat(`${directory}/${name}`)));
      if (files.some((found) => found !== undefined)) throw notEmpty(directory);
      const snapshots = await FileSnapshotStore.open(disk, directory, clock);
      const metadata = { index: stateIndex, term: stateTerm, confState };
      const saved = await snapshots.save(metadata, { sessions: new SessionTable().encode(), state });
      await snapshots.close();
      const log = await openRecords(directory, { disk, clock, logger });
      try {
        const hardState = { ...emptyHardState, term: stateTerm, commit: stateIndex };
        await appendRecord(log, { hardState, entries: [], beginsAfter: { index: stateIndex, term: stateTerm } });
      } finally {
        await log.close();
      }
      await syncAncestors(disk, directory, logger);
      // The identity is written last, because a directory without one is never opened.
      const forcedMark = addresses && saved && minRestoredMark + (saved.checksum >>> 0);
      const identity = { clusterId, nodeId: self, firstVoters, forcedMark, storageId: randomUuid(random) };
      await writeIdentity(disk, `${directory}/identity`, identity);
    } finally {
      await lock.release();
    }
  } catch (thrown) {
    throw toStorageError(thrown, `found a cluster in ${directory}`);
  }
}

function notEmpty(directory: string): RaftNodeError {
  const found = 'has files of a node, or of a restore that was interrupted';
  const message = `${directory} is not empty: it ${found}; use an empty directory`;
  return new RaftNodeError('RAFT_NODE_IDENTITY_MISSING', message, { file: `${directory}/identity` });
}
