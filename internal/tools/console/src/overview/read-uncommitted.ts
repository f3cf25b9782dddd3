import { describeGroups, kafkaErrorOf } from '@streambus/client/admin';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import type { GroupStates, TopicState } from './read-activity.ts';

/** As in the alerts of deploy/prometheus. */
export const maxLagRecords = 100_000;

/**
 * Groups whose lag may exceed the limit although no broker reports one. Before its first commit in a topic, a consumer
 * that hangs on the first record looks the same as one that waits at the end.
 */
export interface Uncommitted {
  /** Members are assigned to the topic, which has more records than the limit, and the group has no offset there. */
  readonly assigned: readonly { readonly group: string; readonly topic: string }[];
  /** The groups whose assignments could not be read. */
  readonly unreadable: readonly string[];
}

/** The first means that the group is gone; groups that ACLs hide are reported separately. */
const expectedErrors: readonly unknown[] = ['GROUP_ID_NOT_FOUND', 'GROUP_AUTHORIZATION_FAILED'];

export async function readUncommitted(
  cluster: ClusterClient,
  topics: readonly TopicState[],
  { listed, lags, unavailable }: GroupStates,
): Promise<Uncommitted> {
  const large = new Set(
    topics.filter((topic) => !topic.isQueue && countRecords(topic) > maxLagRecords).map(({ name }) => name),
  );
  if (large.size === 0) return { assigned: [], unreadable: [] };
  const { values, errors } = await describeGroups(
    cluster,
    listed.filter(({ state, coordinator }) => state !== 'Empty' && !unavailable.includes(coordinator)),
  );
  const committed = new Set(lags.map(({ group, topic }) => `${topic}/${group}`));
  const assigned = [...values.values()].flatMap(({ group, members }) =>
    [...new Set(members.flatMap(({ partitions }) => partitions.map(({ topic }) => topic)))]
      .filter((topic) => large.has(topic) && !committed.has(`${topic}/${group}`))
      .map((topic) => ({ group, topic })),
  );
  const failed = [...errors].filter(([, error]) => !expectedErrors.includes(kafkaErrorOf(error)));
  return { assigned, unreadable: failed.map(([group]) => group) };
}

/** A missing end offset is already reported for the topic. */
function countRecords({ startOffsets, endOffsets }: TopicState): number {
  return endOffsets.reduce<number>((sum, end = 0, index) => sum + Math.max(0, end - (startOffsets[index] ?? 0)), 0);
}
