import { logIndex, type NodeId, noNode, term } from '@streambus/raft';
import { RaftNodeError } from '../errors/errors.ts';
import type { ForwardMessage, ForwardResponse } from '../messages/forward-message.ts';
import type { PendingProposal, PendingProposals } from './pending-proposals.ts';

export interface ForwardSenderDependencies {
  readonly proposals: PendingProposals;
  /** @returns whether it was queued */
  readonly send: (to: NodeId, message: ForwardMessage) => boolean;
  /** The timeout after which the batch or its response counts as lost. */
  readonly timeoutTicks: number;
  /** Differs between runs, because a response to an earlier run can arrive on the same connection. Default 1. */
  readonly firstBatch?: number;
}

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

/** The proposer's side of forwarding: tracks proposals that were sent to the leader and await its response. */
export class ForwardSender {
  readonly #parts: ForwardSenderDependencies;
  readonly #batches = new Map<number, Batch>();
  #nextBatch: number;
  #bytesInTransit = 0;

  constructor(parts: ForwardSenderDependencies) {
    this.#parts = parts;
    this.#nextBatch = parts.firstBatch ?? 1;
  }

  /** @param proposals - data, or one change of the membership */
  forward(leader: NodeId, proposals: readonly PendingProposal[]): void {
    const number = this.#nextBatch++;
    if (leader === noNode || !this.#parts.send(leader, toMessage(number, proposals))) {
      const message = leader === noNode ? 'no leader is known' : `the leader, node ${leader}, cannot be reached`;
      this.#parts.proposals.refuse(proposals, () => notLeader(message));
      return;
    }
    const sizeBytes = proposals.reduce((sum, { data }) => sum + data.length, 0);
    this.#bytesInTransit += sizeBytes;
    const extensions = Math.min(this.#bytesInTransit / bytesPerTimeout, maxExtensions);
    const transitTicks = Math.floor(extensions * this.#parts.timeoutTicks);
    this.#batches.set(number, { leader, proposals, sizeBytes, transitTicks, ticks: 0 });
  }

  onResponse(from: NodeId, message: ForwardResponse): void {
    const batch = this.#batches.get(message.batch);
    if (batch === undefined || batch.leader !== from) return;
    this.#batches.delete(message.batch);
    this.#bytesInTransit -= batch.sizeBytes;
    const { proposals } = this.#parts;
    if (message.type === 'refused') {
      proposals.refuse(batch.proposals, () => new RaftNodeError(message.code, message.message, { retriable: true }));
      return;
    }
    for (const [at, proposal] of batch.proposals.entries()) {
      proposals.place(proposal, logIndex(message.firstIndex + at), term(message.term));
    }
  }

  /** The connection was lost, so it is unknown whether the batches arrived. */
  onPeerLost(peer: NodeId): void {
    this.#giveUp(({ leader }) => leader === peer, `the connection with the leader, node ${peer}, was lost`);
  }

  /** The leader has changed. If another is known, the former leader gets one more tick to respond. */
  onLeader(leader: NodeId): void {
    for (const batch of this.#batches.values()) {
      if (batch.leader === leader) continue;
      batch.transitTicks = 0;
      if (leader !== noNode) batch.ticks = Math.max(batch.ticks, this.#parts.timeoutTicks);
    }
  }

  onTick(): void {
    for (const batch of this.#batches.values()) batch.ticks++;
    const { timeoutTicks } = this.#parts;
    this.#giveUp(
      ({ ticks, transitTicks }) => ticks > timeoutTicks + transitTicks,
      'the leader has not responded in time',
    );
  }

  #giveUp(isLost: (batch: Batch) => boolean, message: string): void {
    for (const [number, batch] of [...this.#batches]) {
      if (!isLost(batch)) continue;
      this.#batches.delete(number);
      this.#bytesInTransit -= batch.sizeBytes;
      this.#parts.proposals.refuse(batch.proposals, () => {
        return new RaftNodeError('RAFT_NODE_LOST', message, { outcome: 'unknown', retriable: true });
      });
    }
  }
}

function toMessage(batch: number, proposals: readonly PendingProposal[]): ForwardMessage {
  const change = proposals[0]?.change;
  if (change !== undefined) return { type: 'change', batch, change };
  return { type: 'propose', batch, data: proposals.map(({ data }) => data) };
}

function notLeader(message: string): RaftNodeError {
  return new RaftNodeError('RAFT_NODE_NOT_LEADER', message, { retriable: true });
}
