import type { Release } from '../log/apply-feed.ts';
import type { WriteReceipt } from '../messages/kinds.ts';
import type { NodeState } from '../node/node-state.ts';
import { payloadBytes } from '../types/entry.ts';
import type { Snapshot } from '../types/snapshot.ts';
import { leaveJointIfDue } from './proposals.ts';

/* What happens when the caller reports that it has stored or applied something. */

/**
 * Records a finished write. Its entries count only if the term has not changed since it was requested, because a
 * position alone does not identify a write. Here three leaders in turn overwrite index 5 of a node with a slow disk:
 *
 * ```text
 *                       index   4  5
 * write A, in term 2            1  1      done; its receipt (5, term 1) is delayed
 * write B, in term 3            1  3      in progress
 * write C, in term 4            1  1      queued; this leader had the old entry
 * ```
 *
 * A's receipt names a position that the log contains again. If it counted, the node would drop its copy of the entry
 * and read index 5 from the storage, just when B has replaced it. Within one term there is one leader, so a replaced
 * entry never comes back. Ignoring A loses nothing, because each receipt covers the whole log before it.
 */
export function confirmWrite(node: NodeState, receipt: WriteReceipt): void {
  const isOvertaken = receipt.term !== 0 && receipt.term < node.term;
  if (!isOvertaken) node.log.confirmEntries(receipt.lastIndex, receipt.lastTerm);
  // A snapshot holds only committed state, which no later term replaces.
  if (receipt.snapshot !== undefined) confirmSnapshot(node, receipt.snapshot);
}

/** Records that the state machine has applied released entries. */
export function confirmApplied(node: NodeState, { entries, bytes }: Release): void {
  const last = entries.at(-1);
  if (last === undefined) return;
  node.feed.confirm(last.index, bytes);
  const { role } = node;
  if (role.kind !== 'leader') return;
  // The leader also applies inherited entries, which it never counted.
  role.uncommittedBytes = Math.max(0, role.uncommittedBytes - payloadBytes(entries));
  leaveJointIfDue(node, role);
}

/** The caller installs a snapshot in the state machine when it stores it, so it also counts as applied. */
function confirmSnapshot(node: NodeState, { metadata }: Snapshot): void {
  node.log.confirmSnapshot(metadata.index);
  node.feed.confirm(metadata.index, 0);
}
