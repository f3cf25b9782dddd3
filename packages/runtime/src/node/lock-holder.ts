import * as fs from 'node:fs/promises';
import { DiskError } from '../ports/disk.ts';
import { parentDirectory } from '../ports/paths.ts';
import { systemCode } from './node-errors.ts';

export function lockedBy(path: string, holder: string): DiskError {
  const message = `the directory ${parentDirectory(path)} is in use by ${holder}; stop that process, or use another directory`;
  return new DiskError('DISK_LOCKED', message);
}

export async function describeHolder(path: string): Promise<string> {
  const { pid, host } = (await readHolder(path)) ?? {};
  if (pid === undefined) return 'another process';
  return host === undefined ? `process ${pid}` : `process ${pid} on host ${host}`;
}

interface Holder {
  readonly pid: number;
  readonly started: string;
  /** Undefined in files of earlier versions. */
  readonly host: string | undefined;
}

export async function readHolder(path: string): Promise<Holder | undefined> {
  let text: string;
  try {
    text = await fs.readFile(path, 'utf8');
  } catch (thrown) {
    if (systemCode(thrown) === 'ENOENT') return undefined;
    throw thrown;
  }
  const [pidText = '', started = '', host] = text.trim().split(' ');
  const pid = Number(pidText);
  return Number.isSafeInteger(pid) && pid > 0 ? { pid, started, host } : undefined;
}

/** The start time of a process in the system's own unit; `unknown` if the system does not provide it. */
export async function startTime(pid: number): Promise<string> {
  try {
    process.kill(pid, 0);
  } catch (thrown) {
    if (systemCode(thrown) === 'ESRCH') return 'dead';
  }
  try {
    const stat = await fs.readFile(`/proc/${pid}/stat`, 'utf8');
    // The command name, in parentheses, may contain spaces; the start time is the 20th field after it.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const state = fields[0];
    return state === 'Z' || state === 'X' ? 'dead' : (fields[19] ?? 'unknown');
  } catch {
    return 'unknown';
  }
}
