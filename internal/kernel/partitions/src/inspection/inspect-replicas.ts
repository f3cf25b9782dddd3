/**
 * Checks the replicas of a stopped broker as its next start would, without changing a file.
 *
 * @packageDocumentation
 */

import { LogError, openJournal, openLog, wasWrittenUnsynced } from '@streambus/log';
import { recordBatchFormat } from '@streambus/replication';
import { type Clock, type Disk, DiskError, type Random, silentLogger } from '@streambus/runtime';
import { damagedDirectoryOf, damageIn } from '../disk/damaged-files.ts';
import { HighWatermarks, readHighWatermarksFile } from '../disk/high-watermarks.ts';
import { endBeforeDamage } from './end-before-damage.ts';
import { scratchDisk } from './scratch-disk.ts';

export interface InspectedDirectory {
  readonly path: string;
  /** Whether the broker has maintained the file `high-watermarks`. */
  readonly knowsReplicas: boolean;
  /** Whether a power failure may have cost acknowledged records. */
  readonly mayLackTail: boolean;
}

export interface InspectedReplica {
  readonly name: string;
  readonly topicId: string;
  readonly partition: number;
}

/** Undefined if the files have all records that the replica is known to have had. */
export type FilesProblem = 'files-missing' | 'damaged' | 'unverified' | undefined;

export interface ReplicaFiles {
  readonly problem: FilesProblem;
  /** The offset at which the replica would continue; null if it is unknown. */
  readonly endOffset: number | null;
}

type Ports = { readonly disk: Disk; readonly clock: Clock; readonly random: Random };

/** Returns a function that compares the files of a replica with its checkpoint and its saved high watermark. */
export async function inspectReplicas(
  { path, knowsReplicas, mayLackTail }: InspectedDirectory,
  { clock, random, ...ports }: Ports,
): Promise<(replica: InspectedReplica) => Promise<ReplicaFiles>> {
  const disk = scratchDisk(ports.disk);
  const isReplayed = await replayJournal(path, { disk, clock, random }).catch(ifUnreadable(false));
  const file = `${path}/high-watermarks`;
  const dependencies = { disk, clock, logger: silentLogger };
  const isSaved =
    knowsReplicas && (await readHighWatermarksFile(dependencies, file).catch(ifUnreadable(undefined))) !== undefined;
  const saved = await HighWatermarks.open(file, isSaved, dependencies);
  await saved.close();

  const assess = async (directory: string, endOffset: number, highWatermark?: number): Promise<FilesProblem> => {
    if ((await disk.stat(damagedDirectoryOf(directory))) !== undefined) return 'damaged';
    const isShort = highWatermark !== undefined && (endOffset === 0 || endOffset < highWatermark);
    if (!isShort) return isSaved && isReplayed ? undefined : 'unverified';
    // The flush policy allows this loss, and the caller reports it.
    if (mayLackTail && (await wasWrittenUnsynced(disk, directory))) return undefined;
    return endOffset === 0 ? 'files-missing' : 'damaged';
  };
  const inspect = async ({ name, topicId, partition }: InspectedReplica): Promise<ReplicaFiles> => {
    const directory = `${path}/topics/${name}/${topicId}/${partition}`;
    try {
      const endOffset = await readEndOffset(directory, { disk, clock });
      return { problem: await assess(directory, endOffset, saved.of(topicId, partition).highWatermark), endOffset };
    } catch (thrown) {
      if (!(thrown instanceof LogError && thrown.code === 'LOG_DAMAGED')) throw thrown;
      return { problem: 'damaged', endOffset: await endBeforeDamage(disk, damageIn(thrown)) };
    }
  };
  return (replica) => inspect(replica).catch(ifUnreadable({ problem: 'damaged', endOffset: null } as const));
}

/** After a crash, only the journal may have the latest records. @returns whether all of it could be read */
async function replayJournal(path: string, ports: Ports): Promise<boolean> {
  const options = { directory: `${path}/journal`, root: `${path}/topics`, strict: false, lock: false };
  const { journal, recovery } = await openJournal(options, ports);
  await journal.close();
  return recovery === undefined || (!recovery.isDamaged && recovery.failedLogs === 0);
}

async function readEndOffset(directory: string, ports: Pick<Ports, 'clock' | 'disk'>): Promise<number> {
  const options = {
    directory,
    format: recordBatchFormat,
    offsets: 'sparse',
    readOnly: true,
    mustExist: false,
  } as const;
  const { log } = await openLog(options, ports);
  const { endOffset } = log;
  await log.close();
  return endOffset;
}

function ifUnreadable<T>(result: T): (thrown: unknown) => T {
  return (thrown) => {
    if (thrown instanceof DiskError || thrown instanceof LogError) return result;
    throw thrown;
  };
}
