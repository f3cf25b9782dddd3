import { callPeer, type PeerHandler, type PeerRpc, readClock } from '@streambus/broker-api';
import type { MetadataStore } from '@streambus/metadata';
import { type Clock, type Logger, reportIfProgrammingError, type Timer, withDeadline } from '@streambus/runtime';

const compareEveryMs = 30_000;
/**
 * The interval while the clocks differ. All may have been adjusted, and retention would soon remove records stamped
 * with the old time.
 */
const compareWhileOffMs = 1000;
/** A broker that does not respond within this time is ignored. The error of a comparison is at most half of it. */
const responseTimeoutMs = 2500;
/** Clock skew up to this is treated as a normal synchronization delay. */
const toleratedMs = 5000;
/** With fewer other brokers, it is impossible to tell which clock is wrong. */
const minOthers = 2;

export interface ClusterClockDependencies {
  readonly nodeId: number;
  readonly clock: Clock;
  readonly store: Pick<MetadataStore, 'state'>;
  readonly peers: Pick<PeerRpc, 'call'>;
  readonly logger: Logger;
}

/**
 * This broker's clock, or the majority's clock if the two differ by more than a few seconds. A broker whose clock is an
 * hour off therefore does not deliver an hour early or late.
 */
export class ClusterClock implements Clock {
  readonly #dependencies: ClusterClockDependencies;
  /** The majority's time minus the local monotonic time. Undefined while it is unknown. */
  #offsetMs: number | undefined;
  #comparing: Promise<void> | undefined;
  #timer: Timer | undefined;
  #isStopped = false;
  #wasOff = false;

  constructor(dependencies: ClusterClockDependencies) {
    this.#dependencies = dependencies;
  }

  wallTimeMs(): number {
    // Brokers compare their real clocks, because a test cannot advance all of them at the same instant.
    return this.#agreedTimeMs() + (this.#dependencies.clock.advancedMs ?? 0);
  }

  #agreedTimeMs(): number {
    const { clock } = this.#dependencies;
    const ownMs = clock.wallTimeMs();
    if (this.#offsetMs === undefined) return ownMs;
    const theirMs = Math.floor(clock.monotonicMs() + this.#offsetMs);
    const isOff = Math.abs(ownMs - theirMs) > toleratedMs;
    if (isOff !== this.#wasOff) this.#hasChanged(isOff, ownMs - theirMs);
    return isOff ? theirMs : ownMs;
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

  /** Handles the clock requests of other brokers. */
  get peerHandler(): PeerHandler<typeof readClock> {
    return { api: readClock, handle: async () => ({ wallTimeMs: this.#dependencies.clock.wallTimeMs() }) };
  }

  /** Compares the clocks, and does it again every 30 seconds, or every second while they differ. Resolves within 2.5 seconds. */
  compare(): Promise<void> {
    this.#comparing ??= this.#compare().finally(() => {
      this.#comparing = undefined;
      this.#timer?.cancel();
      const intervalMs = this.#wasOff ? compareWhileOffMs : compareEveryMs;
      if (!this.#isStopped) this.#timer = this.setTimer(intervalMs, () => void this.compare());
    });
    return this.#comparing;
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  async #compare(): Promise<void> {
    const { nodeId, clock, store } = this.#dependencies;
    const others = [...store.state.brokers.values()].filter(
      ({ brokerId, status }) => brokerId !== nodeId && status === 'active',
    );
    const responses = await Promise.all(others.map(({ brokerId }) => this.#measureOffset(brokerId)));
    const offsets = responses.filter((offset) => offset !== undefined);
    const own = clock.wallTimeMs() - clock.monotonicMs();
    // One other broker cannot outvote this one, but it can confirm it.
    if (offsets.length < minOthers && !offsets.some((offset) => Math.abs(offset - own) <= toleratedMs)) return;
    this.#offsetMs = middleOf([...offsets, own], own);
    if (Math.abs(this.#offsetMs - own) <= toleratedMs) this.#wasOff = false;
  }

  async #measureOffset(broker: number): Promise<number | undefined> {
    const { clock, peers } = this.#dependencies;
    const askedMs = clock.monotonicMs();
    try {
      const ask = (signal: AbortSignal) => callPeer(peers, broker, { api: readClock, version: 0 }, {}, signal);
      const { wallTimeMs } = await withDeadline(ask, { clock, timeoutMs: responseTimeoutMs });
      return wallTimeMs - (askedMs + clock.monotonicMs()) / 2;
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      return undefined;
    }
  }

  #hasChanged(isOff: boolean, aheadMs: number): void {
    const { logger } = this.#dependencies;
    this.#wasOff = isOff;
    if (isOff)
      logger.error(
        { aheadMs },
        'the clock differs from that of most brokers, which delayed records follow; synchronize it',
      );
    // All clocks may have been adjusted.
    void this.compare();
  }
}

/** Returns the median. Of two middle values, it returns the one closer to `own`. */
function middleOf(numbers: readonly number[], own: number): number {
  const sorted = Float64Array.from(numbers).sort();
  const low = sorted[(sorted.length - 1) >> 1] ?? own;
  const high = sorted[sorted.length >> 1] ?? own;
  return Math.abs(low - own) <= Math.abs(high - own) ? low : high;
}
