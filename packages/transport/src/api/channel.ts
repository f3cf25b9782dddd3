import { assertJsonValue, conforms, defineOptions, is, type OptionsReader, type Rule } from '@streambus/runtime';
import * as z from 'zod/mini';
import { markOrigin } from './channel-origin.ts';
import { integer, invalidOption, isName, optionalLimit } from './option-schemas.ts';

/**
 * Encodes and decodes the messages of a channel. It is a pure function: the same message has the same bytes on every
 * node.
 */
export interface Codec<Message> {
  /** The transport keeps the bytes: do not change them afterwards. */
  encode(message: Message): Uint8Array;
  /**
   * Encodes a message in several pieces, which are sent one after the other without being joined. Used in place of
   * `encode` if present. The transport keeps the bytes: do not change them afterwards.
   */
  encodeChunks?(message: Message): readonly Uint8Array[];
  /**
   * @param bytes - a view of the received buffer. It may be kept, which keeps the whole buffer in memory
   * @throws when the bytes are invalid; the message is then dropped and counted as `undecodable`
   */
  decode(bytes: Uint8Array): Message;
  /**
   * Throws if `decode` would return another value than this one. A `Messenger` calls it before it encodes a value;
   * `Transport.send` does not.
   */
  assertLossless?(message: Message): void;
}

/**
 * Priority of a channel on the connection.
 *
 * - `urgent`: before all others, and not limited by the bytes in flight. For small messages such as heartbeats and
 *   votes.
 * - `normal`: for most messages.
 * - `bulk`: for messages that may wait, such as snapshots. It gets one byte for every four of `normal` while both have
 *   messages, and the whole connection otherwise.
 */
export type ChannelPriority = 'urgent' | 'normal' | 'bulk';

/** Which message is dropped when a queue is full. */
export type WhenFull = 'drop-newest' | 'drop-oldest';

/**
 * Limits for the calls of a `Messenger` that have not resolved or rejected yet. They apply to each peer separately, so
 * an absent peer does not affect calls to others. A call above them fails at once with `MESSENGER_BUSY` and the outcome
 * `rejected`.
 */
export interface PendingLimits {
  /**
   * Maximum number of pending calls per peer. A `request` is pending until its response arrives, and a `write` until its
   * message is in the channel's queue. Further calls fail with `MESSENGER_BUSY`. Default 65,536.
   */
  readonly maxPendingCalls?: number | undefined;
  /** Like `maxPendingCalls`, for their encoded bytes. A larger call is accepted if no other is pending. Default 256 MiB. */
  readonly maxPendingBytes?: number | undefined;
}

export interface ChannelOptions<Message> extends PendingLimits {
  /** 1 to 64 bytes of UTF-8. Both peers need a channel with the same name. */
  readonly name: string;
  readonly codec: Codec<Message>;
  /** Default `normal`. */
  readonly priority?: ChannelPriority;
  /** Maximum number of queued messages per peer, and of unfinished ones (see `MessageHandler`). Default 256. */
  readonly maxQueuedMessages?: number;
  /**
   * Maximum of queued bytes per peer, and of unfinished ones. Default 16 MiB. A larger message is accepted if the queue
   * is empty and the message is within the transport's `maxMessageBytes`.
   */
  readonly maxQueuedBytes?: number;
  /** Default `drop-newest`. */
  readonly whenFull?: WhenFull;
  /**
   * The policy for messages while the peer is not connected. `keep` queues them until the peer has been away for
   * `breakerOpensAfterMs`. `drop` drops them at once, and also drops queued messages when a connection is lost. Default
   * `keep`.
   */
  readonly whilePeerIsDown?: 'keep' | 'drop';
  /**
   * Lets the transport recycle message buffers (`takeMemory` and `returnMemory` of @streambus/runtime), for channels
   * with many large messages. The sender must not use the encoded bytes again, and the receiver must not keep any part
   * of a message after its handler returns. Default false.
   */
  readonly reusesMemory?: boolean;
  /**
   * Whether the sender is paused while the handler has too many unfinished messages (see `MessageHandler`). Set it to
   * false if a handler waits for later messages of its channel; their memory is then not limited. Default: it is paused.
   */
  readonly backpressure?: boolean | undefined;
}

/**
 * A named stream of messages between peers. Messages of a channel arrive in order and at most once. Messages in flight
 * are lost when a connection is lost. The receiver drops and counts those that it cannot decode, or that arrive while
 * the channel has no handler.
 */
export interface Channel<Message>
  extends Required<Omit<ChannelOptions<Message>, 'backpressure' | keyof PendingLimits>>,
    Pick<ChannelOptions<Message>, 'backpressure'>,
    PendingLimits {}

/** A channel with messages of any type. */
// biome-ignore lint/suspicious/noExplicitAny: a channel both takes and gives its messages, so no other type stands for all of them
export type AnyChannel = Channel<any>;

export const maxChannelNameBytes = 64;

const [hasCodecMethods, codecWords] = is.withMethods('a Codec', 'encode', 'decode');
export const isCodec: Rule = [
  (value) =>
    hasCodecMethods(value) &&
    ['encodeChunks', 'assertLossless'].every((name) =>
      conforms(Reflect.get(value as object, name), is.optional(is.function)),
    ),
  codecWords,
];

export const readChannelOptions: OptionsReader<ChannelOptions<unknown>, Channel<unknown>> = defineOptions(
  'defineChannel',
  () =>
    z.object({
      name: z.custom<string>(...isName(maxChannelNameBytes)),
      codec: z.custom<Codec<unknown>>(...isCodec),
      priority: z._default(z.enum(['urgent', 'normal', 'bulk']), 'normal'),
      maxQueuedMessages: integer(256, 1),
      maxQueuedBytes: integer(16 * 1024 * 1024, 1),
      whenFull: z._default(z.enum(['drop-newest', 'drop-oldest']), 'drop-newest'),
      whilePeerIsDown: z._default(z.enum(['keep', 'drop']), 'keep'),
      reusesMemory: z._default(z.boolean(), false),
      backpressure: z.optional(z.boolean()),
      maxPendingCalls: optionalLimit(),
      maxPendingBytes: optionalLimit(),
    }),
  invalidOption,
);

/** Options without their defaults are not a channel. */
export const isChannel: Rule = [
  (value) =>
    conforms(value, is.object) &&
    ['priority', 'maxQueuedMessages', 'maxQueuedBytes'].every(
      (name) => Reflect.get(value as object, name) !== undefined,
    ),
  'a channel from defineChannel',
];

/** A request from `defineRequest` is a channel with further fields, which are not misspelled options. */
export function channelFieldsOf(channel: AnyChannel): AnyChannel {
  if (!('maxOpenRequests' in channel)) return channel;
  const { name, codec, priority, maxQueuedMessages, maxQueuedBytes, whenFull, whilePeerIsDown, reusesMemory } = channel;
  const { maxPendingCalls, maxPendingBytes } = channel;
  const limits = { maxQueuedMessages, maxQueuedBytes, maxPendingCalls, maxPendingBytes };
  return { name, codec, priority, whenFull, whilePeerIsDown, reusesMemory, ...limits };
}

/**
 * Defines a channel.
 *
 * @throws TransportError `TRANSPORT_INVALID_OPTION`
 */
export function defineChannel<Message>(options: ChannelOptions<Message>): Channel<Message> {
  return markOrigin(readChannelOptions(options), 'channel') as Channel<Message>;
}

/** Codec for messages that are bytes. */
export const bytesCodec: Codec<Uint8Array> = { encode: (bytes) => bytes, decode: (bytes) => bytes };

const textEncoder = new TextEncoder();
const textDecoder = new TextDecoder('utf-8', { fatal: true });

/**
 * Codec for messages as JSON. The type of received messages is not checked. A `Messenger` refuses values that JSON
 * would alter, such as a `Date`, a `Map` or `NaN`; `Transport.send` converts them as `JSON.stringify` does.
 */
export function jsonCodec<Message>(): Codec<Message> {
  return {
    encode(message) {
      const text: string | undefined = JSON.stringify(message);
      if (text === undefined) throw new TypeError(`the message is of type ${typeof message}; it must be a JSON value`);
      return textEncoder.encode(text);
    },
    decode: (bytes) => JSON.parse(textDecoder.decode(bytes)) as Message,
    assertLossless: assertJsonValue,
  };
}
