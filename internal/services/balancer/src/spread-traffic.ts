import type { BalanceBoard, MovablePartition } from './balance-board.ts';

/** A broker with a lower rate is not busy. */
const busyBytesPerSecond = 1_000_000;

/** A busy broker has this many times the average of the others. */
const busyFactor = 1.5;

/**
 * A move is worthwhile if the higher rate of the two brokers falls to this fraction: `leader` for a leadership change,
 * `copy` for moving a replica.
 */
const worthwhile = { leader: 0.9, copy: 0.75 };

/**
 * Moves a leadership away from the broker with the most traffic, if it has clearly more than the others. An existing
 * replica is preferred as the new leader; only if that does not help is a replica moved to another broker.
 */
export function spreadTraffic(board: BalanceBoard): void {
  const rates = ratesOf(board);
  const [busiest] = [...rates].sort(([, one], [, other]) => other - one);
  if (busiest === undefined || rates.size < 2 || !board.hasCapacity) return;
  const [from, rate] = busiest;
  const ofOthers = (sum(rates.values()) - rate) / (rates.size - 1);
  if (rate < busyBytesPerSecond || rate < ofOthers * busyFactor) return;
  const reason = `producers write ${megabytes(rate)} MB/s to broker ${from}, and ${megabytes(ofOthers)} to each of the others`;
  const led = [...(board.view.reports.get(from)?.traffic ?? [])].flatMap(([key, own]) => {
    const moved = board.findMovable(key);
    return moved?.replicas[0] === from && !board.isRecent(moved, from) ? [{ moved, rate: own }] : [];
  });
  const shift = (worth: number, mayLead: (moved: MovablePartition, id: number) => boolean): Shift | undefined =>
    bestShift(led, rates, { from, peak: rate * worth, mayLead });
  const toReplica = shift(worthwhile.leader, (moved, id) => moved.replicas.includes(id) && !board.isRecent(moved, id));
  if (toReplica !== undefined) {
    board.prefer(toReplica.moved, toReplica.to, reason);
    return;
  }
  const toOther = shift(worthwhile.copy, (moved, id) => !board.isRecent(moved, id) && board.canTake(moved, from, id));
  if (toOther !== undefined) board.move(toOther.moved, from, toOther.to, reason, toOther.to);
}

/**
 * Bytes per second that producers write to each broker; empty while any broker is unmeasured, because that one may be
 * the busiest.
 */
function ratesOf({ view: { reports, steady } }: BalanceBoard): ReadonlyMap<number, number> {
  const rates = new Map<number, number>();
  for (const id of steady) {
    const traffic = reports.get(id)?.traffic;
    if (traffic === undefined) return new Map();
    rates.set(id, sum(traffic.values()));
  }
  return rates;
}

interface Shift {
  readonly moved: MovablePartition;
  readonly to: number;
}

/** Finds the partition and target broker that minimize the higher rate of the two brokers, up to `peak`. */
function bestShift(
  led: readonly { readonly moved: MovablePartition; readonly rate: number }[],
  rates: ReadonlyMap<number, number>,
  wanted: {
    readonly from: number;
    readonly peak: number;
    readonly mayLead: (moved: MovablePartition, id: number) => boolean;
  },
): Shift | undefined {
  const before = rates.get(wanted.from) ?? 0;
  const quietestFirst = [...rates].sort(([, one], [, other]) => one - other);
  let lowest = wanted.peak;
  let best: Shift | undefined;
  for (const { moved, rate } of led) {
    for (const [to, own] of quietestFirst) {
      const peak = Math.max(before - rate, own + rate);
      if (to === wanted.from || peak >= lowest || !wanted.mayLead(moved, to)) continue;
      lowest = peak;
      best = { moved, to };
    }
  }
  return best;
}

function sum(rates: Iterable<number>): number {
  let total = 0;
  for (const rate of rates) total += rate;
  return total;
}

function megabytes(bytes: number): string {
  return (bytes / 1_000_000).toFixed(1);
}
