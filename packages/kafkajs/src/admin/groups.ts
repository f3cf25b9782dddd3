import * as operations from '@streambus/client/admin';
import type { ClusterLink } from '@streambus/client/parts';
import { errorCodes } from '@streambus/kafka';
import { checkArray, checkNonEmptyArray, checkString } from '../arguments/check.ts';
import { checkOffset, checkPlace } from '../consumer/check-arguments.ts';
import { describeGroups } from '../consumer/describe-groups.ts';
import { readStartMarker } from '../consumer/start-offsets.ts';
import { convertError, protocolErrorOf } from '../errors/convert-error.ts';
import { KafkaJSNonRetriableError, KafkaJSProtocolError } from '../errors/errors.ts';
import { KafkaJSDeleteGroupsError } from '../errors/state-errors.ts';
import { findStableOffsets, positionOf, refreshTopic } from '../topics/topic-offsets.ts';
import type { SeekEntry } from '../types/topics.ts';
import type { Admin, DeleteGroupsResult, GroupOverview } from './admin-types.ts';
import { asReset, resetOf, type StoredOffset, toStored } from './reset-markers.ts';

const { throwIfAny, withRetries } = operations;

export function listGroups(link: ClusterLink): Promise<{ groups: GroupOverview[] }> {
  return withRetries(link, 'list the groups', async (transport) => {
    const { protocolTypes, errors } = await operations.listGroups(transport);
    throwIfAny(errors);
    return { groups: Array.from(protocolTypes, ([groupId, protocolType]) => ({ groupId, protocolType })) };
  });
}

export async function deleteGroups(link: ClusterLink, groupIds: string[]): Promise<DeleteGroupsResult[]> {
  for (const groupId of checkArray(groupIds, 'groupIds')) checkString(groupId, 'groupId');
  const results = await Promise.all(groupIds.map((groupId) => deleteGroup(link, groupId)));
  const failed = results.flatMap(({ groupId, error }) => (error ? { groupId, errorCode: error.code, error } : []));
  if (failed.length === 0) return results;
  throw new KafkaJSDeleteGroupsError(failed.map(({ error }) => error.message).join('; '), failed);
}

async function deleteGroup(link: ClusterLink, group: string): Promise<DeleteGroupsResult> {
  try {
    await operations.deleteGroupWithRetries(link, group);
    return { groupId: group, errorCode: 0 };
  } catch (thrown) {
    const error = convertError(thrown);
    if (error instanceof KafkaJSProtocolError) return { groupId: group, errorCode: error.code, error };
    throw error;
  }
}

export async function fetchOffsets(
  link: ClusterLink,
  { groupId: group, topics, resolveOffsets }: Parameters<Admin['fetchOffsets']>[0],
): ReturnType<Admin['fetchOffsets']> {
  checkString(group, 'groupId');
  const wanted = await Promise.all(
    checkArray(topics ?? [], 'topics').map(async (topic) =>
      (await refreshTopic(link, topic)).map((partition) => ({ topic, partition })),
    ),
  );
  const query = { group, partitions: wanted.length > 0 ? wanted.flat() : undefined };
  const committed = await withRetries(link, `read the offsets of the group ${group}`, (transport) =>
    operations.fetchGroupOffsets(transport, query, { includeNegative: true }),
  );
  const byTopic = Map.groupBy(committed, ({ topic }) => topic);
  return Promise.all(
    [...new Set(topics?.length ? topics : byTopic.keys())].map(async (topic) => {
      const stored = (byTopic.get(topic) ?? []).map(({ partition, offset, metadata }) => ({
        partition,
        offset: String(offset),
        metadata: readStartMarker(metadata) === undefined ? metadata || null : null,
      }));
      return {
        topic,
        partitions: resolveOffsets ? await resolveStored(link, group, topic, stored) : stored.map(asReset),
      };
    }),
  );
}

/** Returns actual offsets. Those of a reset are reported as such from then on, unless the group is running. */
async function resolveStored(
  link: ClusterLink,
  group: string,
  topic: string,
  stored: readonly StoredOffset[],
): Promise<StoredOffset[]> {
  // A group that was reset to the latest offset continues where the end was then, not where it is now.
  const wanted = stored.map((entry) => (resetOf(entry) === '-1' ? { ...entry, metadata: null } : asReset(entry)));
  const resolved = await resolveEnds(link, topic, wanted);
  const resets = resolved.filter((_, at) => resetOf(stored[at] as StoredOffset) !== undefined);
  if (resets.length > 0 && isStopped(await stateOf(link, group))) await commit(link, group, topic, resets);
  return resolved;
}

export async function setOffsets(
  link: ClusterLink,
  { groupId: group, topic, partitions }: Parameters<Admin['setOffsets']>[0],
): Promise<void> {
  checkString(group, 'groupId');
  checkString(topic, 'topic');
  for (const { partition, offset } of checkNonEmptyArray(partitions, 'partitions')) {
    checkPlace({ topic, partition });
    checkOffset(offset, true);
  }
  const state = await stateOf(link, group);
  if (!isStopped(state))
    throw new KafkaJSNonRetriableError(
      `cannot set the offsets of the group ${group}, which is ${state}: stop its members first`,
    );
  const resolved = await resolveEnds(link, topic, partitions);
  await commit(
    link,
    group,
    topic,
    resolved.map((entry, at) => toStored(entry, partitions[at] as SeekEntry)),
  );
}

async function stateOf(link: ClusterLink, group: string): Promise<string> {
  const [description] = await describeGroups(link, [group]);
  return description?.state ?? 'Dead';
}

function isStopped(state: string): boolean {
  return state === 'Empty' || state === 'Dead';
}

async function commit(
  link: ClusterLink,
  group: string,
  topic: string,
  entries: readonly StoredOffset[],
): Promise<void> {
  const offsets = entries.map(({ partition, offset, metadata }) => ({
    topic,
    partition,
    offset: Number(offset),
    metadata,
  }));
  await withRetries(link, `set the offsets of the group ${group}`, async (transport) =>
    throwIfAny(await operations.commitOffsets(transport, { group }, offsets)),
  );
}

export async function resetOffsets(
  link: ClusterLink,
  { groupId, topic, earliest }: Parameters<Admin['resetOffsets']>[0],
): Promise<void> {
  checkString(groupId, 'groupId');
  checkString(topic, 'topic');
  const offset = earliest ? '-2' : '-1';
  const partitions = (await refreshTopic(link, topic)).map((partition) => ({ partition, offset }));
  await setOffsets(link, { groupId, topic, partitions });
}

/** Resolves the special offsets -1 (latest) and -2 (earliest) to actual offsets. */
async function resolveEnds<Entry extends SeekEntry>(
  link: ClusterLink,
  topic: string,
  entries: readonly Entry[],
): Promise<Entry[]> {
  const found = new Map<number, readonly { readonly offset: number }[]>();
  for (const end of new Set(entries.map(({ offset }) => Number(offset))))
    if (end === -1 || end === -2) found.set(end, await findStableOffsets(link, topic, positionOf(end)));
  return entries.map((entry) => {
    const ends = found.get(Number(entry.offset));
    if (ends === undefined) return entry;
    const offset = ends[Number(entry.partition)]?.offset;
    if (offset === undefined)
      throw protocolErrorOf(errorCodes.UNKNOWN_TOPIC_OR_PARTITION, `${topic} has no partition ${entry.partition}`);
    return { ...entry, partition: entry.partition, offset: String(offset) };
  });
}
