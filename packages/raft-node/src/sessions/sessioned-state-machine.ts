import type { Entry } from '@streambus/raft';
import { requireBytes } from '@streambus/runtime';
import type { StateMachine, StateMachineRestore, StateMachineSnapshot } from '../api/state-machine.ts';
import { joined } from '../bytes/joined.ts';
import { decodeEnvelope } from './envelope.ts';
import { type SessionRefusal, SessionTable } from './session-table.ts';

export interface SessionedSnapshot {
  readonly sessions: Uint8Array;
  readonly state: StateMachineSnapshot;
}

const emptyResult: Uint8Array = new Uint8Array(0);

/** Combines the user's state machine with the session table. Both are replicated. */
export class SessionedStateMachine {
  readonly #sessions = new SessionTable();
  readonly #stateMachine: StateMachine;

  constructor(stateMachine: StateMachine) {
    this.#stateMachine = stateMachine;
  }

  get sessionCount(): number {
    return this.#sessions.size;
  }

  /** Applies an entry of type normal with data. */
  apply({ index, term, data: bytes }: Entry): Uint8Array | SessionRefusal {
    const envelope = decodeEnvelope(bytes);
    switch (envelope.kind) {
      case 'plain':
        return this.#stateMachine.apply({ index, term, data: envelope.data });
      case 'stamped':
        return this.#sessions.applyOnce(index, envelope.stamp, () =>
          this.#stateMachine.apply({ index, term, data: envelope.data }),
        );
      case 'open':
        this.#sessions.open(index, envelope.maxSessions);
        return emptyResult;
      case 'close':
        this.#sessions.close(envelope.session);
        return emptyResult;
    }
  }

  /** Captures the present state. The state machine's pieces can be read later. */
  snapshot(): SessionedSnapshot {
    return { sessions: this.#sessions.encode(), state: capture(this.#stateMachine.snapshot()) };
  }

  /** Starts to replace both parts. The change takes effect when the restore is finished. */
  beginRestore(sessions: Uint8Array): StateMachineRestore {
    const state = this.#stateMachine.beginRestore?.() ?? restoreInOnePiece(this.#stateMachine);
    return {
      add: (piece) => state.add(piece),
      finish: () => {
        state.finish();
        this.#sessions.restore(sessions);
      },
    };
  }
}

function restoreInOnePiece(stateMachine: StateMachine): StateMachineRestore {
  const pieces: Uint8Array[] = [];
  return { add: (piece) => pieces.push(piece), finish: () => stateMachine.restore(joined(pieces)) };
}

/** A single piece is copied, because it is written while later entries are applied. */
function capture(state: StateMachineSnapshot): StateMachineSnapshot {
  if (typeof state === 'object' && state !== null && Symbol.iterator in state && !ArrayBuffer.isView(state))
    return state;
  requireBytes(state, 'the snapshot of the state machine');
  return new Uint8Array(state);
}
