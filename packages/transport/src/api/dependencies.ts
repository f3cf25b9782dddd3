import {
  type Clock,
  checkArgument,
  checkFields,
  is,
  type Logger,
  type Network,
  type Random,
  silentLogger,
  type Tls,
} from '@streambus/runtime';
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

/** @param what - the call, for messages @throws TypeError */
export function resolveDependencies(what: string, dependencies: TransportDependencies): ResolvedDependencies {
  checkArgument('dependencies', dependencies, is.object);
  checkFields(what, dependencies, {
    clock: is.optional(is.clock),
    random: is.optional(is.random),
    network: is.optional(is.network),
    tls: is.optional(is.tls),
    logger: is.optional(is.withMethods('a logger', 'debug', 'info', 'warn', 'error', 'child')),
  });
  const { clock = nodeClock, random = nodeRandom, logger = silentLogger, network, tls } = dependencies;
  if (network !== undefined) return { clock, random, logger, network, tls };
  return { clock, random, logger, network: createNodeNetwork(), tls: tls ?? createNodeTls() };
}
