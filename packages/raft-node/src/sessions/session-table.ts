import { assert, uvarintBytes, writeUvarint } from '@streambus/runtime';
import type { SessionId, SessionStamp } from '../api/session.ts';
import { VarintReader } from '../bytes/varint.ts';

/**
 * Why a proposal of a session was not applied.
 *
 * - `expired`: the session does not exist or has expired.
 * - `forgotten`: the session has declared that this sequence number is no longer outstanding.
 */
export type SessionRefusal = 'expired' | 'forgotten';

interface SessionState {
  lastUsedIndex: number;
  firstOutstanding: number;
  readonly responses: Map<number, Uint8Array>;
}

/**
 * The replicated side of sessions (Raft dissertation, section 6.3): which proposals were applied, and their results.
 *
 * Invariants:
 * 1. A session has no results below its `firstOutstanding`.
 * 2. Sessions are ordered by `lastUsedIndex`, which is unique, so that every replica expires the same ones.
 */
export class SessionTable {
  /** Least recently used first. */
  readonly #sessions = new Map<SessionId, SessionState>();

  get size(): number {
    return this.#sessions.size;
  }

  /** Opens a session. Its id is `index`. */
  open(index: number, maxSessions: number): void {
    this.#sessions.set(index as SessionId, { lastUsedIndex: index, firstOutstanding: 1, responses: new Map() });
    for (const id of this.#sessions.keys()) {
      if (this.#sessions.size <= Math.max(1, maxSessions)) break;
      this.#sessions.delete(id);
    }
  }

  close(id: SessionId): void {
    this.#sessions.delete(id);
  }

  /**
   * Applies a proposal, unless it was applied before.
   *
   * @param index - the index of this attempt's entry
   * @param apply - applies the proposal and returns its result
   */
  applyOnce(index: number, stamp: SessionStamp, apply: () => Uint8Array): Uint8Array | SessionRefusal {
    const session = this.#sessions.get(stamp.id);
    if (session === undefined) return 'expired';
    this.#touch(stamp.id, session, index);
    forgetBelow(session, stamp.firstOutstanding);
    if (stamp.sequence < session.firstOutstanding) return 'forgotten';
    const known = session.responses.get(stamp.sequence);
    if (known !== undefined) return known;
    const result = apply();
    session.responses.set(stamp.sequence, result);
    return result;
  }

  /** Encodes the table. Equal tables have equal bytes. */
  encode(): Uint8Array {
    const numbers: (number | Uint8Array)[] = [this.#sessions.size];
    for (const [id, session] of [...this.#sessions].sort(([a], [b]) => a - b)) {
      numbers.push(id, session.lastUsedIndex, session.firstOutstanding, session.responses.size);
      for (const [sequence, result] of [...session.responses].sort(([a], [b]) => a - b)) {
        numbers.push(sequence, result.length, result);
      }
    }
    return concatenated(numbers);
  }

  /** Replaces the content by what {@link encode} has returned. */
  restore(bytes: Uint8Array): void {
    const reader = new VarintReader(bytes);
    const sessions: [SessionId, SessionState][] = [];
    for (let left = reader.varint(); left > 0 && !reader.broken; left--) sessions.push(readSession(reader));
    assert(!reader.broken && reader.atEnd, `a session table of ${bytes.length} bytes does not end where it says`);
    this.#sessions.clear();
    sessions.sort(([, a], [, b]) => a.lastUsedIndex - b.lastUsedIndex);
    for (const [id, session] of sessions) this.#sessions.set(id, session);
  }

  #touch(id: SessionId, session: SessionState, index: number): void {
    session.lastUsedIndex = index;
    this.#sessions.delete(id);
    this.#sessions.set(id, session);
  }
}

/** The client will not repeat a proposal below `firstOutstanding`, so those results are no longer needed. */
function forgetBelow(session: SessionState, firstOutstanding: number): void {
  // Results lie within a window of 1,024, so even a stamp that jumps far ahead takes no more steps than that.
  while (session.firstOutstanding < firstOutstanding && session.responses.size > 0) {
    session.responses.delete(session.firstOutstanding++);
  }
  session.firstOutstanding = Math.max(session.firstOutstanding, firstOutstanding);
}

function readSession(reader: VarintReader): [SessionId, SessionState] {
  const id = reader.varint() as SessionId;
  const session = { lastUsedIndex: reader.varint(), firstOutstanding: reader.varint(), responses: new Map() };
  for (let left = reader.varint(); left > 0 && !reader.broken; left--) {
    session.responses.set(reader.varint(), reader.take(reader.varint()).slice());
  }
  return [id, session];
}

function concatenated(parts: readonly (number | Uint8Array)[]): Uint8Array {
  const length = parts.reduce<number>(
    (sum, part) => sum + (typeof part === 'number' ? uvarintBytes(part) : part.length),
    0,
  );
  const bytes = new Uint8Array(length);
  let position = 0;
  for (const part of parts) {
    if (typeof part === 'number') {
      position = writeUvarint(bytes, position, part);
    } else {
      bytes.set(part, position);
      position += part.length;
    }
  }
  return bytes;
}
