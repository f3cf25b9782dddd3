import type { Entry } from '@streambus/raft';
import { checkResult, conforms, is, isObject, isPromise, type Rule, toError, warnOnce } from '@streambus/runtime';
import { synchronous } from '../api/call-options.ts';
import type { AppliedEntry, StateMachine, StateMachineRestore, StateMachineSnapshot } from '../api/state-machine.ts';
import { joined } from '../bytes/joined.ts';
import { RaftNodeError } from '../errors/errors.ts';
import { decodeEnvelope } from './envelope.ts';
import { type SessionRefusal, SessionTable } from './session-table.ts';

export interface SessionedSnapshot {
  readonly sessions: Uint8Array;
  readonly state: StateMachineSnapshot;
}

const emptyResult: Uint8Array = new Uint8Array(0);

/** A larger piece of a snapshot is stored and restored in parts of this size. */
export const maxPieceBytes: number = 1024 * 1024;

/** How much of a snapshot is copied at once without `hasImmutableSnapshots`: a few milliseconds of work. */
const maxEagerBytes = 1024 * 1024;
const maxEagerPieces = 10_000;

/** The pieces of an iterable are checked as they are read. */
export const snapshotRule: Rule = [
  (value) => conforms(value, is.bytes) || (isObject(value) && !ArrayBuffer.isView(value) && Symbol.iterator in value),
  'a Uint8Array, or an iterable of them',
];

/** Combines the user's state machine with the session table. Both are replicated. */
export class SessionedStateMachine {
  readonly #sessions = new SessionTable();
  readonly #stateMachine: StateMachine;
  readonly #isStrict: boolean;

  /** @param isStrict - whether every result of `apply` must be bytes */
  constructor(stateMachine: StateMachine, isStrict = false) {
    this.#isStrict = isStrict;
    this.#stateMachine = stateMachine;
  }

  get sessionCount(): number {
    return this.#sessions.size;
  }

  get isPersistent(): boolean | undefined {
    return this.#stateMachine.isPersistent;
  }

  /** Applies an entry of type normal with data. */
  apply({ index, term, data: bytes }: Entry): Uint8Array | SessionRefusal {
    const envelope = decodeEnvelope(bytes);
    switch (envelope.kind) {
      case 'plain':
        return this.#apply({ index, term, data: envelope.data }, this.#isStrict);
      case 'stamped':
        return this.#sessions.applyOnce(index, envelope.stamp, () =>
          this.#apply({ index, term, data: envelope.data }, true),
        );
      case 'open':
        this.#sessions.open(index, envelope.maxSessions);
        return emptyResult;
      case 'close':
        this.#sessions.close(envelope.session);
        return emptyResult;
    }
  }

  /** @param needsBytes - true if the result is stored. Otherwise it only goes to a proposer in this process */
  #apply(entry: AppliedEntry, needsBytes: boolean): Uint8Array {
    const result = this.#stateMachine.apply(entry) ?? emptyResult;
    // A string would be taken for a refusal of the session, and a promise means that the entry is not applied yet.
    if (!needsBytes && !conforms(result, is.bytes) && typeof result !== 'string' && !isPromise(result)) {
      warnOnce(
        'stateMachine.apply has returned a value that is not bytes, which fails the node with sessions, proposeOnce or strict',
        'SB_RAFT_RESULT_NOT_BYTES',
      );
      return result;
    }
    checkResult('stateMachine.apply', result, is.bytes);
    // The proposer reads it after later entries were applied. The copy of a Buffer is a Buffer.
    return result.length === 0 ? result : Uint8Array.prototype.slice.call(result);
  }

  /** Captures the present state. The state machine's pieces can be read later. */
  snapshot(): SessionedSnapshot {
    try {
      return {
        sessions: this.#sessions.encode(),
        state: capture(this.#stateMachine),
      };
    } catch (cause) {
      throw snapshotFailure(cause);
    }
  }

  /** The user's state alone. Read all pieces before the next entry is applied. @throws RaftNodeError */
  *readState(): Generator<Uint8Array> {
    try {
      const state = checkResult('stateMachine.snapshot', this.#stateMachine.snapshot(), snapshotRule);
      yield* guardedPieces(ArrayBuffer.isView(state) ? [state as Uint8Array] : state);
    } catch (cause) {
      throw snapshotFailure(cause);
    }
  }

  /** Replaces the user's state alone by the pieces of {@link readState}. @throws RaftNodeError */
  restoreState(pieces: readonly Uint8Array[]): void {
    try {
      const restore = this.beginRestore(this.#sessions.encode());
      for (const piece of pieces) {
        for (let at = 0; at < piece.length; at += maxPieceBytes) restore.add(piece.subarray(at, at + maxPieceBytes));
      }
      restore.finish();
    } catch (cause) {
      throw snapshotFailure(cause);
    }
  }

  /** Starts to replace both parts. The change takes effect when the restore is finished. */
  beginRestore(sessions: Uint8Array): StateMachineRestore {
    const machine = this.#stateMachine;
    const state =
      machine.beginRestore === undefined
        ? restoreInOnePiece(machine)
        : checkResult(
            'stateMachine.beginRestore',
            machine.beginRestore(),
            is.withMethods('an object', 'add', 'finish'),
          );
    return {
      add: (piece) => synchronous(state.add(piece), 'add of stateMachine.beginRestore'),
      finish: () => {
        synchronous(state.finish(), 'finish of stateMachine.beginRestore');
        this.#sessions.restore(sessions);
      },
    };
  }
}

function restoreInOnePiece(stateMachine: StateMachine): StateMachineRestore {
  const pieces: Uint8Array[] = [];
  return {
    add: (piece) => pieces.push(piece),
    finish: () => synchronous(stateMachine.restore(joined(pieces)), 'stateMachine.restore'),
  };
}

/** The result is written while later entries are applied, so all code that reads the live state must run now. */
function capture(machine: StateMachine): StateMachineSnapshot {
  const state = checkResult('stateMachine.snapshot', machine.snapshot(), snapshotRule);
  if (ArrayBuffer.isView(state)) return new Uint8Array(state as Uint8Array);
  const pieces = guardedPieces(state);
  const isGenerator = Reflect.get(machine.snapshot, Symbol.toStringTag) === 'GeneratorFunction';
  const isImmutable = machine.hasImmutableSnapshots;
  if (isGenerator || isImmutable === false) return Array.from(pieces, (piece) => new Uint8Array(piece));
  const head: Uint8Array[] = [];
  let headBytes = 0;
  // At least one piece is read, because a generator that the method returns has not run its first statement yet.
  for (let next = pieces.next(); next.done !== true; next = pieces.next()) {
    if (isImmutable) return concatenated([next.value], pieces);
    headBytes += next.value.length;
    if (headBytes > maxEagerBytes || head.length === maxEagerPieces) {
      warnOnce(
        'the pieces of a large stateMachine.snapshot are read while later entries are applied; set hasImmutableSnapshots of the state machine to true if these cannot change them, or to false to copy them at once',
        'SB_RAFT_LAZY_SNAPSHOT',
      );
      return concatenated([...head, next.value], pieces);
    }
    head.push(new Uint8Array(next.value));
  }
  return head;
}

function* concatenated(head: readonly Uint8Array[], rest: Iterable<Uint8Array>): Iterable<Uint8Array> {
  yield* head;
  yield* rest;
}

/** The pieces are read while a file is written, where their errors would pass for those of the disk. */
function* guardedPieces(pieces: Iterable<Uint8Array>): Generator<Uint8Array> {
  try {
    for (const piece of pieces) yield checkResult('the iterator of stateMachine.snapshot', piece, is.bytes);
  } catch (cause) {
    throw snapshotFailure(cause);
  }
}

/** The error of a state machine that could not give or restore a snapshot. */
export function snapshotFailure(cause: unknown): RaftNodeError {
  if (cause instanceof RaftNodeError) return cause;
  const message = `the state machine threw at a snapshot: ${toError(cause).message}`;
  return new RaftNodeError('RAFT_NODE_STATE_MACHINE_FAILED', message, { cause, outcome: 'unknown' });
}
