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

const maxPendingCalls = 65_536;
const maxPendingBytes = 256 * 1024 * 1024;

/** The limit for the pending calls of one route, so that a missing peer cannot delay calls to others. */
export function createPendingBudget(): Budget {
  return new Budget(maxPendingCalls, maxPendingBytes);
}

export const tooManyPending: Failure = {
  code: 'MESSENGER_BUSY',
  reason: `too many calls are pending; at most ${maxPendingCalls} calls and ${maxPendingBytes} bytes are allowed`,
};
