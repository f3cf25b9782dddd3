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

/** Whether an operator should be told about a disk. */
export function needsAttention({ isFull, isLow, fullInMs }: DiskReport): boolean {
  return isFull || isLow || (fullInMs >= 0 && fullInMs < soonMs);
}

/** Names a disk, its free space, when it will be full, and its largest topics. */
export function describeDisk(disk: DiskReport): string {
  const { brokerId, path, freeBytes, totalBytes, floorBytes, isFull, fullInMs, topics } = disk;
  const forecast = fullInMs < 0 ? 'is almost full' : `will be full in about ${formatTime(fullInMs)}`;
  const floor = floorBytes > 0 ? `, and the floor is ${formatBytes(floorBytes)} (disk.free.min.bytes)` : '';
  const largest = topics.slice(0, namedTopics).map(({ name, sizeBytes }) => `${name} (${formatBytes(sizeBytes)})`);
  return (
    `the disk of broker ${brokerId} (${path}) ${isFull ? 'is full' : forecast}: ` +
    `${formatBytes(freeBytes)} of ${formatBytes(totalBytes)} are free${floor}` +
    (largest.length > 0 ? `; its largest topics are ${largest.join(', ')}` : '')
  );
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
