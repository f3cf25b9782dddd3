import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { firstSeed, seedCount } from '@streambus/runtime/seeds';
import { checkoutRelease, skipMissing } from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import { MixedFigures, runMixedReleases } from '../src/run/mixed-releases.ts';
import { allowLongSwarms, zerosOf } from './support/swarms.ts';

allowLongSwarms();

it('interrupted membership changes are safe beside nodes of 0.3.0, which report no commit index in elections', async (context) => {
  const checkout = await checkoutRelease('ca780700').catch((thrown) => skipMissing(context, thrown));
  const url = pathToFileURL(join(checkout, 'packages/raft/src/testing/index.ts'));
  const earlier: typeof import('@streambus/raft/testing') = await import(url.href);
  const figures = new MixedFigures();
  for (let seed = firstSeed; seed < firstSeed + seedCount(1000); seed++) {
    expect(() => runMixedReleases(seed, earlier.createMemoryCluster, figures), `TEST_SEED=${seed}`).not.toThrow();
  }
  console.log(figures);
  expect(zerosOf(figures), `never happened with TEST_SEED=${firstSeed}`).toEqual([]);
});
