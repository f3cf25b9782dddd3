import { it } from 'vitest';
import { listSamples } from '../src/data-directories/samples.ts';
import { expectToOpenWhole, quickSamples } from './support/plain-samples.ts';

const others = listSamples().filter(({ name }) => !quickSamples.includes(name));

it.each(others)('$name opens whole, and again after its upgrade', (sample) => expectToOpenWhole(sample));
