import { type Clock, getOrSet, type Random } from '@streambus/runtime';
import type { SimulatedNetwork } from './simulated-network.ts';

interface Connection {
  /** Messages of an earlier connection do not arrive. */
  number: number;
  /** Brokers that know that it is up. */
  readonly knownTo: Set<number>;
  lastArrivalMs: number;
}

/**
 * The one connection of each pair of brokers: what is sent on it arrives in order, or the connection ends. Each side
 * hears of its end in its own time, and sends into the void until then.
 */
export class SimulatedStreams {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #network: SimulatedNetwork;
  readonly #onDown: (brokerId: number, peerId: number) => void;
  readonly #connections = new Map<string, Connection>();

  constructor(
    clock: Clock,
    random: Random,
    network: SimulatedNetwork,
    onDown: (brokerId: number, peerId: number) => void,
  ) {
    this.#clock = clock;
    this.#random = random;
    this.#network = network;
    this.#onDown = onDown;
  }

  isUp(brokerId: number, peerId: number): boolean {
    return this.#between(brokerId, peerId).knownTo.has(brokerId);
  }

  send(from: number, to: number, deliver: () => void): boolean {
    const connection = this.#between(from, to);
    if (!connection.knownTo.has(from)) return false;
    const { number } = connection;
    if (!this.#network.passes(from, to)) {
      this.end(from, to);
      return true;
    }
    const nowMs = this.#clock.monotonicMs();
    const delayMs = this.#random.below(this.#network.weather.delayMsMax + 1);
    connection.lastArrivalMs = Math.max(connection.lastArrivalMs, nowMs + delayMs);
    this.#clock.setTimer(connection.lastArrivalMs - nowMs, () => {
      if (connection.number === number) deliver();
    });
    return true;
  }

  /** Both hear of it, and connect again later. */
  end(one: number, other: number): void {
    const connection = this.#between(one, other);
    const number = ++connection.number;
    for (const [brokerId, peerId] of [
      [one, other],
      [other, one],
    ] as const) {
      this.#clock.setTimer(this.#random.below(20), () => {
        if (connection.number !== number) return;
        if (connection.knownTo.delete(brokerId)) this.#onDown(brokerId, peerId);
      });
    }
    this.#clock.setTimer(20 + this.#random.below(20), () => this.#connect(one, other, number));
  }

  #connect(one: number, other: number, number: number): void {
    const connection = this.#between(one, other);
    if (connection.number !== number) return;
    for (const brokerId of [one, other]) connection.knownTo.add(brokerId);
  }

  #between(one: number, other: number): Connection {
    const key = [one, other].sort((first, second) => first - second).join('-');
    return getOrSet(this.#connections, key, () => ({ number: 0, knownTo: new Set([one, other]), lastArrivalMs: 0 }));
  }
}
