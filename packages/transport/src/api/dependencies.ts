import { type Clock, type Logger, type Network, type Random, silentLogger, type Tls } from '@streambus/runtime';
import { createNodeNetwork, createNodeTls, nodeClock, nodeRandom } from '@streambus/runtime/node';

/** The environment of a transport. The defaults are Node's; a simulation passes its own. */
export interface TransportDependencies {
  readonly clock?: Clock;
  readonly random?: Random;
  readonly network?: Network;
  /** Secures the connections of `network`, so it has a default only if `network` is not given. */
  readonly tls?: Tls;
  /** Default: silent. */
  readonly logger?: Logger;
}

export type ResolvedDependencies = Required<Omit<TransportDependencies, 'tls'>> & { readonly tls: Tls | undefined };

export function resolveDependencies(dependencies: TransportDependencies): ResolvedDependencies {
  const { clock = nodeClock, random = nodeRandom, logger = silentLogger, network, tls } = dependencies;
  if (network !== undefined) return { clock, random, logger, network, tls };
  return { clock, random, logger, network: createNodeNetwork(), tls: tls ?? createNodeTls() };
}
