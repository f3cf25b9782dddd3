import { parseArgs } from 'node:util';
import { makeTemporaryDirectory, startBrokerProcesses } from '@streambus-testing/harness';
import {
  createTurnReports,
  startTracedBroker,
  type TurnReport,
  type TurnReports,
  tracedOptions,
} from '@streambus-testing/harness/turns';
import { printMachine } from '../src/machine.ts';
import { clusterLoads } from '../src/turns/cluster-loads.ts';
import { loads } from '../src/turns/loads.ts';
import { schemaLoads } from '../src/turns/schema-loads.ts';

/** The longest turns of a broker's event loop while clients ask for thousands of things at once, and what ran in them. */
const { values } = parseArgs({
  options: { only: { type: 'string', default: '' }, cluster: { type: 'boolean', default: false } },
});
// As the streambus command sets it, which this does not run.
process.env['UV_THREADPOOL_SIZE'] ??= '34';
printMachine();
await using directory = await makeTemporaryDirectory();

function print(name: string, { count, longest }: TurnReport): void {
  console.log(`\n${name}: ${count === 0 ? 'no long turn' : `${count} long turns, up to ${longest[0]?.ms} ms`}`);
  for (const { ms, causes } of longest) {
    console.log(`  ${ms} ms`);
    for (const cause of causes) console.log(`    ${cause}`);
  }
}

async function measure(name: string, pid: number, reports: TurnReports, load: () => Promise<unknown>): Promise<void> {
  if (!name.includes(values.only)) return;
  await load();
  // What the change causes afterwards belongs to it.
  await new Promise((resolve) => setTimeout(resolve, 1000));
  print(name, await reports.ask(pid));
}

if (!values.cluster) {
  const { broker, reports } = await startTracedBroker({ dataDir: directory.path });
  print('start', await reports.ask(broker.pid));
  for (const [name, load] of Object.entries({ ...loads, ...schemaLoads }))
    await measure(name, broker.pid, reports, () => load(broker));
  await broker.stop();
  print('stop', await reports.next());
} else {
  const reports = createTurnReports();
  await using cluster = await startBrokerProcesses({
    dataDir: directory.path,
    binary: tracedOptions.binary,
    nodeOptions: (id) => tracedOptions.nodeOptions.slice(0, id === 1 ? 2 : 1),
    onStderr(id, text) {
      if (id === 1) reports.onStderr(text);
    },
    readyTimeoutMs: 120_000,
  });
  const { pid } = cluster.of(1);
  print('start', await reports.ask(pid));
  for (const [name, load] of Object.entries(clusterLoads)) await measure(name, pid, reports, () => load(cluster));
}
printMachine();
