import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { replayCommand } from '../swarm/replay-command.ts';
import { hangsAfterMs } from '../swarm/worker-pool.ts';
import { packageSubjects } from './package-subjects.ts';
import { progressOf, type Simulation } from './simulation.ts';

const root = join(import.meta.dirname, '../../../../..');

export const packageSimulations: Readonly<Record<string, Simulation>> = Object.fromEntries(
  Object.entries(packageSubjects).map(([subject, entry]) => [subject, simulationOf(subject, ...entry)]),
);

/** Runs a test file again and again, each time with the next batch of seeds. */
function simulationOf(subject: string, file: string, batch: number, titles: string): Simulation {
  return async (options) => {
    const endMs = performance.now() + options.maxMs;
    const progress = progressOf(subject);
    const failures: string[] = [];
    let begun = 0;
    let ended = 0;
    let canRun = true;
    const runBatch = async (): Promise<void> => {
      const [from, seeds] = [options.from + begun, Math.min(batch, options.seeds - begun)];
      begun += seeds;
      const { hasExitedCleanly, output } = await runTests(file, titles, from, seeds);
      // Vitest also succeeds if no title matches, or if the tests lack a tool.
      const hasRun = /^ +Tests .*(passed|failed)/m.test(output);
      const hasPassed = hasRun && hasExitedCleanly;
      if (!hasPassed || options.isReplay) console.log(output);
      if (!hasPassed) failures.push(...describeBatchFailures(subject, output, from, seeds));
      if (hasRun) ended += seeds;
      else canRun = false;
      progress(ended, failures.length);
    };
    const work = async (): Promise<void> => {
      // The last batch ends as close to the deadline as it can, before or after it.
      for (let tookMs = 0; begun < options.seeds && performance.now() + tookMs / 2 < endMs;) {
        if (!canRun || (options.stopAtFirst && failures.length > 0)) return;
        const beganMs = performance.now();
        await runBatch();
        tookMs = performance.now() - beganMs;
      }
    };
    await Promise.all(Array.from({ length: options.workers }, work));
    console.log([`${ended} seeds of ${subject}, ${failures.length} failed`, ...failures].join('\n'));
    return { seeds: ended, failures };
  };
}

/** A failure that names no seed, such as that of a property or of a count over many seeds, needs its whole batch. */
export function describeBatchFailures(subject: string, output: string, from: number, seeds: number): string[] {
  const failed = Array.from(output.matchAll(/^ FAIL .*(?:\n(?! FAIL ).*)?/gm), ([text]) => text.slice(6).trim());
  if (failed.length === 0) failed.push(`${subject}: its tests crashed, hung or were all skipped`);
  return failed.map((text) => {
    const seed = /TEST_SEED=(\d+)/.exec(text)?.[1];
    return `FAILED: ${text}\n  ${replayCommand(seed === undefined ? { subject, from, seeds } : { subject, seed })}`;
  });
}

function runTests(
  file: string,
  titles: string,
  from: number,
  seeds: number,
): Promise<{ hasExitedCleanly: boolean; output: string }> {
  const { name } = JSON.parse(readFileSync(join(root, file.replace(/\/(src|test)\/.*/, '/package.json')), 'utf8'));
  const args = ['node_modules/vitest/vitest.mjs', 'run', '--project', name, `${file}.long.test.ts`, '-t', titles];
  const env = {
    NODE_COMPILE_CACHE: join(root, 'node_modules/.cache/node'),
    ...process.env,
    NO_COLOR: '1',
    TEST_SET: 'long',
    TEST_SEED: `${from}`,
    TEST_SEEDS: `${seeds}`,
    TEST_STUCK_MS: `${hangsAfterMs}`,
  };
  return new Promise((resolve) => {
    execFile(process.execPath, args, { cwd: root, env, maxBuffer: 2 ** 28 }, (error, stdout, stderr) =>
      resolve({ hasExitedCleanly: error === null, output: stdout + stderr }),
    );
  });
}
