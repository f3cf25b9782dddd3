import { type PartitionProgress, partitionName } from '@streambus/client/admin';
import { nameSome } from '@streambus/runtime';
import type { CliContext } from '../../base/context.ts';
import { toCell } from '../../output/table.ts';
import { warn } from '../../output/warning.ts';

/** Such a group has a lag of 0, and would look healthy. @param progress - by group */
export function warnOfOffsetsBeyondEnd(
  context: CliContext,
  progress: ReadonlyMap<string, readonly PartitionProgress[]>,
): void {
  for (const [group, partitions] of progress) {
    const names = partitions.filter(({ isBeyondEnd }) => isBeyondEnd).map(partitionName);
    if (names.length === 0) continue;
    const problem = `group ${toCell(group)} has committed beyond the end of ${nameSome(names)}, and would skip new records`;
    warn(context, `${problem}; move it back with "streambus groups reset"`, 'SB_OFFSET_BEYOND_END');
  }
}
