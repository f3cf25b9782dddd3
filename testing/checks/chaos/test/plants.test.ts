import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { brokerBugs } from './support/broker-bugs.ts';

const root = new URL('../../../../', import.meta.url);
const edits = Object.entries(brokerBugs).flatMap(([name, bug]) => bug.map((edit) => ({ ...edit, name })));

it.each(edits)('$name can be planted: its text is in $file exactly once', ({ file, right }) => {
  const places = readFileSync(new URL(file, root), 'utf8').split(right).length - 1;
  expect({ right, places }).toEqual({ right, places: 1 });
});
