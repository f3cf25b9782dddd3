import {
  type AdminTransport,
  deleteRecords,
  fetchOffsets,
  findRanges,
  kafkaErrorOf,
  listGroups,
  type OffsetTarget,
  type PartitionRange,
  partitionName,
  readMetadata,
  resolveTarget,
  type TopicPartition,
} from '@streambus/client/admin';
import { isInternalTopic } from '@streambus/kafka';
import { CliError } from '../../base/errors.ts';
import { isGone } from '../groups/found-groups.ts';
import { explainPlanError } from '../groups/reset-offsets.ts';
import { findPartitions, type PartitionSelector } from '../leader-elections.ts';
import { describeFailure, describeFailures } from '../refusals.ts';
import { readOwnSettings } from '../setting-plan.ts';
import type { CommandTransport } from '../transport.ts';

/** The records of a partition that are deleted: those from `startOffset` to before `beforeOffset`. */
export interface PlannedDeletion extends TopicPartition {
  readonly startOffset: number;
  readonly beforeOffset: number;
  /** Groups that have committed an offset below `beforeOffset`, with the number of records that they have not read. */
  readonly unread: readonly { readonly group: string; readonly records: number }[];
}

const onlyCompacted = 'the topic is only compacted, which keeps the last record of each key (cleanup.policy=compact)';
const reasons: Readonly<Record<string, string>> = {
  POLICY_VIOLATION: `${onlyCompacted}, or it is mirrored and the records include a transaction whose marker is not copied yet`,
  NOT_LEADER_OR_FOLLOWER: 'its leader has changed; run the command again',
  OFFSET_OUT_OF_RANGE: 'its records have changed; run the command again',
};

/**
 * Finds the records before an offset or a time.
 *
 * @param names - such as `orders` or `orders-3`
 * @param warn - called if groups may be missing from `unread`
 * @throws CliError for a partition that does not exist or has no leader, or an offset beyond the end
 */
export async function planDeletion(
  transport: CommandTransport,
  names: readonly PartitionSelector[],
  target: OffsetTarget,
  warn: (text: string) => void,
): Promise<readonly PlannedDeletion[]> {
  const partitions = await findPartitions(transport, names);
  await requireDeletable(transport, new Set(partitions.map(({ topic }) => topic)));
  const [plan, readers] = await Promise.all([
    findRanges(transport, partitions)
      .then((ranges) => resolveTarget(transport, ranges, withinRanges(ranges, target)))
      .catch(explainPlanError),
    findReaders(transport, warn),
  ]);
  return plan.map(({ topic, partition, start, to }) => {
    const unread = (readers.get(partitionName({ topic, partition })) ?? [])
      .map(({ group, offset }) => ({ group, records: to - Math.max(start, offset) }))
      .filter(({ records }) => records > 0);
    return { topic, partition, startOffset: Math.min(start, to), beforeOffset: to, unread };
  });
}

/** The broker would refuse these only after the confirmation. @throws CliError */
async function requireDeletable(transport: CommandTransport, topics: ReadonlySet<string>): Promise<void> {
  const settings = await readOwnSettings(transport, 'topic', [...topics]);
  for (const topic of topics) {
    const isCompacted = settings.get(topic)?.['cleanup.policy'] === 'compact';
    const reason = isInternalTopic(topic) ? 'the brokers need them' : isCompacted && onlyCompacted;
    if (reason) throw new CliError('CLI_FAILED', `the records of ${topic} cannot be deleted: ${reason}`);
  }
}

/**
 * A partition that ends before the offset loses all its records, if any partition reaches it. Infinity means the end.
 */
function withinRanges(ranges: readonly PartitionRange[], target: OffsetTarget): OffsetTarget {
  const listed = (offsetOf: (range: PartitionRange) => number) =>
    new Map(ranges.map((range) => [partitionName(range), offsetOf(range)]));
  if (target.kind === 'listed') {
    const offsets = listed((range) => {
      const offset = target.offsets.get(partitionName(range)) ?? range.start;
      return offset === Number.POSITIVE_INFINITY ? range.end : offset;
    });
    return { ...target, offsets };
  }
  if (target.kind !== 'offset' || ranges.every(({ end }) => end < target.offset)) return target;
  return { kind: 'listed', offsets: listed(({ end }) => Math.min(Number(target.offset), end)) };
}

/** The committed offsets of the groups that the user may describe, by partition name. */
async function findReaders(transport: AdminTransport, warn: (text: string) => void) {
  const listed = await listGroups(transport);
  const { values, errors } = await fetchOffsets(transport, listed.groups);
  const failures = [...listed.errors.values(), ...errors.values()].filter((error) => !isGone(error));
  if (failures.length > 0) warn(`more groups may not have read these records: ${describeFailures(failures)}`);
  const offsets = listed.groups.flatMap(({ group }) => values.get(group)?.map((each) => ({ ...each, group })) ?? []);
  return Map.groupBy(offsets, partitionName);
}

/** @throws CliError that names each partition that still has its records */
export async function applyDeletion(transport: AdminTransport, plan: readonly PlannedDeletion[]): Promise<void> {
  const { partitions } = await readMetadata(transport, [...new Set(plan.map(({ topic }) => topic))]);
  const leaders = new Map(partitions.map((each) => [partitionName(each), each.leader]));
  const wanted = plan.map((each) => ({
    ...each,
    offset: each.beforeOffset,
    leader: leaders.get(partitionName(each)) ?? -1,
  }));
  const failures = Array.from(
    await deleteRecords(transport, wanted),
    ([name, error]) => `${name}: ${reasons[kafkaErrorOf(error) ?? ''] ?? describeFailure(error)}`,
  );
  if (failures.length > 0) throw new CliError('CLI_FAILED', `not all records were deleted: ${failures.join('; ')}`);
}
