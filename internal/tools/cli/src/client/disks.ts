import {
  copyLimitBytes,
  type DiskReport,
  describeDisk,
  describeDisks,
  formatBytes,
  needsAttention,
  refusesRecords,
  resumeFactor,
} from '@streambus/broker-api';
import { manualPage } from '@streambus/runtime';
import { CliError } from '../base/errors.ts';
import { formatStatusWarning } from '../output/status-warning.ts';
import type { BrokerDescription } from './described-cluster.ts';
import { ignoreRefusal } from './known-brokers.ts';
import type { CommandTransport } from './transport.ts';

/** A broker's disk, as `streambus cluster status` shows it. */
export interface DiskDescription
  extends Pick<DiskReport, 'path' | 'totalBytes' | 'freeBytes' | 'floorBytes' | 'isFull'> {
  readonly broker: number;
  /** Time until the floor is reached; null if the free space does not shrink, or it is too early to say. */
  readonly fullInMs: number | null;
  readonly largestTopics: DiskReport['topics'];
  /** Size of the files of deleted or unknown topics; absent if there are none. */
  readonly orphanBytes?: number;
  /** Null while there is enough space. */
  readonly problem: string | null;
}

/**
 * Describes the disks, also without a controller.
 *
 * @returns the reported disks, and the running brokers whose disk is unknown
 */
export async function readDisks(
  transport: CommandTransport,
  brokers: readonly Pick<BrokerDescription, 'id' | 'status'>[],
): Promise<{ readonly disks: readonly DiskDescription[]; readonly unknown: readonly number[] }> {
  const response = await transport.call('any', describeDisks, {}).catch(ignoreRefusal);
  const disks = (response?.disks ?? []).map((disk) => {
    const { brokerId: broker, path, totalBytes, freeBytes, floorBytes, fullInMs, topics, orphanBytes } = disk;
    return {
      broker,
      path,
      totalBytes,
      freeBytes,
      floorBytes,
      isFull: refusesRecords(disk),
      fullInMs: fullInMs < 0 ? null : fullInMs,
      largestTopics: topics,
      ...(orphanBytes > 0 && { orphanBytes }),
      problem: needsAttention(disk) ? describeDisk(disk) : null,
    };
  });
  if (response?.isMeasured === false) return { disks, unknown: [] };
  const running = brokers.filter(({ status }) => status === 'active' || status === 'draining').map(({ id }) => id);
  return { disks, unknown: running.filter((id) => disks.every(({ broker }) => broker !== id)) };
}

/** One line for each disk that is full, soon will be, or keeps deleted topics. */
export function formatDiskProblems(disks: readonly DiskDescription[]): string {
  return disks
    .map((disk) => {
      const { problem, isFull } = disk;
      if (problem === null) return formatOrphans(disk);
      return isFull ? `${problem}\n` : formatStatusWarning(problem, 'SB_DISK_NEARLY_FULL');
    })
    .join('');
}

function formatOrphans({ broker, path, orphanBytes }: DiskDescription): string {
  if (orphanBytes === undefined) return '';
  return formatStatusWarning(
    `broker ${broker} keeps ${formatBytes(orphanBytes)} of deleted or unknown topics in ${path}/orphans; remove those that were deleted on purpose`,
    'SB_DISK_ORPHANS',
  );
}

export function formatUnknownDisks(unknown: readonly number[]): string {
  if (unknown.length === 0) return '';
  return formatStatusWarning(
    `the free disk space of broker ${unknown.join(', ')} is unknown: the disk or the broker does not respond, or it runs an earlier version`,
    'SB_DISK_UNKNOWN',
  );
}

/** @throws CliError if a broker refuses records */
export function requireDiskSpace(disks: readonly DiskDescription[]): void {
  const fullDisks = disks.filter(({ isFull }) => isFull);
  const full = fullDisks.map(({ broker }) => broker);
  if (full.length === 0) return;
  const subject = full.length === 1 ? `broker ${full[0]} refuses` : `brokers ${full.join(', ')} refuse`;
  const limits = fullDisks.filter(isFilledByTopics).map(copyLimitBytes);
  const hint =
    limits.length === 0
      ? ''
      : `. If deleting frees nothing, keep less than ${formatBytes(Math.min(...limits))} of one partition`;
  throw new CliError(
    'CLI_FAILED',
    `${subject} records because the disk is full: remove other files, enlarge the disk, shorten the retention of the largest topics, or delete records${hint}; see ${manualPage('guides/disk-full')}`,
  );
}

/** Whether records have taken the disk below its floor, rather than other files, a quota or a lack of inodes. */
function isFilledByTopics({ totalBytes, freeBytes, floorBytes, largestTopics }: DiskDescription): boolean {
  const topicBytes = largestTopics.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  return freeBytes < resumeFactor * floorBytes && 2 * topicBytes >= totalBytes - freeBytes;
}
