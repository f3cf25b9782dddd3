import { replayCommand } from '../swarm/replay-command.ts';
import { runOnWorkers, type SeedRange } from '../swarm/worker-pool.ts';
import type { LeaseFailure } from './run-ways.ts';

export interface LeaseSwarmOptions extends SeedRange {
  /** The name of a bug to plant. */
  readonly planted?: string | undefined;
  readonly stopAtFirst: boolean;
  /** Stops before the end of the range. */
  readonly isEnough?: (failed: readonly LeaseFailure[]) => boolean;
}

/** Runs seeds on threads of their own, in which the adapters of the machine are replaced. */
export async function runLeaseSwarm(options: LeaseSwarmOptions): Promise<{ seeds: number; failed: LeaseFailure[] }> {
  const tally = { seeds: 0, failed: [] as LeaseFailure[] };
  const onReport = (failures: readonly LeaseFailure[]): void => {
    tally.seeds++;
    tally.failed.push(...failures);
  };
  await runOnWorkers(options, {
    url: new URL('./worker.ts', import.meta.url),
    workerData: options.planted,
    shouldStop: () => (options.stopAtFirst && tally.failed.length > 0) || options.isEnough?.(tally.failed) === true,
    onReport,
    onCrash: (seed, message) => onReport([{ seed, way: 'a run', message, trace: [] }]),
  });
  return tally;
}

export function describeLeaseFailure({
  seed,
  way,
  message,
  planted,
}: LeaseFailure & Pick<LeaseSwarmOptions, 'planted'>): string {
  return `FAILED: ${way}: ${message}\n  ${replayCommand({ subject: 'leases', seed, plant: planted, trace: true })}`;
}
