import { manualPage } from '@streambus/runtime';
import type { DiskReport } from './apis/describe-disks.ts';

const namedTopics = 3;

/** As the alert StreamBusDiskFullSoon. */
const soonMs = 4 * 3_600_000;

/** `1.5 GB`, as the makers of disks count. */
export function formatBytes(bytes: number): string {
  const units = ['B', 'kB', 'MB', 'GB', 'TB'];
  const power = Math.min(Math.floor(Math.log10(Math.max(bytes, 1)) / 3), units.length - 1);
  return `${Number((bytes / 1000 ** power).toPrecision(3))} ${units[power]}`;
}

/** Whether producers get errors because of a disk. */
export function refusesRecords({ isFull, isRejecting }: DiskReport): boolean {
  return isFull || isRejecting;
}

/** Whether an operator should be told about a disk. */
export function needsAttention(disk: DiskReport): boolean {
  const { isLow, fullInMs } = disk;
  return refusesRecords(disk) || isLow || (fullInMs >= 0 && fullInMs < soonMs);
}

/** Names a disk, its free space, when it will be full, and what takes the space. */
export function describeDisk(disk: DiskReport): string {
  const { brokerId, path, freeBytes, totalBytes, floorBytes, freeInodes, totalInodes, fullInMs, topics } = disk;
  const hasFewInodes = totalInodes > 0 && freeInodes / totalInodes < freeBytes / totalBytes;
  const inodes = hasFewInodes ? `; ${freeInodes} of ${totalInodes} inodes are free, and each file needs one` : '';
  const isUnexplained = disk.isRejecting && (totalInodes === 0 || freeInodes > 0);
  const quota = isUnexplained ? '; writes fail for lack of space, perhaps because of a disk quota' : '';
  const forecast = fullInMs < 0 ? 'is almost full' : `will be full in about ${formatTime(fullInMs)}`;
  const floor = floorBytes > 0 ? `, and the floor is ${formatBytes(floorBytes)} (disk.free.min.bytes)` : '';
  const largest = topics.slice(0, namedTopics).map(({ name, sizeBytes }) => `${name} (${formatBytes(sizeBytes)})`);
  const which = `${brokerId} (${path})`;
  const state = refusesRecords(disk)
    ? `the disk of broker ${which} is full`
    : `the disk of broker ${which} ${forecast}`;
  return (
    `${state}: ${formatBytes(freeBytes)} of ${formatBytes(totalBytes)} are free${floor}${inodes}${quota}` +
    (largest.length > 0 ? `; its largest topics are ${largest.join(', ')}` : '') +
    describeSetAside(disk)
  );
}

function describeSetAside({ path, orphanBytes, damagedBytes }: DiskReport): string {
  const places = [
    ...(orphanBytes > 0 ? [`${formatBytes(orphanBytes)} of deleted or unknown topics in ${path}/orphans`] : []),
    ...(damagedBytes > 0
      ? [`${formatBytes(damagedBytes)} in .lost and .damaged directories below ${path}/topics`]
      : []),
  ];
  return places.length === 0 ? '' : `; no retention frees ${places.join(' and ')}, so remove what you do not need`;
}

/** The reason for refusing records, with the remedy. */
export function describeFullDisk(disk: DiskReport): string {
  return `${describeDisk(disk)}. Records are refused until there is space: shorten the retention, delete records or enlarge the disk; see ${manualPage('guides/disk-full')}`;
}

function formatTime(ms: number): string {
  const minutes = Math.ceil(ms / 60_000) || 1;
  if (minutes < 120) return `${minutes} min`;
  return minutes < 48 * 60 ? `${Math.round(minutes / 60)} hours` : `${Math.round(minutes / (24 * 60))} days`;
}
