import { decodeMessage, encodeMessage } from '@streambus/codec/raft';
import { type Message, MessageType } from '@streambus/raft';
import { checkArgument, is } from '@streambus/runtime';
import {
  type AnyChannel,
  bytesCodec,
  type Channel,
  type Codec,
  defineChannel,
  jsonCodec,
  type Transport,
} from '@streambus/transport';
import { Slab } from '../bytes/slab.ts';
import { decodeForward, encodeForward, type ForwardMessage } from './forward-message.ts';
import type { Introduction } from './introduction.ts';

/** The part of a transport that a node uses. */
export type RaftTransport = Pick<Transport, 'send' | 'receive' | 'subscribe' | 'connectedPeers' | 'maxMessageBytes'>;

export interface RaftChannels {
  /** Identity of a node, before anything else. */
  readonly introduction: Channel<Introduction>;
  /** Heartbeats, votes, acknowledgements and read rounds. */
  readonly urgent: Channel<Message>;
  /** Entries. */
  readonly append: Channel<Message>;
  /** Proposals that are forwarded to the leader, and its responses. */
  readonly forward: Channel<ForwardMessage>;
  /** Snapshots, in pieces. */
  readonly snapshot: Channel<Uint8Array>;
  /** All channels, for the transport's options. */
  readonly all: readonly AnyChannel[];
}

/**
 * Creates the channels of a Raft group. The transport may have other channels too.
 *
 * @param group - name of the group, when several groups share a transport. Default `raft`
 */
export function createRaftChannels(group = 'raft'): RaftChannels {
  checkArgument('group', group, is.string);
  const slab = new Slab();
  const messageCodec: Codec<Message> = { encode: encodeMessage, decode: (bytes) => decodeWithCopies(slab, bytes) };
  const forwardCodec: Codec<ForwardMessage> = { encode: encodeForward, decode: (bytes) => decodeForward(slab, bytes) };
  // Raft messages are not queued for a disconnected peer, because the core retransmits what is still needed.
  const whilePeerIsDown = 'drop';
  const introduction = defineChannel({
    name: `${group}.introduction`,
    codec: jsonCodec<Introduction>(),
    priority: 'urgent',
    whilePeerIsDown,
  });
  const urgent = defineChannel({
    name: `${group}.urgent`,
    codec: messageCodec,
    priority: 'urgent',
    maxQueuedMessages: 4096,
    whilePeerIsDown,
  });
  const append = defineChannel({
    name: `${group}.append`,
    codec: messageCodec,
    maxQueuedMessages: 1024,
    maxQueuedBytes: 64 * 1024 * 1024,
    whilePeerIsDown,
  });
  const forward = defineChannel({
    name: `${group}.forward`,
    codec: forwardCodec,
    maxQueuedMessages: 16_384,
    maxQueuedBytes: 64 * 1024 * 1024,
    whilePeerIsDown,
  });
  const snapshot = defineChannel({
    name: `${group}.snapshot`,
    codec: bytesCodec,
    priority: 'bulk',
    maxQueuedMessages: 16,
    whilePeerIsDown,
  });
  return {
    introduction,
    urgent,
    append,
    forward,
    snapshot,
    all: [introduction, urgent, append, forward, snapshot],
  };
}

function decodeWithCopies(slab: Slab, bytes: Uint8Array): Message {
  const message = decodeMessage(bytes);
  if (message.entries.length === 0) return message;
  return { ...message, entries: message.entries.map((entry) => ({ ...entry, data: slab.copyOf(entry.data) })) };
}

/** The channel of a message of the core. */
export function channelOf(channels: RaftChannels, { type }: Message): Channel<Message> {
  return type === MessageType.append || type === MessageType.propose ? channels.append : channels.urgent;
}
