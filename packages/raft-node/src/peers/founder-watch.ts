import type { WarningCode } from '@streambus/runtime';
import type { RaftNode } from '../api/raft-node.ts';
import { memberIds } from '../storage/member-ids.ts';
import type { AddressExchange } from './address-exchange.ts';
import type { DiscoveryTransport } from './peer-discovery.ts';

export interface FounderWatchDependencies {
  readonly node: Pick<RaftNode, 'status'>;
  readonly transport: DiscoveryTransport;
  readonly exchange: AddressExchange;
  /** Warns once for each code. */
  readonly warn: (message: string, fields: { code: WarningCode }) => void;
}

const intervalTicks = 10;

/**
 * A node that founds a cluster alone takes a lost directory for its first start, and accepts writes until a member
 * dials it. So it warns while it has such options, and the members dial it without a long backoff.
 */
export class FounderWatch {
  readonly #parts: FounderWatchDependencies;
  #ticks = 0;

  constructor(parts: FounderWatchDependencies) {
    this.#parts = parts;
  }

  onTick(): void {
    if (++this.#ticks % intervalTicks !== 0) return;
    const { node, transport, exchange, warn } = this.#parts;
    const { nodeId, members, applied, commit } = node.status();
    const others = memberIds(members).filter((id) => id !== nodeId);
    const firstVoters = exchange.firstVoters();
    const founder = others.find((id) => id === firstVoters[0]);
    if (founder !== undefined && firstVoters.length === 1) transport.redial?.(founder);
    // While the log is replayed, the membership may name nodes that were removed long ago.
    if (!exchange.foundsAlone || others.length === 0 || applied < commit) return;
    warn(
      `node ${nodeId} has other members, but would found a second cluster if it lost its directory; start it with whenEmpty: 'join' from now on (for createRaftNode, in the option storage)`,
      { code: 'SB_RAFT_FOUNDS_ALONE' },
    );
  }
}
