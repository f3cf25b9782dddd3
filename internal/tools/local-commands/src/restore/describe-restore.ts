import type { RestoreReport } from '@streambus/backup';
import { formatDuration } from '@streambus/cli';
import { latestMetadataLevel } from '@streambus/metadata';
import { countedPartitions } from '@streambus/runtime';
import { makeBrokerConfig } from '@streambus/settings';
import { completeness, formatVerdict, restorableUntil } from '../backup/verdict.ts';
import type { Copy } from './copy-from-backup.ts';

const defaultNodeId = 1;
/** An error message names this many problems; the output has all. */
const maxNamed = 3;
/** Room for the fields of a Produce request around its largest batch. */
const requestOverheadBytes = 2 ** 20;

/** The output of a restore into a data directory. */
export function describeRestore(report: RestoreReport, dataDir: string, nodeId: number): string {
  const { topics, partitions, clusterId, replicas, settings } = report;
  const counted = `${topics === 1 ? '1 topic' : `${topics} topics`} with ${countedPartitions(partitions)}`;
  const lines = [...faultsOf(report), ...(report.revokedAccess ?? [])];
  if (!settings.areKnown) {
    lines.push('the backup does not say with which settings its brokers were started; give the new brokers the same');
  }
  const clusterWide = assignments(settings.clusterWide);
  if (clusterWide.length > 0) {
    lines.push(`set for the whole cluster, so that no record is deleted earlier than before: ${clusterWide.join(' ')}`);
  }
  for (const [broker, names] of Object.entries(report.droppedSettings))
    lines.push(`when broker ${broker} has joined, set its dynamic settings again: ${names.join(', ')}`);
  const most = Object.values(replicas).reduce((one, other) => Math.max(one, other), 1);
  if (most > 1) {
    lines.push(
      `partitions have one replica now; when other brokers have joined: streambus cluster reassign --replicas ${most}`,
    );
  }
  if (report.metadataLevel < latestMetadataLevel) {
    lines.push(
      `the first start raises the metadata level from ${report.metadataLevel} to ${latestMetadataLevel}, which prevents a rollback; to hold it, add --upgrade-auto-finalize false`,
    );
  }
  const command = ['streambus', 'start', '--data-dir', dataDir];
  if (nodeId !== defaultNodeId) command.push('--node-id', String(nodeId));
  for (const assignment of assignments(startSettings(settings.startup, most))) command.push('--set', assignment);
  return formatVerdict(`restored ${counted} of the cluster ${clusterId}, ${resultOf(report)}`, [
    ...lines,
    'take backup.location, listeners and authentication from the configuration of the original brokers; on a machine with their service, start that instead of the command below',
    `start it: ${command.map(shellWord).join(' ')}`,
  ]);
}

/**
 * The saved settings that are not defaults, and the limits without which a broker refuses them. A backup has only the
 * defaults of topics and offsets.
 */
export function startSettings(saved: Readonly<Record<string, string>>, replicas: number): Record<string, string> {
  const defaults = makeBrokerConfig({});
  const settings = { ...saved };
  if (Number(saved['offsets.retention.minutes']) === defaults.offsetsRetentionMinutes)
    delete settings['offsets.retention.minutes'];
  const inSync = Number(saved['min.insync.replicas'] ?? 1);
  if (inSync > 1) settings['default.replication.factor'] = String(Math.max(inSync, replicas));
  const requestBytes = Math.min(Number(saved['message.max.bytes'] ?? 0) + requestOverheadBytes, 2 ** 31 - 1);
  const limits = {
    'socket.request.max.bytes': defaults.socketRequestMaxBytes,
    'memory.max.inflight.bytes': defaults.memoryMaxInflightBytes,
    'memory.max.buffered.bytes': defaults.memoryMaxBufferedBytes,
  };
  for (const [name, limit] of Object.entries(limits)) if (limit < requestBytes) settings[name] = String(requestBytes);
  return settings;
}

/** The output of a copy into a running cluster. */
export function describeCopy(report: RestoreReport, { copied, notes }: Omit<Copy, 'report'>, unit: string): string {
  const [first] = copied;
  if (first === undefined) return formatVerdict(`copied nothing: the backup is ${resultOf(report)}`, faultsOf(report));
  const records = copied.reduce((sum, topic) => sum + topic.records, 0);
  const what = copied.length === 1 ? `${first.topic} to ${first.name}` : `${copied.length} topics`;
  const warnings = copied
    .flatMap((topic) => topic.warnings)
    .map((warning) => `${warning}; to keep them, restore the topic again with --no-retention`);
  return formatVerdict(`copied ${records} ${unit} of ${what}, ${resultOf(report)}`, [
    ...faultsOf(report),
    ...warnings,
    ...notes,
  ]);
}

/** Why a restore fails without `--accept-loss`; undefined if it succeeds. */
export function describeFailure({ problems, revokedAccess }: RestoreReport): string | undefined {
  const reasons: string[] = [];
  if (problems.length > 0) reasons.push(`the backup is incomplete: ${nameFirst(problems)}`);
  if (revokedAccess !== undefined)
    reasons.push(
      `access was revoked after --until, so revoke it again before clients connect: ${nameFirst(revokedAccess)}`,
    );
  return reasons.join('; also, ') || undefined;
}

function nameFirst(sentences: readonly string[]): string {
  const others = sentences.length - maxNamed;
  return `${sentences.slice(0, maxNamed).join('; ')}${others > 0 ? `; and ${others} more` : ''}`;
}

function resultOf(report: RestoreReport): string {
  const { completeMs, abortedTransactions, problems } = report;
  // Every commit before `completeMs` is either restored or listed.
  const untilMs = abortedTransactions.some(({ reason }) => reason === 'late') ? restorableUntil(report) : completeMs;
  const behindMs = report.behindMs === undefined ? 0 : report.behindMs + completeMs - untilMs;
  return `${completeness(untilMs, problems)}${behindMs > 0 ? `, ${formatDuration(Math.ceil(behindMs / 1000) * 1000)} before --until` : ''}`;
}

const faultsOf = ({ damaged, problems, advice }: RestoreReport): readonly string[] => [
  ...problems,
  ...damaged.map(({ message }) =>
    problems.length === 0 ? `${message}; no record was lost, but check the store` : message,
  ),
  ...advice,
];

const assignments = (settings: Readonly<Record<string, string>>): readonly string[] =>
  Object.entries(settings).map(([key, value]) => `${key}=${value}`);

const shellWord = (word: string): string =>
  /^[\w./:=,@+-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
