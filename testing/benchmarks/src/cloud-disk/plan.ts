import type { Checkout } from '../cluster/start.ts';
import type { WarmUpLimits } from '../warm-up.ts';

export const recordSystems = ['streambus', 'nats', 'nats-unsynced', 'kafka'] as const;
export const jobSystems = [
  'streambus',
  'bullmq',
  'bullmq-workers',
  'bullmq-everysec',
  'pg-boss',
  'pg-boss-polling',
  'pg-boss-batched',
  'graphile',
  'graphile-batched',
] as const;
export const systems = [...new Set([...recordSystems, ...jobSystems])];

export interface Plan {
  /** Each part ignores the systems that it does not have. */
  readonly systems: readonly (typeof systems)[number][];
  readonly checkouts: readonly Checkout[];
  readonly rounds: number;
  /** Replaces the limits of every warm-up. */
  readonly warmUp?: WarmUpLimits;
}

export const usualPlan: Plan = { systems, checkouts: [], rounds: 5 };
