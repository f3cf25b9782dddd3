import { type EpochStart, LeaderEpochs } from './leader-epochs.ts';

/** A leader epoch, and the offset up to which its records are known for certain. */
export interface RememberedEpoch extends EpochStart {
  readonly endOffset: number;
}

/** Consecutive batches with the same leader epoch. */
interface Run {
  readonly epoch: number;
  readonly startOffset: number;
  /** The evidence for the epoch. */
  weight: number;
}

const certain = 2 ** 40;
const highestEpoch = 2 ** 30;

/** An epoch this far above the current leader's is corrupt. A smaller difference may come from outdated metadata. */
const impossiblyAbove = 1000;

/**
 * Determines the leader epochs of a log from its batches. No checksum covers the epoch of a batch, so a disk may have
 * changed it. Epochs never decrease, and the latest one is stored outside the log, so a batch that contradicts the
 * others is corrected.
 */
export class EpochReplay {
  readonly #before: LeaderEpochs;
  readonly #remembered: RememberedEpoch | undefined;
  readonly #runs: Run[] = [];

  /** @param before - the epochs of the records before the first batch */
  constructor(before: readonly EpochStart[], remembered: RememberedEpoch | undefined) {
    this.#before = new LeaderEpochs(before);
    this.#remembered = remembered;
    const { latest } = this.#before;
    if (latest >= 0) this.#runs.push({ epoch: latest, startOffset: -1, weight: certain });
  }

  /** Adds the next batch. */
  add(epoch: number, firstOffset: number): void {
    const { startOffset = 0, endOffset = 0, epoch: rememberedEpoch = epoch } = this.#remembered ?? {};
    const isCertain = firstOffset >= startOffset && firstOffset < endOffset;
    const own = isCertain ? rememberedEpoch : epoch < 0 ? likeliestEpoch(epoch, 0, highestEpoch) : epoch;
    const weight = isCertain ? certain : 1;
    const last = this.#runs.at(-1);
    // Certainty counts once per run: above 2 ** 53, a sum would lose the weight of a single batch.
    if (last?.epoch === own) last.weight = Math.max(last.weight + 1, weight);
    else this.#runs.push({ epoch: own, startOffset: firstOffset, weight });
  }

  /** Returns the epochs up to the last batch. */
  finish(): LeaderEpochs {
    const epochs = this.#before;
    const kept = longestRise(this.#runs);
    for (const [at, run] of this.#runs.entries()) {
      if (run.startOffset < 0) continue;
      const next = kept.has(run) ? run : this.#runs.find((later, index) => index > at && kept.has(later));
      const epoch = next === run ? run.epoch : likeliestEpoch(run.epoch, epochs.latest, next?.epoch ?? highestEpoch);
      epochs.assign(epoch, run.startOffset);
    }
    return epochs;
  }
}

/** The non-decreasing sequence of runs with the most evidence; with equal evidence, the one with lower epochs. */
function longestRise(runs: readonly Run[]): ReadonlySet<Run> {
  const isRising = runs.every(({ epoch }, at) => epoch >= (runs[at - 1]?.epoch ?? epoch));
  if (isRising) return new Set(runs);
  const best: { readonly run: Run; readonly weight: number; readonly before: number }[] = [];
  const isBetter = (at: number, than: number): boolean => {
    const [one, other] = [best[at], best[than]];
    if (one === undefined || other === undefined) return other === undefined;
    return one.weight > other.weight || (one.weight === other.weight && one.run.epoch < other.run.epoch);
  };
  for (const run of runs) {
    let before = -1;
    for (const [at, candidate] of best.entries()) {
      if (candidate.run.epoch <= run.epoch && isBetter(at, before)) before = at;
    }
    best.push({ run, weight: run.weight + (best[before]?.weight ?? 0), before });
  }
  let last = 0;
  for (const at of best.keys()) if (isBetter(at, last)) last = at;
  const kept = new Set<Run>();
  for (let at = last; at >= 0; at = best[at]?.before ?? -1) kept.add((best[at] as { readonly run: Run }).run);
  return kept;
}

/** The original epoch, assuming that one bit was flipped; otherwise the lowest possible epoch. */
function likeliestEpoch(epoch: number, low: number, high: number): number {
  const lowest = Math.max(low, 0);
  const candidates = Array.from({ length: 32 }, (_, bit) => epoch ^ (1 << bit)).filter((candidate) => {
    return candidate >= lowest && candidate <= high;
  });
  if (candidates.length === 0 || candidates.includes(lowest)) return lowest;
  return candidates.includes(high) ? high : Math.min(...candidates);
}

/** Whether no leader up to `leaderEpoch` can have written this epoch. */
function isImpossible(epoch: number, leaderEpoch: number): boolean {
  return epoch < 0 || epoch > leaderEpoch + impossiblyAbove;
}

/**
 * The leader epoch of a batch that a leader sent, corrected if it is impossible.
 *
 * @param lastEpoch - the epoch of the previous batch
 * @param leaderEpoch - the epoch of the leader
 */
export function sentEpoch(epoch: number, lastEpoch: number, leaderEpoch: number): number {
  return isImpossible(epoch, leaderEpoch) ? likeliestEpoch(epoch, lastEpoch, leaderEpoch) : epoch;
}

/** @returns corrected epochs if some are impossible under this leader; otherwise undefined */
export function withoutImpossible(epochs: LeaderEpochs, leaderEpoch: number): LeaderEpochs | undefined {
  if (epochs.latest < 0 || !isImpossible(epochs.latest, leaderEpoch)) return undefined;
  const corrected = new LeaderEpochs();
  for (const { epoch, startOffset } of epochs.starts) {
    const isPossible = epoch <= leaderEpoch;
    corrected.assign(isPossible ? epoch : likeliestEpoch(epoch, corrected.latest, leaderEpoch), startOffset);
  }
  return corrected;
}
