import type { GroupErrorName } from '../api/errors.ts';
import type { OffsetsMarker, OffsetsRecord } from '../api/offsets-log.ts';
import type { OffsetDeleteResponse } from '../api/requests.ts';
import type { Deadline } from './deadlines.ts';
import type { AppendId, CallToken, ResponseEffect } from './effects.ts';
import type { DeadlineEvent, Group, Member, PendingCommit } from './group.ts';

/** A call that waits until several groups' offsets are deleted. */
export interface ForgetTopicsCall {
  /** Undefined after the call was cancelled. */
  token: CallToken | undefined;
  remainingAppends: number;
}

/** Why offsets are deleted. */
export type OffsetsDeletion =
  | { readonly cause: 'request'; readonly response: OffsetDeleteResponse }
  | { readonly cause: 'expiry' }
  | { readonly cause: 'topicDeleted'; readonly call: ForgetTopicsCall };

/** Records of a managed group whose state has changed already. */
export interface ManagedContinuation {
  readonly kind: 'managed';
  readonly group: Group;
  readonly records: readonly OffsetsRecord[];
  /** The stored generation of a group that returns to the classic protocol. */
  readonly classicMetadata: Uint8Array | null;
  readonly response:
    | {
        readonly stored: ResponseEffect;
        failed(error: GroupErrorName): ResponseEffect;
        onStored?(nowMs: number): void;
      }
    | undefined;
  /** The group's count of failed changes when this change was made. */
  readonly failedBefore: number;
}

/** The generation of a `Stable` group, stored again because a static member has a new member id. */
export interface Succession {
  readonly kind: 'staticMember';
  readonly group: Group;
  readonly metadata: Uint8Array;
  readonly generationId: number;
  readonly predecessor: Member;
  readonly successor: Member;
  /** How the response keeps a successor that leads from computing another assignment (KIP-814). */
  readonly restraint:
    | { readonly kind: 'skipAssignment' }
    /** An older client is told the leader's id from before the succession, which cannot be its own. */
    | { readonly kind: 'formerLeader'; readonly leaderId: string };
}

/** The action to take when an append completes. */
export type Continuation =
  | PendingCommit
  | ManagedContinuation
  /** The assignment of a generation: the group becomes `Stable`. */
  | {
      readonly kind: 'assignment';
      readonly group: Group;
      readonly generationId: number;
      readonly assignments: ReadonlyMap<string, Uint8Array>;
      readonly metadata: Uint8Array;
    }
  | Succession
  /** The group became `Empty`. */
  | { readonly kind: 'emptied'; readonly group: Group; readonly metadata: Uint8Array }
  /** Some of the group's offsets are deleted. */
  | {
      readonly kind: 'offsetsDeleted';
      readonly group: Group;
      readonly keys: readonly { readonly topic: string; readonly partitionIndex: number }[];
      readonly reason: OffsetsDeletion;
    }
  /** A transaction has ended, which may concern several groups. */
  | { readonly kind: 'transactionEnded'; readonly group: undefined; readonly marker: OffsetsMarker }
  /** The group is deleted with all its offsets. */
  | { readonly kind: 'groupDeleted'; readonly group: Group; readonly cause: 'request' | 'expiry' };

export interface PendingAppend {
  readonly appendId: AppendId;
  readonly continuation: Continuation;
  /** The call that waits for the append; undefined after its response or cancellation. */
  token: CallToken | undefined;
  /** When the call times out. */
  readonly timeout: Deadline<DeadlineEvent>;
}
