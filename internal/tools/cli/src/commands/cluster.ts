import { type BrokerAction, compareListeners, manageBrokers } from '@streambus/broker-api';
import { apis } from '@streambus/kafka';
import { countedPartitions, manualPage } from '@streambus/runtime';
import type { Command } from 'commander';
import type { CliContext } from '../base/context.ts';
import { CliError } from '../base/errors.ts';
import { findTightBudgets, formatBudgets } from '../client/budgets.ts';
import { describeCluster } from '../client/cluster-description.ts';
import { addCommonOptions, type CommonOptions } from '../client/common-options.ts';
import { readConnection } from '../client/connection.ts';
import type { ClusterDescription } from '../client/described-cluster.ts';
import { formatDiskProblems, formatUnknownDisks, readDisks, requireDiskSpace } from '../client/disks.ts';
import { readListeners } from '../client/known-brokers.ts';
import { formatNearMisses, readNearMisses } from '../client/near-misses.ts';
import { alterReassignments, planMoves } from '../client/reassignment.ts';
import { type CommandTransport, createTransport, describeMissingController } from '../client/transport.ts';
import { brokerIdOption } from '../options/options.ts';
import { printResult } from '../output/result.ts';
import { formatStatusWarning } from '../output/status-warning.ts';
import { formatTable } from '../output/table.ts';
import { defineBalance } from './cluster/balance.ts';
import { requireHealthy } from './cluster/check-health.ts';
import { defineClientMetrics } from './cluster/client-metrics.ts';
import { defineElectLeader } from './cluster/elect-leader.ts';
import { defineLoggers } from './cluster/loggers.ts';
import { defineReassign, untilArrived } from './cluster/reassign.ts';
import { defineReplace } from './cluster/replace.ts';
import { defineSettings } from './cluster/settings.ts';
import { defineUpgrade } from './cluster/upgrade.ts';
import { defineWatch } from './cluster/watch.ts';

const examples = `
Examples:
  streambus cluster status
  streambus cluster watch                a live view
  streambus cluster reassign --spread    after a broker was added
  streambus cluster balance --on         lets the cluster do that automatically
  streambus cluster upgrade status       whether an upgrade can be rolled back
  streambus cluster drain 4              before broker 4 is stopped
  streambus cluster remove 4 --move      after its replicas were moved
  streambus cluster replace 4            after its disk was lost`;

/** `streambus cluster …`: who belongs to it. */
export function define(command: Command, context: CliContext): void {
  command.addHelpText('after', examples);
  defineStatus(command.command('status'), context);
  defineWatch(command.command('watch'), context);
  defineReplace(command.command('replace').alias('add'), context);
  defineRemove(command.command('remove'), context);
  defineDrain(command.command('drain'), context);
  defineTransferLeader(command.command('transfer-leader'), context);
  defineReassign(command.command('reassign'), context);
  defineBalance(command.command('balance'), context);
  defineUpgrade(command.command('upgrade'), context);
  defineElectLeader(command.command('elect-leader'), context);
  defineSettings(command.command('settings'), context);
  defineLoggers(command.command('loggers'), context);
  defineClientMetrics(command.command('client-metrics'), context);
}

function defineStatus(command: Command, context: CliContext): void {
  command.description('show the brokers, the metadata quorum, full disks, and partitions that lack in-sync replicas');
  command.option(
    '--check',
    'also fail if a broker is down, a replica is not in sync, or a disk or budget is nearly full',
  );
  addCommonOptions(command);
  command.action(async (options: CommonOptions & { readonly check?: true }) => {
    const transport = createTransport(await readConnection(options, context), 'cannot describe the cluster');
    const cluster = await describeCluster(transport);
    const listenerProblem = compareListeners(await readListeners(transport))?.message ?? null;
    const text =
      formatCluster(cluster) + formatSingleReplicas(cluster) + (listenerProblem === null ? '' : `${listenerProblem}\n`);
    // Together, so that a silent broker delays the status only once.
    const [{ budgets, unknown: unknownBudgets }, misspelledSettings] = await Promise.all([
      findTightBudgets(transport, cluster.brokers),
      readNearMisses(transport, cluster.brokers),
    ]);
    const { disks, unknown: unknownDisks } = await readDisks(transport, cluster.brokers);
    const status = { ...cluster, listenerProblem, budgets, disks, misspelledSettings };
    // Without any report, the cluster may be of an earlier version, or Apache Kafka.
    const diskProblems = formatDiskProblems(disks) + formatUnknownDisks(disks.length === 0 ? [] : unknownDisks);
    printResult(
      context,
      options,
      status,
      text + diskProblems + formatBudgets(budgets) + formatNearMisses(misspelledSettings ?? []),
    );
    if (cluster.waitsFor !== null) {
      // Without a reason, an election is running.
      const recover = `\nonly if a majority of the voters is lost for good, use "streambus cluster recover": ${manualPage('guides/lost-majority')}`;
      throw new CliError('CLI_FAILED', describeMissingController(cluster.waitsFor) + (cluster.waitsFor && recover));
    }
    requireDiskSpace(disks);
    if (options.check === true) requireHealthy({ ...status, unknownBudgets, unknownDisks });
  });
}

function defineRemove(command: Command, context: CliContext): void {
  command
    .description('remove a broker from the cluster permanently; it must have no replicas')
    .argument('<ID>', 'node.id of the broker', brokerIdOption)
    .option('--move', 'first move its replicas to other brokers, and wait until they are in sync');
  addCommonOptions(command);
  command.action(async (id: number, options: CommonOptions & { readonly move?: true }) => {
    const transport = createTransport(await readConnection(options, context), `cannot remove broker ${id}`);
    if (options.move === true) await moveOff(transport, id, context);
    await transport.call('any', apis.unregisterBroker, { brokerId: id });
    printResult(context, options, { broker: id, removed: true }, `removed broker ${id}\n`);
  });
}

function defineDrain(command: Command, context: CliContext): void {
  command
    .description('move all partition leaders off a broker, and place no new replicas on it, until it restarts')
    .argument('<ID>', 'node.id of the broker', brokerIdOption)
    .option('--undo', 'end the drain: the broker can lead partitions again');
  addCommonOptions(command);
  command.action(async (id: number, options: CommonOptions & { readonly undo?: true }) => {
    const transport = createTransport(await readConnection(options, context), `cannot drain broker ${id}`);
    const { leaders } = await manage(transport, options.undo === true ? 'resume' : 'drain', id);
    const draining = options.undo !== true;
    const text = draining ? `broker ${id} is drained; ${leadsStill(leaders)}\n` : `broker ${id} is no longer drained\n`;
    printResult(context, options, { broker: id, draining, leaders }, text);
  });
}

function defineTransferLeader(command: Command, context: CliContext): void {
  command
    .description('make another broker the controller, which leads the metadata quorum')
    .argument('[ID]', 'node.id of the broker; default: the voter with the most metadata', brokerIdOption);
  addCommonOptions(command);
  command.action(async (id: number | undefined, options: CommonOptions) => {
    const transport = createTransport(await readConnection(options, context), 'cannot change the controller');
    await manage(transport, 'lead', id ?? -1);
    const { controller } = await describeCluster(transport);
    printResult(context, options, { controller }, `broker ${controller} is the controller\n`);
  });
}

/** Moves all replicas off a broker. It is drained first, and planned again until no replica is left. */
async function moveOff(transport: CommandTransport, id: number, context: CliContext): Promise<void> {
  const { status } = await manage(transport, 'describe', id);
  if (status === 'active') await manage(transport, 'drain', id);
  for (;;) {
    const moves = await planMoves(transport, { kind: 'leave', brokerIds: [id] });
    if (moves.length > 0) await alterReassignments(transport, moves);
    await untilArrived(transport, context);
    if (moves.length === 0) return;
  }
}

/** Changes a broker, and returns its state after that. */
async function manage(
  transport: CommandTransport,
  action: BrokerAction,
  id: number,
): Promise<{ readonly leaders: number; readonly status: string | undefined }> {
  const { brokers } = await transport.call('any', manageBrokers, { action, brokerId: id }, { version: 0 });
  const broker = brokers.find(({ brokerId: each }) => each === id);
  return { leaders: broker?.leaderCount ?? 0, status: broker?.status };
}

function leadsStill(leaders: number): string {
  return leaders === 0
    ? 'it leads no partitions'
    : `it still leads ${countedPartitions(leaders)}, of which no other broker has a replica in sync`;
}

function formatCluster({ clusterId, controller, brokers, ...counts }: ClusterDescription): string {
  const hasShared = brokers.some(({ id, machine }) => machine !== null && machine !== id);
  const rows = brokers.map((broker) => [
    String(broker.id),
    broker.status,
    broker.address,
    broker.rack ?? '',
    ...(hasShared ? [String(broker.machine ?? '?')] : []),
    String(broker.leaders),
    String(broker.replicas),
    broker.metadata,
    broker.lag === null ? '?' : String(broker.lag),
  ]);
  const machine = hasShared ? ['MACHINE'] : [];
  const headings = ['BROKER', 'STATUS', 'ADDRESS', 'RACK', ...machine, 'LEADS', 'REPLICAS', 'METADATA', 'LAG'];
  return `cluster ${clusterId}  controller=${controller < 0 ? 'none' : controller}
${formatTable(headings, rows)}${counts.partitions} partitions, ${counts.underReplicated} under-replicated, ${counts.offline} offline\n${counts.offline > 0 && counts.waitsFor === null ? offlineAdvice : ''}${formatLost(counts.lostReplicas)}${counts.waitsFor === null ? formatAbsentVoters(brokers) : ''}`;
}

function formatAbsentVoters(brokers: ClusterDescription['brokers']): string {
  const voters = brokers.filter(({ metadata }) => metadata === 'voter' || metadata === 'leader');
  const absent = voters.filter(({ status }) => status !== 'active' && status !== 'draining').map(({ id }) => id);
  if (absent.length === 0) return '';
  const spare = voters.length - absent.length - (Math.floor(voters.length / 2) + 1);
  return `voters of the metadata quorum that are down: ${absent.join(', ')}. The quorum tolerates ${spare > 0 ? `${spare} more failure` : 'no further failure'}.
Start them, or remove those that are lost: "streambus cluster remove ID --move" gives the vote to a learner, if there is one.\n`;
}

const shownTopics = 5;

function formatSingleReplicas({ brokers, singleReplicaTopics: topics }: ClusterDescription): string {
  const machines = new Set(brokers.map(({ id, machine }) => machine ?? id)).size;
  if (machines < 2 || topics.length === 0) return '';
  const rest = topics.length > shownTopics ? ` and ${topics.length - shownTopics} more` : '';
  const problem = `topics and queues with one replica are unavailable while their broker is down: ${topics.slice(0, shownTopics).join(', ')}${rest}`;
  return `${formatStatusWarning(problem, 'SB_SINGLE_REPLICA')}"streambus cluster reassign --replicas ${Math.min(machines, 3)}" adds replicas, and default.replication.factor sets them for new topics.\n`;
}

const shownReplicas = 20;

function formatLost(replicas: ClusterDescription['lostReplicas']): string {
  if (replicas.length === 0) return '';
  const rows = replicas.slice(0, shownReplicas).map(({ topic, partition, broker, lost, ...copy }) => {
    const progress = `${copy.endOffset ?? '?'} of ${copy.leaderEndOffset ?? '?'}`;
    const state =
      copy.copiedFrom === null ? 'waits for a leader' : `being copied from broker ${copy.copiedFrom}: ${progress}`;
    return [`${topic}-${partition}`, String(broker), lost === 'tail' ? 'some records' : 'all records', state];
  });
  const others = replicas.length - rows.length;
  const rest = others > 0 ? `and ${others} more\n` : '';
  return `replicas that lost records:\n${formatTable(['PARTITION', 'BROKER', 'LOST', 'STATE'], rows)}${rest}`;
}

const offlineAdvice = `partitions without a leader can be neither read nor written: "streambus cluster elect-leader --unclean --dry-run" shows
which brokers to start for them. What else can be done: ${manualPage('guides/partitions-without-a-leader')}\n`;
