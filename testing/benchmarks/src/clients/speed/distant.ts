import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { connect } from '@streambus/client';
import { freePort, makeTemporaryDirectory, startBrokerProcess, startTcpProxy } from '@streambus-testing/harness';
import { median } from '../../statistics.ts';
import { printTable } from '../../table.ts';
import { run, type SpeedPlan } from './measure.ts';

/** What one client sends. */
export interface PacedLoad {
  readonly bootstrap: string;
  readonly roundTripMs: number;
  readonly topic: string;
  readonly partitions: number;
  readonly perSecond: number;
}

const roundTripsMs = [50, 500];
const partitionCounts = [1, 6];
const rates = [5, 20, 100];
const driver = fileURLToPath(new URL('./drive-paced.ts', import.meta.url));

/** Measures and prints the time of a `send` to a broker behind a proxy that delays both directions. */
export async function measureDistant(
  stack: AsyncDisposableStack,
  plan: Pick<SpeedPlan, 'clients' | 'packed' | 'nodeFlags' | 'rounds' | 'windowMs'>,
): Promise<void> {
  const clients = plan.clients.filter((client) => /^(streambus(@|$)|kafkajs|platformatic)/.test(client));
  const { path: directory } = stack.use(await makeTemporaryDirectory());
  const loads: PacedLoad[] = [];
  for (const roundTripMs of roundTripsMs) loads.push(...(await startDistantBroker(stack, directory, roundTripMs)));
  const rounds = new Map(clients.map((client): [string, number[][]] => [client, []]));
  for (let round = 0; round < plan.rounds; round++)
    for (const client of round % 2 === 0 ? clients : clients.toReversed()) {
      const [module = client, label = ''] = client.split('@');
      const flags = [...plan.nodeFlags, '--conditions=@streambus/source'];
      const parameters = [...flags, driver, module, plan.windowMs, JSON.stringify(loads)];
      rounds.get(client)?.push(await run<number[]>(process.execPath, parameters, plan.packed.get(label)));
    }
  const timeOf = (client: string, index: number): number =>
    median(rounds.get(client)?.map((times) => times[index] ?? Number.NaN) ?? []);
  printTable(
    'single records to a distant StreamBus broker: from sending one to its acknowledgement',
    ['round trip ms', 'partitions', 'sends/s', 'client', 'p50 ms', 'of kafkajs'],
    loads.flatMap(({ roundTripMs, partitions, perSecond }, index) =>
      clients.map((client) => [
        ...[`${roundTripMs}`, `${partitions}`, `${perSecond}`, client],
        ...[timeOf(client, index).toFixed(1), (timeOf(client, index) / timeOf('kafkajs', index)).toFixed(3)],
      ]),
    ),
  );
}

/** @returns the loads for it, whose topics it has */
async function startDistantBroker(
  stack: AsyncDisposableStack,
  directory: string,
  roundTripMs: number,
): Promise<PacedLoad[]> {
  const port = await freePort();
  const proxy = stack.use(await startTcpProxy(port, { delayMs: roundTripMs / 2 }));
  const bootstrap = `127.0.0.1:${proxy.port}`;
  const settings = ['flush.policy=os', `kafka.advertise=${bootstrap}`];
  stack.use(await startBrokerProcess({ dataDir: join(directory, `${roundTripMs}`), kafkaPort: port, settings }));
  const loads = partitionCounts.flatMap((partitions) =>
    rates.map((perSecond) => ({
      bootstrap,
      roundTripMs,
      topic: `paced-${partitions}-${perSecond}`,
      partitions,
      perSecond,
    })),
  );
  await using cluster = connect(bootstrap);
  await Promise.all(loads.map(({ topic, partitions }) => cluster.admin.createTopic(topic, { partitions })));
  return loads;
}
