const kibibyte = 1024;
const mebibyte = 1024 * kibibyte;

/** What the floor and the reserve are scaled to. */
export interface DiskUse {
  readonly totalBytes: number;
  /** Size of this broker's replicas. */
  readonly dataBytes: number;
  readonly replicaCount: number;
}

/**
 * The default floor of free space. It grows with the broker's data, so that a broker with little data keeps working on
 * a large disk that other programs have almost filled. It stays below the 10 % at which the warnings begin.
 */
export function automaticFloorBytes({ totalBytes, dataBytes }: DiskUse): number {
  return Math.floor(Math.min(Math.max(dataBytes / 8, mebibyte), totalBytes / 20, 1024 * mebibyte));
}

/** The size of the reserve. A replica needs a few blocks to replace its checkpoint and its state files. */
export function wantedReserveBytes({ totalBytes, dataBytes, replicaCount }: DiskUse): number {
  const neededBytes = Math.max(dataBytes / 16 + replicaCount * 8 * kibibyte, 512 * kibibyte);
  return Math.floor(Math.min(neededBytes, totalBytes / 25, 64 * mebibyte));
}

/** A further part of the reserve, for records that only the journal has. A busy replica holds back up to 64 KiB. */
export function wantedDelayBytes({ totalBytes, dataBytes, replicaCount }: DiskUse): number {
  return Math.floor(Math.min(replicaCount * 64 * kibibyte, dataBytes / 4, totalBytes / 100, 8 * mebibyte));
}
