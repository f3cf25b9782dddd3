import { mkdir, mkdtemp, symlink } from 'node:fs/promises';
import { runOrThrow } from '@streambus-testing/harness';
import { type CloudDisk, createCloudDisk } from '../disks/cloud-disk.ts';
import { noteKafkaVersion, type PartContext } from '../figures/part.ts';
import { runCallers, timeAcknowledgement } from '../small-requests/callers.ts';
import { startKafka } from '../small-requests/kafka.ts';
import { startNats } from '../small-requests/nats.ts';
import { findNats } from '../small-requests/nats-servers.ts';
import type { ReplicatedSystem, TopicOptions } from '../small-requests/replicated-system.ts';
import { startStreamBus } from '../small-requests/streambus.ts';
import { coldLimits, kafkaLimits, shortLimits, type WarmUpLimits } from '../warm-up.ts';
import { type Plan, usualPlan } from './plan.ts';

interface Cluster {
  readonly name: string;
  readonly servers: ReplicatedSystem;
  readonly disks: readonly [CloudDisk, CloudDisk, CloudDisk];
}

/** One way to use a cluster. */
interface Variant extends TopicOptions {
  /** Follows the cluster's name. */
  readonly suffix: string;
  readonly partitions?: number;
}

interface Shape {
  readonly id: string;
  readonly callers: number;
  readonly partitions: number;
  readonly clients?: number;
  /** By the name of a peer's cluster. A cluster that is not listed runs plainly. */
  readonly variants: Readonly<Record<string, readonly Variant[]>>;
}

const recordBytes = 1000;
/** A warm JVM still compiles again when its load changes. */
const warmKafkaLimits: WarmUpLimits = { minSeconds: 15, maxSeconds: 60 };
const plain: Variant = { suffix: '' };
const batched: Variant = { suffix: '-batched', isBatched: true };
const unsynced: Variant = { suffix: '-unsynced', flush: 'os' };
/** An application that needs many partitions for its consumers may need only one stream in NATS. */
const oneStream: Variant = { suffix: '-one-stream', partitions: 1 };
const oneBatchedStream: Variant = { suffix: '-one-stream-batched', partitions: 1, isBatched: true };
/** The first shape warms up new servers, so it is the one with the most requests. */
const shapes: readonly Shape[] = [
  {
    id: 'cloud-records-12',
    callers: 50,
    partitions: 12,
    variants: { nats: [plain, batched, oneStream, oneBatchedStream], 'nats-unsynced': [oneStream] },
  },
  {
    id: 'cloud-records-clients',
    callers: 50,
    clients: 50,
    partitions: 12,
    variants: { nats: [oneStream], 'nats-unsynced': [] },
  },
  {
    id: 'cloud-records-1',
    callers: 50,
    partitions: 1,
    variants: { nats: [plain, batched], 'nats-unsynced': [], kafka: [plain, unsynced] },
  },
  { id: 'cloud-records-lone', callers: 1, partitions: 1, variants: { kafka: [plain, unsynced] } },
];

/** Callers that await each record from three servers on cloud disks, beside NATS and Apache Kafka. */
export async function measure(context: PartContext, plan: Plan = usualPlan): Promise<void> {
  const { recorder } = context;
  const clusters = await startClusters(context, plan);
  const windowMs = recorder.size(2000, 300);
  const kafka = clusters.find(({ name }) => name === 'kafka');
  if (kafka !== undefined) await compileKafka(context, kafka.servers, plan.warmUp ?? kafkaLimits);
  for (const shape of shapes) {
    await using topics = new AsyncDisposableStack();
    const loads = [];
    const uses = clusters.flatMap((cluster) =>
      (shape.variants[cluster.name] ?? [plain]).map((variant) => ({ cluster, variant })),
    );
    // Kafka warms up first, so that its compilers are quiet, and the others have not been idle, when the rounds begin.
    for (const { cluster, variant } of uses.toReversed()) {
      const { servers, disks } = cluster;
      const { suffix, partitions = shape.partitions, ...options } = variant;
      const name = cluster.name + suffix;
      const topic = topics.use(
        await servers.createTopic(shape.id + suffix, partitions, { ...options, clients: shape.clients ?? 1 }),
      );
      const call = timeAcknowledgement(topic, recordBytes);
      const run = (durationMs: number) => runCallers(call, shape.callers, servers.pids, durationMs);
      await recorder.warmUp(`${name} in ${shape.id}`, plan.warmUp ?? chooseLimits(cluster, shape), () =>
        run(windowMs / 2),
      );
      await writeBack(disks);
      loads.unshift({ name, disks, run });
    }
    await recorder.compare(shape.id, plan.rounds, loads, async ({ disks, run }) => {
      const latency = disks[0].measureLatency();
      const writesPerDisk = (): number => disks.reduce((sum, disk) => sum + disk.countWrites(), 0) / disks.length;
      const writesBefore = writesPerDisk();
      const { count, perSecond, p50Ms, p99Ms, cpuUs } = await run(windowMs);
      const deviceWrites = (writesPerDisk() - writesBefore) / count;
      await writeBack(disks);
      return { perSecond, p50Ms, p99Ms, p50InOverwrites: p50Ms / latency.overwriteMs, deviceWrites, cpuUs, ...latency };
    });
  }
}

function chooseLimits({ name }: Cluster, shape: Shape): WarmUpLimits {
  if (name.startsWith('nats')) return shortLimits;
  if (shape === shapes[0]) return coldLimits;
  return name === 'kafka' ? warmKafkaLimits : shortLimits;
}

/** What a system has not synced would otherwise be written during another's window. */
async function writeBack(disks: readonly CloudDisk[]): Promise<void> {
  await runOrThrow('sync', '--file-system', ...disks.map(({ path }) => path));
}

/** With syncs, Kafka handles too few requests for its code to be compiled in any reasonable time. */
async function compileKafka({ recorder }: PartContext, kafka: ReplicatedSystem, limits: WarmUpLimits): Promise<void> {
  await using topic = await kafka.createTopic('unsynced', 1, { flush: 'os' });
  const call = timeAcknowledgement(topic, recordBytes);
  await recorder.warmUp('kafka without syncs', limits, () => runCallers(call, 1, [], recorder.size(5000, 300)));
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
  for (const name of ['nats', 'nats-unsynced'] as const) {
    if (!systems.includes(name)) continue;
    const binary = await findNats(context.directory);
    recorder.noteVersion('NATS', await runOrThrow(binary, '--version'));
    await add(name, 'nats', (directory) => startNats(binary, directory, { syncs: name === 'nats' }));
  }
  if (systems.includes('kafka')) {
    await noteKafkaVersion(recorder);
    await add('kafka', 'kafka', startKafka);
  }
  return clusters;
}
