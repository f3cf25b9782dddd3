import { formatBytes } from '@streambus/broker-api';
import {
  type Clock,
  type Disk,
  DiskError,
  fallbackTo,
  manualPage,
  parentDirectory,
  randomUuid,
  toError,
} from '@streambus/runtime';
import { nodeRandom } from '@streambus/runtime/node';
import type { BrokerConfig } from '@streambus/settings';
import { refuseKafkaDirectory } from '../serve/kafka-directory.ts';
import { reservedBlocksAdvice } from '../serve/reserved-blocks.ts';
import { type Finding, ok, problem, warning } from './finding.ts';
import type { MachineFacts } from './machine-facts.ts';

/** Returns the directory, or its nearest existing ancestor. */
export async function existingDirectory(disk: Disk, path: string): Promise<string> {
  for (let directory = path; ; directory = parentDirectory(directory)) {
    const found = await disk.stat(directory).catch(() => undefined);
    if (found !== undefined || parentDirectory(directory) === directory) return directory;
  }
}

/** Checks the disk of the data directory, and measures it with a small file that is removed again. */
export async function checkDisk(
  { dataDir, diskFreeWarningPercent }: Pick<BrokerConfig, 'dataDir' | 'diskFreeWarningPercent'>,
  facts: MachineFacts,
  { disk, clock }: { readonly disk: Disk; readonly clock: Clock },
): Promise<readonly Finding[]> {
  const directory = await existingDirectory(disk, dataDir);
  if ((await disk.stat(directory).catch(() => undefined))?.kind !== 'directory') {
    return [problem('data folder', `${directory} is not a directory`, 'name another one with data.dir')];
  }
  const isNew = directory !== dataDir;
  const where = isNew ? `${dataDir} will be created in ${directory}` : dataDir;
  try {
    const speed = await measure(`${directory}/streambus-doctor-${randomUuid(nodeRandom)}`, disk, clock);
    if (!isNew) await disk.trackPreallocation?.(dataDir);
    return [
      await checkContents(dataDir, where, disk),
      ...(await checkJournal(dataDir, disk)),
      ...checkFileSystem(facts),
      await checkSpace(directory, diskFreeWarningPercent, disk),
      checkSpeed(speed),
    ];
  } catch (thrown) {
    return [describeFailure(thrown, directory, where)];
  }
}

/** A `log.dirs` in the settings of Apache Kafka is the directory with its data. */
async function checkContents(dataDir: string, where: string, disk: Disk): Promise<Finding> {
  try {
    await refuseKafkaDirectory({ dataDir, storage: 'disk' }, { disk });
    return ok('data folder', where);
  } catch (thrown) {
    return { check: 'data folder', status: 'problem', message: toError(thrown).message };
  }
}

async function checkJournal(dataDir: string, disk: Disk): Promise<readonly Finding[]> {
  const entries = await disk.list(dataDir).catch(fallbackTo([]));
  if (!entries.some(({ name, kind }) => name === 'journal' && kind === 'other')) return [];
  const message = `${dataDir}/journal is a link, which the broker replaces with a directory`;
  return [warning('data folder', message, 'to use the other disk, move the whole data directory there')];
}

function describeFailure(thrown: unknown, directory: string, where: string): Finding {
  const code = thrown instanceof DiskError ? thrown.code : undefined;
  if (code === 'DISK_FULL')
    return problem(
      'disk space',
      `the disk of ${directory} is full`,
      `free space, or use a larger disk; see ${manualPage('guides/disk-full')}`,
    );
  if (code !== 'DISK_DENIED') {
    return problem('data folder', `${where}, but a test failed: ${toError(thrown).message}`, 'check the disk');
  }
  const advice =
    'run this as the user of the broker, change the owner of the directory, or name another one with data.dir';
  return problem('data folder', `${where}, and this user cannot write there`, advice);
}

/** Findings for known file systems, by their names in stat(1). */
const fileSystems: readonly { readonly names: RegExp; readonly finding: (name: string) => Finding }[] = [
  {
    names: /^(tmpfs|ramfs)$/,
    finding: (name) =>
      problem(
        'file system',
        `${name} is in memory: a restart of the machine loses all records`,
        'use a directory on a disk',
      ),
  },
  {
    names: /^overlay/,
    finding: (name) =>
      warning(
        'file system',
        `${name} belongs to a container, whose records are gone with it`,
        'mount a volume for data.dir',
      ),
  },
  {
    names: /^(nfs|cifs|smb|fuse|v9fs|afs|ceph|gluster|lustre)/,
    finding: (name) =>
      warning('file system', `${name} may be on another machine`, 'use ext4 or XFS on a local disk if you can'),
  },
];

function checkFileSystem({ fileSystem, freeFiles, totalFiles, reservedBytes }: MachineFacts): readonly Finding[] {
  if (fileSystem === undefined) return [];
  const known = fileSystems.find(({ names }) => names.test(fileSystem));
  const findings = [known?.finding(fileSystem) ?? ok('file system', fileSystem)];
  if (reservedBytes) {
    const message = `about ${formatBytes(reservedBytes)} are reserved for root: if root fills the disk, the broker cannot start until that much is freed`;
    findings.push(warning('file system', message, `give the data a disk of its own, and ${reservedBlocksAdvice}`));
  }
  if (!freeFiles || !totalFiles) return findings;
  const isShort = freeFiles < 10_000;
  const advice = 'remove files, or create a file system with more inodes: each partition has several files';
  return isShort ? [...findings, warning('file system', `it has room for ${freeFiles} more files`, advice)] : findings;
}

async function checkSpace(directory: string, warnBelowPercent: number, disk: Disk): Promise<Finding> {
  const free = await disk.freeBytes(directory);
  const total = await disk.totalBytes?.(directory);
  const percent = total === undefined || total === 0 ? 100 : (100 * free) / total;
  const text = `${formatBytes(free)} free${total === undefined ? '' : ` of ${formatBytes(total)}`}`;
  const advice = 'free space, use a larger disk, or shorten retention (log.retention.ms, log.retention.bytes)';
  if (free < 100_000_000) return problem('disk space', text, advice);
  const isLow = percent < warnBelowPercent;
  return isLow ? warning('disk space', `${text}, ${percent.toFixed(1)} %`, advice) : ok('disk space', text);
}

interface Speed {
  readonly bytesPerSecond: number;
  /** Times of single syncs in ms, sorted. */
  readonly syncsMs: readonly number[];
}

const blockBytes = 1024 * 1024;
/** Small enough not to disturb a broker that uses the disk. */
const blocks = 8;
const syncs = 40;
const timeoutMs = 2000;

async function measure(path: string, disk: Disk, clock: Clock): Promise<Speed> {
  const file = await disk.open(path, 'create');
  try {
    const endMs = clock.monotonicMs() + timeoutMs;
    const timed = async (work: () => Promise<void>): Promise<number> => {
      const startMs = clock.monotonicMs();
      await work();
      return clock.monotonicMs() - startMs;
    };
    const block = new Uint8Array(blockBytes).fill(0x5b);
    let written = 0;
    const writeMs = await timed(async () => {
      for (; written < blocks && clock.monotonicMs() < endMs; written += 1) {
        await file.write([block], written * blockBytes);
      }
      await file.sync();
    });
    const syncsMs: number[] = [];
    while (syncsMs.length === 0 || (syncsMs.length < syncs && clock.monotonicMs() < endMs + timeoutMs)) {
      await file.write([block.subarray(0, 4096)], (written + syncsMs.length) * blockBytes);
      syncsMs.push(await timed(() => file.sync()));
    }
    return {
      bytesPerSecond: (written * blockBytes * 1000) / Math.max(writeMs, 0.1),
      syncsMs: syncsMs.sort((a, b) => a - b),
    };
  } finally {
    await file.close();
    await disk.remove(path);
  }
}

const slowSyncMs = 20;

/** Every acknowledged record waits for a sync. */
function checkSpeed({ bytesPerSecond, syncsMs }: Speed): Finding {
  const median = syncsMs[Math.floor(syncsMs.length / 2)] ?? 0;
  const longest = syncsMs.at(-1) ?? 0;
  const text = `fsync takes ${formatMs(median)}, ${formatMs(longest)} at most; writes ${formatBytes(bytesPerSecond)}/s`;
  if (median <= slowSyncMs) return ok('disk speed', text);
  return warning('disk speed', text, 'use an SSD, or a disk that nothing else uses: each acks=all waits for an fsync');
}

function formatMs(ms: number): string {
  return `${ms < 10 ? ms.toFixed(1) : Math.round(ms)} ms`;
}
