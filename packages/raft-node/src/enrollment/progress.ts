import type { RaftNode } from '../api/raft-node.ts';
import { isAdmitting } from './admissions.ts';
import { agreesToFound, type Round } from './decide.ts';
import { listeningVeto } from './outsiders.ts';

const progressByNode = new WeakMap<RaftNode, EnrollmentProgress>();

/** @returns undefined for a node without `whenEmpty: 'enroll'` */
export function enrollmentProgressOf(node: RaftNode): EnrollmentProgress | undefined {
  return progressByNode.get(node);
}

/** Tells an enrollment that takes its time from one that waits for an absent peer or leader. */
export class EnrollmentProgress {
  readonly #node: RaftNode;
  readonly #voters: readonly number[];
  /** Collected over several rounds, because peers that a supervisor restarts may never all run in the same one. */
  readonly #newPeers = new Set<number>();
  #steps = 0;
  #isCatchingUp = false;

  constructor(node: RaftNode, voters: readonly number[]) {
    this.#node = node;
    this.#voters = voters;
    progressByNode.set(node, this);
  }

  /**
   * @returns a function that tells whether, since this call, all peers were founding the cluster, a leader was admitting
   *   this node, or it was catching up
   */
  observe(): () => boolean {
    const before = this.#position();
    // A snapshot is written and restored in large steps. Its transfer ends if the leader is lost.
    return () => this.#position() !== before || (this.#isCatchingUp && this.#node.status().transfers.length > 0);
  }

  #position(): string {
    const { phase, lastIndex, applied } = this.#node.status();
    return [this.#steps, phase === 'starting', ...(this.#isCatchingUp ? [lastIndex, applied] : [])].join();
  }

  /** @param barrier - of a node that was admitted, and is not a voter yet */
  onCatchingUp(barrier: Promise<unknown>): void {
    this.#isCatchingUp = true;
    const end = (): void => {
      this.#isCatchingUp = false;
    };
    barrier.then(end, end);
  }

  /** @param veto - this node's own reason not to found a cluster */
  onRound(round: Round, veto: string | undefined): void {
    const responses = [...round.values()];
    if (responses.some(({ type }) => type === 'occupied')) return;
    if (responses.some((each) => each.type === 'wait' && isAdmitting(each.reason))) this.#steps++;
    if (veto !== undefined && veto !== listeningVeto) return;
    for (const [id, response] of round) {
      const isListening = response.type === 'wait' && response.reason === listeningVeto;
      if (this.#voters.includes(id) && (isListening || agreesToFound(response, this.#voters))) this.#newPeers.add(id);
    }
    if (this.#newPeers.size < this.#voters.length - 1) return;
    this.#newPeers.clear();
    this.#steps++;
  }
}
