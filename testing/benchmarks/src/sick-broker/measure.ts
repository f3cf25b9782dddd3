import { setTimeout as sleep } from 'node:timers/promises';
import { quantile } from '../statistics.ts';
import { printTable } from '../table.ts';
import { type Cluster, findController, listDemotions, readProblems, runCommand } from './brokers.ts';
import type { Client } from './clients.ts';
import { type IncidentName, incidents, type Target } from './incidents.ts';
import type { Flood } from './operator-program.ts';
import { partitions } from './plan.ts';

export const victims = ['other', 'controller'] as const;
export type VictimKind = (typeof victims)[number];

/** A cluster with its clients. */
export interface Bench {
  readonly cluster: Cluster;
  readonly clients: readonly Client[];
  /** Interrupts the benchmark, which then heals its fault and cleans up. */
  readonly signal: AbortSignal;
}

const arrivalTimeoutMs = 90_000;
/** After this time, the brokers' measurements no longer show a fault that has ended. */
const measuredWindowMs = 4000;
const healthyTimeoutMs = 300_000;

export async function chooseTarget(cluster: Cluster, kind: VictimKind): Promise<Target> {
  const controllerId = await findController(cluster);
  const others = cluster.brokers.filter(({ id }) => id !== controllerId);
  const victim = kind === 'other' ? others[0] : cluster.brokers.find(({ id }) => id === controllerId);
  if (victim === undefined) throw new Error(`there is no broker ${controllerId}`);
  const peerIds = [...others.map(({ id }) => id), controllerId].filter((id) => id !== victim.id);
  return { machines: cluster.machines, victim, peerIds };
}

/** Waits until every broker leads its partitions, and no client has been behind for two seconds. */
export async function waitUntilHealthy({ cluster, clients, signal }: Bench): Promise<void> {
  const findProblem = async (): Promise<string | undefined> => {
    const nowMs = Date.now();
    const behind = clients.find(({ delays }) => delays.between(nowMs - 2500, nowMs - 500).some((ms) => ms > 500));
    if (behind !== undefined) return `${behind.name} is behind: ${behind.program.stderr.slice(-500)}`;
    const isBalanced = cluster.system === 'nats' || (await cluster.operator.call('isBalanced', cluster.addresses));
    return isBalanced ? undefined : 'a broker is not in sync, or does not lead its partitions';
  };
  const endMs = Date.now() + healthyTimeoutMs;
  for (let problem = await findProblem(); problem !== undefined; problem = await findProblem()) {
    if (Date.now() > endMs) throw new Error(`after ${healthyTimeoutMs / 1000} s, ${problem}`);
    await sleep(500, undefined, { signal });
  }
}

export interface Incident {
  readonly name: IncidentName;
  readonly victim: VictimKind;
  readonly durationMs: number;
  /** Whether to wait until the victim leads again, and to measure that time too. */
  readonly awaitsReturn: boolean;
}

/** What one client saw. A delay is infinite if a record has not arrived. */
export interface ClientDelays {
  readonly name: Client['name'];
  readonly longestMs: number;
  /** Of the second half of the incident. */
  readonly settledP99Ms: number;
}

export async function measureIncident(
  bench: Bench,
  { name, victim, durationMs, awaitsReturn }: Incident,
): Promise<ClientDelays[]> {
  const { cluster, clients, signal } = bench;
  const target = await chooseTarget(cluster, victim);
  const title = `${cluster.system}, ${name}, broker ${target.victim.id} (${victim})`;
  const window = beginWindow(cluster);
  const heal = await incidents[name](target);
  const measured = await sleep(durationMs, undefined, { signal }).then(window.end).finally(heal);
  const delays = await report(bench, title, measured);
  if (!awaitsReturn) return delays;
  if (cluster.system === 'streambus') await endDemotions(bench);
  await waitUntilHealthy(bench);
  const returnedMs = Date.now();
  await waitForArrivals(bench, measured.endedMs, returnedMs + 1000);
  const longest = clients.map(
    (client) => `${client.name} ${quantile(client.delays.between(measured.endedMs, returnedMs + 1000), 1)}`,
  );
  console.log(
    `healthy ${Math.round((returnedMs - measured.endedMs) / 1000)} s later; longest ms until then: ${longest.join(', ')}`,
  );
  return delays;
}

/** A demotion lasts twice as long as the one before, so a series of incidents would take hours. */
async function endDemotions({ cluster, signal }: Bench): Promise<void> {
  await sleep(measuredWindowMs, undefined, { signal });
  const endMs = Date.now() + healthyTimeoutMs;
  // A broker that was fenced several times is demoted when it returns, which can be later than this.
  while (Date.now() < endMs) {
    for (const { broker, kind } of await readProblems(cluster))
      if (kind === 'demoted' || kind === 'recovering') await runCommand(cluster, 'cluster', 'resume', `${broker}`);
    if (await cluster.operator.call('isBalanced', cluster.addresses)) return;
    await sleep(1000, undefined, { signal });
  }
}

const floods: Readonly<Record<string, Flood>> = {
  'large batches': { recordBytes: 1024, callers: 5000, partitions },
  'small requests': { recordBytes: 100, callers: 50, partitions },
  'one hot partition': { recordBytes: 1024, callers: 5000, partitions: 1 },
};

/** Runs each kind of full load for an equal part of the time. @returns the number of demotions since the brokers' start */
export async function measureFullLoad(bench: Bench, durationMs: number): Promise<number> {
  const { cluster, signal } = bench;
  const { operator, addresses } = cluster;
  const eachMs = durationMs / Object.keys(floods).length;
  signal.addEventListener('abort', () => operator.signal('SIGKILL'));
  await operator.call('createTopic', addresses, 'flood', { 'segment.bytes': 2 ** 26, 'retention.bytes': 2 ** 27 });
  for (const [name, flood] of Object.entries(floods)) {
    const window = beginWindow(cluster);
    const records = await operator.call('flood', addresses, 'flood', flood, eachMs);
    const measured = window.end();
    const rate = `${Math.round((records * 1000) / (measured.endedMs - measured.beganMs))} records/s of ${flood.recordBytes} B`;
    await report(bench, `${cluster.system}, beside ${name}: ${rate}`, measured);
  }
  return listDemotions(cluster, 0).length;
}

interface Window {
  readonly beganMs: number;
  readonly endedMs: number;
  /** By broker. */
  readonly cpuTimesMs: readonly number[];
}

function beginWindow({ brokers }: Cluster): { end(): Window } {
  const beganMs = Date.now();
  const before = brokers.map((broker) => ({ broker, usedMs: broker.cpuTimeMs }));
  return {
    end: () => ({
      beganMs,
      endedMs: Date.now(),
      cpuTimesMs: before.map(({ broker, usedMs }) => broker.cpuTimeMs - usedMs),
    }),
  };
}

export async function waitForArrivals({ clients, signal }: Bench, fromMs: number, toMs: number): Promise<void> {
  const isMissing = ({ delays }: Client): boolean => delays.between(fromMs, toMs).includes(Infinity);
  while (clients.some(isMissing) && Date.now() < toMs + arrivalTimeoutMs) await sleep(100, undefined, { signal });
}

async function report(bench: Bench, title: string, { beganMs, endedMs, cpuTimesMs }: Window): Promise<ClientDelays[]> {
  // The fault also hits the records that are on their way when it begins.
  const fromMs = beganMs - 100;
  await waitForArrivals(bench, fromMs, endedMs);
  const results = bench.clients.map(({ name, delays }) => {
    const all = delays.between(fromMs, endedMs);
    const settled = delays.between((beganMs + endedMs) / 2, endedMs);
    const latePercent = (100 * all.filter((ms) => ms > 100).length) / all.length;
    const missing = all.filter((ms) => ms === Infinity).length;
    const failures = delays.takeFailures();
    const failed = `${failures.length} ${failures[0] ?? ''}`;
    const [longestMs, settledP99Ms] = [quantile(all, 1), quantile(settled, 0.99)];
    const row = [name, longestMs, latePercent, quantile(settled, 0.5), settledP99Ms, `${missing}`, failed];
    return { name, longestMs, settledP99Ms, row };
  });
  printTable(
    title,
    ['client', 'longest ms', '% over 100 ms', 'settled p50', 'settled p99', 'missing', 'failed sends'],
    results.map(({ row }) => row),
  );
  const cpuTimes = cpuTimesMs.map((ms) => (Number.isNaN(ms) ? '-' : ms)).join(', ');
  console.log(`CPU ms of the brokers in ${Math.round((endedMs - beganMs) / 1000)} s: ${cpuTimes}`);
  if (bench.cluster.system === 'streambus')
    console.log(`demotions: ${listDemotions(bench.cluster, beganMs).join('; ') || 'none'}`);
  return results;
}
