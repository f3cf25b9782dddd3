import type { AnyChannel, ChannelPriority } from '../api/channel.ts';
import { ChannelSender } from '../send/channel-sender.ts';

/** While both priorities have queued messages, this many `normal` messages are sent per `bulk` message. */
const normalShareMessages = 4;

/** All channels to one peer, and their scheduling. It outlives connections. */
export class MemoryOutbox {
  readonly senders: readonly ChannelSender[];
  #normalCredit = normalShareMessages;

  constructor(channels: readonly AnyChannel[]) {
    this.senders = channels.map((channel, number) => new ChannelSender(channel, { number, listedName: channel.name }));
  }

  get isEmpty(): boolean {
    return this.senders.every((sender) => sender.queuedMessages === 0);
  }

  /** The channel whose message is sent next. Without room, only `urgent` channels may send. */
  next(hasCapacity: boolean, isPaused: (channelName: string) => boolean): ChannelSender | undefined {
    const urgent = this.#waiting('urgent', isPaused);
    if (urgent !== undefined || !hasCapacity) return urgent;
    const normal = this.#waiting('normal', isPaused);
    const bulk = this.#waiting('bulk', isPaused);
    if (normal === undefined || bulk === undefined) return normal ?? bulk;
    this.#normalCredit = this.#normalCredit > 0 ? this.#normalCredit - 1 : normalShareMessages;
    return this.#normalCredit === normalShareMessages ? bulk : normal;
  }

  #waiting(priority: ChannelPriority, isPaused: (channelName: string) => boolean): ChannelSender | undefined {
    return this.senders.find(
      ({ channel, isReady }) => channel.priority === priority && isReady && !isPaused(channel.name),
    );
  }
}
