import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';

/** Fills the young generation with objects that are in use, in many turns of the event loop. Then prints its size. */
const program = `
  import { getHeapSpaceStatistics } from 'node:v8';
  import { keepYoungGenerationSmall } from '@streambus/runtime/node';
  if (process.env.SMALL === 'yes') keepYoungGenerationSmall();
  let used = [];
  for (let turn = 0; turn < 300; turn++) {
    for (let count = 0; count < 10_000; count++) used.push({ count });
    if (used.length > 100_000) used = [];
    await new Promise(setImmediate);
  }
  const young = getHeapSpaceStatistics().find(({ space_name }) => space_name === 'new_space');
  console.log(young.space_size / 2 ** 20);`;

async function youngMebibytes(small: 'yes' | 'no'): Promise<number> {
  // On a busy machine V8 may decide to allocate the objects in the old generation, and then the young one never grows.
  const flags = ['--no-allocation-site-pretenuring', '--conditions=@streambus/source'];
  const args = [...flags, '--input-type=module', '--eval', program];
  const env = { ...process.env, SMALL: small };
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: import.meta.dirname, env });
  return Number(stdout);
}

it('keeps the young generation small while many objects are in use', async () => {
  expect(await youngMebibytes('no')).toBeGreaterThan(16);
  expect(await youngMebibytes('yes')).toBeLessThanOrEqual(16);
});
