import { parseArgs } from 'node:util';
import { makeTemporaryDirectory, startBrokerProcesses } from '@streambus-testing/harness';
import { compileWithLibrdkafka } from '../src/compile-librdkafka.ts';
import { comparedClients, isInstalled, tryClients } from '../src/failover/clients/compare-clients.ts';
import { type KillRound, killLeaders } from '../src/failover/kill-leader.ts';
import { type RollingRestart, restartAll } from '../src/failover/rolling-restart.ts';
import { printMachine } from '../src/machine.ts';
import { readNumber, readNumbers, readParts } from '../src/options.ts';
import { Latencies } from '../src/statistics.ts';
import { printTable } from '../src/table.ts';

/**
 * What applications notice when a broker of three is killed, and when all are restarted in order, and what became of their records with each of several
 * clients. Brokers and clients have their default settings; one librdkafka producer is made for each kill.
 */
const parts = ['kill', 'restart', 'clients'];
const { values } = parseArgs({
  options: {
    rounds: { type: 'string', default: '50' },
    partitions: { type: 'string', default: '1,1000' },
    restarts: { type: 'string', default: '5' },
    clients: { type: 'string' },
    minutes: { type: 'string', default: '10' },
    'kill-every': { type: 'string', default: '10' },
    only: { type: 'string' },
  },
});
const wanted = readParts('only', values.only, parts);
const rounds = readNumber('rounds', values.rounds);
const restarts = readNumber('restarts', values.restarts);
const partitionCounts = readNumbers('partitions', values.partitions);

const clients = readParts('clients', values.clients, comparedClients);
const plan = {
  minutes: readNumber('minutes', values.minutes, 0.1),
  killEverySeconds: readNumber('kill-every', values['kill-every']),
};

printMachine();
if (wanted.includes('clients')) {
  await compareClients();
  printMachine();
}
await using program = wanted.some((part) => part !== 'clients') ? await compile() : undefined;
if (program !== undefined && wanted.includes('kill')) {
  const rows: (string | number)[][] = [];
  for (const partitions of partitionCounts) {
    const results = await onNewCluster((cluster) =>
      killLeaders({ cluster, program: program.path, partitions, rounds, onRound: () => process.stdout.write('.') }),
    );
    for (const [what, of] of [
      ['next record', ({ nextAcknowledgedMs }: KillRound) => nextAcknowledgedMs],
      ['every partition', ({ allAcknowledgedMs }: KillRound) => allAcknowledgedMs],
      ['every partition, without a kill', ({ calmBurstMs }: KillRound) => calmBurstMs],
    ] as const) {
      const latencies = new Latencies();
      for (const result of results) latencies.add(of(result));
      const { count, minMs, p50Ms, p99Ms, maxMs } = latencies.summary();
      rows.push([`${partitions}`, what, count, minMs, p50Ms, p99Ms, maxMs]);
    }
  }
  printTable(
    'kill -9 of the leader: until a record that was sent after it is acknowledged, in ms',
    ['partitions led', 'acknowledged', 'kills', 'min', 'p50', 'p99', 'max'],
    rows,
  );
  printMachine();
}
if (program !== undefined && wanted.includes('restart')) {
  printRestart(await onNewCluster((cluster) => restartAll(cluster, program.path, restarts)));
  printMachine();
}

async function compile(): Promise<Exclude<Awaited<ReturnType<typeof compileWithLibrdkafka>>, string>> {
  const compiled = await compileWithLibrdkafka('librdkafka-stream');
  if (typeof compiled === 'string') throw new Error(compiled);
  return compiled;
}

async function compareClients(): Promise<void> {
  const installed: (typeof clients)[number][] = [];
  for (const client of clients) {
    if (await isInstalled(client)) installed.push(client);
    else console.log(`${client} is left out: python3 (or PYTHON) has no confluent_kafka`);
  }
  const results = await onNewCluster((cluster) => tryClients(cluster, installed, plan));
  const times = ['silence, s', 'longest wait, s'];
  const seconds = (ms: number): string => (ms / 1000).toFixed(1);
  printTable(
    `one broker of three killed after the other, ${plan.killEverySeconds} s or more between: what became of the records`,
    ['client', 'kills', 'reported as sent', 'missing', 'doubled', 'out of order', 'reported as failed', ...times],
    results.map(({ client, kills, report, missing, doubled, disordered }) => [
      ...[client, `${kills}`, `${report.acknowledged.length}`, `${missing}`, `${doubled}`, `${disordered}`],
      ...[`${report.failed}`, ...[report.silenceMs.send, report.waitMs.send].map(seconds)],
    ]),
  );
  printTable(
    'the same of its consumer group',
    ['client', 'read', 'never read', 'read again', ...times],
    results.map(({ client, report, unread, reread }) => [
      ...[client, `${report.read.length}`, `${unread}`, `${reread}`],
      ...[report.silenceMs.read, report.waitMs.read].map(seconds),
    ]),
  );
  for (const { client, report } of results)
    for (const [error, count] of report.errors) console.log(`${client}: ${count} times: ${error}`);
}

async function onNewCluster<Result>(
  measure: (cluster: Awaited<ReturnType<typeof startBrokerProcesses>>) => Promise<Result>,
): Promise<Result> {
  await using directory = await makeTemporaryDirectory();
  await using cluster = await startBrokerProcesses({ dataDir: directory.path, readyTimeoutMs: 300_000 });
  return await measure(cluster);
}

function printRestart({ producers, crashes, unread, stopMs }: RollingRestart): void {
  printTable(
    `every broker restarted in turn, ${stopMs.length} stops of ${Math.round(Math.max(...stopMs))} ms at most: produce latency meanwhile in ms`,
    ['client', 'records', 'errors', 'p50', 'p99', 'p99.9', 'max'],
    producers.map(({ client, errors, latencies: { count, p50Ms, p99Ms, p999Ms, maxMs } }) => [
      ...[client, count, errors.length],
      ...[p50Ms, p99Ms, p999Ms, maxMs],
    ]),
  );
  if (unread > 0) console.log(`kafkajs's consumer has not had ${unread} acknowledged records`);
  for (const crash of crashes) console.log(`kafkajs's consumer: ${crash}`);
  for (const { client, errors } of producers) for (const error of new Set(errors)) console.log(`${client}: ${error}`);
}
