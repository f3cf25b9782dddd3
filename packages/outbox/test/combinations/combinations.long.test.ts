/**
 * Combinations of job features: the real client, relay and broker against a plain model, in virtual time. A seed draws how
 * each job is added, its options, the workers' options, and what happens between the adds.
 *
 * Rules, whose names begin the violations:
 * - start: only a waiting job starts, within the limit of its key, and not beside another job with its id.
 * - order: no job overtakes an earlier one of its key, or one of a higher priority that may start.
 * - progress: no handler stays free while a job may start, and no call fails.
 * - state: calls return what the model has, also after a restart and after jobs were moved.
 * - result: with `addId`, a caller gets only its own outcome; without, none that was there before its add.
 * - abort: the signal of a cancelled job is aborted within a second, and no other one is; `onCompleted` never gets it.
 */

import { firstSeed, seedRange } from '@streambus/runtime/seeds';
import { hasPostgres, type PostgresServer, startPostgres } from '@streambus-testing/harness';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { simulate } from './simulate.ts';

const defaultSeeds = 40;
const seeds = seedRange(defaultSeeds);

const expectedEvents = [
  ...['result after add', 'result after transaction', 'result after outbox', 'await by addId', 'no result'],
  ...['schedule', 'relay without deletion', 'end of a replaced job', 'end when cancelled', 'restart'],
];

describe.skipIf(!hasPostgres())('combinations of job features (needs PostgreSQL)', () => {
  let postgres: PostgresServer;
  beforeAll(async () => {
    // `retryFailed` warns of the jobs that it skips.
    vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    postgres = await startPostgres({ fsync: 'off' });
    return () => postgres[Symbol.asyncDispose]();
  });

  const seen = new Set<string>();
  async function check(seed: number): Promise<void> {
    const { violation, lines, events } = await simulate(seed, postgres.url);
    for (const event of events) seen.add(event);
    if (violation !== undefined) expect.fail(`TEST_SEED=${seed}: ${violation}\n${lines.join('\n')}`);
  }

  it.each(seeds)('follow the model (TEST_SEED=%i)', check);

  it.runIf(seeds.length >= defaultSeeds)('have met each kind of event', () => {
    expect([...seen]).toEqual(expect.arrayContaining(expectedEvents));
  });

  it('repeat exactly with the same seed', async () => {
    const { lines } = await simulate(firstSeed, postgres.url);
    expect((await simulate(firstSeed, postgres.url)).lines).toEqual(lines);
  });
});
