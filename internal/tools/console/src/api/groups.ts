import {
  anyBeyondEnd,
  type DescribedGroup,
  deleteGroup,
  describeGroups,
  type ListedGroup,
  listGroups,
  partitionName,
  totalLag,
} from '@streambus/client/admin';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import { ConsoleError, failAs } from '../http/console-error.ts';
import type { ConsoleApp } from '../http/environment.ts';
import { defineRoute, serve } from '../http/route.ts';
import { hasClusterPermission } from '../operations/cluster-permissions.ts';
import { readLags } from '../operations/figures.ts';
import { findQueueGroups } from '../operations/find-queues.ts';
import { findGroup, readPartitions } from '../operations/groups.ts';
import { applyReset, planGroupReset } from '../operations/reset-offsets.ts';
import { sortedPage } from '../operations/sorted-page.ts';
import {
  type GroupSummary,
  groupDescription,
  groupPage,
  groupPartitionPage,
  groupPartitionQuery,
  groupQuery,
  resetRequest,
  resetResult,
} from '../schemas/groups.ts';

const maxMembers = 1000;
const maxPartitionsOfMember = 100;

export const groupRoutes = {
  list: defineRoute({
    method: 'GET',
    path: '/groups',
    query: groupQuery,
    result: groupPage,
    summary: 'Lists groups with their members and lag, sorted by name.',
  }),
  describe: defineRoute({
    method: 'GET',
    path: '/groups/:group',
    result: groupDescription,
    summary: 'Describes a group, its members and the topics that it reads.',
  }),
  partitions: defineRoute({
    method: 'GET',
    path: '/groups/:group/partitions',
    query: groupPartitionQuery,
    result: groupPartitionPage,
    summary: 'Lists the partitions that a group has read, with its offset and lag in each.',
  }),
  reset: defineRoute({
    method: 'POST',
    path: '/groups/:group/reset',
    body: resetRequest,
    result: resetResult,
    summary: 'Moves a group without members to other offsets, or shows what would change.',
  }),
  delete: defineRoute({
    method: 'DELETE',
    path: '/groups/:group',
    summary: 'Deletes a group without members, with its offsets and settings.',
  }),
} as const;

export function addGroupRoutes(app: ConsoleApp): void {
  addList(app);
  addChanges(app);
  serve(app, groupRoutes.describe, async ({ context, name }) => {
    const { cluster } = context.var;
    const group = await findGroup(cluster, name('group'));
    const all = await readPartitions(cluster, group);
    const partitions = all.filter(({ committedOffset }) => committedOffset !== null);
    const { type, members, ...rest } = group;
    const finished = all.reduce((sum, each) => sum + (each.finished ?? 0), 0);
    return {
      committedRecords: partitions.reduce((sum, { committedOffset }) => sum + (committedOffset ?? 0), 0),
      uncommittedPartitions: all.length - partitions.length,
      ...rest,
      type: type as GroupSummary['type'],
      isQueue: (await findQueueGroups(cluster, [group])).size > 0,
      lag: totalLag(all),
      ...(finished > 0 && { finished }),
      ...anyBeyondEnd(all),
      memberCount: members.length,
      members: members.slice(0, maxMembers).map((member) => ({
        ...member,
        partitionCount: member.partitions.length,
        partitions: member.partitions.slice(0, maxPartitionsOfMember),
      })),
      topics: [...Map.groupBy(all, ({ topic }) => topic)]
        .filter(([, of]) => of.some(({ committedOffset }) => committedOffset !== null))
        .map(([topic, of]) => ({ topic, partitions: of.length, lag: totalLag(of), ...anyBeyondEnd(of) })),
    };
  });
  serve(app, groupRoutes.partitions, async ({ context, name, query }) => {
    const { topic, after, limit, uncommitted } = query;
    const { cluster } = context.var;
    const all = await readPartitions(cluster, await findGroup(cluster, name('group')));
    const partitions = all.filter(
      (each) => (topic ?? each.topic) === each.topic && (uncommitted || each.committedOffset !== null),
    );
    const from = after === undefined ? 0 : partitions.findIndex((each) => partitionName(each) === after) + 1;
    // Several members of a share group read one partition.
    const page = partitions.slice(from, from + limit).map(({ members, ...progress }) => ({
      ...progress,
      memberId: members.length === 1 ? (members[0] ?? null) : null,
    }));
    const last = page.at(-1);
    const isLast = from + limit >= partitions.length || last === undefined;
    return { partitions: page, total: partitions.length, next: isLast ? null : partitionName(last) };
  });
}

function addList(app: ConsoleApp): void {
  serve(app, groupRoutes.list, async ({ context, query }) => {
    const { cluster } = context.var;
    const { groups, errors, brokerIds } = await listGroups(cluster);
    const text = query.search.toLowerCase();
    const matching = groups.filter(
      ({ group, type }) => group.toLowerCase().includes(text) && (query.type === undefined || type === query.type),
    );
    const readFor = (of: readonly ListedGroup[]) => readGroupLags(cluster, brokerIds, of);
    const allLags = query.sort === 'lag' ? await readFor(matching) : undefined;
    const { page: shown, next } = sortedPage(
      matching,
      ({ group }) => group,
      ({ group }) => (allLags === undefined ? group : (allLags.get(group)?.lag ?? null)),
      query,
    );
    const [described, lags, queues] = await Promise.all([
      describeGroups(cluster, shown),
      allLags ?? readFor(shown),
      findQueueGroups(cluster, shown),
    ]);
    return {
      groups: shown.map((group) => ({
        ...group,
        type: group.type as GroupSummary['type'],
        members: described.values.get(group.group)?.members.length ?? null,
        isQueue: queues.has(group.group),
        ...(lags.get(group.group) ?? { lag: null }),
      })),
      total: matching.length,
      next,
      unavailable: [...errors.keys()].sort((one, other) => one - other),
      isRestricted: matching.length === 0 && !(await hasClusterPermission(cluster, 'describe')),
    };
  });
}

/** Reads the lag of each group on all its topics. */
async function readGroupLags(
  cluster: ClusterClient,
  brokerIds: readonly number[],
  groups: readonly ListedGroup[],
): Promise<ReadonlyMap<string, Pick<GroupSummary, 'isBeyondEnd' | 'lag'>>> {
  if (groups.length === 0) return new Map();
  const { lags } = await readLags(cluster, brokerIds, { groups: groups.map(({ group }) => group) });
  return new Map(
    Array.from(
      Map.groupBy(lags, ({ group }) => group),
      ([group, of]) => [group, { lag: sumOf(of), ...anyBeyondEnd(of) }],
    ),
  );
}

function addChanges(app: ConsoleApp): void {
  serve(app, groupRoutes.reset, async ({ context, name, body }) => {
    const { cluster } = context.var;
    const group = await findGroup(cluster, name('group'));
    const plan = await planGroupReset(cluster, group, body);
    if (!body.preview) {
      requireIdle(group);
      await applyReset(cluster, group, plan);
    }
    return { partitions: plan.partitions, isPreview: body.preview };
  });
  serve(app, groupRoutes.delete, async ({ context, name }) => {
    const { cluster } = context.var;
    const group = await findGroup(cluster, name('group'));
    requireIdle(group);
    await deleteGroup(cluster, group).catch(failAs(`group ${group.group}`, 'Delete'));
  });
}

/** @throws ConsoleError */
function requireIdle({ group, members }: DescribedGroup): void {
  const [member] = members;
  if (member === undefined) return;
  const others = members.length > 1 ? ` and ${members.length - 1} more` : '';
  const message = `group ${group} has the member ${member.clientId} at ${member.host}${others}; stop its consumers first`;
  throw new ConsoleError(409, 'NON_EMPTY_GROUP', message);
}

/** Returns null if any part is unknown, or if there are no parts. */
function sumOf(parts: readonly { readonly lag: number | null }[]): number | null {
  if (parts.length === 0) return null;
  return parts.reduce<number | null>((sum, { lag }) => (sum === null || lag === null ? null : sum + lag), 0);
}
