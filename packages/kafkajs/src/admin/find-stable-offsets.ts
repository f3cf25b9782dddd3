import { type ClusterLink, findOffsets } from '@streambus/client/parts';

/** As for the admin of kafkajs, a partition ends at its first open transaction. @throws ClientError */
export function findStableOffsets(
  link: ClusterLink,
  topic: string,
  position: Parameters<typeof findOffsets>[2],
): ReturnType<typeof findOffsets> {
  return findOffsets(link, topic, position, { committed: true });
}
