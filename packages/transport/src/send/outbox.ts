import { assert } from '@streambus/runtime';
import type { AnyChannel, ChannelPriority } from '../api/channel.ts';
import { type ChannelPlace, hasCarriers, placeChannels } from '../api/channel-places.ts';
import type { SendDropCause } from '../api/reasons.ts';
import { maxChunkBytes } from '../wire/frame.ts';
import { type ChannelLoad, ChannelSender } from './channel-sender.ts';
import type { WriteBatch } from './write-batch.ts';

/** Bytes of `normal` for each byte of `bulk` while both have messages. */
const normalShare = 4;

/** Maximum credit that `normal` or `bulk` can accumulate: the equivalent of one full `bulk` chunk. */
const maxCreditBytes = normalShare * maxChunkBytes;

/** The limits and channels of the connected peer. */
export interface OutboxPeer {
  readonly maxMessageBytes: number;
  readonly channelNames: readonly string[];
  /** As in a hello. */
  readonly takesUnlisted?: true;
}

/** The queues for one peer, by priority. They outlive connections. */
export class Outbox {
  /** By channel number. */
  readonly senders: readonly ChannelSender[];
  readonly #sendersByName: ReadonlyMap<string, ChannelSender>;
  readonly #rings: Readonly<Record<ChannelPriority, SenderRing>>;
  readonly #loads: Readonly<Record<ChannelPriority, ChannelLoad>> = {
    urgent: { queuedMessages: 0, wantingRoom: 0 },
    normal: { queuedMessages: 0, wantingRoom: 0 },
    bulk: { queuedMessages: 0, wantingRoom: 0 },
  };
  /** Bytes that `normal` may send before `bulk` gets its turn. */
  #normalCreditBytes = maxCreditBytes;
  readonly #ownMaxMessageBytes: number;
  #peerMaxMessageBytes = Number.POSITIVE_INFINITY;

  constructor(channels: readonly AnyChannel[], maxMessageBytes: number) {
    const places = placeChannels(channels);
    this.senders = channels.map((channel, index) => {
      return new ChannelSender(channel, places[index] as ChannelPlace, this.#loads[channel.priority]);
    });
    this.#sendersByName = new Map(this.senders.map((sender) => [sender.channel.name, sender]));
    this.#rings = {
      urgent: this.#ringOf('urgent'),
      normal: this.#ringOf('normal'),
      bulk: this.#ringOf('bulk'),
    };
    this.#ownMaxMessageBytes = maxMessageBytes;
  }

  /** The smaller limit of both nodes, while connected. */
  get maxMessageBytes(): number {
    return Math.min(this.#ownMaxMessageBytes, this.#peerMaxMessageBytes);
  }

  /** The peer also counts the name before a multiplexed message, and closes the connection if the sum is too large. */
  isTooLarge({ place }: ChannelSender, messageBytes: number): boolean {
    const prefixBytes = place.prefix?.length ?? 0;
    return messageBytes > this.#ownMaxMessageBytes || prefixBytes + messageBytes > this.#peerMaxMessageBytes;
  }

  /** @returns the reason if messages were dropped because the peer does not accept them */
  connected(peer: OutboxPeer): SendDropCause | undefined {
    this.#peerMaxMessageBytes = peer.maxMessageBytes;
    let dropped: SendDropCause | undefined;
    const names = new Set(peer.channelNames);
    const mayHaveAll = hasCarriers(peer.channelNames);
    for (const sender of this.senders) {
      assert(!sender.hasPartlySentMessage && !sender.paused, 'a connection inherits no state of the previous one');
      sender.known = peer.takesUnlisted
        ? mayHaveAll || names.has(sender.channel.name)
        : names.has(sender.place.listedName);
      if (!sender.known && sender.dropAll('no-such-channel') > 0) dropped ??= 'no-such-channel';
      if (sender.dropTooLarge(this.maxMessageBytes) > 0) dropped ??= 'too-large';
    }
    return dropped;
  }

  /** @returns whether messages were dropped */
  disconnected(): boolean {
    this.#peerMaxMessageBytes = Number.POSITIVE_INFINITY;
    let dropped = false;
    for (const sender of this.senders) {
      sender.rewind();
      sender.known = true;
      sender.paused = false;
      if (sender.channel.whilePeerIsDown === 'drop' && sender.dropAll('peer-down') > 0) dropped = true;
    }
    return dropped;
  }

  /** Pauses or resumes a channel. An unknown name is ignored. */
  pause(channelName: string, isPaused: boolean): void {
    const sender = this.#sendersByName.get(channelName);
    if (sender !== undefined) sender.paused = isPaused;
  }

  /** Writes all messages, also those of paused channels. For the last write of a connection. */
  drain(batch: WriteBatch, nowMs: number): void {
    for (const sender of this.senders) sender.paused = false;
    this.fill(batch, Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY, nowMs);
  }

  /** Drops all messages. @returns whether there were any */
  dropAll(): boolean {
    let dropped = 0;
    for (const sender of this.senders) dropped += sender.dropAll('peer-down');
    return dropped > 0;
  }

  isEmpty(): boolean {
    return Object.values(this.#loads).every(({ queuedMessages }) => queuedMessages === 0);
  }

  /** Returns the channels that have free capacity again after a sender got `queue-full`. Each is returned once. */
  takeRoom(): readonly AnyChannel[] {
    const { urgent, normal, bulk } = this.#loads;
    if (urgent.wantingRoom + normal.wantingRoom + bulk.wantingRoom === 0) return [];
    return this.senders.filter((sender) => sender.takeRoom()).map(({ channel }) => channel);
  }

  /**
   * Writes frames by priority until `maxBytes` is exceeded or nothing may be sent.
   *
   * @param room - bytes of `normal` and `bulk` that may be sent now
   * @returns the number of bytes written
   */
  fill(batch: WriteBatch, maxBytes: number, room: number, nowMs: number): number {
    let written = 0;
    while (written < maxBytes) {
      const sender = this.#next(written < room);
      if (sender === undefined) break;
      const bytes = sender.writeFrame(batch, nowMs);
      this.#account(sender, bytes);
      written += bytes;
    }
    return written;
  }

  /** Whether {@link fill} would write messages with this room. */
  hasReady(room: number): boolean {
    return this.#next(room > 0) !== undefined;
  }

  #next(hasCapacity: boolean): ChannelSender | undefined {
    const { urgent, normal, bulk } = this.#rings;
    const first = urgent.current();
    if (first !== undefined || !hasCapacity) return first;
    if (this.#normalCreditBytes > 0) return normal.current() ?? bulk.current();
    return bulk.current() ?? normal.current();
  }

  #account(sender: ChannelSender, bytes: number): void {
    const { priority } = sender.channel;
    this.#rings[priority].account(bytes);
    if (priority === 'normal') this.#normalCreditBytes -= bytes;
    else if (priority === 'bulk') this.#normalCreditBytes += normalShare * bytes;
    this.#normalCreditBytes = Math.max(-maxCreditBytes, Math.min(maxCreditBytes, this.#normalCreditBytes));
  }

  #ringOf(priority: ChannelPriority): SenderRing {
    const senders = this.senders.filter(({ channel }) => channel.priority === priority);
    return new SenderRing(senders, this.#loads[priority]);
  }
}

/** Round robin between the channels of one priority. Each writes about one full chunk per turn. */
class SenderRing {
  readonly #senders: readonly ChannelSender[];
  readonly #load: ChannelLoad;
  #at = 0;
  #turnLeftBytes = maxChunkBytes;

  /** @param load - the totals of these channels */
  constructor(senders: readonly ChannelSender[], load: ChannelLoad) {
    this.#senders = senders;
    this.#load = load;
  }

  /** The channel whose turn it is; undefined when all are empty or paused. */
  current(): ChannelSender | undefined {
    if (this.#load.queuedMessages === 0) return undefined;
    for (let step = 0; step < this.#senders.length; step++) {
      const sender = this.#senders[this.#at] as ChannelSender;
      if (sender.isReady) return sender;
      this.#pass();
    }
    return undefined;
  }

  /** The current channel has written this many bytes. */
  account(bytes: number): void {
    this.#turnLeftBytes -= bytes;
    if (this.#turnLeftBytes <= 0 && this.#senders[this.#at]?.holdsCarrier !== true) this.#pass();
  }

  #pass(): void {
    assert(this.#senders[this.#at]?.holdsCarrier !== true, 'the chunks on a carrier are consecutive');
    this.#at = (this.#at + 1) % this.#senders.length;
    this.#turnLeftBytes = maxChunkBytes;
  }
}
