import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { renderDocuments } from './documents.ts';
import { publishedFile, readResults } from './results.ts';

const results = readResults(publishedFile);

it('the published figures are not those of a quick run', () => {
  expect(results.isQuick).toBe(false);
});

it('every published part has completed', () => {
  expect(Object.keys(results.parts).filter((name) => !results.parts[name]?.isComplete)).toEqual([]);
});

it('the result file has every figure that a document shows', () => {
  for (const [path, content] of renderDocuments(results)) expect(content, path).not.toMatch(/\| +not measured|NaN/);
});

it('the documents have the figures of the result file', () => {
  for (const [path, content] of renderDocuments(results))
    expect(readFileSync(path, 'utf8'), `${path} is stale: run "npm run fix"`).toBe(content);
});
