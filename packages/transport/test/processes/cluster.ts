import type { Peer } from '@streambus/transport';
import type { Namespaces } from '@streambus-testing/namespaces';
import { ObservedProcess, uniqueLoopbackHost } from '@streambus-testing/processes';
import { longTimeouts } from '../support/long-timeouts.ts';
import type { Commands, ProcessEvent, ProcessTransportOptions } from './transport-process.ts';

const program = new URL('./transport-process.ts', import.meta.url);

/** A process with one transport. */
export class TransportProcess extends ObservedProcess<Commands, ProcessEvent> {
  readonly id: number;

  constructor(id: number, namespace: string | undefined) {
    super(program, `node ${id}`, namespace === undefined ? {} : { namespace });
    this.id = id;
  }

  /** Waits for an event about a peer, from `mark` on. */
  about<Type extends ProcessEvent['type']>(peer: number, type: Type, mark = 0) {
    return this.event(type, (event: ProcessEvent) => event.id === peer, mark);
  }
}

/** Nodes with the ids from 1 on, on loopback or each in its network namespace. Disposal kills them. */
export class Cluster implements AsyncDisposable {
  readonly peers: readonly Peer[];
  readonly #namespaces: Namespaces | undefined;
  readonly #processes: TransportProcess[] = [];

  constructor(network: number | Namespaces) {
    if (typeof network === 'number') {
      const address = () => ({ host: uniqueLoopbackHost(), port: 7000 });
      this.peers = Array.from({ length: network }, (_, index) => ({ id: index + 1, address: address() }));
    } else {
      this.peers = network.peers;
      this.#namespaces = network;
    }
  }

  /** Starts the process of a node, without a transport. */
  spawn(id: number): TransportProcess {
    const node = new TransportProcess(id, this.#namespaces?.nameOf(id));
    this.#processes.push(node);
    return node;
  }

  optionsOf(nodeId: number): ProcessTransportOptions {
    const listen = this.peers[nodeId - 1]?.address;
    if (listen === undefined) throw new Error(`there is no node ${nodeId}`);
    const plaintext = this.#namespaces && { plaintext: 'anywhere-without-encryption' as const };
    const { peers } = this;
    return { clusterId: 'processes', nodeId, listen, peers, maxBackoffMs: 200, ...longTimeouts, ...plaintext };
  }

  async start(id: number, options: Partial<ProcessTransportOptions> = {}): Promise<TransportProcess> {
    const node = this.spawn(id);
    await node.call('start', { ...this.optionsOf(id), ...options });
    return node;
  }

  /** Starts two nodes, and waits until they are connected. The options apply to the first one only. */
  async startPair(id = 1, options: Partial<ProcessTransportOptions> = {}) {
    // The first one may have short timeouts, which must not run while the other process is starting.
    const other = await this.start(3 - id);
    const first = await this.start(id, options);
    await Promise.all([first.about(other.id, 'up'), other.about(id, 'up')]);
    return [first, other] as const;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#processes.map((node) => node.kill()));
  }
}
