import { errorCodes } from '@streambus/kafka';
import { isDate } from '@streambus/runtime';
import type { ClusterLink } from '../cluster/cluster-link.ts';
import { ClientError } from '../support/errors/client-error.ts';
import { protocolError } from '../support/errors/protocol-error.ts';
import type { PartitionOffset, Position } from './offsets.ts';
import { describeGroup, describeIfType } from './operations/describe-groups.ts';
import { commitOffsets, fetchGroupOffsets, type OffsetToCommit } from './operations/group-offsets.ts';
import { type GroupRef, listGroups } from './operations/groups.ts';
import { readMetadata } from './operations/metadata.ts';
import { partitionName } from './operations/partitions.ts';
import { anyBeyondEnd, type PartitionProgress, readProgress, totalLag } from './operations/progress.ts';
import { type OffsetTarget, type PlannedOffset, planReset } from './operations/reset.ts';
import { kafkaErrorOf, throwIfAny, valueAt } from './operations/results.ts';
import type { AdminTransport } from './operations/transport.ts';
import { type TopicRef, topicName } from './topic-name.ts';
import { withRetries } from './with-retries.ts';

export interface GroupSummary {
  readonly id: string;
  /** Such as `classic`, `consumer` or `share`. */
  readonly type: string | undefined;
  /** Such as `Stable` or `Empty`. */
  readonly state: string;
}

export interface DescribedGroup {
  readonly id: string;
  readonly state: string;
  readonly members: readonly GroupMemberSummary[];
}

export interface GroupMemberSummary {
  readonly id: string;
  readonly instanceId: string | null;
  readonly clientId: string;
  readonly host: string;
  readonly partitions: readonly { readonly topic: string; readonly partition: number }[];
}

/** How far a group is behind. */
export interface GroupLag {
  /** The sum over the partitions; null if none has a committed offset. */
  readonly total: number | null;
  /** Present if a committed offset is beyond the end of its partition, which `total` counts as no lag. */
  readonly isBeyondEnd?: true;
  /** The partitions of the group's topics that have records, a committed offset or a member. */
  readonly partitions: readonly PartitionProgress[];
}

/**
 * Where a group continues in each partition. `by` and `byMs` are relative to its position; negative values go back.
 *
 * `by` counts offsets, as the lag does, or committed records with `keepFinished`. `last` is a number of records before the end.
 */
export type ResetPosition =
  | Position
  | { readonly offset: number }
  | { readonly last: number }
  | { readonly by: number }
  | { readonly byMs: number };

/** Which partitions a reset moves, and whether it is applied. */
export interface ResetOptions {
  /** Default: the topics for which the group has committed offsets. */
  readonly topics?: readonly TopicRef[];
  /**
   * Only skips unfinished records: those that a consumer group has finished after the new offsets stay finished. It refuses
   * a share group, and a position before the current one. Default false: they are processed again.
   */
  readonly keepFinished?: boolean;
  /** Only returns what would change. */
  readonly dryRun?: boolean;
}

export function summarizeGroups(link: ClusterLink): Promise<readonly GroupSummary[]> {
  return withRetries(link, 'list the groups', async (transport) => {
    const { groups, errors } = await listGroups(transport);
    throwIfAny(errors);
    return groups.map(({ group, type, state }) => ({ id: group, type, state }));
  });
}

export async function summarizeGroup(link: ClusterLink, id: string): Promise<DescribedGroup> {
  const what = `describe the group ${id}`;
  const { state, members } = await withRetries(link, what, (transport) =>
    describeGroup(transport, id, { rawHosts: true }),
  );
  return { id, state, members: members.map(({ memberId, ...member }) => ({ id: memberId, ...member })) };
}

export function groupOffsets(link: ClusterLink, id: string): Promise<readonly PartitionOffset[]> {
  return withRetries(link, `read the offsets of the group ${id}`, async (transport) => {
    const offsets = await fetchGroupOffsets(transport, await groupRef(transport, id));
    return offsets.map(({ topic, partition, offset }) => ({ topic, partition, offset }));
  });
}

export function setGroupOffsets(link: ClusterLink, id: string, offsets: readonly OffsetToCommit[]): Promise<void> {
  return withRetries(link, `set the offsets of the group ${id}`, async (transport) => {
    // A commit needs no Describe permission on the group.
    const group = await groupRef(transport, id).catch((thrown: unknown) => {
      if (kafkaErrorOf(thrown) !== 'GROUP_AUTHORIZATION_FAILED') throw thrown;
      return { group: id };
    });
    throwIfAny(await commitOffsets(transport, group, offsets));
  });
}

export function groupLag(link: ClusterLink, id: string): Promise<GroupLag> {
  return withRetries(link, `read the lag of the group ${id}`, async (transport) => {
    const partitions = await completeProgress(transport, await describeGroup(transport, id));
    return { total: totalLag(partitions), ...anyBeyondEnd(partitions), partitions };
  });
}

export async function resetGroupOffsets(
  link: ClusterLink,
  id: string,
  position: ResetPosition,
  options: ResetOptions = {},
): Promise<readonly PlannedOffset[]> {
  const { dryRun = false, keepFinished = false } = options;
  const topics = options.topics?.map(topicName);
  const what = `reset the offsets of the group ${id}`;
  if (topics?.length === 0) {
    throw new ClientError('CLIENT_INVALID', `cannot ${what}: topics is empty; name a topic, or omit the option`);
  }
  const target = toTarget(position, link.ports.clock.wallTimeMs());
  const { partitions, changes } = await withRetries(link, what, async (transport) => {
    const group = await groupRef(transport, id);
    const read = await readProgress(transport, [group]);
    const progress = valueAt(read, id).filter(({ committedOffset }) => committedOffset !== null);
    const names = topics ?? progress.map(({ topic }) => topic);
    const metadata = await readMetadata(transport, [...new Set(names)]);
    for (const error of metadata.errors.values()) {
      // The group may still have offsets of a deleted topic.
      if (topics !== undefined || kafkaErrorOf(error) !== 'UNKNOWN_TOPIC_OR_PARTITION') throw error;
    }
    const isRelative = topics === undefined && (target.kind === 'byRecords' || target.kind === 'byTime');
    const committed = new Set(progress.map(partitionName));
    const selected = metadata.partitions.filter((each) => !isRelative || committed.has(partitionName(each)));
    // Only the partitions that are reset need a leader.
    const selectedNames = new Set(selected.map(partitionName));
    throwIfAny(new Map([...read.leaderErrors].filter(([name]) => selectedNames.has(name))));
    if (selected.length > 0) return planReset(transport, group, progress, selected, target, keepFinished, dryRun);
    throw new ClientError('CLIENT_INVALID', `cannot ${what}: it has no committed offsets, and no topics are specified`);
  });
  if (dryRun) return partitions;
  // The commit has its own retries, because planning again would apply a relative change twice.
  if (changes.length > 0) await setGroupOffsets(link, id, changes);
  else await requireNoMembers(link, id, what);
  return partitions;
}

/** Without a commit that the broker could refuse, members would silently continue beyond the committed offsets. */
async function requireNoMembers(link: ClusterLink, id: string, what: string): Promise<void> {
  const { members } = await summarizeGroup(link, id);
  if (members.length > 0)
    throw protocolError(`cannot ${what}`, errorCodes.NON_EMPTY_GROUP, 'it has members; stop its consumers first');
}

async function completeProgress(transport: AdminTransport, group: GroupRef): Promise<readonly PartitionProgress[]> {
  const progress = await readProgress(transport, [group]);
  throwIfAny(progress.leaderErrors);
  return valueAt(progress, group.group);
}

/** OffsetFetch reports no offsets for a share group, so its type must be known. */
async function groupRef(transport: AdminTransport, group: string): Promise<GroupRef> {
  return { group, type: (await describeIfType(transport, group, 'share'))?.type };
}

function toTarget(position: ResetPosition, nowMs: number): OffsetTarget {
  if (position === 'beginning' || position === 'earliest') return { kind: 'beginning' };
  if (position === 'end' || position === 'latest') return { kind: 'end' };
  if (isDate(position) && position.getTime() >= 0) return { kind: 'time', timestamp: position.getTime() };
  const [[key, value] = [], ...others] = Object.entries(position ?? {});
  if (others.length === 0 && typeof value === 'number' && Number.isSafeInteger(value)) {
    if (key === 'by') return { kind: 'byRecords', records: value };
    if (key === 'byMs') return { kind: 'byTime', ms: value, nowMs };
    if (key === 'offset' && value >= 0) return { kind: 'offset', offset: value };
    if (key === 'last' && value >= 0) return { kind: 'last', records: value };
  }
  const allowed = "'beginning', 'end', a Date, { offset } or { last } from 0, or { by } or { byMs } with an integer";
  const isInvalidDate = isDate(position) && Number.isNaN(position.getTime());
  const shown = isInvalidDate ? 'an invalid Date' : JSON.stringify(position);
  throw new ClientError('CLIENT_INVALID', `the position is ${shown}; it must be ${allowed}`);
}
