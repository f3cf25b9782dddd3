import type { RunReport } from '../run/run-seed.ts';
import type { Focus } from '../setup/configuration.ts';
import type { SubjectType } from '../subjects/subject.ts';
import { Tally } from './tally.ts';
import { runOnWorkers, type SeedRange } from './worker-pool.ts';

/** What a cluster is for, and what goes wrong there. */
export interface RunKind {
  /** Default: registers or metadata, as each seed has it. */
  readonly subject?: SubjectType | undefined;
  /** Of whole brokers. Default: everything. */
  readonly focus?: Focus | undefined;
}

/** What a worker is told at its beginning. */
export interface WorkerSettings {
  /** The name of a bug to plant. */
  readonly planted: string | undefined;
  readonly kinds: readonly RunKind[];
}

/** What to run. */
export interface SwarmOptions extends SeedRange {
  /** Stops at the first run that fails. */
  readonly stopAtFirst: boolean;
  /** Stops before the end of the range. */
  readonly isEnough?: (tally: Tally) => boolean;
  readonly planted?: string | undefined;
  /** Consecutive seeds take turns with these. Default: registers or metadata. */
  readonly kinds?: readonly RunKind[];
  readonly onRun?: (tally: Tally) => void;
  /** In the order in which they end. */
  readonly onReport?: (report: RunReport) => void;
}

/** Runs many seeds on several workers. */
export async function runSwarm(options: SwarmOptions): Promise<Tally> {
  const tally = new Tally(options.planted);
  const settings: WorkerSettings = { planted: options.planted, kinds: options.kinds ?? [{}] };
  await runOnWorkers<RunReport>(options, {
    url: new URL('./worker.ts', import.meta.url),
    workerData: settings,
    shouldStop: () => (options.stopAtFirst && tally.failed.length > 0) || options.isEnough?.(tally) === true,
    onReport(report) {
      tally.add(report);
      options.onReport?.(report);
      options.onRun?.(tally);
    },
    onCrash(seed, message) {
      tally.addCrash({ seed, message, ...settings.kinds[seed % settings.kinds.length] });
      options.onRun?.(tally);
    },
  });
  return tally;
}
