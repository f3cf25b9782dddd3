import { encodeChecksummedFrame, type Log, type LogObserver } from '@streambus/log';
import { emptyHardState, type MemberAddresses, term } from '@streambus/raft';
import {
  type Clock,
  type Disk,
  type DiskLock,
  type Logger,
  makeDurableDirectory,
  type Random,
  randomUuid,
} from '@streambus/runtime';
import { AcknowledgedEnd } from './acknowledged-end.ts';
import { isLineLost } from './checksummed-line.ts';
import { DurableStorage } from './durable-storage.ts';
import { FileSnapshotStore } from './file-snapshot-store.ts';
import {
  type Admission,
  assertSameIdentity,
  clusterVoters,
  type Identity,
  readIdentity,
  writeIdentity,
} from './identity.ts';
import { openKnownPeers } from './known-peers.ts';
import { encodeLogRecord } from './log-record.ts';
import { OwnDirectory } from './own-directory.ts';
import type { OpenedStorage, StorageObserver } from './replica-storage.ts';
import { toStorageError } from './storage-errors.ts';
import { assertComplete, openRecords, readView, wiped } from './stored-log.ts';
import { syncAncestors } from './sync-ancestors.ts';

export interface DurableStorageOptions {
  readonly directory: string;
  readonly whenEmpty: 'bootstrap' | 'join' | 'refuse';
  /** Decides instead of `whenEmpty`. Nothing that identifies the node is written before it resolves. */
  readonly enroll?: (() => Promise<Admission | 'bootstrap'>) | undefined;
  readonly clusterId: string;
  readonly nodeId: number;
  /** The first voters, if a new cluster starts here. */
  readonly members: readonly number[];
  readonly addresses?: MemberAddresses | undefined;
}

export interface DurableStorageDependencies {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly observer: StorageObserver;
}

/**
 * Opens the directory and reads its content:
 *
 *     identity   the cluster and the node that it belongs to
 *     peers      the storage ids of the known peers
 *     snapshot   the state machine and the sessions, up to an index
 *     log/       entries and hard states after the snapshot
 *     log-end    the length of the log at the latest acknowledgement
 *
 * @throws RaftNodeError see {@link RaftNode.start}
 */
export async function openDurableStorage(
  options: DurableStorageOptions,
  dependencies: DurableStorageDependencies,
): Promise<OpenedStorage> {
  try {
    return await open(options, dependencies);
  } catch (thrown) {
    throw toStorageError(thrown, `open ${options.directory}`);
  }
}

async function open(options: DurableStorageOptions, dependencies: DurableStorageDependencies): Promise<OpenedStorage> {
  const { disk } = dependencies;
  await makeDurableDirectory(disk, options.directory);
  const lock = await disk.lock(`${options.directory}/lock`);
  try {
    return await openLocked(options, dependencies, lock);
  } catch (thrown) {
    await lock.release();
    throw thrown;
  }
}

async function openLocked(
  options: DurableStorageOptions,
  given: DurableStorageDependencies,
  lock: DiskLock,
): Promise<OpenedStorage> {
  const { directory } = options;
  const ownDirectory = new OwnDirectory(given.disk, directory);
  const dependencies = { ...given, disk: ownDirectory.disk };
  const { disk, clock, logger } = dependencies;
  const watch = new Stopwatch(clock);
  const identityPath = `${directory}/identity`;
  const endPath = `${directory}/log-end`;
  // A killed process may have renamed a snapshot into place without a sync, and the log is about to depend on it.
  await disk.syncDirectory(directory);
  const found = await readIdentity(disk, identityPath);
  if (found !== undefined) assertSameIdentity(identityPath, found, options.clusterId, options.nodeId);
  else if (options.whenEmpty === 'refuse') throw wiped(directory, 'has no identity file');
  let storage: DurableStorage | undefined;
  const observer: LogObserver = {
    onAdvanced: () => storage?.onAdvanced(),
    onRejected: (_log, error) => storage?.onRejected(error),
  };
  const log = await openRecords(directory, { disk, clock, logger, observer });
  const verifyLogMs = watch.lap();
  try {
    if (found !== undefined && log.endOffset === 0) throw wiped(directory, 'has an identity file and no log');
    const identity = found ?? (await becomeNew(options, dependencies, log));
    await assertComplete(log, disk, endPath);
    const snapshots = await FileSnapshotStore.open(disk, directory, clock);
    const checkSnapshotMs = watch.lap();
    const { view, extent, entryCount } = await readView(log, identity, snapshots.current?.metadata);
    const knownPeers = await openKnownPeers(disk, `${directory}/peers`);
    const acknowledgedEnd = await AcknowledgedEnd.open(endPath, log.endOffset, dependencies);
    ownDirectory.claim({ storageId: identity.storageId, acknowledgedEnd });
    const repairSmallFiles = async (onRewritten: (file: string) => void): Promise<void> => {
      await knownPeers.repair(onRewritten);
      if (!(await isLineLost(disk, identityPath))) return;
      await writeIdentity(disk, identityPath, identity);
      onRewritten(identityPath);
    };
    storage = new DurableStorage({
      ...dependencies,
      log,
      view,
      extent,
      acknowledgedEnd,
      snapshots,
      lock,
      ownDirectory,
      repairSmallFiles,
    });
    const { logBytes } = storage;
    const fields = { directory, entries: entryCount, logBytes, verifyLogMs, checkSnapshotMs, replayMs: watch.lap() };
    logger.info(fields, 'opened the storage of the Raft node');
    return {
      storage,
      storageId: identity.storageId,
      firstVoters: clusterVoters(identity),
      forcedAt: identity.forcedAt,
      enrolledAt: identity.enrolledAt,
      knownPeers,
      isNew: found === undefined,
    };
  } catch (thrown) {
    await log.close();
    throw thrown;
  }
}

/** Measures the duration of consecutive steps. */
class Stopwatch {
  readonly #clock: Clock;
  #sinceMs: number;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#sinceMs = clock.monotonicMs();
  }

  /** Whole milliseconds since the last call. */
  lap(): number {
    const sinceMs = this.#sinceMs;
    this.#sinceMs = this.#clock.monotonicMs();
    return Math.round(this.#sinceMs - sinceMs);
  }
}

/**
 * Initializes an empty directory for a new member. The first log record, which has no entries, is durable before
 * the identity is. So if there is an identity and no record, the log was deleted.
 */
async function becomeNew(
  { directory, whenEmpty, enroll, clusterId, nodeId: self, members, addresses }: DurableStorageOptions,
  { disk, random, logger }: DurableStorageDependencies,
  log: Log,
): Promise<Identity> {
  const leftovers = await Promise.all(['snapshot', 'log-end'].map((name) => disk.stat(`${directory}/${name}`)));
  const used = log.endOffset > 1 || leftovers.some((found) => found !== undefined);
  if (used) throw wiped(directory, 'has a log and no identity file');
  const start = enroll === undefined ? whenEmpty : await enroll();
  const admission = typeof start === 'object' ? start : undefined;
  // A run that ended before it wrote the identity has left a record, whose term may precede this admission.
  if (admission !== undefined && log.endOffset > 0) await log.truncateSuffix(0);
  if (log.endOffset === 0) {
    // A leader of an earlier term may still count this id as a voter, and must get no acknowledgement.
    const hardState = { ...emptyHardState, term: term(admission?.term ?? 0) };
    const payload = [encodeLogRecord({ hardState, entries: [] })];
    log.append(encodeChecksummedFrame({ firstOffset: 0, payload }));
    await log.whenDurable(1);
  }
  const identity = {
    clusterId,
    nodeId: self,
    firstVoters: start === 'bootstrap' ? members : [],
    ...(start === 'bootstrap' && addresses !== undefined && { firstAddresses: addresses }),
    ...(admission && { enrolledAt: admission.index }),
    storageId: randomUuid(random),
  };
  await syncAncestors(disk, directory, logger);
  await writeIdentity(disk, `${directory}/identity`, identity);
  return identity;
}
