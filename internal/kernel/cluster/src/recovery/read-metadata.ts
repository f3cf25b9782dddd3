import { createMetadataLogStateMachine } from '@streambus/codec';
import { createMetadataStateMachine } from '@streambus/metadata';
import { type ReplayedDirectory, replayDirectory } from '@streambus/raft-node/internal';
import { type Clock, type Disk, type Random, readWholeFile, replaceFile, silentLogger } from '@streambus/runtime';
import { readIdentity } from '../data-directory/data-directory.ts';
import { raftDirectoryOf } from '../data-directory/recoveries.ts';
import type { SurvivingMetadata } from './recovered-metadata.ts';

export interface StoredMetadata extends SurvivingMetadata, ReplayedDirectory {}

/**
 * Reads the Raft directory of a stopped broker. Opening a log may repair it, so a temporary copy is read.
 *
 * @throws RaftNodeError, DiskError
 */
export async function readMetadata(
  raftDirectory: string,
  { disk, clock, random }: { readonly disk: Disk; readonly clock: Clock; readonly random: Random },
): Promise<StoredMetadata> {
  const copy = `${raftDirectory}.tmp`;
  await disk.remove(copy);
  try {
    await copyDirectory(disk, raftDirectory, copy);
    const machine = createMetadataStateMachine();
    let committed = machine.state;
    const replayed = await replayDirectory(copy, {
      disk,
      clock,
      random,
      logger: silentLogger,
      stateMachine: createMetadataLogStateMachine(machine),
      onCommitted: () => {
        committed = machine.state;
      },
    });
    return { ...replayed, committed, latest: machine.state };
  } finally {
    await disk.remove(copy);
  }
}

/** Counts the ACLs in the data directory of a stopped broker. @throws DiskError `DISK_LOCKED` if it runs */
export async function countStoredAcls(path: string, ports: Parameters<typeof readMetadata>[1]): Promise<number> {
  const lock = await ports.disk.lock(`${path}/lock`);
  try {
    const identity = await readIdentity(ports.disk, path);
    const directory = raftDirectoryOf(path, identity?.recoveries ?? []);
    if (identity?.formed !== true || (await ports.disk.stat(directory)) === undefined) return 0;
    return (await readMetadata(directory, ports)).latest.accessRules.size;
  } finally {
    await lock.release();
  }
}

async function copyDirectory(disk: Disk, from: string, to: string): Promise<void> {
  // The metadata contains credentials.
  await disk.makeDirectory(to, 'secret');
  for (const { name, kind } of await disk.list(from)) {
    // Only root can read the lost+found of a mount point.
    if (name.startsWith('lock') || name === 'lost+found') continue;
    if (kind === 'directory') await copyDirectory(disk, `${from}/${name}`, `${to}/${name}`);
    else await replaceFile(disk, `${to}/${name}`, await readWholeFile(disk, `${from}/${name}`));
  }
}
