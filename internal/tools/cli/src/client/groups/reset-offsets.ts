import {
  type AdminTransport,
  ClientError,
  commitOffsets,
  comparePartitions,
  kafkaErrorOf,
  type LedPartition,
  type ListedGroup,
  type OffsetTarget,
  type PartitionProgress,
  partitionName,
  planReset,
  type ResetPlan,
  readProgress,
  type TopicPartition,
} from '@streambus/client/admin';
import { nameSome } from '@streambus/runtime';
import { CliError } from '../../base/errors.ts';
import type { ClientConnection } from '../client-connection.ts';
import { findPartitions, listedPartitions, type PartitionSelector } from '../leader-elections.ts';
import { describeFailure } from '../refusals.ts';
import type { CommandTransport } from '../transport.ts';
import { deleteOffsets } from './delete-offsets.ts';
import type { ResetTarget } from './reset-target.ts';

export interface GroupResetPlan extends ResetPlan {
  /** The committed offsets to delete, because the saved state has none. */
  readonly deletions: readonly (TopicPartition & { readonly from: number | null })[];
  /** How the result will differ from the saved state. */
  readonly problems: readonly string[];
}

const shownPartitions = 5;

/** @param names - such as `orders` or `orders-3`; default: those of the file, or the topics that the group has read */
export async function planGroupReset(
  transport: CommandTransport,
  group: ListedGroup,
  names: readonly PartitionSelector[],
  target: ResetTarget,
  keepFinished: boolean,
): Promise<GroupResetPlan> {
  const what = `cannot reset ${JSON.stringify(group.group)}`;
  const { values, errors } = await readProgress(transport, [group]);
  for (const error of errors.values()) throw new CliError('CLI_FAILED', `${what}: ${describeFailure(error)}`);
  const progress = (values.get(group.group) ?? []).filter(({ committedOffset }) => committedOffset !== null);
  const selected = await selectPartitions(transport, progress, names, target);
  const { deletions, problems } = await planUncommitted(transport, group, progress, names, target);
  const plan = await planReset(transport, group, progress, selected, target, keepFinished).catch(explainPlanError);
  if (selected.length === 0 && deletions.length === 0) {
    const reason = target.kind === 'listed' ? `${target.source} has none of them` : 'it has read no topic that exists';
    throw new CliError('CLI_FAILED', `${what}: ${reason}; name other partitions`);
  }
  const expired = plan.partitions.filter(
    (each) => target.kind === 'listed' && target.offsets.get(partitionName(each)) !== each.to,
  );
  const ofExpired = `the records at the saved offsets of ${listNames(expired)} are deleted, so the group continues after them`;
  // A file does not say which records were finished, so they cannot be restored.
  const partitions = plan.partitions.map((each) =>
    target.withFinished?.has(partitionName(each)) ? { ...each, mayRepeat: true as const } : each,
  );
  return { ...plan, partitions, deletions, problems: expired.length === 0 ? problems : [...problems, ofExpired] };
}

function listNames(partitions: readonly TopicPartition[]): string {
  return nameSome(partitions.map(partitionName), shownPartitions);
}

/** Finds the offsets that the group has committed since its state was saved, in partitions that had none. */
async function planUncommitted(
  transport: CommandTransport,
  group: ListedGroup,
  progress: readonly PartitionProgress[],
  names: readonly PartitionSelector[],
  target: ResetTarget,
): Promise<Pick<GroupResetPlan, 'deletions' | 'problems'>> {
  if (target.kind !== 'listed' || target.uncommitted === undefined) return { deletions: [], problems: [] };
  const named = names.length === 0 ? undefined : new Set((await findPartitions(transport, names)).map(partitionName));
  const unsaved = progress.filter(
    (each) => !target.offsets.has(partitionName(each)) && named?.has(partitionName(each)) !== false,
  );
  // A share group can only lose the offsets of a whole topic. And a partition may have been cut from the file.
  const deletable = new Set(group.type === 'share' ? [] : target.uncommitted.map(partitionName));
  const deletions = unsaved
    .filter((each) => deletable.has(partitionName(each)))
    .map(({ topic, partition, committedOffset }) => ({ topic, partition, from: committedOffset }));
  const kept = unsaved.filter((each) => !deletable.has(partitionName(each)));
  const problem = `${target.source} has no offset for ${listNames(kept)}, where the group keeps its present one; name the partitions to restore, or use "streambus groups delete-offsets"`;
  return { deletions, problems: kept.length === 0 ? [] : [problem] };
}

/**
 * Deletes the offsets of a plan. That needs the Delete permission, unlike the rest of a reset.
 *
 * @returns the offsets that were deleted, and why the others were not
 */
export async function applyDeletions(
  connection: ClientConnection,
  group: ListedGroup,
  { deletions }: GroupResetPlan,
): Promise<{ readonly deleted: GroupResetPlan['deletions']; readonly problem?: string }> {
  if (deletions.length === 0) return { deleted: [] };
  const refused = await deleteOffsets(connection, group, deletions);
  const deleted = deletions.filter((each) => !refused.has(each));
  const [reason] = refused.values();
  if (reason === undefined) return { deleted };
  return { deleted, problem: `the group keeps its present offsets in ${listNames([...refused.keys()])}: ${reason}` };
}

async function selectPartitions(
  transport: CommandTransport,
  progress: readonly PartitionProgress[],
  names: readonly PartitionSelector[],
  target: OffsetTarget,
): Promise<readonly LedPartition[]> {
  const listed = names.length === 0 && target.kind === 'listed' ? listedPartitions(target) : names;
  const partitions = (await findPartitions(transport, listed)).toSorted(comparePartitions);
  if (target.kind === 'listed') return partitions.filter((each) => target.offsets.has(partitionName(each)));
  if (target.kind !== 'byRecords' && target.kind !== 'byTime') {
    const topics = new Set(progress.map(({ topic }) => topic));
    return partitions.filter(({ topic }) => names.length > 0 || topics.has(topic));
  }
  const committed = new Set(progress.map(partitionName));
  const unread = partitions.find((each) => !committed.has(partitionName(each)));
  if (names.length === 0 || unread === undefined)
    return partitions.filter((each) => committed.has(partitionName(each)));
  const reason = `the group has no committed offset in ${partitionName(unread)}, so --by has no starting point`;
  throw new CliError('CLI_FAILED', `${reason}; use --to-beginning, --to-end, --to-offset or --to-time`);
}

/** Adds advice to the error of a plan that needs the leaders of partitions. */
export function explainPlanError(thrown: unknown): never {
  if (!(thrown instanceof ClientError)) throw thrown;
  const isLeaderless = thrown.kafkaError === 'LEADER_NOT_AVAILABLE';
  const advice = isLeaderless ? '; "streambus cluster status" shows partitions without a leader' : '';
  throw new CliError('CLI_FAILED', `${thrown.message}${advice}`, { cause: thrown });
}

/** Errors of a group that has gained members since it was described. */
const joined = [
  'UNKNOWN_MEMBER_ID',
  'ILLEGAL_GENERATION',
  'REBALANCE_IN_PROGRESS',
  'STALE_MEMBER_EPOCH',
  'NON_EMPTY_GROUP',
];

/** @throws CliError that names the first refused partition, and how many others were reset */
export async function applyReset(transport: AdminTransport, group: ListedGroup, { changes }: ResetPlan): Promise<void> {
  const refused = await commitOffsets(transport, group, changes);
  for (const [partition, error] of refused) {
    const name = kafkaErrorOf(error) ?? '';
    const reason = joined.includes(name) ? `a consumer has joined it meanwhile (${name})` : describeFailure(error);
    const done = changes.length - refused.size;
    const where = `${partitionName(partition)}${done > 0 ? `, after ${done} other partitions` : ''}`;
    throw new CliError('CLI_FAILED', `cannot reset ${JSON.stringify(group.group)} in ${where}: ${reason}`);
  }
}
