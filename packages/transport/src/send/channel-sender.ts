import { assert, createHistogram, type Histogram } from '@streambus/runtime';
import type { AnyChannel } from '../api/channel.ts';
import type { ChannelPlace } from '../api/channel-places.ts';
import { type SendDropCause, sendDropCauses } from '../api/reasons.ts';
import { countsOf } from '../tools/counts.ts';
import { durationBoundsMs } from '../tools/histogram.ts';
import { frameHeaderBytes, frameKind, maxChunkBytes, messageLengthBytes } from '../wire/frame.ts';
import { withPrefix } from './carried-message.ts';
import { MessageQueue } from './message-queue.ts';
import { appendPart, type QueuedMessage } from './queued-message.ts';
import type { WriteBatch } from './write-batch.ts';

/** Totals over a peer's channels of one priority, so that idle channels need not be checked one by one. */
export interface ChannelLoad {
  queuedMessages: number;
  /** Number of channels that returned `queue-full` and have not yet emitted `onRoom`. */
  wantingRoom: number;
}

/**
 * The queue of one channel to one peer.
 *
 * Invariants:
 * 1. At most `maxQueuedMessages` are queued, and at most `maxQueuedBytes` unless there is only one message.
 * 2. The chunks of a message are consecutive on the channel.
 */
export class ChannelSender {
  readonly channel: AnyChannel;
  readonly place: ChannelPlace;
  readonly drops: Record<SendDropCause, number> = countsOf(sendDropCauses);
  readonly timeInQueueMs: Histogram = createHistogram(durationBoundsMs);
  sentMessages = 0;
  sentBytes = 0;
  /** Whether the connected peer has this channel, or may have it among those that it does not list. */
  known = true;
  /** Whether the connected peer has asked for no further messages. */
  paused = false;
  readonly #queue = new MessageQueue();
  readonly #load: ChannelLoad;
  /** This channel's share of the queued messages counted in its `ChannelLoad`. */
  #countedMessages = 0;
  #roomWanted = false;
  /** Bytes of the oldest message that are already sent. */
  #headSentBytes = 0;
  /** The message to which those bytes belong. */
  #partlySent: QueuedMessage | undefined;

  constructor(channel: AnyChannel, place: ChannelPlace, load: ChannelLoad = { queuedMessages: 0, wantingRoom: 0 }) {
    this.channel = channel;
    this.place = place;
    this.#load = load;
  }

  /** Whether a partly sent message blocks the other channels that share this channel's carrier. */
  get holdsCarrier(): boolean {
    return this.place.prefix !== undefined && this.#headSentBytes > 0;
  }

  get hasPartlySentMessage(): boolean {
    return this.#headSentBytes > 0;
  }

  /** Whether it has a frame to write. A pause lets a partly sent message finish, because that may hold a carrier. */
  get isReady(): boolean {
    return this.#queue.length > 0 && (!this.paused || this.#headSentBytes > 0);
  }

  get queuedMessages(): number {
    return this.#queue.length;
  }

  get queuedBytes(): number {
    return this.#queue.bytes;
  }

  /** Queues a message if it fits, and drops nothing. Otherwise `onRoom` will follow. */
  offerIfRoom(offered: QueuedMessage, nowMs: number): boolean {
    const message = this.#withPrefix(offered);
    if (!this.#fits(message)) {
      this.#wantRoom(true);
      return false;
    }
    this.#push(message, nowMs);
    return true;
  }

  /** @returns whether this message or an older one was dropped */
  offer(offered: QueuedMessage, nowMs: number): 'queued' | 'dropped-newest' | 'dropped-oldest' {
    if (this.offerIfRoom(offered, nowMs)) return 'queued';
    const message = this.#withPrefix(offered);
    if (this.channel.whenFull === 'drop-newest' || !this.#makeRoomFor(message)) {
      this.drops['queue-full']++;
      return 'dropped-newest';
    }
    this.#push(message, nowMs);
    return 'dropped-oldest';
  }

  /** Writes the next frame, with at most `maxChunkBytes` of a message. @returns its size */
  writeFrame(batch: WriteBatch, nowMs: number): number {
    const message = this.#queue.head();
    assert(this.#headSentBytes === 0 || message === this.#partlySent, 'the chunks of a message are consecutive');
    if (message === undefined) return 0;
    if (message.length <= maxChunkBytes) {
      batch.header(frameKind.message, this.place.number, message.length);
      appendPart(batch, message, 0, message.length);
      this.#sent(batch, message, nowMs);
      return frameHeaderBytes + message.length;
    }
    return this.#writeChunk(batch, message, nowMs);
  }

  /** Dequeues a whole message, for a connection without frames. It drops those before it that are too large. */
  take(nowMs: number, maxMessageBytes: number): QueuedMessage | undefined {
    while ((this.#queue.head()?.length ?? 0) > maxMessageBytes) {
      this.drops['too-large']++;
      this.#queue.shift();
      this.#count();
    }
    const message = this.#queue.head();
    if (message !== undefined) this.#dequeueSent(message, nowMs);
    return message;
  }

  /** Call after a lost connection, so that a partly sent message is resent from its start. */
  rewind(): void {
    this.#headSentBytes = 0;
    this.#partlySent = undefined;
  }

  /** Drops all messages. @returns their number */
  dropAll(cause: SendDropCause): number {
    const dropped = this.#queue.length;
    this.drops[cause] += dropped;
    this.#queue.clear();
    this.#count();
    this.rewind();
    return dropped;
  }

  /** Whether to emit `onRoom`: a sender got `queue-full`, and the queue is now half empty. True only once. */
  takeRoom(): boolean {
    const { maxQueuedMessages, maxQueuedBytes } = this.channel;
    if (!this.#roomWanted) return false;
    if (this.#queue.length * 2 > maxQueuedMessages || this.#queue.bytes * 2 > maxQueuedBytes) return false;
    this.#wantRoom(false);
    return true;
  }

  /** Drops messages that are too large for the peer. @returns their number */
  dropTooLarge(maxMessageBytes: number): number {
    const dropped = this.#queue.dropLongerThan(maxMessageBytes);
    this.drops['too-large'] += dropped;
    this.#count();
    return dropped;
  }

  #withPrefix(message: QueuedMessage): QueuedMessage {
    const { prefix } = this.place;
    return prefix === undefined ? message : withPrefix(prefix, message);
  }

  #push(message: QueuedMessage, nowMs: number): void {
    const queue = this.#queue;
    queue.push(message, nowMs);
    const { length, bytes } = queue;
    const { maxQueuedMessages, maxQueuedBytes } = this.channel;
    assert(length === 1 || (length <= maxQueuedMessages && bytes <= maxQueuedBytes), 'a queue keeps its limits');
    this.#count();
  }

  #count(): void {
    this.#load.queuedMessages += this.#queue.length - this.#countedMessages;
    this.#countedMessages = this.#queue.length;
  }

  #wantRoom(isWanted: boolean): void {
    if (this.#roomWanted === isWanted) return;
    this.#roomWanted = isWanted;
    this.#load.wantingRoom += isWanted ? 1 : -1;
  }

  #fits(message: QueuedMessage): boolean {
    const { maxQueuedMessages, maxQueuedBytes } = this.channel;
    if (this.#queue.length === 0) return true;
    return this.#queue.length < maxQueuedMessages && this.#queue.bytes + message.length <= maxQueuedBytes;
  }

  /**
   * Drops the oldest messages that are not partly sent.
   * @returns false, without dropping any, if that would not free enough space
   */
  #makeRoomFor(message: QueuedMessage): boolean {
    const underWay = this.#headSentBytes > 0;
    if (underWay && !this.#fitsBesideHead(message)) return false;
    while (!this.#fits(message)) {
      if (underWay) this.#queue.dropSecond();
      else this.#queue.shift();
      this.drops['queue-full']++;
    }
    return true;
  }

  #fitsBesideHead(message: QueuedMessage): boolean {
    const { maxQueuedMessages, maxQueuedBytes } = this.channel;
    const headBytes = this.#queue.head()?.length ?? 0;
    return maxQueuedMessages > 1 && headBytes + message.length <= maxQueuedBytes;
  }

  #writeChunk(batch: WriteBatch, message: QueuedMessage, nowMs: number): number {
    const from = this.#headSentBytes;
    const to = Math.min(message.length, from + maxChunkBytes);
    const bytes = to - from;
    const prefixBytes = from === 0 ? messageLengthBytes : 0;
    batch.header(from === 0 ? frameKind.firstChunk : frameKind.nextChunk, this.place.number, prefixBytes + bytes);
    if (from === 0) batch.uint32(message.length);
    appendPart(batch, message, from, to);
    this.#headSentBytes = to;
    this.#partlySent = message;
    if (to === message.length) this.#sent(batch, message, nowMs);
    return frameHeaderBytes + prefixBytes + bytes;
  }

  #sent(batch: WriteBatch, message: QueuedMessage, nowMs: number): void {
    // Do not release a prefixed message: its first chunk, the channel name, is reused by the next message.
    if (this.channel.reusesMemory && this.place.prefix === undefined)
      batch.noteLast('chunks' in message ? message.chunks : [message]);
    this.#dequeueSent(message, nowMs);
  }

  #dequeueSent(message: QueuedMessage, nowMs: number): void {
    this.timeInQueueMs.observe(nowMs - this.#queue.headTimeMs());
    this.sentMessages++;
    this.sentBytes += message.length;
    this.rewind();
    this.#queue.shift();
    this.#count();
  }
}
