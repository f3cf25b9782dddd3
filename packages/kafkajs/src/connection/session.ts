import {
  type ClientPorts,
  ClusterLink,
  nodePorts,
  parseBrokers,
  readOptions,
  type TlsOptions,
} from '@streambus/client/parts';
import { type Clock, type Connection, formatAddress, type SocketAddress } from '@streambus/runtime';
import { connectWithSocket, nodeClock } from '@streambus/runtime/node';
import { convertError, converting } from '../errors/convert-error.ts';
import type { Emitter } from '../events/emitter.ts';
import { clientLogger } from '../logging/client-logger.ts';
import type { KafkaConfig, RetryOptions } from '../types/connection.ts';
import type { Logger } from '../types/logger.ts';
import { loginOf } from './login.ts';
import { observeRequests, type RequestEvents, type RequestListener } from './observe-requests.ts';
import { totalPause } from './retry-times.ts';

export interface SessionParts {
  readonly config: KafkaConfig;
  /** The retry options of the producer, consumer or admin. */
  readonly retry: RetryOptions | undefined;
  readonly logger: Logger;
  readonly emitter: Emitter;
  readonly events: RequestEvents;
  readonly onRequest?: RequestListener;
}

/** Timeouts for an application that sets no retry or timeout options. */
const defaults = { timeoutMs: 120_000, contactMs: 10_000, connectionMs: 5000, requestMs: 30_000 } as const;
/** Added to the configured backoffs, to leave time for the connection attempts themselves. */
const minContactMs = 1000;
/** The longest delay that `setTimeout` supports. */
const maxTimerMs = 2 ** 31 - 1;

/** The connections of one producer, consumer or admin. They open on first use, and reopen after {@link close}. */
export class Session {
  readonly clock: Clock = nodeClock;
  readonly #parts: SessionParts;
  #opening: Promise<ClusterLink> | undefined;
  #link: ClusterLink | undefined;

  constructor(parts: SessionParts) {
    this.#parts = parts;
  }

  /** Whether {@link link} was called since the last {@link close}. */
  get isOpen(): boolean {
    return this.#link !== undefined;
  }

  /** @throws a kafkajs error if the configuration is invalid */
  link(): Promise<ClusterLink> {
    this.#opening ??= this.#open().catch((thrown) => {
      this.#opening = undefined;
      throw convertError(thrown);
    });
    return this.#opening;
  }

  /** Resolves when a broker has responded. */
  async connect(): Promise<void> {
    const link = await this.link();
    try {
      await converting(() => link.retry('connect to the cluster', () => link.refresh()));
    } catch (thrown) {
      this.close();
      throw thrown;
    }
  }

  close(): void {
    this.#link?.close();
    this.#link = undefined;
    this.#opening = undefined;
  }

  async #open(): Promise<ClusterLink> {
    const { config, retry = config.retry, logger } = this.#parts;
    const { brokers, sasl, requestTimeout = defaults.requestMs, connectionTimeout = defaults.connectionMs } = config;
    const addresses = parseBrokers(typeof brokers === 'function' ? await brokers() : brokers);
    const backoffMs = totalPause(retry);
    const settings = readOptions({
      clientId: this.#clientId,
      timeoutMs: retry === undefined ? defaults.timeoutMs : backoffMs + requestTimeout,
      connectTimeoutMs: Math.min(maxTimerMs, retry === undefined ? defaults.contactMs : backoffMs + minContactMs),
      requestTimeoutMs: requestTimeout,
      ...(sasl && { sasl: loginOf(sasl, logger) }),
    });
    this.#link = new ClusterLink(addresses, settings, this.#ports(requestTimeout, connectionTimeout));
    return this.#link;
  }

  get #clientId(): string {
    return this.#parts.config.clientId || 'kafkajs';
  }

  #ports(requestTimeoutMs: number, connectionTimeoutMs: number): ClientPorts {
    const { config, logger, emitter, events, onRequest } = this.#parts;
    const { socketFactory } = config;
    const ports = nodePorts(tlsOf(config), clientLogger(logger.namespace('Client')));
    const observer = { clock: this.clock, emitter, events, clientId: this.#clientId, requestTimeoutMs, onRequest };
    const open = (address: SocketAddress): Promise<Connection> =>
      socketFactory === undefined
        ? ports.dial(address, connectionTimeoutMs)
        : connectWithSocket(address, connectionTimeoutMs, (onConnect) =>
            // As in kafkajs, the factory is also called without TLS; `ssl` is then undefined.
            socketFactory({ ...address, ssl: tlsOf(config) as object, onConnect }),
          );
    return {
      ...ports,
      dial: async (address) => observeRequests(await open(address), formatAddress(address), observer),
    };
  }
}

function tlsOf({ ssl }: KafkaConfig): TlsOptions | undefined {
  return ssl === true ? {} : ((ssl || undefined) as TlsOptions | undefined);
}
