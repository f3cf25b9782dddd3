import { type ClusterLink, edges, findPlaces } from '@streambus/client/parts';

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
