import type { SocketAddress } from '@streambus/runtime';
import type { Peer } from '../api/options.ts';

/** The addresses of a peer, and which of them is dialled next. */
export class PeerAddresses {
  /** The same object for as long as the address is the same. */
  current: SocketAddress;
  #peer: Peer;

  constructor(peer: Peer) {
    this.#peer = peer;
    this.current = peer.address;
  }

  /** A new first address is dialled next. Otherwise the present one stays, if it is still listed. */
  replace(peer: Peer): void {
    const isFirstNew = !isSameAddress(peer.address, this.#peer.address);
    this.#peer = peer;
    if (isSameAddress(this.current, peer.address)) return;
    if (isFirstNew || !this.#all().some((address) => isSameAddress(address, this.current))) this.current = peer.address;
  }

  /** Moves on to the next address. @returns whether there is another one */
  advance(): boolean {
    const all = this.#all();
    const next = all[(all.findIndex((address) => isSameAddress(address, this.current)) + 1) % all.length];
    if (next === undefined || isSameAddress(next, this.current)) return false;
    this.current = next;
    return true;
  }

  #all(): readonly SocketAddress[] {
    const { address, fallbackAddresses = [] } = this.#peer;
    const all = [address, ...fallbackAddresses];
    return all.filter((one, at) => all.findIndex((other) => isSameAddress(one, other)) === at);
  }
}

function isSameAddress(one: SocketAddress, other: SocketAddress): boolean {
  return one.host === other.host && one.port === other.port;
}
