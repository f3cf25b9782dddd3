// npm run coverage -- PACKAGE|PATH... [OPTIONS OF VITEST]: what a package's ordinary tests do not reach.
import { basename, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { exitLike, repositoryRoot, run } from '../../../scripts/toolchain.mjs';
import { findSubject, sourceFiles, usageError } from './subject.ts';

const args = process.argv.slice(2);
const firstOption = args.findIndex((arg) => arg.startsWith('-'));
const names = firstOption < 0 ? args : args.slice(0, firstOption);
if (names.length === 0) usageError('usage: npm run coverage -- PACKAGE|PATH... [OPTIONS OF VITEST]');
const { name, directory, files = sourceFiles(directory, ['src']) } = findSubject(names);
const reports = join('coverage', basename(directory));

const ending = await run(process.execPath, [
  join('scripts', 'test.mjs'),
  'ordinary',
  `--project=${name}`,
  '--coverage.enabled',
  '--coverage.provider=custom',
  `--coverage.customProviderModule=${fileURLToPath(import.meta.resolve('@vitest/coverage-v8'))}`,
  `--coverage.reportsDirectory=${reports}`,
  ...['text', 'html', 'json'].map((reporter) => `--coverage.reporter=${reporter}`),
  ...files.map((file) => `--coverage.include=${relative(repositoryRoot, join(directory, file))}`),
  ...args.slice(names.length),
]);
if (ending.code === 0) console.log(`Line by line: ${join(reports, 'index.html')}`);
exitLike(ending);
