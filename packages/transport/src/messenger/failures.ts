import type { Outcome } from '@streambus/runtime';
import type { SendDropCause } from '../api/reasons.ts';
import type { Rejection } from './envelope.ts';
import { MessengerError, type MessengerErrorCode } from './errors.ts';

/** Why a call failed. The call adds its own name, and whether it was sent. */
export interface Failure {
  readonly code: MessengerErrorCode;
  readonly reason: string;
  /** Default: `unknown` if the request was sent, and otherwise `rejected`. */
  readonly outcome?: Outcome;
  readonly cause?: unknown;
}

/** A reason why the transport refuses a message for good. A full queue only delays it. */
export type SendFailure = Exclude<SendDropCause, 'queue-full'>;

export const sendFailures: Readonly<Record<SendFailure, Failure>> = {
  'too-large': { code: 'MESSENGER_TOO_LARGE', reason: 'it is larger than maxMessageBytes of this node or of the peer' },
  'peer-down': { code: 'MESSENGER_DISCONNECTED', reason: 'the peer is not connected' },
  'no-such-channel': { code: 'MESSENGER_UNKNOWN_REQUEST', reason: "it is not among the peer's channels" },
  'unknown-peer': { code: 'MESSENGER_UNKNOWN_PEER', reason: 'that node is not among the peers' },
  stopped: { code: 'MESSENGER_STOPPED', reason: 'this node has stopped, or has not started yet' },
};

export const connectionLost: Failure = { code: 'MESSENGER_DISCONNECTED', reason: 'connection lost' };

/** The failure that a peer has reported. */
export function remoteFailure(rejection: Rejection | undefined): Failure {
  if (rejection === undefined) return { code: 'MESSENGER_HANDLER_FAILED', reason: 'it reported an error; see its log' };
  const { message, name = 'Error', code } = rejection;
  switch (rejection.type) {
    case 'no-handler':
      return { code: 'MESSENGER_NO_HANDLER', reason: 'it has no handler for this request', outcome: 'rejected' };
    case 'not-admitted':
      return { code: 'MESSENGER_NO_HANDLER', reason: 'it does not admit calls of this node', outcome: 'rejected' };
    case 'busy':
      return { code: 'MESSENGER_BUSY', reason: message, outcome: 'rejected' };
    case 'stopping':
      return { code: 'MESSENGER_DISCONNECTED', reason: 'it is stopping', outcome: 'rejected' };
    case 'interrupted':
      return { code: 'MESSENGER_DISCONNECTED', reason: 'it stopped before it responded' };
    case 'invalid-request':
      return { code: 'MESSENGER_INVALID_MESSAGE', reason: `it cannot decode it: ${message}`, outcome: 'rejected' };
    case 'invalid-response':
      return { code: 'MESSENGER_INVALID_MESSAGE', reason: `it cannot encode the response: ${message}` };
    case 'response-too-large':
      return { code: 'MESSENGER_TOO_LARGE', reason: message };
    default: {
      const cause = Object.assign(new Error(message), { name }, code !== undefined && { code });
      return { code: 'MESSENGER_HANDLER_FAILED', reason: `its handler threw: ${message}`, cause };
    }
  }
}

const retriableCodes: readonly MessengerErrorCode[] = [
  'MESSENGER_NO_HANDLER',
  'MESSENGER_BUSY',
  'MESSENGER_DISCONNECTED',
  'MESSENGER_TIMEOUT',
];

/** @param subject - such as `request 'price' to node 2` */
export function toMessengerError(subject: string, failure: Failure, isSent: boolean): MessengerError {
  const { code, reason, cause, outcome = isSent ? 'unknown' : 'rejected' } = failure;
  const retriable = retriableCodes.includes(code);
  return new MessengerError(code, `${subject} failed: ${reason}`, { outcome, retriable, cause, reason });
}
