import type { Clock, Network, Random, Tls } from '@streambus/runtime';
import { freePort } from '@streambus/runtime/node';
import { createTransport } from '@streambus/transport';
import {
  createMemoryTransportHub,
  type MemoryTransportHubOptions,
  type TransportComplianceContext,
} from '@streambus/transport/testing';
import { FaultyNetwork } from '../compliance-faults.ts';
import { ca } from '../tls/tls-node.ts';

type Faults = Required<Pick<TransportComplianceContext, 'disconnect' | 'kill' | 'cut' | 'heal'>>;

const unusedPort = await freePort();
const credentialsById = new Map<number, ReturnType<typeof ca.issue>>();

export function hubContext(options: MemoryTransportHubOptions): TransportComplianceContext {
  const hub = createMemoryTransportHub(options);
  return contextOf(options.clock, hub, (transportOptions) => hub.createTransport(transportOptions));
}

/** The real transport over a network, with TLS if that is given. */
export function networkContext(clock: Clock, random: Random, network: Network, tls?: Tls): TransportComplianceContext {
  const faulty = new FaultyNetwork(network, clock);
  return contextOf(clock, faulty, (options) => {
    const { nodeId } = options;
    const dependencies = { clock, random, network: faulty.viewOf(nodeId) };
    if (tls === undefined) return createTransport(options, dependencies);
    const credentials = credentialsById.get(nodeId) ?? ca.issue({ names: [`node-${nodeId}`] });
    credentialsById.set(nodeId, credentials);
    return createTransport({ ...options, tls: { credentials } }, { ...dependencies, tls: faulty.secureBy(tls) });
  });
}

function contextOf(
  clock: Clock,
  faults: Faults,
  createTransport: TransportComplianceContext['createTransport'],
): TransportComplianceContext {
  return {
    clock,
    listen: { host: '127.0.0.1', port: 0 },
    unusedPort,
    createTransport,
    disconnect: (one, other) => faults.disconnect(one, other),
    kill: (id) => faults.kill(id),
    cut: (one, other) => faults.cut(one, other),
    heal: (one, other) => faults.heal(one, other),
  };
}
