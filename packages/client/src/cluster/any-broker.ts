import { type Api, apis, type MetadataResponse, type ResponseOf } from '@streambus/kafka';
import { delay, fallbackTo, formatAddress, type SocketAddress, type Timer } from '@streambus/runtime';
import type { BrokerConnection, CallLimits, RequestFor } from '../connection/broker-connection.ts';
import type { ClientPorts } from '../connection/ports.ts';
import { isUnconfirmed } from '../connection/watched-connection.ts';
import { type BrokerWatch, overdueMs } from './broker-watch.ts';
import type { ClusterView } from './cluster-view.ts';
import { connectToAny } from './connect-to-any.ts';
import type { ConnectionId, Connections } from './connections.ts';

/** A broker may delay a response for up to a second during an election. */
const noResponseMs = 1500;
const maxBrokersToQuery = 5;
/** How long others are preferred to a broker that has failed, was slower than another, or had stale metadata. */
const avoidMs = 10_000;
/** An active client checks for demotions: sooner after a response that took `afterMs`, plus round trips. */
const demotionCheck = { afterMs: 50, intervalMs: 2000, calmIntervalMs: 5000 };
const hedged = { isHedged: true };

/** Lower ranks are asked first. */
const ranks = { healthy: 0, suspect: 1, avoided: 2, silent: 3 } as const;

export interface AnyBrokerDependencies {
  readonly ports: ClientPorts;
  readonly view: ClusterView;
  readonly connections: Connections;
  readonly watch: BrokerWatch;
  /** Rejects for a connection that must not be used. */
  admit(connection: BrokerConnection): Promise<void> | undefined;
  /** Called when a response shows a new demotion, which has outdated the known leaders and coordinators. */
  onDemotion(address: string): void;
}

/** Routes the requests that any broker can handle, away from brokers that are silent, slow or outdated. */
export class AnyBroker {
  /** All brokers may have moved since the last response, so these addresses remain candidates. */
  bootstrap: readonly SocketAddress[];
  readonly #dependencies: AnyBrokerDependencies;
  readonly #avoidedUntilMs = new Map<string, number>();
  #demoted: ReadonlySet<string> = new Set();
  #checkedAtMs = Number.NEGATIVE_INFINITY;
  #listedAtMs: number;

  constructor(bootstrap: readonly SocketAddress[], dependencies: AnyBrokerDependencies) {
    this.bootstrap = bootstrap;
    this.#dependencies = dependencies;
    this.#listedAtMs = dependencies.ports.clock.monotonicMs();
  }

  /** Whether there may be a broker besides this one. A single broker often has a second name as its bootstrap address. */
  hasOther(address: string): boolean {
    const { view } = this.#dependencies;
    if (view.brokers.size > 1 || this.bootstrap.length > 1) return true;
    return view.idOf(address) === undefined && !this.bootstrap.some((each) => formatAddress(each) === address);
  }

  isAvoided(address: string): boolean {
    const untilMs = this.#avoidedUntilMs.get(address) ?? Number.NEGATIVE_INFINITY;
    return this.#demoted.has(address) || this.#dependencies.ports.clock.monotonicMs() < untilMs;
  }

  /** @throws ClientError */
  connect(): Promise<BrokerConnection> {
    return this.#connect(this.#candidates(), () => 'requests');
  }

  /**
   * Sends a request to one broker, and to further ones while none responds. It must be safe to repeat. An outdated
   * response is returned only if no better one follows soon, as in a cluster that has lost its majority.
   */
  async call<A extends Api>(api: A, request: RequestFor<A>, limits: CallLimits = {}): Promise<ResponseOf<A>> {
    const { clock } = this.#dependencies.ports;
    const { promise, resolve, reject } = Promise.withResolvers<ResponseOf<A>>();
    const asked: string[] = [];
    const timers: Timer[] = [];
    let isOver = false;
    const ask = async (candidates: readonly SocketAddress[]): Promise<void> => {
      const connection = await this.#connect(candidates, (address) => this.#freeConnection(address));
      await this.#dependencies.admit(connection);
      if (isOver) return;
      const { address, roundTripMs } = connection;
      const count = asked.push(address);
      const baseMs = this.hasOther(address) ? overdueMs * count : noResponseMs;
      const delayMs = Math.ceil(baseMs + 2 * Math.min(roundTripMs, noResponseMs));
      // The first attempt reports a failure.
      const hedge = clock.setTimer(delayMs, () => void askNext(ranks.silent));
      timers.push(hedge);
      const sentAtMs = clock.monotonicMs();
      const response = await connection
        .call(api, request, { ...limits, ...hedged })
        .catch((thrown) => {
          asked.splice(asked.indexOf(address), 1);
          this.#avoid(address);
          throw thrown;
        })
        .finally(() => hedge.cancel());
      if (isOver) return;
      if (api.key !== apis.metadata.key) this.noteDuration(connection, sentAtMs);
      if (this.#noteResponse(address, api, response))
        for (const slower of asked.slice(0, asked.indexOf(address))) this.#avoid(slower);
      else {
        timers.push(clock.setTimer(delayMs, () => resolve(response)));
        await askNext(ranks.avoided);
      }
      resolve(response);
    };
    const askNext = async (maxRank: number): Promise<void> => {
      const others = this.#candidates(maxRank).filter((each) => !asked.includes(formatAddress(each)));
      if (others.length === 0 || asked.length >= maxBrokersToQuery) return;
      const hasFailed = await ask(others).then(() => false, fallbackTo(true));
      if (hasFailed && !isOver) timers.push(clock.setTimer(overdueMs, () => void askNext(maxRank)));
    };
    ask(this.#candidates()).catch(reject);
    return await promise.finally(() => {
      isOver = true;
      for (const timer of timers) timer.cancel();
    });
  }

  /**
   * Requests metadata from several brokers, because one with a hung disk or a network partition can have stale metadata.
   *
   * @returns undefined for each that has not responded in time, or is demoted and not needed for a majority
   */
  async querySeveral(names: readonly string[]): Promise<readonly (MetadataResponse | undefined)[]> {
    const { ports, view, connections } = this.#dependencies;
    const request = { topics: names.map((name) => ({ name })), allowAutoTopicCreation: false };
    const settled = new AbortController();
    const ignore = (): undefined => undefined;
    const late = delay(ports.clock, noResponseMs, settled.signal).then(ignore, ignore);
    const query = async (address: SocketAddress) => {
      const connection = await connections.get(address, this.#freeConnection(address));
      await this.#dependencies.admit(connection);
      return connection.call(apis.metadata, request);
    };
    const brokers = this.#shuffled([...view.brokers.values()]).slice(0, maxBrokersToQuery);
    const quick = brokers.filter((address) => !this.#demoted.has(formatAddress(address)));
    const asked = quick.length > brokers.length / 2 ? quick : brokers;
    const responses = brokers.map(async (address) =>
      asked.includes(address) ? await Promise.race([query(address).catch(ignore), late]) : undefined,
    );
    return await Promise.all(responses).finally(() => settled.abort());
  }

  /** A client whose calls need no metadata would otherwise never learn of a demotion, and return to that broker. */
  noteDuration({ address, roundTripMs }: BrokerConnection, sentAtMs: number): void {
    const nowMs = this.#dependencies.ports.clock.monotonicMs();
    const isCurrent = nowMs - this.#listedAtMs < demotionCheck.calmIntervalMs;
    if (isCurrent && nowMs - sentAtMs < demotionCheck.afterMs + 2 * roundTripMs) return;
    if (nowMs - this.#checkedAtMs < demotionCheck.intervalMs || !this.hasOther(address)) return;
    this.#checkedAtMs = nowMs;
    this.call(apis.metadata, { topics: [] }).catch(fallbackTo(undefined));
  }

  /** Sends a cheap request to one broker. @throws ClientError */
  async ping(address: SocketAddress): Promise<void> {
    const connection = await this.#dependencies.connections.get(address, this.#freeConnection(address));
    await connection.ping();
  }

  /** @returns false if the response may be outdated */
  #noteResponse(source: string, api: Api, response: object): boolean {
    const { view, ports, onDemotion } = this.#dependencies;
    const metadata = api.key === apis.metadata.key ? (response as MetadataResponse) : undefined;
    // A client that only makes admin calls never refreshes its view, but needs other brokers to turn to.
    if (metadata !== undefined && view.brokers.size === 0) view.apply({ ...metadata, topics: [] });
    if (metadata === undefined ? isUnconfirmed(response) : view.isStale(metadata)) {
      this.#avoid(source);
      return false;
    }
    if (metadata === undefined) return true;
    // A view that is never refreshed keeps a fenced broker, and the client would keep trying it.
    const listed = new Set(metadata.brokers.map(({ nodeId }) => nodeId));
    for (const [id, address] of view.brokers) if (!listed.has(id)) this.#avoid(formatAddress(address));
    this.#avoidedUntilMs.delete(source);
    this.#listedAtMs = ports.clock.monotonicMs();
    const before = this.#demoted;
    this.#demoted = new Set(
      metadata.brokers.filter(({ nodeId }) => metadata.demotedBrokers?.includes(nodeId)).map(formatAddress),
    );
    for (const address of this.#demoted) if (!before.has(address)) onDemotion(address);
    return true;
  }

  #avoid(address: string): void {
    const nowMs = this.#dependencies.ports.clock.monotonicMs();
    for (const [other, untilMs] of this.#avoidedUntilMs) if (untilMs <= nowMs) this.#avoidedUntilMs.delete(other);
    this.#avoidedUntilMs.set(address, nowMs + avoidMs);
  }

  #connect(
    candidates: readonly SocketAddress[],
    idOf: (address: SocketAddress) => ConnectionId,
  ): Promise<BrokerConnection> {
    const { ports, connections } = this.#dependencies;
    return connectToAny(candidates, ports.clock, (address) => connections.get(address, idOf(address), hedged));
  }

  #freeConnection(address: SocketAddress): ConnectionId {
    const { connections, watch } = this.#dependencies;
    if (connections.opened(address, 'lookups') !== undefined) return 'lookups';
    const shared = connections.opened(address, 'requests');
    // A link that an upload may be saturating gets no further connection. A write that is only held up ends at the failover.
    if (shared?.isUploading || !this.hasOther(formatAddress(address))) return 'requests';
    return watch.expectsFailover || (shared?.silentMs ?? 0) >= overdueMs ? 'lookups' : 'requests';
  }

  /** All addresses, the most promising first. */
  #candidates(maxRank: number = ranks.silent): SocketAddress[] {
    const { view, connections, watch } = this.#dependencies;
    const suspects = watch.suspects();
    const all = [...this.#shuffled([...view.brokers.values()]), ...this.#shuffled(this.bootstrap)];
    const rated = Array.from(new Map(all.map((address) => [formatAddress(address), address])), ([name, address]) => {
      const rank = this.#rankOf(name, address, suspects);
      const opened = connections.opened(address, 'lookups') ?? connections.opened(address, 'requests');
      // Suspects take turns, because one that is cut off from its peers responds at once and knows nothing new.
      return { address, rank, waitMs: rank === ranks.suspect ? 0 : (opened?.silentMs ?? overdueMs) };
    });
    return rated
      .filter(({ rank }) => rank <= maxRank)
      .sort((one, other) => one.rank - other.rank || one.waitMs - other.waitMs)
      .map(({ address }) => address);
  }

  #rankOf(name: string, address: SocketAddress, suspects: ReadonlySet<string>): number {
    const { view, connections } = this.#dependencies;
    if (view.hasDeparted(name) || connections.silentMs(address, 'lookups') >= overdueMs) return ranks.silent;
    if (this.isAvoided(name)) return ranks.avoided;
    // An unlisted bootstrap address may be another name of any broker.
    const mayBeSick = view.idOf(name) === undefined && suspects.size + this.#demoted.size > 0;
    return mayBeSick || suspects.has(name) ? ranks.suspect : ranks.healthy;
  }

  #shuffled<T>(items: readonly T[]): T[] {
    const { random } = this.#dependencies.ports;
    const left = [...items];
    const shuffled: T[] = [];
    while (left.length > 0) shuffled.push(...left.splice(random.below(left.length), 1));
    return shuffled;
  }
}
