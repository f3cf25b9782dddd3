import { type ConfState, noNode } from '@streambus/raft';
import { upgradeNotice } from '@streambus/runtime';
import { RaftNodeError } from '../errors/errors.ts';
import type { LoopDependencies } from './loop-dependencies.ts';
import type { Supervisor } from './supervisor.ts';

interface LoopView {
  readonly members: ConfState;
  readonly supervisor: Pick<Supervisor, 'founding'>;
}

/** Limits how long proposals wait without a reachable leader, and explains why there is none. */
export class LeaderWait {
  readonly #parts: LoopDependencies;
  readonly #loop: LoopView;
  /** The time of the first tick in a row without a reachable leader. */
  #leaderlessSinceMs: number | undefined;

  constructor(parts: LoopDependencies, loop: LoopView) {
    this.#parts = parts;
    this.#loop = loop;
  }

  /** Without a leader, rejects the queued proposals that are overdue. @returns whether some can go to a leader now */
  releaseOrExpire(): boolean {
    const { proposals, settings } = this.#parts;
    if (!proposals.hasArrived) return false;
    if (this.#reachesLeader()) return true;
    const { maxLeaderWaitMs } = settings;
    proposals.refuseWaiting(maxLeaderWaitMs, () => {
      const message = this.#describeLeaderless(`, after ${maxLeaderWaitMs} ms (maxLeaderWaitMs)`);
      return new RaftNodeError('RAFT_NODE_NOT_LEADER', message, { retriable: true });
    });
    return false;
  }

  /** Rejects the proposals that are in a log, once there has been no leader for too long. */
  onTick(): void {
    const { clock, proposals, settings } = this.#parts;
    const { maxLeaderWaitMs, waitsForOutcome } = settings;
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

  /** Why no leader can be reached; undefined if one can. */
  get problem(): string | undefined {
    return this.#reachesLeader() ? undefined : this.#describeLeaderless('');
  }

  #describeLeaderless(waited: string): string {
    const { leader } = this.#parts.raft;
    const state = leader === noNode ? 'no leader is known' : `the leader, node ${leader}, cannot be reached`;
    const { founding } = this.#loop.supervisor;
    const awaited = founding.awaited.join(', ');
    const failures = Array.from(this.#parts.network?.failures ?? [], ([id, { failure, detail }]) => {
      return `; cannot connect to node ${id} (${failure}: ${detail})`;
    }).join('');
    const why =
      awaited &&
      `; a new cluster starts when all its nodes run and are new, and waits for node ${awaited}${failures}${founding.correction}`;
    return `${state}${waited}${why || this.#describeMissingVoters()}`;
  }

  #describeMissingVoters(): string {
    const { raft, network, identity, settings } = this.#parts;
    const { voters } = this.#loop.members;
    const address = settings.addresses?.[raft.id];
    if (voters.length === 0 && identity.enrolledAt !== undefined && address !== undefined)
      return `; node ${raft.id} has enrolled, but no leader has reached it at ${address}`;
    if (voters.length === 0)
      return `; node ${raft.id} is not a member yet, or no leader has reached it since it was added`;
    const away = voters.filter((id) => id !== raft.id && network?.isConnected(id) !== true);
    if (away.length === 0) return '';
    const [duplicate] = away.flatMap((id) => network?.duplicateAt(id) ?? []);
    const cause = duplicate === undefined ? '' : ` (${duplicate.detail})`;
    return `; of the voters ${voters.join(', ')}, node ${raft.id} is not connected to ${away.join(', ')}${cause}`;
  }

  #reachesLeader(): boolean {
    const { raft, network } = this.#parts;
    if (raft.role === 'leader') return true;
    // Proposals wait until the log has shown that a guest is a member.
    return raft.leader !== noNode && network?.isConnected(raft.leader) === true && !network.isGuest(raft.leader);
  }
}
