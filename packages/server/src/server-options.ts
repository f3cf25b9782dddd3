import {
  conforms,
  defineOptions,
  is,
  isJsonObject,
  type Logger,
  type OptionsReader,
  type Rule,
  type SocketAddress,
  type WithDefaults,
} from '@streambus/runtime';
import * as z from 'zod/mini';
import type { LoginService } from './authentication/login-service.ts';
import type { ConnectionOptions, ListenerOptions } from './connection-options.ts';
import type { ServeHttp } from './http-client.ts';

/** Limits of a server and its connections. */
export interface KafkaServerOptions extends ConnectionOptions {
  /** The limit on open connections. Read for each new one, so that a getter can change it. Default 10,000. */
  readonly maxConnections: number;
  /** The same for one remote address. Default 10,000. */
  readonly maxConnectionsPerIp: number;
  /** The time after which an idle connection is closed. Default 10 minutes. */
  readonly maxIdleMs: number;
  /** The limit on connections that have not completed their TLS handshake or authentication. Default 1,000. */
  readonly maxLogins?: number;
  /** The timeout for the TLS handshake and authentication, excluding the server's own time. Default 10 seconds. */
  readonly maxLoginMs?: number;
  /** Limit for the total size of in-flight requests. Default 256 MiB. */
  readonly maxInflightBytes: number;
  /** Limit for the total size of incomplete requests and unread responses. Default 256 MiB. */
  readonly maxBufferedBytes: number;
}

export type ServerSettings = WithDefaults<KafkaServerOptions, 'advertised' | 'secure' | 'login' | 'serveHttp'>;

const mebibyte = 1024 * 1024;

/** Limits for a server with some hundred clients and requests of up to 100 MiB. */
export const defaultServerOptions: KafkaServerOptions = {
  maxFrameBytes: 100 * mebibyte,
  maxInflightRequests: 100,
  advertised: undefined,
  maxConnections: 10_000,
  maxConnectionsPerIp: 10_000,
  maxIdleMs: 600_000,
  maxInflightBytes: 256 * mebibyte,
  maxBufferedBytes: 256 * mebibyte,
};

const isLoginService: Rule = [
  (value) =>
    isJsonObject(value) &&
    conforms(value['mechanisms'], is.arrayOf(is.string)) &&
    conforms(value['failureDelayMs'], is.number()) &&
    conforms(value['maxSessionMs'], is.optional(is.number())) &&
    conforms(value['isStale'], is.optional(is.function)) &&
    conforms(value['onRevoked'], is.optional(is.function)) &&
    typeof value['start'] === 'function',
  'a LoginService with mechanisms, failureDelayMs, start and optionally maxSessionMs, isStale and onRevoked',
];

function listenerShape() {
  return {
    listener: z.optional(z.custom<string>(...is.nonEmptyString)),
    advertised: z.optional(z.custom<SocketAddress>(...is.address)),
    secure: z.optional(z.custom<ListenerOptions['secure']>(...is.function)),
    login: z.optional(z.custom<LoginService>(...isLoginService)),
    serveHttp: z.optional(z.custom<ServeHttp>(...is.function)),
  };
}

const readOwn: OptionsReader<Partial<ListenerOptions>, object> = defineOptions('a listener', () =>
  z.object(listenerShape()),
);

/** The options of the server, with those that a listener overrides. */
export function readListenerOptions(
  server: ServerSettings,
  own: Partial<ListenerOptions> | undefined,
  logger: Logger,
): ConnectionOptions {
  // Here `undefined` removes an option of the server, such as `login`. A listener always has a name.
  return { advertised: undefined, ...server, ...readOwn(own, logger), listener: own?.listener ?? server.listener };
}

export const readServerOptions: OptionsReader<Partial<KafkaServerOptions>, ServerSettings> = defineOptions(
  'KafkaServer',
  () => {
    const limit = (min: number, fallback: number) => z._default(z.custom<number>(...is.limit(min)), fallback);
    const defaults = defaultServerOptions;
    return z.object({
      ...listenerShape(),
      listener: z._default(z.custom<string>(...is.nonEmptyString), 'PLAINTEXT'),
      maxConnections: limit(0, defaults.maxConnections),
      maxConnectionsPerIp: limit(0, defaults.maxConnectionsPerIp),
      maxIdleMs: limit(1, defaults.maxIdleMs),
      maxFrameBytes: z._default(z.custom<number>(...is.integer(1)), defaults.maxFrameBytes),
      maxInflightRequests: limit(1, defaults.maxInflightRequests),
      maxInflightBytes: limit(1, defaults.maxInflightBytes),
      maxBufferedBytes: limit(1, defaults.maxBufferedBytes),
      maxLogins: limit(1, 1000),
      maxLoginMs: limit(1, 10_000),
      maxLoginFrameBytes: z._default(z.custom<number>(...is.integer(1)), 64 * 1024),
    });
  },
);
