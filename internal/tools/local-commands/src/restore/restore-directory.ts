import {
  type BackupSelection,
  type RestoreProgress,
  type RestoreReport,
  restoreCluster,
  type SavedCluster,
} from '@streambus/backup';
import { type CliContext, CliError } from '@streambus/cli';
import { openDataDirectory, unfinishedRestoreName } from '@streambus/cluster';
import { findAbortedRecords, findDeliveredRecords, findLostDeliveries, holdsRecordsOf } from '@streambus/delays';
import { createCompression } from '@streambus/kafka';
import type { ObjectStore } from '@streambus/object-store';
import { type Disk, DiskError, makeDurableDirectory, type Random, randomUuid, silentLogger } from '@streambus/runtime';
import { nodeRandom } from '@streambus/runtime/node';

/** Shorter restores need no progress lines. */
const everyMs = 10_000;

/** The parts of the CLI context that a restore uses. */
export interface RestoreContext extends Pick<CliContext, 'clock' | 'disk' | 'stderr'> {
  /** Default: that of this machine. */
  readonly random?: Random;
  readonly signal?: AbortSignal;
  readonly inspect?: (saved: SavedCluster) => Promise<void>;
}

/**
 * Restores into a subdirectory, so that an incomplete restore is never mistaken for a cluster. The remains of an
 * earlier attempt are removed.
 *
 * @throws CliError if the directory is not empty
 */
export async function restoreDirectory(
  store: ObjectStore,
  dataDir: string,
  { nodeId, ...selection }: BackupSelection & { readonly nodeId: number },
  { disk, clock, stderr, random = nodeRandom, signal, inspect }: RestoreContext,
): Promise<RestoreReport> {
  const unfinished = `${dataDir}/${unfinishedRestoreName}`;
  await makeDurableDirectory(disk, dataDir, 'secret');
  await makeRoom(disk, dataDir, unfinished);
  const wanted = { nodeId, clusterId: undefined, newClusterId: undefined };
  const directory = await openDataDirectory(unfinished, wanted, { disk, random });
  const incarnation = randomUuid(random);
  const { clusterId } = directory.identity;
  const { topicsDirectory, raftDirectory } = directory;
  const target = { clusterId, brokerId: nodeId, incarnation, topicsDirectory, raftDirectory };
  const ports = { store, disk, clock, random, logger: silentLogger, compression: createCompression() };
  const others = {
    findAbortedRecords,
    findDeliveredRecords,
    findLostDeliveries,
    holdsRecordsOf,
    signal,
    inspect,
    onProgress: showProgress({ clock, stderr }),
  };
  const report = await restoreCluster(selection, target, { ...ports, ...others }).catch(async (thrown: unknown) => {
    await directory.release();
    // An unfinished restore would only waste space and keep a broker from starting.
    await disk.remove(unfinished).catch(() => {});
    throw thrown;
  });
  await directory.saveIncarnation(incarnation);
  await directory.markFormed();
  await directory.release();
  await moveInto(disk, unfinished, dataDir);
  return report;
}

/** The names that a restore creates. The identity file is moved last, so only a complete restore has it at the top. */
const ownName = /^(topics|raft|lock(\..+)?)$/;

async function makeRoom(disk: Disk, dataDir: string, unfinished: string): Promise<void> {
  const namesIn = async (path: string) => (await disk.list(path)).map(({ name }) => name);
  const names = (await namesIn(dataDir)).filter((name) => name !== 'lost+found');
  const others = names.filter((name) => name !== unfinishedRestoreName);
  const hasUnfinished = others.length < names.length;
  const inner = hasUnfinished ? await namesIn(unfinished) : [];
  const [foreign] = [
    ...others.filter((name) => !hasUnfinished || !ownName.test(name)),
    ...inner
      .filter((name) => !ownName.test(name) && !name.startsWith(identityName))
      .map((name) => `${unfinishedRestoreName}/${name}`),
  ];
  if (foreign !== undefined) {
    const hint = others.includes(identityName)
      ? '. If a restore wrote it, that has finished, even if it reported losses: start the broker'
      : '';
    throw new CliError(
      'CLI_FAILED',
      `${dataDir} is not empty: it contains ${foreign}; restore into a new directory, or remove its files first${hint}`,
    );
  }
  if (hasUnfinished) await requireUnused(disk, dataDir, unfinished);
  for (const name of [...others, unfinishedRestoreName]) await disk.remove(`${dataDir}/${name}`);
}

/** @throws CliError while another process restores into the directory */
async function requireUnused(disk: Disk, dataDir: string, unfinished: string): Promise<void> {
  try {
    await (await disk.lock(`${unfinished}/lock`)).release();
  } catch (thrown) {
    if (!(thrown instanceof DiskError && thrown.code === 'DISK_LOCKED')) throw thrown;
    throw new CliError('CLI_FAILED', `another process restores into ${dataDir}: ${thrown.message}`);
  }
}

const identityName = 'broker.json';

/** The identity comes last: without it a directory belongs to no cluster. */
async function moveInto(disk: Disk, from: string, to: string): Promise<void> {
  const names = (await disk.list(from)).map(({ name }) => name).filter((name) => !name.startsWith('lock'));
  const isLast = (name: string): number => Number(name === identityName);
  for (const name of names.sort((one, other) => isLast(one) - isLast(other))) {
    await disk.syncDirectory(to);
    await disk.rename(`${from}/${name}`, `${to}/${name}`);
  }
  await disk.remove(from);
  await disk.syncDirectory(to);
}

/** Writes to stderr how far a restore has come, and how long it will take. */
function showProgress({ clock, stderr }: Pick<CliContext, 'clock' | 'stderr'>): (now: RestoreProgress) => void {
  const beganMs = clock.monotonicMs();
  let shownMs = beganMs;
  return ({ readBytes, totalBytes }) => {
    const nowMs = clock.monotonicMs();
    if (nowMs - shownMs < everyMs) return;
    shownMs = nowMs;
    const leftMinutes = Math.ceil(((totalBytes - readBytes) * (nowMs - beganMs)) / readBytes / 60_000);
    stderr.write(`read ${toMiB(readBytes)} of ${toMiB(totalBytes)} MiB, about ${leftMinutes} min left\n`);
  };
}

const toMiB = (bytes: number): string => (bytes / 1024 / 1024).toFixed(0);
