/*
 * Builds the JavaScript of the library in the working directory: one file for each entry point, and one for what several
 * share. Finding and reading hundreds of small modules takes several times as long as running them.
 */
import { globSync, readFileSync } from 'node:fs';
import { isAbsolute, posix } from 'node:path';
import { type Plugin, rolldown } from 'rolldown';
import type { Manifest } from './bundles.ts';
import { collectNotices, noticesName } from './third-party-notices.ts';
import { withoutZodGlobals } from './without-zod-globals.ts';
import { writeBuild } from './write-build.ts';

/** `long` is optional for protobufjs, and the codec reads 64-bit fields as numbers. */
const withoutLong: Plugin = {
  name: 'without-long',
  resolveId: (id) => (id === 'long' ? '\0long' : null),
  load: (id) => (id === '\0long' ? 'export {};' : null),
};

type Exports = Readonly<Record<string, string | Readonly<Record<string, string>>>>;

const manifest: Manifest & { readonly exports: Exports } = JSON.parse(readFileSync('package.json', 'utf8'));
const { embeddedDependencies = [] } = manifest;
const installed = Object.keys({
  ...manifest.dependencies,
  ...manifest.optionalDependencies,
  ...manifest.peerDependencies,
}).filter((name) => !embeddedDependencies.includes(name));

const workers = globSync('src/**/*-worker.ts').map((path) => path.replaceAll('\\', '/'));
const published = Object.values(manifest.exports).flatMap((target) =>
  typeof target === 'object' && target['default'] !== undefined ? (target['@streambus/source'] ?? []) : [],
);
const entryName = (source: string): string => posix.relative('src', source).replace(/\.ts$/, '');
// The code that starts a worker looks for it in its own directory.
const [sharedDirectory = '.', ...others] = new Set(workers.map((path) => posix.dirname(entryName(path))));
if (others.length > 0)
  throw new Error(`the workers of ${manifest.name} must be in one directory: ${workers.join(', ')}`);

const bundle = await rolldown({
  input: Object.fromEntries([...published, ...workers].map((source) => [entryName(source), `./${source}`])),
  platform: 'node',
  external: (id) => !isAbsolute(id) && installed.some((name) => id === name || id.startsWith(`${name}/`)),
  // Node 22 cannot parse `using`.
  transform: { target: 'node22' },
  plugins: [withoutZodGlobals, withoutLong],
  resolve: { conditionNames: ['@streambus/source', 'node', 'import', 'default'] },
});
const { output } = await bundle.generate({
  format: 'es',
  chunkFileNames: posix.join(sharedDirectory, 'shared-[hash].js'),
  // Keeps the comments that name each module's source.
  minify: false,
  minifyInternalExports: false,
  // The declarations have the documentation.
  comments: { jsdoc: false },
});

const chunks = output.filter((each) => each.type === 'chunk');
const files = new Map(chunks.map(({ fileName, code }) => [fileName, code]));
if (embeddedDependencies.length > 0) files.set(noticesName, collectNotices(chunks));
writeBuild('dist', files, '**/*.js');
