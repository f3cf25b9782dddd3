import type { RestoreReport } from '@streambus/backup';
import { latestMetadataLevel } from '@streambus/metadata';
import { countedPartitions } from '@streambus/runtime';
import { makeBrokerConfig } from '@streambus/settings';
import type { Copy } from './copy-from-backup.ts';

const defaultNodeId = 1;
/** An error message names this many problems; the output has all. */
const maxNamed = 3;

/** The output of a restore into a data directory. */
export function describeRestore(report: RestoreReport, dataDir: string, nodeId: number): string {
  const { topics, partitions, clusterId, savedMs, replicas, settings } = report;
  const counted = `${topics === 1 ? '1 topic' : `${topics} topics`} with ${countedPartitions(partitions)}`;
  const lines = [
    `restored ${counted} of the cluster ${clusterId}, as of ${new Date(savedMs).toISOString()}`,
    ...faultsOf(report),
  ];
  if (!settings.areKnown) {
    lines.push('the backup does not say with which settings its brokers were started; give the new brokers the same');
  }
  const clusterWide = assignments(settings.clusterWide);
  if (clusterWide.length > 0) {
    lines.push(`set for the whole cluster, so that no record is deleted earlier than before: ${clusterWide.join(' ')}`);
  }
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
  lines.push('the restored cluster is backed up only if you start its brokers with backup.location');
  const command = ['streambus', 'start', '--data-dir', dataDir];
  if (nodeId !== defaultNodeId) command.push('--node-id', String(nodeId));
  const byDefault = `offsets.retention.minutes=${makeBrokerConfig({}).offsetsRetentionMinutes}`;
  for (const assignment of assignments(settings.startup))
    if (assignment !== byDefault) command.push('--set', assignment);
  return textOf([...lines, `start it: ${command.map(shellWord).join(' ')}`]);
}

/** The output of a copy into a running cluster. */
export function describeCopy(report: RestoreReport, { copied, notes }: Omit<Copy, 'report'>): string {
  const topics = copied.flatMap(({ records, topic: from, name: to, activeGroups }) => [
    `copied ${records} records of ${from} to ${to}`,
    ...activeGroups.map(
      (group) => `the group ${group} has members, and does not continue in ${to} where it was in ${from}`,
    ),
  ]);
  const warnings = copied.flatMap((topic) => topic.warnings).map((warning) => `warning: ${warning}`);
  if (warnings.length > 0) warnings.push('to keep those records, restore the topic again with --no-retention');
  return textOf([...topics, ...notes, ...warnings, ...faultsOf(report)]);
}

/** The first problems, for an error message. */
export function describeLosses({ problems }: RestoreReport): string {
  const others = problems.length - maxNamed;
  return `${problems.slice(0, maxNamed).join('; ')}${others > 0 ? `; and ${others} more` : ''}`;
}

const faultsOf = ({ completeMs, damaged, problems }: RestoreReport): readonly string[] => [
  ...damaged.map(({ message }) => message),
  ...(damaged.length > 0 && problems.length === 0 ? ['no record was lost by this damage'] : problems),
  // A partition can be minutes behind the newest object without being reported.
  ...(problems.length === 0 ? [`every partition is complete until ${new Date(completeMs).toISOString()}`] : []),
];

const assignments = (settings: Readonly<Record<string, string>>): readonly string[] =>
  Object.entries(settings).map(([key, value]) => `${key}=${value}`);

const shellWord = (word: string): string =>
  /^[\w./:=,@+-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;

const textOf = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('');
