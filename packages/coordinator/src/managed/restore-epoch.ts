import type { Group } from '../state/group.ts';
import { appendLater } from './changes.ts';

/** A group that is read from the log. */
interface RestoredGroup {
  epoch: number;
  readonly assignmentEpoch: number;
}

/**
 * Begins another epoch if the log has something of a later one than that of the group: the record of that epoch could
 * not be written, and neither could some of the changes that the epoch was for. Otherwise the next epoch would seem to
 * have a target assignment already, which was computed for another one.
 *
 * @param key - of the record that has the group's epoch
 */
export function restoreEpoch(
  group: Group,
  restored: RestoredGroup,
  memberEpochs: readonly number[],
  key: Uint8Array,
): void {
  // The log had only a remainder of it.
  if (group.managed === undefined) return;
  const latest = memberEpochs.reduce((one, other) => Math.max(one, other), restored.assignmentEpoch);
  if (latest <= restored.epoch) return;
  restored.epoch = latest + 1;
  appendLater(group, key);
}
