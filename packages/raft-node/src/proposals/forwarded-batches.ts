import { type NodeId, noNode } from '@streambus/raft';
import { assert } from '@streambus/runtime';
import { RaftNodeError } from '../errors/errors.ts';
import type { PendingProposal, PendingProposals } from './pending-proposals.ts';

/** The timeout is extended once for each such amount in transit: with the defaults, enough for 256 kbit/s. */
const bytesPerTimeout = 32 * 1024;
const maxExtensions = 60;

interface Batch {
  readonly leader: NodeId;
  readonly proposals: readonly PendingProposal[];
  readonly sizeBytes: number;
  /** The time for sending this batch and those before it. */
  transitTicks: number;
  ticks: number;
}

/** The batches that await a leader's response. If none comes, their proposals fail with an unknown outcome. */
export class ForwardedBatches {
  readonly #proposals: PendingProposals;
  readonly #timeoutTicks: number;
  readonly #batches = new Map<number, Batch>();
  #nextBatch: number;
  #bytesInTransit = 0;

  /** @param firstBatch - differs between runs, because a response to an earlier run can arrive on the same connection */
  constructor(proposals: PendingProposals, timeoutTicks: number, firstBatch: number) {
    this.#proposals = proposals;
    this.#timeoutTicks = timeoutTicks;
    this.#nextBatch = firstBatch;
  }

  takeNumber(): number {
    return this.#nextBatch++;
  }

  add(number: number, leader: NodeId, proposals: readonly PendingProposal[]): void {
    assert(leader !== noNode, 'a batch is sent to no leader');
    assert(!this.#batches.has(number), 'a batch number is used twice');
    const sizeBytes = proposals.reduce((sum, { data }) => sum + data.length, 0);
    this.#bytesInTransit += sizeBytes;
    const extensions = Math.min(this.#bytesInTransit / bytesPerTimeout, maxExtensions);
    const transitTicks = Math.floor(extensions * this.#timeoutTicks);
    this.#batches.set(number, { leader, proposals, sizeBytes, transitTicks, ticks: 0 });
  }

  /** Removes a batch. @returns undefined if it has ended, or was sent to another node */
  take(number: number, leader: NodeId): readonly PendingProposal[] | undefined {
    const batch = this.#batches.get(number);
    if (batch?.leader !== leader) return undefined;
    this.#batches.delete(number);
    this.#bytesInTransit -= batch.sizeBytes;
    assert(this.#batches.size > 0 || this.#bytesInTransit === 0, 'bytes are in transit without a batch');
    return batch.proposals;
  }

  /** The connection was lost, so it is unknown whether the batches arrived. */
  onPeerLost(peer: NodeId): void {
    this.#failLost(({ leader }) => leader === peer, `the connection with the leader, node ${peer}, was lost`);
  }

  /** The leader has changed. If another is known, the former leader gets one more tick to respond. */
  onLeader(leader: NodeId): void {
    for (const batch of this.#batches.values()) {
      if (batch.leader === leader) continue;
      batch.transitTicks = 0;
      if (leader !== noNode) batch.ticks = Math.max(batch.ticks, this.#timeoutTicks);
    }
  }

  onTick(): void {
    for (const batch of this.#batches.values()) batch.ticks++;
    this.#failLost(
      ({ ticks, transitTicks }) => ticks > this.#timeoutTicks + transitTicks,
      'the leader has not responded in time',
    );
  }

  #failLost(isLost: (batch: Batch) => boolean, message: string): void {
    for (const [number, batch] of [...this.#batches]) {
      if (!isLost(batch)) continue;
      this.take(number, batch.leader);
      this.#proposals.refuse(batch.proposals, () => {
        return new RaftNodeError('RAFT_NODE_LOST', message, { outcome: 'unknown', retriable: true });
      });
    }
  }
}
