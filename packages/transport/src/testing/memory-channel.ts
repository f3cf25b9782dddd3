import { createHistogram } from '@streambus/runtime';
import type { AnyChannel } from '../api/channel.ts';
import type { ChannelMetrics } from '../api/metrics.ts';
import { type ReceiveDropCause, receiveDropCauses, type SendDropCause, sendDropCauses } from '../api/reasons.ts';
import { UnfinishedMessages } from '../connection/unfinished-messages.ts';
import { countsOf } from '../tools/counts.ts';
import { durationBoundsMs, snapshotOf } from '../tools/histogram.ts';

interface Waiting {
  readonly bytes: Uint8Array;
  readonly sinceMs: number;
}

/** One channel to one peer, with its bounded queue and its counters. */
export class MemoryChannel {
  readonly channel: AnyChannel;
  /** The received messages that the handler has not finished. */
  readonly unfinished: UnfinishedMessages;
  readonly #onDrop: (cause: SendDropCause) => void;
  readonly #sendDrops = countsOf(sendDropCauses);
  readonly #receiveDrops = countsOf(receiveDropCauses);
  readonly #timeInQueueMs = createHistogram(durationBoundsMs);
  readonly #queue: Waiting[] = [];
  #queuedBytes = 0;
  #wantsRoom = false;
  #sentMessages = 0;
  #sentBytes = 0;
  #receivedMessages = 0;
  #receivedBytes = 0;

  /**
   * @param onDrop - called when a message is dropped before it is sent
   * @param onLoadChanged - called when the peer has to pause or resume the channel
   */
  constructor(channel: AnyChannel, onDrop: (cause: SendDropCause) => void, onLoadChanged: () => void) {
    this.unfinished = new UnfinishedMessages(channel, onLoadChanged);
    this.channel = channel;
    this.#onDrop = onDrop;
  }

  get isEmpty(): boolean {
    return this.#queue.length === 0;
  }

  /** Queues a message, or drops one according to the channel's policy. */
  offer(bytes: Uint8Array, nowMs: number): 'queued' | 'queue-full' {
    if (!this.#fits(bytes)) {
      this.#wantsRoom = true;
      if (this.channel.whenFull === 'drop-newest') {
        this.drop('queue-full');
        return 'queue-full';
      }
      while (!this.#fits(bytes)) this.#dropOldest('queue-full');
    }
    this.#queue.push({ bytes, sinceMs: nowMs });
    this.#queuedBytes += bytes.length;
    return 'queued';
  }

  /** Queues a message if it fits, and drops nothing. Otherwise `onRoom` will follow. */
  offerIfRoom(bytes: Uint8Array, nowMs: number): 'queued' | 'queue-full' {
    if (this.#fits(bytes)) return this.offer(bytes, nowMs);
    this.#wantsRoom = true;
    return 'queue-full';
  }

  /** Dequeues the oldest message for sending. Messages that exceed the peer's size limit are dropped. */
  take(nowMs: number, maxMessageBytes: number): Uint8Array | undefined {
    while ((this.#queue[0]?.bytes.length ?? 0) > maxMessageBytes) this.#dropOldest('too-large');
    const head = this.#shift();
    if (head === undefined) return undefined;
    this.#timeInQueueMs.observe(nowMs - head.sinceMs);
    this.#sentMessages++;
    this.#sentBytes += head.bytes.length;
    return head.bytes;
  }

  /** Counts a message that was not queued. */
  drop(cause: SendDropCause): void {
    this.#sendDrops[cause]++;
    this.#onDrop(cause);
  }

  dropAll(cause: SendDropCause): void {
    while (!this.isEmpty) this.#dropOldest(cause);
  }

  /** Whether to report that the queue is half empty again. True once for each time that it overflowed. */
  takeRoom(): boolean {
    const { maxQueuedMessages, maxQueuedBytes } = this.channel;
    const hasCapacity = this.#queue.length * 2 <= maxQueuedMessages && this.#queuedBytes * 2 <= maxQueuedBytes;
    if (!this.#wantsRoom || !hasCapacity) return false;
    this.#wantsRoom = false;
    return true;
  }

  received(bytes: Uint8Array): void {
    this.#receivedMessages++;
    this.#receivedBytes += bytes.length;
  }

  /** Counts a message that was received and then dropped. */
  dropReceived(cause: ReceiveDropCause): void {
    this.#receiveDrops[cause]++;
  }

  metrics(): ChannelMetrics {
    return {
      sentMessages: this.#sentMessages,
      sentBytes: this.#sentBytes,
      receivedMessages: this.#receivedMessages,
      receivedBytes: this.#receivedBytes,
      queuedMessages: this.#queue.length,
      queuedBytes: this.#queuedBytes,
      sendDrops: { ...this.#sendDrops },
      receiveDrops: { ...this.#receiveDrops },
      timeInQueueMs: snapshotOf(this.#timeInQueueMs),
    };
  }

  #fits(bytes: Uint8Array): boolean {
    const { maxQueuedMessages, maxQueuedBytes } = this.channel;
    if (this.isEmpty) return true;
    return this.#queue.length < maxQueuedMessages && this.#queuedBytes + bytes.length <= maxQueuedBytes;
  }

  #dropOldest(cause: SendDropCause): void {
    this.#shift();
    this.drop(cause);
  }

  #shift(): Waiting | undefined {
    const head = this.#queue.shift();
    this.#queuedBytes -= head?.bytes.length ?? 0;
    return head;
  }
}
