import { seedCount } from '@streambus/runtime/seeds';
import { it } from 'vitest';
import { allowLongSwarms, expectPassingProduct } from './support/swarms.ts';

allowLongSwarms();

const checked = [
  'transactions committed',
  'partitions read from the store',
  'restores complete',
  'stop a mirror',
] as const;

it('readers of the whole product get what is committed, and every reported success is true', async () => {
  await expectPassingProduct(seedCount(50), ({ counts }) => checked.filter((kind) => counts[kind] === undefined));
});
