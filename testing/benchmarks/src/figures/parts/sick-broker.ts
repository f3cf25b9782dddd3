import { setTimeout as sleep } from 'node:timers/promises';
import { ownBinary, runOrThrow, runProgram } from '@streambus-testing/harness';
import { noNamespaces } from '@streambus-testing/namespaces';
import { type Cluster, startCluster } from '../../sick-broker/brokers.ts';
import { type Client, type ClientName, commandOf, startClient, tunedSettings } from '../../sick-broker/clients.ts';
import { Machines } from '../../sick-broker/machines.ts';
import { type Bench, chooseTarget, measureIncident, waitUntilHealthy } from '../../sick-broker/measure.ts';
import { partitions, type System } from '../../sick-broker/plan.ts';
import { findNats } from '../../small-requests/nats-servers.ts';
import { coldLimits, kafkaLimits } from '../../warm-up.ts';
import { noteKafkaVersion, type PartContext } from '../part.ts';

/** The crashes are last, because they leave cold brokers. */
const faults = [
  { id: 'none', name: 'none', victim: 'other' },
  { id: 'starved', name: 'starved', victim: 'other' },
  { id: 'silent', name: 'silent', victim: 'other' },
  { id: 'crash', name: 'crash', victim: 'other' },
  { id: 'controller-crash', name: 'crash', victim: 'controller' },
] as const;
const rounds = 3;

type Fault = (typeof faults)[number];

/** The delays of clients while one of three brokers has a fault. The systems run one after the other. */
export async function measure(context: PartContext): Promise<void> {
  if (noNamespaces !== undefined) throw new Error(noNamespaces);
  const { recorder, directory } = context;
  await noteKafkaVersion(recorder);
  await noteClientVersion(context);
  const natsBinary = await findNats(directory);
  recorder.noteVersion('NATS', await runOrThrow(natsBinary, '--version'));
  const series = faults.flatMap((fault) => Array.from({ length: recorder.size(rounds, 1) }, () => fault));
  await measureBrokers(context, 'streambus', series);
  await measureBrokers(context, 'kafka', series);
  await measureNats(context, natsBinary, series);
}

/** The first run also downloads the client, which must not happen beside a cluster. */
async function noteClientVersion({ recorder }: PartContext): Promise<void> {
  const { command, environment = {} } = await commandOf('librdkafka');
  const script = 'import confluent_kafka; print(confluent_kafka.libversion()[0])';
  const { stdout } = await runProgram(command, ['-c', script], { environment });
  recorder.noteVersion("confluent-kafka's librdkafka", stdout.toString());
}

/** One warm cluster has all faults. */
async function measureBrokers(
  context: PartContext,
  system: 'streambus' | 'kafka',
  series: readonly Fault[],
): Promise<void> {
  const { recorder } = context;
  await using stack = openStack(context);
  const cluster = await startServers(stack, system, ownBinary);
  const { operator, addresses } = cluster;
  await operator.call('createTopic', addresses, 'warm-up');
  const bench = await startClients(context, cluster, ['librdkafka', 'client'], addresses);
  await waitUntilHealthy(bench);
  const flood = { recordBytes: 100, callers: 10, partitions };
  const windowSeconds = recorder.size(3, 0.5);
  await recorder.warmUp(`${system} before its faults`, system === 'kafka' ? kafkaLimits : coldLimits, async () => ({
    perSecond: (await operator.call('flood', addresses, 'warm-up', flood, windowSeconds * 1000)) / windowSeconds,
  }));
  await waitUntilHealthy(bench);
  for (const [index, fault] of series.entries())
    await recordFault(context, bench, fault, fault.name !== 'none' && index < series.length - 1);
}

/** NATS does not move leaders back, so each fault gets a new cluster. It has no code to compile. */
async function measureNats(context: PartContext, binary: string, series: readonly Fault[]): Promise<void> {
  const { recorder, signal } = context;
  for (const fault of series) {
    await using stack = openStack(context);
    const cluster = await startServers(stack, 'nats', binary);
    // Its client uses only its first server, and gets a healthy one.
    const { victim } = await chooseTarget(cluster, fault.victim);
    const addresses = [...cluster.addresses.filter((address) => address !== victim.address), victim.address];
    // With its default timeouts, the client would decide the delays instead of the servers.
    const bench = await startClients(context, cluster, ['nats-tuned'], addresses);
    await sleep(recorder.size(3000, 0), undefined, { signal });
    await waitUntilHealthy(bench);
    await recordFault(context, bench, fault, false);
  }
}

/** After an interruption, the part's stack cleans up, so that the process does not exit while a server still runs. */
function openStack({ stack }: PartContext): AsyncDisposableStack {
  return stack.use(new AsyncDisposableStack());
}

/** No fault here concerns a disk, so Kafka runs as it usually does. Syncs would nearly overload it. */
async function startServers(stack: AsyncDisposableStack, system: System, binary: string): Promise<Cluster> {
  const machines = await Machines.create(stack, { disks: 'shared', logDirectory: undefined });
  return await startCluster(stack, machines, { system, binary, flags: [], kafkaSyncs: false });
}

async function startClients(
  { signal }: PartContext,
  cluster: Cluster,
  names: readonly ClientName[],
  addresses: readonly string[],
): Promise<Bench> {
  const clients: Client[] = [];
  for (const name of names) clients.push(await startClient(cluster, name, addresses, tunedSettings));
  return { cluster, clients, signal };
}

async function recordFault(
  { recorder }: PartContext,
  bench: Bench,
  { id, name, victim }: Fault,
  awaitsReturn: boolean,
): Promise<void> {
  const { system } = bench.cluster;
  const delays = await measureIncident(bench, { name, victim, durationMs: recorder.size(12_000, 500), awaitsReturn });
  for (const { name: client, longestMs, settledP99Ms } of delays) {
    if (longestMs === Infinity) throw new Error(`records of ${client} have not arrived in ${system} after ${id}`);
    // NATS's client is compared with ours.
    recorder.add(`sick-${id}-${client === 'librdkafka' ? client : 'client'}`, system, { longestMs, settledP99Ms });
  }
}
