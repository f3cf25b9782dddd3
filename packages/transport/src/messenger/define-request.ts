import { conforms, defineOptions, is, type OptionsReader, type Rule, type WithDefaults } from '@streambus/runtime';
import * as z from 'zod/mini';
import {
  type AnyChannel,
  type ChannelPriority,
  type Codec,
  defineChannel,
  isChannel,
  isCodec,
  jsonCodec,
  maxChannelNameBytes,
  type PendingLimits,
} from '../api/channel.ts';
import { markOrigin } from '../api/channel-origin.ts';
import { integer, invalidOption, isName, optionalLimit } from '../api/option-schemas.ts';
import { envelopeCodec, protocolMaxOpenRequests } from './envelope.ts';

export interface RequestOptions<Request, Response> extends PendingLimits {
  /** 1 to 64 bytes of UTF-8, and unique among the transport's channels. Both nodes need a request with this name. */
  readonly name: string;
  /** Default: JSON, and `undefined` for a request without an argument. */
  readonly request?: Codec<Request>;
  /** Default: JSON, and `undefined` for a handler without a result. */
  readonly response?: Codec<Response>;
  /** Of requests and responses. Default `normal`. */
  readonly priority?: ChannelPriority;
  /**
   * How many of these requests one peer can have open on a node, 1 to 16,384. Further calls wait on the caller's node.
   * If the caller has a higher limit than the peer, the peer refuses them with `MESSENGER_BUSY`. Default 256.
   */
  readonly maxOpenRequests?: number;
  /** Like `maxOpenRequests`, for their encoded bytes. A larger request is sent on its own. Default 16 MiB. */
  readonly maxOpenBytes?: number;
  /** A call fails instead of waiting if the peer is not connected, or is at one of the limits above. Default false. */
  readonly failFast?: boolean;
  /**
   * Whether callers learn why this node failed a request, including the message of a handler's error. If false, they
   * get `MESSENGER_HANDLER_FAILED` for every cause. Default true.
   */
  readonly exposesErrors?: boolean;
}

/** A type of request. It is also a channel, and must be among the `channels` of the transport. */
export interface RequestDefinition<Request, Response>
  extends AnyChannel,
    Required<Omit<RequestOptions<Request, Response>, 'name' | 'priority' | keyof PendingLimits>> {}

/** A request with any types. */
// biome-ignore lint/suspicious/noExplicitAny: codecs both take and give their values, so no other type stands for all of them
export type AnyRequest = RequestDefinition<any, any>;

const json = jsonCodec<unknown>();
const noBytes = new Uint8Array(0);

/** No JSON text is empty, so an empty body can stand for `undefined`. */
const optionalJsonCodec: Codec<unknown> = {
  encode: (value) => (value === undefined ? noBytes : json.encode(value)),
  decode: (bytes) => (bytes.length === 0 ? undefined : json.decode(bytes)),
  assertLossless(value) {
    if (value !== undefined) json.assertLossless?.(value);
  },
};

type AnyOptions = RequestOptions<unknown, unknown>;

const readRequestOptions: OptionsReader<AnyOptions, WithDefaults<AnyOptions, keyof PendingLimits>> = defineOptions(
  'defineRequest',
  () =>
    z.object({
      name: z.custom<string>(...isName(maxChannelNameBytes)),
      request: z._default(z.custom<Codec<unknown>>(...isCodec), () => optionalJsonCodec),
      response: z._default(z.custom<Codec<unknown>>(...isCodec), () => optionalJsonCodec),
      priority: z._default(z.enum(['urgent', 'normal', 'bulk']), 'normal'),
      maxOpenRequests: integer(256, 1, protocolMaxOpenRequests),
      maxOpenBytes: integer(16 * 1024 * 1024, 1),
      maxPendingCalls: optionalLimit(),
      maxPendingBytes: optionalLimit(),
      failFast: z._default(z.boolean(), false),
      exposesErrors: z._default(z.boolean(), true),
    }),
  invalidOption,
);

/**
 * Defines a type of request, for a {@link Messenger}.
 *
 * @example
 * ```ts
 * import { defineRequest } from '@streambus/transport';
 *
 * export const price = defineRequest<{ item: string }, number>({ name: 'price' });
 * ```
 *
 * @throws TransportError `TRANSPORT_INVALID_OPTION`
 */
export function defineRequest<Request = unknown, Response = unknown>(
  options: RequestOptions<Request, Response>,
): RequestDefinition<Request, Response> {
  const { name, priority, ...rest } = readRequestOptions(options);
  // An id is valid on one connection only, so nothing may stay queued for the next one.
  const channel = defineChannel({ name, priority, codec: envelopeCodec, whilePeerIsDown: 'drop' });
  return markOrigin({ ...channel, ...rest }, 'request') as RequestDefinition<Request, Response>;
}

export function isRequest(channel: AnyChannel): channel is AnyRequest {
  return 'maxOpenRequests' in channel;
}

export const requestRule: Rule = [
  (value) => conforms(value, is.object) && isRequest(value as AnyChannel),
  'a request from defineRequest',
];

export const oneWayChannelRule: Rule = [
  (value) => conforms(value, isChannel) && !isRequest(value as AnyChannel),
  'a channel from defineChannel',
];
