import { runOrThrow } from '@streambus-testing/harness';
import { connect } from '../clients/streambus-package.ts';
import { type CloudDisk, createCloudDisk } from '../disks/cloud-disk.ts';
import { notePackageVersion, type PartContext } from '../figures/part.ts';
import { pickInTurn } from '../pick-in-turn.ts';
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
  /** The number of clients, among which the callers are divided. */
  readonly clients: number;
}

type Start = (directory: string) => Promise<Contender<WorkQueue>>;

const manyCallers = 50;
const concurrency = 100;
const starts: Record<(typeof jobSystems)[number], Start> = {
  streambus: (directory) => startStreamBus(directory),
  bullmq: (directory) => startBullMq(directory, 'always'),
  'bullmq-workers': (directory) => startBullMq(directory, 'always', 4),
  'bullmq-everysec': (directory) => startBullMq(directory, 'everysec'),
  'pg-boss': (directory) => startPgBoss(manyCallers, { directory }),
  'pg-boss-polling': (directory) => startPgBoss(manyCallers, { directory, notifies: false }),
  'pg-boss-batched': (directory) => startPgBoss(manyCallers, { directory, notifies: false, batchesAdds: true }),
  graphile: (directory) => startGraphileWorker(manyCallers, { directory }),
  'graphile-batched': (directory) => startGraphileWorker(manyCallers, { directory, batchesAdds: true }),
};
/** These also run with a client for each caller. With PostgreSQL, each caller has its own connection anyway. */
const namesWithClients: Readonly<Record<string, string>> = {
  streambus: 'streambus-clients',
  'bullmq-workers': 'bullmq-clients',
};
let queues = 0;

/** Jobs on one server with a cloud disk, beside BullMQ, pg-boss and Graphile Worker. */
export async function measure(context: PartContext, plan: Plan = usualPlan): Promise<void> {
  const { recorder } = context;
  const systems = await startSystems(context, plan);
  // pg-boss's worker finds the last job up to half a second late, so its window is ten times as long.
  const windowMs = ({ name }: System): number => recorder.size(name.startsWith('pg-boss') ? 5000 : 2500, 300);
  for (const callers of [manyCallers, 1]) {
    const id = callers === 1 ? 'cloud-jobs-lone' : 'cloud-jobs';
    // Only the first load finds a new server, and only brokers compile their code.
    const isCold = ({ name, clients }: System): boolean =>
      callers > 1 && clients === 1 && (name === 'streambus' || !(name in starts));
    // A lone caller's adds cannot be joined, and one worker keeps up with it.
    const compared = systems.filter(({ name }) => callers > 1 || !/-(batched|workers|clients)$/.test(name));
    for (const system of compared) {
      const limits = plan.warmUp ?? (isCold(system) ? coldLimits : shortLimits);
      await recorder.warmUp(`${system.name} in ${id}`, limits, () => runJobs(system, callers, recorder.size(700, 60)));
    }
    await recorder.compare(id, plan.rounds, compared, async (system) => {
      const latency = system.disk.measureLatency();
      const { perSecond, addsPerSecond, p50Ms, p99Ms, deviceWrites } = await runJobs(system, callers, windowMs(system));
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
    systems.push({ name, server, disk, clients: 1 });
    const nameWithClients = namesWithClients[name];
    if (nameWithClients !== undefined) systems.push({ name: nameWithClients, server, disk, clients: manyCallers });
    for (const [product, version] of Object.entries(server.versions ?? {})) recorder.noteVersion(product, version);
  };
  for (const name of jobSystems) if (plan.systems.includes(name)) await add(name, starts[name]);
  for (const { name, binary } of plan.checkouts)
    await add(name, (directory) => startStreamBus(directory, { binary, connect }));
  const has = (prefix: string): boolean => plan.systems.some((name) => name.startsWith(prefix));
  if (has('bullmq')) recorder.noteVersion('Redis', await runOrThrow('redis-server', '--version'));
  for (const name of ['bullmq', 'pg-boss']) if (has(name)) notePackageVersion(recorder, name);
  if (has('graphile')) notePackageVersion(recorder, 'graphile-worker');
  return systems;
}

/** The latencies are those of `add`. The rate and the writes count until the server has the result of the last job. */
async function runJobs({ server, disk, clients }: System, callers: number, durationMs: number) {
  await using stack = new AsyncDisposableStack();
  const name = `cloud-${++queues}`;
  const handles: WorkQueue[] = [];
  while (handles.length < clients) handles.push(stack.use(await server.openQueue(name, 1)));
  const worker = await startWorker(pickInTurn(handles, 0), concurrency, () => undefined);
  let jobs = 0;
  const add = async (caller: number): Promise<number> => {
    const startMs = performance.now();
    await pickInTurn(handles, caller).add({ index: jobs++, padding }, {});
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
