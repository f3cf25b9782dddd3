import type { AnyChannel, ChannelPriority } from '../api/channel.ts';
import type { SendDropCause } from '../api/reasons.ts';
import { MemoryChannel } from './memory-channel.ts';

/** While both priorities have queued messages, this many `normal` messages are sent per `bulk` message. */
const normalShareMessages = 4;

/** All channels to one peer, and their scheduling. It outlives connections. */
export class MemoryOutbox {
  readonly channels: ReadonlyMap<string, MemoryChannel>;
  #normalCredit = normalShareMessages;

  constructor(channels: readonly AnyChannel[], onDrop: (cause: SendDropCause) => void) {
    this.channels = new Map(channels.map((channel) => [channel.name, new MemoryChannel(channel, onDrop)]));
  }

  get isEmpty(): boolean {
    return [...this.channels.values()].every((channel) => channel.isEmpty);
  }

  /** The channel whose message is sent next. Without room, only `urgent` channels may send. */
  next(hasCapacity: boolean): MemoryChannel | undefined {
    const urgent = this.#waiting('urgent');
    if (urgent !== undefined || !hasCapacity) return urgent;
    const normal = this.#waiting('normal');
    const bulk = this.#waiting('bulk');
    if (normal === undefined || bulk === undefined) return normal ?? bulk;
    this.#normalCredit = this.#normalCredit > 0 ? this.#normalCredit - 1 : normalShareMessages;
    return this.#normalCredit === normalShareMessages ? bulk : normal;
  }

  #waiting(priority: ChannelPriority): MemoryChannel | undefined {
    for (const channel of this.channels.values()) {
      if (channel.channel.priority === priority && !channel.isEmpty) return channel;
    }
    return undefined;
  }
}
