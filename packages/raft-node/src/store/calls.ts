import { untilAborted } from '@streambus/runtime';
import { RaftNodeError } from '../errors/errors.ts';

/** Options for a call of the node. */
export interface Wait {
  readonly signal?: AbortSignal;
}

export function throwIfAborted({ signal }: Wait): void {
  if (signal?.aborted) throw aborted(signal.reason);
}

/** @param promise - never rejects */
export function abortable(promise: Promise<unknown>, { signal }: Wait): Promise<unknown> {
  if (signal === undefined) return promise;
  return untilAborted(promise, signal).catch((reason: unknown) => Promise.reject(aborted(reason)));
}

/** For a wait during which the call has no write in a log: its outcome is `rejected`, whatever happens to the node. */
export function beforeWriting<Result>(wait: Promise<Result>): Promise<Result> {
  return wait.catch((thrown: unknown) => {
    if (!(thrown instanceof RaftNodeError) || thrown.outcome === 'rejected') throw thrown;
    const { code, message, retriable, cause } = thrown;
    throw new RaftNodeError(code, message, { retriable, cause });
  });
}

export function aborted(cause: unknown): RaftNodeError {
  return new RaftNodeError('RAFT_NODE_ABORTED', 'the call was aborted, and has written nothing', { cause });
}
