import { type Api, apis, errorCodes, type ResponseOf } from '@streambus/kafka';
import { formatAddress, type SocketAddress, silentLogger, withDeadline } from '@streambus/runtime';
import type { BrokerConnection, CallLimits, RequestFor } from '../connection/broker-connection.ts';
import { describeExpiry } from '../connection/client-certificate.ts';
import type { ClientPorts } from '../connection/ports.ts';
import type { IsMoved } from '../connection/watched-connection.ts';
import { ClientError } from '../support/errors/client-error.ts';
import { protocolError } from '../support/errors/protocol-error.ts';
import { createCallbackController } from '../support/options/callbacks.ts';
import type { ClientSettings } from '../support/options/connect-options.ts';
import { Telemetry } from '../support/telemetry/telemetry.ts';
import { AnyBroker } from './any-broker.ts';
import { BrokerWatch } from './broker-watch.ts';
import { ClusterView, type TopicView } from './cluster-view.ts';
import { type ConnectionId, Connections, closedError } from './connections.ts';
import { Coordinators, type CoordinatorType } from './coordinators.ts';
import { Failovers } from './failovers.ts';
import { MetadataAge } from './metadata-age.ts';
import { MetadataLoader } from './metadata-loader.ts';
import { ProvisionalTopics } from './provisional-topics.ts';
import { defaultNewTopicMs, type RetryOptions, retryUntilDeadline } from './retry-deadline.ts';
import { withoutStaleIds } from './stale-topic-ids.ts';

/** The broker that a request is for. */
export type Target =
  'any' | 'controller' | { readonly broker: number } | { readonly coordinator: CoordinatorType; readonly key: string };

export interface CallOptions extends CallLimits {
  /** Default `requests`. */
  readonly connectionId?: ConnectionId;
  /** For a request to a leader: lets it leave a silent broker that the cluster still lists. */
  readonly isMoved?: IsMoved;
}

export interface TopicOptions extends RetryOptions {
  /** Lets a broker create the topic, if `auto.create.topics.enable` allows that. */
  readonly mayCreate?: boolean;
  /** A partition that the caller needs. Topics can grow. */
  readonly partition?: number;
}

/** Creates the topics that no broker may auto-create. */
export interface TopicCreator {
  has(topic: string): boolean;
  /** Called for any topic that is needed and missing. */
  create(topic: string): void;
  /** Called for any topic that was deleted. */
  forget(topic: string): void;
}

/** Reads that may go to several brokers at once. */
const hedgedApis: ReadonlySet<number> = new Set(
  [
    apis.metadata,
    apis.findCoordinator,
    apis.describeConfigs,
    apis.describeAcls,
    apis.describeClientQuotas,
    apis.describeUserScramCredentials,
  ].map(({ key }) => key),
);

/** The client's internal interface to the cluster: metadata, connections and request routing. */
export class ClusterLink {
  readonly settings: ClientSettings;
  readonly ports: ClientPorts;
  readonly view: ClusterView = new ClusterView();
  readonly telemetry: Telemetry;
  readonly metadataAge: MetadataAge;
  readonly provisionalTopics: ProvisionalTopics = new ProvisionalTopics();
  readonly watch: BrokerWatch;
  readonly failovers: Failovers = new Failovers();
  topicCreator: TopicCreator | undefined;
  /** Whether `timeoutMs` also ends a running attempt. In kafkajs, only the request timeout does. */
  endsAttempts = true;
  readonly #closed = createCallbackController();
  readonly #anyBroker: AnyBroker;
  readonly #connections: Connections;
  readonly #coordinators = new Coordinators((request) => this.callAnyBroker(apis.findCoordinator, request));
  readonly #metadata: MetadataLoader;
  #hasContact = false;

  constructor(bootstrap: readonly SocketAddress[], settings: ClientSettings, ports: ClientPorts) {
    this.settings = settings;
    this.ports = ports;
    this.telemetry = new Telemetry(settings, ports.clock, (topic) => this.view.topic(topic)?.isQueue === true);
    const { view } = this;
    this.watch = new BrokerWatch({
      clock: ports.clock,
      view,
      connections: () => this.#connections.watched,
      hasOther: (address) => this.#anyBroker.hasOther(address),
      refresh: () => this.refresh(),
      refreshedAtMs: () => this.metadataAge.currentAtMs,
      ping: (address) => this.#anyBroker.ping(address),
      describeExpiry: () => describeExpiry(settings.tls, ports.clock.wallTimeMs()),
    });
    this.#connections = new Connections(settings, ports, this.watch);
    this.#anyBroker = new AnyBroker(bootstrap, {
      ports,
      view,
      connections: this.#connections,
      watch: this.watch,
      admit: (connection) => this.admit?.(connection),
      onDemotion: (demoted) => {
        this.#coordinators.forgetAt((address) => formatAddress(address) === demoted);
        void this.metadataAge.tryRefresh();
      },
    });
    this.#metadata = new MetadataLoader(
      async (request) => {
        const response = await this.call('any', apis.metadata, request);
        return withoutStaleIds(this.view, response, (names) => this.#anyBroker.querySeveral(names));
      },
      (response) => {
        this.view.apply(response);
        for (const name of this.#metadata.takeUnused(response, ports.clock.monotonicMs()))
          void this.#forgetIfMissing(name);
      },
      (topic) => settings.autoCreateTopics && !this.topicCreator?.has(topic),
    );
    this.metadataAge = new MetadataAge(settings, ports, () => this.#loadMetadata());
  }

  /** Lets a subclass refuse the connections of requests to any broker, which do not pass through {@link connect}. */
  protected admit?(connection: BrokerConnection): Promise<void>;

  async #loadMetadata(): Promise<void> {
    const { view } = this;
    const askedAtMs = this.ports.clock.monotonicMs();
    await this.#metadata.refresh();
    this.#coordinators.forgetAt((address) => view.hasDeparted(formatAddress(address)));
    this.watch.leaveDeparted(askedAtMs);
    this.failovers.note(view.departures + view.leaderChanges);
  }

  get isClosed(): boolean {
    return this.#closed.signal.aborted;
  }

  /**
   * Sends one request to the responsible broker, without retries. The caller handles error codes in the response.
   *
   * @throws ClientError; `retriable` if {@link retry} should retry it
   */
  async call<A extends Api>(
    target: Target,
    api: A,
    request: RequestFor<A>,
    { connectionId = 'requests', ...limits }: CallOptions = {},
  ): Promise<ResponseOf<A>> {
    if (target === 'any' && hedgedApis.has(api.key)) return this.callAnyBroker(api, request, limits);
    const isMoved = limits.isMoved ?? this.isMovedFor(target);
    const connection = await this.connect(target, connectionId, isMoved);
    try {
      const sentAtMs = this.ports.clock.monotonicMs();
      const response = await connection.call(api, request, { ...limits, isMoved });
      if (target === 'any' || target === 'controller') this.#anyBroker.noteDuration(connection, sentAtMs);
      this.#hasContact = true;
      return response;
    } catch (thrown) {
      if (typeof target === 'object' && 'coordinator' in target) this.forgetCoordinator(target.coordinator, target.key);
      throw thrown;
    }
  }

  isMovedFor(target: Target): IsMoved | undefined {
    const { view } = this;
    if (target === 'any') {
      // A bootstrap address may be another name of the broker that has left.
      const { departures } = view;
      return (address) => view.idOf(address) === undefined && view.departures > departures;
    }
    if (typeof target !== 'object' || !('coordinator' in target)) return undefined;
    return async (address) => {
      const current = formatAddress(await this.#coordinators.lookUp(target.coordinator, target.key));
      return current !== address && !view.hasDeparted(current);
    };
  }

  /** Connects to a broker, for example to learn which API versions it supports. @throws ClientError */
  async connect(
    target: Target,
    connectionId: ConnectionId = 'requests',
    isMoved: IsMoved | undefined = this.isMovedFor(target),
  ): Promise<BrokerConnection> {
    if (this.isClosed) throw closedError();
    if (target === 'any') {
      // Only a client that has seen the list of brokers can notice that one has left it.
      if (this.view.brokers.size === 0 && this.#hasContact) await this.refresh();
      return this.#anyBroker.connect();
    }
    if (target === 'controller') {
      // A StreamBus broker names itself, so a refresh leads away from a slow one.
      const known = this.view.brokers.get(this.view.controller ?? -1);
      if (known === undefined || this.#anyBroker.isAvoided(formatAddress(known))) await this.refresh();
      const { controller } = this.view;
      return controller === undefined ? this.#anyBroker.connect() : this.connect({ broker: controller }, connectionId);
    }
    if ('broker' in target)
      return this.#connections.get(await this.#addressOf(target.broker), connectionId, { isMoved });
    const { coordinator, key } = target;
    const address = await this.#coordinators.find(coordinator, key);
    try {
      return await this.#connections.get(address, connectionId, { isMoved });
    } catch (thrown) {
      this.forgetCoordinator(coordinator, key);
      throw thrown;
    }
  }

  /** Opens a connection that is not shared, and that the caller closes. @throws ClientError */
  openConnection(address: SocketAddress, signal: AbortSignal, isMoved: IsMoved): Promise<BrokerConnection> {
    return this.#connections.open(address, signal, isMoved);
  }

  /** Reserves dedicated connections for a user of long-polling requests. Close them with {@link releaseConnection}. */
  reserveConnection(kind: 'fetch' | 'group'): ConnectionId {
    return this.#connections.reserveConnection(kind);
  }

  releaseConnection(connectionId: ConnectionId): void {
    this.#connections.releaseConnection(connectionId);
  }

  /** Makes the next request look up the coordinator again. Call it after `NOT_COORDINATOR`. */
  forgetCoordinator(type: CoordinatorType, key: string): void {
    this.#coordinators.forget(type, key);
  }

  /**
   * Loads the metadata of all topics in use.
   *
   * @param needed - topics that may be created again if they were deleted, because records wait for them
   * @throws ClientError
   */
  async refresh(needed: readonly string[] = []): Promise<void> {
    if (this.isClosed) throw closedError();
    for (const topic of needed) this.#metadata.need(topic);
    await this.metadataAge.refresh();
    for (const topic of needed) if (this.view.isMissing(topic)) this.topicCreator?.create(topic);
  }

  /**
   * Retries an attempt with exponential backoff while it throws retriable errors, until the timeout. Before any broker
   * has responded, the timeout is at most `connectTimeoutMs`, because the address is probably wrong, unless the
   * application has asked to wait forever.
   *
   * @param what - for the error message: `create the topic orders`
   * @throws ClientError the first non-retriable error, or the last error at the timeout
   */
  retry<T>(what: string, attempt: () => Promise<T>, options: RetryOptions = {}): Promise<T> {
    const { timeoutMs: overallMs, connectTimeoutMs } = this.settings;
    const { timeoutMs = overallMs } = options;
    const firstMs = Number.isFinite(overallMs) ? Math.min(timeoutMs, connectTimeoutMs) : timeoutMs;
    // The deadline is extended if a broker responds to any other request meanwhile.
    const retryMs = (): number => (this.#hasContact ? timeoutMs : firstMs);
    // A shorter internal timeout must not end an attempt, or none would succeed on a slow link.
    const limitMs = this.endsAttempts ? Math.max(timeoutMs, overallMs) : Number.POSITIVE_INFINITY;
    return retryUntilDeadline(what, this, retryMs, limitMs, options, attempt);
  }

  /**
   * Waits for a promise of the application, such as a codec's: for `timeoutMs`, or `requestTimeoutMs` if that is
   * infinite, and no longer than the client is open.
   *
   * @param name - for the error message: `the value codec of orders`
   * @throws ClientError `CLIENT_TIMEOUT` or `CLIENT_CLOSED`; the error of the promise
   */
  awaitCallback<T>(name: string, result: PromiseLike<T>): Promise<T> {
    const { timeoutMs: overallMs, requestTimeoutMs } = this.settings;
    const timeoutMs = Number.isFinite(overallMs) ? overallMs : requestTimeoutMs;
    const timeoutError = (): ClientError =>
      new ClientError('CLIENT_TIMEOUT', `${name} has not finished within ${timeoutMs} ms`, { retriable: true });
    return withDeadline(result, { clock: this.ports.clock, timeoutMs, timeoutError, signal: this.#closed.signal });
  }

  /**
   * Returns a topic with its partitions, and keeps its metadata up to date from then on.
   *
   * @throws ClientError `CLIENT_TOPIC_MISSING`, `CLIENT_DENIED`, or as {@link retry}
   */
  async topic(
    name: string,
    { mayCreate = false, partition = 0, newTopicMs = defaultNewTopicMs, ...options }: TopicOptions = {},
  ): Promise<TopicView> {
    this.#metadata.want(name, mayCreate);
    const existing = (): TopicView | undefined => (this.view.isMissing(name) ? undefined : this.view.topic(name));
    const known = existing();
    if (known?.partitions[partition] !== undefined) {
      this.keepFresh();
      return known;
    }
    const { clock } = this.ports;
    const what = `find the topic ${name}`;
    let missingSinceMs: number | undefined;
    const load = async (): Promise<TopicView> => {
      await this.refresh(mayCreate ? [name] : []);
      const topic = existing();
      if (topic?.partitions[partition] !== undefined) return topic;
      const error = protocolError(`cannot ${what}`, this.view.errorOf(name) || errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
      if (error.code !== 'CLIENT_TOPIC_MISSING') throw error;
      missingSinceMs ??= clock.monotonicMs();
      if (clock.monotonicMs() - missingSinceMs < newTopicMs) throw error;
      const isMissing = await this.isMissing(name, partition);
      const late = existing();
      if (late?.partitions[partition] !== undefined) return late;
      if (!isMissing) throw error;
      if (this.view.topic(name) === undefined) this.#metadata.drop(name);
      throw new ClientError('CLIENT_TOPIC_MISSING', describeMissing(name, partition, topic), { cause: error });
    };
    return this.retry(what, load, { ...options, newTopicMs: Number.POSITIVE_INFINITY });
  }

  /**
   * Loads the metadata of topics, and keeps it up to date from then on. Errors of single topics are recorded in the
   * view.
   * @throws ClientError
   */
  async follow(names: readonly string[], mayCreate: boolean): Promise<void> {
    for (const name of names) this.#metadata.want(name, mayCreate);
    await this.refresh(mayCreate ? names : []);
  }

  /** Replaces the addresses that are tried when no known broker responds. */
  replaceBootstrap(addresses: readonly SocketAddress[]): void {
    this.#anyBroker.bootstrap = addresses;
  }

  /**
   * Makes a link to the same cluster with connections of its own, which logs nothing. Background work uses and closes
   * it, because a shared connection would stay open afterwards and keep the process alive.
   */
  fork(): ClusterLink {
    const addresses = [...this.view.brokers.values(), ...this.#anyBroker.bootstrap];
    return new ClusterLink(addresses, this.settings, { ...this.ports, logger: silentLogger });
  }

  /** Called after a topic was deleted. */
  forgetTopic(name: string): void {
    this.provisionalTopics.delete(name);
    this.#metadata.drop(name);
    this.view.forget(name);
    this.topicCreator?.forget(name);
  }

  close(): void {
    this.#closed.abort(closedError());
    this.watch.close();
    this.#connections.close();
  }

  /** Refreshes stale metadata in the background. */
  keepFresh(): void {
    this.metadataAge.keepFresh();
  }

  async #forgetIfMissing(name: string): Promise<void> {
    const isMissing = await this.isMissing(name, 0);
    if (isMissing && this.#metadata.isUnused(name)) this.forgetTopic(name);
  }

  async #addressOf(broker: number): Promise<SocketAddress> {
    if (!this.view.brokers.has(broker)) await this.refresh();
    const address = this.view.brokers.get(broker);
    if (address !== undefined) return address;
    throw new ClientError('CLIENT_UNREACHABLE', `the cluster has no broker ${broker}`, { retriable: true });
  }

  /**
   * Sends a request to any broker, and to further ones while none responds, as after a power loss. The request must be
   * safe to repeat.
   */
  async callAnyBroker<A extends Api>(api: A, request: RequestFor<A>, limits?: CallLimits): Promise<ResponseOf<A>> {
    if (this.isClosed) throw closedError();
    const response = await this.#anyBroker.call(api, request, limits);
    this.#hasContact = true;
    return response;
  }

  /** Whether other brokers confirm that a partition does not exist. False while too few of them respond. */
  async isMissing(name: string, partition: number): Promise<boolean> {
    if (this.view.brokers.size < 2) return true;
    const responses = await this.#anyBroker.querySeveral([name]);
    const received = responses.filter((response) => response !== undefined);
    const found = received.filter(({ topics }) => (topics[0]?.partitions.length ?? 0) > partition);
    for (const response of found) this.view.apply(await withoutStaleIds(this.view, response, async () => responses));
    return found.length === 0 && received.length > responses.length / 2;
  }
}

function describeMissing(name: string, partition: number, topic: TopicView | undefined): string {
  return topic === undefined
    ? `the topic ${name} does not exist`
    : `the topic ${name} has no partition ${partition}; it has ${topic.partitions.length}, from 0`;
}
