import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { renderDocuments } from './documents.ts';
import { publishedFile, readResults } from './results.ts';
import { partNames } from './run/parts.ts';

const results = readResults(publishedFile);

it('the published figures are not those of a quick run', () => {
  expect(results.isQuick).toBe(false);
});

it('every published part has completed', () => {
  expect(partNames.filter((name) => !results.parts[name]?.isComplete)).toEqual([]);
});

it('the documents have the figures of the result file', () => {
  for (const [path, content] of renderDocuments(results))
    expect(readFileSync(path, 'utf8'), `${path} is stale: run "npm run fix"`).toBe(content);
});
