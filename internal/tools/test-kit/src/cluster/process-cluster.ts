import { BrokerError } from '@streambus/broker-api';
import {
  type Clock,
  callSafely,
  checkArgument,
  is,
  type Network,
  type SocketAddress,
  type WithDefaults,
} from '@streambus/runtime';
import { freePort, nodeRandom } from '@streambus/runtime/node';
import {
  type BrokerConfig,
  developerPreset,
  formatSocketAddress,
  secretVariablesOf,
  settingsOf,
  usualReplicationFactor,
} from '@streambus/settings';
import type { Reaper, TemporaryDirectory } from '@streambus/supervisor';
import { type ChildBroker, maxLocalBrokers, PeerLinks, startChildBroker } from '@streambus/supervisor';
import { readRestartOptions } from '../controls/option-rules.ts';
import { BrokerControls } from '../controls/test-controls.ts';
import { ClusterAgents } from './cluster-agents.ts';
import { type BrokerAddresses, reserveAddresses } from './free-addresses.ts';
import type { RunningCluster, StartClusterOptions } from './running-cluster.ts';

export interface ProcessClusterDependencies {
  readonly script: string;
  readonly options: WithDefaults<StartClusterOptions, 'onLine'>;
  readonly directory: TemporaryDirectory | undefined;
  readonly reaper: Reaper;
  readonly dataDir: string;
  readonly clusterId: string;
  readonly addresses: ReadonlyMap<number, BrokerAddresses>;
  readonly network: Network;
  readonly clock: Clock;
}

/** See {@link RunningCluster}. */
export class ProcessCluster extends BrokerControls implements RunningCluster {
  readonly #dependencies: ProcessClusterDependencies;
  readonly #addresses: Map<number, BrokerAddresses>;
  /** The first brokers of the cluster. */
  readonly #first: readonly number[];
  /** Brokers that have never been ready with their current disk, and must join the running cluster. */
  readonly #joining = new Set<number>();
  /** Number of lost disks of a broker. */
  readonly #lostDisks = new Map<number, number>();
  readonly #links: PeerLinks;
  readonly #children = new Map<number, ChildBroker>();
  readonly #agents: ClusterAgents;
  #closed: Promise<void> | undefined;

  constructor(dependencies: ProcessClusterDependencies) {
    const agents = new ClusterAgents();
    super({ brokers: agents, ledger: agents.ledger, clock: dependencies.clock, random: nodeRandom });
    this.#agents = agents;
    this.#dependencies = dependencies;
    this.#addresses = new Map(dependencies.addresses);
    this.#first = [...dependencies.addresses.keys()];
    this.#links = new PeerLinks(dependencies.network, freePort);
    for (const [id, { peer }] of dependencies.addresses) this.#links.add(id, peer);
  }

  get ids(): readonly number[] {
    return [...this.#addresses.keys()];
  }

  get bootstrap(): string {
    return this.ids.map((id) => this.bootstrapOf(id)).join(',');
  }

  bootstrapOf(id: number): string {
    return formatSocketAddress(this.#addressesOf(id).kafka);
  }

  peerAddressOf(id: number): string {
    return formatSocketAddress(this.#peerAddress(id));
  }

  pidOf(id: number): number | undefined {
    return this.#running(id)?.pid;
  }

  async start(): Promise<void> {
    // Every broker needs a link to every other broker, including brokers that have not started yet.
    await Promise.all(this.ids.map((id) => this.#links.open(id)));
    await Promise.all(this.ids.map((id) => this.#start(id)));
  }

  async add(): Promise<number> {
    const id = Math.max(...this.ids) + 1;
    if (id > maxLocalBrokers) throw new RangeError(`there are ${id - 1} brokers; allowed: at most ${maxLocalBrokers}`);
    const [addresses] = (await reserveAddresses(1)).values();
    if (addresses === undefined) throw new RangeError('a broker has no addresses');
    this.#addresses.set(id, addresses);
    this.#links.add(id, addresses.peer);
    this.#joining.add(id);
    await this.#links.open(id);
    await this.#start(id);
    return id;
  }

  async kill(id: number): Promise<void> {
    await this.#end(id, 'SIGKILL');
  }

  async stop(id: number): Promise<void> {
    await this.#end(id, 'SIGTERM');
  }

  pause(id: number): void {
    this.#agents.pause(id);
    this.#running(id)?.signal('SIGSTOP');
  }

  resume(id: number): void {
    this.#running(id)?.signal('SIGCONT');
    this.#agents.resume(id);
  }

  async restart(id: number, options?: { readonly onNewDisk?: boolean }): Promise<void> {
    const { onNewDisk } = readRestartOptions(options);
    await this.kill(id);
    if (onNewDisk) {
      this.#lostDisks.set(id, (this.#lostDisks.get(id) ?? 0) + 1);
      this.#joining.add(id);
    }
    await this.#links.open(id);
    await this.#start(id);
  }

  partition(...groups: readonly (readonly number[])[]): void {
    this.#checkGroups(groups);
    this.heal();
    const groupOf = (id: number): number => groups.findIndex((group) => group.includes(id));
    for (const from of this.ids) {
      for (const to of this.ids) {
        const together = groupOf(from) >= 0 && groupOf(from) === groupOf(to);
        if (from !== to && !together) this.#links.cut(from, to);
      }
    }
  }

  cut(from: number, to: number): void {
    this.#addressesOf(from);
    this.#addressesOf(to);
    if (from === to) throw new RangeError(`from and to are both ${from}; allowed: two brokers`);
    this.#links.cut(from, to);
  }

  async isolate(id: number): Promise<void> {
    this.#addressesOf(id);
    for (const other of this.ids) {
      if (other === id) continue;
      this.#links.cut(id, other);
      this.#links.cut(other, id);
    }
    await this.#agents.isolate(id);
  }

  async moveLeader(topic: string, partition = 0, to?: number): Promise<void> {
    checkArgument('topic', topic, is.nonEmptyString);
    checkArgument('partition', partition, is.integer());
    if (to !== undefined) this.#addressesOf(to);
    await this.giveLeadership(topic, partition, to);
  }

  heal(): void {
    this.#links.heal();
    this.#agents.heal();
  }

  close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #close(): Promise<void> {
    this.#agents.isClosed = true;
    this.heal();
    for (const id of this.ids) this.resume(id);
    // Temporary data needs no clean shutdown, which takes brokers a third of a second.
    await Promise.all(
      this.ids.map((id) => (this.#dependencies.directory === undefined ? this.stop(id) : this.kill(id))),
    );
    await Promise.all(this.ids.map((id) => this.#links.close(id)));
    await this.#dependencies.directory?.remove();
    this.#dependencies.reaper.dismiss();
  }

  async #start(id: number): Promise<void> {
    const { options, reaper, clock } = this.#dependencies;
    if (this.#closed !== undefined) throw new BrokerError('BROKER_STOPPING', 'the cluster is closed');
    const child = startChildBroker(
      {
        script: this.#dependencies.script,
        args: this.#settings(id),
        isTested: true,
        environment: process.env,
        secrets: secretVariablesOf(options.config),
        reaper,
        readyTimeoutMs: options.readyTimeoutMs,
        onLine: (line) => callSafely('onLine', () => options.onLine?.(id, line)),
      },
      clock,
    );
    this.#children.set(id, child);
    this.#agents.connect(id, child.process);
    // Without a process, nothing must listen, as on a real machine.
    void child.ended.then(() => (this.#children.get(id) === child ? this.#links.close(id) : undefined));
    await child.ready;
    this.#agents.opened(id);
    this.#joining.delete(id);
  }

  async #end(id: number, signal: 'SIGKILL' | 'SIGTERM'): Promise<void> {
    const child = this.#running(id);
    child?.signal(signal);
    await child?.ended;
    await this.#links.close(id);
  }

  #checkGroups(groups: readonly (readonly number[])[]): void {
    const seen = new Set<number>();
    for (const group of groups) {
      if (!Array.isArray(group)) {
        throw new TypeError(`a group is ${String(group)}; allowed: arrays of brokers, such as partition([1], [2, 3])`);
      }
      for (const id of group) {
        this.#addressesOf(id);
        if (seen.has(id)) throw new RangeError(`broker ${id} is named twice; allowed: once in one group`);
        seen.add(id);
      }
    }
  }

  #running(id: number): ChildBroker | undefined {
    this.#addressesOf(id);
    const child = this.#children.get(id);
    return child?.isRunning === true ? child : undefined;
  }

  #addressesOf(id: number): BrokerAddresses {
    const addresses = this.#addresses.get(id);
    if (addresses === undefined) throw new RangeError(`there is no broker ${id}; allowed: ${this.ids.join(', ')}`);
    return addresses;
  }

  #peerAddress(id: number): SocketAddress {
    return this.#links.address(id) ?? this.#addressesOf(id).peer;
  }

  /**
   * Returns the settings with which a broker enters its cluster: as a founding member, by joining, or as a known
   * member.
   */
  #way(id: number, clusterId: string): Partial<BrokerConfig> {
    const contact = this.ids.find((other) => !this.#joining.has(other) && this.#running(other) !== undefined);
    if (this.#joining.has(id)) return contact === undefined ? {} : { join: this.#peerAddress(contact) };
    if (!this.#first.includes(id) || this.#lostDisks.has(id)) return {};
    return { clusterId, peers: this.#first.map((other) => ({ id: other, address: this.#peerAddress(other) })) };
  }

  #settings(id: number): readonly string[] {
    const { options, dataDir, clusterId } = this.#dependencies;
    const { kafka, peer } = this.#addressesOf(id);
    const adminListen = options.config?.adminListen;
    return settingsOf(
      {
        defaultReplicationFactor: usualReplicationFactor(this.#first.length),
        ...options.config,
        nodeId: id,
        ...this.#way(id, clusterId),
        peerListen: peer,
        peerAdvertise: this.#peerAddress(id),
        kafkaListen: kafka,
        adminListen:
          adminListen && adminListen.port > 0 ? { ...adminListen, port: adminListen.port + id - 1 } : adminListen,
        storage: 'disk',
        dataDir: `${dataDir}/broker-${id}${'-again'.repeat(this.#lostDisks.get(id) ?? 0)}`,
      },
      { ...developerPreset, 'log.format': 'json' },
    );
  }
}
