import { type Clock, formatAddress } from '@streambus/runtime';
import type { Peer } from '@streambus/transport';
import { addressRule } from '../peers/address-rules.ts';
import { isAdmittedBy } from '../peers/connect-members.ts';
import { type EnrollmentSettings, redialMs } from './settings.ts';

const maxOutsiders = 64;

/** The only veto that ends. Peers recognize it by this text. */
export const listeningVeto = 'it listens for members of an existing cluster';

/**
 * The nodes outside `peers` that have dialed an empty node. Empty nodes do not dial, so these belong to a cluster, which
 * may have outgrown `peers`. They are never forgotten, because their silence would not show that it is gone.
 */
export class Outsiders {
  readonly #settings: EnrollmentSettings;
  readonly #clock: Clock;
  readonly #listensSinceMs: number;
  readonly #addresses = new Map<number, string>();

  constructor(settings: EnrollmentSettings, clock: Clock) {
    this.#settings = settings;
    this.#clock = clock;
    this.#listensSinceMs = clock.monotonicMs();
  }

  /** The transport has checked the node's clusterId and certificate. */
  onDialed({ id, address }: Peer): void {
    const hasRoom = this.#addresses.has(id) || this.#addresses.size < maxOutsiders;
    if (hasRoom && !(id in this.#settings.peers)) this.#addresses.set(id, formatAddress(address));
  }

  /** Those that this node trusts to admit it. */
  get contacts(): readonly (readonly [id: number, address: string])[] {
    const { admitsUnknown } = this.#settings;
    const [isAddress] = addressRule;
    return [...this.#addresses].filter(([id, address]) => isAddress(address) && isAdmittedBy(admitsUnknown, id));
  }

  /** Why this node must not found a cluster, even if all its peers are new. */
  get veto(): string | undefined {
    const [id] = this.#addresses.keys();
    if (id !== undefined)
      return `it was dialed by node ${id}, which is not in its peers, so a cluster exists (to found another, stop that node and restart the empty ones)`;
    const hasListened = this.#clock.monotonicMs() - this.#listensSinceMs >= redialMs;
    return hasListened ? undefined : listeningVeto;
  }
}
