import { type ClientPorts, ClusterLink, nodePorts, readOptions, type TlsOptions } from '@streambus/client/parts';
import {
  type Clock,
  type Connection,
  formatAddress,
  type LogFields,
  type Logger as RuntimeLogger,
  type SocketAddress,
  toError,
} from '@streambus/runtime';
import { connectWithSocket, nodeClock } from '@streambus/runtime/node';
import { invalid } from '../arguments/check.ts';
import { withDefaults } from '../arguments/with-defaults.ts';
import { convertError } from '../errors/convert-error.ts';
import { KafkaJSNonRetriableError } from '../errors/errors.ts';
import type { Emitter } from '../events/emitter.ts';
import type { KafkaConfig, RetryOptions } from '../types/connection.ts';
import type { Logger } from '../types/logger.ts';
import { loginOf } from './authentication.ts';
import { BootstrapRefresher, resolveBrokers } from './bootstrap.ts';
import { observeRequests, type RequestEvents } from './observe-requests.ts';
import { warnOfOutage } from './outages.ts';
import { totalBackoff } from './retry-times.ts';

export type InjectedPorts = Pick<ClientPorts, 'clock' | 'random' | 'dial'>;

export interface SessionDependencies {
  /** Default: those of Node. */
  readonly ports: InjectedPorts | undefined;
  readonly config: KafkaConfig;
  /** The retry options of the producer, consumer or admin. */
  readonly retry: RetryOptions | undefined;
  /** The option of the producer or consumer. */
  readonly metadataMaxAge?: number | undefined;
  readonly logger: Logger;
  readonly emitter: Emitter;
  readonly events: RequestEvents;
}

/** Timeouts for an application that sets no retry or timeout options. */
const defaults = { timeoutMs: 120_000, contactMs: 10_000, connectionTimeout: 5000, requestTimeout: 30_000 };
/** Added to the configured backoffs, to leave time for the connection attempts themselves. */
const minContactMs = 1000;
/** `connectionTimeout` is often chosen for the TCP handshake alone, but ApiVersions needs a response of the broker. */
const minSetupMs = 1000;
/** The longest delay that `setTimeout` supports. */
const maxTimerMs = 2 ** 31 - 1;

/** The connections of one producer, consumer or admin. They open on first use, and reopen after {@link close}. */
export class Session {
  readonly clock: Clock;
  /** Called when a request is sent, and again with its duration when the response arrives. */
  onRequest: ((apiName: string, nodeId: number | undefined, durationMs?: number) => void) | undefined;
  onProduced: ClientPorts['onProduced'];
  /** False keeps brokers from auto-creating any topic for this session. */
  mayCreateTopics = true;
  readonly #bootstrap: BootstrapRefresher;
  readonly #dependencies: SessionDependencies;
  #opening: Promise<ClusterLink> | undefined;
  #link: ClusterLink | undefined;
  #closeCount = 0;

  constructor(dependencies: SessionDependencies) {
    this.#dependencies = dependencies;
    this.clock = dependencies.ports?.clock ?? nodeClock;
    this.#bootstrap = new BootstrapRefresher(dependencies.config.brokers);
  }

  get requestTimeoutMs(): number {
    return this.#link?.settings.requestTimeoutMs ?? defaults.requestTimeout;
  }

  get waitOutOutages(): boolean | undefined {
    return this.#dependencies.config.waitOutOutages;
  }

  /** @throws a kafkajs error if the configuration is invalid */
  link(): Promise<ClusterLink> {
    if (this.#opening !== undefined) return this.#opening;
    const opening = this.#open().catch((thrown) => {
      if (this.#opening === opening) this.#opening = undefined;
      throw convertError(thrown);
    });
    this.#opening = opening;
    return opening;
  }

  /** Resolves when a broker has responded, or at once if a connection is still open. */
  async connect(): Promise<ClusterLink> {
    const link = await this.link();
    const isNew = (): boolean => link.view.brokers.size === 0;
    if (!isNew() && this.waitOutOutages) return link;
    const attempt = (): Promise<unknown> => (isNew() ? link.refresh() : link.connect('any'));
    try {
      await link.retry('connect to the cluster', attempt, { timeoutMs: link.settings.connectTimeoutMs });
      return link;
    } catch (thrown) {
      // Pending sends keep using a link that has worked.
      if (this.#link === link && isNew()) this.close();
      else if (!isNew() && !link.isClosed) warnOfOutage(this.#clientId, this.waitOutOutages);
      throw convertError(thrown);
    }
  }

  close(): void {
    this.#closeCount++;
    this.#link?.close();
    this.#link = undefined;
    this.#opening = undefined;
  }

  async #open(): Promise<ClusterLink> {
    const { config, retry, logger, metadataMaxAge } = this.#dependencies;
    const { brokers, sasl, requestTimeout: given, connectionTimeout } = withDefaults(defaults, config);
    // A request without any timeout would never be retried on another broker.
    const least = config.enforceRequestTimeout === false ? defaults.requestTimeout : 0;
    const requestTimeout = Math.min(Math.max(given, least), maxTimerMs);
    if (requestTimeout < 1) throw invalid('requestTimeout', given, 'at least 1');
    const closeCount = this.#closeCount;
    const addresses = await resolveBrokers(brokers, this.clock, requestTimeout);
    if (closeCount !== this.#closeCount) throw new KafkaJSNonRetriableError('disconnect() was called while connecting');
    const backoffMs = totalBackoff(retry);
    const settings = readOptions({
      clientId: this.#clientId,
      timeoutMs: retry === undefined ? defaults.timeoutMs : backoffMs + requestTimeout,
      connectTimeoutMs: Math.min(maxTimerMs, retry === undefined ? defaults.contactMs : backoffMs + minContactMs),
      requestTimeoutMs: requestTimeout,
      metadataMaxAgeMs: toTimerMs(metadataMaxAge, 1),
      autoCreateTopics: this.mayCreateTopics,
      ...(sasl && { sasl: loginOf(sasl, logger) }),
    });
    const ports = this.#ports(connectionTimeout);
    const setupTimeoutMs = toTimerMs(connectionTimeout, minSetupMs);
    // Brokers show `streambus-client` the ACLs of the schema registry, whose resource types kafkajs lacks.
    this.#link = new ClusterLink(addresses, { ...settings, setupTimeoutMs, softwareName: 'streambus-kafkajs' }, ports);
    this.#link.endsAttempts = false;
    return this.#link;
  }

  get #clientId(): string {
    return this.#dependencies.config.clientId || 'kafkajs';
  }

  #ports(connectionTimeoutMs: number): ClientPorts {
    const { config, logger, emitter, events } = this.#dependencies;
    const { socketFactory } = config;
    const ports = {
      ...nodePorts(tlsOf(config), clientLogger(logger.namespace('Client'))),
      ...this.#dependencies.ports,
    };
    const open = (address: SocketAddress): Promise<Connection> =>
      socketFactory
        ? connectWithSocket(address, connectionTimeoutMs, (onConnect) =>
            // As in kafkajs, the factory is also called without TLS; `ssl` is then undefined.
            socketFactory({ ...address, ssl: tlsOf(config) as object, onConnect }),
          )
        : ports.dial(address, connectionTimeoutMs);
    return {
      ...ports,
      dial: (address) =>
        open(address).catch((thrown) => {
          this.#refreshBootstrap();
          throw thrown;
        }),
      observeRequests: (broker) =>
        observeRequests(broker, {
          clock: this.clock,
          emitter,
          events,
          clientId: this.#clientId,
          onRequest: (apiName, durationMs) => this.onRequest?.(apiName, this.#nodeIdOf(broker), durationMs),
          onTimeout: () => this.#refreshBootstrap(),
        }),
      onProduced: (...produced) => this.onProduced?.(...produced),
    };
  }

  #refreshBootstrap(): void {
    if (this.#link !== undefined) this.#bootstrap.refresh(this.#link);
  }

  #nodeIdOf(broker: string): number | undefined {
    for (const [id, address] of this.#link?.view.brokers ?? []) if (formatAddress(address) === broker) return id;
    return undefined;
  }
}

/** kafkajs accepts numeric strings, and refuses no value. @returns undefined for what is not a number */
function toTimerMs(value: unknown, minMs: number): number | undefined {
  const ms = Number(value ?? Number.NaN);
  return Number.isNaN(ms) ? undefined : Math.min(Math.max(ms, minMs), maxTimerMs);
}

function tlsOf({ ssl }: KafkaConfig): TlsOptions | undefined {
  return ssl === true ? {} : ((ssl || undefined) as TlsOptions | undefined);
}

/** Forwards the log lines of `@streambus/client` to the kafkajs logger. */
function clientLogger(logger: Logger, common: LogFields = {}): RuntimeLogger {
  const extraOf = ({ err, ...fields }: LogFields): object => ({
    ...common,
    ...fields,
    ...(err !== undefined && { error: toError(err).message }),
  });
  return {
    debug: (fields, message) => logger.debug(message, extraOf(fields)),
    info: (fields, message) => logger.info(message, extraOf(fields)),
    warn: (fields, message) => logger.warn(message, extraOf(fields)),
    error: (fields, message) => logger.error(message, extraOf(fields)),
    child: (fields) => clientLogger(logger, { ...common, ...fields }),
  };
}
