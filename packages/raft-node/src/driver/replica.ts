import type { ConfState, LogIndex } from '@streambus/raft';
import {
  createRaft,
  emptyConfState,
  logIndex,
  namesMember,
  nodeId,
  noLimit,
  noNode,
  type Raft,
  type Status,
  type Storage,
  term,
} from '@streambus/raft';
import {
  assert,
  checkArgument,
  checkFields,
  is,
  isRefused,
  type Logger,
  reportIfProgrammingError,
  requireBytes,
  toError,
} from '@streambus/runtime';
import { signalOf, synchronous } from '../api/call-options.ts';
import type { RaftNodeEvent, RaftNodeListener } from '../api/events.ts';
import type { MembershipChange } from '../api/membership.ts';
import type { ProposeOptions, RaftNode } from '../api/raft-node.ts';
import type { OpenSessionOptions, Session, SessionId, SessionProposal, SessionStamp } from '../api/session.ts';
import type { RaftNodePhase, RaftNodeStatus } from '../api/status.ts';
import { Slab } from '../bytes/slab.ts';
import { RaftNodeError, type RaftNodeErrorCode, removedError } from '../errors/errors.ts';
import { createProblemReport, type ReportProblem } from '../errors/report-problem.ts';
import { LeaderTasks } from '../leadership/leader-tasks.ts';
import { addressExchangeOf } from '../peers/address-exchange.ts';
import { clockExchangeOf } from '../peers/clock-exchange.ts';
import { PeerNetwork } from '../peers/peer-network.ts';
import { PendingProposals } from '../proposals/pending-proposals.ts';
import { proposalReviews } from '../proposals/proposal-review.ts';
import { ClientSession, type ProposalResponse } from '../sessions/client-session.ts';
import { decodeEnvelope, encodeClose, encodeOpen, encodePlain, encodeStamped } from '../sessions/envelope.ts';
import { OnceProposer } from '../sessions/propose-once.ts';
import { SessionedStateMachine } from '../sessions/sessioned-state-machine.ts';
import { SharedSession } from '../sessions/shared-session.ts';
import { InitialState } from '../storage/initial-state.ts';
import type { OpenedStorage, ReplicaStorage, StorageObserver } from '../storage/replica-storage.ts';
import { isolated, isolateObserver } from './callbacks.ts';
import { CoreLoop } from './core-loop.ts';
import type { ReplicaDependencies } from './dependencies.ts';
import { FileWatch } from './file-watch.ts';
import { MembershipCalls } from './membership-calls.ts';
import { openStorage, restoreOrClose, warnOfIgnoredMembers } from './open-storage.ts';
import { proposeRules, readSessionOptions } from './proposal-options.ts';
import { mayRest, RestingTicker } from './resting-ticker.ts';
import { hasResumed, idleCommitSaver, resumesAtCommit } from './resume.ts';
import { serializable } from './serializable-status.ts';
import { foundsAlone, type RaftNodeSettings } from './settings.ts';
import type { StartGate } from './start-gate.ts';
import type { Supervisor } from './supervisor.ts';

const maxAppendBytes = 1024 * 1024;

/** Parts of a running node that are not in its public interface. */
export interface ReplicaInside {
  readonly raft: Raft;
  /** The log and the hard state as given to storage, including writes that are not durable yet. */
  readonly log: Storage;
}

/** The components that exist between `start` and `stop`. */
interface Running {
  readonly raft: Raft;
  readonly storage: ReplicaStorage;
  readonly loop: CoreLoop;
  readonly supervisor: Supervisor;
  readonly files: FileWatch;
  readonly ticker: RestingTicker;
}

/** Implements the public interface of a node: start and stop, proposals, sessions. {@link CoreLoop} does the work. */
export class Replica implements RaftNode {
  readonly #settings: RaftNodeSettings;
  readonly #slab = new Slab();
  readonly #dependencies: ReplicaDependencies;
  readonly #logger: Logger;
  readonly #report: ReportProblem;
  readonly #machine: SessionedStateMachine;
  /** Undefined for storage in memory. */
  readonly #initialState: InitialState | undefined;
  readonly #proposals: PendingProposals;
  readonly #network: PeerNetwork | undefined;
  readonly #listeners = new Map<RaftNodeListener, RaftNodeListener>();
  readonly #sharedSession = new SharedSession((options) => this.openSession(options));
  readonly #once: OnceProposer;
  readonly #membership: MembershipCalls;
  readonly #gate: StartGate | undefined;
  readonly #leaderTasks: LeaderTasks;
  #phase: RaftNodePhase = 'new';
  #failure: RaftNodeError | undefined;
  #running: Running | undefined;
  #starting: Promise<void> | undefined;
  #stopping: Promise<void> | undefined;
  /** Set once a part of the log is gone. Resolves when the state is saved. */
  #rescuing: Promise<void> | undefined;

  constructor(settings: RaftNodeSettings, dependencies: ReplicaDependencies, gate?: StartGate) {
    this.#gate = gate;
    this.#leaderTasks = new LeaderTasks(dependencies.clock);
    this.#settings = settings;
    this.#dependencies = dependencies;
    this.#logger = dependencies.logger.child({ nodeId: settings.nodeId });
    this.#machine = new SessionedStateMachine(
      dependencies.stateMachine,
      isRefused('SB_RAFT_RESULT_NOT_BYTES', settings.strict),
    );
    this.#report = createProblemReport(this.#logger, settings.nodeId, settings.clusterId);
    const directory = directoryOf(settings);
    this.#initialState =
      directory === undefined
        ? undefined
        : new InitialState({ disk: dependencies.disk, directory, machine: this.#machine, report: this.#report });
    this.#proposals = new PendingProposals(
      { ...settings, maxMessageBytes: dependencies.network?.transport.maxMessageBytes },
      dependencies.clock,
    );
    this.#once = new OnceProposer({
      session: this.#sharedSession,
      clock: dependencies.clock,
      withdraw: (isChosen) =>
        this.#proposals.withdraw((bytes) => {
          const envelope = decodeEnvelope(bytes);
          return envelope.kind === 'stamped' && isChosen(envelope.stamp);
        }),
    });
    const { network } = dependencies;
    this.#network =
      network &&
      new PeerNetwork({
        ...network,
        self: nodeId(settings.nodeId),
        addresses: addressExchangeOf(this),
        time: { exchange: clockExchangeOf(this), clock: dependencies.clock },
        electionTimeoutTicks: settings.electionTimeoutTicks,
        logger: this.#logger,
      });
    this.#membership = new MembershipCalls({
      settings,
      clock: dependencies.clock,
      proposals: this.#proposals,
      network: this.#network,
      report: this.#report,
      assertMember: () => this.#assertMember(),
      refusal: (storage) => this.#refusal(storage),
      readBarrier: (options) => this.readBarrier(options),
    });
  }

  /** For {@link LeaderTasks.of}. It is not part of the public interface. */
  get leaderTasks(): LeaderTasks | undefined {
    return this.#settings.replacesSlowLeader ? this.#leaderTasks : undefined;
  }

  start(): Promise<void> {
    assert(this.#phase === 'new', () => `a node is started once; this one is ${this.#phase}`);
    this.#phase = 'starting';
    this.#starting = this.#open();
    return this.#resumesAtCommit ? this.#starting.then(() => this.#resume()) : this.#starting;
  }

  stop(): Promise<void> {
    this.#stopping ??= this.#close();
    return this.#stopping;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  async propose(data: Uint8Array, options?: ProposeOptions): Promise<Uint8Array> {
    if (options !== undefined) checkFields('propose', options, proposeRules);
    const session = options?.session;
    const bytes = session === undefined ? encodePlain(this.#slab, data) : encodeStamped(this.#slab, session, data);
    const result = await this.#explainAbort(
      this.#submit(bytes, data.length, options?.signal, session && { ...session }),
      options?.signal,
    );
    return result.data;
  }

  async proposeOnce(data: Uint8Array, options?: { readonly signal?: AbortSignal }): Promise<Uint8Array> {
    requireBytes(data, 'the data of the proposal');
    const signal = signalOf('proposeOnce', options, this.#settings.strict);
    return this.#explainAbort(this.#once.propose(data, signal), signal);
  }

  async prepare(data: Uint8Array, options: { readonly signal?: AbortSignal } = {}): Promise<SessionProposal> {
    requireBytes(data, 'the data of the proposal');
    signalOf('prepare', options, this.#settings.strict);
    return this.#sharedSession.prepare(data, options);
  }

  async openSession(options: OpenSessionOptions = {}): Promise<Session> {
    const { signal, maxOutstanding } = readSessionOptions(options);
    const { index } = await this.#submit(encodeOpen(this.#slab, this.#settings.maxSessions), 0, signal);
    return new ClientSession({
      strict: this.#settings.strict,
      // The id of a session is the index of the entry that opened it.
      id: index as number as SessionId,
      maxOutstanding,
      propose: (stamp, data, attempt) =>
        this.#submit(encodeStamped(this.#slab, stamp, data), data.length, attempt, stamp),
      close: async (id, attempt) => {
        await this.#submit(encodeClose(this.#slab, id), 0, attempt);
      },
    });
  }

  async readBarrier(options?: { readonly signal?: AbortSignal }): Promise<LogIndex> {
    const signal = signalOf('readBarrier', options, this.#settings.strict);
    if (this.#closedGate) await this.#closedGate.untilRunning(signal);
    const { loop } = this.#assertMember();
    const applied = loop.reads.wait(signal);
    loop.scheduleTurn();
    return this.#explainAbort(applied, signal);
  }

  changeMembership(
    changes: readonly MembershipChange[],
    options?: { readonly signal?: AbortSignal },
  ): Promise<ConfState> {
    return this.#membership.changeMembership(changes, options);
  }

  transferLeadership(to: number, options?: { readonly signal?: AbortSignal }): Promise<void> {
    return this.#membership.transferLeadership(to, options);
  }

  async takeSnapshot(): Promise<LogIndex> {
    const { loop, supervisor } = this.#assertRunning();
    const index = supervisor.snapshots.request();
    loop.enter(() => loop.considerSnapshot());
    return index;
  }

  status(): RaftNodeStatus {
    const running = this.#running;
    return serializable({
      nodeId: nodeId(this.#settings.nodeId),
      clusterId: this.#settings.clusterId,
      phase: this.#phase,
      failure: this.#failure,
      ...coreStatus(running?.raft.status()),
      ...((this.#phase === 'failed' || this.#phase === 'stopped') && { ...withoutRole, progress: new Map() }),
      applied: running?.loop.applied ?? logIndex(0),
      members: running?.loop.members ?? emptyConfState,
      snapshotIndex: logIndex(running?.storage.snapshotIndex ?? 0),
      queuedProposalBytes: this.#proposals.bytes,
      queuedProposals: this.#proposals.count,
      waitingReads: running?.loop.reads.count ?? 0,
      logBytes: running?.storage.logBytes ?? 0,
      transfers: running?.supervisor.exchange.transfers ?? [],
      sessions: this.#machine.sessionCount,
      ...(running?.supervisor.removal.isRemoved && { isRemoved: true }),
    });
  }

  async waitFor(
    condition: (status: RaftNodeStatus) => boolean,
    options?: { readonly signal?: AbortSignal },
  ): Promise<RaftNodeStatus> {
    checkArgument('condition', condition, is.function);
    const signal = signalOf('waitFor', options, this.#settings.strict);
    let met: RaftNodeStatus | undefined;
    const isMet = (): boolean => {
      const status = this.status();
      if (met === undefined && synchronous(condition(status), 'the condition of waitFor')) met = status;
      return met !== undefined;
    };
    if (this.#closedGate && !isMet()) await this.#closedGate.untilRunning(signal);
    if (met === undefined) await this.#assertRunning().supervisor.waiters.wait({ isMet }, signal);
    return met ?? this.status();
  }

  /** For tests that compare nodes; undefined while the node is not running. */
  get inside(): ReplicaInside | undefined {
    return this.#running && { raft: this.#running.raft, log: this.#running.storage.view };
  }

  subscribe(listener: RaftNodeListener): () => void {
    checkArgument('listener', listener, is.function);
    this.#listeners.set(listener, isolated(listener, 'a listener', this.#logger));
    return () => this.#listeners.delete(listener);
  }

  #submit(
    bytes: Uint8Array,
    ownBytes: number,
    signal: AbortSignal | undefined,
    stamp?: SessionStamp,
  ): Promise<ProposalResponse> {
    if (this.#closedGate) return this.#proposals.add(bytes, ownBytes, signal, stamp);
    return this.#assertMember().loop.propose(bytes, ownBytes, signal, stamp);
  }

  /** A deadline usually passes because the disk is full or there is no leader, so the error says which, and why. */
  #explainAbort<Result>(call: Promise<Result>, signal: AbortSignal | undefined): Promise<Result> {
    if (signal === undefined) return call;
    return call.catch((thrown: unknown) => {
      const fullDisk = this.#phase === 'full' && 'the disk is full; until there is space, read the local state';
      const noLeader = this.#closedGate?.problem ?? this.#running?.loop.leaderWait.problem;
      const problem = [fullDisk, noLeader].filter(Boolean).join('; ');
      if (!(thrown instanceof RaftNodeError) || thrown.code !== 'RAFT_NODE_ABORTED' || problem === '') throw thrown;
      const { code, message, cause, outcome } = thrown;
      // The message may quote a refused attempt, which has the same explanation.
      const news = problem.split('; ').filter((clause) => !message.includes(clause));
      throw new RaftNodeError(code, [message, ...news].join('; '), { cause, outcome });
    });
  }

  get #closedGate(): StartGate | undefined {
    return this.#phase === 'starting' ? this.#gate : undefined;
  }

  #assertRunning(): Running {
    if (this.#closedGate) throw this.#closedGate.refusal();
    if (this.#failure !== undefined) throw refusedAfter(this.#failure);
    const isRunning = this.#phase === 'running' || this.#phase === 'full';
    if (this.#running === undefined || !isRunning) {
      throw new RaftNodeError(
        'RAFT_NODE_STOPPED',
        `the node is ${this.#phase}; it accepts requests only while it is running`,
      );
    }
    return this.#running;
  }

  #assertMember(): Running {
    const running = this.#assertRunning();
    if (running.supervisor.removal.isRemoved) throw this.#removedError();
    return running;
  }

  #removedError(): RaftNodeError {
    return removedError(this.#settings.nodeId, this.#settings.clusterId);
  }

  #onRemoved(index: LogIndex): void {
    const error = this.#removedError();
    this.#logger.warn({ index }, error.message);
    this.#proposals.endAll(error.code, error.message);
    this.#running?.loop.reads.endAll(error);
    this.#emit({ type: 'removed', index });
  }

  /** The error for new proposals; undefined while they are accepted. */
  #refusal(storage: ReplicaStorage): RaftNodeError | undefined {
    if (this.#phase === 'full') {
      const message = 'the disk is full; the node accepts proposals again when there is space';
      return new RaftNodeError('RAFT_NODE_STORAGE_FULL', message, { retriable: true });
    }
    const { maxLogBytes } = this.#settings;
    if (storage.logBytes <= maxLogBytes) return undefined;
    const failure = this.#running?.supervisor.snapshots.failure;
    const why = failure === undefined ? '' : `; the last snapshot failed: ${failure.message}`;
    const message = `the log without a snapshot has ${storage.logBytes} bytes; maxLogBytes is ${maxLogBytes}${why}`;
    return new RaftNodeError('RAFT_NODE_QUEUE_FULL', message, { retriable: true });
  }

  async #open(): Promise<void> {
    const { disk, clock, random } = this.#dependencies;
    const logger = this.#logger;
    const observer: StorageObserver = {
      onFull: (full) => this.#onFull(full),
      onFailed: (error) => this.#fail(error),
    };
    const gate = this.#gate;
    const enroll = gate && (() => gate.onEmpty(this.#proposals));
    try {
      const opened = await openStorage(this.#settings, { disk, clock, random, logger }, observer, enroll);
      await restoreOrClose(opened.storage, { machine: this.#machine, initialState: this.#initialState, clock, logger });
      warnOfIgnoredMembers(opened, this.#settings, this.#report);
      this.#running = this.#run(opened);
      gate?.onOpened(opened);
    } catch (thrown) {
      this.#failure ??= gate?.onStartFailed(thrown);
      if (this.#phase === 'starting') this.#phase = this.#failure === undefined ? 'stopped' : 'failed';
      this.#network?.stop();
      this.#announceEnd();
      if (this.#failure !== undefined) this.#emit({ type: 'failed', error: this.#failure });
      throw thrown;
    }
    this.#phase = 'running';
    this.#running.supervisor.start();
  }

  get #resumesAtCommit(): boolean {
    return resumesAtCommit in this.#dependencies.stateMachine;
  }

  async #resume(): Promise<void> {
    const atStart = this.status();
    // Otherwise the core would hand out its committed entries only at the first tick.
    this.#running?.loop.scheduleTurn();
    await this.waitFor((status) => hasResumed(atStart, status));
  }

  #run({ storage, storageId, firstVoters, forcedAt = 0, enrolledAt, knownPeers, isNew }: OpenedStorage): Running {
    const settings = this.#settings;
    const { clock, random } = this.#dependencies;
    const observer = isolateObserver(this.#dependencies.observer ?? {}, this.#logger);
    const raft = createRaft(
      {
        id: nodeId(settings.nodeId),
        electionTimeoutTicks: settings.electionTimeoutTicks,
        heartbeatTimeoutTicks: settings.heartbeatTimeoutTicks,
        applied: storage.view.snapshot().metadata.index,
        asyncStorageWrites: true,
        applyBeforeStored: settings.applyBeforeStored,
        disableProposalForwarding: true,
        guardCommitted: true,
        maxMessageBytes: Math.min(maxAppendBytes, this.#network?.maxPayloadBytes ?? maxAppendBytes),
        // The transport delivers what it has queued or reports a loss. Probing earlier would queue the same entries
        // again on a slow connection.
        probeTimeoutTicks: settings.electionTimeoutTicks,
        // `PendingProposals` already limits uncommitted bytes.
        maxUncommittedBytes: noLimit,
      },
      { storage: storage.view, random, logger: this.#logger },
    );
    const ticker: RestingTicker = new RestingTicker({
      tickIntervalMs: settings.tickIntervalMs,
      electionTimeoutTicks: settings.electionTimeoutTicks,
      clock,
      onTick: (isReplayed) => {
        supervisor.tick(isReplayed);
        files.onTick(ticker.gapMs);
        saveIdleCommit?.();
        exchange.onTick?.();
      },
      isCalm: () => mayRest(this) && supervisor.isCalm,
    });
    const loop = new CoreLoop({
      ticker,
      settings,
      raft,
      storage,
      machine: this.#machine,
      review: proposalReviews.get(this.#dependencies.stateMachine),
      proposals: this.#proposals,
      leaderTasks: this.#leaderTasks,
      clock,
      logger: this.#logger,
      observer,
      network: this.#network,
      identity: { storageId, firstVoters, enrolledAt, knownPeers },
      isNew,
      directory: directoryOf(settings),
      report: this.#report,
      random,
      isFull: () => this.#phase === 'full',
      refusal: () => this.#refusal(storage),
      onRemoved: (index) => this.#onRemoved(index),
      emit: (event) => this.#emit(event),
      onFailed: (error) => this.#fail(error),
    });
    const { supervisor } = loop;
    const exchange = addressExchangeOf(this);
    exchange.foundsAlone = this.#settings.storage !== 'memory' && foundsAlone(this.#settings);
    exchange.wasLost = (id) => (knownPeers.marks.forgottenAt(id) ?? Number.POSITIVE_INFINITY) <= forcedAt;
    exchange.wasRemoved = (id) => supervisor.wasRemoved(nodeId(id));
    exchange.isLost = (id) =>
      exchange.wasLost(id) && (loop.applied <= forcedAt || !namesMember(loop.members, nodeId(id)));
    const files = new FileWatch({
      storage,
      clock,
      report: this.#report,
      onLogLost: (error) => {
        this.#rescuing ??= this.#rescueState(running, error);
      },
    });
    const saveIdleCommit = this.#resumesAtCommit
      ? idleCommitSaver(raft, storage, settings.electionTimeoutTicks)
      : undefined;
    const running = { raft, storage, loop, supervisor, files, ticker };
    return running;
  }

  async #close(): Promise<void> {
    this.#gate?.onStop();
    await this.#starting?.catch(() => {});
    const running = this.#running;
    const hasEnded = this.#phase === 'failed' || this.#phase === 'stopped';
    this.#phase = 'stopped';
    this.#network?.stop();
    running?.loop.end();
    running?.ticker.stop();
    if (!hasEnded) this.#announceEnd();
    if (running === undefined) return;
    const stopped = new RaftNodeError('RAFT_NODE_STOPPED', 'the node was stopped');
    this.#endWaits(running, 'RAFT_NODE_STOPPED', stopped);
    await running.loop.idle();
    await this.#saveWhatIsLost(running);
    if (this.#resumesAtCommit && this.#failure === undefined && this.#rescuing === undefined)
      await running.storage.saveCommit?.();
    await this.#initialState?.close(running.storage.snapshots.current !== undefined, running.storage.disk);
    await running.storage.close();
  }

  /** The state in memory is about to go, so this is the last chance to replace a lost file. */
  async #saveWhatIsLost({ files, loop, storage }: Running): Promise<void> {
    // The state of a machine that has thrown is not to be trusted.
    await (this.#failure === undefined ? files.finish() : files.idle());
    if (this.#rescuing !== undefined) return await this.#rescuing;
    if (this.#failure !== undefined || storage.snapshots.isLost !== true) return;
    await loop.saveLastSnapshot().catch((thrown: unknown) => {
      reportIfProgrammingError(thrown);
      this.#report('error', 'cannot replace the lost snapshot', {
        code: 'SB_RAFT_DIRECTORY_DAMAGED',
        err: toError(thrown),
      });
    });
  }

  /**
   * A node without its log cannot start again, so it stops acknowledging. Its memory may have the only copy of what it has
   * acknowledged, and programs exit on `failed`, so the state is saved first.
   */
  async #rescueState({ loop, supervisor, ticker }: Running, lost: RaftNodeError): Promise<void> {
    if (this.#failure !== undefined) return;
    supervisor.resign('its log is gone');
    loop.end();
    ticker.stop();
    await loop.idle();
    const outcome = await loop.saveLastSnapshot().then(
      (path) => `its applied state is in ${path}`,
      (thrown: unknown) => {
        reportIfProgrammingError(thrown);
        return `its state could not be saved: ${toError(thrown).message}`;
      },
    );
    const { code, message, file } = lost;
    const err = new RaftNodeError(code, `${message}; ${outcome}`, { outcome: 'unknown', ...(file && { file }) });
    if (this.#phase === 'stopped')
      this.#report('error', 'the Raft node cannot start again', { code: 'SB_RAFT_DIRECTORY_DAMAGED', err });
    else this.#fail(err);
  }

  #fail(error: RaftNodeError): void {
    const running = this.#running;
    if (running === undefined || this.#failure !== undefined || this.#phase === 'stopped') return;
    this.#phase = 'failed';
    this.#failure = error;
    this.#report('error', 'the Raft node failed', { code: 'SB_RAFT_NODE_FAILED', err: error });
    // Has no effect if the loop itself has failed, because it then ignores all input.
    running.supervisor.resign('its storage has failed');
    running.loop.end();
    running.ticker.stop();
    this.#announceEnd();
    this.#endWaits(running, error.code, error);
    this.#emit({ type: 'failed', error });
  }

  /** A node that stops emits `leader` even if it knew none, so that listeners always learn of its end. */
  #announceEnd(): void {
    const { role, leader, term } = coreStatus(this.#running?.raft.status());
    if (role !== withoutRole.role) this.#emit({ type: 'role', role: withoutRole.role, term });
    if (leader !== withoutRole.leader || this.#phase === 'stopped')
      this.#emit({ type: 'leader', leader: withoutRole.leader, term });
  }

  #endWaits({ loop, supervisor }: Running, code: RaftNodeErrorCode, error: RaftNodeError): void {
    supervisor.waiters.endAll(new RaftNodeError(code, error.message, { cause: error.cause, outcome: 'unknown' }));
    this.#proposals.endAll(code, error.message, error.cause);
    loop.reads.endAll(error);
    supervisor.snapshots.refuse(error);
  }

  #onFull(full: boolean): void {
    if (this.#phase !== 'running' && this.#phase !== 'full') return;
    this.#phase = full ? 'full' : 'running';
    this.#emit({ type: 'storageFull', full });
    if (full) this.#running?.supervisor.resign('its disk is full');
  }

  #emit(event: RaftNodeEvent): void {
    if (event.type === 'leader' || event.type === 'failed') this.#once.onLeader();
    for (const listener of [...this.#listeners.values()]) listener(event);
  }
}

/** A node that has failed or stopped takes no part in the cluster, whatever its core was last. */
const withoutRole = { role: 'follower', leader: noNode } as const;

function coreStatus(status: Status | undefined) {
  return {
    role: status?.softState.role ?? ('follower' as const),
    term: status?.hardState.term ?? term(0),
    leader: status?.softState.leader ?? noNode,
    commit: status?.hardState.commit ?? logIndex(0),
    firstIndex: status?.firstIndex ?? logIndex(1),
    lastIndex: status?.lastIndex ?? logIndex(0),
    lastTerm: status?.lastTerm ?? term(0),
    progress: status?.progress ?? new Map(),
  };
}

function directoryOf({ storage }: RaftNodeSettings): string | undefined {
  return storage === 'memory' ? undefined : storage.directory;
}

function refusedAfter(failure: RaftNodeError): RaftNodeError {
  return new RaftNodeError(failure.code, `the node has failed: ${failure.message}`, { cause: failure });
}
