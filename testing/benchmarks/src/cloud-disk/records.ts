import { mkdir, mkdtemp, symlink } from 'node:fs/promises';
import { runOrThrow } from '@streambus-testing/harness';
import { type CloudDisk, createCloudDisk } from '../disks/cloud-disk.ts';
import { noteKafkaVersion, type PartContext } from '../figures/part.ts';
import { runCallers, timeAcknowledgement } from '../small-requests/callers.ts';
import { startKafka } from '../small-requests/kafka.ts';
import { startNats } from '../small-requests/nats.ts';
import { findNats } from '../small-requests/nats-servers.ts';
import type { ReplicatedSystem } from '../small-requests/replicated-system.ts';
import { startStreamBus } from '../small-requests/streambus.ts';
import { coldLimits, shortLimits, type WarmUpLimits } from '../warm-up.ts';
import { type Plan, usualPlan } from './plan.ts';

interface Cluster {
  readonly name: string;
  readonly servers: ReplicatedSystem;
  readonly disks: readonly [CloudDisk, CloudDisk, CloudDisk];
}

const recordBytes = 1000;
/** Three JVMs that share two cores compile for more than a minute. */
const kafkaLimits: WarmUpLimits = { minSeconds: 90, maxSeconds: 150 };
/** The first shape warms up new servers, so it is the one with the most requests. */
const shapes = [
  { id: 'cloud-records-12', callers: 50, partitions: 12 },
  { id: 'cloud-records-1', callers: 50, partitions: 1 },
  { id: 'cloud-records-lone', callers: 1, partitions: 1 },
] as const;

/** Callers that await each record from three servers on cloud disks, beside NATS and Apache Kafka. */
export async function measure(context: PartContext, plan: Plan = usualPlan): Promise<void> {
  const { recorder } = context;
  const clusters = await startClusters(context, plan);
  const windowMs = recorder.size(3000, 300);
  const kafka = clusters.find(({ name }) => name === 'kafka');
  if (kafka !== undefined) await compileKafka(context, kafka.servers, plan.warmUp ?? kafkaLimits);
  for (const shape of shapes) {
    await using topics = new AsyncDisposableStack();
    const loads = [];
    // Kafka warms up first, so that its compilers are quiet, and the others have not been idle, when the rounds begin.
    for (const { partitions, ...cluster } of listLoads(clusters, shape.partitions).toReversed()) {
      const topic = topics.use(await cluster.servers.createTopic(`${shape.id}-${partitions}`, partitions));
      const call = timeAcknowledgement(topic, recordBytes);
      const run = (durationMs: number) => runCallers(call, shape.callers, cluster.servers.pids, durationMs);
      const isCold = cluster.name === 'kafka' || (shape === shapes[0] && !cluster.name.startsWith('nats'));
      const limits = plan.warmUp ?? (isCold ? coldLimits : shortLimits);
      await recorder.warmUp(`${cluster.name} in ${shape.id}`, limits, () => run(windowMs / 3));
      loads.unshift({ ...cluster, run });
    }
    await recorder.compare(shape.id, plan.rounds, loads, async ({ disks, run }) => {
      const latency = disks[0].measureLatency();
      const writesPerDisk = (): number => disks.reduce((sum, disk) => sum + disk.countWrites(), 0) / disks.length;
      const writesBefore = writesPerDisk();
      const { count, perSecond, p50Ms, p99Ms, cpuUs } = await run(windowMs);
      const deviceWrites = (writesPerDisk() - writesBefore) / count;
      return { perSecond, p50Ms, p99Ms, p50InOverwrites: p50Ms / latency.overwriteMs, deviceWrites, cpuUs, ...latency };
    });
  }
}

/** With syncs, Kafka handles too few requests for its code to be compiled in any reasonable time. */
async function compileKafka({ recorder }: PartContext, kafka: ReplicatedSystem, limits: WarmUpLimits): Promise<void> {
  await using topic = await kafka.createTopic('unsynced', 1, { flush: 'os' });
  const call = timeAcknowledgement(topic, recordBytes);
  await recorder.warmUp('kafka without syncs', limits, () => runCallers(call, 1, [], recorder.size(5000, 300)));
}

/** An application that needs many partitions for its consumers may need only one NATS stream. */
function listLoads(clusters: readonly Cluster[], partitions: number): (Cluster & { readonly partitions: number })[] {
  return clusters.flatMap((cluster) => [
    { ...cluster, partitions },
    ...(cluster.name === 'nats' && partitions > 1 ? [{ ...cluster, name: 'nats-one-stream', partitions: 1 }] : []),
  ]);
}

async function startClusters(context: PartContext, { systems, checkouts }: Plan): Promise<Cluster[]> {
  const { recorder, stack } = context;
  const clusters: Cluster[] = [];
  /** @param prefix - the server with an id keeps its data in `PREFIX-ID`, which becomes a link to its own disk */
  const add = async (name: string, prefix: string, start: (directory: string) => Promise<ReplicatedSystem>) => {
    const directory = await mkdtemp(`${context.directory}/${prefix}-`);
    const disks = await Promise.all([createCloudDisk(stack), createCloudDisk(stack), createCloudDisk(stack)]);
    for (const [index, { path }] of disks.entries()) {
      await mkdir(`${path}/data`);
      await symlink(`${path}/data`, `${directory}/${prefix}-${index + 1}`);
    }
    clusters.push({ name, disks, servers: stack.use(await start(directory)) });
  };
  if (systems.includes('streambus')) await add('streambus', 'broker', startStreamBus);
  for (const { name, binary } of checkouts) await add(name, 'broker', (directory) => startStreamBus(directory, binary));
  if (systems.includes('nats')) {
    const binary = await findNats(context.directory);
    recorder.noteVersion('NATS', await runOrThrow(binary, '--version'));
    await add('nats', 'nats', (directory) => startNats(binary, directory));
  }
  if (systems.includes('kafka')) {
    await noteKafkaVersion(recorder);
    await add('kafka', 'kafka', startKafka);
  }
  return clusters;
}
