import type { Cluster } from '../cluster/cluster.ts';
import type { Configuration } from '../setup/configuration.ts';
import type { World } from '../world/world.ts';
import type { Checker } from './checker.ts';

/** What is looked at. */
export interface GaugesParts {
  readonly world: World;
  readonly cluster: Cluster;
  readonly configuration: Configuration;
  readonly checker: Checker;
}

const everyUs = 1_000_000;
/** A command without its ballast, and its number in a session. */
const proposalOverheadBytes = 64;

/** Looks, once in a virtual second, at everything that can be counted. */
export function lookAtGauges(parts: GaugesParts): void {
  const { world, cluster, configuration, checker } = parts;
  world.after(everyUs, () => {
    for (const { watch, node, transport, channels } of cluster.lives) {
      if (channels === undefined) continue;
      const gauges = { status: node.status(), transport: transport.metrics() };
      const maxProposalBytes = configuration.clients.maxBallastBytes + proposalOverheadBytes;
      checker.onGauges(watch, { ...gauges, node: configuration.node, maxProposalBytes, channels: channels.all });
    }
    lookAtGauges(parts);
    return false;
  });
}
