import type { LogDamage } from '@streambus/log';
import { type MissingRecords, PartitionError, type ReplicaMemory } from '@streambus/replication';

/** A replica of this broker that lacks acknowledged records. */
export interface LostReplica {
  /** Name of the topic. */
  readonly name: string;
  readonly topicId: string;
  readonly partition: number;
  readonly lacks: MissingRecords;
}

/**
 * The state of a replica that lacks acknowledged records, or has outdated ones.
 *
 * The replica has no role until the controller knows about it. Then it is copied from the leader again, or becomes leader in an unclean election with
 * the records that it has.
 */
export interface Loss {
  readonly lacks: MissingRecords;
  readonly error: Error;
  /** Whether the replica has left the in-sync replicas. */
  isReported: boolean;
  /** Set if the replica lost nothing, but predates deletions on the other replicas. It is copied from the start. */
  readonly isOutdated?: true;
  /** Damage in files that must be moved aside before the replica is opened again. */
  damage: LogDamage | undefined;
}

/** Creates the error of a replica with missing files. */
export function lossError(
  name: string,
  directory: string,
  { highWatermark = 0 }: ReplicaMemory,
  endOffset: number,
): PartitionError {
  const found = endOffset === 0 ? 'there are none' : `they end at offset ${endOffset}`;
  const had = highWatermark === 0 ? 'had records' : `had records up to offset ${highWatermark}`;
  return new PartitionError('PARTITION_DAMAGED', `${name} ${had}, but in ${directory} ${found}: files are missing`);
}

/** Creates the error of a replica whose files are outdated: other replicas may have removed tombstones of their records. */
export function outdatedError(name: string): PartitionError {
  const message = `the files of ${name} are from before it was moved away, or were restored: their records may have been deleted since`;
  return new PartitionError('PARTITION_DAMAGED', message);
}
