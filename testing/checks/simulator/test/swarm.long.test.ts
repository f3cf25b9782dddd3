import { seedCount } from '@streambus/runtime/seeds';
import { it } from 'vitest';
import {
  allowLongSwarms,
  everyFocus,
  expectPassingProduct,
  expectPassingSwarm,
  seedsPerChange,
  zerosOf,
} from './support/swarms.ts';

/* A few seeds of every kind, for each change. The files `*-swarm.long.test.ts` run enough to check that no swarm is idle. */
const seeds = seedCount(seedsPerChange);
allowLongSwarms();

it(`Raft and brokers: every invariant holds in ${seeds} seeds`, async () => {
  await expectPassingSwarm(
    everyFocus,
    seeds,
    ({ figures: { lateVotes }, brokerFigures: { fetchReports, streamReports } }) =>
      zerosOf({ lateVotes, fetchReports, streamReports }),
  );
});

const productSeeds = Math.ceil(seeds / 4);

it(`the whole product: every invariant holds in ${productSeeds} seeds`, async () => {
  await expectPassingProduct(productSeeds);
});
