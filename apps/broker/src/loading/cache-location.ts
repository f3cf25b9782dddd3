import { lstatSync, mkdirSync, realpathSync, type Stats, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, sep } from 'node:path';
import { isWindows } from '@streambus/runtime';

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Creates the directory for compiled code, which only this user can access. It is never in the shared temporary
 * directory by default: any user can put code or a link under a predictable name there.
 *
 * @returns undefined if there is no such directory, and therefore no cache
 */
export function prepareCacheLocation(environment: Environment): string | undefined {
  if (environment['NODE_DISABLE_COMPILE_CACHE']) return undefined;
  try {
    const parent = environment['NODE_COMPILE_CACHE'] || userCacheDirectory(environment);
    if (parent === undefined) return undefined;
    const directory = join(parent, `streambus-${process.getuid?.() ?? 'user'}`);
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    return isPrivate(directory) ? directory : undefined;
  } catch {
    return undefined;
  }
}

/** `sudo` can keep the variables of another user, and some containers set `HOME=/tmp`. */
function userCacheDirectory({ XDG_CACHE_HOME: given }: Environment): string | undefined {
  const root = given || homedir();
  const stats = statSync(root);
  if (!isWindows && !isOwned(stats, 0o022)) return undefined;
  return given || join(root, '.cache');
}

function isPrivate(directory: string): boolean {
  // Node reports neither owner nor ACL on Windows. A user's profile is private.
  if (isWindows) return realpathSync.native(directory).startsWith(realpathSync.native(homedir()) + sep);
  const stats = lstatSync(directory);
  return stats.isDirectory() && isOwned(stats, 0o077);
}

function isOwned({ uid, mode }: Stats, forbiddenModeBits: number): boolean {
  return uid === process.getuid?.() && (mode & forbiddenModeBits) === 0;
}
