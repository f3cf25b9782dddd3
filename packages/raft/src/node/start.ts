import { warnOnce } from '@streambus/runtime';
import type { Storage } from '../api/storage.ts';
import { RaftError } from '../types/errors.ts';
import { asIndex, type LogIndex, maxIndex } from '../types/identifiers.ts';

/**
 * The index after which a starting node releases entries. The log need not begin at the snapshot: it may keep earlier
 * entries for slow followers, and it may be compacted further if the state machine is durable.
 *
 * @throws RaftError `RAFT_OPTIONS_INVALID` when the state machine lacks entries that exist nowhere
 */
export function appliedAtStart(storage: Storage, option?: LogIndex, snapshotIndex?: LogIndex): LogIndex {
  const compacted = asIndex(storage.firstIndex() - 1);
  // 0 stands for the default, unless the whole log is there to be applied.
  const isDefault = option === undefined || (option === 0 && compacted > 0);
  const applied = isDefault ? (snapshotIndex ?? compacted) : option;

  if (applied < compacted) {
    if (!isDefault) requireSnapshotUpTo(storage, compacted, applied);
    warnOnce(
      `createRaft: entries ${applied + 1} to ${compacted} are skipped, because the log is compacted. ` +
        'Restore a state that includes them, and pass its index as the option applied',
    );
  } else if (isDefault && applied > compacted) {
    warnOnce(
      `createRaft: entries ${compacted + 1} to ${applied} are not returned again, because the snapshot covers them. ` +
        'Pass the option applied to say where the state machine starts',
    );
  }
  return maxIndex(applied, compacted);
}

function requireSnapshotUpTo(storage: Storage, compacted: LogIndex, applied: LogIndex): void {
  let covered: LogIndex;
  try {
    covered = storage.snapshot().metadata.index;
  } catch {
    // A storage need not have a snapshot at hand when it starts, so this does not prove a loss.
    return;
  }
  if (covered >= compacted) return;
  throw new RaftError(
    'RAFT_OPTIONS_INVALID',
    `applied is ${applied}; it must be at least ${compacted}, because the log is compacted up to there and the ` +
      `snapshot is at ${covered}`,
  );
}
