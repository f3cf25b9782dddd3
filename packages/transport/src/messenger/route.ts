import type { PendingLimits } from '../api/channel.ts';
import type { NodeId } from '../api/options.ts';
import type { SendResult } from '../api/transport.ts';
import { Budget } from './budget.ts';
import type { Deadlines } from './deadlines.ts';
import type { Failure } from './failures.ts';
import type { SendQueue } from './send-queue.ts';

/** The path to one node on one channel. */
export interface Route<Message> {
  readonly peer: NodeId;
  readonly queue: SendQueue;
  readonly deadlines: Deadlines;
  /** Offers a message and its encoding to the transport. */
  trySend(message: Message, chunks: readonly Uint8Array[]): SendResult;
  /** Why a message is still in the queue. */
  describeWait(): string;
}

/** Each route has its own, so that a missing peer cannot delay calls to others. */
export function createPendingBudget({
  maxPendingCalls = 65_536,
  maxPendingBytes = 256 * 1024 * 1024,
}: PendingLimits): Budget {
  return new Budget(maxPendingCalls, maxPendingBytes);
}

export function tooManyPending({ maxMessages, maxBytes }: Budget): Failure {
  return {
    code: 'MESSENGER_BUSY',
    reason: `too many calls are pending; at most ${maxMessages} calls and ${maxBytes} bytes are allowed (maxPendingCalls, maxPendingBytes)`,
  };
}
