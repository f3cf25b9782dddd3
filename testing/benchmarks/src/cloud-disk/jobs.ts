import { runOrThrow } from '@streambus-testing/harness';
import { connect } from '../clients/streambus-package.ts';
import { type CloudDisk, createCloudDisk } from '../disks/cloud-disk.ts';
import { notePackageVersion, type PartContext } from '../figures/part.ts';
import { startBullMq } from '../queues/bullmq.ts';
import type { Contender, WorkQueue } from '../queues/contender.ts';
import { startGraphileWorker } from '../queues/graphile-worker.ts';
import { padding, startWorker } from '../queues/measure.ts';
import { startPgBoss } from '../queues/pg-boss.ts';
import { startStreamBus } from '../queues/streambus.ts';
import { runCallers } from '../small-requests/callers.ts';
import { coldLimits, shortLimits } from '../warm-up.ts';
import { jobSystems, type Plan, usualPlan } from './plan.ts';

interface System {
  readonly name: string;
  readonly server: Contender<WorkQueue>;
  readonly disk: CloudDisk;
}

type Start = (directory: string) => Promise<Contender<WorkQueue>>;

const manyCallers = 50;
const concurrency = 100;
const starts: Record<(typeof jobSystems)[number], Start> = {
  streambus: (directory) => startStreamBus(directory),
  bullmq: (directory) => startBullMq(directory, 'always'),
  'pg-boss': (directory) => startPgBoss(manyCallers, { directory }),
  'pg-boss-polling': (directory) => startPgBoss(manyCallers, { directory, notifies: false }),
  graphile: (directory) => startGraphileWorker(manyCallers, { directory }),
  'graphile-batched': (directory) => startGraphileWorker(manyCallers, { directory, batchesAdds: true }),
};
let queues = 0;

/** Jobs on one server with a cloud disk, beside BullMQ, pg-boss and Graphile Worker. */
export async function measure(context: PartContext, plan: Plan = usualPlan): Promise<void> {
  const { recorder } = context;
  const systems = await startSystems(context, plan);
  // A worker that polls finds the last job up to half a second late, so a window is ten times as long.
  const windowMs = recorder.size(5000, 300);
  for (const callers of [manyCallers, 1]) {
    const id = callers === 1 ? 'cloud-jobs-lone' : 'cloud-jobs';
    // Only the first load finds a new server, and only brokers compile their code.
    const isCold = ({ name }: System): boolean => callers > 1 && (name === 'streambus' || !(name in starts));
    // A lone caller's adds cannot be joined.
    const compared = systems.filter(({ name }) => callers > 1 || name !== 'graphile-batched');
    for (const system of compared) {
      const limits = plan.warmUp ?? (isCold(system) ? coldLimits : shortLimits);
      await recorder.warmUp(`${system.name} in ${id}`, limits, () => runJobs(system, callers, windowMs / 5));
    }
    await recorder.compare(id, plan.rounds, compared, async (system) => {
      const latency = system.disk.measureLatency();
      const { perSecond, addsPerSecond, p50Ms, p99Ms, deviceWrites } = await runJobs(system, callers, windowMs);
      const p50InOverwrites = p50Ms / latency.overwriteMs;
      return { perSecond, addsPerSecond, p50Ms, p99Ms, p50InOverwrites, deviceWrites, ...latency };
    });
  }
}

async function startSystems({ recorder, stack }: PartContext, plan: Plan): Promise<System[]> {
  const systems: System[] = [];
  const add = async (name: string, start: Start): Promise<void> => {
    const disk = await createCloudDisk(stack);
    const server = stack.use(await start(disk.path));
    // initdb leaves its files in the page cache, from which they would be written during a round.
    await runOrThrow('sync', '--file-system', disk.path);
    systems.push({ name, server, disk });
    for (const [product, version] of Object.entries(server.versions ?? {})) recorder.noteVersion(product, version);
  };
  for (const name of jobSystems) if (plan.systems.includes(name)) await add(name, starts[name]);
  for (const { name, binary } of plan.checkouts)
    await add(name, (directory) => startStreamBus(directory, { binary, connect }));
  if (plan.systems.includes('bullmq')) recorder.noteVersion('Redis', await runOrThrow('redis-server', '--version'));
  for (const name of ['bullmq', 'pg-boss', 'graphile-worker']) notePackageVersion(recorder, name);
  return systems;
}

/** The latencies are those of `add`. The rate and the writes count until the server has the result of the last job. */
async function runJobs({ server, disk }: System, callers: number, durationMs: number) {
  await using queue = await server.openQueue(`cloud-${++queues}`, 1);
  const worker = await startWorker(queue, concurrency, () => undefined);
  let jobs = 0;
  const add = async (): Promise<number> => {
    const startMs = performance.now();
    await queue.add({ index: jobs++, padding }, {});
    return performance.now() - startMs;
  };
  // A pool closes its idle connections while the other systems are measured, and opening them is not timed.
  await runCallers(add, callers, [], durationMs / 10);
  await worker.whenFinished(jobs);
  const before = { ms: performance.now(), writes: disk.countWrites() };
  const { count, perSecond: addsPerSecond, p50Ms, p99Ms } = await runCallers(add, callers, [], durationMs);
  await worker.stopAfter(jobs);
  const perSecond = (1000 * count) / (performance.now() - before.ms);
  return { perSecond, addsPerSecond, p50Ms, p99Ms, deviceWrites: (disk.countWrites() - before.writes) / count };
}
