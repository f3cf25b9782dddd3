import { type Clock, type Deferred, defer, delay, untilAborted } from '@streambus/runtime';
import { RaftNodeError } from '../errors/errors.ts';
import { maxOutstanding, type SharedSession } from './shared-session.ts';

/** Wait after the first failed attempt. It doubles with each further one. */
const minBackoffMs = 10;
const maxBackoffMs = 1000;

/** Runs as many proposals as the session's window holds. The others wait in order of arrival. */
export class OnceProposer {
  readonly #session: SharedSession;
  readonly #clock: Clock;
  readonly #waiting = new Set<Deferred<void>>();
  #running = 0;

  constructor(session: SharedSession, clock: Clock) {
    this.#session = session;
    this.#clock = clock;
  }

  /**
   * Proposes in the shared session, and repeats the attempt after errors that may pass.
   *
   * @throws RaftNodeError when the proposal is refused finally or the signal is aborted. Its `outcome` covers all
   * attempts
   */
  async propose(data: Uint8Array, signal: AbortSignal | undefined): Promise<Uint8Array> {
    if (this.#running < maxOutstanding) this.#running++;
    else await this.#waitForSlot(signal);
    try {
      return await proposeOnce(this.#session, data, this.#clock, signal);
    } finally {
      this.#passSlot();
    }
  }

  async #waitForSlot(signal: AbortSignal | undefined): Promise<void> {
    const slot = defer<void>();
    this.#waiting.add(slot);
    try {
      await (signal === undefined ? slot.promise : untilAborted(slot.promise, signal));
    } catch (cause) {
      if (!this.#waiting.delete(slot)) this.#passSlot();
      throw new RaftNodeError('RAFT_NODE_ABORTED', 'aborted while waiting for earlier proposals', { cause });
    }
  }

  #passSlot(): void {
    const [next] = this.#waiting;
    if (next === undefined) {
      this.#running--;
      return;
    }
    this.#waiting.delete(next);
    next.resolve();
  }
}

async function proposeOnce(
  session: SharedSession,
  data: Uint8Array,
  clock: Clock,
  signal: AbortSignal | undefined,
): Promise<Uint8Array> {
  const options = signal === undefined ? {} : { signal };
  const proposal = await repeat(() => session.prepare(data, options), clock, signal).catch(throwRejected);
  try {
    return await repeat(() => proposal.submit(options), clock, signal);
  } finally {
    proposal.abandon();
  }
}

async function repeat<Result>(
  attempt: () => Promise<Result>,
  clock: Clock,
  signal: AbortSignal | undefined,
): Promise<Result> {
  for (let backoffMs = minBackoffMs; ; backoffMs = Math.min(maxBackoffMs, 2 * backoffMs)) {
    try {
      return await attempt();
    } catch (error) {
      if (!(error instanceof RaftNodeError) || !error.retriable) throw error;
      await delay(clock, backoffMs, signal).catch((reason: unknown) => {
        const message = `aborted while repeating the proposal; the last attempt: ${error.message}`;
        throw new RaftNodeError('RAFT_NODE_ABORTED', message, { cause: reason, outcome: error.outcome });
      });
    }
  }
}

/** The error is about the session. The proposal itself was not sent, so its outcome is `rejected`. */
function throwRejected(thrown: unknown): never {
  if (!(thrown instanceof RaftNodeError)) throw thrown;
  const { code, message, retriable } = thrown;
  throw new RaftNodeError(code, message, { retriable, cause: thrown });
}
