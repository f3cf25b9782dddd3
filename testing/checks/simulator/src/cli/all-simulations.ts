import type { Simulation, SimulationResult } from './simulation.ts';

/** Runs every simulation with the same share of the time and of the workers, and prints the seeds of each. */
export function allOf(simulations: Readonly<Record<string, Simulation>>): Simulation {
  return async (options) => {
    const waiting = Object.entries(simulations);
    const parallel = Math.min(options.workers, waiting.length);
    const maxMs = options.maxMs / Math.ceil(waiting.length / parallel);
    const share = { ...options, maxMs, workers: Math.floor(options.workers / parallel) };
    const rows: Record<string, { seeds: number; failed: number; seconds: number }> = {};
    const failures: string[] = [];
    const work = async (): Promise<void> => {
      for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
        if (options.stopAtFirst && failures.length > 0) return;
        const [subject, simulate] = next;
        const beganMs = performance.now();
        const result = await simulate(share).catch(
          (thrown): SimulationResult => ({ seeds: 0, failures: [`FAILED: ${subject} cannot start: ${thrown}`] }),
        );
        const seconds = Math.round((performance.now() - beganMs) / 1000);
        rows[subject] = { seeds: result.seeds, failed: result.failures.length, seconds };
        failures.push(...result.failures);
      }
    };
    await Promise.all(Array.from({ length: parallel }, work));
    const seeds = Object.values(rows).reduce((sum, row) => sum + row.seeds, 0);
    console.table(rows);
    console.log(
      [...failures, `${seeds} seeds, ${failures.length} failed; each subject began at ${options.from}`].join('\n'),
    );
    return { seeds, failures };
  };
}
