import { emptyBytes, logIndex, type Message, type NodeId, noNode, type Raft } from '@streambus/raft';
import { type Clock, upgradeNotice } from '@streambus/runtime';
import { RaftNodeError } from '../errors/errors.ts';
import type { CheckedChange, ForwardRequest, ForwardResponse } from '../messages/forward-message.ts';
import type { PeerNetwork } from '../peers/peer-network.ts';
import { FollowerWatch } from './follower-watch.ts';
import { ForwardSender } from './forward-sender.ts';
import { type Appended, LeaderAppender } from './leader-appender.ts';
import type { PendingProposal, PendingProposals } from './pending-proposals.ts';
import type { ProposalReview } from './proposal-review.ts';

export interface ProposalRouterDependencies {
  readonly raft: Raft;
  readonly clock: Clock;
  readonly proposals: PendingProposals;
  readonly network: PeerNetwork | undefined;
  readonly review?: ProposalReview | undefined;
  /** The timeout after which forwarded proposals or their response count as lost. */
  readonly responseTimeoutTicks: number;
  /** How long proposals wait while there is no known, reachable leader. */
  readonly maxLeaderWaitMs: number;
  /** Whether proposals in a log wait longer than that; undefined if the application has not chosen. */
  readonly waitsForOutcome?: boolean | undefined;
  /** Random bytes of this run. */
  readonly incarnation: Uint8Array;
  readonly voters: () => readonly NodeId[];
  /** The first voters that the first election waits for. */
  readonly awaited: () => readonly number[];
  /** How to correct the first voters. */
  readonly correction: () => string;
  /** The error for new proposals; undefined while this node accepts them. */
  readonly refusal: () => RaftNodeError | undefined;
  /** The error for what this node has forwarded; undefined if it may write. */
  readonly refusalOf: (sender: NodeId) => RaftNodeError | undefined;
}

/** Routes proposals to the leader: appends them if this node leads, otherwise forwards them. */
export class ProposalRouter {
  readonly #parts: ProposalRouterDependencies;
  readonly #appends: LeaderAppender;
  readonly #sender: ForwardSender;
  readonly #followers: FollowerWatch;
  /** Tries a postponed membership change again. There is at most one; further ones are refused. */
  #retryChange: (() => void) | undefined;
  #ticksOfLeader = 0;
  /** The time of the first tick in a row without a reachable leader. */
  #leaderlessSinceMs: number | undefined;

  constructor(parts: ProposalRouterDependencies) {
    const { raft, proposals, network, responseTimeoutTicks } = parts;
    this.#parts = parts;
    this.#followers = new FollowerWatch(raft, responseTimeoutTicks);
    this.#appends = new LeaderAppender(
      raft,
      (id) => network !== undefined && (network.isConnected(id) || network.waitsToJoin(id)),
      (id) => this.#followers.problemOf(id),
    );
    this.#sender = new ForwardSender({
      proposals,
      send: (to, message) => network?.forward(to, message) === true,
      timeoutTicks: responseTimeoutTicks,
      firstBatch: parts.incarnation.subarray(0, 4).reduce((number, byte) => number * 256 + byte, 0),
    });
  }

  /** Appends or forwards the proposals of this turn. @returns whether some are left for the next turn */
  route(): boolean {
    const { proposals } = this.#parts;
    if (proposals.hasArrived && !this.#reachesLeader()) {
      this.#refuseOverdue();
      return false;
    }
    for (const run of runsOf(proposals.take())) this.#routeRun(run);
    return proposals.hasArrived;
  }

  /** Appends an empty entry if this node leads. */
  appendEmpty(): Appended | RaftNodeError {
    return this.#parts.refusal() ?? this.#append([emptyBytes]);
  }

  onForward(from: NodeId, message: ForwardResponse | ForwardRequest): void {
    if (message.type === 'appended' || message.type === 'refused') this.#sender.onResponse(from, message);
    else this.#takeForwarded(from, message);
  }

  onMessage({ from }: Message): void {
    this.#followers.onMessage(from);
  }

  onPeerLost(id: NodeId): void {
    this.#sender.onPeerLost(id);
  }

  onLeader(leader: NodeId): void {
    this.#ticksOfLeader = 0;
    this.#followers.onLeaderChange();
    this.#sender.onLeader(leader);
  }

  /** @returns whether proposals have waited for a leader that is reachable now */
  onTick(): boolean {
    this.#sender.onTick();
    this.#followers.onTick();
    this.#ticksOfLeader++;
    const retry = this.#retryChange;
    this.#retryChange = undefined;
    retry?.();
    this.#abandonWithoutLeader();
    if (!this.#parts.proposals.hasArrived) return false;
    if (this.#reachesLeader()) return true;
    this.#refuseOverdue();
    return false;
  }

  /** Why no leader can be reached; undefined if one can. */
  get leaderProblem(): string | undefined {
    return this.#reachesLeader() ? undefined : this.#describeLeaderless('');
  }

  #describeLeaderless(waited: string): string {
    const { leader } = this.#parts.raft;
    const state = leader === noNode ? 'no leader is known' : `the leader, node ${leader}, cannot be reached`;
    const awaited = this.#parts.awaited().join(', ');
    const failures = Array.from(this.#parts.network?.failures ?? [], ([id, { failure, detail }]) => {
      return `; cannot connect to node ${id} (${failure}: ${detail})`;
    }).join('');
    const why =
      awaited &&
      `; a new cluster starts when all its nodes run and are new, and waits for node ${awaited}${failures}${this.#parts.correction()}`;
    return `${state}${waited}${why || this.#describeMissingVoters()}`;
  }

  #describeMissingVoters(): string {
    const { raft, network } = this.#parts;
    const voters = this.#parts.voters();
    if (voters.length === 0)
      return `; node ${raft.id} is not a member yet, or no leader has reached it since it was added`;
    const away = voters.filter((id) => id !== raft.id && network?.isConnected(id) !== true).join(', ');
    return away && `; of the voters ${voters.join(', ')}, node ${raft.id} is not connected to ${away}`;
  }

  #reachesLeader(): boolean {
    const { raft, network } = this.#parts;
    if (raft.role === 'leader') return true;
    // Proposals wait until the log has shown that a guest is a member.
    return raft.leader !== noNode && network?.isConnected(raft.leader) === true && !network.isGuest(raft.leader);
  }

  #abandonWithoutLeader(): void {
    const { clock, proposals, maxLeaderWaitMs, waitsForOutcome } = this.#parts;
    if (waitsForOutcome === true) return;
    const nowMs = clock.monotonicMs();
    this.#leaderlessSinceMs = this.#reachesLeader() ? undefined : (this.#leaderlessSinceMs ?? nowMs);
    if (this.#leaderlessSinceMs === undefined || nowMs - this.#leaderlessSinceMs <= maxLeaderWaitMs) return;
    proposals.abandonPlaced(() => {
      if (waitsForOutcome === undefined) {
        upgradeNotice(
          `a Raft proposal has failed with an unknown outcome after ${maxLeaderWaitMs} ms without a leader; set waitsForOutcome to true to wait for the next leader, or to false`,
          'SB_RAFT_WAITS_FOR_OUTCOME',
        );
      }
      const message = `the leader was lost, and no other is known after ${maxLeaderWaitMs} ms (maxLeaderWaitMs); the proposal may still be committed`;
      return new RaftNodeError('RAFT_NODE_LOST', message, { outcome: 'unknown', retriable: true });
    });
  }

  #refuseOverdue(): void {
    const { proposals, maxLeaderWaitMs } = this.#parts;
    proposals.refuseWaiting(maxLeaderWaitMs, () => {
      const message = this.#describeLeaderless(`, after ${maxLeaderWaitMs} ms (maxLeaderWaitMs)`);
      return new RaftNodeError('RAFT_NODE_NOT_LEADER', message, { retriable: true });
    });
  }

  #routeRun(run: readonly PendingProposal[]): void {
    const { raft, network } = this.#parts;
    if (raft.role !== 'leader' && network !== undefined) {
      this.#sender.forward(raft.leader, run);
      return;
    }
    const change = run[0]?.change;
    if (change === undefined) this.#place(run, this.#append(run.map(({ data }) => data)));
    else this.#appendChange(change, (appended) => this.#place(run, appended));
  }

  /** The leader's side of forwarding: appends proposals of another node, and responds with their position. */
  #takeForwarded(from: NodeId, request: ForwardRequest): void {
    const { raft, network, refusalOf, refusal } = this.#parts;
    const { batch } = request;
    const respond = (result: Appended | RaftNodeError): void => {
      if (result instanceof RaftNodeError)
        network?.forward(from, {
          type: 'refused',
          batch,
          code: result.code,
          message: `node ${raft.id}: ${result.message}`,
        });
      else network?.forward(from, { type: 'appended', batch, ...result });
    };
    const refused = refusalOf(from) ?? refusal();
    if (refused !== undefined) respond(refused);
    else if (request.type === 'change') this.#appendChange(request.change, respond);
    else respond(this.#append(request.data));
  }

  #append(data: readonly Uint8Array[]): Appended | RaftNodeError {
    return this.#appends.propose(data, this.#parts.review);
  }

  /**
   * A new leader cannot tell a healthy follower from a silent one yet, and the removal of a leader always meets a new
   * one. So it waits for the followers, but responds before a forwarded change counts as lost.
   */
  #appendChange(change: CheckedChange, respond: (result: Appended | RaftNodeError) => void): void {
    const result = this.#appends.change(change);
    const lacksMajority = result instanceof RaftNodeError && result.code === 'RAFT_NODE_NO_MAJORITY';
    if (lacksMajority && this.#retryChange === undefined && this.#awaitsFollowers())
      this.#retryChange = () => this.#appendChange(change, respond);
    else respond(result);
  }

  #awaitsFollowers(): boolean {
    const { raft, network, responseTimeoutTicks } = this.#parts;
    if (this.#ticksOfLeader >= responseTimeoutTicks - 1) return false;
    return [...raft.status().progress].some(([id, { match }]) => match === 0 && network?.isConnected(id) === true);
  }

  #place(run: readonly PendingProposal[], appended: Appended | RaftNodeError): void {
    const { proposals } = this.#parts;
    if (appended instanceof RaftNodeError) {
      proposals.refuse(
        run,
        () => new RaftNodeError(appended.code, appended.message, { retriable: appended.retriable }),
      );
      return;
    }
    for (const [at, proposal] of run.entries()) {
      proposals.place(proposal, logIndex(appended.firstIndex + at), appended.term);
    }
  }
}

/** Splits proposals, in order, into runs of data proposals and single membership changes. */
function runsOf(batch: readonly PendingProposal[]): readonly (readonly PendingProposal[])[] {
  const runs: PendingProposal[][] = [];
  for (const proposal of batch) {
    const last = runs.at(-1);
    const joins = last !== undefined && proposal.change === undefined && last[0]?.change === undefined;
    if (joins) last.push(proposal);
    else runs.push([proposal]);
  }
  return runs;
}
