import { isLocalThread, nodeId } from '@streambus/raft';
import { type Logger, toError } from '@streambus/runtime';
import type { Peer } from '@streambus/transport';
import type { AddressExchange } from './address-exchange.ts';
import type { DiscoveryTransport } from './peer-discovery.ts';

export interface GuestListDependencies {
  readonly transport: DiscoveryTransport;
  readonly exchange: AddressExchange;
  readonly logger: Logger;
  /** The node cannot be a guest, or has been one for long. */
  readonly onStranger: (id: number) => void;
}

/** Further unknown nodes are refused. */
const maxGuests = 64;

/** A guest without a connection is no longer dialed after this time. It returns when it dials. */
const absentTicks = 100;

/** A node is often started shortly before it is added, which needs no warning. */
const strangerTicks = 600;

/** The unknown nodes that have dialed, and are connected as guests of the transport. See {@link GuestGate}. */
export class GuestList {
  readonly #parts: GuestListDependencies;
  readonly #guests = new Map<number, { readonly peer: Peer; presentTicks: number; absentTicks: number }>();

  constructor(parts: GuestListDependencies) {
    this.#parts = parts;
  }

  add(peer: Peer): void {
    const { transport, exchange, onStranger } = this.#parts;
    const { id } = peer;
    const canHost = transport.setGuests !== undefined && exchange.guestChannels.length > 0;
    const mayBeMember = id > 0 && !isLocalThread(nodeId(id)) && !exchange.isLost(id);
    if (canHost && mayBeMember && (this.#guests.has(id) || this.#guests.size < maxGuests)) {
      this.#guests.set(id, { peer, presentTicks: 0, absentTicks: 0 });
      if (this.#publish()) return;
      this.#guests.delete(id);
    }
    onStranger(id);
  }

  /** Makes peers of the guests that are members now. The membership need not record their addresses. */
  promote(members: readonly number[]): void {
    this.#parts.exchange.onTold?.(members.flatMap((id) => this.#guests.get(id)?.peer ?? []));
    this.#remove(members);
  }

  onTick(): void {
    for (const [id, guest] of this.#guests) {
      const isPresent = this.#parts.exchange.guests.has(id);
      guest.absentTicks = isPresent ? 0 : guest.absentTicks + 1;
      if (guest.absentTicks >= absentTicks) this.#remove([id]);
      else if (isPresent && ++guest.presentTicks === strangerTicks) this.#parts.onStranger(id);
    }
  }

  clear(): void {
    this.#remove([...this.#guests.keys()]);
  }

  #remove(ids: readonly number[]): void {
    const before = this.#guests.size;
    for (const id of ids) this.#guests.delete(id);
    if (this.#guests.size < before) this.#publish();
  }

  /** @returns false if the transport has stopped, or refuses an address */
  #publish(): boolean {
    const { transport, exchange, logger } = this.#parts;
    const peers = Array.from(this.#guests.values(), ({ peer }) => peer);
    try {
      transport.setGuests?.(peers, exchange.guestChannels);
      return true;
    } catch (thrown) {
      logger.debug({ err: toError(thrown) }, 'cannot change the guests of the transport');
      return false;
    }
  }
}
