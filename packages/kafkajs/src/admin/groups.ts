import { type ClusterLink, findOffsets, protocolError } from '@streambus/client/parts';
import { apis } from '@streambus/kafka';
import { describeGroups } from '../consumer/describe-groups.ts';
import { convertError, protocolErrorOf } from '../errors/convert-error.ts';
import { KafkaJSNonRetriableError, KafkaJSProtocolError } from '../errors/errors.ts';
import { KafkaJSDeleteGroupsError } from '../errors/state-errors.ts';
import type { FetchOffsetsPartition, SeekEntry } from '../types/topics.ts';
import type { Admin, DeleteGroupsResult, GroupOverview } from './admin-types.ts';
import { checkList, checkText } from './check.ts';

/** Later request versions identify topics by id instead of by name. */
const lastVersionWithNames = 9;
/** From this version on, OffsetFetch takes an array of groups. */
const groupsVersion = 8;
const ends: ReadonlyMap<number, 'latest' | 'earliest'> = new Map([
  [-1, 'latest'],
  [-2, 'earliest'],
]);

/** Retries a request to the group coordinator, and looks the coordinator up again before each retry. */
function atCoordinator<T>(link: ClusterLink, groupId: string, what: string, attempt: () => Promise<T>): Promise<T> {
  return link.retry(`${what} the group ${groupId}`, attempt, {
    onRetry: () => link.forgetCoordinator('group', groupId),
  });
}

export async function listGroups(link: ClusterLink): Promise<{ groups: GroupOverview[] }> {
  return link.retry('list the groups', async () => {
    await link.refresh();
    const answers = await Promise.all(
      Array.from(link.view.brokers.keys(), (broker) =>
        link.call({ broker }, apis.listGroups, { statesFilter: [], typesFilter: [] }),
      ),
    );
    const failed = answers.find(({ errorCode }) => errorCode !== 0);
    if (failed !== undefined) throw protocolError('cannot list the groups', failed.errorCode);
    return {
      groups: answers.flatMap(({ groups }) => groups.map(({ groupId, protocolType }) => ({ groupId, protocolType }))),
    };
  });
}

export async function deleteGroups(link: ClusterLink, groupIds: string[]): Promise<DeleteGroupsResult[]> {
  for (const groupId of checkList(groupIds, 'groupIds')) checkText(groupId, 'groupId');
  const results = await Promise.all(
    groupIds.map(async (groupId): Promise<DeleteGroupsResult> => {
      try {
        await atCoordinator(link, groupId, 'delete', async () => {
          const target = { coordinator: 'group', key: groupId } as const;
          const answer = await link.call(target, apis.deleteGroups, { groupsNames: [groupId] });
          const [result] = answer.results;
          if (result?.errorCode !== 0)
            throw protocolError(`cannot delete the group ${groupId}`, result?.errorCode ?? -1, result?.errorMessage);
        });
        return { groupId, errorCode: 0 };
      } catch (thrown) {
        const error = convertError(thrown);
        if (error instanceof KafkaJSProtocolError) return { groupId, errorCode: error.code, error };
        throw error;
      }
    }),
  );
  const failed = results.filter(({ errorCode }) => errorCode !== 0);
  if (failed.length === 0) return results;
  throw new KafkaJSDeleteGroupsError(
    `Error in DeleteGroups: ${failed.map(({ error }) => error?.message).join('; ')}`,
    failed as ConstructorParameters<typeof KafkaJSDeleteGroupsError>[1],
  );
}

export async function fetchOffsets(
  link: ClusterLink,
  { groupId, topics, resolveOffsets = false }: Parameters<Admin['fetchOffsets']>[0],
): ReturnType<Admin['fetchOffsets']> {
  checkText(groupId, 'groupId');
  const names = checkList(topics ?? [], 'topics');
  const wanted = await Promise.all(
    names.map(async (name) => ({
      name,
      partitionIndexes: (await link.topic(name)).partitions.map(({ index }) => index),
    })),
  );
  // Null requests all topics.
  const asked = wanted.length > 0 ? wanted : null;
  const answer = await atCoordinator(link, groupId, 'read the offsets of', async () => {
    const target = { coordinator: 'group', key: groupId } as const;
    const { groups, ...single } = await link.call(
      target,
      apis.offsetFetch,
      (version) => (version >= groupsVersion ? { groups: [{ groupId, topics: asked }] } : { groupId, topics: asked }),
      { maxVersion: lastVersionWithNames },
    );
    const group = groups[0] ?? single;
    if (group.errorCode !== 0) throw protocolError(`cannot read the offsets of ${groupId}`, group.errorCode);
    return group;
  });
  return Promise.all(
    answer.topics.map(async ({ name, partitions }) => {
      const found = partitions
        .map(({ partitionIndex, committedOffset, metadata }) => ({
          partition: partitionIndex,
          offset: String(committedOffset),
          metadata: metadata || null,
        }))
        .sort((one, other) => one.partition - other.partition);
      return { topic: name, partitions: resolveOffsets ? await resolveEnds(link, name, found) : found };
    }),
  );
}

export async function setOffsets(
  link: ClusterLink,
  { groupId, topic, partitions }: Parameters<Admin['setOffsets']>[0],
): Promise<void> {
  checkText(groupId, 'groupId');
  checkText(topic, 'topic');
  for (const { partition, offset } of checkList(partitions, 'partitions', false))
    if (!Number.isInteger(Number(partition)) || !Number.isInteger(Number(offset)) || Number(offset) < -2)
      throw new KafkaJSNonRetriableError(
        `Invalid partition ${String(partition)} with offset ${String(offset)}; an offset is an integer from 0, -1 for latest, or -2 for earliest`,
      );
  const [description] = await describeGroups(link, [groupId]);
  const state = description?.state ?? 'Dead';
  if (state !== 'Empty' && state !== 'Dead')
    throw new KafkaJSNonRetriableError(`The consumer group must have no running instances, current state: ${state}`);
  const resolved = await resolveEnds(link, topic, partitions);
  const request = {
    groupId,
    memberId: '',
    generationIdOrMemberEpoch: -1,
    groupInstanceId: null,
    topics: [
      {
        name: topic,
        partitions: resolved.map(({ partition, offset }) => ({
          partitionIndex: partition,
          committedOffset: Number(offset),
          committedLeaderEpoch: -1,
          committedMetadata: null,
        })),
      },
    ],
  };
  await atCoordinator(link, groupId, 'set the offsets of', async () => {
    const target = { coordinator: 'group', key: groupId } as const;
    const answer = await link.call(target, apis.offsetCommit, request, { maxVersion: lastVersionWithNames });
    const refused = answer.topics.flatMap(({ partitions: own }) => own).find(({ errorCode }) => errorCode !== 0);
    if (refused !== undefined) throw protocolError(`cannot set the offsets of ${groupId}`, refused.errorCode);
  });
}

export async function resetOffsets(
  link: ClusterLink,
  { groupId, topic, earliest = false }: Parameters<Admin['resetOffsets']>[0],
): Promise<void> {
  checkText(groupId, 'groupId');
  checkText(topic, 'topic');
  const { partitions } = await link.topic(topic);
  const offset = earliest ? '-2' : '-1';
  await setOffsets(link, { groupId, topic, partitions: partitions.map(({ index }) => ({ partition: index, offset })) });
}

/** Resolves the special offsets -1 (latest) and -2 (earliest) to actual offsets. */
async function resolveEnds<Entry extends SeekEntry | FetchOffsetsPartition>(
  link: ClusterLink,
  topic: string,
  entries: readonly Entry[],
): Promise<Entry[]> {
  const wanted = new Set(entries.flatMap(({ offset }) => ends.get(Number(offset)) ?? []));
  const found = new Map<string, ReadonlyMap<number, number>>();
  for (const end of wanted)
    found.set(end, new Map((await findOffsets(link, topic, end)).map(({ partition, offset }) => [partition, offset])));
  return entries.map((entry) => {
    const end = ends.get(Number(entry.offset));
    if (end === undefined) return entry;
    const offset = found.get(end)?.get(Number(entry.partition));
    if (offset === undefined) throw protocolErrorOf(unknownPartition, `${topic} has no partition ${entry.partition}`);
    return { ...entry, offset: String(offset) };
  });
}

const unknownPartition = 3;
