/**
 * The random ids of the recoveries from a lost majority that a cluster has been through, oldest first. A recovery keeps
 * the cluster id, which clients, backups and remote storage depend on, and starts a new metadata quorum.
 */
export type Recoveries = readonly string[];

/** The id under which brokers connect and replicate metadata. Brokers from before a recovery have another one. */
export function quorumIdOf({
  clusterId,
  recoveries,
}: {
  readonly clusterId: string;
  readonly recoveries: Recoveries;
}): string {
  const latest = recoveries.at(-1);
  return latest === undefined ? clusterId : `recovery-${latest}`;
}

/** Each quorum has its own directory, so one write of the identity file switches to it, and the old log is kept. */
export function raftDirectoryOf(path: string, recoveries: Recoveries): string {
  const latest = recoveries.at(-1);
  return latest === undefined ? `${path}/raft` : `${path}/raft-${latest}`;
}

/** A topic as a recovery has left it. The arrays are indexed by partition. */
export interface RecoveredTopic {
  readonly name: string;
  readonly topicId: string;
  /** Null if the files could not be read. */
  readonly endOffsets: readonly (number | null)[];
  /** Records from before the recovery have lower leader epochs, and later ones do not. */
  readonly leaderEpochs: readonly number[];
}

/** The JSON file with all {@link RecoveredTopic}s. Only the survivors of the recovery have it. */
export function recoveredTopicsFileOf(path: string, recoveryId: string): string {
  return `${path}/recovered-${recoveryId}.json`;
}

/** Exists once a start has read that file, and has an empty file for each group log that needs no more corrections. */
export function rewoundDirectoryOf(path: string, recoveryId: string): string {
  return `${raftDirectoryOf(path, [recoveryId])}/rewound`;
}

/** Whether a value is the id of a recovery. It becomes part of a path. */
export function isRecoveryId(value: unknown): value is string {
  return typeof value === 'string' && /^[0-9a-f]{16}$/.test(value);
}

/** Whether the quorum of `later` has replaced that of `earlier`. Two recoveries of one quorum do not replace each other. */
export function supersedes(later: Recoveries, earlier: Recoveries): boolean {
  return later.length > earlier.length && earlier.every((id, at) => later[at] === id);
}
