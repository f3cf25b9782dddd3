import { compareBackup, type SavedMetadata } from './compare-backup.ts';
/**
 * Makes the brokers of one stopped machine a cluster again, after a majority of the voters is lost for good.
 *
 * @packageDocumentation
 */

import { BrokerError } from '@streambus/broker-api';
import { encodeMetadataStatePieces } from '@streambus/codec';
import { idForOutside, type MetadataState } from '@streambus/metadata';
import { foundCluster } from '@streambus/raft-node';
import {
  type Clock,
  type Disk,
  type DiskLock,
  mapLimited,
  partitionKey,
  type Random,
  readFileIfPresent,
  replaceFile,
} from '@streambus/runtime';
import { type DirectoryIdentity, readIdentity, writeIdentity } from '../data-directory/data-directory.ts';
import { quorumIdOf, raftDirectoryOf, recoveredTopicsFileOf } from '../data-directory/recoveries.ts';
import { UnsyncedRecords } from '../data-directory/unsynced-records.ts';
import { readMetadata, type StoredMetadata } from './read-metadata.ts';
import { type FilesProblem, recoveredMetadata, recoveredTopics, type Survivor } from './recovered-metadata.ts';
import { createRecoveryReport, type RecoveryReport } from './recovery-report.ts';

export { countStoredAcls } from './read-metadata.ts';

export type { PartitionCondition } from './recovered-metadata.ts';
export type { RecoveryReport, TopicReport } from './recovery-report.ts';

export interface RecoveryOptions {
  readonly dataDir: string;
  /** The data directories of the machine's further processes. */
  readonly furtherDirs: readonly string[];
  /** False: only reports. */
  readonly acceptsLoss: boolean;
}

export interface RecoveryDependencies {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly random: Random;
  /** Returns a function that checks the files of a replica in this data directory, and changes nothing. */
  inspectReplicas(
    directory: { readonly path: string; readonly knowsReplicas: boolean; readonly mayLackTail: boolean },
    ports: Ports,
  ): Promise<(replica: Replica) => Promise<ReplicaFiles>>;
  /** @param location - `backup.location` at the broker's last start, if it was recorded */
  readBackup(clusterId: string, own: MetadataState, location: string | undefined): Promise<SavedMetadata | undefined>;
}

type Ports = Pick<RecoveryDependencies, 'clock' | 'disk' | 'random'>;

interface Replica {
  readonly name: string;
  readonly topicId: string;
  readonly partition: number;
}

interface ReplicaFiles {
  readonly problem: FilesProblem | undefined;
  readonly endOffset: number | null;
}

export interface RecoveryResult {
  /** `recovered-before`: no broker has joined since an earlier recovery, whose report this is. */
  readonly outcome: 'unchanged' | 'recovered' | 'recovered-before' | 'not-needed';
  readonly report: RecoveryReport;
}

interface LocalBroker extends Survivor {
  readonly path: string;
  readonly identity: DirectoryIdentity;
}

type LocalBrokers = readonly [LocalBroker, ...LocalBroker[]];

const reportFile = 'recovery.json';
const maxConcurrentInspections = 16;

/**
 * Founds a new metadata quorum beside the old one. It changes no partition and deletes nothing. The last write, of the
 * first broker's identity, makes it take effect, so an interrupted call can be repeated.
 *
 * @throws DiskError `DISK_LOCKED` while a broker runs; BrokerError, RaftNodeError if the directory has no usable metadata
 */
export async function recoverCluster(
  { dataDir, furtherDirs, acceptsLoss }: RecoveryOptions,
  dependencies: RecoveryDependencies,
): Promise<RecoveryResult> {
  const { disk } = dependencies;
  const locks: DiskLock[] = [];
  const open = async (path: string): Promise<LocalBroker | undefined> => {
    // Locking would create a file in a directory that is not a broker's.
    if ((await readIdentity(disk, path)) === undefined) return undefined;
    locks.push(await disk.lock(`${path}/lock`));
    // A killed process may have renamed the identity file into place without a sync.
    await disk.syncDirectory(path);
    return readLocalBroker(disk, path);
  };
  try {
    const first = await open(dataDir);
    if (first === undefined) throw unusable(`${dataDir} is not the data directory of a broker: it has no broker.json`);
    const further: LocalBroker[] = [];
    for (const path of furtherDirs) {
      const broker = await open(path);
      if (broker?.identity.clusterId === first.identity.clusterId) further.push(broker);
    }
    return await recoverLocked([first, ...further], acceptsLoss, dependencies);
  } finally {
    for (const lock of locks) await lock.release();
  }
}

async function readLocalBroker(disk: Disk, path: string): Promise<LocalBroker | undefined> {
  const identity = await readIdentity(disk, path);
  if (identity === undefined) return undefined;
  const { mayBeLost: mayLackTail } = await UnsyncedRecords.open(disk, `${path}/unsynced`);
  return { path, identity, brokerId: identity.nodeId, incarnation: identity.incarnations?.at(-1), mayLackTail };
}

async function recoverLocked(
  brokers: LocalBrokers,
  acceptsLoss: boolean,
  dependencies: RecoveryDependencies,
): Promise<RecoveryResult> {
  const [first, ...further] = brokers;
  const { clusterId, recoveries, lastStart } = first.identity;
  const metadata = await readNewestMetadata(brokers, dependencies);
  if (metadata?.latest.brokers.has(first.brokerId) !== true) {
    const why = 'it was removed, or has never received the metadata; recover from another broker, or restore a backup';
    throw unusable(`broker ${idForOutside(first.brokerId)} is not registered in the metadata in ${first.path}: ${why}`);
  }
  const survivors: [LocalBroker, ...LocalBroker[]] = [await inspect(first, metadata, dependencies)];
  for (const broker of further) {
    if (metadata.latest.brokers.has(broker.brokerId)) survivors.push(await inspect(broker, metadata, dependencies));
  }
  const report = createRecoveryReport(clusterId, metadata, survivors);
  if (report.lostBrokers.length === 0 && !hasOtherMembers(metadata, survivors)) {
    const saved = await readFileIfPresent(
      dependencies.disk,
      `${raftDirectoryOf(first.path, recoveries)}/${reportFile}`,
    );
    if (saved === undefined) return { outcome: 'not-needed', report };
    return { outcome: 'recovered-before', report: JSON.parse(new TextDecoder().decode(saved)) };
  }
  const backup = await dependencies.readBackup(clusterId, metadata.latest, lastStart?.settings['backup.location']);
  const known = { ...metadata, ...(backup && compareBackup(metadata, backup)) };
  const compared = createRecoveryReport(clusterId, known, survivors);
  if (!acceptsLoss) return { outcome: 'unchanged', report: compared };
  await foundQuorum(survivors, known, compared, dependencies);
  return { outcome: 'recovered', report: compared };
}

/** The event that has destroyed the other brokers may have damaged this one too. */
async function inspect(
  broker: LocalBroker,
  { committed, latest }: StoredMetadata,
  { inspectReplicas, ...ports }: RecoveryDependencies,
): Promise<LocalBroker> {
  const { path, brokerId, identity, mayLackTail } = broker;
  const check = await inspectReplicas({ path, knowsReplicas: identity.knowsReplicas, mayLackTail }, ports);
  const own = new Map<string, Replica>();
  for (const { name, topicId, partitions } of [...committed.topics.values(), ...latest.topics.values()]) {
    for (const [partition, { replicas }] of partitions.entries()) {
      if (replicas.includes(brokerId)) own.set(partitionKey(topicId, partition), { name, topicId, partition });
    }
  }
  const filesProblems = new Map<string, FilesProblem>();
  const endOffsets = new Map<string, number | null>();
  await mapLimited(ports.clock, [...own], maxConcurrentInspections, async ([key, replica]) => {
    const { problem, endOffset } = await check(replica);
    endOffsets.set(key, endOffset);
    if (problem !== undefined) filesProblems.set(key, problem);
  });
  return { ...broker, filesProblems, endOffsets };
}

/** An initial voter may be lost before it has registered. */
function hasOtherMembers({ memberIds }: StoredMetadata, survivors: LocalBrokers): boolean {
  return memberIds.some((id) => !survivors.some(({ brokerId }) => brokerId === id));
}

/** With older metadata than its own, a broker would delete the partitions that it has received since. */
async function readNewestMetadata(
  brokers: LocalBrokers,
  dependencies: RecoveryDependencies,
): Promise<StoredMetadata | undefined> {
  const found: StoredMetadata[] = [];
  for (const { path } of brokers) {
    const directory = raftDirectoryOf(path, brokers[0].identity.recoveries);
    if ((await dependencies.disk.stat(directory)) !== undefined)
      found.push(await readMetadata(directory, dependencies));
  }
  return found.sort((one, other) => other.lastTerm - one.lastTerm || other.lastIndex - one.lastIndex)[0];
}

async function foundQuorum(
  survivors: LocalBrokers,
  metadata: StoredMetadata,
  report: RecoveryReport,
  { disk, clock, random }: Ports,
): Promise<void> {
  const [first, ...further] = survivors;
  const { clusterId, nodeId } = first.identity;
  const recoveryId = Buffer.from(random.bytes(8)).toString('hex');
  const recoveries = [...first.identity.recoveries, recoveryId];
  const directory = raftDirectoryOf(first.path, recoveries);
  const recovered = recoveredMetadata(metadata, survivors);
  const state = encodeMetadataStatePieces(recovered);
  await foundCluster(
    { clusterId: quorumIdOf({ clusterId, recoveries }), nodeId, directory, state },
    { disk, clock, random },
  );
  await replaceFile(disk, `${directory}/${reportFile}`, new TextEncoder().encode(`${JSON.stringify(report)}\n`));
  // Coordinators move their groups back to these ends. By the time that they load, producers may have written more.
  const topics = new TextEncoder().encode(`${JSON.stringify(recoveredTopics(recovered, survivors))}\n`);
  for (const { path } of survivors) await replaceFile(disk, recoveredTopicsFileOf(path, recoveryId), topics);
  const peers = first.identity.peers.filter(({ id }) => survivors.some(({ brokerId }) => brokerId === id));
  // These join the new quorum. Their incarnations prove that they still have their records.
  for (const { path, identity } of further) {
    await writeIdentity(disk, path, { ...identity, recoveries, peers, formed: false, joined: true });
  }
  await writeIdentity(disk, first.path, { ...first.identity, recoveries, peers, formed: true });
}

function unusable(message: string): BrokerError {
  return new BrokerError('BROKER_METADATA_LOST', message);
}
