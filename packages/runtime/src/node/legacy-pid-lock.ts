// Serves directories shared with earlier versions, which lock with a process id in a file and no operating-system lock.

import { randomFillSync } from 'node:crypto';
import * as fs from 'node:fs/promises';
import { hostname } from 'node:os';
import { lockedBy, readHolder, startTime } from './lock-holder.ts';
import { systemCode } from './node-errors.ts';

/** Writes this process into the lock file, unless it names a running process of an earlier version. */
export async function writeHolder(path: string): Promise<void> {
  const unique = Buffer.from(randomFillSync(new Uint8Array(8))).toString('hex');
  const own = `${path}.${process.pid}.${unique}`;
  try {
    await fs.writeFile(own, `${process.pid} ${await startTime(process.pid)} ${hostname()}\n`);
    for (;;) {
      if (await linked(own, path)) return;
      await refuseLivingHolder(path);
      await setAside(path, `${own}.dead`);
    }
  } finally {
    await fs.rm(own, { force: true });
  }
}

async function refuseLivingHolder(path: string): Promise<void> {
  const pid = await livingHolder(path);
  if (pid !== undefined) throw lockedBy(path, `process ${pid}`);
}

/**
 * Creates the lock file atomically, so that an earlier version never reads a partial one. Earlier versions do not
 * work on file systems without hard links, so there the order does not matter.
 */
async function linked(own: string, path: string): Promise<boolean> {
  try {
    await fs.link(own, path);
    return true;
  } catch (thrown) {
    if (systemCode(thrown) === 'EEXIST') return false;
  }
  try {
    await fs.copyFile(own, path, fs.constants.COPYFILE_EXCL);
    return true;
  } catch (thrown) {
    if (systemCode(thrown) === 'EEXIST') return false;
    throw thrown;
  }
}

/** Moves the lock file of a dead process away. Restores it if an earlier version has just written it. */
async function setAside(path: string, aside: string): Promise<void> {
  try {
    await fs.rename(path, aside);
  } catch (thrown) {
    if (systemCode(thrown) === 'ENOENT') return;
    throw thrown;
  }
  if ((await livingHolder(aside)) !== undefined) await linked(aside, path);
  await fs.rm(aside, { force: true });
}

/** The process that a lock file names, if it is running and does not hold the operating-system lock. */
async function livingHolder(path: string): Promise<number | undefined> {
  const holder = await readHolder(path);
  // A holder with a host name also held the operating-system lock, which is free now: that process has ended, even if
  // its id has been reused.
  if (holder === undefined || holder.host !== undefined || holder.pid === process.pid) return undefined;
  const started = await startTime(holder.pid);
  if (started === 'dead') return undefined;
  return started === 'unknown' || holder.started === 'unknown' || started === holder.started ? holder.pid : undefined;
}
