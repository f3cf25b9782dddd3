import type { AddOptions } from '@streambus/client';
import type { Random } from '@streambus/runtime';

/** Longer than a run, so that only `promote` ends a delay or a backoff, and nothing expires. */
export const dayMs = 86_400_000;
export const priorities = ['high', 'normal', 'low'] as const;
/** The `attempts` of every job. */
export const attempts = 2;

export type Way = 'add' | 'transaction' | 'outbox' | 'schedule';

/** One add, and what the handler does with its job. */
export interface Plan {
  /** The data of the job, and its result. */
  readonly name: string;
  readonly way: Way;
  readonly options: AddOptions;
  /** The id that the options give, or that the add has returned. */
  id: string | undefined;
  addId: string | undefined;
  /** Undefined for a handler that runs until a step finishes it. */
  readonly workMs: number | undefined;
  /** How the first run ends. Later ones succeed. */
  readonly outcome: Outcome;
}

export type Identity = Pick<AddOptions, 'id' | 'key' | 'replace'>;

export type Outcome = 'success' | 'backoff' | 'failure';

export function pick<const Choice>(random: Random, choices: readonly Choice[]): Choice {
  return choices[random.below(choices.length)] as Choice;
}

/** Draws jobs. Each seed uses some features often and others never, so that rare combinations meet. */
export class Planner {
  /** Whether the seed uses `addId`, `keepId`, aborts and selections. The others are programs for 0.3.0. */
  readonly usesJobControl: boolean;
  readonly ids: readonly string[];
  readonly keys = ['acme', 'globex'];
  readonly #random: Random;
  readonly #percents = new Map<string, number>();
  readonly #limits: ReadonlyMap<string | undefined, number>;
  #count = 0;

  constructor(random: Random) {
    this.#random = random;
    this.usesJobControl = random.below(4) > 0;
    this.ids = ['x', 'y', 'z'].slice(random.below(3));
    this.#limits = new Map(this.keys.map((key) => [key, pick(random, [1, 2, 10_000])]));
  }

  draw(way: Way, nowMs: number, { id, key, replace }: Identity): Plan {
    const random = this.#random;
    const name = `job-${++this.#count}`;
    const isKept = this.#uses('keepMs', [30, 100]);
    const isSingle = way !== 'schedule';
    const hasControl = this.usesJobControl && id !== undefined;
    const addId = hasControl && isSingle && this.#uses('addId') ? `add-${name}` : undefined;
    const options: AddOptions = {
      ...(id !== undefined && { id }),
      ...(addId !== undefined && { addId }),
      ...(key !== undefined && { key, keyConcurrency: this.#limits.get(key) }),
      ...(isKept && { keepMs: dayMs }),
      ...(isKept && hasControl && this.#uses('keepId', [0, 30]) && { keepId: true }),
      ...(this.#uses('priority') && { priority: pick(random, priorities) }),
      ...(isSingle && id !== undefined && replace && { replace }),
      ...(isSingle && this.#uses('runAt', [0, 15]) && { runAt: nowMs + dayMs }),
    };
    const workMs = this.#uses('long', [10, 50]) ? undefined : pick(random, [0, 0, 5, 400]);
    const outcome = this.#uses('error', [10, 50]) ? pick(random, ['backoff', 'failure', 'failure']) : 'success';
    return { name, way, options, id, addId, workMs, outcome };
  }

  /** @param running - a job whose key, and perhaps id, the new one may share */
  drawIdentity(running: Plan | undefined): Identity {
    if (running !== undefined && this.#uses('debounce', [0, 40])) {
      const { id, key } = running.options;
      return pick(this.#random, [{ id, key, replace: true }, { key }]);
    }
    return {
      id: this.#uses('id', [20, 50, 90]) ? pick(this.#random, this.ids) : undefined,
      key: this.#uses('key') ? pick(this.#random, this.keys) : undefined,
      replace: this.#uses('replace'),
    };
  }

  #uses(feature: string, percents = [0, 50, 90]): boolean {
    const percent = this.#percents.get(feature) ?? pick(this.#random, percents);
    this.#percents.set(feature, percent);
    return this.#random.below(100) < percent;
  }
}
