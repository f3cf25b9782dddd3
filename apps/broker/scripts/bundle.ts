import { mkdirSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { basename, isAbsolute, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  type CodeSplittingGroup,
  type LogLevel,
  type LogOrStringHandler,
  type OutputChunk,
  type Plugin,
  type RolldownBuild,
  type RolldownLog,
  rolldown,
} from 'rolldown';
import { minifySync } from 'rolldown/utils';
import { dts } from 'rolldown-plugin-dts';
import { build } from 'vite';
import { typesFromSource } from '../../../packages/client/scripts/types-from-source.ts';
import { type BundledChunk, collectNotices, noticesName } from '../../../scripts/third-party-notices.ts';
import { replaceFile } from '../../../scripts/write-build.ts';
import { removeSpaces } from './remove-spaces.ts';
import { groupStartModules } from './start-chunks.ts';

/**
 * Makes the files of the published package: what the `streambus` binary runs, and what `import` and `require` get, with
 * everything in them but the native libraries. Half of a start is finding and reading hundreds of small modules: from one
 * file per command a broker is ready in half the time.
 *
 * They are CommonJS, which both can load, and so can Jest.
 */
const packageDirectory = fileURLToPath(new URL('..', import.meta.url));
const bundleDirectory = join(packageDirectory, 'dist', 'bundle');
const pageName = 'console-page';
/** What `cluster init` and `cluster install` need of deploy/. turbo.jsonc has them as inputs. */
const deployFiles = ['systemd/streambus.service', 'prometheus/prometheus.yml', 'prometheus/streambus.rules.yml'];
/** Files of an earlier bundle that a process may be starting from this very moment are left alone. */
const keepMs = 10 * 60 * 1000;

/** The AWS SDK, which only users of its credential providers load. It is kept small for all others, who download it too. */
const awsModule = /[\\/]node_modules[\\/]@(?:aws|aws-sdk|smithy)[\\/]/;

/** Generated code that every start loads. A third of it is indentation. */
const wireModule = /[\\/]codec[\\/]src[\\/]generated[\\/]/;

/** The field tables of Kafka's messages, which every start loads too. No stack trace leads there. */
const apiModule = /[\\/]kafka[\\/]src[\\/](?:apis[\\/]|extensions[\\/]manage-)/;

/** The tables of the broker's settings, which every start loads too. */
const settingsModule = /[\\/]kernel[\\/]settings[\\/]src[\\/]registry[\\/]/;

/** Libraries that every start loads, each in a chunk of its own. */
const startLibrary = /[\\/]node_modules[\\/](?:pino|commander)[\\/]/;

/** Jest's jsdom environment lacks these globals. */
const inject: Record<string, [string, string]> = {
  TextDecoder: ['node:util', 'TextDecoder'],
  TextEncoder: ['node:util', 'TextEncoder'],
};

const zodMiniSuffix = '?mini';
const zodMiniModule = /\?mini$/;

/** On a busy machine, Rolldown would warn about the time of its plugins. */
const checks = { bundlerTimings: false };

const manifest: Readonly<Record<'dependencies' | 'optionalDependencies', Readonly<Record<string, string>>>> =
  JSON.parse(readFileSync(join(packageDirectory, 'package.json'), 'utf8'));
const external = Object.keys({ ...manifest.dependencies, ...manifest.optionalDependencies });

mkdirSync(bundleDirectory, { recursive: true });
const pageChunks = await buildPage();
const chunks = [...(await bundleTypes()), ...(await bundleCode())];
// Entry points come last: a process that starts meanwhile runs the old files or the new ones.
for (const chunk of chunks.toSorted((a, b) => Number(a.isEntry) - Number(b.isEntry)))
  replace(chunk.fileName, chunk.code);
replace(noticesName, collectNotices([...chunks, ...pageChunks]));
for (const path of deployFiles)
  replace(basename(path), readFileSync(join(packageDirectory, '../../deploy', path), 'utf8'));
removeLeftovers(
  new Set([
    noticesName,
    pageName,
    ...deployFiles.map((path) => basename(path)),
    ...chunks.map((chunk) => chunk.fileName),
  ]),
);

/** Files of the console's page have a hash in their names, so that those of an earlier bundle can stay. */
async function buildPage(): Promise<readonly BundledChunk[]> {
  const result = await build({
    root: join(packageDirectory, '../../internal/tools/console-page'),
    logLevel: 'warn',
    build: { outDir: join(bundleDirectory, pageName), emptyOutDir: true, rolldownOptions: { checks } },
  });
  if (!('output' in result)) throw new Error("the build of the console's page did not return one bundle");
  return result.output.filter((each) => each.type === 'chunk');
}

async function bundleCode(): Promise<readonly OutputChunk[]> {
  const bundle = await rolldown({
    input: {
      'load-bundle': join(packageDirectory, 'src/loading/load-bundle.ts'),
      main: join(packageDirectory, 'src/cli/main.ts'),
      library: join(packageDirectory, 'src/index.ts'),
      testing: join(packageDirectory, 'src/testing.ts'),
      'tested-broker': join(packageDirectory, 'src/cli/tested-broker.ts'),
      // Threads and processes begin with a file of their own, which is looked for by this name beside the code that starts them.
      'record-worker': join(packageDirectory, '../../packages/kafka/src/processing/record-worker.ts'),
      'schema-process': join(packageDirectory, '../../internal/services/registry/src/schemas/schema-process.ts'),
      'schema-worker': join(packageDirectory, '../../internal/services/registry/src/schemas/schema-worker.ts'),
      'small-file-worker': join(packageDirectory, '../../packages/runtime/src/node/small-file-worker.ts'),
      'write-worker': join(packageDirectory, '../../packages/runtime/src/node/write-worker.ts'),
    },
    platform: 'node',
    external,
    onLog: refuseUnresolved,
    // Node 22 cannot parse `using`.
    transform: { target: 'node22', inject },
    checks,
    plugins: [shakeAwsSdk(), separateZodMini()],
    // The names of a thousand modules, in comments that every start reads and keeps.
    experimental: { attachDebugInfo: 'none' },
    resolve: { conditionNames: ['@streambus/source', 'node', 'import', 'default'] },
  });
  const chunks = await generateChunks(bundle, groupStartModules(await generateChunks(bundle, [])));
  return chunks.map((chunk) => ({ ...chunk, code: toAscii(removeWhitespace(chunk)) }));
}

async function generateChunks(bundle: RolldownBuild, groups: readonly CodeSplittingGroup[]): Promise<OutputChunk[]> {
  // Not minified: the compile cache makes up for it, and a stack trace says where.
  const { output } = await bundle.generate({
    format: 'cjs',
    entryFileNames: '[name].cjs',
    chunkFileNames: '[name]-[hash].cjs',
    // Jest has no import() in a CommonJS module.
    dynamicImportInCjs: false,
    // Every start reads them; the licences are in a file of their own.
    comments: false,
    codeSplitting: {
      groups: [
        { name: 'zod-mini', test: zodMiniModule, priority: 2 },
        { name: 'wire', test: wireModule },
        { name: 'apis', test: apiModule },
        ...groups,
      ],
    },
  });
  return output.filter((each) => each.type === 'chunk');
}

/** Takes the ES modules of the AWS SDK, from which unused code can be removed. */
function shakeAwsSdk(): Plugin {
  return {
    name: 'shake-aws-sdk',
    resolveId: {
      filter: { id: /^@(?:aws-sdk|smithy)\// },
      async handler(source, importer) {
        const id = (await this.resolve(source, importer))?.id.replace(/(?<=[\\/])dist-cjs(?=[\\/])/, 'dist-es');
        return id === undefined ? null : { id, moduleSideEffects: false };
      },
    },
  };
}

/**
 * Gives `zod/mini` a copy of its own of zod's core. Unused code is removed by module, so every start would otherwise
 * load all that the console uses.
 */
function separateZodMini(): Plugin {
  return {
    name: 'separate-zod-mini',
    resolveId: {
      filter: { id: /^zod\/mini$|^\.\.?\/.*\.js$/ },
      async handler(source, importer = '') {
        if (source !== 'zod/mini' && !zodMiniModule.test(importer)) return null;
        const resolved = await this.resolve(source, importer.replace(zodMiniModule, ''));
        return resolved && { id: resolved.id + zodMiniSuffix, moduleSideEffects: false };
      },
    },
    load: { filter: { id: zodMiniModule }, handler: (id) => readFileSync(id.replace(zodMiniModule, ''), 'utf8') },
  };
}

/** Our own code keeps its lines, for stack traces, and loses only the spaces, which every start would read. */
function removeWhitespace({ fileName, code, moduleIds }: OutputChunk): string {
  const patterns = [awsModule, wireModule, apiModule, settingsModule, startLibrary, zodMiniModule];
  const isMinified = moduleIds.some((id) => patterns.some((pattern) => pattern.test(id)));
  // Functions and classes keep their names, for stack traces and because the SDK compares them.
  const mangle = isMinified && { toplevel: true, keepNames: { function: true, class: true } };
  const compact = minifySync(fileName, code, { mangle, compress: false }).code;
  if (isMinified) return compact;
  const lines = removeSpaces(code);
  if (minifySync(fileName, lines, { mangle, compress: false }).code !== compact) {
    throw new Error(`removing the spaces of ${fileName} has changed its meaning`);
  }
  return lines;
}

/** Escapes letters beyond ASCII, which are in text alone: a single one doubles the memory of a whole file, and the time to read it. */
function toAscii(code: string): string {
  return code.replaceAll(/[^\0-\x7f]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/** The declarations of both entries, which name no other package, and what they have in common in a file of its own. */
async function bundleTypes(): Promise<readonly OutputChunk[]> {
  const bundle = await rolldown({
    input: { library: join(packageDirectory, 'src/index.ts'), testing: join(packageDirectory, 'src/testing.ts') },
    platform: 'node',
    external: (id) => !isAbsolute(id) && !/^\.|^@streambus\//.test(id),
    resolve: { conditionNames: ['@streambus/source'] },
    checks,
    plugins: [typesFromSource(), dts({ dtsOnly: true, generator: 'oxc', tsconfig: false })],
  });
  const { output } = await bundle.generate({
    format: 'es',
    entryFileNames: '[name].cts',
    chunkFileNames: 'common.d.cts',
  });
  return output.filter((each) => each.type === 'chunk');
}

/** Rolldown takes what it cannot find for something that users have, and goes on. */
function refuseUnresolved(level: LogLevel, log: RolldownLog, next: LogOrStringHandler): void {
  if (log.code === 'UNRESOLVED_IMPORT') throw new Error(log.message);
  // It only says that there are more files than necessary.
  if (log.code === 'INEFFECTIVE_CHUNK_OPTIMIZATION') return;
  next(level, log);
}

function replace(name: string, content: string): void {
  replaceFile(join(bundleDirectory, name), content);
}

function removeLeftovers(current: ReadonlySet<string>): void {
  for (const name of readdirSync(bundleDirectory)) {
    const path = join(bundleDirectory, name);
    // Another process that bundles may have renamed or removed the file by now.
    const modifiedMs = statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? Number.POSITIVE_INFINITY;
    if (!current.has(name) && Date.now() - modifiedMs > keepMs) rmSync(path, { force: true });
  }
}
