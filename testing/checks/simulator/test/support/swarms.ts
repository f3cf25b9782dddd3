import { availableParallelism } from 'node:os';
import { chosenCount, firstSeed } from '@streambus/runtime/seeds';
import { expect, vi } from 'vitest';
import {
  describeProductFailure,
  describeProductTally,
  type ProductTally,
  runProductSwarm,
} from '../../src/product/product-swarm.ts';
import type { ProductSubject } from '../../src/product/run/run-product.ts';
import type { Focus } from '../../src/setup/configuration.ts';
import type { SickChoice } from '../../src/setup/sick-kinds.ts';
import { describeFailure, describeTally } from '../../src/swarm/describe-tally.ts';
import { type RunKind, runSwarm } from '../../src/swarm/swarm.ts';
import type { Tally } from '../../src/swarm/tally.ts';

/** Names what has not happened yet. A swarm runs further seeds until nothing is missing, because some events are rare. */
type Missing<T> = (tally: T) => readonly string[];

export function allowLongSwarms(): void {
  vi.setConfig({ testTimeout: chosenCount === undefined ? 1_800_000 : 0 });
}

function optionsOf<T extends { readonly runs: number }>(seeds: number, missing: Missing<T>) {
  return {
    from: firstSeed,
    seeds: 10 * seeds,
    maxMs: Number.POSITIVE_INFINITY,
    // Each worker first loads and compiles the product, which costs as much as several seeds.
    workers: Math.min(availableParallelism(), Math.ceil(seeds / 20)),
    stopAtFirst: true,
    isEnough: (tally: T) => tally.runs >= seeds && missing(tally).length === 0,
  };
}

/** The kinds that CI runs for every change, and its number of seeds. */
export const everyFocus = ['raft', 'everything', 'disks', 'journal', 'transactions', 'groups', 'delays'] as const;
export const seedsPerChange = 14;

/** @param focuses - of whole brokers, which take turns; `raft` runs registers and metadata instead */
export function kindsOf(focuses: readonly (Focus | 'raft')[]): readonly RunKind[] {
  return focuses.map((focus) => (focus === 'raft' ? {} : { subject: 'brokers', focus }));
}

export async function expectPassingSwarm(
  focuses: readonly (Focus | 'raft')[],
  seeds: number,
  missing: Missing<Tally> = () => [],
): Promise<Tally> {
  const beganMs = performance.now();
  const tally = await runSwarm({ ...optionsOf(seeds, missing), kinds: kindsOf(focuses) });
  console.log(describeTally(tally, performance.now() - beganMs));
  expect(tally.failed.map(describeFailure)).toEqual([]);
  expect(tally.runs).toBeGreaterThanOrEqual(seeds);
  expect(missing(tally), `never happened with TEST_SEED=${firstSeed}`).toEqual([]);
  return tally;
}

export async function expectPassingProduct(
  seeds: number,
  missing: Missing<ProductTally> = () => [],
  subject: ProductSubject = 'product',
): Promise<ProductTally> {
  const beganMs = performance.now();
  const tally = await runProductSwarm({ ...optionsOf(seeds, missing), subject });
  console.log(describeProductTally(tally, performance.now() - beganMs));
  expect(tally.failed.map(describeProductFailure)).toEqual([]);
  expect(tally.runs).toBeGreaterThanOrEqual(seeds);
  expect(missing(tally), `never happened with TEST_SEED=${firstSeed}`).toEqual([]);
  return tally;
}

/** Runs all of the seeds, so that the failure lists every violated bound. */
export async function expectPassingIncidents(
  subject: 'sick' | 'overlap' | 'healthy',
  seeds: number,
  choice?: SickChoice,
  from = firstSeed,
): Promise<ProductTally> {
  const tally = await runProductSwarm({
    ...optionsOf(seeds, () => []),
    subject,
    from,
    seeds,
    choice,
    stopAtFirst: false,
    onReport: ({ seed, summary }) => console.log(`seed ${seed}: ${summary.join('; ')}`),
  });
  expect(tally.failed.map(describeProductFailure)).toEqual([]);
  expect(tally.runs).toBe(seeds);
  return tally;
}

/** The names of the counts that are zero. */
export function zerosOf(counts: object): readonly string[] {
  return Object.entries(counts).flatMap(([name, count]) => (count === 0 ? [name] : []));
}
