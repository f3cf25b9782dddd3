import type { LogIndex, NodeId, Raft } from '@streambus/raft';
import type { PeerNetwork } from '../peers/peer-network.ts';

interface Follower {
  match: LogIndex;
  silentTicks: number;
  /** Ticks in which it lacked committed entries, and stored none. */
  stuckTicks: number;
}

/** Tells a leader which followers a majority cannot rely on. A connection outlasts a frozen process and a hung disk. */
export class FollowerWatch {
  readonly #raft: Raft;
  readonly #network: PeerNetwork | undefined;
  readonly #timeoutTicks: number;
  readonly #followers = new Map<NodeId, Follower>();
  #ticksOfLeader = 0;

  constructor(raft: Raft, network: PeerNetwork | undefined, electionTimeoutTicks: number) {
    this.#raft = raft;
    this.#network = network;
    this.#timeoutTicks = electionTimeoutTicks;
  }

  onMessage(from: NodeId): void {
    const follower = this.#followers.get(from);
    if (follower !== undefined) follower.silentTicks = 0;
  }

  onLeaderChange(): void {
    this.#ticksOfLeader = 0;
    this.#followers.clear();
  }

  /** @param isReplayed - the tick was due during a rest, in which no progress is made */
  onTick(isReplayed: boolean): void {
    this.#ticksOfLeader++;
    if (this.#raft.role !== 'leader') return;
    if (isReplayed) for (const follower of this.#followers.values()) follower.silentTicks++;
    else this.#readProgress();
  }

  #readProgress(): void {
    const { progress, hardState } = this.#raft.status();
    for (const id of this.#followers.keys()) if (!progress.has(id)) this.#followers.delete(id);
    for (const [id, { match }] of progress) {
      const follower = this.#followers.get(id) ?? { match, silentTicks: 0, stuckTicks: 0 };
      this.#followers.set(id, follower);
      follower.silentTicks++;
      follower.stuckTicks = match === follower.match && match < hardState.commit ? follower.stuckTicks + 1 : 0;
      follower.match = match;
    }
  }

  /** For how many ticks the most silent follower has sent nothing. */
  get maxSilentTicks(): number {
    let ticks = 0;
    for (const [id, { silentTicks }] of this.#followers) if (id !== this.#raft.id) ticks = Math.max(ticks, silentTicks);
    return ticks;
  }

  /** Whether the leader is new, and a connected follower has yet to acknowledge an entry. */
  get areAwaited(): boolean {
    if (this.#ticksOfLeader >= this.#timeoutTicks - 1) return false;
    return [...this.#raft.status().progress].some(([id, { match }]) => match === 0 && this.#network?.isConnected(id));
  }

  /** Whether that node and this one have accepted each other, or will once it is a member. */
  isConnected(id: NodeId): boolean {
    return this.#network !== undefined && (this.#network.isConnected(id) || this.#network.waitsToJoin(id));
  }

  /** @returns the predicate of a sentence; undefined if nothing is known against the follower */
  problemOf(id: NodeId): string | undefined {
    const follower = this.#followers.get(id);
    const match = this.#raft.status().progress.get(id)?.match;
    if (follower !== undefined && follower.silentTicks > this.#timeoutTicks) return 'does not respond';
    if (match === 0) return 'has not acknowledged an entry of this leader';
    const isStuck = follower !== undefined && follower.match === match && follower.stuckTicks > 2 * this.#timeoutTicks;
    return isStuck ? 'does not store entries' : undefined;
  }
}
