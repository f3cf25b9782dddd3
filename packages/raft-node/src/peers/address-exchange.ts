import { conforms, is, isJsonObject } from '@streambus/runtime';
import type { AnyChannel, Peer } from '@streambus/transport';
import { ProvisionalPeers } from './provisional-peers.ts';

/** Links the peer discovery of a node with its introductions, which carry addresses to and from other nodes. */
export class AddressExchange {
  /** The connected peers at the addresses that they have announced. Replaced, never changed. */
  connected: readonly Peer[] = [];
  /** Whether `forceNewCluster` has removed this node, which may still run in the original cluster. */
  wasLost: (id: number) => boolean = () => false;
  /** Whether it was lost, and its id has not been added again. */
  isLost: (id: number) => boolean = () => false;
  /** Whether this node was removed from the cluster, and has not been added again. */
  wasRemoved: (id: number) => boolean = () => false;
  /** Whether it was removed, and may not stay as a non-member either. Its connection only serves to tell it so. */
  isExcluded: (id: number) => boolean = () => false;
  /** The channels that guests of the transport may use. Empty until the node runs. */
  guestChannels: readonly AnyChannel[] = [];
  /** The connected guests. They neither get addresses nor refer other nodes. */
  readonly guests: Set<number> = new Set();
  readonly provisional: ProvisionalPeers = new ProvisionalPeers();
  /** The voters with which the cluster began; empty while they are not known. */
  firstVoters: () => readonly number[] = () => [];
  /** Whether this node's options would make it found a cluster alone on an empty directory. */
  foundsAlone = false;
  /** These provisional peers have turned out to be strangers. The others may be referred now. */
  onStrangers: ((ids: readonly number[]) => void) | undefined;
  /** A node has dialed, and was not admitted as a peer. */
  onNotAdmitted: ((peer: Peer) => void) | undefined;
  /** A peer has introduced itself with a directory that the entry at this index has admitted. */
  onEnrolled: ((peer: number, storageId: string, enrolledAt: number) => void) | undefined;
  onTick: (() => void) | undefined;
  onTold: ((peers: readonly Peer[]) => void) | undefined;

  /** @param told - from a peer's JSON */
  receive(from: number, told: unknown): void {
    if (!Array.isArray(told) || this.isExcluded(from) || this.guests.has(from)) return;
    const peers = told.filter(isPeer);
    this.provisional.noteReferrals(from, peers);
    this.onTold?.(peers);
  }
}

const exchanges = new WeakMap<object, AddressExchange>();

export function addressExchangeOf(node: object): AddressExchange {
  const exchange = exchanges.get(node) ?? new AddressExchange();
  exchanges.set(node, exchange);
  return exchange;
}

const [isId] = is.integer();

export function isPeer(value: unknown): value is Peer {
  return isJsonObject(value) && isId(value['id']) && conforms(value['address'], is.address);
}
