import { type Clock, delay } from '@streambus/runtime';
import { RaftNodeError } from '../errors/errors.ts';
import type { SharedSession } from './shared-session.ts';

/** Wait after the first failed attempt. It doubles with each further one. */
const minBackoffMs = 10;
const maxBackoffMs = 1000;

/**
 * Proposes in the shared session, and repeats the attempt after errors that may pass.
 *
 * @throws RaftNodeError when the proposal is refused finally or the signal is aborted. Its `outcome` covers all
 * attempts
 */
export async function proposeOnce(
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
