import { fetchOffsets, kafkaErrorOf, listGroups, partitionName, throwIfAny } from '@streambus/client/admin';
import { ClientError, type ClusterLink } from '@streambus/client/parts';
import { errorCodes } from '@streambus/kafka';
import type { Group, OffsetToCommit } from '../ports/dependencies.ts';

/** A group of the source cluster. */
export interface SourceGroup extends Group {
  readonly offsets: readonly OffsetToCommit[];
  /** The error code of the group or one of its partitions; 0 if {@link offsets} is complete. */
  readonly errorCode: number;
  /** The offsets that a transaction may still replace. Empty unless they were requested. */
  readonly unstable: readonly OffsetToCommit[];
}

/**
 * The positions of groups, from all brokers in the current metadata of the link.
 *
 * @param findsUnstable - whether {@link SourceGroup.unstable} is requested
 * @throws ClientError
 */
export async function readGroups(
  link: ClusterLink,
  isWanted: (groupId: string) => boolean,
  findsUnstable = false,
): Promise<readonly SourceGroup[]> {
  const listed = await listGroups(link, [...link.view.brokers.keys()]);
  throwIfAny(listed.errors);
  const groups = listed.groups.filter(({ group }) => isWanted(group));
  // This omits partitions with a pending offset (KIP-447). It comes first, so that no commit between both is missed.
  const stable = findsUnstable ? await fetchOffsets(link, groups, { requireStable: true }) : undefined;
  const { values, errors } = await fetchOffsets(link, groups);
  return groups.map(({ group, type }) => {
    const error = errors.get(group);
    const kafkaError = error === undefined ? 'NONE' : kafkaErrorOf(error);
    // The coordinator did not respond.
    if (kafkaError === undefined) throw error;
    const offsets = (values.get(group) ?? []).map(({ topic, partition, offset, metadata }) => ({
      topic,
      partition,
      offset,
      metadata: metadata ?? '',
    }));
    const stableNames = new Set(stable?.values.get(group)?.map(partitionName));
    return {
      groupId: group,
      type: type === 'share' ? 'share' : 'consumer',
      offsets,
      errorCode: errorCodes[kafkaError],
      unstable: findsUnstable ? offsets.filter((offset) => !stableNames.has(partitionName(offset))) : [],
    };
  });
}

/**
 * Whether the user may not describe a group. ListGroups leaves such groups out without an error.
 * @throws ClientError
 */
export async function isGroupDenied(link: ClusterLink, groupId: string): Promise<boolean> {
  try {
    await link.connect({ coordinator: 'group', key: groupId });
    return false;
  } catch (thrown) {
    if (thrown instanceof ClientError && thrown.code === 'CLIENT_DENIED') return true;
    throw thrown;
  }
}
