import type { Clock } from '@streambus/runtime';
import { runShell } from './run-shell.ts';

export const reservedBlocksAdvice =
  'release the reserved blocks with "tune2fs -m 0 DEVICE", which works while it is mounted';

/** The blocks that ext4 keeps for root. Once root has used them, freed space refills them before other users get any. */
export interface ReservedBlocks {
  /** Free space that only root can use. */
  readonly bytes: number;
  /** Whether other users have no space. `bytes` is then only what root has left. */
  readonly isFull: boolean;
}

/** @returns undefined for another file system, or an unknown one */
export async function readReservedBlocks(directory: string, clock: Clock): Promise<ReservedBlocks | undefined> {
  const output = await runShell('streambus-disk', 'stat -f -c "%t %S %b %f %a" -- "$1"', [directory], clock);
  if (!output.startsWith('ef53 ')) return undefined;
  const [, blockBytes = 0, total = 0, free = 0, available = 0] = output.split(' ').map(Number);
  // The kernel keeps 2 % of the device for itself, and at most 4096 blocks. The device is larger than `total`.
  const kernelBlocks = Math.min(0.03 * total, 4096);
  return { bytes: Math.max(0, free - available - kernelBlocks) * blockBytes, isFull: available === 0 };
}
