import { callPeer, describeContact, type PeerHandler, type PeerRpc } from '@streambus/broker-api';
import { demotionsFromLevel, highestLevelOf, type MetadataStore } from '@streambus/metadata';
import type { RaftNode } from '@streambus/raft-node';
import { alignedDelayMs, type Clock, fallbackTo, type Timer, withDeadline } from '@streambus/runtime';
import type { PeerDownReason, Transport } from '@streambus/transport';

export interface PeerContactsDependencies {
  readonly node: Pick<RaftNode, 'status'>;
  readonly store: Pick<MetadataStore, 'state'>;
  readonly transport: Pick<Transport, 'subscribe' | 'connectedPeers' | 'metrics'>;
  readonly peers: Pick<PeerRpc, 'call'>;
  readonly clock: Clock;
}

/** What another broker has reported of its contacts. */
export interface ContactReport {
  readonly controllerId: number | undefined;
  /** {@link PeerContacts.lastContactMs} of that broker, on this broker's clock. */
  readonly lastContactMs: ReadonlyMap<number, number>;
}

interface Disconnection {
  readonly lastContactMs: number;
  readonly reason: PeerDownReason;
}

/** Tracks when this broker last had contact with each other one, and exchanges that with its peers on request. */
export class PeerContacts {
  readonly #sessionTimeoutMs: number;
  readonly #dependencies: PeerContactsDependencies;
  readonly #connected = new Set<number>();
  readonly #disconnections = new Map<number, Disconnection>();
  readonly #unsubscribe: () => void;
  readonly #startedMs: number;
  /** Since when this process has run without a long pause. */
  #runsSinceMs: number;
  #checkedMs: number;
  #timer: Timer | undefined;

  /** @param sessionTimeoutMs - `broker.session.timeout.ms`, which is also the transport's idle timeout */
  constructor(sessionTimeoutMs: number, dependencies: PeerContactsDependencies) {
    this.#sessionTimeoutMs = sessionTimeoutMs;
    this.#dependencies = dependencies;
    const { transport, clock } = dependencies;
    this.#startedMs = clock.monotonicMs();
    this.#runsSinceMs = this.#startedMs;
    this.#checkedMs = this.#startedMs;
    for (const { id } of transport.connectedPeers()) this.#connected.add(id);
    this.#unsubscribe = transport.subscribe({
      onPeerUp: ({ id }) => void this.#connected.add(id),
      onPeerDown: (id, reason) => this.#onDown(id, reason),
      onPeerRemoved: (id) => void this.#disconnections.delete(id),
    });
    this.#detectPause();
  }

  readonly peerHandler: PeerHandler<typeof describeContact> = {
    api: describeContact,
    handle: async () => {
      const { node, store, clock } = this.#dependencies;
      const nowMs = clock.monotonicMs();
      const brokers = Array.from(store.state.brokers.keys(), (brokerId) => ({
        brokerId,
        silentMs: Math.max(0, Math.floor(nowMs - this.lastContactMs(brokerId))),
      }));
      return { controllerId: node.status().leader || -1, brokers };
    },
  };

  isConnected(id: number): boolean {
    return this.#connected.has(id);
  }

  /** No round trip between the two brokers that began after this time has completed. On the monotonic clock. */
  lastContactMs(id: number): number {
    if (this.#connected.has(id)) return this.#dependencies.clock.monotonicMs();
    return this.#disconnections.get(id)?.lastContactMs ?? this.#startedMs;
  }

  /**
   * The brokers whose process has closed its connection, and whose machine still refuses new ones. A reset does not
   * count, because firewalls send those too.
   */
  exited(): number[] {
    return this.#dependencies.transport.metrics().peers.flatMap(({ id, lastFailure }) => {
      const { reason = 'stopped' } = this.#disconnections.get(id) ?? {};
      return lastFailure?.failure === 'refused' && (reason === 'stopped' || reason === 'ended') ? [id] : [];
    });
  }

  /** Asks the connected brokers for their contacts. Those that are late, or of an earlier version, are omitted. */
  async survey(): Promise<ReadonlyMap<number, ContactReport>> {
    const { store, peers, clock } = this.#dependencies;
    const reports = new Map<number, ContactReport>();
    const ask = async (id: number, signal: AbortSignal): Promise<void> => {
      const { controllerId, brokers } = await callPeer(peers, id, { api: describeContact, version: 0 }, {}, signal);
      const nowMs = clock.monotonicMs();
      reports.set(id, {
        controllerId: controllerId < 0 ? undefined : controllerId,
        lastContactMs: new Map(brokers.map(({ brokerId, silentMs }) => [brokerId, nowMs - silentMs])),
      });
    };
    const asked = [...store.state.brokers.values()].filter(
      (broker) => this.#connected.has(broker.brokerId) && highestLevelOf(broker) >= demotionsFromLevel,
    );
    const askAll = (signal: AbortSignal) =>
      Promise.all(asked.map(({ brokerId }) => ask(brokerId, signal).catch(fallbackTo(undefined))));
    await withDeadline(askAll, { clock, timeoutMs: this.#sessionTimeoutMs / 4 });
    return reports;
  }

  stop(): void {
    this.#unsubscribe();
    this.#timer?.cancel();
  }

  #onDown(id: number, reason: PeerDownReason): void {
    this.#detectPause();
    const nowMs = this.#dependencies.clock.monotonicMs();
    // One of the two has received nothing for a whole timeout. If this process was paused, that is not the peer's fault.
    const lastContactMs = reason === 'silent' ? Math.max(nowMs - this.#sessionTimeoutMs, this.#runsSinceMs) : nowMs;
    this.#connected.delete(id);
    this.#disconnections.set(id, { lastContactMs, reason });
  }

  #detectPause(): void {
    const { clock } = this.#dependencies;
    const nowMs = clock.monotonicMs();
    if (nowMs - this.#checkedMs > (2 * this.#sessionTimeoutMs) / 3) this.#runsSinceMs = nowMs;
    this.#checkedMs = nowMs;
    this.#timer?.cancel();
    this.#timer = clock.setTimer(alignedDelayMs(clock, this.#sessionTimeoutMs / 3), () => this.#detectPause());
  }
}
