import { rm } from 'node:fs/promises';
import { firstSeed } from '@streambus/runtime/seeds';
import { noNamespaces } from '@streambus-testing/namespaces';
import { expect } from 'vitest';
import { describeReport } from '../../src/cli/describe-report.ts';
import { type ChaosOptions, type ChaosReport, runChaos } from '../../src/run/run-chaos.ts';

/** Determines the faults and the load. The processes are real, so it does not determine the whole run. */
export const seed = firstSeed;

export function durationMsOf(defaultSeconds: number): number {
  return Number(process.env['TEST_CHAOS_SECONDS'] ?? defaultSeconds) * 1000;
}

export const cuttable = noNamespaces === undefined;
export const kind = cuttable ? 'mixed' : 'processes';
/** For the titles of tests. */
export const faults = cuttable ? 'kills, pauses and partitions' : `kills and pauses (no partitions: ${noNamespaces})`;

export async function expectNoFindings(options: Omit<ChaosOptions, 'seed'>): Promise<ChaosReport> {
  const report = await runChaos({ ...options, seed });
  console.log(describeReport(report));
  expect(report.findings, `TEST_SEED=${seed} repeats these faults`).toEqual([]);
  return report;
}

const maxRuns = 6;

/**
 * Runs until a planted bug is found: first with a seed that has shown it, then with seeds from `TEST_SEED` on. Each run is
 * longer than the last, because on a busy machine a restart can take as long as a short run.
 */
export async function expectFinding(
  finding: RegExp,
  knownSeed: number,
  optionsOf: (seed: number) => Omit<ChaosOptions, 'seed'>,
): Promise<void> {
  let found = '';
  for (let run = 0; run < maxRuns && !finding.test(found); run++) {
    const runSeed = run === 0 ? knownSeed : seed + run;
    const options = optionsOf(runSeed);
    const { findings, directory } = await runChaos({
      ...options,
      seed: runSeed,
      durationMs: options.durationMs * (run + 1),
    });
    if (directory !== undefined) await rm(directory, { recursive: true });
    found = findings.join('\n');
    console.log(`run ${run + 1}, seed ${runSeed}: ${findings.length} findings\n${findings.slice(0, 3).join('\n')}`);
  }
  expect(found, `TEST_SEED=${seed} repeats these faults`).toMatch(finding);
}
