import { setTimeout as sleep } from 'node:timers/promises';
import { printTable } from '../../table.ts';
import { startCluster } from '../brokers.ts';
import { type Client, type ClientName, startClient, tunedSettings } from '../clients.ts';
import { Machines } from '../machines.ts';
import { waitUntilHealthy } from '../measure.ts';
import { type Finding, findings, passes } from './findings.ts';
import { LeaderAcks, leaderAcksCommand } from './leader-acks.ts';
import { cleanStops, plannedMoves } from './planned-moves.ts';
import {
  demotedIsNeeded,
  newController,
  repeatedPauses,
  secondSlowDisk,
  slowAfterRelapses,
  topicNeedsDemoted,
} from './several-faults.ts';
import { Stage } from './stage.ts';

interface Scenario {
  readonly run: (stage: Stage) => Promise<Finding[]>;
  readonly clients?: readonly ClientName[];
  readonly warmUpSeconds?: number;
}

const scenarios = {
  'second-slow': { run: secondSlowDisk },
  pauses: { run: repeatedPauses },
  'after-relapses': { run: slowAfterRelapses },
  'new-controller': { run: newController },
  needed: { run: (stage) => demotedIsNeeded(stage, false) },
  'needed-slow': { run: (stage) => demotedIsNeeded(stage, true) },
  'two-replicas': { run: topicNeedsDemoted, clients: ['two-topics'] },
  stops: { run: cleanStops, warmUpSeconds: 20 },
  moves: { run: plannedMoves },
} as const satisfies Record<string, Scenario>;

export type ScenarioName = keyof typeof scenarios;
export const scenarioNames = Object.keys(scenarios) as readonly ScenarioName[];

export interface ScenarioOptions {
  readonly binary: string;
  readonly flags: readonly string[];
  readonly signal: AbortSignal;
  readonly warmUpSeconds?: number | undefined;
  readonly logDirectory?: string | undefined;
}

/**
 * Runs a scenario, and prints its verdicts. Each has a new cluster, because brokers remember their incidents.
 *
 * @param stack - gets the cluster
 */
export async function runScenario(
  stack: AsyncDisposableStack,
  name: ScenarioName,
  { binary, flags, signal, logDirectory, ...options }: ScenarioOptions,
): Promise<Finding[]> {
  const { run, clients: names = ['client', 'jobs', 'librdkafka'], warmUpSeconds = 5 }: Scenario = scenarios[name];
  // The first run downloads librdkafka, which must not happen beside a cluster.
  await leaderAcksCommand();
  const beganMs = Date.now();
  const machines = await Machines.create(stack, { disks: 'loop', logDirectory });
  const cluster = await startCluster(stack, machines, { system: 'streambus', binary, flags });
  const leaderAcks = await LeaderAcks.start(cluster);
  const clients: Client[] = [];
  for (const each of names) clients.push(await startClient(cluster, each, cluster.addresses, tunedSettings));
  const bench = { cluster, clients, signal };
  await sleep(1000 * (options.warmUpSeconds ?? warmUpSeconds), undefined, { signal });
  await waitUntilHealthy(bench);
  const found = await run(stack.use(new Stage(bench, leaderAcks)));
  printTable(
    `${name}, ${Math.round((Date.now() - beganMs) / 1000)} s`,
    ['', 'measured', 'bound', 'verdict', ''],
    found.map((each) => {
      const { label, bound } = findings[each.name];
      const value = each.value === Infinity ? 'never' : `${each.value}`;
      return [label, value, `${bound}`, passes(each) ? 'passed' : 'FAILED', each.detail ?? ''];
    }),
  );
  return found;
}
