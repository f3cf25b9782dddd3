import { assert, it } from 'vitest';
import { listSamples } from '../src/data-directories/samples.ts';
import { expectToOpenWhole, quickSamples } from './support/plain-samples.ts';

it.each(quickSamples)('%s opens whole, and again after its upgrade', async (name) => {
  const sample = listSamples().find((one) => one.name === name);
  assert(sample !== undefined, 'the sample is missing');
  await expectToOpenWhole(sample);
});
