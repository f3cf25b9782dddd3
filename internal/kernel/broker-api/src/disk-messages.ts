import { manualPage } from '@streambus/runtime';
import type { DiskReport } from './apis/describe-disks.ts';

const namedTopics = 3;

/** As the alert StreamBusDiskFullSoon. */
const soonMs = 4 * 3_600_000;

/** Records are accepted again at this multiple of the floor, so that the state does not flap. */
export const resumeFactor = 1.25;

/**
 * The most that a broker copies of a segment to free the rest of it. A full disk leaves half of its free space for the
 * metadata and the offsets; on any other, the copy must not cause records to be refused.
 */
export function copyLimitBytes(disk: Pick<DiskReport, 'floorBytes' | 'freeBytes' | 'isFull'>): number {
  return Math.min(disk.freeBytes / 2, disk.isFull ? disk.freeBytes : disk.freeBytes - disk.floorBytes);
}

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
  const resumeBytes = resumeFactor * floorBytes;
  const resume =
    disk.isFull && freeBytes < resumeBytes ? `; it takes records again with ${formatBytes(resumeBytes)} free` : '';
  const largest = topics.slice(0, namedTopics).map(({ name, sizeBytes }) => `${name} (${formatBytes(sizeBytes)})`);
  const which = `${brokerId} (${path})`;
  const state = refusesRecords(disk)
    ? `the disk of broker ${which} is full`
    : `the disk of broker ${which} ${forecast}`;
  return (
    `${state}: ${formatBytes(freeBytes)} of ${formatBytes(totalBytes)} are free${floor}${resume}${inodes}${quota}` +
    (largest.length > 0 ? `; its largest topics are ${largest.join(', ')}` : '') +
    describeOtherUse(disk) +
    describeSetAside(disk)
  );
}

/** Keeps an operator from deleting records when another program has filled the disk. A report may lack topics. */
function describeOtherUse({ totalBytes, freeBytes, orphanBytes, damagedBytes, topics }: DiskReport): string {
  const knownBytes = topics.reduce((sum, { sizeBytes }) => sum + sizeBytes, orphanBytes + damagedBytes);
  const otherBytes = totalBytes - freeBytes - knownBytes;
  if (topics.length === 0 || otherBytes <= knownBytes) return '';
  return `; most of the space (${formatBytes(otherBytes)}) is taken by other files or topics`;
}

function describeSetAside({ path, orphanBytes, damagedBytes }: DiskReport): string {
  const places = [
    ...(orphanBytes > 0 ? [`${formatBytes(orphanBytes)} of deleted or unknown topics in ${path}/orphans`] : []),
    ...(damagedBytes > 0
      ? [
          `${formatBytes(damagedBytes)} in .lost and .damaged directories below ${path}/topics or .kept files in ${path}/journal`,
        ]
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
