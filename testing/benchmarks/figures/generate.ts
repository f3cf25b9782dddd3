/* Writes the figures of the result file into the documentation. */
import { writeFileSync } from 'node:fs';
import { renderDocuments } from '../src/figures/documents.ts';
import { publishedFile, readResults } from '../src/figures/results.ts';

for (const [path, content] of renderDocuments(readResults(publishedFile))) writeFileSync(path, content);
