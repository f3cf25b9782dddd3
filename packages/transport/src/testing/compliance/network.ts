import { type SocketAddress, withDeadline } from '@streambus/runtime';
import type { AnyChannel, Channel } from '../../api/channel.ts';
import type { ChannelMetrics, PeerMetrics } from '../../api/metrics.ts';
import type { NodeId, Peer, TransportOptions } from '../../api/options.ts';
import type { Transport } from '../../api/transport.ts';
import { check } from './checks.ts';
import type { TransportComplianceContext } from './context.ts';

/** Timeout for an expected event. */
const deadlineMs = 10_000;

/** The polling interval for values that have no event, such as metrics. */
const lookEveryMs = 10;

/** The options that a case sets in addition to the defaults of {@link ComplianceNetwork}. */
export type NodeOptions = Partial<TransportOptions> & Pick<TransportOptions, 'nodeId' | 'channels'>;

/** A transport, with a record of its events and received messages. */
export class ComplianceNode {
  readonly transport: Transport;
  /** The events of its listener, such as `up 2`, `down 2 stopped`, `gone 2`, `unreachable 2`, `room 2 text`. */
  readonly events: string[] = [];
  /** Why attempts to connect failed, such as `2 wrong-cluster`. */
  readonly failures: string[] = [];
  /** Why messages were dropped, such as `2 queue-full`. */
  readonly losses: string[] = [];
  /** The messages received on all channels. */
  readonly received: { readonly from: NodeId; readonly channel: string; readonly message: unknown }[] = [];
  readonly #onChange: () => void;

  constructor(transport: Transport, channels: readonly AnyChannel[], onChange: () => void) {
    this.transport = transport;
    this.#onChange = onChange;
    for (const channel of channels) this.receives(channel);
    transport.subscribe({
      onPeerUp: ({ id }) => this.#hear(`up ${id}`),
      onPeerDown: (id, reason) => this.#hear(`down ${id} ${reason}`),
      onPeerGone: (id) => this.#hear(`gone ${id}`),
      onConnectFailed: (id, { failure }) => {
        this.failures.push(`${id} ${failure}`);
        this.#onChange();
      },
      onUnreachable: (id, cause) => {
        this.losses.push(`${id} ${cause}`);
        this.#hear(`unreachable ${id}`);
      },
      onRoom: (id, channel) => this.#hear(`room ${id} ${channel}`),
    });
  }

  get id(): NodeId {
    return this.transport.nodeId;
  }

  /** This node as an entry for another node's peer list. The node must be started. */
  get asPeer(): Peer {
    const { address } = this.transport;
    check(address !== undefined, `node ${this.id} listens, so it has an address when it has started`);
    return { id: this.id, address };
  }

  receives(channel: AnyChannel): void {
    this.transport.receive(channel, (from, message) => {
      this.received.push({ from, channel: channel.name, message });
      this.#onChange();
    });
  }

  /** Counts the recorded events that start with this prefix. */
  heard(beginning: string): number {
    return this.events.filter((event) => event === beginning || event.startsWith(`${beginning} `)).length;
  }

  /** The messages that arrived on a channel, in their order. */
  messages<Message>(channel: Channel<Message>, from?: NodeId): Message[] {
    return this.received
      .filter((one) => one.channel === channel.name && (from === undefined || one.from === from))
      .map((one) => one.message as Message);
  }

  peerMetrics(id: NodeId): PeerMetrics {
    const metrics = this.transport.metrics().peers.find((peer) => peer.id === id);
    check(metrics !== undefined, `the metrics of node ${this.id} name its peer ${id}`);
    return metrics;
  }

  channelMetrics(id: NodeId, channel: AnyChannel): ChannelMetrics {
    const metrics = this.peerMetrics(id).channels[channel.name];
    check(metrics !== undefined, `the metrics of peer ${id} at node ${this.id} name the channel '${channel.name}'`);
    return metrics;
  }

  #hear(event: string): void {
    this.events.push(event);
    this.#onChange();
  }
}

/** The nodes of a case, and how it waits for them. */
export class ComplianceNetwork {
  readonly context: TransportComplianceContext;
  readonly #nodes: ComplianceNode[] = [];
  #changed = Promise.withResolvers<void>();

  constructor(context: TransportComplianceContext) {
    this.context = context;
  }

  /** An address on which nothing is listening. */
  get nowhere(): SocketAddress {
    return { host: this.context.listen.host, port: this.context.unusedPort ?? 1 };
  }

  /** Creates a node, without starting it. It has handlers for all its channels except those in `silent`. */
  node(options: NodeOptions, silent: readonly AnyChannel[] = []): ComplianceNode {
    const transport = this.context.createTransport({
      clusterId: 'compliance',
      listen: this.context.listen,
      minBackoffMs: 20,
      maxBackoffMs: 200,
      ...options,
    });
    const received = options.channels.filter((channel) => !silent.includes(channel));
    const node = new ComplianceNode(transport, received, () => this.#wake());
    this.#nodes.push(node);
    return node;
  }

  /** Creates and starts nodes with these ids and channels, connected in a full mesh. */
  async connected(ids: readonly NodeId[], channels: readonly AnyChannel[]): Promise<ComplianceNode[]> {
    const nodes = ids.map((nodeId) => this.node({ nodeId, channels }));
    await this.connect(nodes);
    return nodes;
  }

  async pair(
    channels: readonly AnyChannel[],
    options: Partial<TransportOptions> = {},
  ): Promise<[ComplianceNode, ComplianceNode]> {
    const low = this.node({ nodeId: 1, channels, ...options });
    const high = this.node({ nodeId: 2, channels, ...options });
    await this.connect([low, high]);
    return [low, high];
  }

  /** Starts nodes, makes them each other's peers, and waits until all are connected. */
  async connect(nodes: readonly ComplianceNode[]): Promise<void> {
    for (const { transport } of nodes) await transport.start();
    for (const { transport } of nodes) transport.setPeers(nodes.map(({ asPeer }) => asPeer));
    await this.untilUp(nodes);
  }

  async untilUp(nodes: readonly ComplianceNode[]): Promise<void> {
    await this.until(`the nodes ${nodes.map(({ id }) => id).join(', ')} are connected, each with each`, () =>
      nodes.every(({ transport }) => transport.connectedPeers().length === nodes.length - 1),
    );
  }

  async untilHeard(node: ComplianceNode, event: string, times = 1): Promise<void> {
    await this.until(`node ${node.id} hears '${event}' (${times})`, () => node.heard(event) >= times);
  }

  /** Waits until `count` messages have arrived on a channel. */
  async untilReceived(node: ComplianceNode, channel: AnyChannel, count: number, from?: NodeId): Promise<void> {
    await this.until(`node ${node.id} receives ${count} messages on '${channel.name}'`, () => {
      return node.messages(channel, from).length >= count;
    });
  }

  async until(what: string, condition: () => boolean): Promise<void> {
    const { clock } = this.context;
    const endMs = clock.monotonicMs() + deadlineMs;
    while (!condition()) {
      check(clock.monotonicMs() < endMs, `after ${deadlineMs} ms it is not so that ${what}; ${this.#whatHappened()}`);
      await withDeadline(this.#changed.promise, { clock: this.context.clock, timeoutMs: lookEveryMs });
    }
  }

  async stop(): Promise<void> {
    await Promise.all(this.#nodes.map(({ transport }) => transport.stop()));
  }

  #wake(): void {
    this.#changed.resolve();
    this.#changed = Promise.withResolvers();
  }

  #whatHappened(): string {
    return this.#nodes
      .map(({ id, events, received }) => `node ${id} heard [${events.join(', ')}] and received ${received.length}`)
      .join('; ');
  }
}
