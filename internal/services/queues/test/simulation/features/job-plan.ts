import type { JobPriority } from '@streambus/kafka';
import type { Random } from '@streambus/runtime';
import { withHeaders } from '../../steps.ts';
import type { NewJob } from '../../world.ts';

/** The data of a job: its options, and what its handler does. */
export interface JobPlan {
  /** Unique, unlike the id. */
  readonly name: string;
  readonly id: string;
  readonly replace: boolean;
  readonly delayMs: number;
  readonly keepMs?: number;
  readonly key?: string;
  readonly keyConcurrency?: number;
  readonly priority?: JobPriority;
  readonly workMs: number;
  /** How often the handler saves progress. */
  readonly steps: number;
  /** The number of attempts that throw. */
  readonly failures: number;
  /** What the job holds once. */
  readonly hold?: 'key' | 'queue';
}

/** A progress or a result, which names the attempt that it comes from. */
export interface Output {
  readonly name: string;
  readonly worker: string;
  readonly attempt: number;
  readonly step: number;
}

export const attempts = 3;
export const longKeepMs = 86_400_000;
/** Many jobs share these, so that they replace, repeat and supersede each other. */
export const sharedIds = ['x', 'y', 'z'] as const;

export function pick<Value>(random: Random, ...values: readonly Value[]): Value {
  return values[random.below(values.length)] as Value;
}

export function planJob(name: string, random: Random, hasFeatures: boolean): JobPlan {
  const isOneIn = (count: number): boolean => random.below(count) === 0;
  const plain = {
    name,
    id: isOneIn(4) ? pick(random, ...sharedIds) : name,
    replace: isOneIn(2),
    delayMs: isOneIn(6) ? random.below(3000) : 0,
    workMs: isOneIn(25) ? 4000 : pick(random, 0, 20, 150),
    steps: 0,
    failures: isOneIn(4) ? pick(random, 1, 1, 2, attempts) : 0,
  };
  if (!hasFeatures) return plain;
  const key = pick(random, 'a', 'a', 'b', 'c', 'wide', 'wide', undefined);
  return {
    ...plain,
    keepMs: pick(random, 0, 3000, longKeepMs, longKeepMs, longKeepMs),
    ...(key !== undefined && { key, keyConcurrency: key === 'wide' ? 3 : 1 }),
    priority: pick<JobPriority>(random, 'high', 'normal', 'normal', 'normal', 'low'),
    steps: pick(random, 0, 0, 1, 3),
    ...(isOneIn(8) && { hold: pick<'key' | 'queue'>(random, 'key', 'key', 'queue') }),
  };
}

export function toJob(plan: JobPlan, padding = 0): NewJob {
  const { name, workMs, steps, failures, hold, ...options } = plan;
  return withHeaders({ ...options, value: JSON.stringify(plan).padEnd(padding) });
}
