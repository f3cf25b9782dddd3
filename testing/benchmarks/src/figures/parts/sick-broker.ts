import { ownBinary } from '@streambus-testing/harness';
import { noNamespaces } from '@streambus-testing/namespaces';
import { startCluster } from '../../sick-broker/brokers.ts';
import { type Client, commandOf, startClient, tunedSettings } from '../../sick-broker/clients.ts';
import { Machines } from '../../sick-broker/machines.ts';
import { measureIncident, waitUntilHealthy } from '../../sick-broker/measure.ts';
import { partitions } from '../../sick-broker/plan.ts';
import { coldLimits } from '../../warm-up.ts';
import { noteKafkaVersion, type PartContext } from '../part.ts';

/** The crash is last, because it leaves a cold broker. */
const incidents = ['starved', 'silent', 'crash'] as const;
const clientNames = ['librdkafka', 'client'] as const;

/** The delays of clients while one of three brokers has a fault. Timeouts decide them, so there is only one round. */
export async function measure(context: PartContext): Promise<void> {
  if (noNamespaces !== undefined) throw new Error(noNamespaces);
  await noteKafkaVersion(context.recorder);
  // The first run downloads the client, which must not happen beside a cluster.
  await commandOf('librdkafka');
  await measureSystem(context, 'streambus');
  await measureSystem(context, 'kafka');
}

async function measureSystem(
  { recorder, stack: owner, signal }: PartContext,
  system: 'streambus' | 'kafka',
): Promise<void> {
  // After a failure, the owner cleans up, so that the process does not exit while a disk is still mounted.
  const stack = owner.use(new AsyncDisposableStack());
  const machines = await Machines.create(stack, { disks: 'loop', logDirectory: undefined });
  const cluster = await startCluster(stack, machines, { system, binary: ownBinary, flags: [] });
  const { operator, addresses } = cluster;
  await operator.call('createTopic', addresses, 'warm-up');
  const clients: Client[] = [];
  for (const name of clientNames) clients.push(await startClient(cluster, name, addresses, tunedSettings));
  const bench = { cluster, clients, signal };
  await waitUntilHealthy(bench);
  const flood = { recordBytes: 100, callers: 10, partitions };
  const windowSeconds = recorder.size(3, 0.5);
  await recorder.warmUp(`${system} before its faults`, coldLimits, async () => ({
    perSecond: (await operator.call('flood', addresses, 'warm-up', flood, windowSeconds * 1000)) / windowSeconds,
  }));
  await waitUntilHealthy(bench);
  const durationMs = recorder.size(12_000, 500);
  for (const name of incidents) {
    const delays = await measureIncident(bench, { name, victim: 'other', durationMs, awaitsReturn: name !== 'crash' });
    for (const { name: client, longestMs, settledP99Ms } of delays) {
      if (longestMs === Infinity) throw new Error(`records of ${client} have not arrived in ${system} after ${name}`);
      recorder.add(`${name}-${client}`, system, { longestMs, settledP99Ms });
    }
  }
  await stack.disposeAsync();
}
