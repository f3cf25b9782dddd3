import type { Clock } from '@streambus/runtime';
import { RaftNodeError } from '../errors/errors.ts';

export interface CatchUpDependencies {
  readonly clock: Clock;
  readonly maxLeaderWaitMs: number;
  readonly tickIntervalMs: number;
  readonly readBarrier: (signal: AbortSignal) => Promise<unknown>;
  /** Why no leader can be reached; undefined if one can. */
  readonly leaderProblem: () => string | undefined;
}

/**
 * Waits until this node has applied every committed membership change. Like a proposal, and unlike a read barrier, it
 * waits for a leader only for `maxLeaderWaitMs`.
 *
 * @throws RaftNodeError `RAFT_NODE_NOT_LEADER`, and as a read barrier
 */
export async function catchUp(parts: CatchUpDependencies, signal: AbortSignal | undefined): Promise<void> {
  const { clock, maxLeaderWaitMs, tickIntervalMs } = parts;
  const leaderless = new AbortController();
  const check = (): void => {
    const problem = parts.leaderProblem();
    if (problem === undefined) {
      timer = clock.setTimer(Math.max(maxLeaderWaitMs, tickIntervalMs), check);
      return;
    }
    const message = `${problem}; waited for ${maxLeaderWaitMs} ms (maxLeaderWaitMs)`;
    leaderless.abort(new RaftNodeError('RAFT_NODE_NOT_LEADER', message, { retriable: true }));
  };
  let timer = clock.setTimer(maxLeaderWaitMs, check);
  try {
    await parts.readBarrier(signal === undefined ? leaderless.signal : AbortSignal.any([signal, leaderless.signal]));
  } catch (thrown) {
    throw leaderless.signal.aborted ? leaderless.signal.reason : thrown;
  } finally {
    timer.cancel();
  }
}
