import { assert, warnOnce } from '@streambus/runtime';
import type { Storage } from '../api/storage.ts';
import type { Entry } from '../types/entry.ts';
import { RaftError } from '../types/errors.ts';
import { asIndex, type LogIndex, type Term } from '../types/identifiers.ts';

/* The core reads only what was reported as stored, so every failure here is a fault of the storage or its writer. */

/** A page of the entries `from` to `to`, inclusive. */
export function readEntries(storage: Storage, from: LogIndex, to: LogIndex, maxBytes: number): readonly Entry[] {
  let entries: readonly Entry[];
  try {
    entries = storage.entries(from, asIndex(to + 1), maxBytes);
  } catch (error) {
    failToRead(storage, to, error);
  }
  if (entries.length === 0) assertStored(storage, to);
  return entries;
}

export function readTerm(storage: Storage, index: LogIndex): Term {
  try {
    return storage.term(index);
  } catch (error) {
    failToRead(storage, index, error);
  }
}

/** A storage that still has the entry may succeed the next time, so its own error is passed on. */
function failToRead(storage: Storage, index: LogIndex, error: unknown): never {
  assertStored(storage, index);
  // Callers take a RaftError for a refused request, and ignore it.
  if (error instanceof RaftError) {
    warnOnce(
      `a Raft storage threw ${error.code} for an entry between its firstIndex() and lastIndex(). ` +
        'The node cannot send or apply that entry until the storage returns it',
      'SB_RAFT_STORAGE_THREW',
    );
  }
  throw error;
}

function assertStored(storage: Storage, index: LogIndex): void {
  const last = storage.lastIndex();
  assert(index <= last, `entry ${index} was reported as stored, but the storage ends at ${last}`);
}
