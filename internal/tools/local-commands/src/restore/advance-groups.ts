import { findLastCommits, type LastCommit, type RestoreReport, type SavedCluster } from '@streambus/backup';
import { ClientError, readMetadata, withRetries } from '@streambus/client/admin';
import { isInternalTopic, offsetsTopicName } from '@streambus/kafka';
import type { Topic } from '@streambus/metadata';
import { nameSome } from '@streambus/runtime';
import type { ClusterAccess } from './cluster-access.ts';
import type { GroupPositions } from './copy-groups.ts';

/** The last saved state of a topic. */
interface LastState extends Pick<SavedCluster, 'allTopics'>, Pick<RestoreReport, 'clusterId' | 'transactionsMs'> {
  readonly topic: Topic;
}

/**
 * If a copy undoes a deletion, moves its groups to their last commits, which only the cluster itself has. The backup
 * lacks the newest ones, but their results are still in the cluster, so an exactly-once pipeline would write them twice.
 *
 * @returns the groups, and a note if some may repeat records
 * @throws ClientError
 */
export async function advanceGroups(
  groups: readonly GroupPositions[],
  { topic, allTopics, clusterId, transactionsMs }: LastState,
  target: ClusterAccess,
  signal: AbortSignal,
): Promise<{ readonly groups: readonly GroupPositions[]; readonly note?: string }> {
  const current = await withRetries(target.link, 'list the topics', (transport) => readMetadata(transport));
  const isGone = ({ name, topicId }: Topic): boolean => current.topics.get(name)?.id !== topicId;
  if (current.clusterId !== clusterId || !isGone(topic)) return { groups };
  const repeating = (names: readonly string[], reason: string) =>
    names.length > 0 && {
      note: `these groups continue at their offsets in the backup, and may repeat records: ${nameSome([...new Set(names)])}; ${reason}`,
    };
  const readers = groups.flatMap(({ group, isShareGroup, offsets }) =>
    !isShareGroup && offsets.some((each) => each.topic === topic.name) ? group : [],
  );
  const unreadable = `their last commits are in ${offsetsTopicName}, which needs the Read permission`;
  if (!current.topics.has(offsetsTopicName)) return { groups, ...repeating(readers, unreadable) };
  let commits: readonly LastCommit[];
  try {
    const records = target.cluster.read(offsetsTopicName, { until: 'end', signal });
    commits = await findLastCommits(records, topic, transactionsMs);
  } catch (thrown) {
    if (!(thrown instanceof ClientError)) throw thrown;
    return { groups, ...repeating(readers, thrown.code === 'CLIENT_DENIED' ? unreadable : thrown.message) };
  }
  const { advanced, moved } = withCommits(groups, topic.name, commits);
  // A group has to produce again what it has written to a topic that is lost too.
  const lost = [...allTopics.values()].flatMap((other) =>
    other.name !== topic.name && !isInternalTopic(other.name) && isGone(other) ? other.name : [],
  );
  if (lost.length > 0)
    return { groups, ...repeating(moved, `their results may be in deleted or hidden topics: ${nameSome(lost)}`) };
  const compacted = readers.filter((reader) => commits.every(({ group }) => group !== reader));
  return { groups: advanced, ...repeating(compacted, 'the cluster no longer has their last commits') };
}

/** No offset moves back, because an open transaction hides the later commits in its partition of the log. */
function withCommits(groups: readonly GroupPositions[], topic: string, commits: readonly LastCommit[]) {
  const byName = new Map(groups.map((each) => [each.group, each]));
  const moved: string[] = [];
  for (const { group, ...commit } of commits) {
    const { isShareGroup = false, offsets = [] } = byName.get(group) ?? {};
    const saved = offsets.find((each) => each.topic === topic && each.partition === commit.partition);
    if (isShareGroup || commit.offset <= (saved?.offset ?? -1)) continue;
    const others = offsets.filter((each) => each !== saved);
    byName.set(group, { group, isShareGroup, offsets: [...others, { topic, ...commit }] });
    moved.push(group);
  }
  return { advanced: [...byName.values()], moved };
}
