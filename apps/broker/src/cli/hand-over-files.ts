// biome-ignore lint/style/noRestrictedImports: the Disk port has no owners.
import { constants, existsSync, type Stats } from 'node:fs';
// biome-ignore lint/style/noRestrictedImports: the Disk port has no owners.
import { open, readdir, stat } from 'node:fs/promises';
import { processDirectory, writtenByCommands } from '@streambus/broker-api';

type Owner = Pick<Stats, 'gid' | 'uid'>;

/**
 * Gives what root has written into a data directory to the broker's user, who could not start otherwise. That is the
 * owner of a file that only a broker writes, or else of the directory.
 */
export async function handOverFiles(dataDir: string): Promise<void> {
  // A command may have failed because it was given another directory.
  if (!existsSync(`${dataDir}/broker.json`)) return;
  const reference = `${dataDir}/high-watermarks`;
  const owner = await stat(existsSync(reference) ? reference : dataDir);
  if (owner.uid !== 0) await handOverEntries(dataDir, owner, true);
}

async function handOverEntries(directory: string, owner: Owner, isDataDir: boolean): Promise<void> {
  for (const entry of await readdir(directory, { withFileTypes: true })) {
    const isProcess = isDataDir && processDirectory.test(entry.name);
    // Other files of root, such as keys, keep their owner.
    const isWritten = !isDataDir || isProcess || writtenByCommands.test(entry.name);
    if (isWritten && (entry.isFile() || entry.isDirectory()))
      await handOver(`${directory}/${entry.name}`, owner, isProcess);
  }
}

/** The user can replace entries with links to root's files at any time, so this works on descriptors. */
async function handOver(path: string, owner: Owner, isDataDir: boolean): Promise<void> {
  const file = await open(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  try {
    const found = await file.stat();
    if (found.isDirectory() && (found.uid === 0 || isDataDir)) {
      const opened = `/proc/self/fd/${file.fd}`;
      await handOverEntries(existsSync(opened) ? opened : path, owner, isDataDir);
    }
    // A directory follows its entries, so that a repeated command finds those that an interruption has left.
    if (found.uid === 0 && (found.isDirectory() || found.nlink === 1)) await file.chown(owner.uid, owner.gid);
  } finally {
    await file.close();
  }
}
