import {
  type AdminTransport,
  commitOffsets,
  type DescribedGroup,
  kafkaErrorOf,
  type OffsetTarget,
  partitionName,
  planReset,
  type ResetPlan,
  readMetadata,
} from '@streambus/client/admin';
import type { z } from 'zod';
import { ConsoleError, failAs } from '../http/console-error.ts';
import type { resetRequest } from '../schemas/groups.ts';
import { readPartitions } from './groups.ts';

type Reset = z.infer<typeof resetRequest>;

/** Selects the partitions of a reset, and finds their new offsets. @throws ConsoleError; ClientError */
export async function planGroupReset(
  cluster: AdminTransport,
  group: DescribedGroup,
  { to, topics, partition: only, keepFinished }: Reset,
): Promise<ResetPlan> {
  const progress = (await readPartitions(cluster, group)).filter(({ committedOffset }) => committedOffset !== null);
  const { partitions, errors } = await readMetadata(cluster, [
    ...new Set(topics ?? progress.map(({ topic }) => topic)),
  ]);
  for (const [name, error] of errors) {
    // The group may still have offsets of a deleted topic.
    if (topics !== undefined || kafkaErrorOf(error) !== 'UNKNOWN_TOPIC_OR_PARTITION')
      failAs(`topic ${name}`, 'Read')(error);
  }
  const committed = new Set(progress.map(partitionName));
  const selected = partitions.filter(
    (each) => (only ?? each.partition) === each.partition && (to.kind !== 'by' || committed.has(partitionName(each))),
  );
  if (selected.length > 0) return planReset(cluster, group, progress, selected, toTarget(to), keepFinished);
  const message = `group ${group.group} has read none of these partitions; name the topics that it should read`;
  throw new ConsoleError(400, 'INVALID_REQUEST', message);
}

function toTarget(to: Reset['to']): OffsetTarget {
  if (to.kind === 'time') return { kind: 'time', timestamp: Date.parse(to.time) };
  return to.kind === 'by' ? { kind: 'byRecords', records: to.records } : to;
}

/** @throws ConsoleError that names the first refused partition */
export async function applyReset(
  cluster: AdminTransport,
  group: DescribedGroup,
  { changes }: ResetPlan,
): Promise<void> {
  const refused = await commitOffsets(cluster, group, changes).catch(failAs(`group ${group.group}`, 'Read'));
  for (const [partition, error] of refused)
    failAs(`group ${group.group}, partition ${partitionName(partition)}`, 'Read')(error);
}
