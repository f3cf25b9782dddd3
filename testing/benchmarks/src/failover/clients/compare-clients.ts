import { fileURLToPath } from 'node:url';
import { connect } from '@streambus/client';
import { type BrokerProcesses, runProgram, startLineProcess } from '@streambus-testing/harness';
import { createClusterTopic, whenInSync } from '../../broker/cluster-calls.ts';
import { clientNames } from '../../clients/driven-client.ts';
import { type ClientReport, ObservedClient } from './observed-client.ts';

/** What one client did while brokers were killed, held against what the cluster has in the end. */
export interface ClientResult {
  readonly client: string;
  readonly kills: number;
  readonly report: ClientReport;
  /** Reported as sent, and not there. */
  readonly missing: number;
  /** There more than once. */
  readonly doubled: number;
  /** There behind a later one of their partition. */
  readonly disordered: number;
  /** Acknowledged, and never given to the group. */
  readonly unread: number;
  /** Given to the group more than once. */
  readonly reread: number;
}

/** How brokers are killed. */
export interface KillPlan {
  readonly minutes: number;
  /** From one kill to the next, at least: all replicas have to be in sync before. */
  readonly killEverySeconds: number;
}

const python = process.env['PYTHON'] ?? 'python3';
const names = { ...clientNames, librdkafka: 'librdkafka (confluent-kafka)' } as const;

/** The clients that can be compared. */
export const comparedClients = Object.keys(names) as readonly (keyof typeof names)[];

const partitions = 6;
const lookEveryMs = 10;
/** How long a client may take for its last responses, and its group for the last records. */
const endMs = 90_000;

/** Whether the client is installed. */
export async function isInstalled(client: keyof typeof names): Promise<boolean> {
  if (client !== 'librdkafka') return true;
  const { code } = await runProgram(python, ['-c', 'import confluent_kafka']).catch(() => ({ code: 1 }));
  return code === 0;
}

/** Kills one broker after the other while each of these clients has a producer and a group at work, on a topic of its own. */
export async function tryClients(
  cluster: BrokerProcesses,
  clients: readonly (keyof typeof names)[],
  { minutes, killEverySeconds }: KillPlan,
): Promise<readonly ClientResult[]> {
  await using stack = new AsyncDisposableStack();
  const [first = 1] = cluster.ids;
  const inSync = async (address: number): Promise<void> => {
    for (const client of clients) await whenInSync(address, client);
  };
  for (const name of clients)
    await createClusterTopic(cluster.of(first).port, { name, partitions, replicas: cluster.ids });
  await inSync(cluster.of(first).port);
  const programs = clients.map((client) => stack.use(startClient(client, cluster.bootstrap)));
  for (const program of programs)
    await program.until('the client reads', (lines) => lines.some((line) => line.startsWith('read ')), endMs);
  const observed = programs.map((program) => new ObservedClient(program));
  const timer = setInterval(() => {
    for (const client of observed) client.look();
  }, lookEveryMs);
  let kills = 0;
  for (const endsMs = performance.now() + minutes * 60_000; performance.now() < endsMs; kills++) {
    const nextMs = performance.now() + killEverySeconds * 1000;
    await until(() => performance.now() >= nextMs);
    const id = cluster.ids[kills % cluster.ids.length] ?? first;
    await cluster.of(id).kill();
    await cluster.start(id);
    await inSync(cluster.of(id).port);
  }
  const silences = observed.map((client) => client.report().silenceMs);
  for (const client of observed) client.stop();
  await until(() => observed.every(({ hasSent }) => hasSent), endMs);
  await until(() => observed.every(({ hasReadAll }) => hasReadAll), endMs);
  clearInterval(timer);
  const results: ClientResult[] = [];
  for (const [index, client] of clients.entries()) {
    const report = {
      ...(observed[index] as ObservedClient).report(),
      silenceMs: silences[index] ?? { send: 0, read: 0 },
    };
    results.push({ client: names[client], kills, ...(await evaluate(cluster.bootstrap, client, report)) });
  }
  return results;
}

function startClient(client: keyof typeof names, bootstrap: string): ReturnType<typeof startLineProcess> {
  const pathOf = (name: string): string => fileURLToPath(new URL(name, import.meta.url));
  const parameters = [bootstrap, client, String(partitions)];
  if (client === 'librdkafka') return startLineProcess(python, [pathOf('./librdkafka.py'), ...parameters]);
  return startLineProcess(process.execPath, [
    '--conditions=@streambus/source',
    pathOf('./drive.ts'),
    client,
    ...parameters,
  ]);
}

/** Reads everything without a group. */
async function evaluate(
  bootstrap: string,
  topic: string,
  report: ClientReport,
): Promise<Omit<ClientResult, 'client' | 'kills'>> {
  await using cluster = connect(bootstrap.split(','));
  const there = new Set<number>();
  const highest = new Map<number, number>();
  let doubled = 0;
  let disordered = 0;
  for await (const { partition, value } of cluster.read(topic, { until: 'end' })) {
    const number = Number(String(value));
    if (there.has(number)) doubled++;
    else if (number < (highest.get(partition) ?? -1)) disordered++;
    there.add(number);
    highest.set(partition, Math.max(number, highest.get(partition) ?? -1));
  }
  const read = new Set(report.read);
  return {
    report,
    doubled,
    disordered,
    missing: report.acknowledged.filter((number) => !there.has(number)).length,
    unread: report.acknowledged.filter((number) => there.has(number) && !read.has(number)).length,
    reread: report.read.length - read.size,
  };
}

async function until(test: () => boolean, timeoutMs = Number.POSITIVE_INFINITY): Promise<void> {
  const endsMs = performance.now() + timeoutMs;
  while (!test() && performance.now() < endsMs) await new Promise((resolve) => setTimeout(resolve, lookEveryMs));
}
