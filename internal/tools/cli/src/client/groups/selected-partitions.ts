import { CliError } from '../../base/errors.ts';
import { findPartitions } from '../leader-elections.ts';
import type { CallBroker } from '../protocol-call.ts';
import type { NamedPartition } from './described-groups.ts';
import { nameOf } from './end-offsets.ts';
import type { GroupCluster } from './found-groups.ts';
import { comparePartitions, findGroupOffsets } from './group-offsets.ts';
import type { ListedGroup } from './listed-groups.ts';
import type { CommittedPartition } from './reset-plan.ts';
import type { ResetTarget } from './reset-target.ts';

/**
 * The named partitions, or those of the file, or all of each topic that the group has read. Relative changes need a committed
 * offset.
 */
export async function selectPartitions(
  groups: GroupCluster,
  group: ListedGroup,
  names: readonly string[],
  target: ResetTarget,
): Promise<readonly CommittedPartition[]> {
  const { cluster, call } = groups;
  const [anyBroker = -1] = cluster.brokerIds;
  const callAny: CallBroker = (api, request) => call(anyBroker, api, request);
  const committed = (await findGroupOffsets(cluster, call, [group])).get(group.group) ?? [];
  const offsets = new Map(committed.map((each) => [nameOf(each), each.committedOffset]));
  const topics = new Set(committed.map(({ topic }) => topic));
  const isRelative = target.kind === 'byRecords' || target.kind === 'byTime';
  const isChosen = (partition: NamedPartition): boolean => {
    if (target.kind === 'listed') return target.offsets.has(nameOf(partition));
    if (names.length > 0) return true;
    return isRelative ? offsets.has(nameOf(partition)) : topics.has(partition.topic);
  };
  const listed = names.length === 0 && target.kind === 'listed' ? [...target.offsets.keys()] : names;
  const partitions = (await findPartitions(callAny, listed)).filter(isChosen);
  if (partitions.length === 0) {
    const reason = target.kind === 'listed' ? `${target.source} has none of them` : 'it has read no topic that exists';
    throw new CliError('CLI_FAILED', `cannot reset ${JSON.stringify(group.group)}: ${reason}; name other partitions`);
  }
  return partitions
    .map(({ topic, partition }) => ({
      topic,
      partition,
      committedOffset: offsets.get(nameOf({ topic, partition })) ?? null,
    }))
    .sort(comparePartitions);
}
