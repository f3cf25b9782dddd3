import { type AdminTransport, type ListedGroup, readMetadata } from '@streambus/client/admin';

/** Those of the topics that are job queues. */
export async function findQueues(cluster: AdminTransport, names: readonly string[]): Promise<ReadonlySet<string>> {
  if (names.length === 0) return new Set();
  const { topics } = await readMetadata(cluster, names);
  return new Set(names.filter((name) => topics.get(name)?.isQueue));
}

/** The names of those groups that consist of a queue's workers: the share group with its name. */
export function findQueueGroups(
  cluster: AdminTransport,
  groups: readonly Pick<ListedGroup, 'group' | 'type'>[],
): Promise<ReadonlySet<string>> {
  return findQueues(
    cluster,
    groups.filter(({ type }) => type === 'share').map(({ group }) => group),
  );
}
