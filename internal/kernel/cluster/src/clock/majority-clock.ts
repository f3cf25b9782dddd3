import { callPeer, type PeerHandler, type PeerRpc, readAgreedTime, readClock } from '@streambus/broker-api';
import type { Broker, MetadataStore } from '@streambus/metadata';
import {
  alignedDelayMs,
  type Clock,
  delay,
  type Logger,
  longPeriodClock,
  reportIfProgrammingError,
  type Timer,
  withDeadline,
} from '@streambus/runtime';
import type { ClusterClock } from './cluster-clock.ts';
import { findMajorityTime, hasMajority, isClose, resolveDispute, type Verdict } from './majority-time.ts';

type ClockApi = typeof readClock | typeof readAgreedTime;

const compareEveryMs = 30_000;
/**
 * How often the own clock is checked for a jump, and the interval of comparisons while the clocks differ. All may have
 * been adjusted, and retention would soon remove records stamped with the old time.
 */
const checkEveryMs = 1000;
/** A broker that does not respond within this time is ignored. The error of a comparison is at most half of it. */
const responseTimeoutMs = 2500;
const startTimeoutMs = 5000;
/** Replaces {@link startTimeoutMs} while no other voter has responded, although one runs. */
const firstResponseTimeoutMs = 60_000;
const startRetryMs = 25;
/** One of two machines follows its own clock when the other has not responded for this long. */
const aloneAfterMs = 60_000;

export interface MajorityClockDependencies {
  readonly nodeId: number;
  readonly clock: Clock;
  readonly store: Pick<MetadataStore, 'state'>;
  readonly peers: Pick<PeerRpc, 'call'>;
  readonly logger: Logger;
}

interface Measurement {
  readonly offsetMs: number;
  /** As in the response. */
  readonly wallTimeMs: number;
}

type State =
  /** No comparison has succeeded yet. */
  | { readonly kind: 'unknown' }
  /** There is no other machine to compare with. */
  | { readonly kind: 'alone' }
  /** `ownOffsetMs` is this broker's clock at the comparison. */
  | (Verdict & { readonly ownOffsetMs: number });

/**
 * The cluster clock of a broker with peers. Each machine has one vote. Between comparisons the majority's time follows
 * the monotonic clock, so a jump of this broker's clock has no effect until other machines confirm it.
 */
export class MajorityClock implements ClusterClock {
  readonly longPeriods: Clock | undefined;
  readonly #dependencies: MajorityClockDependencies;
  /** The base of all offsets. It includes the time that a simulation skips, so that a skip is not a jump. */
  readonly #base: Clock;
  #state: State;
  /** The offsets of the brokers that responded to the last comparison. */
  #offsets: ReadonlyMap<number, number> = new Map();
  /** When each broker last failed to report the majority's time. One of 0.4.0 logs every such request. */
  readonly #unsupportedAtMs = new Map<number, number>();
  #comparing: Promise<void> | undefined;
  #comparedAtMs = Number.NEGATIVE_INFINITY;
  #heardAtMs: number;
  #timer: Timer | undefined;
  #isStopped = false;
  #hasReported = false;

  constructor(dependencies: MajorityClockDependencies) {
    const { clock } = dependencies;
    const { longPeriods } = clock;
    this.#dependencies = dependencies;
    this.#base = longPeriodClock(clock);
    this.#heardAtMs = clock.monotonicMs();
    this.#state = { kind: this.#others().length === 0 ? 'alone' : 'unknown' };
    this.longPeriods = longPeriods && {
      wallTimeMs: () => this.wallTimeMs(),
      expiryTimeMs: () => this.expiryTimeMs(),
      monotonicMs: () => longPeriods.monotonicMs(),
      setTimer: (delayMs, callback) => longPeriods.setTimer(delayMs, callback),
      nextTurn: (callback) => longPeriods.nextTurn(callback),
    };
  }

  /** Brokers compare their real clocks, because a test cannot advance all of them at the same instant. */
  get advancedMs(): number {
    return this.#dependencies.clock.advancedMs ?? 0;
  }

  wallTimeMs(): number {
    const ownMs = this.#dependencies.clock.wallTimeMs();
    // A stamp that is too late delays a deletion or a job. One that is too early brings it forward.
    if (this.#state.kind === 'disputed') return Math.max(ownMs, this.#timeOf(this.#state.laterOffsetMs));
    if (this.#state.kind !== 'agreed') return ownMs;
    const theirMs = this.#timeOf(this.#state.offsetMs);
    return isClose(ownMs, theirMs) ? ownMs : theirMs;
  }

  expiryTimeMs(): number {
    const state = this.#state;
    const ownMs = this.#dependencies.clock.wallTimeMs();
    switch (state.kind) {
      case 'unknown':
        return 0;
      case 'alone':
        return ownMs;
      case 'disputed':
        return Math.min(ownMs, this.#timeOf(state.earlierOffsetMs));
      case 'agreed':
        // If this clock was set back since the comparison, the others may have been too.
        return isClose(ownMs, this.#timeOf(state.ownOffsetMs)) ? this.wallTimeMs() : Math.min(ownMs, this.wallTimeMs());
    }
  }

  monotonicMs(): number {
    return this.#dependencies.clock.monotonicMs();
  }

  setTimer(delayMs: number, callback: () => void): Timer {
    return this.#dependencies.clock.setTimer(delayMs, callback);
  }

  nextTurn(callback: () => void): void {
    this.#dependencies.clock.nextTurn(callback);
  }

  differences(): ReadonlyMap<number, number> {
    const state = this.#state;
    if (state.kind !== 'agreed') return new Map();
    const offsets = new Map(this.#offsets).set(this.#dependencies.nodeId, this.#ownOffsetMs());
    return new Map(Array.from(offsets, ([id, offsetMs]) => [id, Math.round(offsetMs - state.offsetMs)]));
  }

  /** Handles the clock requests of other brokers. */
  get peerHandlers(): readonly PeerHandler<ClockApi>[] {
    const agreedMs = (): number => (this.#state.kind === 'agreed' ? this.#timeOf(this.#state.offsetMs) : -1);
    return [
      { api: readClock, handle: async () => ({ wallTimeMs: this.#dependencies.clock.wallTimeMs() }) },
      { api: readAgreedTime, handle: async () => ({ wallTimeMs: agreedMs() }) },
    ];
  }

  /** The first call also starts the periodic comparisons. */
  compare(): Promise<void> {
    if (this.#isStopped) return Promise.resolve();
    this.#timer ??= this.setTimer(checkEveryMs, () => this.#check());
    if (this.#comparing === undefined) {
      const decided = Promise.withResolvers<void>();
      this.#comparing = decided.promise;
      void this.#askOthers(decided.resolve).finally(() => {
        this.#comparing = undefined;
        decided.resolve();
      });
    }
    return this.#comparing;
  }

  /**
   * Compares until the majority's time is known, for at most five seconds. Brokers that start together respond only once
   * they have opened their partitions, so the first response may take a minute. One of two machines does not wait for
   * the other if that is down.
   *
   * @param voterCount - the voters of the metadata quorum. In a new cluster, they may not have registered yet.
   */
  async waitForMajority(voterCount: number, signal: AbortSignal): Promise<void> {
    const others = this.#others();
    if (countMachines(others) === 1 && others.every(({ status }) => status === 'fenced')) return;
    const startedMs = this.monotonicMs();
    // With three voters, another one has committed this broker's registration.
    const expectsResponse = voterCount > 2 && countMachines(others) > 1;
    const timeoutMs = (): number =>
      expectsResponse && this.#state.kind === 'unknown' ? firstResponseTimeoutMs : startTimeoutMs;
    while (this.#lacksVotes(voterCount) && !signal.aborted && this.monotonicMs() - startedMs < timeoutMs()) {
      await this.compare();
      if (this.#lacksVotes(voterCount)) await delay(this, startRetryMs);
    }
  }

  #lacksVotes(voterCount: number): boolean {
    const { kind } = this.#state;
    if (kind !== 'alone') return kind === 'unknown' || (kind === 'disputed' && voterCount > 2);
    // A majority of the voters has committed this broker's registration, so theirs will follow.
    return this.#others().length > 0 || 2 * this.#dependencies.store.state.brokers.size <= voterCount;
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  #check(): void {
    this.#timer = this.setTimer(alignedDelayMs(this.#dependencies.clock, checkEveryMs), () => this.#check());
    const isCalm = this.#state.kind === 'agreed' && isClose(this.#state.offsetMs, this.#ownOffsetMs());
    if (!isCalm || this.monotonicMs() - this.#comparedAtMs >= compareEveryMs) void this.compare();
  }

  /** @param onDecided - called as soon as the missing responses no longer matter */
  async #askOthers(onDecided: () => void): Promise<void> {
    const others = this.#others();
    const machineCount = countMachines(others) + 1;
    const byBroker = new Map<number, number>();
    const byMachine = new Map<number, number>();
    const votes = (): number[] => [...byMachine.values(), this.#ownOffsetMs()];
    let isDecided = false;
    const ask = async (broker: Broker): Promise<void> => {
      const offsetMs = (await this.#measure(broker.brokerId, readClock))?.offsetMs;
      if (offsetMs === undefined) return;
      this.#heardAtMs = this.monotonicMs();
      byBroker.set(broker.brokerId, offsetMs);
      byMachine.set(machineOf(broker), offsetMs);
      if (isDecided || !hasMajority(votes(), machineCount)) return;
      isDecided = true;
      this.#decide(votes());
      onDecided();
    };
    await Promise.all(others.map(ask));
    this.#offsets = byBroker;
    this.#comparedAtMs = this.monotonicMs();
    // Fenced brokers are not waited for, because they may be gone for good.
    const runningCount = countMachines(others.filter(({ status }) => status !== 'fenced')) + 1;
    const isSilent = this.monotonicMs() - this.#heardAtMs >= aloneAfterMs;
    if (byMachine.size > 0 && 2 * (byMachine.size + 1) > runningCount) {
      const isDisputed = this.#findVerdict(votes()).kind === 'disputed';
      this.#decide(votes(), isDisputed ? await this.#askForResults([...byBroker.keys()]) : []);
    } else if (machineCount === 1 || (machineCount === 2 && isSilent)) this.#state = { kind: 'alone' };
    else if (this.#state.kind === 'alone' || (this.#state.kind === 'disputed' && runningCount === 1 && isSilent))
      this.#state = { kind: 'unknown' };
    this.#report();
  }

  #decide(votes: readonly number[], rememberedOffsets: readonly number[] = []): void {
    this.#state = { ...resolveDispute(this.#findVerdict(votes), rememberedOffsets), ownOffsetMs: this.#ownOffsetMs() };
  }

  #findVerdict(votes: readonly number[]): Verdict {
    const previousMs = this.#state.kind === 'agreed' ? this.#state.offsetMs : undefined;
    return findMajorityTime(votes, this.#ownOffsetMs(), previousMs);
  }

  /** The offsets of the majority's time at those of the brokers that know it. A restart erases this broker's. */
  async #askForResults(brokers: readonly number[]): Promise<readonly number[]> {
    const ask = async (broker: number): Promise<number | undefined> => {
      const failedAtMs = this.#unsupportedAtMs.get(broker) ?? Number.NEGATIVE_INFINITY;
      if (this.monotonicMs() - failedAtMs < compareEveryMs) return undefined;
      const measured = await this.#measure(broker, readAgreedTime);
      if (measured === undefined) this.#unsupportedAtMs.set(broker, this.monotonicMs());
      return measured !== undefined && measured.wallTimeMs >= 0 ? measured.offsetMs : undefined;
    };
    return (await Promise.all(brokers.map(ask))).filter((offsetMs) => offsetMs !== undefined);
  }

  async #measure(broker: number, api: ClockApi): Promise<Measurement | undefined> {
    const { clock, peers } = this.#dependencies;
    const askedMs = this.#base.monotonicMs();
    try {
      const ask = (signal: AbortSignal) => callPeer(peers, broker, { api, version: 0 }, {}, signal);
      const { wallTimeMs } = await withDeadline(ask, { clock, timeoutMs: responseTimeoutMs });
      const roundTripMs = this.#base.monotonicMs() - askedMs;
      // After a pause, the response can be handled before the timer of the deadline.
      if (roundTripMs > responseTimeoutMs) return undefined;
      const readAtMs = askedMs + roundTripMs / 2;
      return { wallTimeMs, offsetMs: wallTimeMs - readAtMs };
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      return undefined;
    }
  }

  /** Logs once for each period in which this clock differs. */
  #report(): void {
    const state = this.#state;
    const { logger } = this.#dependencies;
    const aheadMs = state.kind === 'agreed' ? Math.round(state.ownOffsetMs - state.offsetMs) : 0;
    const differs = state.kind === 'disputed' || !isClose(aheadMs, 0);
    if (differs && !this.#hasReported) {
      if (state.kind === 'disputed')
        logger.warn(
          {},
          'the clocks of the brokers disagree, so data expires and jobs start by the earlier one; synchronize them',
        );
      else logger.warn({ aheadMs }, 'the clock differs from that of most brokers, whose time applies; synchronize it');
    }
    this.#hasReported = differs;
  }

  /** The brokers on other machines. Those on this one share its clock. */
  #others(): Broker[] {
    const { nodeId, store } = this.#dependencies;
    const { brokers } = store.state;
    const machine = brokers.get(nodeId)?.machine ?? nodeId;
    return [...brokers.values()].filter((broker) => machineOf(broker) !== machine);
  }

  #ownOffsetMs(): number {
    return this.#dependencies.clock.wallTimeMs() - this.#base.monotonicMs();
  }

  #timeOf(offsetMs: number): number {
    return Math.floor(this.#base.monotonicMs() + offsetMs);
  }
}

function machineOf({ brokerId, machine }: Broker): number {
  return machine ?? brokerId;
}

function countMachines(brokers: readonly Broker[]): number {
  return new Set(brokers.map(machineOf)).size;
}
