import { parentPort, workerData } from 'node:worker_threads';
import { trackLeftovers } from '../world/leftovers.ts';
import type { WorkerSettings } from './swarm.ts';

/** Runs the seeds that it is given, one after the other, and reports on each. */
const { planted, kinds } = workerData as WorkerSettings;
// Refusals are part of every run, and their stacks are not read; an unexpected error is run again with --seed.
Error.stackTraceLimit = 0;
if (planted !== undefined) {
  const { plant } = await import('../plant/plant.ts');
  plant(planted);
}
const { runSeed } = await import('../run/run-seed.ts');
const { configurationOf } = await import('../setup/draw-configuration.ts');
const releaseLeftovers = trackLeftovers();

parentPort?.on('message', async (seed: number) => {
  const { subject, focus } = kinds[seed % kinds.length] ?? {};
  parentPort?.postMessage(await runSeed(seed, { configuration: configurationOf(seed, subject, focus) }));
  releaseLeftovers();
});
parentPort?.postMessage('ready');
