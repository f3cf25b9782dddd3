import type { Peer } from '@streambus/transport';
import type { Namespaces } from '@streambus-testing/namespaces';
import { ObservedProcess, ProcessCluster } from '@streambus-testing/processes';
import { longTimeouts } from '../support/long-timeouts.ts';
import type { Commands, ProcessEvent, ProcessTransportOptions } from './transport-process.ts';

const program = new URL('./transport-process.ts', import.meta.url);

/** A process with one transport. */
export class TransportProcess extends ObservedProcess<Commands, ProcessEvent> {
  readonly id: number;

  constructor(id: number, namespace: string | undefined) {
    super(program, `node ${id}`, { namespace });
    this.id = id;
  }

  /** Waits for an event about a peer, from `mark` on. */
  about<Type extends ProcessEvent['type']>(peer: number, type: Type, mark = 0) {
    return this.event(type, (event: ProcessEvent) => event.id === peer, mark);
  }
}

/** Nodes with the ids from 1 on, on loopback or each in its network namespace. */
export class Cluster extends ProcessCluster<TransportProcess> {
  readonly peers: readonly Peer[];

  constructor(network: number | Namespaces) {
    const isLoopback = typeof network === 'number';
    super(isLoopback ? {} : { network });
    this.peers = isLoopback ? Array.from({ length: network }, (_, index) => this.peerOf(index + 1)) : network.peers;
  }

  /** Starts the process of a node, without a transport. */
  spawn(id: number): TransportProcess {
    return this.add(id, new TransportProcess(id, this.namespaceOf(id)));
  }

  optionsOf(nodeId: number): ProcessTransportOptions {
    const listen = this.peerOf(nodeId).address;
    const plaintext = this.namespaceOf(nodeId) !== undefined && { plaintext: 'anywhere-without-encryption' as const };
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
}
