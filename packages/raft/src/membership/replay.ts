import { toConfChangeV2 } from '../types/conf-change.ts';
import type { Entry } from '../types/entry.ts';
import { isRaftError } from '../types/errors.ts';
import { decodeConfChange } from './conf-change-codec.ts';
import { type Membership, type MembershipStep, membershipAfter, stepOf } from './membership.ts';

/** The membership after these entries, for a caller that applies each change and skips the invalid ones. */
export function replayChanges(start: Membership, entries: readonly Entry[]): Membership {
  let membership = start;
  for (const entry of entries) {
    const step = stepIn(entry);
    const after = step === undefined ? membership : membershipAfter(membership, step);
    if (typeof after !== 'string') membership = after;
  }
  return membership;
}

function stepIn(entry: Entry): MembershipStep | undefined {
  try {
    const change = decodeConfChange(entry);
    return change === undefined ? undefined : stepOf(toConfChangeV2(change));
  } catch (error) {
    if (isRaftError(error, 'RAFT_CONF_CHANGE_INVALID')) return undefined;
    throw error;
  }
}
