import type { Logger } from '@streambus/runtime';

/** How the client logs in. */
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
      /** Exchanges the messages of a login. Called for each connection, and before a login expires. */
      readonly authenticate: (exchange: LoginExchange) => Promise<void>;
    };

/** A login that an application takes care of. */
export interface LoginExchange {
  /** The broker, as `HOST:PORT`. */
  readonly address: string;
  /** Sends a message, and resolves with the answer of the broker. @throws ClientError `CLIENT_LOGIN` when it refuses the login */
  send(message: Uint8Array): Promise<Uint8Array>;
}

/** Options of TLS, as Node's `tls.connect` has them. */
export interface TlsOptions {
  /** The authorities to trust, as PEM text. Default: those of Node. */
  readonly ca?: string | Uint8Array | readonly (string | Uint8Array)[];
  /** The certificate of the client, for clusters that ask for one. */
  readonly cert?: string | Uint8Array;
  /** The private key of `cert`. */
  readonly key?: string | Uint8Array;
  /** False accepts any certificate, so that anybody in between can read and change everything. Default true. */
  readonly rejectUnauthorized?: boolean;
}

/** Options of `connect`. */
export interface ConnectOptions {
  /** Names this program in the logs and quotas of brokers. Default `streambus`. */
  readonly clientId?: string;
  /** True to use TLS, or its options. Default: no TLS. */
  readonly tls?: boolean | TlsOptions;
  /** Default: no login. */
  readonly sasl?: Login;
  /**
   * How long a request that needs several attempts, or a record, may take until it fails with `CLIENT_TIMEOUT`, in milliseconds.
   * `Infinity` waits until the cluster is back. Default 120,000.
   */
  readonly timeoutMs?: number;
  /** @deprecated Use `timeoutMs`, which takes precedence if both are set. */
  readonly patienceMs?: number;
  /** How long to look for a first broker, in milliseconds. Default 5000. */
  readonly connectTimeoutMs?: number;
  /** How long a broker may take for one response, in milliseconds, before another connection is tried. Default 30,000. */
  readonly requestTimeoutMs?: number;
  /** The size of all records that wait to be sent, in bytes. Beyond it, `send` fails with `CLIENT_BUFFER_FULL`. Default 128 MiB. */
  readonly maxBufferedBytes?: number;
  /** The size of a batch of records, in bytes, before compression. Default 1,000,000, which every broker accepts unless it was changed. */
  readonly maxBatchBytes?: number;
  /** How batches are compressed. `snappy` and `lz4` need the optional packages of these names. Default `none`. */
  readonly compression?: 'none' | 'gzip' | 'zstd' | 'snappy' | 'lz4';
  /** Receives what the client does by itself, such as reconnecting. A pino logger can be used. Default: nothing is logged. */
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
