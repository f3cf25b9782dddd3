import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { makeTemporaryDirectory, ownBinary, runOrThrow } from '@streambus-testing/harness';
import { noNamespaces } from '@streambus-testing/namespaces';
import { findBinary } from '../src/cluster/start.ts';
import { printMachine } from '../src/machine.ts';
import { OptionError, readInteger, readNumber, readParts } from '../src/options.ts';
import { listDemotions, startCluster } from '../src/sick-broker/brokers.ts';
import {
  type Client,
  canUse,
  clientNames,
  commandOf,
  defaultClients,
  startClient,
  tunedSettings,
} from '../src/sick-broker/clients.ts';
import { measureCost } from '../src/sick-broker/cost.ts';
import { type IncidentName, incidents } from '../src/sick-broker/incidents.ts';
import { type MachineOptions, Machines } from '../src/sick-broker/machines.ts';
import {
  type Bench,
  chooseTarget,
  measureFullLoad,
  measureIncident,
  type VictimKind,
  victims,
  waitUntilHealthy,
} from '../src/sick-broker/measure.ts';
import { type System, systems } from '../src/sick-broker/plan.ts';
import { passes } from '../src/sick-broker/scenarios/findings.ts';
import { runScenario, type ScenarioName, scenarioNames } from '../src/sick-broker/scenarios/run.ts';
import { findNats } from '../src/small-requests/nats-servers.ts';
import { stopSignals } from '../src/stop-signals.ts';

/** What clients notice while one of three brokers is down, slow, silent or cut off. */
const { values } = parseArgs({
  options: {
    systems: { type: 'string' },
    incidents: { type: 'string' },
    victims: { type: 'string' },
    scenarios: { type: 'string' },
    clients: { type: 'string', default: defaultClients.join() },
    seconds: { type: 'string', default: '20' },
    'warm-up': { type: 'string' },
    return: { type: 'boolean', default: false },
    'full-load': { type: 'string' },
    cost: { type: 'string' },
    'librdkafka-settings': { type: 'string', default: tunedSettings.librdkafka },
    'java-settings': { type: 'string', default: tunedSettings.java },
    checkout: { type: 'string' },
    flag: { type: 'string', multiple: true, default: [] },
    logs: { type: 'string' },
  },
});
const names = readParts('clients', values.clients, clientNames);
const durationMs = 1000 * readNumber('seconds', values.seconds);
const fullLoadMinutes =
  values['full-load'] === undefined ? undefined : readNumber('full-load', values['full-load'], 0.1);
const costRounds = values.cost === undefined ? undefined : readInteger('cost', values.cost, 1, 1000);
const warmUpSeconds = values['warm-up'] === undefined ? undefined : readNumber('warm-up', values['warm-up'], 0);
const chosenScenarios =
  values.scenarios === undefined
    ? undefined
    : readParts('scenarios', values.scenarios === 'all' ? undefined : values.scenarios, scenarioNames);
const chosenSystems =
  fullLoadMinutes === undefined && chosenScenarios === undefined && costRounds === undefined
    ? readParts('systems', values.systems, systems)
    : (['streambus'] as const);
const chosenVictims = readParts('victims', values.victims, victims);
const cells = readParts('incidents', values.incidents, Object.keys(incidents) as IncidentName[]).flatMap((name) =>
  chosenVictims.slice(0, name === 'none' ? 1 : undefined).map((victim) => ({ name, victim, durationMs })),
);
const unused = chosenSystems.find((system) => !names.some((name) => canUse(system, name)));
if (unused !== undefined) throw new OptionError(`--clients has no client of ${unused}; add one, or change --systems`);
const streambusBinary = values.checkout === undefined ? ownBinary : findBinary(values.checkout);
if (noNamespaces !== undefined) throw new Error(noNamespaces);

const interruption = new AbortController();
for (const name of stopSignals) process.on(name, () => interruption.abort());
await using tools = await makeTemporaryDirectory();
const natsBinary = chosenSystems.includes('nats') ? await findNats(tools.path) : '';
if (natsBinary !== '') console.log((await runOrThrow(natsBinary, '--version')).trim());
// The first run downloads and compiles clients, which must not happen beside a cluster.
for (const name of chosenScenarios === undefined ? names : [])
  if (chosenSystems.some((system) => canUse(system, name))) await commandOf(name);

printMachine();
if (chosenScenarios !== undefined) await runScenarios(chosenScenarios);
else if (costRounds !== undefined) await runCost(costRounds);
else if (fullLoadMinutes === undefined)
  for (const system of chosenSystems) for (const disks of ['loop', 'cloud'] as const) await runIncidents(system, disks);
else {
  await using stack = new AsyncDisposableStack();
  const demotions = await measureFullLoad(
    await startBench(stack, 'streambus', 'full-load', 'shared'),
    fullLoadMinutes * 60_000,
  );
  console.log(`\n${demotions} demotions in ${fullLoadMinutes} minutes at full load`);
  if (demotions > 0) process.exitCode = 1;
}
printMachine();

async function runScenarios(chosen: readonly ScenarioName[]): Promise<void> {
  const { signal } = interruption;
  const failed: ScenarioName[] = [];
  for (const name of chosen) {
    await using stack = new AsyncDisposableStack();
    const logDirectory = values.logs && `${values.logs}/${name}`;
    const options = { binary: streambusBinary, flags: values.flag, signal, warmUpSeconds, logDirectory };
    const found = await runScenario(stack, name, options).catch((thrown: unknown) => {
      signal.throwIfAborted();
      console.error(`\n${name} has no result:`, thrown);
    });
    if (!found?.every(passes)) failed.push(name);
  }
  console.log(failed.length === 0 ? '\nall scenarios passed' : `\nfailed: ${failed.join()}`);
  if (failed.length > 0) process.exitCode = 1;
}

/** The clusters warm up together, so that V8 has compiled as much in both. */
async function runCost(rounds: number): Promise<void> {
  await using stack = new AsyncDisposableStack();
  const starts = [startBench(stack, 'streambus', 'cost-1'), startBench(stack, 'streambus', 'cost-2')] as const;
  // After a failure, the other start must not add to a stack that is disposed.
  await Promise.allSettled(starts);
  await measureCost(await starts[0], await starts[1], rounds);
}

/** A cluster takes long to warm up, so it is kept. NATS does not move leaders back, and gets a new one for each incident. */
async function runIncidents(system: System, disks: 'loop' | 'cloud'): Promise<void> {
  const chosen = cells.filter(({ name }) => (name === 'disk-steady') === (disks === 'cloud'));
  if (chosen.length === 0) return;
  await using outer = new AsyncDisposableStack();
  const kept = system === 'nats' ? undefined : await startBench(outer, system, disks, disks);
  for (const cell of chosen) {
    await using stack = new AsyncDisposableStack();
    const bench = kept ?? (await startBench(stack, system, `${cell.name}-${cell.victim}`, disks, cell.victim));
    const awaitsReturn = values.return || (kept !== undefined && cell !== chosen.at(-1));
    await measureIncident(bench, { ...cell, awaitsReturn });
  }
}

async function startBench(
  stack: AsyncDisposableStack,
  system: System,
  label: string,
  disks: MachineOptions['disks'] = 'loop',
  victimKind: VictimKind = 'other',
): Promise<Bench> {
  const { signal } = interruption;
  const startedMs = Date.now();
  const isFullLoad = fullLoadMinutes !== undefined;
  const machines = await Machines.create(stack, {
    disks,
    logDirectory: values.logs && `${values.logs}/${system}-${label}`,
  });
  const flags = [...(isFullLoad ? ['--log-retention-check-interval-ms=5000'] : []), ...values.flag];
  const cluster = await startCluster(stack, machines, {
    system,
    binary: system === 'nats' ? natsBinary : streambusBinary,
    flags,
  });
  // The victim is the first address of Kafka clients. A NATS client uses only its first server, and gets a healthy one.
  const { victim } = await chooseTarget(cluster, victimKind);
  const others = cluster.addresses.filter((address) => address !== victim.address);
  const addresses = system === 'nats' ? [...others, victim.address] : [victim.address, ...others];
  const tuned = { librdkafka: values['librdkafka-settings'], java: values['java-settings'] };
  const clients: Client[] = [];
  for (const name of names) if (canUse(system, name)) clients.push(await startClient(cluster, name, addresses, tuned));
  await sleep(1000 * (warmUpSeconds ?? { streambus: 60, kafka: 60, nats: 3 }[system]), undefined, { signal });
  const bench = { cluster, clients, signal };
  await waitUntilHealthy(bench);
  for (const demotion of listDemotions(cluster, startedMs)) console.log(`\ndemoted during the warm-up: ${demotion}`);
  return bench;
}
