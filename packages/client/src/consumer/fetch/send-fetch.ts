import { apis, type FetchResponse } from '@streambus/kafka';
import type { ClusterLink } from '../../cluster/cluster-link.ts';
import type { ConnectionId } from '../../cluster/connections.ts';
import { ClientError } from '../../support/errors/client-error.ts';
import { protocolError } from '../../support/errors/protocol-error.ts';
import type { FetchAction, FetchResult } from './core/fetch-core.ts';
import type { FetchItem, FetchSession } from './core/fetch-session.ts';
import type { PartitionFetch } from './core/partition-fetch.ts';

/** Later versions identify topics only by topic id. */
const lastVersionWithNames = 12;
/** Larger than the sum of the partition limits of any request. */
const maxResponseBytes = 50 * 1024 * 1024;

export interface FetchDependencies {
  readonly link: ClusterLink;
  readonly connectionId: ConnectionId;
  readonly isolationLevel: number;
  readonly rackId: string;
}

/**
 * Sends a Fetch request in the broker's fetch session.
 *
 * @returns the results of the partitions that have changed, or the error if there is no response
 */
export async function sendFetch(
  { link, connectionId, isolationLevel, rackId }: FetchDependencies,
  { broker, partitions, partitionMaxBytes, maxWaitMs }: FetchAction,
  session: FetchSession,
): Promise<ReadonlyMap<PartitionFetch, FetchResult> | ClientError> {
  try {
    const items = partitions.map(({ topic, partition, offset, leaderEpoch }) => ({
      topic,
      topicId: link.view.topic(topic)?.id,
      partition,
      fetchOffset: offset,
      currentLeaderEpoch: leaderEpoch,
      partitionMaxBytes,
    }));
    const { sessionId, sessionEpoch, changed, forgotten } = session.request(items);
    const hasIds =
      partitions.every(({ topic }) => link.view.topic(topic)?.id !== undefined) &&
      forgotten.every(({ topicId }) => topicId !== undefined);
    const request = {
      maxWaitMs: Math.min(maxWaitMs, link.settings.requestTimeoutMs / 2),
      minBytes: 1,
      maxBytes: maxResponseBytes,
      isolationLevel,
      rackId,
      sessionId,
      sessionEpoch,
      topics: byTopic(changed, (item) => item),
      forgottenTopicsData: byTopic(forgotten, ({ partition }) => partition),
    };
    const limits = hasIds ? {} : { maxVersion: lastVersionWithNames };
    const isMoved = (address: string): boolean =>
      partitions.some((each) => each.closest === undefined && link.view.isLedElsewhere(each, address));
    const response = await link.call({ broker }, apis.fetch, request, { connectionId, isMoved, ...limits });
    for (const partition of partitions) partition.isUnconfirmed = response.isUnconfirmed === true;
    if (session.accept(response.errorCode, response.sessionId)) return match(items, partitions, response);
    return protocolError('cannot read records', response.errorCode);
  } catch (thrown) {
    session.reset();
    if (thrown instanceof ClientError) return thrown;
    throw thrown;
  }
}

function match(
  items: readonly FetchItem[],
  partitions: readonly PartitionFetch[],
  { responses }: FetchResponse,
): ReadonlyMap<PartitionFetch, FetchResult> {
  const asked = new Map(partitions.map((partition) => [`${partition.partition} ${partition.topic}`, partition]));
  // The metadata may have a new id by now. The error for the old one must not be dropped, which would mean "no new records".
  const names = new Map(items.map(({ topicId, topic }) => [topicId, topic]));
  const results = new Map<PartitionFetch, FetchResult>();
  for (const { topic, topicId, partitions: found } of responses) {
    const name = topic === '' ? names.get(topicId) : topic;
    for (const response of found) {
      const partition = asked.get(`${response.partitionIndex} ${name}`);
      if (partition !== undefined) results.set(partition, response);
    }
  }
  return results;
}

/** A forgotten partition needs the id with which it entered the session, although its topic may have a new one. */
function byTopic<Entry>(items: readonly FetchItem[], toEntry: (item: FetchItem) => Entry) {
  return Array.from(
    Map.groupBy(items, ({ topic }) => topic),
    ([topic, own]) => ({ topic, topicId: own[0]?.topicId ?? '', partitions: own.map(toEntry) }),
  );
}
