import { isDeepStrictEqual } from 'node:util';
import type { Clock } from '@streambus/runtime';
import type { Job } from './model.ts';

/** The rules that combinations.long.test.ts lists. */
type Rule = 'start' | 'order' | 'progress' | 'state' | 'result' | 'abort';

export const namesOf = (jobs: readonly Job[]): string[] => jobs.map(({ plan }) => plan.name);

/** What has happened in a run, up to its first violation. */
export class History {
  readonly lines: string[] = [];
  readonly events = new Set<string>();
  violation: string | undefined;
  readonly #clock: Clock;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  note(event: string, ...details: unknown[]): void {
    if (this.violation !== undefined) return;
    this.events.add(event);
    const text = details.map((detail) => JSON.stringify(detail)?.replaceAll('"', '')).join(' ');
    this.lines.push(`${Math.round(this.#clock.monotonicMs())} ms: ${event} ${text}`);
  }

  violate(rule: Rule, message: string): void {
    this.violation ??= `${rule}: ${message}`;
  }

  compare(call: string, actual: unknown, expected: unknown): void {
    if (!isDeepStrictEqual(actual, expected))
      this.violate('state', `${call} gives ${JSON.stringify(actual)}; the model has ${JSON.stringify(expected)}`);
  }
}
