import type { ConfState, Message, NodeId } from '@streambus/raft';
import type { SnapshotTransfer } from '../api/status.ts';
import { decodeTransfer } from '../messages/transfer-message.ts';
import type { ExchangeDependencies } from './exchange-parts.ts';
import { SnapshotReceiver } from './snapshot-receiver.ts';
import { SnapshotSender } from './snapshot-sender.ts';

/** Sends snapshots to followers and receives them from leaders, on a separate channel. */
export class SnapshotExchange {
  readonly #parts: ExchangeDependencies;
  readonly #sender: SnapshotSender;
  readonly #receiver: SnapshotReceiver;

  constructor(parts: ExchangeDependencies) {
    this.#parts = parts;
    this.#sender = new SnapshotSender(parts);
    this.#receiver = new SnapshotReceiver(parts);
  }

  get transfers(): readonly SnapshotTransfer[] {
    return [...this.#sender.transfers, ...this.#receiver.transfers];
  }

  /** Whether the newest snapshot is being sent, or a follower is expected to resume its transfer. */
  get isSending(): boolean {
    return this.#sender.isBusy;
  }

  /** Sends the snapshot that a message of the core refers to. The result is reported to the core. */
  send(message: Message): void {
    this.#sender.send(message);
  }

  receive(from: NodeId, bytes: Uint8Array): void {
    const message = decodeTransfer(bytes);
    if (message === undefined) {
      this.#parts.logger.warn({ peer: from, bytes: bytes.length }, 'dropped an invalid message of a snapshot transfer');
      return;
    }
    switch (message.type) {
      case 'offer':
      case 'piece':
      case 'cancel':
        this.#receiver.onMessage(from, message);
        return;
      default:
        this.#sender.onResponse(from, message);
    }
  }

  onRoom(to: NodeId): void {
    this.#sender.onRoom(to);
  }

  onPeerLost(id: NodeId): void {
    this.#sender.onPeerLost(id);
    this.#receiver.onPeerLost(id);
  }

  onTick(): void {
    this.#sender.onTick();
    this.#receiver.onTick();
  }

  onMembers(members: ConfState): void {
    this.#sender.onMembers(members);
  }

  onLeadershipLost(): void {
    this.#sender.onLeadershipLost();
  }

  /** Ends all transfers. What has been received is kept for the next start. */
  async stop(): Promise<void> {
    await Promise.all([this.#sender.stop(), this.#receiver.stop()]);
  }
}
