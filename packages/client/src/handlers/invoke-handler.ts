import type { ClusterLink } from '../cluster/cluster-link.ts';
import type { ReceivedRecord } from '../consumer/read/received-record.ts';
import { callHandler } from '../support/closing/current-work.ts';
import { isThenable } from '../support/options/callbacks.ts';

/** One call of an application's handler. */
export interface Invocation {
  readonly method: 'run' | 'runBatches' | 'runInTransactions' | 'work';
  readonly group: string;
  /** One record, except for `runBatches`. */
  readonly records: readonly ReceivedRecord<unknown, unknown>[];
  /** From 1. */
  readonly attempt: number;
}

/** Every handler of records is called through this function. It never throws synchronously. */
export function invokeHandler(link: ClusterLink, invocation: Invocation, call: () => unknown): Promise<unknown> {
  const { telemetry } = link;
  const complete = () => awaitEach(call());
  return callHandler(link, telemetry.isActive ? () => telemetry.process(invocation, complete) : complete);
}

/**
 * A handler that returns `items.map(async …)` has succeeded only when all promises are fulfilled. Other synchronous
 * results pass through, which saves a promise for each record.
 */
export function awaitEach(result: unknown): unknown {
  return isThenable(result) ? Promise.resolve(result).then(awaitIfArray) : awaitIfArray(result);
}

function awaitIfArray(result: unknown): unknown {
  return Array.isArray(result) ? awaitAll(result) : result;
}

async function awaitAll(result: readonly unknown[]): Promise<unknown> {
  const outcomes = await Promise.allSettled(result.filter(isThenable));
  for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
  return result;
}
