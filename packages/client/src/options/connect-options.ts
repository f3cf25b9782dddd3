import type { Logger } from '@streambus/runtime';

/** The SASL credentials of the client. */
export type Login =
  | {
      readonly mechanism: 'PLAIN' | 'SCRAM-SHA-256' | 'SCRAM-SHA-512';
      readonly username: string;
      readonly password: string;
    }
  | {
      readonly mechanism: 'OAUTHBEARER';
      /** Returns a token; called for each connection, and before a token expires. */
      readonly token: () => string | Promise<string>;
    }
  | {
      /** Another mechanism, by the name that brokers know it by. */
      readonly mechanism: string;
      /** Performs the SASL exchange. Called for each connection, and before a session expires. */
      readonly authenticate: (exchange: LoginExchange) => Promise<void>;
    };

/** A SASL exchange that the application performs. */
export interface LoginExchange {
  /** The broker, as `HOST:PORT`. */
  readonly address: string;
  /**
   * Sends a message, and resolves with the broker's response.
   * @throws ClientError `CLIENT_LOGIN` if authentication fails
   */
  send(message: Uint8Array): Promise<Uint8Array>;
}

/** TLS options, as in Node's `tls.connect`. */
export interface TlsOptions {
  /** The trusted certificate authorities (CAs), as PEM. Default: Node's built-in CAs. */
  readonly ca?: string | Uint8Array | readonly (string | Uint8Array)[];
  /** The certificate of the client, for clusters that ask for one. */
  readonly cert?: string | Uint8Array;
  /** The private key of `cert`. */
  readonly key?: string | Uint8Array;
  /** False accepts any certificate, which allows man-in-the-middle attacks. Default true. */
  readonly rejectUnauthorized?: boolean;
}

/** Options of `connect`. */
export interface ConnectOptions {
  /** Names this program in the logs and quotas of brokers. Default `streambus`. */
  readonly clientId?: string;
  /** True to use TLS, or its options. Default: no TLS. */
  readonly tls?: boolean | TlsOptions;
  /** Default: no authentication. */
  readonly sasl?: Login;
  /**
   * The overall timeout of a record or a request, across all retries, in milliseconds. After it, the call fails with
   * `CLIENT_TIMEOUT`. `Infinity` waits until the cluster is back. Default 120,000.
   */
  readonly timeoutMs?: number;
  /** @deprecated Use `timeoutMs`, which takes precedence if both are set. */
  readonly patienceMs?: number;
  /** The timeout for reaching the first broker, in milliseconds. Default 5000. */
  readonly connectTimeoutMs?: number;
  /** The timeout of a single request, in milliseconds, after which another connection is tried. Default 30,000. */
  readonly requestTimeoutMs?: number;
  /** The limit on unsent records, in bytes. Above it, `send` fails with `CLIENT_BUFFER_FULL`. Default 128 MiB. */
  readonly maxBufferedBytes?: number;
  /**
   * The size of a batch of records, in bytes, before compression. Default 1,000,000, which every broker accepts unless
   * it was changed.
   */
  readonly maxBatchBytes?: number;
  /** How batches are compressed. `snappy` and `lz4` need the optional packages of these names. Default `none`. */
  readonly compression?: 'none' | 'gzip' | 'zstd' | 'snappy' | 'lz4';
  /** Logs background activity, such as reconnects. A pino logger can be used. Default: nothing is logged. */
  readonly logger?: Logger;
}

/** All options, with their defaults. */
export interface ClientSettings {
  readonly clientId: string;
  readonly tls: TlsOptions | undefined;
  readonly sasl: Login | undefined;
  readonly timeoutMs: number;
  readonly connectTimeoutMs: number;
  readonly requestTimeoutMs: number;
  readonly maxBufferedBytes: number;
  readonly maxBatchBytes: number;
  readonly compression: NonNullable<ConnectOptions['compression']>;
}
