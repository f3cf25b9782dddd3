import { type Clock, longPeriodClock } from '@streambus/runtime';
import type { RaftNode } from '../api/raft-node.ts';
import type { ReportProblem } from '../errors/report-problem.ts';
import type { ClockReport, Stamp, TimeRange } from '../messages/introduction.ts';
import { type ClockExchange, type ClockListener, clockExchangeOf } from '../peers/clock-exchange.ts';
import type { Store } from './api.ts';
import { majorityTimeMs, toleratedSkewMs, type VoterTime } from './majority-time.ts';
import { includesTime, joinRanges, rangesAfter } from './time-ranges.ts';

const reportEveryMs = 1000;
/** A report that was delayed makes its clock look slow, but only until the next one. */
const roundsBeforeWarning = 3;
/** A node announces this much more than it has written, so that it need not send a report with each transaction. */
const stampMarginMs = 1000;
/** Limits the size of a report. */
const maxRangesPerTable = 16;

interface KnownClock {
  /** Its wall time minus this node's monotonic time. */
  readonly offsetMs: number;
  /** By table. See {@link Stamp}. */
  readonly stamps: Map<string, readonly TimeRange[]>;
}

type WrongClocks = NonNullable<ReturnType<Store['status']>['wrongClocks']>;

/**
 * Compares the clocks of a store's nodes, which report them to each other every second.
 *
 * A program computes expiry times from the clock of its machine. If that is behind, its rows may be due as soon as they
 * are written. So such a node announces their times, and the leader keeps them until that clock gets there.
 * These stamps are only in memory, so the nodes relay them to each other, and one that restarts learns them again.
 */
export class NodeClocks implements ClockListener {
  readonly #node: RaftNode;
  readonly #self: number;
  readonly #clock: Clock;
  readonly #report: ReportProblem;
  readonly #exchange: ClockExchange;
  /** By node id, including this one. A disconnected node stays until its rows have expired or it is removed. */
  readonly #known = new Map<number, KnownClock>();
  /** The number of consecutive rounds in which each clock was wrong. */
  #wrongRounds = new Map<number, number>();
  /** Monotonic time. */
  #nextRoundMs = Number.NEGATIVE_INFINITY;

  constructor(node: RaftNode, clock: Clock, report: ReportProblem) {
    this.#node = node;
    this.#self = node.status().nodeId;
    this.#clock = longPeriodClock(clock);
    this.#report = report;
    this.#exchange = clockExchangeOf(node);
    this.#exchange.listener = this;
    this.onTick();
  }

  /** The time by which rows expire: this node's own, unless it differs from the majority's. Undefined if unknown. */
  timeMs(): number | undefined {
    const times = this.#times();
    const { voters, votersOutgoing } = this.#node.status().members;
    let majorityMs = Number.POSITIVE_INFINITY;
    for (const ids of votersOutgoing.length > 0 ? [voters, votersOutgoing] : [voters]) {
      const timeMs = majorityTimeMs(ids.map((id) => times.get(id) ?? 'unknown'));
      if (timeMs === undefined) return undefined;
      majorityMs = Math.min(majorityMs, timeMs);
    }
    const ownMs = this.#clock.wallTimeMs();
    return Math.abs(ownMs - majorityMs) > toleratedSkewMs ? majorityMs : ownMs;
  }

  /** The expiry times of the rows that nodes have written whose clocks are behind `nowMs`, and have not reached them. */
  heldRanges(table: string, nowMs: number): TimeRange[] {
    this.#own();
    const held = [...this.#known.values()].flatMap(({ offsetMs, stamps }) => {
      const timeMs = this.#clock.monotonicMs() + offsetMs;
      return nowMs - timeMs > toleratedSkewMs ? rangesAfter(stamps.get(table) ?? [], timeMs) : [];
    });
    return joinRanges(held);
  }

  /** Whether another node is ahead of this one, or its time is not known yet. */
  mayBeBehind(): boolean {
    const times = this.#times();
    if (times.size === 1) {
      const { voters } = this.#node.status().members;
      return voters.length !== 1 || voters[0] !== this.#self;
    }
    const limitMs = this.#clock.wallTimeMs() + toleratedSkewMs;
    return [...times.values()].some((time) => time === 'unknown' || (time !== 'unsupported' && time > limitMs));
  }

  /** Call it before a row is proposed while {@link mayBeBehind}, so that the report reaches the leader first. */
  announceStamp(table: string, expiresAtMs: number): void {
    const own = this.#own();
    // JSON has no infinity, and such a row is never due.
    if (expiresAtMs > Number.MAX_SAFE_INTEGER || expiresAtMs <= this.#clock.wallTimeMs()) return;
    if (includesTime(own.stamps.get(table) ?? [], expiresAtMs)) return;
    addStamps(own, [[table, [[expiresAtMs - 1, expiresAtMs + stampMarginMs]]]]);
    this.#sendReports();
  }

  /** The clocks that have differed from {@link timeMs} for a few seconds. */
  wrongClocks(): WrongClocks {
    return this.#differing().filter(({ nodeId }) => (this.#wrongRounds.get(nodeId) ?? 0) >= roundsBeforeWarning);
  }

  onConnected(): void {
    this.#sendReports();
  }

  onReport(from: number, { timeMs, stamps = [], relayed = [] }: ClockReport): void {
    addStamps(this.#note(from, timeMs), stamps);
    for (const clock of relayed) this.#onRelayed(...clock);
  }

  /** A known time stays, because each relay adds its delay. */
  #onRelayed(id: number, timeMs: number, stamps: readonly Stamp[]): void {
    const known = id === this.#self ? this.#own() : (this.#known.get(id) ?? this.#note(id, timeMs));
    addStamps(known, stamps);
  }

  onTick(): void {
    const nowMs = this.#clock.monotonicMs();
    if (nowMs < this.#nextRoundMs) return;
    this.#forgetExpired();
    this.#sendReports();
    this.#nextRoundMs = nowMs + reportEveryMs;
    this.#warnOfWrongClocks();
  }

  #sendReports(): void {
    const { links } = this.#exchange;
    const { stamps } = this.#own();
    const timeMs = this.#clock.wallTimeMs();
    const relayed = [...this.#known]
      .filter(([id, known]) => id !== this.#self && known.stamps.size > 0)
      .map(([id, known]) => [id, this.#clock.monotonicMs() + known.offsetMs, [...known.stamps]] as const);
    const report: ClockReport = {
      type: 'clock',
      timeMs,
      ...(stamps.size > 0 && { stamps: [...stamps] }),
      ...(relayed.length > 0 && { relayed }),
    };
    for (const [id, reportsTime] of links?.peers() ?? []) if (reportsTime) links?.send(id, report);
  }

  #own(): KnownClock {
    return this.#note(this.#self, this.#clock.wallTimeMs());
  }

  /** The stamps of a clock outlast a step, because it may still be behind. Those of a correct clock hold no row. */
  #note(id: number, timeMs: number): KnownClock {
    const offsetMs = timeMs - this.#clock.monotonicMs();
    const known = { offsetMs, stamps: this.#known.get(id)?.stamps ?? new Map<string, readonly TimeRange[]>() };
    this.#known.set(id, known);
    return known;
  }

  /** The clocks of this node and the connected ones. */
  #times(): Map<number, VoterTime> {
    const times = new Map<number, VoterTime>([[this.#self, this.#clock.wallTimeMs()]]);
    for (const [id, reportsTime] of this.#exchange.links?.peers() ?? []) {
      const known = this.#known.get(id);
      if (!reportsTime) times.set(id, 'unsupported');
      else times.set(id, known === undefined ? 'unknown' : this.#clock.monotonicMs() + known.offsetMs);
    }
    return times;
  }

  #forgetExpired(): void {
    const connected = this.#times();
    const { voters, votersOutgoing, learners } = this.#node.status().members;
    const members = new Set<number>([...voters, ...votersOutgoing, ...learners]);
    for (const [id, { offsetMs, stamps }] of this.#known) {
      for (const [table, ranges] of stamps) {
        const left = rangesAfter(ranges, this.#clock.monotonicMs() + offsetMs);
        if (left.length > 0) stamps.set(table, left);
        else stamps.delete(table);
      }
      if (!connected.has(id) && (stamps.size === 0 || !members.has(id))) this.#known.delete(id);
    }
  }

  #differing(): WrongClocks {
    const nowMs = this.timeMs();
    if (nowMs === undefined) return [];
    const times = this.#times();
    // A disconnected node can still delay expiry.
    for (const [id, { offsetMs }] of this.#known)
      if (!times.has(id)) times.set(id, this.#clock.monotonicMs() + offsetMs);
    return [...times]
      .flatMap(([nodeId, time]) => (typeof time === 'number' ? { nodeId, aheadMs: Math.round(time - nowMs) } : []))
      .filter(({ aheadMs }) => Math.abs(aheadMs) > toleratedSkewMs)
      .sort((one, other) => one.nodeId - other.nodeId);
  }

  #warnOfWrongClocks(): void {
    const before = this.#wrongRounds;
    this.#wrongRounds = new Map();
    for (const { nodeId, aheadMs } of this.#differing()) {
      const rounds = (before.get(nodeId) ?? 0) + 1;
      this.#wrongRounds.set(nodeId, rounds);
      if (rounds !== roundsBeforeWarning) continue;
      const difference = `${Math.round(Math.abs(aheadMs) / 1000)} s ${aheadMs > 0 ? 'ahead of' : 'behind'}`;
      const message = `the clock of node ${nodeId} is ${difference} the majority's time, by which rows expire; synchronize the clocks`;
      this.#report('warn', message, { code: 'SB_STORE_CLOCK_DIFFERS', peer: nodeId, aheadMs });
    }
  }
}

function addStamps({ stamps }: KnownClock, added: readonly Stamp[]): void {
  for (const [table, ranges] of added)
    stamps.set(table, joinRanges([...(stamps.get(table) ?? []), ...ranges], maxRangesPerTable));
}
