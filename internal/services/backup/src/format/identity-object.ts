import { crc32 } from 'node:zlib';
import { isStoreError, type ObjectStore } from '@streambus/object-store';
import { BackupError } from './backup-error.ts';
import { identityKey } from './keys.ts';

/** Marks a location as the one that holds a cluster's backup. The cluster's metadata records the same id. */
export interface LocationIdentity {
  readonly id: string;
  /** Set when the backup has moved to that location. Brokers then only read here. */
  readonly movedTo?: string;
}

/** A line of JSON and a line with its CRC-32 in hexadecimal. */
export function encodeIdentity(identity: LocationIdentity): Uint8Array {
  const text = JSON.stringify(identity);
  return Buffer.from(`${text}\n${crc32(text).toString(16)}\n`);
}

/** @returns undefined if the location has none @throws BackupError `BACKUP_DAMAGED`; ObjectStoreError */
export async function readIdentity(
  store: Pick<ObjectStore, 'get' | 'location'>,
  clusterId: string,
): Promise<LocationIdentity | undefined> {
  const key = identityKey(clusterId);
  const found = await store.get(key).catch((thrown: unknown) => {
    if (!isStoreError(thrown, 'STORE_NOT_FOUND')) throw thrown;
  });
  if (found === undefined) return undefined;
  const [text = '', checksum] = Buffer.from(found.bytes).toString().split('\n');
  if (checksum === crc32(text).toString(16)) return JSON.parse(text) as LocationIdentity;
  const advice = 'delete it and run "streambus backup reset"';
  throw new BackupError('BACKUP_DAMAGED', `the object ${key} in ${store.location} is damaged; ${advice}`);
}
