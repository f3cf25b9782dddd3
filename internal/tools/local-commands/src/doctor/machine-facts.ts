import type { Clock } from '@streambus/runtime';
import { readReservedBlocks } from '../serve/reserved-blocks.ts';
import { runShell } from '../serve/run-shell.ts';

/** Facts that the operating system reports about this process and a directory. Undefined means not available. */
export interface MachineFacts {
  /** The limit of the running broker, or else this process's hard limit, to which Node raises the soft limit. */
  readonly maxOpenFiles: number | undefined;
  /** The limit of address space in KiB. */
  readonly maxAddressSpaceKiB: number | undefined;
  /** Such as `xfs`. */
  readonly fileSystem: string | undefined;
  /** The files that can still be created, and the number for an empty file system. */
  readonly freeFiles: number | undefined;
  readonly totalFiles: number | undefined;
  /** Free space that only root can use. */
  readonly reservedBytes?: number | undefined;
}

const script = `
echo "maxOpenFiles $(ulimit -Hn)"
[ -n "$2" ] && sed -n 's/^Max open files  *\\([^ ]*\\) .*/maxOpenFiles \\1/p' "/proc/$2/limits" 2>/dev/null
echo "maxAddressSpaceKiB $(ulimit -Hv)"
echo "fileSystem $(stat -f -c %T "$1" 2>/dev/null)"
echo "freeFiles $(stat -f -c %d "$1" 2>/dev/null)"
echo "totalFiles $(stat -f -c %c "$1" 2>/dev/null)"
`;

/**
 * Asks a shell, which has the limits of this process.
 *
 * @param brokerPid - the process of the running broker, whose limits may differ
 */
export async function readMachineFacts(directory: string, brokerPid: string, clock: Clock): Promise<MachineFacts> {
  const output = await runShell('streambus-doctor', script, [directory, brokerPid], clock);
  const facts = new Map(output.split('\n').map((line) => [line.split(' ', 1)[0], line.slice(line.indexOf(' ') + 1)]));
  const count = (name: keyof MachineFacts): number | undefined => {
    const text = facts.get(name) ?? '';
    return text === 'unlimited' ? Number.POSITIVE_INFINITY : /^\d+$/.test(text) ? Number(text) : undefined;
  };
  return {
    maxOpenFiles: count('maxOpenFiles'),
    maxAddressSpaceKiB: count('maxAddressSpaceKiB'),
    // ext2, ext3 and ext4 cannot be distinguished here.
    fileSystem: facts.get('fileSystem')?.replace('ext2/ext3', 'ext4') || undefined,
    freeFiles: count('freeFiles'),
    totalFiles: count('totalFiles'),
    reservedBytes: (await readReservedBlocks(directory, clock))?.bytes,
  };
}
