import { isAbsolute, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type OutputChunk, type Plugin, rolldown } from 'rolldown';
import { dts } from 'rolldown-plugin-dts';
import { collectNotices, noticesName } from '../../../scripts/third-party-notices.ts';
import { withoutZodGlobals } from '../../../scripts/without-zod-globals.ts';
import { writeBuild } from '../../../scripts/write-build.ts';
import { typesFromSource } from './types-from-source.ts';

/** Packages that the application may install. */
const optionalPackages = ['lz4-napi', 'snappy'];

/**
 * The client needs no native code. Checksums are computed with tables unless `@node-rs/crc32` is installed beside the
 * client, and only brokers send files with `koffi`.
 */
const nativeStubs: Readonly<Record<string, string>> = {
  '@streambus/runtime/crc32c': `
    function load() {
      try {
        return process.getBuiltinModule('node:module').createRequire(__filename)('@node-rs/crc32').crc32c;
      } catch {
        return undefined;
      }
    }
    export const nativeCrc32c = load();`,
  koffi: 'export default undefined;',
};

const withoutNativeCode: Plugin = {
  name: 'without-native-code',
  resolveId: (id) => (Object.hasOwn(nativeStubs, id) ? `\0${id}` : null),
  load: (id) => (id.startsWith('\0') ? (nativeStubs[id.slice(1)] ?? null) : null),
};

/** Jest's jsdom environment lacks these globals. */
const inject: Record<string, [string, string]> = {
  TextDecoder: ['node:util', 'TextDecoder'],
  TextEncoder: ['node:util', 'TextEncoder'],
};

/** Some applications replace the global `Promise` with a library that lacks newer methods. */
const nativePromise = 'const Promise = (async () => {})().constructor;';

/** A bundler may have moved the code and replaced `__filename`, so the program and its directory are tried too. */
const requireOptional = `
function requireOptional(name) {
  const { createRequire } = process.getBuiltinModule('node:module');
  const here = typeof __filename === 'string' ? __filename : undefined;
  for (const base of [here, process.argv[1]]) {
    let file;
    try {
      file = createRequire(base).resolve(name);
    } catch {
      continue;
    }
    return createRequire(base)(file);
  }
  return createRequire(process.cwd() + '/')(name);
}`;

/**
 * Removes every `require` of a module outside the bundle. The application's bundler would fail at an optional package
 * that is not installed, and a bundle in ESM format has no `require` for Node's modules.
 */
const withoutExternalRequires: Plugin = {
  name: 'without-external-requires',
  renderChunk(code, { fileName }) {
    const replaced = code.replaceAll(/(?<![\w#.])require\("([^".][^"]*)"\)/g, (_call, id: string) => {
      if (id.startsWith('node:')) return `process.getBuiltinModule("${id}")`;
      if (optionalPackages.includes(id)) return `requireOptional("${id}")`;
      throw new Error(`${fileName} requires ${id}, which is not a dependency`);
    });
    if (/\bimport\(/.test(replaced)) throw new Error(`${fileName} has import(), which Jest refuses in CommonJS`);
    return replaced.includes('requireOptional(') ? replaced + requireOptional : replaced;
  },
};

/**
 * Builds a published package: a few files with all the code, and its types. Finding and reading hundreds of small
 * modules takes several times as long as running them. There is one build, in CommonJS, so that `import`, `require` and
 * Jest all get the same classes and state.
 *
 * @param packageUrl - the directory of the package
 * @param footer - code for the end of the entry file
 */
export async function bundlePackage(packageUrl: URL, footer = ''): Promise<void> {
  const packageDirectory = fileURLToPath(packageUrl);
  const input = { index: join(packageDirectory, 'src/index.ts') };
  const chunks = [...(await bundleTypes(input)), ...(await bundleCode(input, footer))];
  const files = chunks.map(({ fileName, code }) => [fileName, code] as const);
  const notices = [noticesName, collectNotices(chunks)] as const;
  writeBuild(join(packageDirectory, 'dist', 'bundle'), new Map([notices, ...files]), '*.cjs');
}

async function bundleCode(input: Record<string, string>, footer: string): Promise<readonly OutputChunk[]> {
  const bundle = await rolldown({
    input,
    platform: 'node',
    external: optionalPackages,
    // Node 22 cannot parse `using`.
    transform: { target: 'node22', inject },
    plugins: [withoutNativeCode, withoutZodGlobals, withoutExternalRequires],
    resolve: { conditionNames: ['@streambus/source', 'node', 'import', 'default'] },
  });
  const { output } = await bundle.generate({
    format: 'cjs',
    entryFileNames: '[name].cjs',
    chunkFileNames: '[name]-[hash].cjs',
    // Everything that an import loads is in one file, because each further one costs about a percent of its time.
    codeSplitting: { groups: [{ name: 'shared', tags: ['$initial'] }] },
    comments: false,
    strict: true,
    dynamicImportInCjs: false,
    intro: nativePromise,
    footer: ({ isEntry }) => (isEntry ? footer : ''),
  });
  return output.filter((each) => each.type === 'chunk');
}

async function bundleTypes(input: Record<string, string>): Promise<readonly OutputChunk[]> {
  const bundle = await rolldown({
    input,
    platform: 'node',
    external: (id) => !isAbsolute(id) && !/^\.|^@streambus\//.test(id),
    resolve: { conditionNames: ['@streambus/source'] },
    plugins: [typesFromSource(), dts({ dtsOnly: true, generator: 'oxc', tsconfig: false })],
  });
  const { output } = await bundle.generate({ format: 'es', entryFileNames: '[name].cts' });
  return output.filter((each) => each.type === 'chunk');
}
