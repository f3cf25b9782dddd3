import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { listFile } from '../src/root.ts';
import { missingFrom, parseSurface, type Surface } from '../src/surface.ts';

const removal = `Users were promised this, and it is gone. Offer it again: what moved to another package is exported from its old place too, and a renamed option, key or metric keeps its old name beside the new one.
If it has to go, that is a decision: take it out of testing/checks/surface/surface.txt by hand, and tell users in a changeset what to use instead.
Gone:`;

const addition =
  'Something new is offered. If users may rely on it, `npm run surface` adds it to testing/checks/surface/surface.txt. New:';

export const wholeList: Surface = parseSurface(readFileSync(listFile, 'utf8'));

export function expectNothingGone(listed: Surface, offered: Surface): void {
  const gone = missingFrom(listed, offered);
  expect(gone, `${removal}\n${gone.join('\n')}\n`).toEqual([]);
}

export function expectNothingNew(listed: Surface, offered: Surface): void {
  const added = missingFrom(offered, listed);
  expect(added, `${addition}\n${added.join('\n')}\n`).toEqual([]);
}

/** Removes a thing or a part from what is offered, and expects the comparison with the list to miss exactly that. */
export function expectMissed(listed: Surface, offered: Surface, promise: string): void {
  const without = new Map(
    [...offered]
      .filter(([thing]) => thing !== promise)
      .map(([thing, parts]) => [thing, new Set([...parts].filter((part) => `${thing} ${part}` !== promise))]),
  );
  const gone = new Set(missingFrom(listed, offered));
  expect(missingFrom(listed, without).filter((missed) => !gone.has(missed))).toEqual([promise]);
}
