import { assert } from '@streambus/runtime';
import type { Ready, Role, SoftState } from './api/ready.ts';
import type { Release } from './log/apply-feed.ts';
import type { WriteReceipt } from './messages/kinds.ts';
import type { NodeState } from './node/node-state.ts';
import { confirmApplied, confirmWrite } from './rules/confirmations.ts';
import { receive } from './rules/inputs.ts';
import type { Entry } from './types/entry.ts';
import type { HardState } from './types/hard-state.ts';
import {
  type LogIndex,
  localAppendThread,
  localApplyThread,
  type NodeId,
  type Term,
  zeroIndex,
  zeroTerm,
} from './types/identifiers.ts';
import { createMessage, type Message, MessageType } from './types/message.ts';
import type { Snapshot } from './types/snapshot.ts';

/** What has to happen when the work of a batch is done. */
interface Completion {
  /** The messages that wait for the write, to this node and to others. */
  readonly held: readonly Message[];
  readonly receipt: WriteReceipt | undefined;
  readonly release: Release | undefined;
}

/**
 * Turns the node's changes and effects into batches of work. A batch is the same in both storage modes: a write,
 * entries to apply, and messages, of which some are held until the write is done. The modes differ in who keeps the
 * order:
 *
 * ```text
 *                        synchronous                      asynchronous
 * other messages         sent after the write             sent at once
 * held, to other nodes   sent after the write             responses of `storageAppend`
 * held, to this node     processed by `advance`           responses of `storageAppend`
 * receipts               processed by `advance`           responses of `storageAppend` and `storageApply`
 * ```
 */
export class Batches {
  readonly #node: NodeState;
  /** The soft and hard state as the caller knows them. It is a copy, because the caller owns what it was given. */
  readonly #reported: { role: Role; leader: NodeId; term: Term; vote: NodeId; commit: LogIndex };
  /** The synchronous batch that waits for `advance`. */
  #inProgress: Completion | undefined;

  constructor(node: NodeState) {
    this.#node = node;
    const { role, leader, term, vote, log } = node;
    this.#reported = { role: role.kind, leader, term, vote, commit: log.commit };
  }

  get hasWork(): boolean {
    const { effects, log, feed } = this.#node;
    return !effects.isEmpty || log.hasUnoffered || feed.canRelease || this.#hasNewHardState || this.#hasNewSoftState;
  }

  take(): Ready {
    assert(this.#inProgress === undefined, 'ready was called again before advance');
    const { id, effects, log, feed, settings } = this.#node;
    const release = feed.release();
    const entries = log.offerEntries();
    const snapshot = log.offerSnapshot();
    // Entries, a snapshot and a vote are acknowledged to others. A lost commit index is only learned again.
    const mustSync = entries.length > 0 || snapshot !== undefined || this.#hasNewTermOrVote;
    const hardState = this.#takeHardState();

    const messages: Message[] = [];
    const held: Message[] = [];
    const mayLoseEntries = settings.asyncStorageWrites && log.durable < log.lastIndex;
    for (const message of effects.takeMessages())
      (effects.waitsForWrite(message, mayLoseEntries) ? held : messages).push(message);

    const completion = { held, receipt: receiptFor(this.#node, snapshot), release };
    if (settings.asyncStorageWrites) {
      if (entries.length > 0 || hardState !== undefined || snapshot !== undefined || held.length > 0) {
        messages.push(writeOrder(id, hardState, entries, completion));
      }
      if (release !== undefined) messages.push(applyOrder(id, release));
    } else {
      for (const message of held) if (message.to !== id) messages.push(message);
      this.#inProgress = completion;
    }
    return {
      softState: this.#takeSoftState(),
      hardState,
      readStates: effects.takeReads(),
      entries,
      snapshot,
      committedEntries: release?.entries ?? [],
      messages,
      mustSync,
    };
  }

  /** Completes the synchronous batch, as the responses of the two threads would complete an asynchronous one. */
  advance(): void {
    const node = this.#node;
    assert(!node.settings.asyncStorageWrites, 'advance was called in the asynchronous form, which answers by messages');
    assert(this.#inProgress !== undefined, 'advance was called without a ready before');
    const { held, receipt, release } = this.#inProgress;
    this.#inProgress = undefined;
    for (const message of held) if (message.to === node.id) receive(node, message);
    if (receipt !== undefined) confirmWrite(node, receipt);
    if (release !== undefined) confirmApplied(node, release);
  }

  get #hasNewSoftState(): boolean {
    return this.#node.role.kind !== this.#reported.role || this.#node.leader !== this.#reported.leader;
  }

  get #hasNewTermOrVote(): boolean {
    return this.#node.term !== this.#reported.term || this.#node.vote !== this.#reported.vote;
  }

  get #hasNewHardState(): boolean {
    return this.#node.log.commit !== this.#reported.commit || this.#hasNewTermOrVote;
  }

  #takeSoftState(): SoftState | undefined {
    if (!this.#hasNewSoftState) return undefined;
    const softState = { leader: this.#node.leader, role: this.#node.role.kind };
    Object.assign(this.#reported, softState);
    return softState;
  }

  #takeHardState(): HardState | undefined {
    if (!this.#hasNewHardState) return undefined;
    const { term, vote, log } = this.#node;
    this.#reported.term = term;
    this.#reported.vote = vote;
    this.#reported.commit = log.commit;
    return { term, vote, commit: log.commit };
  }
}

/** Writes finish in order, so a receipt also covers the entries of earlier batches whose receipts were ignored. */
function receiptFor({ log, term }: NodeState, snapshot: Snapshot | undefined): WriteReceipt | undefined {
  if (log.durable < log.lastIndex) return { term, lastIndex: log.lastIndex, lastTerm: log.lastTerm, snapshot };
  return snapshot === undefined ? undefined : { term, lastIndex: zeroIndex, lastTerm: zeroTerm, snapshot };
}

function writeOrder(
  self: NodeId,
  hardState: HardState | undefined,
  entries: readonly Entry[],
  { held, receipt }: Completion,
): Message {
  const responses = [...held];
  const snapshot = receipt?.snapshot;
  if (receipt !== undefined) {
    const fields = { term: receipt.term, index: receipt.lastIndex, logTerm: receipt.lastTerm, snapshot };
    responses.push(createMessage({ type: MessageType.storageAppendResponse, to: self, ...fields }, localAppendThread));
  }
  return createMessage(
    { type: MessageType.storageAppend, to: localAppendThread, entries, snapshot, responses, ...hardState },
    self,
  );
}

/**
 * The receipt reports how far this node's state machine has come, which no election undoes. With a term, it would be
 * discarded as outdated after one, and its bytes would never return to the budget. So both messages have term 0.
 */
function applyOrder(self: NodeId, { entries }: Release): Message {
  const responses = [createMessage({ type: MessageType.storageApplyResponse, to: self, entries }, localApplyThread)];
  return createMessage({ type: MessageType.storageApply, to: localApplyThread, entries, responses }, self);
}
