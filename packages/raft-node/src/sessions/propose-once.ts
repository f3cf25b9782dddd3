import { type Clock, type Deferred, onAbort, type Timer, toError } from '@streambus/runtime';
import type { Session, SessionProposal, SessionStamp } from '../api/session.ts';
import { RaftNodeError } from '../errors/errors.ts';
import { maxOutstanding, type SharedSession } from './shared-session.ts';

/** Wait after the first failed attempt. It doubles with each further one. */
const minBackoffMs = 10;
const maxBackoffMs = 1000;

interface Call {
  /** The position in the order of the calls. */
  readonly number: number;
  readonly data: Uint8Array;
  readonly signal: AbortSignal | undefined;
  readonly result: Deferred<Uint8Array>;
  prepared: { readonly session: Session; readonly proposal: SessionProposal } | undefined;
  /** A call moves to a new session once. */
  hasMoved: boolean;
  /** The error of the last attempt. Its outcome covers all attempts. */
  lastError: RaftNodeError | undefined;
  forgetSignal: (() => void) | undefined;
}

export interface OnceProposerDependencies {
  readonly session: SharedSession;
  readonly clock: Clock;
  /** Rejects the chosen proposals that this node has queued and not sent yet, with a retriable error. */
  readonly withdraw: (isChosen: (stamp: SessionStamp) => boolean) => void;
}

/**
 * Implements `proposeOnce`: submits as many calls as the session's window holds, and retries them in call order.
 *
 * When an attempt fails or the leader changes, later attempts that are still queued are withdrawn, and nothing is
 * submitted until all attempts in flight have ended. Otherwise a new call would reach the next leader before the retry
 * of an earlier one.
 */
export class OnceProposer {
  readonly #parts: OnceProposerDependencies;
  /** In call order, except while paused. */
  #waiting = new Set<Call>();
  readonly #inFlight = new Set<Call>();
  /** The backoff to wait once no attempt is in flight; undefined unless paused. */
  #pauseMs: number | undefined;
  #timer: Timer | undefined;
  #backoffMs = minBackoffMs;
  #isOpening = false;
  /** Why the session could not be opened. */
  #openError: RaftNodeError | undefined;
  #nextNumber = 0;

  constructor(parts: OnceProposerDependencies) {
    this.#parts = parts;
  }

  /**
   * @throws RaftNodeError when the proposal is refused finally or the signal is aborted. Its `outcome` covers all
   * attempts
   */
  propose(data: Uint8Array, signal: AbortSignal | undefined): Promise<Uint8Array> {
    const call: Call = {
      number: this.#nextNumber++,
      data,
      signal,
      result: Promise.withResolvers(),
      prepared: undefined,
      hasMoved: false,
      lastError: undefined,
      forgetSignal: undefined,
    };
    const session = this.#parts.session.current;
    if (session !== undefined && this.#waiting.size === 0 && this.#hasRoom) this.#submit(call, session);
    else {
      this.#wait(call);
      this.#submitWaiting();
    }
    return call.result.promise;
  }

  /** The known leader has changed, or the node has ended. Retries need no backoff then. */
  onLeader(): void {
    if (this.#inFlight.size === 0 && this.#pauseMs === undefined) return;
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#backoffMs = minBackoffMs;
    this.#pauseMs = 0;
    this.#withdrawAfter(-1);
    this.#resumeWhenDrained();
  }

  get #hasRoom(): boolean {
    return this.#pauseMs === undefined && this.#inFlight.size < maxOutstanding;
  }

  #submitWaiting(): void {
    if (this.#waiting.size === 0) return;
    for (const call of this.#waiting) {
      if (!this.#hasRoom) return;
      const session = call.prepared?.session ?? this.#parts.session.current;
      if (session === undefined) {
        void this.#openSession();
        return;
      }
      this.#stopWaiting(call);
      this.#submit(call, session);
    }
  }

  #submit(call: Call, session: Session): void {
    this.#inFlight.add(call);
    try {
      call.prepared ??= { session, proposal: session.prepare(call.data) };
    } catch (thrown) {
      this.#onFailed(call, thrown);
      return;
    }
    const { signal } = call;
    call.prepared.proposal.submit(signal && { signal }).then(
      (result) => {
        this.#backoffMs = minBackoffMs;
        call.result.resolve(result);
        this.#onEnded(call);
      },
      (thrown: unknown) => this.#onFailed(call, thrown),
    );
  }

  #onFailed(call: Call, thrown: unknown): void {
    if (thrown instanceof RaftNodeError && (this.#leaveExpiredSession(call, thrown) || thrown.retriable)) {
      call.lastError = thrown;
      this.#wait(call);
      if (this.#pauseMs === undefined) {
        this.#pause();
        this.#withdrawAfter(call.number);
      }
    } else {
      this.#reject(call, thrown);
    }
    this.#onEnded(call);
  }

  /** @returns whether the call was certainly not applied in its expired session, and continues in a new one */
  #leaveExpiredSession(call: Call, { code, outcome }: RaftNodeError): boolean {
    if (code !== 'RAFT_NODE_SESSION_EXPIRED' || call.prepared === undefined) return false;
    this.#parts.session.forget(call.prepared.session);
    if (outcome === 'unknown' || call.hasMoved) return false;
    call.hasMoved = true;
    call.prepared = undefined;
    return true;
  }

  #onEnded(call: Call): void {
    this.#inFlight.delete(call);
    if (this.#pauseMs === undefined) this.#submitWaiting();
    else this.#resumeWhenDrained();
  }

  async #openSession(): Promise<void> {
    if (this.#isOpening) return;
    this.#isOpening = true;
    try {
      await this.#parts.session.get({});
      this.#openError = undefined;
    } catch (thrown) {
      const error = thrown instanceof RaftNodeError ? asRejected(thrown) : thrown;
      if (error instanceof RaftNodeError && error.retriable) {
        this.#openError = error;
        this.#pause();
        this.#resumeWhenDrained();
      } else {
        for (const call of this.#waiting) if (call.prepared === undefined) this.#reject(call, error);
      }
    }
    this.#isOpening = false;
    this.#submitWaiting();
  }

  #pause(): void {
    this.#pauseMs ??= this.#backoffMs;
    this.#backoffMs = Math.min(maxBackoffMs, 2 * this.#backoffMs);
  }

  #withdrawAfter(number: number): void {
    const later = new Set<string>();
    for (const { prepared, number: own } of this.#inFlight) {
      if (own > number && prepared !== undefined) later.add(`${prepared.session.id} ${prepared.proposal.sequence}`);
    }
    if (later.size > 0) this.#parts.withdraw(({ id, sequence }) => later.has(`${id} ${sequence}`));
  }

  #resumeWhenDrained(): void {
    if (this.#pauseMs === undefined || this.#inFlight.size > 0) return;
    const resume = (): void => {
      this.#timer?.cancel();
      this.#timer = undefined;
      this.#pauseMs = undefined;
      this.#waiting = new Set([...this.#waiting].sort((one, other) => one.number - other.number));
      this.#submitWaiting();
    };
    // A timer without calls would keep the process alive.
    if (this.#pauseMs === 0 || this.#waiting.size === 0) resume();
    else this.#timer ??= this.#parts.clock.setTimer(this.#pauseMs, resume);
  }

  #wait(call: Call): void {
    this.#waiting.add(call);
    const { signal } = call;
    if (signal === undefined) return;
    call.forgetSignal = onAbort(signal, () => {
      const last = call.lastError ?? this.#openError;
      const message = last
        ? `aborted while repeating the proposal; the last attempt: ${last.message}`
        : 'aborted before the proposal was sent';
      const options = { cause: signal.reason, outcome: last?.outcome ?? 'rejected' };
      this.#reject(call, new RaftNodeError('RAFT_NODE_ABORTED', message, options));
      this.#resumeWhenDrained();
    });
  }

  #stopWaiting(call: Call): void {
    this.#waiting.delete(call);
    call.forgetSignal?.();
  }

  #reject(call: Call, error: unknown): void {
    this.#stopWaiting(call);
    call.prepared?.proposal.abandon();
    call.result.reject(toError(error));
  }
}

/** The error is about the session. The proposal itself was not sent, so its outcome is `rejected`. */
function asRejected(error: RaftNodeError): RaftNodeError {
  return new RaftNodeError(error.code, error.message, { retriable: error.retriable, cause: error });
}
