import type { BackupContents } from './backup-contents.ts';
import { isoTime } from './describe-losses.ts';
import type { ObjectReader } from './object-reader.ts';
import { staleAfterMs } from './saved-partitions.ts';

/**
 * Reports metadata changes that brokers have known for long, and that the controller has not uploaded. If the controller
 * leads no partition, nothing else shows its failure, and a restore would bring back deleted users and ACLs.
 */
export async function describeOutdatedMetadata(
  reader: ObjectReader,
  contents: BackupContents,
): Promise<readonly string[]> {
  const { brokers, metadata, metadataObjects, recent, savedMs } = contents;
  const uploadedMs = metadataObjects[0]?.timeMs ?? 0;
  const overdueMs = savedMs - staleAfterMs(contents);
  for (const { brokerId, metadataVersion = Number.POSITIVE_INFINITY } of brokers) {
    if (metadataVersion <= metadata.version) continue;
    const object = recent.findLast(({ key, timeMs }) => timeMs <= overdueMs && key.split('/').at(-2) === `${brokerId}`);
    if (object === undefined || object.timeMs <= uploadedMs) continue;
    if (((await reader.recent(object.key))?.index.metadataVersion ?? -1) <= metadata.version) continue;
    return [
      `the controller has not uploaded the metadata since ${isoTime(uploadedMs)}: later changes of topics, settings, users and ACLs are missing`,
    ];
  }
  return [];
}
