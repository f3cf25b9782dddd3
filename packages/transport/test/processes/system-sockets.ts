import { readdirSync, readFileSync, readlinkSync } from 'node:fs';

/** The states of /proc/net/tcp. */
const states = { established: '01', connecting: '02' } as const;

/** The inodes of a process's TCP sockets in a state, as Linux reports them. A new connection has a new inode. */
export function socketsOf(pid: number, state: keyof typeof states = 'established'): readonly string[] {
  const open = new Set(readdirSync(`/proc/${pid}/fd`).map((descriptor) => targetOf(`/proc/${pid}/fd/${descriptor}`)));
  return readFileSync(`/proc/${pid}/net/tcp`, 'latin1')
    .split('\n')
    .map((line) => line.trim().split(/\s+/))
    .filter((fields) => fields[3] === states[state] && open.has(`socket:[${fields[9]}]`))
    .map((fields) => String(fields[9]))
    .sort();
}

function targetOf(link: string): string | undefined {
  try {
    return readlinkSync(link);
  } catch {
    // It was closed after the directory was read.
    return undefined;
  }
}
