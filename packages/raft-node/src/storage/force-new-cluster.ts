import {
  type ConfChange,
  ConfChangeType,
  type ConfChangeV2,
  type ConfState,
  createRaft,
  decodeConfChange,
  type Entry,
  emptyBytes,
  encodeConfChange,
  isRaftError,
  logIndex,
  type MemoryStorage,
  type NodeId,
  namesMember,
  nodeId,
  noLimit,
  type Raft,
  term,
} from '@streambus/raft';
import {
  type Clock,
  type Disk,
  defineOptions,
  directoryOf,
  isJsonObject,
  type Logger,
  type OptionsReader,
  type Random,
  type WithDefaults,
} from '@streambus/runtime';
import * as z from 'zod/mini';
import { invalidOptions, RaftNodeError } from '../errors/errors.ts';
import { directoryFields } from './directory-option.ts';
import { defineEnvironment, type Environment } from './environment.ts';
import { FileSnapshotStore } from './file-snapshot-store.ts';
import { assertSameIdentity, type Identity, minForcedMark, readIdentity, writeIdentity } from './identity.ts';
import { openKnownPeers } from './known-peers.ts';
import { memberIds } from './member-ids.ts';
import { toStorageError } from './storage-errors.ts';
import { appendRecord, assertComplete, openRecords, readView, wiped } from './stored-log.ts';

/** Identifies the node that continues alone. */
export interface ForceNewClusterOptions {
  /** As in the node's {@link RaftNodeOptions}. */
  readonly clusterId: string;
  readonly nodeId: number;
  readonly directory?: string;
  /** Another name for `directory`. One of the two is required. */
  readonly folder?: string;
  /**
   * Every other member that this node knows, voters and learners. Listing them confirms that they are permanently
   * lost and will never be restarted with their old directories. A member may be left out if this node's log has its
   * removal, but not that the removal is committed.
   */
  readonly lostMembers: readonly number[];
  /**
   * Gives the cluster this id, 1 to 255 characters, with which its nodes must be started. Use it for a copy whose original
   * cluster still runs: nodes with different ids refuse each other's connections. Default: it keeps `clusterId`.
   */
  readonly newClusterId?: string;
  /** Makes all checks and returns the result, but leaves the node in its cluster. Default false. */
  readonly dryRun?: boolean;
}

/** The last entry that the node keeps. */
export interface ForceNewClusterResult {
  readonly lastIndex: number;
  readonly lastTerm: number;
}

export interface ForceNewClusterDependencies {
  /** This and the next two default to Node's. */
  readonly disk?: Disk;
  readonly clock?: Clock;
  readonly random?: Random;
  readonly logger?: Logger;
}

type Settings = WithDefaults<ForceNewClusterOptions, 'directory' | 'folder' | 'newClusterId'>;

const readOptions: OptionsReader<ForceNewClusterOptions, Settings> = defineOptions(
  'forceNewCluster',
  () =>
    z.object({
      clusterId: z.string(),
      nodeId: z.int().check(z.gte(1)),
      ...directoryFields(),
      lostMembers: z.array(z.int().check(z.gte(1))),
      newClusterId: z.optional(z.string().check(z.minLength(1), z.maxLength(255))),
      dryRun: z._default(z.boolean(), false),
    }),
  invalidOptions,
);
const safeguards = { dryRun: /^(is)?dry|^d.{1,3}run$/i, newClusterId: /^new.?cl|^n.{1,3}cluster.?id$/i };
const readDependencies = defineEnvironment('forceNewCluster');

/**
 * Makes a stopped node the only member of its cluster, when so many others are permanently lost that there will never
 * be a majority again. The node then leads alone,
 * and others can be added on empty directories. It does not dial the lost members unless they are added again.
 *
 * This may lose acknowledged data: entries that this node lacks are gone. Of the remaining nodes, choose the one with the
 * highest `lastTerm`, and among those the highest `lastIndex`; `dryRun` returns both. Proposals that were never
 * acknowledged may be applied.
 *
 * @throws RaftNodeError `RAFT_NODE_OPTIONS_INVALID` when `lostMembers` are not the other members, or `dryRun` or
 * `newClusterId` is misspelled, with nothing changed;
 * `RAFT_NODE_STORAGE_LOCKED` while the node
 *   runs; and as {@link RaftNode.start}
 */
export async function forceNewCluster(
  options: ForceNewClusterOptions,
  dependencies?: ForceNewClusterDependencies,
): Promise<ForceNewClusterResult> {
  const environment = readDependencies(dependencies);
  refuseMisspelledSafeguards(options);
  const settings = readOptions(options, dependencies?.logger);
  const directory = directoryOf('forceNewCluster', settings, invalidOptions);
  const { disk } = environment;
  try {
    const path = `${directory}/identity`;
    const identity = await readIdentity(disk, path);
    if (identity === undefined) throw wiped(directory, 'has no identity file');
    // A call that a crash has interrupted may have renamed the cluster already.
    const isRenamed = identity.forcedMark !== undefined && identity.clusterId === settings.newClusterId;
    assertSameIdentity(path, identity, isRenamed ? identity.clusterId : options.clusterId, options.nodeId);
    const lock = await disk.lock(`${directory}/lock`);
    try {
      return await force(identity, directory, settings, environment);
    } finally {
      await lock.release();
    }
  } catch (thrown) {
    throw toStorageError(thrown, `force a new cluster in ${directory}`);
  }
}

/** Other unknown options only cause a warning. Ignoring one of these would split a cluster for good. */
function refuseMisspelledSafeguards(options: unknown): void {
  if (!isJsonObject(options)) return;
  const known = readOptions.describe().map(({ name }) => name);
  for (const key of Object.keys(options)) {
    if (known.includes(key) || options[key] === undefined) continue;
    const [meant] = Object.entries(safeguards).find(([, spellings]) => spellings.test(key)) ?? [];
    if (meant !== undefined) throw invalidOptions(`forceNewCluster has no option ${key}; did you mean ${meant}?`);
  }
}

async function force(
  identity: Identity,
  directory: string,
  { lostMembers, dryRun, newClusterId: clusterId = identity.clusterId }: Settings,
  { disk, clock, random, logger }: Environment,
): Promise<ForceNewClusterResult> {
  // A killed process may have renamed a snapshot into place without a sync, and the log is about to depend on it.
  await disk.syncDirectory(directory);
  const log = await openRecords(directory, { disk, clock, logger });
  try {
    await assertComplete(log, disk, `${directory}/log-end`);
    const snapshots = await FileSnapshotStore.open(disk, directory, clock);
    const { view } = await readView(log, identity, snapshots.current?.metadata);
    await snapshots.close();
    const { hardState } = view.initialState();
    const self = nodeId(identity.nodeId);
    const { raft, members, leaving } = replayMembership(view, self, random);
    const others = memberIds(members).filter((id) => id !== self);
    assertLost(others, leaving, lostMembers, self);
    const { lastIndex, lastTerm } = raft.status();
    if (dryRun) return { lastIndex, lastTerm };
    const ownTerm = term(hardState.term + 1);
    const entries = changesToOnly(self, members).map((change, at): Entry => {
      raft.applyConfChange(change);
      return { ...encodeConfChange(change), index: logIndex(lastIndex + 1 + at), term: ownTerm };
    });
    // Write the identity first, because it locks the lost members out. After a crash here, this can be run again.
    const forcedMark = minForcedMark + random.below(2 ** 31);
    const commit = logIndex(lastIndex + entries.length);
    await writeIdentity(disk, `${directory}/identity`, { ...identity, clusterId, forcedMark, forcedAt: commit });
    const knownPeers = await openKnownPeers(disk, `${directory}/peers`);
    for (const id of [...others, ...leaving]) await knownPeers.forget(id, commit);
    await appendRecord(log, { hardState: { term: ownTerm, vote: self, commit }, entries });
    logger.warn({ directory, lostMembers, lastIndex }, `node ${self} is the only member of its cluster now`);
    return { lastIndex, lastTerm };
  } finally {
    await log.close();
  }
}

/**
 * The membership that the log leads to when all of it is committed. `leaving` are the other nodes that entries after the
 * stored commit index remove: the node may still need their votes.
 */
export function replayMembership(
  view: MemoryStorage,
  self: NodeId,
  random: Random,
): { raft: Raft; members: ConfState; leaving: readonly NodeId[] } {
  const { index, ...snapshot } = view.snapshot().metadata;
  const options = { id: self, electionTimeoutTicks: 10, heartbeatTimeoutTicks: 1, applied: index };
  const raft = createRaft(options, { storage: view, random });
  let members = snapshot.confState;
  const lastIndex = view.lastIndex();
  const entries = lastIndex > index ? view.entries(logIndex(index + 1), logIndex(lastIndex + 1), noLimit) : [];
  const { commit } = view.initialState().hardState;
  const sinceCommit = new Set<NodeId>();
  for (const entry of entries) {
    const change = decodeConfChange(entry);
    if (change === undefined) continue;
    if (entry.index > commit) for (const id of memberIds(members)) sinceCommit.add(id);
    try {
      members = raft.applyConfChange(change);
    } catch (thrown) {
      // Every node skips an invalid change.
      if (!isRaftError(thrown, 'RAFT_CONF_CHANGE_INVALID')) throw thrown;
    }
  }
  return { raft, members, leaving: [...sinceCommit].filter((id) => id !== self && !namesMember(members, id)) };
}

function assertLost(
  others: readonly NodeId[],
  leaving: readonly NodeId[],
  lostMembers: readonly number[],
  self: NodeId,
): void {
  const known: readonly number[] = [...others, ...leaving].sort((one, other) => one - other);
  const namesAll = others.every((id) => lostMembers.includes(id));
  if (known.length > 0 && namesAll && lostMembers.every((id) => known.includes(id))) return;
  const found = known.length === 0 ? 'has no other members' : `has the other members ${known.join(', ')}`;
  const message = `lostMembers is [${lostMembers.join(', ')}]; the cluster of node ${self} ${found}, and each must be named`;
  throw new RaftNodeError('RAFT_NODE_OPTIONS_INVALID', message);
}

/** Returns a sequence of single changes, because a change without a joint configuration may affect only one voter. */
function changesToOnly(self: NodeId, members: ConfState): readonly (ConfChange | ConfChangeV2)[] {
  const change = (type: ConfChangeType, id: NodeId): ConfChange => ({ id: 0, type, nodeId: id, context: emptyBytes });
  const leaveJoint: ConfChangeV2 = { transition: 0, changes: [], context: emptyBytes };
  return [
    ...(members.votersOutgoing.length > 0 ? [leaveJoint] : []),
    change(ConfChangeType.addNode, self),
    ...memberIds(members)
      .filter((id) => id !== self)
      .map((id) => change(ConfChangeType.removeNode, id)),
  ];
}
