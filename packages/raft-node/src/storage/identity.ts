import type { MemberAddresses } from '@streambus/raft';
import { type Disk, readWholeFile, replaceFile } from '@streambus/runtime';
import { RaftNodeError } from '../errors/errors.ts';
import { checksum } from './checksummed-line.ts';

/** A leader of this term has added a node as a learner, with the entry at this index. */
export interface Admission {
  readonly index: number;
  readonly term: number;
}

/** The owner of a directory. */
export interface Identity {
  readonly clusterId: string;
  readonly nodeId: number;
  /** The cluster's initial voters if this node is one of them; empty on a node that joined later. */
  readonly firstVoters: readonly number[];
  /** Addresses of the first voters; absent without addresses. */
  readonly firstAddresses?: MemberAddresses | undefined;
  /**
   * Set by {@link forceNewCluster}. It distinguishes the new cluster from the old one, whose other members may come
   * back. `foundStore` derives it from the state, so that founders with different states refuse each other.
   */
  readonly forcedMark?: number | undefined;
  /** The last entry that {@link forceNewCluster} has appended. Members removed up to it are not dialed. */
  readonly forcedAt?: number | undefined;
  /** The index of the {@link Admission} for which this directory was created. */
  readonly enrolledAt?: number | undefined;
  /** A random id for each new directory. It shows whether a directory was deleted and created again. */
  readonly storageId: string;
}

/*
 * A text file with two lines: the identity as JSON, and the CRC32C of that line in hexadecimal.
 */
const formatVersion = 1;

/** Writes the file durably. */
export async function writeIdentity(disk: Disk, path: string, identity: Identity): Promise<void> {
  const line = JSON.stringify({ format: formatVersion, ...identity });
  await replaceFile(disk, path, new TextEncoder().encode(`${line}\n${checksum(line)}\n`));
}

/**
 * Reads the file; undefined when it is missing.
 *
 * @throws RaftNodeError `RAFT_NODE_STORAGE_DAMAGED`; `RAFT_NODE_IDENTITY_MISMATCH` for a format that this version
 * cannot read
 */
export async function readIdentity(disk: Disk, path: string): Promise<Identity | undefined> {
  if ((await disk.stat(path)) === undefined) return undefined;
  const [line = '', sum] = new TextDecoder().decode(await readWholeFile(disk, path)).split('\n');
  if (checksum(line) !== sum) {
    throw new RaftNodeError(
      'RAFT_NODE_STORAGE_DAMAGED',
      `${path}: its checksum does not match its content, from byte 0`,
      {
        file: path,
        position: 0,
      },
    );
  }
  const { format, clusterId, nodeId, firstVoters, firstAddresses, forcedMark, forcedAt, enrolledAt, storageId } =
    JSON.parse(line) as Identity & {
      readonly format: number;
    };
  if (format !== formatVersion) {
    const why = `has format ${format}; this version reads ${formatVersion}`;
    throw new RaftNodeError('RAFT_NODE_IDENTITY_MISMATCH', `${path} ${why}`, { file: path });
  }
  return {
    clusterId,
    nodeId,
    firstVoters,
    ...(firstAddresses && { firstAddresses }),
    ...(forcedMark && { forcedMark }),
    ...(forcedAt && { forcedAt }),
    // A forced cluster may not have that entry.
    ...(enrolledAt && !forcedMark && { enrolledAt }),
    storageId,
  };
}

/**
 * The list by which nodes recognize their cluster: its first voters. After {@link forceNewCluster} it has an
 * additional number that is not a node id, so that earlier versions distinguish the clusters too.
 */
export function clusterVoters({ firstVoters, forcedMark }: Identity): readonly number[] {
  return forcedMark === undefined ? firstVoters : [...firstVoters, forcedMark];
}

/** Marks of forced clusters are from this number to 2^31 above it. */
export const minForcedMark: number = 2 ** 40;

/** Marks of restored clusters are this number plus the checksum of their first snapshot. */
export const minRestoredMark: number = 2 ** 41;

/** Formats the result of {@link clusterVoters} for a message. */
export function showClusterVoters(ids: readonly number[]): string {
  const last = ids.at(-1) ?? 0;
  if (last >= minRestoredMark && last < minRestoredMark + 2 ** 32)
    return `${ids.slice(0, -1).join(', ')} (from foundStore, whose state and peers had the checksum ${last - minRestoredMark})`;
  const isForced = last >= minForcedMark && last < minForcedMark + 2 ** 31;
  return isForced ? `${ids.slice(0, -1).join(', ')} (since replaced by forceNewCluster)` : ids.join(', ');
}

/** @throws RaftNodeError `RAFT_NODE_IDENTITY_MISMATCH` unless the directory is this node's */
export function assertSameIdentity(path: string, found: Identity, clusterId: string, nodeId: number): void {
  const wrong: string[] = [];
  if (found.clusterId !== clusterId) wrong.push(`cluster "${found.clusterId}", not "${clusterId}"`);
  if (found.nodeId !== nodeId) wrong.push(`node ${found.nodeId}, not ${nodeId}`);
  if (wrong.length === 0) return;
  throw new RaftNodeError('RAFT_NODE_IDENTITY_MISMATCH', `${path} belongs to ${wrong.join(' and ')}`, { file: path });
}
