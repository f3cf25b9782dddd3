import { expect, it } from 'vitest';
import { EntrySorter } from './entry-sorter.ts';

it.each([0, 1, 1024, 4500])('sorts %i entries by code unit', (count) => {
  const prefixes = ['s', 's\0', 's\ud800', 'n\xff'];
  const entries = Array.from({ length: count }, (_, at) => `${prefixes[at % 4]}${Math.imul(at, 0x9e3779b1)}`);
  const sorter = new EntrySorter();
  for (const entry of entries) sorter.add(entry);
  const steps = sorter.finish();
  let step = steps.next();
  while (!step.done) step = steps.next();
  expect(Array.from(step.value.scan(), ([entry]) => entry)).toEqual(entries.toSorted());
});
