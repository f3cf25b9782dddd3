import type { AnyChannel, ChannelPriority } from '../api/channel.ts';
import type { SendDropCause } from '../api/reasons.ts';
import { MemoryChannel } from './memory-channel.ts';

/** While both priorities have queued messages, this many `normal` messages are sent per `bulk` message. */
const normalShareMessages = 4;

/** All channels to one peer, and their scheduling. It outlives connections. */
export class MemoryOutbox {
  readonly channels: ReadonlyMap<string, MemoryChannel>;
  #normalCredit = normalShareMessages;

  constructor(channels: readonly AnyChannel[], onDrop: (cause: SendDropCause) => void, onLoadChanged: () => void) {
    this.channels = new Map(
      channels.map((channel) => [channel.name, new MemoryChannel(channel, onDrop, onLoadChanged)]),
    );
  }

  get isEmpty(): boolean {
    return [...this.channels.values()].every((channel) => channel.isEmpty);
  }

  /** The channel whose message is sent next. Without room, only `urgent` channels may send. */
  next(hasCapacity: boolean, isPaused: (channelName: string) => boolean): MemoryChannel | undefined {
    const urgent = this.#waiting('urgent', isPaused);
    if (urgent !== undefined || !hasCapacity) return urgent;
    const normal = this.#waiting('normal', isPaused);
    const bulk = this.#waiting('bulk', isPaused);
    if (normal === undefined || bulk === undefined) return normal ?? bulk;
    this.#normalCredit = this.#normalCredit > 0 ? this.#normalCredit - 1 : normalShareMessages;
    return this.#normalCredit === normalShareMessages ? bulk : normal;
  }

  #waiting(priority: ChannelPriority, isPaused: (channelName: string) => boolean): MemoryChannel | undefined {
    for (const channel of this.channels.values()) {
      if (channel.channel.priority === priority && !channel.isEmpty && !isPaused(channel.channel.name)) return channel;
    }
    return undefined;
  }
}
