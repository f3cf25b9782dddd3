import { checkFields, is, isJsonObject, type Rule } from '@streambus/runtime';
import { optionalSignal } from '../api/call-options.ts';
import type { OpenSessionOptions, SessionStamp } from '../api/session.ts';
import { RaftNodeError } from '../errors/errors.ts';

const maxOutstandingLimit = 1024;

const optionalNumber: Rule = is.optional([(value) => typeof value === 'number', 'a number']);
const [isPositive] = is.integer(1);

function isStamp(value: unknown): boolean {
  if (!isJsonObject(value) || !isPositive(value['id'])) return false;
  const { sequence, firstOutstanding } = value as unknown as SessionStamp;
  if (!isPositive(sequence) || !isPositive(firstOutstanding)) return false;
  return sequence >= firstOutstanding && sequence - firstOutstanding < maxOutstandingLimit;
}

export const proposeRules: { readonly signal: Rule; readonly session: Rule } = {
  signal: optionalSignal,
  session: is.optional([
    isStamp,
    `{ id, sequence, firstOutstanding }: integers from 1, with sequence 0 to ${maxOutstandingLimit - 1} above firstOutstanding`,
  ]),
};

/** Checks the options of `openSession`, and adds their defaults. */
export function readSessionOptions(options: OpenSessionOptions): {
  readonly signal: AbortSignal | undefined;
  readonly maxOutstanding: number;
} {
  checkFields('openSession', options, { signal: optionalSignal, maxOutstanding: optionalNumber });
  const { signal, maxOutstanding = 64 } = options;
  if (!Number.isInteger(maxOutstanding) || maxOutstanding < 1 || maxOutstanding > maxOutstandingLimit) {
    const message = `maxOutstanding is ${maxOutstanding}; it must be an integer from 1 to ${maxOutstandingLimit}`;
    throw new RaftNodeError('RAFT_NODE_OPTIONS_INVALID', message);
  }
  return { signal, maxOutstanding };
}
