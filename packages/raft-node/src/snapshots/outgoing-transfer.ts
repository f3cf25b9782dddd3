import type { RefusalReason } from '../messages/transfer-message.ts';

export interface OutgoingTransferOptions {
  readonly sizeBytes: number;
  readonly pieceBytes: number;
  readonly windowBytes: number;
  /** Ticks without progress after which the transfer fails. */
  readonly timeoutTicks: number;
}

/** Why a transfer failed: the receiver's reason, or one of the sender's. */
export type OutgoingFailure = RefusalReason | 'lost' | 'timeout' | 'confused';

/**
 * An effect that the caller must execute for a transfer.
 *
 * - `read`: read this part of the snapshot, then call {@link OutgoingTransfer.onRead}.
 * - `send`: send what was read last, then call {@link OutgoingTransfer.onSent}.
 * - `end`: the transfer has ended. Without a reason it has succeeded.
 */
export type OutgoingEffect =
  | { readonly type: 'read'; readonly position: number; readonly lengthBytes: number }
  | { readonly type: 'send' }
  | { readonly type: 'end'; readonly reason: OutgoingFailure | undefined };

/**
 * The state of the present piece.
 *
 * - `none`: there is no piece. → reading
 * - `reading`: it is being read. → sending
 * - `sending`: it is ready to be queued. → none, waiting
 * - `waiting`: the queue is full. → sending
 */
type PieceState = 'none' | 'reading' | 'sending' | 'waiting';

/**
 * The sending side of one snapshot to one follower, as a state machine without I/O.
 *
 * Invariants, after the receiver has accepted:
 * 1. `receivedBytes <= sentBytes <= sizeBytes`.
 * 2. `sentBytes - receivedBytes < windowBytes + pieceBytes`.
 */
export class OutgoingTransfer {
  readonly #options: OutgoingTransferOptions;
  #accepted = false;
  #ended = false;
  #piece: PieceState = 'none';
  #pieceBytes = 0;
  #resumedFromBytes = 0;
  #sentBytes = 0;
  #receivedBytes = 0;
  #idleTicks = 0;

  constructor(options: OutgoingTransferOptions) {
    this.#options = options;
  }

  get ended(): boolean {
    return this.#ended;
  }

  /** The position from which the receiver asked for data. */
  get resumedFromBytes(): number {
    return this.#resumedFromBytes;
  }

  /** Bytes that the receiver has written. */
  get receivedBytes(): number {
    return this.#receivedBytes;
  }

  /** The receiver is still verifying the data that it already has, which counts as progress. */
  onChecking(): readonly OutgoingEffect[] {
    this.#idleTicks = 0;
    return none;
  }

  onAccepted(position: number): readonly OutgoingEffect[] {
    if (this.#accepted || position > this.#options.sizeBytes) return this.#end('confused');
    this.#accepted = true;
    this.#idleTicks = 0;
    this.#resumedFromBytes = position;
    this.#sentBytes = position;
    this.#receivedBytes = position;
    return this.#next();
  }

  onRead(): readonly OutgoingEffect[] {
    if (this.#ended) return none;
    this.#piece = 'sending';
    return send;
  }

  /** @param result - `full`: the piece is sent again when the queue has space */
  onSent(result: 'queued' | 'full' | 'lost'): readonly OutgoingEffect[] {
    if (result === 'lost') return this.#end('lost');
    if (result === 'full') {
      this.#piece = 'waiting';
      return none;
    }
    this.#piece = 'none';
    this.#sentBytes += this.#pieceBytes;
    return this.#next();
  }

  onRoom(): readonly OutgoingEffect[] {
    if (this.#ended || this.#piece !== 'waiting') return none;
    this.#piece = 'sending';
    return send;
  }

  onReceived(bytes: number): readonly OutgoingEffect[] {
    if (!this.#accepted || bytes < this.#receivedBytes || bytes > this.#sentBytes) return this.#end('confused');
    if (bytes > this.#receivedBytes) this.#idleTicks = 0;
    this.#receivedBytes = bytes;
    return this.#next();
  }

  onDone(): readonly OutgoingEffect[] {
    return this.#end(undefined);
  }

  onFailed(reason: OutgoingFailure): readonly OutgoingEffect[] {
    return this.#end(reason);
  }

  onTick(): readonly OutgoingEffect[] {
    this.#idleTicks++;
    return this.#idleTicks > this.#options.timeoutTicks ? this.#end('timeout') : none;
  }

  #next(): readonly OutgoingEffect[] {
    const { sizeBytes, windowBytes, pieceBytes } = this.#options;
    const hasCapacity = this.#sentBytes - this.#receivedBytes < windowBytes;
    if (this.#ended || this.#piece !== 'none' || this.#sentBytes === sizeBytes || !hasCapacity) return none;
    this.#piece = 'reading';
    this.#pieceBytes = Math.min(pieceBytes, sizeBytes - this.#sentBytes);
    return [{ type: 'read', position: this.#sentBytes, lengthBytes: this.#pieceBytes }];
  }

  #end(reason: OutgoingFailure | undefined): readonly OutgoingEffect[] {
    if (this.#ended) return none;
    this.#ended = true;
    return [{ type: 'end', reason }];
  }
}

const none: readonly OutgoingEffect[] = Object.freeze([]);
const send: readonly OutgoingEffect[] = Object.freeze([{ type: 'send' }]);
