import { describeBackup } from '@streambus/broker-api';
import { type PartitionMetadata, partitionName } from '@streambus/client/admin';
import { nameSome } from '@streambus/runtime';
import { type BrokerBackup, describeBackupFailures } from '../../client/backup-status.ts';
import { UnknownRequestError } from '../../client/endpoint.ts';
import { ignoreRefusal } from '../../client/known-brokers.ts';
import type { CommandTransport } from '../../client/transport.ts';

/** Whether deleted topics were uploaded. `none`: there is no backup. `unsupported`: the broker can have none, as Apache Kafka. */
type DeletionBackup = 'saved' | 'unsaved' | 'unknown' | 'none' | 'unsupported';

/**
 * Says why a deletion might not be undone; undefined if the backup works. Every broker counts, because a restore also
 * needs the metadata and the group offsets.
 */
export function describeRisk(
  backups: readonly BrokerBackup[],
  partitions: readonly Pick<PartitionMetadata, 'topic' | 'partition' | 'leader'>[],
): string | undefined {
  if (backups.length > 0 && backups.every(({ state }) => state === 'none'))
    return 'The cluster has no backup, so this cannot be undone.';
  const failures = describeBackupFailures(backups);
  if (failures.length > 0) return `The newest records may be lost for good, because ${failures.join('; ')}.`;
  const leaderless = partitions.filter(({ leader }) => backups.every(({ broker }) => broker !== leader));
  const doubts = [
    ...backups.flatMap(({ broker, state, problem }) =>
      state === 'unknown' ? `broker ${broker} ${problem ?? 'does not report its backup to this user'}` : [],
    ),
    ...(leaderless.length > 0 ? [`there is no leader of ${nameSome(leaderless.map(partitionName))}`] : []),
  ];
  return doubts.length > 0 ? `It is unknown whether a backup has the records: ${doubts.join('; ')}.` : undefined;
}

/** @param reported - `backup` of the DeleteTopics response, which earlier versions leave empty */
export async function resolveBackup(transport: CommandTransport, reported: string): Promise<DeletionBackup> {
  if (reported === 'saved' || reported === 'unsaved' || reported === 'none') return reported;
  try {
    const { location } = await transport.call('any', describeBackup, {});
    return location === null ? 'none' : 'unknown';
  } catch (thrown) {
    // Every version that makes backups has this API.
    return thrown instanceof UnknownRequestError ? 'unsupported' : (ignoreRefusal(thrown) ?? 'unknown');
  }
}

/** The warning after a deletion, if it needs one. */
export function describeUnsaved(backup: DeletionBackup, deleted: readonly string[]): string | undefined {
  const records = `the newest records of ${nameSome(deleted)}`;
  if (backup === 'unknown') return `it is unknown whether a backup has ${records}: the broker does not report that`;
  if (backup !== 'unsaved') return undefined;
  return `the backup may lack ${records}, because their upload did not finish before the deletion; see "streambus backup status"`;
}
