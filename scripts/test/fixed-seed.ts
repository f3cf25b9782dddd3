// With TEST_SEED, as in `npm test`, properties see the same values each time; without it, new ones.
// A test that fails prints the command that runs it alone, with the same seeds.
import * as fc from 'fast-check';
import { beforeEach } from 'vitest';

const { TEST_SEED: seed, TEST_SEEDS: count } = process.env;
if (seed !== undefined) fc.configureGlobal({ ...fc.readConfigureGlobal(), seed: Number(seed) });

beforeEach(({ onTestFailed }) =>
  onTestFailed(({ task: { name, file, result } }) => {
    const drawn = /(?:\{ seed: |TEST_SEED=)(-?\d+)/.exec(result?.errors?.[0]?.message ?? '')?.[1];
    const variables = Object.entries({ TEST_SEED: seed ?? drawn, TEST_SEEDS: count })
      .map(([variable, value]) => (value === undefined ? '' : `${variable}=${value} `))
      .join('');
    const isLong = file.name.endsWith('.long.test.ts');
    // Vitest prints errors when the whole run ends, which may be an hour later.
    if (isLong) console.error(result?.errors?.[0]?.stack?.slice(0, 2000));
    const script = isLong ? 'npm run test:long' : 'npm test';
    console.error(`Replay: ${variables}${script} -- ${file.name} -t '${name.replace(/[^\w ,:=]/g, '.')}$'`);
  }),
);
