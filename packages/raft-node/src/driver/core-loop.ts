import {
  type ConfState,
  decodeConfChange,
  type Entry,
  EntryType,
  isProposalDropped,
  isRaftError,
  type LogIndex,
  localAppendThread,
  localApplyThread,
  logIndex,
  type Message,
  MessageType,
  type NodeId,
  type Raft,
  RaftError,
  type SnapshotMetadata,
  term as toTerm,
} from '@streambus/raft';
import { assert, reportIfProgrammingError, StreamBusError, toError } from '@streambus/runtime';
import type { SessionStamp } from '../api/session.ts';
import { olderCopyError, RaftNodeError } from '../errors/errors.ts';
import { withAddresses } from '../membership/member-addresses.ts';
import type { Appended, CheckedChange, ForwardRequest, ForwardResponse } from '../messages/forward-message.ts';
import { refuseChange } from '../proposals/change-rules.ts';
import { ForwardedBatches } from '../proposals/forwarded-batches.ts';
import type { ApplyOutcome, PendingProposal } from '../proposals/pending-proposals.ts';
import type { ProposalResponse } from '../sessions/client-session.ts';
import { restoreStateMachine } from '../snapshots/restore-state-machine.ts';
import { ApplyGate } from './apply-gate.ts';
import { CommitNotices } from './commit-notices.ts';
import { LeaderWait } from './leader-wait.ts';
import type { LoopDependencies } from './loop-dependencies.ts';
import { ReadBarriers } from './read-barriers.ts';
import { type SupervisedLoop, Supervisor } from './supervisor.ts';

/** How long entries are applied before other work gets a turn. */
const applyBudgetMs = 5;

/** Proposals that go to the leader together: consecutive data proposals, or one membership change. */
type Run = readonly PendingProposal[];

type AppendResult = Appended | RaftNodeError;

/**
 * Drives one Raft core. The sections of this class follow a proposal from the call to its result:
 *
 *                  proposer                              leader
 *     1. propose   queues it until the turn ends
 *     2. forward   sends the turn's batch        ---->
 *     3. append    notes the index and term      <----   appends it to its log in memory
 *     4. sync      writes and syncs the entry    <----   sends the entry, writes and syncs it
 *                  acknowledges it               ---->   acknowledges it to its own core
 *     5. commit    queues the entry              <----   has a majority, sends the commit index
 *     6. apply     runs the state machine                runs the state machine
 *     7. result    resolves the caller's promise
 *
 * A leader skips step 2 for its own proposals. No result crosses the network: the proposer computes it.
 *
 * All input goes through {@link CoreLoop.enter}, including the completions of the disk. No method blocks. Elections,
 * peers and the taking and sending of snapshots belong to the {@link Supervisor}.
 *
 * Invariants:
 * 1. A run becomes consecutive entries of one term, or none.
 * 2. Writes complete in order, and a vote or an acknowledgement is delivered only after its write.
 * 3. Only committed entries are applied, each once and in order, and none during a restore.
 * 4. A proposal gets a result only from the entry with its index and its term.
 */
export class CoreLoop implements SupervisedLoop {
  readonly supervisor: Supervisor;
  readonly reads: ReadBarriers;
  readonly leaderWait: LeaderWait;
  readonly forwarded: ForwardedBatches;
  /** Only with `applyBeforeStored`. */
  readonly applyGate: ApplyGate | undefined;
  readonly #parts: LoopDependencies;
  readonly #raft: Raft;
  readonly #notices: CommitNotices;
  #ended = false;
  #turnScheduled = false;
  #pumpScheduled = false;
  #dropsHeartbeats = false;
  /** Tries a postponed membership change again. There is at most one; further ones are refused. */
  #retryChange: (() => void) | undefined;
  #begunWrites = 0;
  #durableWrites = 0;
  /** Batches of committed entries and installed snapshots, in log order. */
  readonly #applyQueue: (Message | 'restore')[] = [];
  #applyState: 'idle' | 'applying' | 'yielded' | 'restoring' = 'idle';
  /** How many entries of the first queued batch are applied. */
  #batchOffset = 0;
  #queuedRestores = 0;
  #restoring: Promise<void> | undefined;
  #position: SnapshotMetadata;
  /** The last index of a snapshot that replaced the log. Entries up to it must not be applied. */
  #replacedThrough = 0;

  constructor(parts: LoopDependencies) {
    const { raft, settings, network } = parts;
    const incarnation = parts.random.bytes(8);
    const firstBatch = incarnation.subarray(0, 4).reduce((number, byte) => number * 256 + byte, 0);
    this.#parts = parts;
    this.#raft = raft;
    this.#position = parts.storage.view.snapshot().metadata;
    this.#notices = new CommitNotices(network);
    this.forwarded = new ForwardedBatches(parts.proposals, settings.electionTimeoutTicks, firstBatch);
    if (settings.applyBeforeStored) this.applyGate = new ApplyGate();
    this.reads = new ReadBarriers({
      maxWaitingReads: settings.maxWaitingReads,
      retryTicks: settings.electionTimeoutTicks,
      incarnation,
      ask: (context) => raft.readIndex(context),
    });
    this.supervisor = new Supervisor(parts, this);
    this.leaderWait = new LeaderWait(parts, this);
  }

  // 1. Propose

  /** Queues a proposal in its session envelope. @throws RaftNodeError if the disk, the log or the queue is full */
  propose(bytes: Uint8Array, ownBytes: number, signal?: AbortSignal, stamp?: SessionStamp): Promise<ProposalResponse> {
    const refusal = this.#parts.refusal();
    if (refusal !== undefined) throw refusal;
    this.#parts.ticker.wake();
    const result = this.#parts.proposals.add(bytes, ownBytes, signal, stamp);
    this.scheduleTurn();
    return result;
  }

  /** Passes on the proposals and reads of this turn of the event loop, as one batch, when the turn ends. */
  scheduleTurn(): void {
    if (this.#turnScheduled) return;
    this.#turnScheduled = true;
    this.#parts.clock.nextTurn(() => {
      this.#turnScheduled = false;
      this.#enterAtRest(() => {
        this.#routeProposals();
        this.reads.ask();
      });
      if (!this.#ended) this.#notices.release();
    });
  }

  #routeProposals(): void {
    const { proposals, network } = this.#parts;
    if (!this.leaderWait.releaseOrExpire()) return;
    for (const run of runsOf(proposals.take())) {
      const change = run[0]?.change;
      if (this.#raft.role !== 'leader' && network !== undefined) this.#forward(run);
      else if (change === undefined) this.#place(run, this.append(dataOf(run)));
      else this.#appendChange(change, (result) => this.#place(run, result));
    }
    // One turn takes a limited number of bytes.
    if (proposals.hasArrived) this.scheduleTurn();
  }

  // 2. Forward

  #forward(run: Run): void {
    const { leader } = this.#raft;
    const batch = this.forwarded.takeNumber();
    const change = run[0]?.change;
    const request: ForwardRequest = change
      ? { type: 'change', batch, change }
      : { type: 'propose', batch, data: dataOf(run) };
    if (this.#parts.network?.forward(leader, request)) this.forwarded.add(batch, leader, run);
    else this.#place(run, notLeader(`the leader, node ${leader}, cannot be reached`));
  }

  /** On the leader: appends the proposals of another node, and responds with their position. */
  onForwardRequest(from: NodeId, request: ForwardRequest): void {
    const { raft, network, refusal } = this.#parts;
    const { batch } = request;
    const respond = (result: AppendResult): void => {
      network?.forward(
        from,
        result instanceof RaftNodeError
          ? { type: 'refused', batch, code: result.code, message: `node ${raft.id}: ${result.message}` }
          : { type: 'appended', batch, ...result },
      );
    };
    const refused = this.supervisor.refusalOf(from) ?? refusal();
    if (refused !== undefined) respond(refused);
    else if (request.type === 'change') this.#appendChange(request.change, respond);
    else respond(this.append(request.data));
  }

  /** On the proposer. A batch that has timed out is no longer known. */
  onForwardResponse(from: NodeId, response: ForwardResponse): void {
    const run = this.forwarded.take(response.batch, from);
    if (run === undefined) return;
    if (response.type === 'appended')
      this.#place(run, { firstIndex: logIndex(response.firstIndex), term: toTerm(response.term) });
    else this.#place(run, new RaftNodeError(response.code, response.message, { retriable: true }));
  }

  // 3. Append

  /** Appends one entry for each proposal, if this node leads. */
  append(data: readonly Uint8Array[]): AppendResult {
    const { raft, review } = this.#parts;
    return this.#appendWith(data.length, () => raft.propose(review?.(data, raft.term, raft.lastIndex + 1) ?? data));
  }

  /**
   * A new leader cannot tell a healthy follower from a silent one yet, and the removal of a leader always meets a new
   * one. So it waits for the followers, but responds before a forwarded change counts as lost.
   */
  #appendChange(change: CheckedChange, respond: (result: AppendResult) => void): void {
    const { followers } = this.supervisor;
    const refusal = refuseChange(change, this.#raft, followers);
    if (refusal?.code === 'RAFT_NODE_NO_MAJORITY' && this.#retryChange === undefined && followers.areAwaited)
      this.#retryChange = () => this.#appendChange(change, respond);
    else respond(refusal ?? this.#appendWith(1, () => this.#raft.proposeConfChange(change)));
  }

  /** The core appends synchronously, so the end of its log identifies the entries. */
  #appendWith(count: number, propose: () => void): AppendResult {
    const { role, lastIndex, term } = this.#raft;
    if (role !== 'leader') return notLeader('this node is not the leader');
    try {
      propose();
    } catch (thrown) {
      if (!isProposalDropped(thrown)) throw thrown;
      assert(this.#raft.lastIndex === lastIndex, 'a dropped proposal is in the log');
      return dropped(thrown);
    }
    assert(this.#raft.lastIndex === lastIndex + count, 'a proposal is not one entry');
    return { firstIndex: logIndex(lastIndex + 1), term };
  }

  /** On the proposer: notes which entry each proposal has become, for step 7, or rejects them all. */
  #place(run: Run, result: AppendResult): void {
    const { proposals } = this.#parts;
    if (result instanceof RaftNodeError) {
      proposals.refuse(run, () => new RaftNodeError(result.code, result.message, { retriable: result.retriable }));
      return;
    }
    for (const [at, proposal] of run.entries())
      proposals.place(proposal, logIndex(result.firstIndex + at), result.term);
  }

  // 4. Sync

  /** Hands out the core's output after each input. A leader sends its entries while its own disk writes them. */
  #pump(): void {
    while (!this.#ended && this.#raft.hasReady()) {
      const { softState, readStates, messages } = this.#raft.ready();
      if (softState !== undefined) this.supervisor.onSoftState(softState);
      this.reads.onReadStates(readStates);
      for (const message of messages) {
        if (message.to === localAppendThread) this.#write(message);
        else if (message.to === localApplyThread) this.#onCommitted(message);
        else if (!this.#dropsHeartbeats || message.type !== MessageType.heartbeat) this.#deliver(message);
      }
    }
    this.reads.release(this.applied);
  }

  /** The `responses` are the votes and acknowledgements that depend on this write. */
  #write({ entries, responses, snapshot, term, vote, commit }: Message): void {
    const { proposals, storage, clock, observer } = this.#parts;
    // Proposals fail here if a later leader has replaced their entries.
    proposals.onAppended(entries);
    const startMs = clock.monotonicMs();
    const number = ++this.#begunWrites;
    const metadata = snapshot?.metadata;
    const firstIndex = metadata?.index ?? entries[0]?.index;
    const hardState = term > 0 || vote > 0 || commit > 0 ? { term, vote, commit } : undefined;
    this.supervisor.onWrite(entries, responses);
    if (firstIndex !== undefined) this.applyGate?.beginWrite(firstIndex);
    if (metadata !== undefined) this.#replacedThrough = metadata.index;
    storage.append({ entries, hardState, snapshot: metadata }, () => {
      this.#durableWrites++;
      this.supervisor.disk.end();
      if (entries.length > 0) observer.onAppend?.(clock.monotonicMs() - startMs, entries.length);
      this.enter(() => {
        assert(number === this.#durableWrites, 'writes complete out of order');
        if (firstIndex !== undefined && this.applyGate !== undefined) {
          this.applyGate.endWrite();
          this.#releaseCommitted(this.applyGate);
        }
        if (metadata !== undefined) this.#queueRestore(metadata.index);
        for (const response of responses) this.#deliver(response);
      });
    });
  }

  /** A lost message is not reported here, because the transport reports unreachable peers. */
  #deliver(message: Message): void {
    // A removed leader still gets its own last acknowledgements, which the core refuses.
    if (message.to === this.#raft.id) this.step(message);
    else if (message.type === MessageType.snapshot) this.supervisor.exchange.send(message);
    else if (message.type !== MessageType.append) this.#parts.network?.send(message);
    else if (this.#notices.send(message) === 'held') this.scheduleTurn();
    if (this.supervisor.isGrant(message)) this.supervisor.election.yield();
  }

  // 5. Commit

  /**
   * Gives the core a message of a peer, or of this node's disk. When a majority has acknowledged an entry, or the leader
   * says so, the next pump passes it to `#onCommitted`.
   */
  step(message: Message): void {
    requireWholeLog(message, this.#raft);
    try {
      this.#raft.step(message);
    } catch (thrown) {
      // The sender or this node is not a member. Such messages are dropped.
      if (!(thrown instanceof RaftError)) throw thrown;
      this.#parts.logger.debug({ from: message.from, code: thrown.code }, 'dropped a message that the core refuses');
    }
  }

  /** Without a gate, the core hands out only entries that this node has stored. */
  #onCommitted(batch: Message): void {
    if (this.applyGate === undefined) {
      this.#queueBatch(batch);
    } else {
      this.applyGate.hold(batch);
      this.#releaseCommitted(this.applyGate);
    }
  }

  #releaseCommitted(gate: ApplyGate): void {
    const { disk } = this.supervisor;
    for (let batch = gate.take(disk); batch !== undefined; batch = gate.take(disk)) this.#queueBatch(batch);
  }

  #queueBatch(batch: Message): void {
    const { observer, proposals, clock } = this.#parts;
    const last = batch.entries.at(-1);
    assert(last !== undefined && last.index <= this.#raft.commit, 'a batch is not committed');
    if (observer.onCommit !== undefined) {
      const nowMs = clock.monotonicMs();
      for (const { index } of batch.entries) {
        const proposedMs = proposals.proposedMs(index);
        if (proposedMs !== undefined) observer.onCommit(nowMs - proposedMs);
      }
    }
    this.#applyQueue.push(batch);
    if (this.#applyState === 'idle') this.#apply();
  }

  // 6. Apply, and 7. Result

  /** Works through the queue until it is empty, the turn's budget is used, or a restore begins. */
  #apply(): void {
    const { clock, observer } = this.#parts;
    const queue = this.#applyQueue;
    const startMs = clock.monotonicMs();
    let elapsedMs = 0;
    let count = 0;
    assert(this.#applyState !== 'applying', 'apply is reentered');
    this.#applyState = 'applying';
    for (let batch = queue[0]; typeof batch === 'object' && elapsedMs < applyBudgetMs; batch = queue[0]) {
      this.#applyEntry(batch.entries[this.#batchOffset] as Entry);
      if (++this.#batchOffset === batch.entries.length) this.#finishBatch(batch);
      count++;
      elapsedMs = clock.monotonicMs() - startMs;
    }
    if (queue.length === 0) {
      this.#applyState = 'idle';
    } else if (elapsedMs < applyBudgetMs) {
      this.#applyState = 'restoring';
      this.#restoring = this.#restore();
    } else {
      this.#applyState = 'yielded';
      clock.nextTurn(() => this.enter(() => this.#apply()));
    }
    if (count > 0) observer.onApply?.(elapsedMs, count);
  }

  #applyEntry(entry: Entry): void {
    const { index, term, type } = entry;
    if (index <= this.#replacedThrough) return;
    assert(index === this.applied + 1, 'an entry is applied out of order');
    const before = this.members;
    let result: ApplyOutcome = emptyResult;
    if (type === EntryType.normal) {
      if (entry.data.length > 0) result = this.#applyData(entry);
      this.#position = { index, term, confState: before };
    } else {
      const changed = this.#applyChange(entry);
      if (changed === undefined) result = 'impossible';
      this.#position = { index, term, confState: changed ?? before };
      this.supervisor.onMembers(before);
    }
    // Step 7 resolves the proposal that was placed at this index, or rejects it if its term differs. An entry can
    // overtake the leader's response of step 3; its result is then kept until `#place`.
    this.#parts.proposals.onApplied(entry, result);
  }

  #applyData(entry: Entry): ApplyOutcome {
    try {
      return this.#parts.machine.apply(entry);
    } catch (cause) {
      reportIfProgrammingError(cause);
      const message = `the state machine threw at entry ${entry.index}: ${toError(cause).message}`;
      throw new RaftNodeError('RAFT_NODE_STATE_MACHINE_FAILED', message, { cause, outcome: 'unknown' });
    }
  }

  /** @returns undefined for an impossible change, which every node ignores */
  #applyChange(entry: Entry): ConfState | undefined {
    const change = decodeConfChange(entry);
    assert(change !== undefined, () => `entry ${entry.index} of type ${entry.type} holds no membership change`);
    try {
      const changed = this.#raft.applyConfChange(change);
      return withAddresses(changed, this.members, change.context);
    } catch (thrown) {
      if (isRaftError(thrown, 'RAFT_CONF_CHANGE_INVALID')) return undefined;
      throw thrown;
    }
  }

  /** The `responses` tell the core that the batch is applied, so that it hands out more. */
  #finishBatch({ responses }: Message): void {
    this.#batchOffset = 0;
    this.#applyQueue.shift();
    for (const response of responses) this.#deliver(response);
    this.reads.release(this.applied);
    this.supervisor.waiters.look();
    this.considerSnapshot();
  }

  /** Takes a snapshot that is due, but not within a batch or before a restore: the core's applied index lags then. */
  considerSnapshot(): void {
    if (this.#batchOffset === 0 && this.#queuedRestores === 0) this.supervisor.snapshots.onApplied(this.applied);
  }

  // On a follower that lags, a snapshot from the leader takes the place of steps 5 to 7.

  #queueRestore(index: LogIndex): void {
    const { emit, storage } = this.#parts;
    emit({ type: 'snapshot', index, sizeBytes: storage.snapshots.current?.sizeBytes ?? 0 });
    this.#queuedRestores++;
    this.#applyQueue.push('restore');
    if (this.#applyState === 'idle') this.#apply();
  }

  async #restore(): Promise<void> {
    const { storage, machine, clock, observer } = this.#parts;
    const startMs = clock.monotonicMs();
    try {
      const restored = await restoreStateMachine({
        snapshots: storage.snapshots,
        machine,
        clock,
        isWanted: () => !this.#ended,
      });
      if (restored === undefined) return;
      observer.onRestore?.(clock.monotonicMs() - startMs, restored.sizeBytes);
      this.enter(() => this.#finishRestore(restored.metadata));
    } catch (thrown) {
      this.fail(thrown);
    }
  }

  #finishRestore(metadata: SnapshotMetadata): void {
    const { index } = metadata;
    const before = this.members;
    assert(this.#applyState === 'restoring' && this.#applyQueue[0] === 'restore', 'no restore has begun');
    assert(index >= this.applied, 'a restored snapshot lacks applied entries');
    this.#position = metadata;
    this.#parts.emit({ type: 'restored', index });
    this.supervisor.onMembers(before);
    // A snapshot has no results, so the proposals that it covers fail with an unknown outcome.
    this.#parts.proposals.onRestored(index);
    this.#queuedRestores--;
    this.#applyQueue.shift();
    this.#apply();
  }

  // Input, timeouts and shutdown

  /** Gives input to the core, then handles its output. An exception makes the node fail. */
  enter(input: () => void): void {
    this.#parts.ticker.wake();
    this.#enterAtRest(input);
  }

  /** The same, but a resting node goes on resting. */
  #enterAtRest(input: () => void): void {
    if (this.#ended) return;
    try {
      input();
      this.#pump();
    } catch (thrown) {
      this.fail(thrown);
    }
  }

  /**
   * Gives input to the core, and handles the output once for all input of the same turn.
   *
   * @param isRoutine - an idle cluster has such input too, so it does not end a rest
   */
  enterSoon(input: () => void, isRoutine = false): void {
    if (!isRoutine) this.#parts.ticker.wake();
    if (this.#ended) return;
    try {
      input();
    } catch (thrown) {
      this.fail(thrown);
      return;
    }
    if (this.#pumpScheduled) return;
    this.#pumpScheduled = true;
    queueMicrotask(() => {
      this.#pumpScheduled = false;
      this.#enterAtRest(() => {});
    });
  }

  /** Ticks the core, but drops the heartbeats of that tick. Those that a read is waiting for are sent first. */
  tickSilently(): void {
    this.#pump();
    this.#raft.tick();
    this.#dropsHeartbeats = true;
    this.#pump();
    this.#dropsHeartbeats = false;
  }

  /** Retries or fails the reads and proposals that wait for another node. */
  onTick(): void {
    this.reads.onTick();
    this.forwarded.onTick();
    const retry = this.#retryChange;
    this.#retryChange = undefined;
    retry?.();
    this.leaderWait.onTick();
    if (this.leaderWait.releaseOrExpire()) this.scheduleTurn();
  }

  /** The last applied entry, and the membership as of it. */
  get position(): SnapshotMetadata {
    return this.#position;
  }

  get applied(): LogIndex {
    return this.#position.index;
  }

  get members(): ConfState {
    return this.#position.confState;
  }

  fail(thrown: unknown): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#parts.onFailed(thrown instanceof RaftNodeError ? thrown : broken(toError(thrown)));
  }

  /** Ignores all input from now on. */
  end(): void {
    this.#ended = true;
    this.supervisor.election.stop();
    this.applyGate?.end();
    this.#parts.network?.stop();
  }

  /** Resolves when all work in progress has ended. */
  async idle(): Promise<void> {
    await Promise.all([this.supervisor.snapshots.idle(), this.supervisor.exchange.stop(), this.#restoring]);
  }

  /** Saves the applied state, and returns the file's path. Call it after {@link end} and {@link idle}. */
  async saveLastSnapshot(): Promise<string | undefined> {
    assert(this.#ended, 'the last snapshot is taken too early');
    return await this.#parts.storage.saveLastSnapshot?.(this.#position, this.#parts.machine.snapshot());
  }
}

const emptyResult: Uint8Array = new Uint8Array(0);

/** Splits proposals, in order, into runs of data proposals and single membership changes. */
function runsOf(batch: readonly PendingProposal[]): readonly Run[] {
  const runs: PendingProposal[][] = [];
  for (const proposal of batch) {
    const last = runs.at(-1);
    const joins = last !== undefined && proposal.change === undefined && last[0]?.change === undefined;
    if (joins) last.push(proposal);
    else runs.push([proposal]);
  }
  return runs;
}

function dataOf(run: Run): readonly Uint8Array[] {
  return run.map(({ data }) => data);
}

/**
 * The commit index in a heartbeat never exceeds what the follower has acknowledged. If the log is shorter, it has
 * lost entries.
 */
function requireWholeLog({ type, commit, from, term }: Message, raft: Raft): void {
  if (type !== MessageType.heartbeat || commit <= raft.lastIndex || term < raft.term) return;
  const message = `node ${raft.id} acknowledged entries up to ${commit} to node ${from}, but its log ends at ${raft.lastIndex}`;
  throw olderCopyError(
    `${message}: later votes and acknowledged entries are lost. Its directory was emptied, truncated, or restored from an older copy`,
  );
}

function notLeader(message: string): RaftNodeError {
  return new RaftNodeError('RAFT_NODE_NOT_LEADER', message, { retriable: true });
}

function dropped(error: RaftError): RaftNodeError {
  const code = error.code === 'RAFT_UNCOMMITTED_FULL' ? 'RAFT_NODE_QUEUE_FULL' : 'RAFT_NODE_NOT_LEADER';
  return new RaftNodeError(code, error.message, { cause: error, retriable: error.retriable });
}

function broken(cause: Error): RaftNodeError {
  const what = cause instanceof StreamBusError ? 'refused what it must take' : 'broke an invariant';
  return new RaftNodeError('RAFT_NODE_BROKEN', `the node ${what}: ${cause.message}`, { cause, outcome: 'unknown' });
}
