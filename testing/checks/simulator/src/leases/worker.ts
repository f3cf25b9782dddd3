import { setImmediate } from 'node:timers/promises';
import { parentPort, workerData } from 'node:worker_threads';
import { replaceAdapters } from '../product/adapters/replace-adapters.ts';
import { trackLeftovers } from '../world/leftovers.ts';

/** Runs the seeds that it is given, one after the other, and reports the failures of each. */
const planted = workerData as string | undefined;
// Errors are part of every run, and their stacks cost time.
Error.stackTraceLimit = 0;
replaceAdapters(() => {});
if (planted !== undefined) (await import('../plant/plant.ts')).plant(planted);
const { runWays } = await import('./run-ways.ts');
const releaseLeftovers = trackLeftovers();

parentPort?.on('message', async (seed: number) => {
  const failures = await runWays(seed);
  releaseLeftovers();
  // Node reports a rejection that is not handled only now. It ends this worker, and fails this seed.
  await setImmediate();
  parentPort?.postMessage(failures);
});
parentPort?.postMessage('ready');
