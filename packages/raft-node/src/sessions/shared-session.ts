import { untilAborted } from '@streambus/runtime';
import type { OpenSessionOptions, Session, SessionProposal } from '../api/session.ts';
import { RaftNodeError } from '../errors/errors.ts';

interface CallOptions {
  readonly signal?: AbortSignal;
}

/** Opens a session, as {@link RaftNode.openSession} does. */
export type OpenSession = (options: OpenSessionOptions) => Promise<Session>;

/** The window of sequence numbers after the oldest outstanding proposal. Each replica caches that many results. */
export const maxOutstanding = 1024;

interface Opening {
  readonly promise: Promise<Session>;
  /** Set when the session is open. */
  session: Session | undefined;
}

/** The session that the proposals of a node share. It is opened for the first one, and again when it has expired. */
export class SharedSession {
  readonly #openSession: OpenSession;
  #current: Opening | undefined;

  constructor(openSession: OpenSession) {
    this.#openSession = openSession;
  }

  /** The session, if it is open. */
  get current(): Session | undefined {
    return this.#current?.session;
  }

  /**
   * Prepares a proposal in the session.
   * @throws RaftNodeError as {@link RaftNode.openSession}, and `RAFT_NODE_SESSION_WINDOW_FULL`
   */
  async prepare(data: Uint8Array, options: CallOptions): Promise<SessionProposal> {
    const session = this.current ?? (await this.get(options));
    return new SharedProposal(this, data, session);
  }

  /**
   * Returns the session, and opens it first if necessary. Concurrent callers wait for the same attempt. If it fails,
   * one of them tries again.
   */
  async get({ signal }: CallOptions): Promise<Session> {
    for (;;) {
      const others = this.#current;
      const { promise } = others ?? this.#open(signal);
      try {
        // The caller's own attempt ends with its signal.
        return await (others === undefined || signal === undefined ? promise : untilAborted(promise, signal));
      } catch (error) {
        if (others === undefined) throw error;
        if (!signal?.aborted) continue;
        throw new RaftNodeError('RAFT_NODE_ABORTED', 'aborted while the session is opened', { cause: signal.reason });
      }
    }
  }

  /** The session has expired, so the next caller opens a new one. */
  forget(session: Session): void {
    if (this.#current?.session === session) this.#drop(this.#current);
  }

  #open(signal: AbortSignal | undefined): Opening {
    const promise = this.#openSession({ maxOutstanding, ...(signal && { signal }) });
    const opening: Opening = { promise, session: undefined };
    this.#current = opening;
    // These run before any caller continues, so that none finds a failed attempt in `#current`.
    promise.then(
      (session) => {
        opening.session = session;
      },
      () => this.#drop(opening),
    );
    return opening;
  }

  #drop(opening: Opening): void {
    if (this.#current === opening) this.#current = undefined;
  }
}

/** A proposal that moves to a new session if its own has expired and it was certainly not applied. */
class SharedProposal implements SessionProposal {
  readonly #shared: SharedSession;
  readonly #data: Uint8Array;
  #session: Session;
  #proposal: SessionProposal;
  /** Set once the proposal's outcome can no longer be determined. */
  #lost: RaftNodeError | undefined;
  /** The session refuses a finished proposal as expired, which must not make it move. */
  #result: Uint8Array | undefined;
  #attemptsInFlight = 0;

  constructor(shared: SharedSession, data: Uint8Array, session: Session) {
    this.#shared = shared;
    this.#data = data;
    this.#session = session;
    this.#proposal = session.prepare(data);
  }

  get sequence(): number {
    return this.#proposal.sequence;
  }

  async submit(options: CallOptions = {}): Promise<Uint8Array> {
    if (this.#result !== undefined) return this.#result;
    if (this.#lost !== undefined) throw this.#lost;
    const [session, proposal] = [this.#session, this.#proposal];
    try {
      return await this.#attempt(options);
    } catch (error) {
      if (!(error instanceof RaftNodeError) || error.code !== 'RAFT_NODE_SESSION_EXPIRED') throw error;
      this.#shared.forget(session);
      if (this.#result !== undefined) return this.#result;
      if (error.outcome === 'unknown') {
        this.#lost = error;
        throw error;
      }
    }
    const next = await this.#shared.get(options);
    // A concurrent call may have moved it already. With a second number it would be applied twice.
    if (this.#proposal === proposal) {
      this.#proposal = next.prepare(this.#data);
      this.#session = next;
    }
    return this.#attempt(options);
  }

  abandon(): void {
    this.#proposal.abandon();
    if (this.#attemptsInFlight === 0) return;
    const message = `proposal ${this.sequence} was abandoned while an attempt was in progress`;
    this.#lost = new RaftNodeError('RAFT_NODE_SESSION_EXPIRED', message, { outcome: 'unknown' });
  }

  async #attempt(options: CallOptions): Promise<Uint8Array> {
    this.#attemptsInFlight++;
    try {
      this.#result = await this.#proposal.submit(options);
      return this.#result;
    } finally {
      this.#attemptsInFlight--;
    }
  }
}
