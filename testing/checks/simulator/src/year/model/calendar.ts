import { createSeededRandom, type SeededRandom } from '@streambus/runtime/testing';
import { chance, dayMs, hourMs } from '../../product/setup/product-traits.ts';
import { pick } from '../../setup/pick.ts';
import type { CalendarKind } from '../../setup/year-kinds.ts';

/** Around the defaults of one day and of one and two weeks. */
export const spellDays = [1, 6, 8, 15, 40] as const;

/** Something that begins on the morning of a day, and ends on the morning of `untilDay`. */
export interface Spell {
  readonly kind: CalendarKind;
  /** The name of an application, or the id of a machine. Undefined: all. */
  readonly target?: string | number;
  readonly fromDay: number;
  readonly untilDay: number;
  /** By how much a wrong clock is ahead. */
  readonly aheadMs?: number;
}

/** Who is in a calendar. */
export interface Cast {
  /** Applications that produce. */
  readonly producers: readonly string[];
  /** Applications that run all the time. */
  readonly services: readonly string[];
  readonly machines: number;
}

type Drawn = Omit<Spell, 'fromDay' | 'untilDay'> & { readonly days: number };

/** What happens on which day. */
export class Calendar {
  readonly #spells: Spell[] = [];
  readonly #random: SeededRandom;
  readonly #days: number;

  constructor(seed: number, days: number, { producers, services, machines }: Cast) {
    this.#random = createSeededRandom(seed).fork();
    this.#days = days;
    for (const target of producers)
      this.#drawTrack(30, (random) => ({ kind: 'quiet spell', target, days: pick(random, spellDays) }));
    for (const target of services) {
      this.#drawTrack(60, (random) => ({ kind: 'application stopped', target, days: pick(random, spellDays) }));
      this.#drawTrack(14, () => ({ kind: 'deployment', target, days: 1 }));
    }
    this.#drawTrack(150, (random) => ({ kind: 'holiday', days: pick(random, [8, 15]) }));
    this.#drawTrack(40, (random) => ({ kind: 'bad record', days: pick(random, spellDays) }));
    this.#drawTrack(25, () => ({ kind: 'fenced producer returns', days: 1 }));
    if (machines === 1) return;
    const anyMachine = (random: SeededRandom): number => 1 + random.below(machines);
    this.#drawTrack(50, (random) =>
      chance(random, 50)
        ? { kind: 'rolling restart', days: 1 }
        : { kind: 'broker crash', target: anyMachine(random), days: 1 },
    );
    // These share a track, because two machines cannot tell which of their clocks is wrong.
    this.#drawTrack(40, (random) => {
      const kind = pick(random, ['clock ahead', 'clock ahead', 'clock behind', 'machine stopped', 'shutdown'] as const);
      if (kind === 'shutdown') return { kind, days: pick(random, [1, 6, 8, 15]) };
      const spell = { kind, target: anyMachine(random), days: pick(random, spellDays) };
      if (kind === 'machine stopped') return spell;
      const errorMs = pick(random, [2 * hourMs, dayMs, 10 * dayMs, 400 * dayMs]);
      return { ...spell, aheadMs: kind === 'clock ahead' ? errorMs : -errorMs };
    });
  }

  beginningOn(day: number): readonly Spell[] {
    return this.#spells.filter(({ fromDay }) => fromDay === day);
  }

  /** The spell of a kind that lasts on a day. @param target - default: any */
  find(day: number, kind: CalendarKind, target?: string | number): Spell | undefined {
    return this.#spells.find(
      (spell) =>
        spell.kind === kind &&
        spell.fromDay <= day &&
        day < spell.untilDay &&
        (target ?? spell.target) === spell.target,
    );
  }

  /** Draws spells that do not overlap. Each track has its own numbers, so its beginning does not depend on the length of the run. */
  #drawTrack(maxGapDays: number, draw: (random: SeededRandom) => Drawn): void {
    const random = this.#random.fork();
    for (let fromDay = 1 + random.below(maxGapDays); fromDay < this.#days;) {
      const { days, ...spell } = draw(random);
      this.#spells.push({ ...spell, fromDay, untilDay: fromDay + days });
      fromDay += days + 1 + random.below(maxGapDays);
    }
  }
}
