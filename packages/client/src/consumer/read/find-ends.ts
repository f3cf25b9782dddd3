import { fallbackTo } from '@streambus/runtime';
import type { ClusterLink } from '../../cluster/cluster-link.ts';
import { deletedTopicMs } from '../../cluster/retry-deadline.ts';
import { ClientError, noLeaderError } from '../../support/errors/client-error.ts';
import { edges } from '../fetch/core/partition-fetch.ts';
import { type Confirmation, findOffsets } from '../fetch/find-positions.ts';

/**
 * Finds the end offsets of partitions of a known topic.
 *
 * @param partialAfterMs - after this time, a partial result is returned
 * @throws ClientError
 */
export function findEnds(
  link: ClusterLink,
  topic: string,
  partitions: readonly number[],
  isolationLevel: number,
  partialAfterMs?: number,
  confirmation?: Confirmation,
): Promise<Map<number, number>> {
  return findPlaces(link, topic, partitions, { timestamp: edges.end, isolationLevel, partialAfterMs, ...confirmation });
}

export interface PlaceQuery extends Confirmation {
  /** Unix time in milliseconds, or one of `edges`. */
  readonly timestamp: number;
  readonly isolationLevel: number;
  /** After this time, a partial result is returned. */
  readonly partialAfterMs?: number | undefined;
}

/** Finds an offset in each given partition of a known topic; -1 where no record is that recent. @throws ClientError */
export async function findPlaces(
  link: ClusterLink,
  topic: string,
  partitions: readonly number[],
  { timestamp, isolationLevel, partialAfterMs, ...confirmation }: PlaceQuery,
): Promise<Map<number, number>> {
  const places = new Map<number, number>();
  const attempt = async (): Promise<void> => {
    const left = partitions.filter((partition) => !places.has(partition));
    const byLeader = Map.groupBy(left, (partition) => link.view.leaderOf(topic, partition)?.id);
    let failure: ClientError | undefined;
    for (const [broker, group] of byLeader) {
      if (broker === undefined) {
        failure = noLeaderError({ topic, partition: group[0] ?? 0 });
        continue;
      }
      const queries = group.map((partition) => {
        const leaderEpoch = link.view.leaderOf(topic, partition)?.epoch ?? -1;
        return { topic, partition, leaderEpoch, timestamp };
      });
      const found = await findOffsets(link, broker, queries, isolationLevel, confirmation);
      for (const [at, response] of found.entries()) {
        if (response instanceof ClientError) failure = response;
        else places.set(group[at] ?? 0, response.offset);
      }
    }
    if (failure !== undefined) throw failure;
  };
  const onRetry = (): void => void link.refresh().catch(fallbackTo(undefined));
  const options = { timeoutMs: partialAfterMs, onRetry, newTopicMs: deletedTopicMs };
  await link.retry(`find offsets of ${topic}`, attempt, options).catch((thrown) => {
    if (partialAfterMs === undefined || places.size === 0) throw thrown;
  });
  // An attempt that has outlasted the timeout may still add to it.
  return new Map(places);
}
