import {
  isBundled,
  isTestFile,
  type Manifest,
  type Repository,
  type Violation,
  type WorkspacePackage,
} from './repository.ts';

/** Checks what every package has: manifest, README with an example under test, its place in the solution files. */
export function checkPackages(repository: Repository): Violation[] {
  return [
    ...repository.packages.flatMap((pkg) => [
      ...checkSolution(pkg, repository),
      ...checkErrorClasses(pkg),
      ...(pkg.manifest.private === true
        ? []
        : [
            ...checkManifest(pkg),
            ...checkRanges(pkg, repository),
            ...checkPeers(pkg, repository),
            ...checkReadme(pkg),
          ]),
    ]),
    ...checkRoot(repository),
    ...checkDecisions(repository),
  ];
}

/** npm installs a repository by the package.json at its root, which therefore says the same as that of the bundled package with a command, with other paths. */
function checkRoot({ packages, rootManifest }: Repository): Violation[] {
  return packages
    .filter(({ manifest }) => manifest.bin !== undefined && isBundled(manifest))
    .flatMap(({ directory, manifest }) => {
      const wanted = JSON.parse(
        JSON.stringify({ ...manifest, exports: manifest.publishConfig?.exports }).replaceAll(
          /(?<=[:[]"\.\/)(?!package\.json)/g,
          `${directory}/`,
        ),
      ) as Manifest;
      const same = [
        'name',
        'engines',
        'bin',
        'main',
        'types',
        'typesVersions',
        'exports',
        'dependencies',
        'optionalDependencies',
      ] as const;
      return same
        .filter((key) => JSON.stringify(rootManifest[key]) !== JSON.stringify(wanted[key]))
        .map((key) =>
          violation('package.json', `${key} is not that of ${directory}/package.json, as seen from the root`),
        );
    });
}

function checkSolution({ directory, manifest, tsconfigs }: WorkspacePackage, repository: Repository): Violation[] {
  // A new service needs no entry: `npm run verify` finds the tsconfig files of all packages.
  if (directory.startsWith('internal/services/')) return [];
  const all = repository.rootReferences['tsconfig.json'] ?? [];
  const build = repository.rootReferences['tsconfig.build.json'] ?? [];
  return tsconfigs.flatMap((name) => {
    const path = name === 'tsconfig.json' ? directory : `${directory}/${name}`;
    const emits = manifest.private !== true && name === 'tsconfig.json';
    if ((emits ? build : all).includes(path)) return [];
    const solution = emits ? 'tsconfig.build.json' : 'tsconfig.json';
    return [violation(`${directory}/${name}`, `the root's ${solution} does not reference it`)];
  });
}

function checkManifest({ directory, manifest }: WorkspacePackage): Violation[] {
  const where = `${directory}/package.json`;
  const wanted: [boolean, string][] = [
    [manifest.type === 'module', 'type is not "module": packages are ESM only'],
    [manifest.license === 'Apache-2.0', 'license is not "Apache-2.0"'],
    [manifest.keywords !== undefined, 'keywords is missing, which the registry shows'],
    [manifest.files?.includes('dist') === true || isBundled(manifest), 'files does not include "dist"'],
    [manifest.publishConfig?.access === 'public', 'publishConfig.access is not "public"'],
    [manifest.exports?.['.'] !== undefined, 'exports has no "."'],
    [manifest.exports?.['./package.json'] !== undefined, 'exports has no "./package.json", which tools read'],
    [
      manifest.scripts?.['prepack']?.startsWith('node ../../scripts/prepack.mjs') === true,
      'prepack does not run scripts/prepack.mjs, which adds the license',
    ],
    [
      manifest.bin !== undefined || !('koffi' in { ...manifest.dependencies, ...manifest.optionalDependencies }),
      'a library must not install koffi, which is large and has an install script',
    ],
  ];
  return [
    ...wanted.flatMap(([fulfilled, message]) => (fulfilled ? [] : [violation(where, message)])),
    ...[...checkExports(manifest), ...checkLegacyEntries(manifest)].map((message) => violation(where, message)),
  ];
}

/** `instanceof` tells the error classes of two installed copies of a package by `classId`. */
function checkErrorClasses({ directory, manifest, files }: WorkspacePackage): Violation[] {
  return files
    .filter(({ path }) => path.startsWith(`${directory}/src/`) && !isTestFile(path))
    .flatMap(({ path, text }) =>
      [...text.matchAll(/^export class (\w+) extends StreamBusError\b.*\n(.*)/gm)].flatMap(([, name, first = '']) => {
        const wanted = `static override readonly classId: string = '${manifest.name}/${name}';`;
        return first.trim() === wanted ? [] : [violation(path, `the first line of ${name} is not ${wanted}`)];
      }),
    );
}

/**
 * Libraries that are pinned because later versions are slower. `@node-rs/crc32` checks 11.8 GB/s in 1.10.7 and 1.9 GB/s
 * in 1.10.8 (Linux, x64). Upgrade it once a loop of its `crc32c` over a buffer of 64 KiB is more than six times as fast
 * as the same loop of `crc32` from `node:zlib`.
 */
const heldVersions: Readonly<Record<string, string>> = { '@node-rs/crc32': '1.10.7' };

/** npm packs the ranges as they are written, and knows no `workspace:`. */
function checkRanges({ directory, manifest }: WorkspacePackage, { packages }: Repository): Violation[] {
  return Object.entries({ ...manifest.dependencies, ...manifest.optionalDependencies }).flatMap(([name, range]) => {
    const used = packages.find((pkg) => pkg.manifest.name === name);
    const wanted = used === undefined ? heldVersions[name] : `^${used.manifest.version}`;
    if (wanted === undefined || range === wanted) return [];
    const reason = used === undefined ? 'because later versions are slower' : 'which npm can install';
    return [violation(`${directory}/package.json`, `depends on ${name} ${range}; allowed: ${wanted}, ${reason}`)];
  });
}

/** Of these a user's program has one copy, which all packages share: they are peer dependencies. */
const sharedPackages: ReadonlySet<string> = new Set(['@streambus/runtime']);

/** Any later version below 1 fits a peer, because releases keep what earlier ones offered. `changeset version` raises the lower bound. */
const peerRange = /^>=\d+\.\d+\.\d+(-[\w.]+)? <1(\.0\.0-0)?$/;

function checkPeers({ directory, manifest }: WorkspacePackage, { packages }: Repository): Violation[] {
  const { dependencies = {}, peerDependencies = {}, devDependencies = {} } = manifest;
  const where = `${directory}/package.json`;
  const wrongKind = Object.keys(dependencies)
    .filter((name) => sharedPackages.has(name))
    .map((name) => violation(where, `depends on ${name}, which is a peer dependency: two copies of it share no state`));
  const peers = Object.entries(peerDependencies).filter(([name]) => packages.some((pkg) => pkg.manifest.name === name));
  return [
    ...wrongKind,
    ...peers
      .filter(([, range]) => !peerRange.test(range))
      .map(([name, range]) => violation(where, `has the peer ${name} ${range}; the range has the form >=0.1.0 <1`)),
    ...peers
      .filter(([name]) => devDependencies[name] === undefined)
      .map(([name]) => violation(where, `${name} is a peer but not a devDependency, so it is not built first`)),
  ];
}

/**
 * Private source condition first, then types, then default; what is published is the same without the first. An entry with the first alone is for this
 * repository's own tests, and is not published.
 */
function checkExports({ exports = {}, publishConfig }: Manifest): string[] {
  const published = publishConfig?.exports ?? {};
  return Object.entries(exports).flatMap(([entry, conditions]) => {
    if (entry === './package.json' && published[entry] === conditions) return [];
    if (typeof conditions === 'string') return [`exports["${entry}"] has no conditions`];
    if (Object.keys(conditions).join() === '@streambus/source') {
      return published[entry] === undefined
        ? []
        : [`publishConfig.exports has "${entry}", which is not to be published`];
    }
    const expected = ['@streambus/source', 'types', 'default'];
    if (Object.keys(conditions).join() !== expected.join()) {
      return [
        `exports["${entry}"] has the conditions ${Object.keys(conditions).join(', ')}, not ${expected.join(', ')}`,
      ];
    }
    const { '@streambus/source': _source, ...rest } = conditions;
    return JSON.stringify(published[entry]) === JSON.stringify(rest)
      ? []
      : [`publishConfig.exports["${entry}"] is not exports["${entry}"] without its source condition`];
  });
}

/** With `"module": "commonjs"`, TypeScript 5 ignores `exports`, so other fields repeat its entries. */
function checkLegacyEntries(manifest: Manifest): string[] {
  const { '.': first, ...others } = manifest.publishConfig?.exports ?? {};
  if (typeof first !== 'object') return [];
  const subpaths = Object.entries(others).flatMap(([entry, conditions]) =>
    typeof conditions === 'string' ? [] : [[entry.slice('./'.length), [conditions['types']]]],
  );
  const typesVersions = subpaths.length === 0 ? undefined : { '*': Object.fromEntries(subpaths) };
  return Object.entries({ main: first['default'], types: first['types'], typesVersions })
    .filter(([key, wanted]) => JSON.stringify(manifest[key as keyof Manifest]) !== JSON.stringify(wanted))
    .map(([key, wanted]) => `${key} is not ${JSON.stringify(wanted)}, which CommonJS projects need`);
}

function checkReadme({ directory, readme, files }: WorkspacePackage): Violation[] {
  const where = `${directory}/README.md`;
  if (readme === undefined) return [violation(where, 'there is none')];
  if (!/```ts(?: postgres)?\n/.test(readme)) return [violation(where, 'it has no ```ts example')];
  const test = files.find(({ path }) => path === `${directory}/test/readme.test.ts`);
  return test?.text.includes('runReadmeExample(') === true
    ? []
    : [violation(where, `${directory}/test/readme.test.ts does not run its example`)];
}

const decisionIndex = 'docs/internals/decisions/README.md';

/** Each record has a number of its own, ends by naming the file that catches its violation, and is in the index. */
function checkDecisions(repository: Repository): Violation[] {
  const index = repository.decisions.find(({ path }) => path === decisionIndex)?.text ?? '';
  const records = repository.decisions.filter(({ path }) => path !== decisionIndex);
  return records.flatMap(({ path, text }) => {
    const last = text.trimEnd().split('\n').at(-1) ?? '';
    const tests = [...last.matchAll(/`([^`]+)`/g)].map((match) => match[1] ?? '');
    if (!last.startsWith('Caught by') || tests.length === 0) {
      return [violation(path, 'its last line does not begin with "Caught by" and name a file in backticks')];
    }
    const [, number, title] = /^# (\d+)\. (.*)/.exec(text) ?? [];
    const prefix = `docs/internals/decisions/${number?.padStart(4, '0')}-`;
    const namesake = records.find((other) => other.path !== path && other.path.startsWith(prefix));
    const entry = `[${title}](${path.split('/').at(-1)})`;
    return [
      ...(path.startsWith(prefix) ? [] : [violation(path, `its title has the number ${number}`)]),
      ...(namesake === undefined ? [] : [violation(path, `${namesake.path} has the same number`)]),
      ...(index.includes(entry) ? [] : [violation(path, `${decisionIndex} does not have ${entry}`)]),
      ...tests
        .filter((test) => !repository.exists(test))
        .map((test) => violation(path, `${test} is not in the repository`)),
    ];
  });
}

function violation(where: string, message: string): Violation {
  return { rule: 'packages', where, message };
}
