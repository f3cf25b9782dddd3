import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, rename, rm } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';

/** What tests fetch or build is kept here, outside the repository. */
const defaultDirectory = join(process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'), 'streambus-tests');

/**
 * Resolves with a directory that `fill` has filled for the same `inputs`, now or in an earlier run. A fill that fails leaves nothing
 * behind.
 */
export async function cached(
  name: string,
  inputs: readonly (string | Uint8Array)[],
  fill: (directory: string) => Promise<void>,
  cacheDirectory: string = defaultDirectory,
): Promise<string> {
  const hash = createHash('sha256');
  for (const input of inputs) hash.update(input).update('\0');
  const directory = join(cacheDirectory, `${name}-${hash.digest('hex').slice(0, 16)}`);
  if (existsSync(directory)) return directory;
  await mkdir(cacheDirectory, { recursive: true });
  // Another process may fill the same directory meanwhile: the first to finish wins.
  const temporary = await mkdtemp(`${directory}.`);
  try {
    await fill(temporary);
    await rename(temporary, directory);
  } catch (thrown) {
    await rm(temporary, { recursive: true, force: true });
    if (!existsSync(directory)) throw thrown;
  }
  return directory;
}
