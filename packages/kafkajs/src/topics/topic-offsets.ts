import { type ClusterLink, edges, findOffsets, findPlaces, refreshCached } from '@streambus/client/parts';

/** Converts a timestamp of kafkajs, which passes it to the broker, so that the special values work too. */
export function positionOf(timestamp: number): 'earliest' | 'latest' | Date {
  const timeMs = Number(timestamp);
  if (timeMs === edges.beginning) return 'earliest';
  return timeMs === edges.end ? 'latest' : new Date(timeMs);
}

/** As for the admin of kafkajs, a partition ends at its first open transaction. @throws ClientError */
export function findStableOffsets(
  link: ClusterLink,
  topic: string,
  position: Parameters<typeof findOffsets>[2],
): ReturnType<typeof findOffsets> {
  return findOffsets(link, topic, position, { committed: true });
}

/**
 * Finds the earliest or the latest offset of a partition.
 *
 * @param isCommittedOnly - whether the partition ends at its first open transaction
 * @throws ClientError
 */
export async function findEdge(
  link: ClusterLink,
  { topic, partition }: { readonly topic: string; readonly partition: number },
  edge: 'earliest' | 'latest',
  isCommittedOnly: boolean,
): Promise<number> {
  await link.topic(topic, { partition });
  const timestamp = edge === 'earliest' ? edges.beginning : edges.end;
  const found = await findPlaces(link, topic, [partition], { timestamp, isolationLevel: isCommittedOnly ? 1 : 0 });
  return found.get(partition) as number;
}

/** Returns the partitions that a topic has now, also if it has grown since it was cached. @throws ClientError */
export async function refreshTopic(link: ClusterLink, topic: string): Promise<number[]> {
  await refreshCached(link, [topic]);
  return (await link.topic(topic)).partitions.map(({ index }) => index);
}
