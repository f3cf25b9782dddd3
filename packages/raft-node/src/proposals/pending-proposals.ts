import { type Entry, EntryType, type LogIndex, type Term } from '@streambus/raft';
import { assert, type Clock, onAbort } from '@streambus/runtime';
import type { SessionStamp } from '../api/session.ts';
import { RaftNodeError, type RaftNodeErrorCode } from '../errors/errors.ts';
import type { CheckedChange } from '../messages/forward-message.ts';
import { maxPayloadBytes, messageOverheadBytes } from '../messages/message-limits.ts';
import type { ProposalResponse } from '../sessions/client-session.ts';
import type { SessionRefusal } from '../sessions/session-table.ts';

/**
 * Why a membership change was refused.
 *
 * - `pending`: another change was in progress.
 * - `impossible`: it does not fit the current membership.
 */
export type ChangeRefusal = 'pending' | 'impossible';

/** The result of applying an entry. */
export type ApplyOutcome = Uint8Array | SessionRefusal | ChangeRefusal;

const noBytes: Uint8Array = new Uint8Array(0);

/** Maximum proposal bytes submitted per event-loop turn. The rest follows in the next turn. */
const maxBytesPerTurn = 4 * 1024 * 1024;

export interface ProposalLimits {
  readonly maxProposalBytes: number;
  readonly maxQueuedProposalBytes: number;
  /** The transport's limit, if there is a transport. */
  readonly maxMessageBytes?: number | undefined;
}

/** One proposal of this node, from `propose` to the moment at which its entry is applied. */
export interface PendingProposal {
  readonly data: Uint8Array;
  /** A membership change to propose instead of `data`, which then only counts for the size limit. */
  readonly change: CheckedChange | undefined;
  readonly proposedMs: number;
  /** Its place in a session, which all its attempts share. */
  readonly stamp: SessionStamp | undefined;
  /** The term of its entry; undefined until it is known. */
  term: Term | undefined;
  /** Whether the promise is settled. The proposal still counts for the limits until its entry is applied. */
  settled: boolean;
  resolve: (result: ProposalResponse) => void;
  reject: (error: RaftNodeError) => void;
  forgetSignal: (() => void) | undefined;
}

/** The result of an applied entry, kept for a forwarded proposal whose index is not known yet. */
interface UnclaimedResult {
  readonly entry: Entry;
  readonly answer: ApplyOutcome;
}

/** How many results are kept. The leader's response arrives long before this many entries are applied. */
const maxUnclaimed = 65_536;

/**
 * The proposals of this node that have no result yet. Each passes through three collections: `#arrived` in this turn,
 * `#unplaced` until the index of its entry is known, and `#placed` by index.
 *
 * Invariant: `#bytes` is the sum of `data.length` over the three, and at most `maxQueuedProposalBytes` unless there is
 * only one proposal.
 */
export class PendingProposals {
  readonly #limits: ProposalLimits;
  readonly #clock: Clock;
  #arrived: PendingProposal[] = [];
  readonly #unplaced = new Set<PendingProposal>();
  readonly #placed = new Map<LogIndex, PendingProposal>();
  /** Proposals of sessions that were aborted after they were sent, by {@link keyOf}. */
  readonly #aborted = new Map<string, PendingProposal>();
  /** Results of entries that were applied while a proposal was unplaced, oldest first. */
  readonly #unclaimed = new Map<LogIndex, UnclaimedResult>();
  /** The last entry that was appended to this node's log since the start. */
  #end: Pick<Entry, 'index' | 'term'> | undefined;
  /** The last index that was applied or restored from a snapshot. */
  #passedIndex = 0;
  #bytes = 0;

  constructor(limits: ProposalLimits, clock: Clock) {
    this.#limits = limits;
    this.#clock = clock;
  }

  get bytes(): number {
    return this.#bytes;
  }

  get count(): number {
    return this.#arrived.length + this.#unplaced.size + this.#placed.size;
  }

  get hasArrived(): boolean {
    return this.#arrived.length > 0;
  }

  /**
   * Queues an encoded proposal. A retry takes over an aborted attempt that is still in progress, because on a slow
   * link a second copy would only queue behind the first.
   *
   * @throws RaftNodeError `RAFT_NODE_QUEUE_FULL`, `RAFT_NODE_TOO_LARGE`, `RAFT_NODE_ABORTED`
   */
  add(
    data: Uint8Array,
    ownBytes: number,
    signal: AbortSignal | undefined,
    stamp?: SessionStamp,
  ): Promise<ProposalResponse> {
    const resumed = stamp !== undefined && this.#aborted.size > 0 ? this.#resume(keyOf(stamp), signal) : undefined;
    if (resumed !== undefined) return resumed;
    this.#requireCapacity(data.length, ownBytes);
    return this.#wait(data, undefined, signal, stamp);
  }

  /** Queues a membership change. Its result is empty. @throws RaftNodeError as {@link add} */
  addChange(change: CheckedChange, signal: AbortSignal | undefined): Promise<ProposalResponse> {
    return this.#wait(noBytes, change, signal);
  }

  #resume(key: string, signal: AbortSignal | undefined): Promise<ProposalResponse> | undefined {
    const proposal = this.#aborted.get(key);
    if (proposal === undefined || signal?.aborted) return undefined;
    assert(proposal.settled, 'a retry takes over a waiting attempt');
    this.#aborted.delete(key);
    return new Promise((resolve, reject) => {
      proposal.settled = false;
      proposal.resolve = resolve;
      proposal.reject = reject;
      if (signal !== undefined) this.#listen(proposal, signal);
    });
  }

  #wait(
    data: Uint8Array,
    change: CheckedChange | undefined,
    signal: AbortSignal | undefined,
    stamp?: SessionStamp,
  ): Promise<ProposalResponse> {
    if (signal?.aborted) throw aborted(signal, 'rejected');
    return new Promise((resolve, reject) => {
      const proposedMs = this.#clock.monotonicMs();
      const proposal: PendingProposal = {
        data,
        change,
        proposedMs,
        stamp,
        term: undefined,
        settled: false,
        resolve,
        reject,
        forgetSignal: undefined,
      };
      this.#bytes += data.length;
      this.#arrived.push(proposal);
      if (signal !== undefined) this.#listen(proposal, signal);
    });
  }

  /** Takes the proposals of this turn out of the queue, up to the limit for one turn. */
  take(): readonly PendingProposal[] {
    const batch = this.#takeBatch();
    for (const proposal of batch) this.#unplaced.add(proposal);
    return batch;
  }

  /** Rejects proposals that have waited too long for {@link take}. */
  refuseWaiting(forMs: number, error: () => RaftNodeError): void {
    const sinceMs = this.#clock.monotonicMs() - forMs;
    const end = this.#arrived.findIndex(({ proposedMs }) => proposedMs > sinceMs);
    const overdue = this.#arrived.splice(0, end < 0 ? this.#arrived.length : end);
    for (const proposal of overdue) this.#reject(proposal, error());
  }

  /** Rejects the chosen proposals among those that wait for {@link take}, so that their callers submit them again. */
  withdraw(isChosen: (data: Uint8Array) => boolean): void {
    const error = new RaftNodeError('RAFT_NODE_NOT_LEADER', 'the proposal waits for the retry of an earlier one', {
      retriable: true,
    });
    const arrived = this.#arrived;
    this.#arrived = [];
    for (const proposal of arrived) {
      if (proposal.change === undefined && isChosen(proposal.data)) this.#reject(proposal, error);
      else this.#arrived.push(proposal);
    }
  }

  /** Rejects the proposals that are in a log, because nothing tells this node whether they will be committed. */
  abandonPlaced(error: () => RaftNodeError): void {
    for (const proposal of this.#placed.values()) this.#reject(proposal, error());
    this.#placed.clear();
  }

  /** The proposal has become this entry of the leader's log. */
  place(proposal: PendingProposal, index: LogIndex, term: Term): void {
    if (!this.#unplaced.delete(proposal)) return;
    assert(proposal.term === undefined, 'a proposal is placed twice');
    proposal.term = term;
    const unclaimed = this.#unclaimed.get(index);
    this.#forgetUnclaimed();
    const older = this.#placed.get(index);
    // The response of a former leader can arrive after that of its successor.
    if (this.#isBeyondEnd(index, term) || term < (older?.term ?? 0)) {
      this.#reject(proposal, replaced(index, term));
      return;
    }
    if (older !== undefined) this.#replace(index, older);
    this.#placed.set(index, proposal);
    if (unclaimed !== undefined) this.onApplied(unclaimed.entry, unclaimed.answer);
    else if (index <= this.#passedIndex) this.#pass(index, proposal);
  }

  /** The proposals were refused, or their outcome is unknown; the error says which. */
  refuse(proposals: readonly PendingProposal[], error: (proposal: PendingProposal) => RaftNodeError): void {
    for (const proposal of proposals) {
      if (this.#unplaced.delete(proposal)) this.#reject(proposal, error(proposal));
    }
    this.#forgetUnclaimed();
  }

  /** These entries were appended to this node's log, and replace conflicting ones. */
  onAppended(entries: readonly Entry[]): void {
    const last = entries.at(-1);
    if (last === undefined) return;
    const isNewTerm = this.#end?.term !== last.term;
    this.#end = last;
    if (this.#placed.size === 0) return;
    for (const { index, term } of entries) {
      const older = this.#placed.get(index);
      if (older !== undefined && older.term !== term) this.#replace(index, older);
    }
    if (!isNewTerm) return;
    // The log may never grow to this index again, so do not wait for that.
    for (const [index, proposal] of [...this.#placed]) {
      if (this.#isBeyondEnd(index, proposal.term)) this.#replace(index, proposal);
    }
  }

  /** When this node proposed the entry at this index; undefined if another node did. */
  proposedMs(index: LogIndex): number | undefined {
    return this.#placed.get(index)?.proposedMs;
  }

  /** The entry at this index was applied. */
  onApplied(entry: Entry, result: ApplyOutcome): void {
    const { index, term } = entry;
    this.#passedIndex = Math.max(this.#passedIndex, index);
    const proposal = this.#placed.get(index);
    if (proposal === undefined) {
      if (this.#unplaced.size > 0) this.#keepUnclaimed(entry, result);
      return;
    }
    this.#placed.delete(index);
    if (proposal.term !== term) this.#reject(proposal, lost(index, proposal.term, term));
    // The leader's core replaces a refused membership change by an empty entry.
    else if (proposal.change !== undefined && entry.type === EntryType.normal)
      this.#reject(proposal, refused('pending'));
    else if (typeof result === 'string') this.#reject(proposal, refused(result));
    else this.#resolve(proposal, { data: result, index });
  }

  /** A snapshot has replaced the entries up to this index, so their results are not known here. */
  onRestored(index: LogIndex): void {
    this.#passedIndex = Math.max(this.#passedIndex, index);
    for (const [placed, proposal] of [...this.#placed]) if (placed <= index) this.#pass(placed, proposal);
  }

  /**
   * Rejects all proposals.
   *
   * @param code - the error code; the outcome is `unknown` for proposals that may be in a log
   */
  endAll(code: RaftNodeErrorCode, message: string, cause?: unknown): void {
    const arrived = this.#arrived;
    const underWay = [...this.#unplaced, ...this.#placed.values()];
    this.#arrived = [];
    this.#unplaced.clear();
    this.#placed.clear();
    this.#unclaimed.clear();
    for (const proposal of arrived) this.#reject(proposal, new RaftNodeError(code, message, { cause }));
    for (const proposal of underWay) {
      this.#reject(proposal, new RaftNodeError(code, message, { cause, outcome: 'unknown' }));
    }
    assert(this.#bytes === 0, () => `${this.#bytes} bytes of proposals are left where none are`);
  }

  /** Whether this node's log ends below `index` with a later term, so that the entry can never be added to it. */
  #isBeyondEnd(index: LogIndex, term: Term | undefined): boolean {
    return this.#end !== undefined && term !== undefined && index > this.#end.index && term < this.#end.term;
  }

  #replace(index: LogIndex, proposal: PendingProposal): void {
    this.#placed.delete(index);
    this.#reject(proposal, replaced(index, proposal.term));
  }

  #pass(index: LogIndex, proposal: PendingProposal): void {
    this.#placed.delete(index);
    this.#reject(proposal, passed(index));
  }

  #takeBatch(): PendingProposal[] {
    // A follower forwards the batch in one message.
    const maxBytes = Math.min(maxBytesPerTurn, maxPayloadBytes(this.#limits.maxMessageBytes));
    let bytes = 0;
    const end = this.#arrived.findIndex(({ data }) => {
      bytes += data.length;
      return bytes > maxBytes;
    });
    const batch = this.#arrived;
    // The first one is always taken, whatever its size.
    this.#arrived = end < 0 ? [] : batch.splice(Math.max(1, end));
    return batch;
  }

  #keepUnclaimed(entry: Entry, answer: ApplyOutcome): void {
    this.#unclaimed.set(entry.index, { entry, answer });
    if (this.#unclaimed.size <= maxUnclaimed) return;
    for (const oldest of this.#unclaimed.keys()) {
      this.#unclaimed.delete(oldest);
      break;
    }
  }

  #forgetUnclaimed(): void {
    if (this.#unplaced.size === 0) this.#unclaimed.clear();
  }

  #requireCapacity(encodedBytes: number, ownBytes: number): void {
    const { maxProposalBytes, maxQueuedProposalBytes, maxMessageBytes } = this.#limits;
    if (ownBytes > maxProposalBytes) {
      const message = `a proposal of ${ownBytes} bytes; maxProposalBytes is ${maxProposalBytes}`;
      throw new RaftNodeError('RAFT_NODE_TOO_LARGE', message);
    }
    // An entry that cannot be sent would block all later ones.
    if (maxMessageBytes !== undefined && encodedBytes + messageOverheadBytes > maxMessageBytes) {
      const message = `a proposal of ${ownBytes} bytes does not fit into a message; the transport's maxMessageBytes is ${maxMessageBytes}`;
      throw new RaftNodeError('RAFT_NODE_TOO_LARGE', message);
    }
    if (this.#bytes > 0 && this.#bytes + encodedBytes > maxQueuedProposalBytes) {
      const message = `${this.#bytes} bytes of proposals wait for a response; maxQueuedProposalBytes is ${maxQueuedProposalBytes}`;
      throw new RaftNodeError('RAFT_NODE_QUEUE_FULL', message, { retriable: true });
    }
  }

  #listen(proposal: PendingProposal, signal: AbortSignal): void {
    proposal.forgetSignal = onAbort(signal, () => {
      const at = this.#arrived.indexOf(proposal);
      if (at >= 0) {
        this.#arrived.splice(at, 1);
        this.#reject(proposal, aborted(signal, 'rejected'));
      } else if (!proposal.settled) {
        proposal.settled = true;
        if (proposal.stamp !== undefined) this.#aborted.set(keyOf(proposal.stamp), proposal);
        proposal.reject(aborted(signal, 'unknown'));
      }
    });
  }

  #resolve(proposal: PendingProposal, result: ProposalResponse): void {
    this.#forget(proposal);
    if (!proposal.settled) proposal.resolve(result);
    proposal.settled = true;
  }

  #reject(proposal: PendingProposal, error: RaftNodeError): void {
    this.#forget(proposal);
    if (!proposal.settled) proposal.reject(error);
    proposal.settled = true;
  }

  #forget(proposal: PendingProposal): void {
    this.#bytes -= proposal.data.length;
    assert(this.#bytes >= 0, 'a proposal has ended twice');
    proposal.forgetSignal?.();
    if (proposal.settled && proposal.stamp !== undefined) this.#aborted.delete(keyOf(proposal.stamp));
  }
}

function keyOf({ id, sequence }: SessionStamp): string {
  return `${id} ${sequence}`;
}

function lost(index: number, own: number | undefined, other: number): RaftNodeError {
  const message = `entry ${index} of term ${own} was replaced by one of term ${other}`;
  return new RaftNodeError('RAFT_NODE_LOST', message, { retriable: true });
}

/** The entry is not in this node's log, but another node may still have it and replicate it. */
function replaced(index: number, own: number | undefined): RaftNodeError {
  const message = `entry ${index} of term ${own} was replaced here by an entry of a later term; whether it was committed is not known`;
  return new RaftNodeError('RAFT_NODE_LOST', message, { outcome: 'unknown', retriable: true });
}

/** Even if the entry was committed, its result is not known here. */
function passed(index: number): RaftNodeError {
  const message = `entry ${index} is part of a snapshot, or was applied before the leader confirmed the proposal; its result is not known here`;
  return new RaftNodeError('RAFT_NODE_LOST', message, { outcome: 'unknown', retriable: true });
}

function refused(refusal: SessionRefusal | ChangeRefusal): RaftNodeError {
  switch (refusal) {
    case 'expired':
      return new RaftNodeError('RAFT_NODE_SESSION_EXPIRED', 'the session does not exist or has expired');
    case 'forgotten':
      return new RaftNodeError('RAFT_NODE_SESSION_EXPIRED', 'the session no longer waits for this proposal');
    case 'pending':
      return new RaftNodeError('RAFT_NODE_CHANGE_PENDING', 'another membership change is in progress', {
        retriable: true,
      });
    case 'impossible':
      return new RaftNodeError('RAFT_NODE_CHANGE_INVALID', 'the change does not fit the current membership');
  }
}

function aborted(signal: AbortSignal, outcome: 'rejected' | 'unknown'): RaftNodeError {
  const message =
    outcome === 'rejected' ? 'aborted before this attempt was sent' : 'aborted while the proposal was in progress';
  return new RaftNodeError('RAFT_NODE_ABORTED', message, { cause: signal.reason, outcome });
}
