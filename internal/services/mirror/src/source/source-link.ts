import { ClientError, type ClientPorts, type ClientSettings, ClusterLink, type Target } from '@streambus/client/parts';
import { apis, type MetadataResponse } from '@streambus/kafka';
import { formatAddress, type SocketAddress } from '@streambus/runtime';

type Connection = Awaited<ReturnType<ClusterLink['connect']>>;

const noTopics = { topics: [], allowAutoTopicCreation: false };
/** How many of the known brokers are asked whether the source cluster is still there. */
const maxKnownBrokers = 3;

/**
 * Sends requests only to brokers with the cluster id of the source. Another cluster can get the address of a broker, and
 * would respond for its own topics, groups and ACLs. Its metadata would then replace the addresses of all brokers.
 */
export class SourceLink extends ClusterLink {
  readonly #bootstrap: readonly SocketAddress[];
  readonly #clusterIds = new WeakMap<Connection, Promise<string | null>>();
  readonly #probes = new Set<ClusterLink>();
  #clusterId: string | null = null;
  #locating: Promise<void> | undefined;

  constructor(bootstrap: readonly SocketAddress[], settings: ClientSettings, ports: ClientPorts) {
    super(bootstrap, settings, ports);
    this.#bootstrap = bootstrap;
  }

  override async connect(...args: Parameters<ClusterLink['connect']>): Promise<Connection> {
    const connection = await super.connect(...args);
    await this.admit(connection, args[0]);
    return connection;
  }

  protected override async admit(connection: Connection, target: Target = 'any'): Promise<void> {
    const clusterId = await this.#clusterIdOf(connection);
    this.#clusterId ||= clusterId;
    if (!clusterId || clusterId === this.#clusterId) return;
    connection.close();
    if (typeof target === 'object' && 'coordinator' in target) this.forgetCoordinator(target.coordinator, target.key);
    this.#locating ??= this.#locate().finally(() => {
      this.#locating = undefined;
    });
    await this.#locating;
    const message = `another cluster responds at ${connection.address}; check advertised.listeners in the source, or pause and resume the mirror if its source was replaced`;
    throw new ClientError('CLIENT_UNREACHABLE', message, { retriable: true });
  }

  override close(): void {
    super.close();
    for (const probe of this.#probes) probe.close();
  }

  #clusterIdOf(connection: Connection): Promise<string | null> {
    const clusterId =
      this.#clusterIds.get(connection) ??
      connection.call(apis.metadata, noTopics).then(
        (response) => response.clusterId,
        (thrown: unknown) => {
          connection.close();
          throw thrown;
        },
      );
    this.#clusterIds.set(connection, clusterId);
    return clusterId;
  }

  /**
   * Loads the addresses of the brokers again. If the source no longer responds, a cluster at most of the bootstrap
   * addresses takes its place, because a restore changes the cluster id.
   */
  async #locate(): Promise<void> {
    const ask = async (addresses: readonly SocketAddress[]): Promise<readonly MetadataResponse[]> =>
      (await Promise.all(addresses.map((address) => this.#probe(address)))).flatMap((response) => response ?? []);
    const bootstrap = new Set(this.#bootstrap.map(formatAddress));
    const known = [...this.view.brokers.values()].filter((address) => !bootstrap.has(formatAddress(address)));
    const [configured, others] = await Promise.all([ask(this.#bootstrap), ask(known.slice(0, maxKnownBrokers))]);
    const hasMajority = ({ clusterId }: MetadataResponse): boolean =>
      configured.filter((other) => other.clusterId === clusterId).length > this.#bootstrap.length / 2;
    const source =
      [...configured, ...others].find(({ clusterId }) => clusterId === this.#clusterId) ?? configured.find(hasMajority);
    if (source === undefined) return;
    this.#clusterId = source.clusterId;
    this.view.apply(source);
  }

  /** @returns undefined if no broker responds at the address */
  async #probe(address: SocketAddress): Promise<MetadataResponse | undefined> {
    if (this.isClosed) return undefined;
    const probe = new ClusterLink([address], this.settings, this.ports);
    this.#probes.add(probe);
    try {
      return await probe.call('any', apis.metadata, noTopics);
    } catch (thrown) {
      if (!(thrown instanceof ClientError)) throw thrown;
      return undefined;
    } finally {
      this.#probes.delete(probe);
      probe.close();
    }
  }
}
