import { runOrThrow } from '@streambus-testing/harness';
import { startBullMq } from '../../queues/bullmq.ts';
import type { Contender } from '../../queues/contender.ts';
import { type Load, measureLatency, measureThroughput } from '../../queues/measure.ts';
import { startStreamBus } from '../../queues/streambus.ts';
import { coldLimits, shortLimits } from '../../warm-up.ts';
import { notePackageVersion, type PartContext } from '../part.ts';

/** Jobs beside BullMQ, whose Redis syncs every write. */
export async function measure({ recorder, stack, directory }: PartContext): Promise<void> {
  notePackageVersion(recorder, 'bullmq');
  recorder.noteVersion('Redis', await runOrThrow('redis-server', '--version'));
  const systems = [
    { ...stack.use(await startStreamBus(directory)), name: 'streambus' },
    { ...stack.use(await startBullMq(directory, 'always')), name: 'bullmq' },
  ];
  // The measured time includes the last job's backoff, so that is short.
  const plan = { callers: 50, concurrency: 100, retrySeconds: 0.1, rate: 200, seconds: recorder.size(2, 0.2) };
  const run = async (system: Contender, load: Load, changes: Partial<typeof plan> = {}) => {
    const { jobsPerSecond, ...others } = await measureThroughput(system, { ...plan, ...changes }, load);
    return { perSecond: jobsPerSecond, ...others };
  };
  for (const load of ['plain', 'retry'] as const) {
    for (const system of systems) {
      const limits = load === 'plain' && system.name === 'streambus' ? coldLimits : shortLimits;
      const window = { seconds: plan.seconds / (load === 'plain' ? 2 : 4) };
      await recorder.warmUp(`${system.name} with ${load} jobs`, limits, () => run(system, load, window));
    }
    await recorder.compare(`jobs-${load}`, 3, systems, (system) => run(system, load));
  }
  await recorder.compare('jobs-lone', 3, systems, (system) => run(system, 'plain', { callers: 1, concurrency: 1 }));
  await recorder.compare('jobs-latency', 3, systems, async (system) => {
    const { p50Ms, p99Ms } = await measureLatency(system, plan);
    return { p50Ms, p99Ms };
  });
}
