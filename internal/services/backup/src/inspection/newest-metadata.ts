import type { MetadataState } from '@streambus/metadata';
import type { ObjectStore } from '@streambus/object-store';
import { BackupError } from '../format/backup-error.ts';
import { isSameCluster } from '../location/same-cluster.ts';
import { type FoundMetadata, findMetadata } from '../restoring/find-metadata.ts';

/**
 * Reads the newest intact metadata of the cluster to which `own` belongs.
 *
 * @throws BackupError, ObjectStoreError
 */
export async function readNewestMetadata(
  store: ObjectStore,
  clusterId: string,
  own: MetadataState,
): Promise<Pick<FoundMetadata, 'problems' | 'state' | 'timeMs'>> {
  const found = await findMetadata(store, clusterId, Number.MAX_SAFE_INTEGER);
  if (isSameCluster(clusterId, own, found.state)) return found;
  throw new BackupError(
    'BACKUP_NOT_FOUND',
    `${store.location} has the backup of another cluster with the id ${clusterId}`,
  );
}
