import { callPeer, type PeerHandler, type PeerRpc, probeHealth } from '@streambus/broker-api';
import { type Broker, demotionsFromLevel, highestLevelOf, type MetadataStore } from '@streambus/metadata';
import type { RaftNode } from '@streambus/raft-node';
import { alignedDelayMs, type Clock, fallbackTo, type Timer, withDeadline } from '@streambus/runtime';
import type { BrokerConfig } from '@streambus/settings';
import type { RoundTripWatcher, Transport } from '@streambus/transport';
import { type Delays, DelayWindow, isUnusual, slotMs } from './delay-window.ts';
import { type ClusterHealth, type HealthReport, standingOut } from './diagnosis.ts';
import { type OwnHealth, warmUpMs } from './own-health.ts';

/** The interval of probes while one machine stands out: a lossy link delays only some of them. */
const alertIntervalMs = 100;

/** Both are used in turn. A fixed interval can fall in step with a CPU quota's period, and its timer would never be late. */
const alertIntervalsMs = [0, -60, 45, -30, 25].map((offsetMs) => alertIntervalMs + offsetMs);
/** Each pair is one round of probes. Only a short timer shows the whole length of a pause that repeats. */
const probeIntervalsMs = [15, slotMs - 60, 25, slotMs - 55, 50, slotMs - 65];

/** Gives each slot a round trip on a link that has traffic. */
const pingIntervalMs = slotMs - 15;

/** The interval of ticks without probes. They only notice a mode that has changed outside the metadata. */
const calmIntervalMs = 10_000;

/** Probes continue for this long after their cause. A delay counts as sustained for as long after its last slot. */
const lingerMs = 3 * slotMs;

/** The client id of a probe whose sender has no cause of its own. Otherwise two brokers would keep each other probing. */
const withoutCause = 'calm';

/** A report is current for this long. */
const reportCountsMs = 1000;

/** A probe counts in the slots of this time and in that of its response, so that one pause is never sustained. */
const pendingCountsMs = 2 * slotMs;

/** Two probes that each take this much longer than usual, within the window, are more than one pause. */
const repeatedDelay = { excessMs: 150, windowMs: 2000 };

export interface PeerHealthDependencies {
  /** The settings in force. */
  readonly config: Pick<BrokerConfig, 'nodeId' | 'brokerDemotionMode'>;
  readonly node: Pick<RaftNode, 'status'>;
  readonly store: Pick<MetadataStore, 'state' | 'subscribe'>;
  readonly peers: Pick<PeerRpc, 'call'>;
  /** Without its round trips, the probes never pause. */
  readonly transport?: Pick<Transport, 'subscribe' | 'watchRoundTrips'> | undefined;
  readonly own: Pick<OwnHealth, 'delayedMs' | 'read' | 'tick'>;
  readonly clock: Clock;
}

/** How long another broker takes to confirm a write. */
export interface PeerDelay {
  readonly peerId: number;
  /** The sustained round trip, plus the sustained delay of its disk. */
  readonly delayMs: number;
  readonly silentMs: number;
}

interface Peer {
  readonly incarnation: string;
  readonly roundTrips: DelayWindow;
  warmFromMs: number;
  probedMs: number;
  isProbing: boolean;
  /** When the last two delayed probes ended, the newer first. */
  delayedAtMs: readonly number[];
  /** When the first probe without a response was sent. */
  silentSinceMs: number | undefined;
  /** When a ping was sent that is overdue. */
  overdueSinceMs: number | undefined;
  latest: { readonly report: HealthReport; readonly atMs: number } | undefined;
}

/**
 * Measures the round trips to the other brokers over the connections that carry their records.
 *
 * A calm broker only listens to the transport's pings, and has no reports of others. At the first sign of a delay it
 * probes all brokers, which respond with their reports and begin to probe too. So every broker has all reports before a
 * delay is sustained, and a new controller can decide at once (decision 384).
 */
export class PeerHealth {
  readonly peerHandler: PeerHandler<typeof probeHealth> = {
    api: probeHealth,
    handle: async (_from, _request, _signal, clientId) => {
      if (clientId !== withoutCause) {
        this.#probedByPeerMs = this.#dependencies.clock.monotonicMs();
        this.#tickIfCalm();
      }
      return this.#ownReport();
    },
  };
  readonly #dependencies: PeerHealthDependencies;
  readonly #peers = new Map<number, Peer>();
  /** The latest round trips to each registered broker. A fault that outlasts a fencing must not become usual. */
  readonly #routes = new Map<number, { readonly hosts: string; readonly roundTrips: DelayWindow }>();
  readonly #stopping = new AbortController();
  #ticks = 0;
  #timer: Timer | undefined;
  #onTick: () => unknown = () => {};
  /** When this broker last had a cause to probe. */
  #causeMs = Number.NEGATIVE_INFINITY;
  /** When a broker with a cause last probed this one. One of version 0.4.0 always has a cause. */
  #probedByPeerMs = Number.NEGATIVE_INFINITY;
  /** Undefined while this broker is calm. */
  #probingSinceMs: number | undefined;
  /** Whether the timer is that of a calm broker, and so has to be replaced when something happens. */
  #isResting = false;
  #unsubscribes: readonly ((() => void) | undefined)[] = [];
  #unwatch: (() => void) | undefined;

  constructor(dependencies: PeerHealthDependencies) {
    this.#dependencies = dependencies;
  }

  /**
   * @param onTick - called after each round of measurements; while calm, after a change of the metadata and every ten
   *   seconds. For as long as it returns true, all brokers probe.
   */
  start(onTick: () => unknown): void {
    const { store, transport } = this.#dependencies;
    this.#onTick = onTick;
    this.#unsubscribes = [
      store.subscribe(() => this.#tickIfCalm(), { isFromNow: true }),
      transport?.subscribe({ onPeerDown: (id) => this.#peers.has(id) && this.#noteCause() }),
    ];
    this.#tick(0);
  }

  stop(): void {
    this.#timer?.cancel();
    this.#isResting = false;
    for (const unsubscribe of [...this.#unsubscribes, this.#unwatch]) unsubscribe?.();
    this.#stopping.abort();
  }

  /** A calm broker uses the last reports, in which no disk is unusual, and requests new ones for the next call. */
  delays(): readonly PeerDelay[] {
    const { config, clock } = this.#dependencies;
    const { reports } = this.read();
    const isCalm = this.#probingSinceMs === undefined;
    for (const [id, peer] of isCalm ? this.#peers : [])
      if (!peer.isProbing && clock.monotonicMs() - peer.probedMs >= reportCountsMs) void this.#probe(id, peer);
    const links = reports.get(config.nodeId)?.links ?? [];
    return links.map(({ peerId, sustainedMs, usualMs, silentMs }) => {
      const report = isCalm ? this.#peers.get(peerId)?.latest?.report : reports.get(peerId);
      // A link without traffic has too few pings for a sustained delay.
      const roundTripMs = isCalm ? Math.max(sustainedMs, usualMs) : sustainedMs;
      return { peerId, delayMs: roundTripMs + (report?.disk.sustainedMs ?? 0), silentMs };
    });
  }

  /** Whether a broker responds to a probe in time. True for one of 0.3.0 or earlier, which cannot be asked. */
  async responds(brokerId: number, timeoutMs: number): Promise<boolean> {
    const { store, peers, clock } = this.#dependencies;
    if (highestLevelOf(store.state.brokers.get(brokerId)) < demotionsFromLevel) return true;
    const probe = (signal: AbortSignal) =>
      callPeer(peers, brokerId, { api: probeHealth, version: 0 }, {}, signal, withoutCause);
    return (await withDeadline(probe, { clock, timeoutMs }).catch(fallbackTo(undefined))) !== undefined;
  }

  /** False during a broker's warm-up, in which no fault would show. */
  hasMeasured(brokerId: number): boolean {
    const warmFromMs = this.#peers.get(brokerId)?.warmFromMs ?? Number.NEGATIVE_INFINITY;
    return this.#dependencies.clock.monotonicMs() >= warmFromMs;
  }

  /**
   * The brokers that stand out, and whose probes are delayed again and again. That shows a second or more before a
   * delay is sustained. This broker itself is one if its probes to several others are delayed.
   */
  earlySuspects(): readonly number[] {
    const { config, clock } = this.#dependencies;
    const nowMs = clock.monotonicMs();
    const delayed = [...this.#peers].filter(([, peer]) => countDelays(peer, nowMs) > 0);
    const ids = delayed.flatMap(([id, peer]) => (countDelays(peer, nowMs) > 1 ? id : []));
    if (ids.length === 0) return [];
    if (delayed.length > 1) ids.push(config.nodeId);
    return standingOut(this.read()).filter((id) => ids.includes(id));
  }

  read(): ClusterHealth {
    const { config, node, clock } = this.#dependencies;
    const nowMs = clock.monotonicMs();
    const reports = new Map([[config.nodeId, this.#ownReport()]]);
    for (const [id, { latest }] of this.#peers)
      if (latest !== undefined && nowMs - latest.atMs < reportCountsMs) reports.set(id, latest.report);
    return { brokers: this.#running(), reports, controllerId: node.status().leader };
  }

  #running(): Broker[] {
    return [...this.#dependencies.store.state.brokers.values()].filter(({ status }) => status !== 'fenced');
  }

  #ownReport(): HealthReport {
    const { own, clock } = this.#dependencies;
    const nowMs = clock.monotonicMs();
    const links = Array.from(this.#peers, ([peerId, peer]) => ({
      ...peer.roundTrips.read(nowMs),
      peerId,
      silentMs: silenceOf(peer, nowMs),
    }));
    const windows = Array.from(this.#peers.values(), ({ roundTrips }) => roundTrips);
    const allLinksMs = links.some(isDelayed) ? DelayWindow.sustainedTogether(windows, nowMs) : 0;
    return { ...own.read(), links, allLinksMs };
  }

  #tick(lateMs: number): void {
    const { own, clock } = this.#dependencies;
    const nowMs = clock.monotonicMs();
    own.tick(lateMs);
    this.#followBrokers(nowMs);
    this.#watchPings();
    if (this.#hasLastingCause(nowMs)) this.#causeMs = nowMs;
    const isCalm = !this.#hasCause(nowMs) && nowMs - this.#probedByPeerMs >= reportCountsMs;
    if (isCalm) this.#probingSinceMs = undefined;
    const intervalMs = isCalm ? alignedDelayMs(clock, calmIntervalMs) : this.#probeAll(nowMs);
    this.#isResting = isCalm;
    this.#timer = clock.setTimer(intervalMs, () => this.#tick(clock.monotonicMs() - nowMs - intervalMs));
    if (this.#onTick() === true) this.#noteCause();
  }

  #tickIfCalm(): void {
    if (!this.#isResting) return;
    this.#isResting = false;
    this.#timer?.cancel();
    this.#timer = this.#dependencies.clock.setTimer(0, () => this.#tick(0));
  }

  #noteCause(): void {
    this.#causeMs = this.#dependencies.clock.monotonicMs();
    this.#tickIfCalm();
  }

  #hasCause(nowMs: number): boolean {
    return nowMs - Math.max(this.#causeMs, this.#dependencies.own.delayedMs) < lingerMs;
  }

  #hasLastingCause(nowMs: number): boolean {
    const { store, transport } = this.#dependencies;
    if (transport?.watchRoundTrips === undefined) return true;
    for (const { demotion, status } of store.state.brokers.values()) if (demotion && status !== 'fenced') return true;
    for (const peer of this.#peers.values())
      if (nowMs < peer.warmFromMs || silenceOf(peer, nowMs) > slotMs) return true;
    return false;
  }

  #watchPings(): void {
    if (this.#peers.size > 0) this.#unwatch ??= this.#dependencies.transport?.watchRoundTrips?.(this.#watcher);
    else {
      this.#unwatch?.();
      this.#unwatch = undefined;
    }
  }

  readonly #watcher: RoundTripWatcher = {
    intervalMs: pingIntervalMs,
    onRoundTrip: (id, roundTripMs) => {
      const { own, clock } = this.#dependencies;
      const nowMs = clock.monotonicMs();
      const peer = this.#peers.get(id);
      if (peer === undefined) return;
      peer.overdueSinceMs = undefined;
      // Probes measure all links equally often, which pings would distort.
      if (nowMs - roundTripMs > (this.#probingSinceMs ?? nowMs)) return;
      this.#noteRoundTrip(peer, roundTripMs, nowMs);
      // This replaces a timer that looks for pending appends.
      own.tick(0);
      if (this.#hasCause(nowMs)) this.#tickIfCalm();
    },
    onOverdue: (id, ageMs) => {
      const nowMs = this.#dependencies.clock.monotonicMs();
      const peer = this.#peers.get(id);
      if (peer === undefined) return;
      peer.overdueSinceMs = nowMs - ageMs;
      if (!peer.isProbing && ageMs <= pendingCountsMs) peer.roundTrips.notePending(ageMs, nowMs);
      this.#noteCause();
    },
  };

  #noteRoundTrip({ roundTrips }: Peer, roundTripMs: number, nowMs: number): void {
    roundTrips.noteCompleted(roundTripMs, nowMs);
    if (isUnusual(roundTripMs, roundTrips.usualMs)) this.#noteCause();
  }

  /** @returns the time until the next round */
  #probeAll(nowMs: number): number {
    const cluster = this.read();
    const isWatching = [...cluster.reports.values()].some(hasDelay) && standingOut(cluster).length > 0;
    if (isWatching) this.#causeMs = nowMs;
    // The first reports may show an outlier.
    let isAlert = isWatching || this.#probingSinceMs === undefined;
    this.#probingSinceMs ??= nowMs;
    for (const [id, peer] of this.#peers) {
      const ageMs = nowMs - peer.probedMs;
      if (peer.isProbing && ageMs <= pendingCountsMs) peer.roundTrips.notePending(ageMs, nowMs);
      const isWatched = isWatching || peer.silentSinceMs !== undefined;
      isAlert ||= isWatched;
      if (!peer.isProbing && (isWatched || ageMs > slotMs - alertIntervalMs / 2)) void this.#probe(id, peer);
    }
    const intervalsMs = isAlert ? alertIntervalsMs : probeIntervalsMs;
    const intervalMs = intervalsMs[this.#ticks++ % intervalsMs.length] ?? slotMs;
    // Above ten peers, the probes of an overloaded cluster would add to its load.
    return isAlert ? Math.min(slotMs, intervalMs * Math.max(1, this.#peers.size / 10)) : intervalMs;
  }

  /** A broker that restarts or rejoins warms up again. */
  #followBrokers(nowMs: number): void {
    const { config, store } = this.#dependencies;
    const { brokers } = store.state;
    const isProbed = (broker: Broker | undefined): broker is Broker =>
      broker?.status !== 'fenced' && highestLevelOf(broker) >= demotionsFromLevel;
    const isOff = config.brokerDemotionMode === 'off';
    for (const id of this.#routes.keys()) if (isOff || !brokers.has(id)) this.#routes.delete(id);
    if (isOff || !isProbed(brokers.get(config.nodeId))) {
      this.#peers.clear();
      return;
    }
    for (const [id, { incarnation }] of this.#peers) {
      const broker = brokers.get(id);
      if (!isProbed(broker) || broker.incarnation !== incarnation) this.#peers.delete(id);
    }
    for (const [id, broker] of brokers) {
      if (id === config.nodeId || this.#peers.has(id) || !isProbed(broker)) continue;
      const hosts = broker.endpoints.map(({ host }) => host).join();
      const route = this.#routes.get(id);
      const roundTrips = new DelayWindow(nowMs + warmUpMs, route?.hosts === hosts ? route.roundTrips : undefined);
      this.#routes.set(id, { hosts, roundTrips });
      this.#peers.set(id, {
        incarnation: broker.incarnation,
        roundTrips,
        warmFromMs: nowMs + warmUpMs,
        probedMs: Number.NEGATIVE_INFINITY,
        isProbing: false,
        delayedAtMs: [],
        silentSinceMs: undefined,
        overdueSinceMs: undefined,
        latest: undefined,
      });
    }
  }

  async #probe(id: number, peer: Peer): Promise<void> {
    const { peers, clock } = this.#dependencies;
    peer.isProbing = true;
    peer.probedMs = clock.monotonicMs();
    const sinceMs = peer.silentSinceMs ?? peer.probedMs;
    peer.silentSinceMs = sinceMs;
    const clientId = this.#hasCause(peer.probedMs) ? null : withoutCause;
    const request = callPeer(peers, id, { api: probeHealth, version: 0 }, {}, this.#stopping.signal, clientId);
    const report = await request.catch(fallbackTo(undefined));
    peer.isProbing = false;
    if (report === undefined) return this.#noteCause();
    const atMs = clock.monotonicMs();
    const roundTripMs = atMs - sinceMs;
    this.#noteRoundTrip(peer, roundTripMs, atMs);
    if (isLong(peer, roundTripMs) && atMs >= peer.warmFromMs)
      peer.delayedAtMs = [atMs, ...peer.delayedAtMs.slice(0, 1)];
    // A backlog can fill a link beyond the warm-up. The next probe may take as long, which must not look like a cut.
    if (atMs < peer.warmFromMs) peer.warmFromMs = Math.max(peer.warmFromMs, atMs + roundTripMs);
    peer.silentSinceMs = undefined;
    peer.overdueSinceMs = undefined;
    peer.latest = { report, atMs };
  }
}

function isLong({ roundTrips }: Peer, roundTripMs: number): boolean {
  return roundTripMs - roundTrips.usualMs > repeatedDelay.excessMs;
}

function countDelays(peer: Peer, nowMs: number): number {
  const endedCount = peer.delayedAtMs.filter((atMs) => nowMs - atMs < repeatedDelay.windowMs).length;
  return endedCount + Number(peer.isProbing && isLong(peer, nowMs - peer.probedMs));
}

function silenceOf({ silentSinceMs, overdueSinceMs, warmFromMs }: Peer, nowMs: number): number {
  const sinceMs = Math.min(silentSinceMs ?? nowMs, overdueSinceMs ?? nowMs);
  return Math.max(0, nowMs - Math.max(sinceMs, warmFromMs));
}

function isDelayed({ worstMs, usualMs }: Delays): boolean {
  return isUnusual(worstMs, usualMs);
}

function hasDelay({ disk, links }: HealthReport): boolean {
  return isDelayed(disk) || links.some((link) => isDelayed(link) || link.silentMs > slotMs);
}
