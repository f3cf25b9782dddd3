import { type Clock, DiskError, type DiskErrorCode, NetworkError } from '@streambus/runtime';
import type { BrokerConfig } from '@streambus/settings';

/** Advice to the operator for each error of the data directory's disk. */
const diskAdvice: Readonly<Partial<Record<DiskErrorCode, string>>> = {
  DISK_FULL: 'the disk is full; free space, or move the directory to a larger disk',
  DISK_DENIED: 'this user cannot write there; change the owner of the directory, or mount it writable',
  DISK_TOO_MANY_FILES:
    'the process has too many open files; raise its limit (LimitNOFILE in systemd, ulimit -n in a shell)',
};

/** Why a broker cannot start, with the setting that names the port or directory, and what to do. */
export async function explainStartFailure(error: Error, config: BrokerConfig, clock: Clock): Promise<string> {
  if (error instanceof NetworkError && error.code === 'NETWORK_ADDRESS_IN_USE') {
    const { explainPortInUse } = await import('./port-in-use.ts');
    return (await explainPortInUse(error, config, clock)) ?? error.message;
  }
  const code = diskErrorIn(error)?.code ?? 'DISK_IO';
  const advice = diskAdvice[code];
  if (advice === undefined) return error.message;
  const reserved = code === 'DISK_FULL' ? await explainReservedBlocks(config.dataDir, clock) : '';
  return `data.dir is ${config.dataDir}, and ${advice} (${error.message})${reserved}`;
}

async function explainReservedBlocks(dataDir: string, clock: Clock): Promise<string> {
  const { readReservedBlocks, reservedBlocksAdvice } = await import('./reserved-blocks.ts');
  if ((await readReservedBlocks(dataDir, clock))?.isFull !== true) return '';
  return `. On ext4, freed space first refills the blocks that are reserved for root, by default 5 % of the disk: free space until df shows some as available, or ${reservedBlocksAdvice}`;
}

function diskErrorIn(error: Error): DiskError | undefined {
  if (error instanceof DiskError) return error;
  return error.cause instanceof Error ? diskErrorIn(error.cause) : undefined;
}
