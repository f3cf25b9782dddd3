import type { Broker, MetadataStore } from '@streambus/metadata';
import type { RaftNode } from '@streambus/raft-node';
import { type Clock, delay, type Logger, reportIfProgrammingError, type Timer } from '@streambus/runtime';
import type { Transport } from '@streambus/transport';
import type { ContactReport, PeerContacts } from '../session/peer-contacts.ts';

export interface SessionMonitorDependencies {
  readonly node: Pick<RaftNode, 'status' | 'subscribe'>;
  readonly store: Pick<MetadataStore, 'state' | 'fenceBroker' | 'subscribe'>;
  readonly transport: Pick<Transport, 'subscribe'>;
  /** Must have subscribed to the transport first. */
  readonly contacts: Pick<PeerContacts, 'isConnected' | 'lastContactMs' | 'survey'>;
  readonly clock: Clock;
  readonly logger: Logger;
}

export interface SessionMonitorOptions {
  readonly nodeId: number;
  /** Time without contact after which a broker is fenced (`broker.session.timeout.ms`). A broker whose process has exited is fenced at once. */
  readonly sessionTimeoutMs: number;
}

/** Delay after a fencing that failed in spite of the store's own retries. */
const retryAfterMs = 200;

/** Other brokers notice a silence at nearly the same time, so they are asked again soon. */
const surveyIntervalMs = 50;

/**
 * Fences brokers whose session has timed out, while this broker is the controller. The connection to a broker is its session: there are no heartbeat
 * requests. The metadata entry that fences a broker also elects new leaders for its partitions.
 *
 * Invariant: a running broker is not fenced before its lease has ended (see `ControllerContact`).
 */
export class SessionMonitor {
  readonly #options: SessionMonitorOptions;
  readonly #dependencies: SessionMonitorDependencies;
  /** Brokers whose machine reported that their process has exited. */
  readonly #gone = new Set<number>();
  /** What other brokers have reported since this one became the controller. */
  #reports: ReadonlyMap<number, ContactReport> | undefined;
  #isSurveying = false;
  /** Incarnations with a fencing in progress. */
  readonly #fencing = new Set<string>();
  readonly #subscriptions: (() => void)[] = [];
  #leaderSinceMs: number | undefined;
  /** Aborted when this broker is no longer the controller. */
  #leading = new AbortController();
  #timer: Timer | undefined;
  #stopped = false;

  constructor(options: SessionMonitorOptions, dependencies: SessionMonitorDependencies) {
    this.#options = options;
    this.#dependencies = dependencies;
  }

  start(): void {
    const { node, store, transport, clock } = this.#dependencies;
    this.#subscriptions.push(
      transport.subscribe({
        onPeerUp: ({ id }) => void this.#gone.delete(id),
        onPeerDown: () => this.#checkSessions(),
        onPeerGone: (id) => this.#onGone(id),
      }),
      node.subscribe((event) => {
        if (event.type !== 'role') return;
        // Cancels pending fencings: only this broker may have lost the connection, and the new controller decides by its own connections.
        this.#leading.abort();
        this.#leading = new AbortController();
        this.#reports = undefined;
        this.#leaderSinceMs = event.role === 'leader' ? clock.monotonicMs() : undefined;
        this.#checkSessions();
      }),
      store.subscribe((delta) => {
        if (delta.brokersChanged.length > 0) this.#checkSessionsSoon();
      }),
    );
    if (node.status().role === 'leader') this.#leaderSinceMs = clock.monotonicMs();
    this.#checkSessions();
  }

  stop(): void {
    this.#stopped = true;
    this.#leading.abort();
    this.#timer?.cancel();
    for (const end of this.#subscriptions) end();
  }

  #onGone(id: number): void {
    this.#gone.add(id);
    this.#checkSessions();
  }

  /** Checks sessions after the current change of the metadata has been applied: a listener must be quick and cannot propose. */
  #checkSessionsSoon(): void {
    this.#dependencies.clock.nextTurn(() => this.#checkSessions());
  }

  #checkSessions(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    const { clock, store } = this.#dependencies;
    if (this.#stopped || this.#leaderSinceMs === undefined) return;
    const nowMs = clock.monotonicMs();
    let nextMs = Number.POSITIVE_INFINITY;
    for (const broker of store.state.brokers.values()) {
      if (broker.status === 'fenced' || this.#fencing.has(broker.incarnation)) continue;
      const id = broker.brokerId;
      const dueMs = this.#dueMs(id);
      const isDue = dueMs <= nowMs;
      const atMs = isDue ? this.#earlierLeaseMs(id, this.#leaderSinceMs) + this.#options.sessionTimeoutMs : dueMs;
      if (this.#gone.has(id) || atMs <= nowMs) void this.#fence(broker);
      else {
        nextMs = Math.min(nextMs, atMs);
        if (isDue) void this.#survey();
      }
    }
    if (nextMs < Number.POSITIVE_INFINITY) this.#timer = clock.setTimer(nextMs - nowMs, () => this.#checkSessions());
  }

  /** The time at which a broker is fenced unless it connects, as far as the leases of this controller are concerned. */
  #dueMs(id: number): number {
    const { contacts } = this.#dependencies;
    if (id === this.#options.nodeId || contacts.isConnected(id)) return Number.POSITIVE_INFINITY;
    return contacts.lastContactMs(id) + this.#options.sessionTimeoutMs;
  }

  /**
   * The latest time at which a lease from an earlier controller can have begun. That controller had contact with the
   * broker afterwards, and with a majority of the voters. So either it reports the former, or one of any majority
   * reports the latter. Without a majority of reports, the lease may have begun just before the election.
   */
  #earlierLeaseMs(id: number, leaderSinceMs: number): number {
    const { node, store, contacts } = this.#dependencies;
    const reports = this.#reports;
    if (reports === undefined) return leaderSinceMs;
    const hasReported = (each: number): boolean => each === this.#options.nodeId || reports.has(each);
    const { voters } = node.status().members;
    if (voters.filter(hasReported).length <= voters.length / 2) return leaderSinceMs;
    const missing = [...voters, ...store.state.brokers.keys()].filter((each) => !hasReported(each));
    const timesMs = [id, ...missing].flatMap((each) => [
      contacts.lastContactMs(each),
      ...Array.from(reports.values(), ({ lastContactMs }) => lastContactMs.get(each) ?? leaderSinceMs),
    ]);
    return Math.min(leaderSinceMs, Math.max(...timesMs));
  }

  async #survey(): Promise<void> {
    if (this.#isSurveying) return;
    const { contacts, clock } = this.#dependencies;
    const { signal } = this.#leading;
    this.#isSurveying = true;
    const reports = await contacts.survey();
    if (!signal.aborted) this.#reports = reports;
    this.#checkSessions();
    await delay(clock, surveyIntervalMs, signal).catch(() => {});
    this.#isSurveying = false;
    this.#checkSessions();
  }

  async #fence({ brokerId, incarnation }: Broker): Promise<void> {
    const { store, logger } = this.#dependencies;
    const { signal } = this.#leading;
    const gone = this.#gone.has(brokerId);
    logger.warn({ broker: brokerId, incarnation, gone }, 'fencing a broker that has shut down or does not respond');
    this.#fencing.add(incarnation);
    try {
      await store.fenceBroker({ brokerId, incarnation }, { signal });
    } catch (err) {
      reportIfProgrammingError(err);
      if (signal.aborted) return;
      logger.warn({ err, broker: brokerId, incarnation }, 'cannot fence a broker; retrying');
      await delay(this.#dependencies.clock, retryAfterMs);
    } finally {
      this.#fencing.delete(incarnation);
    }
    this.#checkSessions();
  }
}
