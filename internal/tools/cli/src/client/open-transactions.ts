import { nameSome } from '@streambus/runtime';
import { findStops, type StartDependencies } from './partition-offsets.ts';

const shownPartitions = 3;

/**
 * Says where an open transaction keeps a reader of committed records from reaching the end.
 *
 * @returns undefined if it reaches the end everywhere
 */
export async function describeOpenTransactions(
  parts: Pick<StartDependencies, 'cluster' | 'partition' | 'until'>,
  topic: string,
): Promise<string | undefined> {
  const { cluster, partition: only } = parts;
  const { edges, findPlaces } = await import('@streambus/client/tools');
  const partitions =
    only === undefined ? (cluster.view.topic(topic)?.partitions ?? []).map(({ index }) => index) : [only];
  // In this order, records that arrive in between do not look like those of a transaction.
  const written = await findPlaces(cluster, topic, partitions, { timestamp: edges.end, isolationLevel: 0 });
  const stable = await findPlaces(cluster, topic, partitions, { timestamp: edges.end, isolationLevel: 1 });
  const wanted = await findStops(parts, topic, partitions);
  const held = partitions.flatMap((partition) => {
    const stop = stable.get(partition) ?? 0;
    const end = Math.min(written.get(partition) ?? 0, wanted.get(partition) ?? Number.POSITIVE_INFINITY);
    return stop < end ? `${topic}-${partition} at offset ${stop} of ${end}` : [];
  });
  if (held.length === 0) return undefined;
  return `an open transaction ends the output early: ${nameSome(held, shownPartitions)}; see "streambus transactions list", or add --isolation-level read_uncommitted`;
}
