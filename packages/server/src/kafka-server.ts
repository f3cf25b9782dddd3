import {
  type Clock,
  type Connection,
  callSafely,
  checkArgument,
  checkFields,
  checkResult,
  formatAddress,
  is,
  isObject,
  type Listener,
  type Logger,
  type Network,
  PacedCalls,
  type Rule,
  reportIfProgrammingError,
  type SocketAddress,
  type Timer,
  toError,
} from '@streambus/runtime';
import { anonymous, type ClientQuotas } from '@streambus/security';
import { type Newcomer, type NewcomerRefusal, Newcomers } from './authentication/newcomers.ts';
import { BufferedMemory } from './buffered-memory.ts';
import type { ConnectionOptions, IdentifiedConnection, ListenerOptions } from './connection-options.ts';
import { KafkaConnection } from './kafka-connection.ts';
import { MemoryBudget } from './memory-budget.ts';
import type { RequestRouter } from './request-router.ts';
import { RequestTurns } from './request-turns.ts';
import type { ServerMetrics } from './server-metrics.ts';
import {
  type KafkaServerOptions,
  readListenerOptions,
  readServerOptions,
  type ServerSettings,
} from './server-options.ts';
import { explainTlsFailure } from './tls-failure.ts';

export interface KafkaServerDependencies {
  readonly network: Network;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Omit<ServerMetrics, 'families'>;
  /** Default: clients have no quotas. */
  readonly quotas?: ClientQuotas | undefined;
  /** An assertion failed while a request was handled: the process must stop. */
  onFatal(error: Error): void;
}

/** Closing a connection costs Node about 20 µs of event-loop time, mostly after the call returns. */
const closedPerTurn = 100;

const isIdentified: Rule = [
  (value) => isObject(value) && 'connection' in value && 'principal' in value,
  '{ connection, principal }',
];

const isApiKeys: Rule = [
  (value) => Array.isArray(value) && value.every((key) => Number.isInteger(key) && key >= 0),
  'an array of API keys',
];

/** Interval of the search for idle connections. */
const idleCheckIntervalMs = 10_000;

/** Interval of the search for connections beyond {@link KafkaServer.limitConnectionAge}. */
const ageCheckIntervalMs = 100;

const refusals: Readonly<Record<NewcomerRefusal, string>> = {
  max_logins: 'too many clients have not authenticated',
  login_timeout: 'the client did not authenticate in time',
};

/** An accepted connection whose client has not authenticated yet. */
class ServerNewcomer implements Newcomer {
  readonly #socket: Connection;
  readonly #dependencies: Pick<KafkaServerDependencies, 'logger' | 'metrics'>;
  readonly #isOpen: () => boolean;
  /** Set after the TLS handshake. */
  connection: KafkaConnection | undefined;
  isRefused = false;

  constructor(
    socket: Connection,
    dependencies: Pick<KafkaServerDependencies, 'logger' | 'metrics'>,
    isOpen: () => boolean,
  ) {
    this.#isOpen = isOpen;
    this.#socket = socket;
    this.#dependencies = dependencies;
  }

  get host(): string {
    return this.#socket.remoteAddress.host;
  }

  isResponding(): boolean {
    return this.connection?.isLoggingIn === true;
  }

  refuse(reason: NewcomerRefusal): void {
    this.isRefused = true;
    const { logger, metrics } = this.#dependencies;
    // Until the server opens, a client has no chance to authenticate.
    const why =
      this.connection !== undefined && !this.#isOpen()
        ? 'the broker is still starting, or waits for a majority of its cluster'
        : refusals[reason];
    logger.warn({ client: formatAddress(this.#socket.remoteAddress) }, `closed a connection: ${why}`);
    metrics.connectionRefused(reason);
    if (this.connection === undefined) this.#socket.destroy();
    else this.connection.destroy();
  }
}

/**
 * Listeners for Kafka clients, and their connections.
 *
 * `bind` takes a port and `open` starts to respond; connections that arrive in between wait.
 */
export class KafkaServer {
  readonly #options: ServerSettings;
  /** The caller's object, whose limits on connections may be getters. */
  readonly #given: Partial<KafkaServerOptions> | undefined;
  readonly #dependencies: KafkaServerDependencies;
  readonly #connections = new Set<KafkaConnection>();
  /** When the connections of listeners began, on the monotonic clock. */
  readonly #acceptedMs = new Map<KafkaConnection, number>();
  /** Connections whose TLS handshake is not complete. */
  readonly #securing = new Set<Connection>();
  /** Connections that exceed their address's connection rate quota. They are closed after a delay. */
  readonly #delayed = new Map<Connection, Timer>();
  readonly #connectionsPerIp = new Map<string, number>();
  readonly #budget: MemoryBudget;
  readonly #buffered: BufferedMemory;
  readonly #turns: RequestTurns;
  readonly #closing: PacedCalls;
  readonly #newcomers: Newcomers;
  readonly #waiting: KafkaConnection[] = [];
  #router: RequestRouter | undefined;
  readonly #isOpen = (): boolean => this.#router !== undefined;
  readonly #listeners: Listener[] = [];
  #idleTimer: Timer | undefined;
  #maxAgeMs = Number.POSITIVE_INFINITY;
  #exemptKeys: readonly number[] = [];
  #ageTimer: Timer | undefined;
  #onEmpty: (() => void) | undefined;
  #stopping = false;

  constructor(given: Partial<KafkaServerOptions> | undefined, dependencies: KafkaServerDependencies) {
    checkFields('KafkaServer', dependencies, {
      network: is.network,
      clock: is.clock,
      logger: is.logger,
      metrics: is.withMethods('ServerMetrics', 'connectionRefused', 'login'),
      quotas: is.optional(is.withMethods('ClientQuotas', 'connect', 'ofClient')),
      onFatal: is.function,
    });
    const options = readServerOptions(given, dependencies.logger);
    this.#given = given;
    this.#options = options;
    this.#dependencies = dependencies;
    this.#turns = new RequestTurns(dependencies.clock);
    this.#closing = new PacedCalls(dependencies.clock, closedPerTurn);
    this.#newcomers = new Newcomers(options, dependencies.clock, this.#closing);
    this.#budget = new MemoryBudget(options.maxInflightBytes);
    this.#buffered = new BufferedMemory(options.maxBufferedBytes, () => this.#connections);
  }

  get connectionCount(): number {
    return this.#connections.size + this.#securing.size;
  }

  /** The quotas of clients, if they have any. */
  get quotas(): ClientQuotas | undefined {
    return this.#dependencies.quotas;
  }

  /** Bytes of requests without a response. */
  get inflightBytes(): number {
    return this.#budget.usedBytes;
  }

  /** An upper bound of the bytes that clients make this server buffer. */
  get bufferedBytes(): number {
    return this.#buffered.usedBytes;
  }

  /**
   * Binds a port. All listeners of a server share its limits.
   *
   * @param own - options of this listener, where they differ from those of the server; `undefined` removes one
   * @throws NetworkError
   */
  async bind(address: SocketAddress, own: Partial<ListenerOptions> = {}): Promise<SocketAddress> {
    checkArgument('address', address, is.address);
    const options = readListenerOptions(this.#options, own, this.#dependencies.logger);
    const listener = await this.#dependencies.network.listen(address, (socket) => this.#accept(socket, options));
    this.#listeners.push(listener);
    return listener.address;
  }

  /**
   * Serves a client that is already authenticated and did not connect through a listener.
   *
   * @param own - options of the connection, where they differ from those of the server
   */
  serve(client: IdentifiedConnection, own: Partial<ListenerOptions> = {}): void {
    checkFields('client', client, { connection: is.withMethods('a Connection', 'start'), principal: is.object });
    const options = readListenerOptions(this.#options, own, this.#dependencies.logger);
    if (this.#stopping) {
      client.connection.destroy();
      return;
    }
    const newcomer = new ServerNewcomer(client.connection, this.#dependencies, this.#isOpen);
    this.#connectionsPerIp.set(newcomer.host, (this.#connectionsPerIp.get(newcomer.host) ?? 0) + 1);
    this.#start(client, newcomer, options, 'served');
  }

  /** Starts to respond, beginning with the connections that wait. */
  open(router: RequestRouter): void {
    checkArgument('router', router, is.withMethods('a RequestRouter', 'dispatch'));
    this.#router = router;
    this.#scheduleIdleCheck();
    for (const connection of this.#waiting.splice(0)) connection.start(router);
  }

  /**
   * Stops accepting connections and reading requests, and resolves when all responses are sent. Connections that are
   * still open after `timeoutMs` are closed.
   */
  async close(timeoutMs = 10_000): Promise<void> {
    checkArgument('timeoutMs', timeoutMs, is.number(0, Number.MAX_SAFE_INTEGER));
    this.#stopping = true;
    this.#idleTimer?.cancel();
    this.#ageTimer?.cancel();
    this.#newcomers.stop();
    await Promise.all(this.#listeners.splice(0).map((listener) => listener.close()));
    for (const socket of this.#securing) socket.destroy();
    for (const [socket, timer] of this.#delayed) {
      timer.cancel();
      socket.destroy();
    }
    for (const connection of this.#waiting.splice(0)) {
      connection.destroy();
      this.#forget(connection, connection.remoteAddress.host);
    }
    for (const connection of [...this.#connections]) connection.drain();
    if (this.#connections.size === 0) return;
    await new Promise<void>((resolve) => {
      const timer = this.#dependencies.clock.setTimer(timeoutMs, () => {
        for (const connection of [...this.#connections]) connection.destroy();
      });
      this.#onEmpty = () => {
        timer.cancel();
        resolve();
      };
    });
  }

  /** Closes connections at once, as after a failure of the network. @param client - whose connection; default: all */
  disconnect(client?: SocketAddress): void {
    checkArgument('client', client, is.optional(is.address));
    for (const connection of [...this.#connections]) {
      const { host, port } = connection.remoteAddress;
      if (client === undefined || (host === client.host && port === client.port)) connection.destroy();
    }
  }

  /**
   * Closes connections beyond an age, so that their clients ask another server for metadata. Long polls get their
   * response, other open requests have 100 ms to finish, and an idle connection is closed by its next request, which is
   * not handled. Connections from {@link serve} are exempt.
   *
   * @param maxAgeMs - default: no limit
   * @param exemptKeys - the keys of APIs whose requests close a connection only if they have to wait
   */
  limitConnectionAge(maxAgeMs?: number, exemptKeys: readonly number[] = []): void {
    checkArgument('maxAgeMs', maxAgeMs, is.optional(is.number(0, Number.MAX_SAFE_INTEGER)));
    checkArgument('exemptKeys', exemptKeys, isApiKeys);
    this.#exemptKeys = exemptKeys;
    this.#maxAgeMs = maxAgeMs ?? Number.POSITIVE_INFINITY;
    if (this.#ageTimer === undefined || maxAgeMs === undefined) this.#checkAges();
  }

  #checkAges(): void {
    const { clock } = this.#dependencies;
    this.#ageTimer?.cancel();
    const continues = Number.isFinite(this.#maxAgeMs) && !this.#stopping;
    this.#ageTimer = continues ? clock.setTimer(ageCheckIntervalMs, () => this.#checkAges()) : undefined;
    const oldestMs = clock.monotonicMs() - this.#maxAgeMs;
    for (const [connection, acceptedMs] of this.#acceptedMs) {
      if (acceptedMs <= oldestMs) connection.expire(this.#exemptKeys);
      else connection.cancelExpiry();
    }
  }

  #accept(socket: Connection, options: ConnectionOptions): void {
    const { logger, metrics } = this.#dependencies;
    const { host } = socket.remoteAddress;
    const perIp = this.#connectionsPerIp.get(host) ?? 0;
    const exceeded = this.#exceeded(perIp);
    if (exceeded === undefined && this.#exceedsQuota(socket)) return;
    const client = new ServerNewcomer(socket, this.#dependencies, this.#isOpen);
    const isKnown = options.secure === undefined && options.login === undefined;
    const limit = exceeded ?? (isKnown || this.#newcomers.add(client) ? undefined : 'max_logins');
    if (limit !== undefined) {
      metrics.connectionRefused(limit);
      logger.warn({ client: host, connections: this.connectionCount }, `refused a connection: ${limit}`);
      socket.destroy();
      return;
    }
    metrics.connectionsAccepted.add();
    this.#connectionsPerIp.set(host, perIp + 1);
    if (options.secure === undefined) this.#start({ connection: socket, principal: anonymous }, client, options);
    else void this.#secure(socket, options.secure, client, options);
  }

  /**
   * Whether an address connects too often. The connection is closed after a while, to slow down clients that connect
   * again at once.
   */
  #exceedsQuota(socket: Connection): boolean {
    const { clock, logger, metrics, quotas } = this.#dependencies;
    const { host } = socket.remoteAddress;
    const waitMs = quotas?.connect(host, clock.monotonicMs()) ?? 0;
    if (waitMs === 0) return false;
    metrics.connectionRefused('connection_rate');
    logger.warn({ client: host, connections: this.connectionCount }, 'refused a connection: connection_creation_rate');
    const timer = clock.setTimer(waitMs, () => {
      this.#delayed.delete(socket);
      socket.destroy();
    });
    this.#delayed.set(socket, timer);
    return true;
  }

  async #secure(
    socket: Connection,
    secure: NonNullable<ConnectionOptions['secure']>,
    newcomer: ServerNewcomer,
    options: ConnectionOptions,
  ): Promise<void> {
    this.#securing.add(socket);
    const handshake = async () => checkResult('secure', await secure(socket), isIdentified);
    const client = await handshake().catch((thrown) => {
      reportIfProgrammingError(thrown);
      if (!newcomer.isRefused) this.#reportTlsFailure(socket, options, toError(thrown));
    });
    this.#securing.delete(socket);
    if (client !== undefined && !this.#stopping && !newcomer.isRefused) {
      if (options.login === undefined) this.#newcomers.delete(newcomer);
      this.#start(client, newcomer, options);
      return;
    }
    (client?.connection ?? socket).destroy();
    this.#newcomers.delete(newcomer);
    this.#release(newcomer.host);
  }

  #reportTlsFailure(socket: Connection, { listener = 'PLAINTEXT' }: ConnectionOptions, error: Error): void {
    if (this.#stopping) return;
    const { level, message, fields } = explainTlsFailure(formatAddress(socket.remoteAddress), listener, error);
    this.#dependencies.logger[level](fields, message);
    this.#dependencies.metrics.connectionRefused('tls');
  }

  #start(
    client: IdentifiedConnection,
    newcomer: ServerNewcomer,
    options: ConnectionOptions,
    origin: 'listener' | 'served' = 'listener',
  ): void {
    const { logger, metrics, clock, quotas, onFatal } = this.#dependencies;
    const connection = new KafkaConnection(client, options, {
      budget: this.#budget,
      buffered: this.#buffered,
      turns: this.#turns,
      closing: this.#closing,
      clock,
      logger,
      quotas,
      onLogin: (mechanism, isAccepted) => {
        metrics.login(mechanism, isAccepted);
        if (isAccepted) this.#newcomers.delete(newcomer);
      },
      onHttpAuthenticated: () => this.#newcomers.delete(newcomer),
      onClosed: (closed) => {
        this.#newcomers.delete(newcomer);
        this.#forget(closed, newcomer.host);
      },
      onRefused: (reason) => metrics.connectionRefused(reason),
      sentFileBytes: metrics.sentFileBytes,
      onFatal: (error) => callSafely('onFatal', () => onFatal(error), logger),
    });
    newcomer.connection = connection;
    this.#connections.add(connection);
    if (origin === 'listener') this.#acceptedMs.set(connection, clock.monotonicMs());
    if (this.#router === undefined) this.#waiting.push(connection);
    else connection.start(this.#router);
  }

  #exceeded(perIp: number): 'stopping' | 'max_connections' | 'max_connections_per_ip' | undefined {
    if (this.#stopping) return 'stopping';
    const { maxConnections = this.#options.maxConnections, maxConnectionsPerIp = this.#options.maxConnectionsPerIp } =
      this.#given ?? {};
    if (this.connectionCount + this.#delayed.size >= maxConnections) return 'max_connections';
    return perIp >= maxConnectionsPerIp ? 'max_connections_per_ip' : undefined;
  }

  #forget(connection: KafkaConnection, host: string): void {
    if (!this.#connections.delete(connection)) return;
    this.#acceptedMs.delete(connection);
    this.#release(host);
    if (this.#connections.size === 0) this.#onEmpty?.();
  }

  #release(host: string): void {
    const rest = (this.#connectionsPerIp.get(host) ?? 1) - 1;
    if (rest > 0) this.#connectionsPerIp.set(host, rest);
    else this.#connectionsPerIp.delete(host);
  }

  #scheduleIdleCheck(): void {
    const { clock } = this.#dependencies;
    const intervalMs = Math.min(idleCheckIntervalMs, this.#options.maxIdleMs);
    this.#idleTimer = clock.setTimer(intervalMs, () => {
      const oldest = clock.monotonicMs() - this.#options.maxIdleMs;
      for (const connection of [...this.#connections]) {
        if (connection.lastActiveMs >= oldest) continue;
        this.#closing.add(() => {
          if (connection.lastActiveMs < oldest) connection.refuse('idle');
        });
      }
      this.#scheduleIdleCheck();
    });
  }
}
