import type { Peer } from '@streambus/transport';

/**
 * The nodes that a joining node without `peers` has admitted, because any of them may be its future leader. It does not
 * refer them to others, and checks them again once it has joined.
 */
export class ProvisionalPeers {
  /** With the nodes that each has referred. */
  readonly #peers = new Map<number, readonly Peer[]>();

  get isEmpty(): boolean {
    return this.#peers.size === 0;
  }

  has(id: number): boolean {
    return this.#peers.has(id);
  }

  add(id: number): void {
    this.#peers.set(id, []);
  }

  /** Forgets the nodes that are no longer peers, which bounds the memory. */
  retain(peers: ReadonlyMap<number, unknown>): void {
    for (const id of this.#peers.keys()) if (!peers.has(id)) this.#peers.delete(id);
  }

  noteReferrals(from: number, referred: readonly Peer[]): void {
    if (this.has(from)) this.#peers.set(from, referred);
  }

  /** Empties the list, and returns the nodes that are neither members nor referred by one. */
  takeStrangers(members: readonly number[]): number[] {
    const referred = members.flatMap((id) => this.#peers.get(id) ?? []).map(({ id }) => id);
    const strangers = [...this.#peers.keys()].filter((id) => !members.includes(id) && !referred.includes(id));
    this.#peers.clear();
    return strangers;
  }
}
