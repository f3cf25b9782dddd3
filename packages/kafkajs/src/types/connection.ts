// biome-ignore lint/style/noRestrictedImports: applications pass Node's own sockets and options.
import type * as net from 'node:net';
// biome-ignore lint/style/noRestrictedImports: applications pass Node's own sockets and options.
import type * as tls from 'node:tls';
import type { logLevel } from './enums.ts';
import type { Logger, logCreator } from './logger.ts';

/** Returns the bootstrap broker addresses, for example from service discovery. */
export type BrokersFunction = () => string[] | Promise<string[]>;

/** Retry count and backoff. Times are in milliseconds. */
export interface RetryOptions {
  /** The maximum backoff. Default 30,000. */
  maxRetryTime?: number;
  /** The initial backoff. Default 300. */
  initialRetryTime?: number;
  /** The jitter, as a fraction of the backoff. Accepted for compatibility; it has no effect. */
  factor?: number;
  /** The factor by which the backoff grows with each retry. Default 2. */
  multiplier?: number;
  /** The maximum number of retries. Default 5. */
  retries?: number;
  /** Decides whether a crashed consumer restarts. By default it does if the error is retriable. */
  restartOnFailure?: (e: Error) => Promise<boolean>;
}

/** The arguments of a custom socket factory. */
export interface ISocketFactoryArgs {
  host: string;
  port: number;
  ssl: tls.ConnectionOptions;
  /** Call this when the socket is connected. */
  onConnect: () => void;
}

export type ISocketFactory = (args: ISocketFactoryArgs) => net.Socket;

type SaslAuthenticationRequest = { encode: () => Buffer | Promise<Buffer> };
type SaslAuthenticationResponse<ParseResult> = {
  decode: (rawResponse: Buffer) => Buffer | Promise<Buffer>;
  parse: (data: Buffer) => ParseResult;
};

/** Authenticates one connection. */
export type Authenticator = { authenticate: () => Promise<void> };

/** One SASL request, and the decoder of its response. */
export type SaslAuthenticateArgs<ParseResult> = {
  request: SaslAuthenticationRequest;
  response?: SaslAuthenticationResponse<ParseResult>;
};

/** The arguments of a custom authentication provider. */
export type AuthenticationProviderArgs = {
  host: string;
  port: number;
  logger: Logger;
  saslAuthenticate: <ParseResult>(
    args: SaslAuthenticateArgs<ParseResult>,
    // biome-ignore lint/suspicious/noConfusingVoidType: as in kafkajs, so that authenticators fit both.
  ) => Promise<ParseResult | void>;
};

/** A custom SASL mechanism. */
export type Mechanism = {
  mechanism: string;
  authenticationProvider: (args: AuthenticationProviderArgs) => Authenticator;
};

/** An OAuth bearer token. */
export interface OauthbearerProviderResponse {
  value: string;
}

type Password = { username: string; password: string };
type SASLMechanismOptionsMap = {
  plain: Password;
  'scram-sha-256': Password;
  'scram-sha-512': Password;
  aws: { authorizationIdentity: string; accessKeyId: string; secretAccessKey: string; sessionToken?: string };
  oauthbearer: { oauthBearerProvider: () => Promise<OauthbearerProviderResponse> };
};

export type SASLMechanism = keyof SASLMechanismOptionsMap;
type SASLMechanismOptions<T> = T extends SASLMechanism ? { mechanism: T } & SASLMechanismOptionsMap[T] : never;
export type SASLOptions = SASLMechanismOptions<SASLMechanism>;

/**
 * Connection options. Times are in milliseconds.
 *
 * Numeric options may be strings; for timeouts, intervals and sizes, `NaN` or an empty string selects the default.
 * Every call of this package copies its arguments, so the caller may reuse them at once.
 */
export interface KafkaConfig {
  /**
   * `HOST:PORT` of one or more bootstrap brokers, from which the others are discovered.
   *
   * An array is copied. A function fails after `requestTimeout`.
   */
  brokers: string[] | BrokersFunction;
  ssl?: tls.ConnectionOptions | boolean;
  /**
   * Read once by each producer, consumer and admin, so rotate passwords with an `authenticationProvider`. A provider
   * that throws is retried, unless its error has `retriable: false`.
   */
  sasl?: SASLOptions | Mechanism;
  /** Identifies the application in broker logs and quotas. */
  clientId?: string;
  /**
   * How long a broker may take to accept a connection. Its first response may take as long again, and at least a
   * second. `connect` also loads metadata, within `requestTimeout`. Default 5000.
   */
  connectionTimeout?: number;
  /** Has no effect: `requestTimeout` also applies to authentication. */
  authenticationTimeout?: number;
  /** Has no effect: connections reauthenticate after 80% of the session lifetime. */
  reauthenticationThreshold?: number;
  /**
   * How long to wait for a response; it may be `Infinity`. A `KafkaJSRequestTimeoutError` names the broker only in its
   * message. Default 30,000.
   */
  requestTimeout?: number;
  /** With false, a request is still retried after 30 seconds, or after a longer `requestTimeout`. */
  enforceRequestTimeout?: boolean;
  retry?: RetryOptions;
  socketFactory?: ISocketFactory;
  logLevel?: logLevel;
  logCreator?: logCreator;
  /**
   * Not in kafkajs: with true, a consumer that has joined its group retries through an outage instead of emitting
   * `CRASH`, and `connect` of a client that has connected before resolves at once. Default: both fail.
   */
  waitOutOutages?: boolean;
}
