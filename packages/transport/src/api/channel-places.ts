import type { ChannelPriority } from './channel.ts';

/** Maximum number of channels in a hello. The channel number in a frame is one byte. */
export const maxListedChannels = 64;

const priorities: readonly ChannelPriority[] = ['urgent', 'normal', 'bulk'];

/** Name of a carrier: the channel in the hello that multiplexes all unlisted channels of one priority. */
export function carrierName(priority: ChannelPriority): string {
  return `*${priority}`;
}

const carrierNames: readonly string[] = priorities.map(carrierName);

/** The part of a channel that its place depends on. */
interface NamedChannel {
  readonly name: string;
  readonly priority: ChannelPriority;
}

/** How a channel is identified on the wire. */
export interface ChannelPlace {
  /** The channel number in frames, which is its index in the hello. */
  readonly number: number;
  /** The name at that index: the channel's own, or that of its carrier. */
  readonly listedName: string;
  /** For a channel that is not listed: its name, which precedes each message. */
  readonly prefix?: Uint8Array;
}

/** Assigns channel numbers. If a hello cannot list all channels, the last ones share one carrier per priority. */
export function placeChannels(channels: readonly NamedChannel[]): readonly ChannelPlace[] {
  const names = listedNames(channels);
  return channels.map(({ name, priority }, index) => {
    if (names[index] === name) return { number: index, listedName: name };
    const listedName = carrierName(priority);
    return { number: names.indexOf(listedName), listedName, prefix: prefixOf(name) };
  });
}

/** The names in the hello of a node with these channels. */
export function listedNames(channels: readonly NamedChannel[]): readonly string[] {
  const names = channels.map(({ name }) => name);
  if (names.length <= maxListedChannels) return names;
  return [...names.slice(0, maxListedChannels - carrierNames.length), ...carrierNames];
}

/** Whether the channel is a carrier of unlisted channels. `ownChannels` is the number of channels of this node. */
export function isCarrier(name: string, ownChannels: number): boolean {
  return ownChannels > maxListedChannels && carrierNames.includes(name);
}

/** Whether a hello omits channels of its node. */
export function hasCarriers(listed: readonly string[]): boolean {
  return listed.length === maxListedChannels && carrierNames.every((name) => listed.includes(name));
}

/** Whether a name in a peer's hello is a carrier. A node with few channels may have a channel of that name. */
export function isPeersCarrier(name: string, listed: readonly string[]): boolean {
  return carrierNames.includes(name) && hasCarriers(listed);
}

function prefixOf(name: string): Uint8Array {
  const bytes = new TextEncoder().encode(name);
  return Uint8Array.of(bytes.length, ...bytes);
}
