import type { SeededRandom } from '@streambus/runtime/testing';
import { pick } from '../../setup/pick.ts';
import type { StageFaultKind, storeFaultKinds } from '../setup/kinds.ts';
import { chance, dayMs, hourMs } from '../setup/product-traits.ts';
import type { StoreDefect } from './simulated-store.ts';
import type { Stage } from './stage.ts';

const defects = {
  'store away': 'away',
  'store empty': 'empty',
  'store not mounted at a start': 'unmounted',
  'store stale': 'stale',
  'store slow': 'slow',
  'store partly listed': 'partial',
  'store flips bits': 'flipping',
} as const satisfies Record<(typeof storeFaultKinds)[number], StoreDefect['kind']>;

/** Less than `producer.id.expiration.ms`, after which a repeated batch may be stored again. */
const maxSkippedMs = 22 * dayMs;

/** Injects the faults that are not those of one cluster. Call it between two runs of the world, which a suspension ends. */
export class StageFaults {
  readonly #stage: Stage;
  readonly #random: SeededRandom;
  readonly #kinds: readonly StageFaultKind[];
  readonly #undos = new Set<() => void>();
  #skippedMs = 0;

  constructor(stage: Stage) {
    this.#stage = stage;
    this.#random = stage.random.fork();
    const { stageFaults, features } = stage.traits;
    this.#kinds = [...stageFaults].filter((kind) =>
      kind in defects ? features.has('backup') : kind !== 'clusters cut off' || features.has('mirrors'),
    );
  }

  injectAny(): void {
    if (this.#kinds.length === 0) return;
    // With more than one, the store misbehaves in several ways at once, or right after a suspension.
    for (let left = 1 + this.#random.below(2); left > 0; left--) this.#inject(pick(this.#random, this.#kinds));
  }

  #inject(kind: StageFaultKind): void {
    if (kind === 'clusters cut off') this.#cutClusters();
    else if (kind === 'clock jump of days') this.#passTime(kind, (1 + this.#random.below(8)) * dayMs);
    else if (kind === 'suspension') this.suspend(pick(this.#random, [hourMs / 4, 7 * hourMs]));
    else this.#breakStore(kind);
  }

  /** All machines sleep, so that what a broker does once in hours is due afterwards. */
  suspend(durationMs: number): void {
    this.#passTime('suspension', durationMs);
  }

  heal(): void {
    for (const undo of [...this.#undos]) undo();
  }

  #passTime(kind: 'suspension' | 'clock jump of days', durationMs: number): void {
    if (this.#skippedMs + durationMs > maxSkippedMs) return;
    this.#skippedMs += durationMs;
    this.#injected(kind, `of ${durationMs / hourMs} hours`);
    if (kind === 'suspension') this.#stage.world.skip(durationMs * 1000);
    else this.#stage.jumpClocks(durationMs);
  }

  #breakStore(kind: keyof typeof defects): void {
    const { store, world, sites } = this.#stage;
    const member = pick(this.#random, sites[0].members);
    const isAtStart = kind === 'store not mounted at a start';
    if (isAtStart && !(member.alive && this.#stage.hasSaved)) return;
    const victim = isAtStart || chance(this.#random, 30) ? member.name : undefined;
    const defect = { kind: defects[kind], victim, sinceUs: world.nowUs - this.#random.below(5_000_000) };
    this.#injected(kind, `for ${victim ?? 'all'}`);
    if (isAtStart) member.kill('none');
    // A request of the process that has ended still reaches the mounted directory.
    const begin = this.#later(isAtStart ? 1_100_000 : 0, () => {
      store.defects.add(defect);
      if (isAtStart && !member.alive && !member.isLost) member.boot();
    });
    this.#later(2_000_000 + this.#random.below(8_000_000), () => {
      begin();
      store.defects.delete(defect);
      this.#stage.trace.line('nemesis', `ends: ${kind}`);
    });
  }

  #cutClusters(): void {
    const { network, sites } = this.#stage;
    const ways = sites[0].members.flatMap(({ machine: one }) =>
      (sites[1]?.members ?? []).flatMap(({ machine: other }) => [[one, other] as const, [other, one] as const]),
    );
    this.#injected('clusters cut off', '');
    for (const [from, to] of ways) network.cut(from, to);
    this.#later(this.#random.below(6_000_000), () => {
      for (const [from, to] of ways) network.mend(from, to);
    });
  }

  /** Runs a function once: after some time, when everything is healed, or when the result is called. */
  #later(delayUs: number, work: () => void): () => void {
    const once = (): void => {
      if (this.#undos.delete(once)) work();
    };
    this.#undos.add(once);
    this.#stage.world.after(delayUs, () => {
      once();
      return false;
    });
    return once;
  }

  #injected(kind: StageFaultKind, text: string): void {
    this.#stage.count(kind);
    this.#stage.trace.line('nemesis', `${kind} ${text}`);
  }
}
