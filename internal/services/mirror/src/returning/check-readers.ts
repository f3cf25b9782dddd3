import { copiedOffsetsOf, type Topic } from '@streambus/metadata';
import { nameSome } from '@streambus/runtime';
import type { MirrorDependencies } from '../ports/dependencies.ts';

export const uncoordinatedProblem = 'groups cannot be rewound: a group coordinator of this cluster is not available';

/**
 * Holds back a truncation while groups of this broker read the topics. A consumer that has read removed records would
 * commit their offsets after the rewind, and skip the records that replace them.
 *
 * @returns why the topics cannot be truncated yet; empty if they can
 */
export async function readersProblem(
  { groups, logEndOffsets }: Pick<MirrorDependencies, 'groups' | 'logEndOffsets'>,
  topics: readonly Topic[],
): Promise<string> {
  const isKnown = groups.areAllCoordinated();
  const readers = await groups.readers(new Set(topics.map(({ name }) => name)));
  const read = new Set(readers.map(({ topic }) => topic));
  const partitions = topics
    .filter(({ name }) => !isKnown || read.has(name))
    .flatMap(({ name, configs, partitions: all }) =>
      all.map((_, partition) => ({ name, partition, sharedEnd: copiedOffsetsOf(configs)?.ends[partition] ?? 0 })),
    );
  if (partitions.length === 0) return '';
  const ends = await logEndOffsets(partitions);
  const losing = new Set(
    partitions
      .filter(
        ({ name, partition, sharedEnd }) => (ends.get(`${name}-${partition}`) ?? Number.POSITIVE_INFINITY) > sharedEnd,
      )
      .map(({ name }) => name),
  );
  const busy = new Set(readers.filter(({ topic }) => losing.has(topic)).map(({ groupId }) => groupId));
  if (busy.size > 0)
    return `stop the consumers of ${nameSome([...busy])} in this cluster, and wait until their sessions expire: they may have read records that will be removed`;
  return isKnown || losing.size === 0 ? '' : uncoordinatedProblem;
}
