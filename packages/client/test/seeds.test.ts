import { it } from 'vitest';
import { runSeed } from './support/run-seed.ts';

const firstSeed = Number(process.env['TEST_SEED'] ?? 1);
const seeds = Array.from({ length: Number(process.env['CLIENT_SEEDS'] ?? 4) }, (_, index) => firstSeed + index);

it.each(seeds)('loses, repeats and reorders nothing, whatever happens to the brokers (TEST_SEED=%i)', runSeed);
