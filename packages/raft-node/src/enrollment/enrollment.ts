import {
  assert,
  type Deferred,
  delay,
  fallbackTo,
  onAbort,
  replaceFile,
  reportIfProgrammingError,
  type TlsCredentials,
  toError,
} from '@streambus/runtime';
import type { Asker, Transport } from '@streambus/transport';
import type { RaftNode } from '../api/raft-node.ts';
import type { StartGate } from '../driver/start-gate.ts';
import { type StopTicker, startTicker } from '../driver/ticker.ts';
import { RaftNodeError } from '../errors/errors.ts';
import { createProblemReport, type ReportProblem } from '../errors/report-problem.ts';
import { addressExchangeOf } from '../peers/address-exchange.ts';
import type { PendingProposals } from '../proposals/pending-proposals.ts';
import type { Admission } from '../storage/identity.ts';
import type { OpenedStorage } from '../storage/replica-storage.ts';
import { type AskPeersOptions, askPeers } from './ask-peers.ts';
import { decodeRequest, encode, wait } from './messages.ts';
import { Outsiders } from './outsiders.ts';
import { EnrollmentProgress } from './progress.ts';
import { Responder } from './responder.ts';
import type { EnrollmentDependencies, EnrollmentSettings } from './settings.ts';

const warnAfterMs = 60_000;
const promotionRetryMs = 250;

/**
 * Implements `whenEmpty: 'enroll'` (decision 332). A node with an empty directory asks its peers, becomes a founder or
 * a learner, and promotes itself. Every node responds to such requests.
 *
 * Invariants:
 * 1. The node has no identity, and no connection as a peer, before it is admitted or all its peers are new.
 * 2. Each admission is a separate `addLearner` entry, and goes to one directory. So of two directories of a node, the
 *    one with the higher index is the member.
 * 3. An admitted node begins in its leader's term, and abstains until its log has that entry (`FoundingGuard`).
 */
export class Enrollment implements StartGate {
  #settings: EnrollmentSettings;
  readonly #dependencies: EnrollmentDependencies;
  readonly #report: ReportProblem;
  /** Exists from the admission to the promotion, so that a restart resumes the one and undoes no later demotion. */
  readonly #markerPath: string;
  readonly #stopped = new AbortController();
  readonly #foundEmpty = Promise.withResolvers<void>();
  /** Resolves when this node listens, or with undefined when it stops before that. */
  readonly #listening = Promise.withResolvers<
    Pick<AskPeersOptions, 'address' | 'outsiders' | 'progress'> | undefined
  >();
  readonly #waiters = new Set<Deferred<void>>();
  #waiting: { readonly proposals: PendingProposals; readonly stopTicker: StopTicker } | undefined;
  #storage: OpenedStorage | 'empty' | undefined;
  #admission: Admission | undefined;
  #responder: Responder | undefined;
  #outsiders: Outsiders | undefined;
  #progress: EnrollmentProgress | undefined;
  #problem = 'no peer has responded yet';

  constructor(settings: EnrollmentSettings, dependencies: EnrollmentDependencies) {
    this.#settings = settings;
    this.#dependencies = dependencies;
    this.#report = createProblemReport(dependencies.logger, settings.nodeId, settings.clusterId);
    this.#markerPath = `${settings.directory}/enrolling`;
  }

  /** Resolves if the start has to wait for other nodes. */
  get foundEmpty(): Promise<void> {
    return this.#foundEmpty.promise;
  }

  get problem(): string {
    return `node ${this.#settings.nodeId} waits to enroll; ${this.#problem}`;
  }

  onListening(node: RaftNode, transport: Transport, address: string): void {
    this.#responder = new Responder(this.#settings, this.#dependencies, node, transport);
    addressExchangeOf(node).onEnrolled = (...claim) => this.#forgetReplaced(...claim);
    const progress = new EnrollmentProgress(node, this.#settings.members);
    this.#progress = progress;
    if (this.#storage !== 'empty') return;
    const outsiders = new Outsiders(this.#settings, this.#dependencies.clock);
    transport.subscribe({ onPeerAddress: (peer) => outsiders.onDialed(peer) });
    this.#outsiders = outsiders;
    this.#listening.resolve({ address, outsiders, progress });
  }

  onCredentialsReloaded(credentials: TlsCredentials): void {
    const { tls } = this.#settings;
    this.#settings = { ...this.#settings, tls: tls && { ...tls, credentials } };
  }

  async respond(bytes: Uint8Array, asker: Asker): Promise<Uint8Array> {
    const request = decodeRequest(bytes);
    if (request === undefined) return encode(wait('it cannot read the request'));
    const response = this.#responder?.respond(request, asker, this.#storage) ?? wait('its phase is starting');
    // Otherwise its peers would write the identity of a cluster that this node never joins.
    const veto = response.type === 'new' && this.#storage === 'empty' ? this.#outsiders?.veto : undefined;
    return encode(veto === undefined ? response : wait(veto));
  }

  async onEmpty(proposals: PendingProposals): Promise<Admission | 'bootstrap'> {
    const { clock, disk, logger } = this.#dependencies;
    const { tickIntervalMs, maxLeaderWaitMs } = this.#settings;
    const { signal } = this.#stopped;
    assert(this.#storage === undefined, 'a node with an identity enrolls');
    const refuseOverdue = (): void => proposals.refuseWaiting(maxLeaderWaitMs, () => this.refusal());
    this.#waiting = { proposals, stopTicker: startTicker(clock, tickIntervalMs, refuseOverdue) };
    this.#storage = 'empty';
    this.#foundEmpty.resolve();
    const listening = await this.#listening.promise;
    if (listening === undefined) throw signal.reason;
    const onProblem = (problem: string): void => this.#setProblem(problem);
    const start = await this.#warnIfSlow(
      askPeers(() => this.#settings, this.#dependencies, { ...listening, signal, onProblem }),
    );
    if (start === 'bootstrap') {
      logger.info({ voters: this.#settings.members }, 'all peers are new, so this node founds the cluster with them');
    } else {
      this.#storage = undefined;
      this.#admission = start;
      await replaceFile(disk, this.#markerPath, new Uint8Array(0));
    }
    return start;
  }

  onOpened(opened: OpenedStorage): void {
    if (this.#admission !== undefined) {
      const { index, term } = this.#admission;
      const { view } = opened.storage;
      assert(opened.enrolledAt === index, 'the identity lacks its admission');
      assert(opened.firstVoters.length === 0 && view.lastIndex() === 0, 'an admitted node founds a cluster');
      assert(view.initialState().hardState.term === term, "an admitted node does not begin in its leader's term");
    }
    this.#storage = opened;
    this.#waiting?.stopTicker();
    this.#waiting = undefined;
    for (const waiter of this.#waiters) waiter.resolve();
  }

  onStartFailed(thrown: unknown): RaftNodeError | undefined {
    this.#storage = undefined;
    if (this.#waiting === undefined) return undefined;
    const cause = toError(thrown);
    const err =
      cause instanceof RaftNodeError ? cause : new RaftNodeError('RAFT_NODE_BROKEN', cause.message, { cause });
    this.#waiting.stopTicker();
    this.#waiting.proposals.endAll(err.code, err.message, err.cause);
    for (const waiter of this.#waiters) waiter.reject(err);
    if (this.#stopped.signal.aborted) return undefined;
    this.#report('error', 'the Raft node failed', { code: 'SB_RAFT_NODE_FAILED', err });
    return err;
  }

  onStop(): void {
    this.#stopped.abort(new RaftNodeError('RAFT_NODE_STOPPED', 'the node was stopped'));
    this.#listening.resolve(undefined);
  }

  async untilRunning(signal: AbortSignal | undefined): Promise<void> {
    const { maxWaitingReads } = this.#settings;
    if (this.#waiters.size >= maxWaitingReads) {
      const message = `${maxWaitingReads} calls are waiting (maxWaitingReads); ${this.problem}`;
      throw new RaftNodeError('RAFT_NODE_QUEUE_FULL', message, { retriable: true });
    }
    const waiter = Promise.withResolvers<void>();
    const stopListening = onAbort(signal, () =>
      waiter.reject(new RaftNodeError('RAFT_NODE_ABORTED', `aborted; ${this.problem}`, { cause: signal?.reason })),
    );
    this.#waiters.add(waiter);
    try {
      await waiter.promise;
    } finally {
      this.#waiters.delete(waiter);
      stopListening();
    }
  }

  refusal(): RaftNodeError {
    return new RaftNodeError('RAFT_NODE_NOT_LEADER', this.problem, { retriable: true });
  }

  /** Makes a node that was admitted a voter, once it has caught up. It ends with the node, and never rejects. */
  async promote(node: RaftNode): Promise<void> {
    const { clock, disk } = this.#dependencies;
    const { signal } = this.#stopped;
    if (typeof this.#storage !== 'object') return;
    const { enrolledAt, knownPeers } = this.#storage;
    if (enrolledAt === undefined) return;
    const attempt = async (): Promise<void> => {
      if ((await disk.stat(this.#markerPath)) === undefined) return;
      this.#problem = 'it is a learner, and has not caught up with a leader';
      const caughtUp = node.readBarrier({ signal });
      this.#progress?.onCatchingUp(caughtUp);
      await caughtUp;
      const { nodeId: id, members } = node.status();
      // After a later removal, the learner of this id may be another directory.
      const isCurrent = (knownPeers.marks.forgottenAt(id) ?? 0) <= enrolledAt;
      if (isCurrent && members.learners.includes(id))
        await node.changeMembership([{ type: 'promote', id }], { signal });
      await disk.remove(this.#markerPath);
      await disk.syncDirectory(this.#settings.directory);
    };
    const retry = async (): Promise<void> => {
      while (!signal.aborted && node.status().phase !== 'failed' && node.status().isRemoved !== true) {
        try {
          return await attempt();
        } catch (thrown) {
          reportIfProgrammingError(thrown);
          this.#problem = toError(thrown).message;
          await delay(clock, promotionRetryMs, signal).catch(fallbackTo(undefined));
        }
      }
    };
    await this.#warnIfSlow(retry());
  }

  /**
   * A member that was down may have missed the removal of a peer's earlier directory, and a snapshot does not show it.
   * It need not wait for its log either: by invariant 3, the peer helps no node to a majority that lacks the removal.
   */
  #forgetReplaced(peer: number, storageId: string, enrolledAt: number): void {
    if (typeof this.#storage !== 'object') return;
    const { knownPeers } = this.#storage;
    const forgottenAt = knownPeers.marks.forgottenAt(peer) ?? 0;
    const isLater = enrolledAt > forgottenAt;
    // The index and the storage id are in two files, and a crash may come between their writes.
    const isHalfDone = enrolledAt === forgottenAt && (knownPeers.storageIdOf(peer) ?? storageId) !== storageId;
    // If the disk fails, so does the write of the new storage id, which is reported and retried.
    if (isLater || isHalfDone) knownPeers.forget(peer, isLater ? enrolledAt : undefined).catch(fallbackTo(undefined));
  }

  #setProblem(problem: string): void {
    if (problem === this.#problem) return;
    this.#problem = problem;
    this.#dependencies.logger.info({}, this.problem);
  }

  #warnIfSlow<Result>(step: Promise<Result>): Promise<Result> {
    const warn = (): void => this.#report('warn', this.problem, { code: 'SB_RAFT_ENROLL_WAITS' });
    const timer = this.#dependencies.clock.setTimer(warnAfterMs, warn);
    return step.finally(() => timer.cancel());
  }
}
