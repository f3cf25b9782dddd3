import { seedRange } from '@streambus/runtime/seeds';
import { it } from 'vitest';
import { runSeed } from './support/run-seed.ts';

const seeds = seedRange(4, 400);

it.each(seeds)('loses, repeats and reorders nothing, whatever happens to the brokers (TEST_SEED=%i)', runSeed);
