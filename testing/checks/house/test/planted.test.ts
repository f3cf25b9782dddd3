import { describe, expect, it } from 'vitest';
import { checkCommands } from '../src/command-rules.ts';
import { checkCycles } from '../src/cycle-rules.ts';
import { checkHonesty } from '../src/honesty-rules.ts';
import { checkDirectoryLayers, checkLayers } from '../src/layer-rules.ts';
import type { PackageLayer } from '../src/layers.ts';
import { checkLinks } from '../src/link-rules.ts';
import { checkPackages } from '../src/package-rules.ts';
import { describeViolations, type Manifest } from '../src/repository.ts';
import { checkSizes, maxFileLines } from '../src/size-rules.ts';
import { smallLayers, smallRepository } from './fixture.ts';

describe('a repository without violations', () => {
  it('passes every rule', () => {
    const repository = smallRepository();
    expect(describeViolations(checkLayers(repository, smallLayers))).toEqual([]);
    expect(describeViolations(checkCommands(repository))).toEqual([]);
    expect(describeViolations(checkSizes(repository))).toEqual([]);
    expect(describeViolations(checkCycles(repository))).toEqual([]);
    expect(describeViolations(checkHonesty(repository))).toEqual([]);
    expect(describeViolations(checkPackages(repository))).toEqual([]);
  });
});

describe('cycles, planted', () => {
  const cyclesOf = (files: Readonly<Record<string, string>>): string[] =>
    describeViolations(checkCycles(smallRepository({ right: { files } })));

  it('between two files, by a type', () => {
    const files = {
      'src/egg.ts': "import type { Hen } from './hen.ts';\nexport interface Egg { from: Hen }",
      'src/hen.ts': "import { type Egg } from './egg.ts';\nexport interface Hen { lays: Egg }",
    };
    expect(cyclesOf(files)).toEqual([
      'packages/right/src/egg.ts: files import each other: packages/right/src/egg.ts -> packages/right/src/hen.ts -> packages/right/src/egg.ts [cycles]',
    ]);
  });

  it('between two directories whose files have none', () => {
    const files = {
      'src/one/a.ts': "import { b } from '../two/b.ts';\nexport const a = b;",
      'src/two/b.ts': 'export const b = 1;',
      'src/two/c.ts': "import { d } from '../one/d.ts';\nexport const c = d;",
      'src/one/d.ts': 'export const d = 1;',
    };
    expect(cyclesOf(files)).toEqual([
      'packages/right/src/one: directories import each other: packages/right/src/one -> packages/right/src/two -> packages/right/src/one [cycles]',
    ]);
  });

  it('is none where an index names the files of its directory, and a test imports what it likes', () => {
    const files = {
      'src/index.ts': "export { a } from './parts/a.ts';",
      'src/base.ts': 'export const base = 1;',
      'src/parts/a.ts': "import { base } from '../base.ts';\nexport const a = base;",
      'src/base.test.ts': "import { a } from './parts/a.ts';\na;",
    };
    expect(cyclesOf(files)).toEqual([]);
  });
});

describe('layers, planted', () => {
  const layersOf = (
    changes: Parameters<typeof smallRepository>[0],
    layers: readonly PackageLayer[] = smallLayers,
  ): string[] => describeViolations(checkLayers(smallRepository(changes), layers));

  it('an import from a higher directory of the same package, between subdirectories', () => {
    const files = {
      'src/low/deep/a.ts': "import type { B } from '../../high/b.ts';",
      'src/high/b.ts': "import type { C } from '../low/c.ts';",
    };
    const directories = ['low', 'high', 'gone'].map((name) => `packages/right/src/${name}/`);
    expect(describeViolations(checkDirectoryLayers(smallRepository({ right: { files } }), [directories]))).toEqual([
      expect.stringMatching(/low\/deep\/a.ts:1.*src\/low\/ must not import from .*src\/high\//),
      expect.stringContaining('src/gone/ is in the table and has no files'),
    ]);
  });

  it('an import of a package of the same layer', () => {
    const files = { 'src/reach.ts': "\nimport { ground } from '@sample/left';\nground;" };
    expect(layersOf({ right: { files } })).toEqual([
      'packages/right/src/reach.ts:2: @sample/left is not among the dependencies of @sample/right: @sample/ground [layers]',
    ]);
  });

  it.each([
    ['of types only', "import type { T } from '@sample/left';"],
    ['in an import type', "export type T = import('@sample/left').T;"],
    ['by import()', "export const later = () => import('@sample/left');"],
    ['as a re-export', "export { x } from '@sample/left';"],
    ['as a re-export of everything', "export * from '@sample/left';"],
    ['through a deep entry', "import '@sample/left/testing';"],
  ])('an import %s', (_what, text) => {
    expect(layersOf({ right: { files: { 'src/reach.ts': text } } })).toHaveLength(1);
  });

  it('an import from a test', () => {
    const text = "import '@sample/left';";
    expect(layersOf({ right: { files: { 'test/reach.test.ts': text } } })).toHaveLength(1);
  });

  it('a dev dependency of the root in published code, which tests may use', () => {
    const text = "import 'vitest';";
    expect(layersOf({ right: { files: { 'src/a.test.ts': text } } })).toEqual([]);
    expect(layersOf({ right: { files: { 'src/a.ts': text } } })).toHaveLength(1);
  });

  it('a relative path out of the package', () => {
    const text = "import '../../left/src/index.ts';";
    expect(layersOf({ right: { files: { 'src/reach.ts': text } } })).toEqual([
      'packages/right/src/reach.ts:1: ../../left/src/index.ts leaves the package; import it by its name [layers]',
    ]);
  });

  it('a dependency in package.json', () => {
    const manifest = { dependencies: { '@sample/ground': 'workspace:^', '@sample/left': 'workspace:^' } };
    expect(layersOf({ right: { manifest, references: ['packages/ground', 'packages/left'] } })).toEqual([
      'packages/right/package.json: @sample/right depends on @sample/left; it may use @sample/ground [layers]',
    ]);
  });

  it('a dev dependency in package.json', () => {
    const manifest = { devDependencies: { '@sample/left': 'workspace:^' } };
    expect(layersOf({ right: { manifest, references: ['packages/ground', 'packages/left'] } })).toHaveLength(1);
  });

  it('a dependency of a published package on a private one, other than for its tests', () => {
    const files = { 'src/index.test.ts': "import { ground } from '@sample/ground';\nground;", 'src/index.ts': '' };
    const uses = { '@sample/ground': 'workspace:^' };
    const changes = {
      ground: { manifest: { private: true } },
      left: { files, manifest: { dependencies: {}, devDependencies: uses } },
    };
    expect(layersOf({ ...changes, right: { files, manifest: { dependencies: uses } } })).toEqual([
      'packages/right/package.json: @sample/right depends on @sample/ground, which is not published; its tests may, by devDependencies [layers]',
    ]);
  });

  it('a tsconfig reference without dependency, a dependency without reference', () => {
    expect(layersOf({ right: { references: ['packages/ground', 'packages/left'] } })).toEqual([
      'packages/right/tsconfig.json: packages/left is referenced and not a dependency [layers]',
    ]);
    expect(layersOf({ right: { references: [] } })).toEqual([
      'packages/right/tsconfig.json: packages/ground is a dependency and not referenced [layers]',
    ]);
  });

  it('a cycle, or an upward dependency, in the table itself', () => {
    const [ground, left, right] = smallLayers as [PackageLayer, PackageLayer, PackageLayer];
    expect(layersOf({}, [{ ...ground, uses: ['@sample/left'] }, left, right])).toEqual([
      'the table of layers: @sample/ground (layer 0) uses @sample/left (layer 1); dependencies must point to a lower layer [layers]',
    ]);
  });

  /** Moves `left` and `right` out of `packages/`, and lets `right` depend on `left`. */
  const movedTo = (left: string, right: string, leftDependencies = {}): string[] => {
    const repository = smallRepository();
    const moved = (directory: string, name: string, dependencies: Readonly<Record<string, string>>) => ({
      directory: `${directory}/${name}`,
      manifest: { name: `@sample/${name}`, private: true, dependencies },
      references: [],
      tsconfigs: [],
      files: [],
      readme: undefined,
    });
    const packages = [moved(left, 'left', leftDependencies), moved(right, 'right', { '@sample/left': '^1.0.0' })];
    return describeViolations(checkLayers({ ...repository, packages }, []));
  };

  it('is none where a private package depends on its own directory or a lower one', () => {
    expect(movedTo('internal/kernel', 'internal/services')).toEqual([]);
    expect(movedTo('internal/tools', 'internal/tools')).toEqual([]);
  });

  it.each([
    ['internal/kernel', 'internal/services', 'dependencies must point down'],
    ['internal/services', 'internal/tools', 'dependencies must point down'],
    ['internal/tools', 'apps', 'dependencies must point down'],
    ['apps', 'testing/libraries', 'dependencies must point down'],
    ['internal/services', 'internal/services', 'a service must not depend on another service'],
  ])('a dependency of %s on %s', (user, used, message) => {
    expect(movedTo(used, user)).toEqual([expect.stringContaining(`@sample/right depends on @sample/left; ${message}`)]);
  });

  it('a cycle between packages of one directory', () => {
    expect(movedTo('internal/kernel', 'internal/kernel', { '@sample/right': '^1.0.0' })).toEqual([
      expect.stringContaining('internal/kernel/left -> internal/kernel/right -> internal/kernel/left'),
    ]);
  });

  it('a package that is not in the table, an entry without package', () => {
    expect(layersOf({}, smallLayers.slice(0, 2))).toEqual([
      'packages/right: @sample/right is not in the table of layers [layers]',
    ]);
    expect(layersOf({}, [...smallLayers, { name: '@sample/gone', layer: 2, uses: [] }])).toHaveLength(1);
  });
});

describe('commands, planted', () => {
  const withScript = (sim: string, text = '') =>
    checkCommands({
      ...smallRepository({}, { documents: [{ path: 'page.md', text }] }),
      rootManifest: { name: 'root', scripts: { sim } },
    });

  it.each([
    ['pnpm sim', 1],
    ['npx pnpm --filter a b', 1],
    ['npx vitest run a -u', 1],
    ['npm run sim raft --seed 1', 1],
    ['`npm run sim -- --seed 1`, `npm start --prefix a`, `npx pnpm add a`', 0],
  ])('%s', (text, count) => expect(withScript('(node scripts/setup.mjs) && node a.ts', text)).toHaveLength(count));

  it.each(['node a.ts', 'node scripts/setup.mjs && node a.ts'])('a script that would run on Node 20: %s', (script) => {
    expect(withScript(script)).toHaveLength(1);
  });
});

describe('sizes, planted', () => {
  const path = 'packages/right/src/long.ts';
  const sizesOf = (text: string): string[] =>
    describeViolations(checkSizes(smallRepository({ right: { files: { 'src/long.ts': text } } })));

  it('a file of one line too many', () => {
    expect(sizesOf('void 0;\n'.repeat(maxFileLines))).toEqual([]);
    expect(sizesOf('void 0;\n'.repeat(maxFileLines + 1))).toEqual([
      `${path}: ${maxFileLines + 1} lines; a file has at most ${maxFileLines} [sizes]`,
    ]);
  });

  it('a spread of an object literal, but no conditional one', () => {
    const spread = (value: string): string => `export const a = { ...${value} };`;
    expect(sizesOf(spread('{ b: 1 }'))).toEqual([expect.stringContaining(`${path}:1: spreads an object literal`)]);
    expect(sizesOf(spread('(c && { b: 1 })'))).toEqual([]);
  });
});

describe('honesty, planted', () => {
  const honestyOf = (text: string, path = 'src/a.long.test.ts'): string[] =>
    describeViolations(checkHonesty(smallRepository({ right: { files: { [path]: text } } })));

  it.each([
    'it.skip("x", () => {});',
    'describe.only("x", () => {});',
    'test.todo("x");',
    'it.concurrent.skip("x", () => {});',
    'it.skip.each([1])("x", () => {});',
    'await vi.waitFor(() => ready);',
    'it("x", () => {}, 60_000);',
    'it.each([1])("x", { timeout: 60_000 }, () => {});',
    '// TODO: later\nvoid 0;',
    '/* FIXME */ void 0;',
  ])('%s', (text) => {
    expect(honestyOf(text)).toHaveLength(1);
  });

  it('a longer timeout in an ordinary test', () => {
    expect(honestyOf('it("x", () => {}, 900_000);', 'src/a.test.ts')).toHaveLength(1);
  });

  it('free: a condition that says why, and other things called skip', () => {
    expect(honestyOf('await vi.waitFor(() => ready, { timeout: 60_000 }); vi.waitFor(ready, patience);')).toEqual([]);
    expect(
      honestyOf('it("x", () => {}, 900_000); it("x", { timeout }, () => {}); it.each([1])("x", () => {});'),
    ).toEqual([]);
    expect(honestyOf('it.skipIf(!there)("x (skipped: no data)", () => {}); list.skip(1);')).toEqual([]);
  });
});

describe('packages, planted', () => {
  const packagesOf = (change: Parameters<typeof smallRepository>[0]): string[] =>
    describeViolations(checkPackages(smallRepository(change)));
  const published = {
    './package.json': './package.json',
    '.': { types: './dist/index.d.ts', default: './dist/index.js' },
  };

  it('a package without README, without example, without a test that runs it', () => {
    expect(packagesOf({ right: { readme: undefined } })).toHaveLength(1);
    expect(packagesOf({ right: { readme: 'words' } })).toHaveLength(1);
    expect(packagesOf({ right: { files: { 'test/readme.test.ts': '' } } })).toHaveLength(1);
  });

  it('a manifest that is not ESM only, of another licence, or without what the registry shows', () => {
    expect(packagesOf({ right: { manifest: { keywords: undefined as never } } })).toHaveLength(1);
    expect(packagesOf({ right: { manifest: { type: 'commonjs' } } })).toHaveLength(1);
    expect(packagesOf({ right: { manifest: { license: 'MIT' } } })).toHaveLength(1);
  });

  it('exports in another order, and exports that are published otherwise', () => {
    const reordered = { types: './d.ts', default: './d.js', '@streambus/source': './s.ts' };
    expect(packagesOf({ right: { manifest: { exports: { ...published, '.': reordered } } } })).toHaveLength(1);
    const leaked = { ...published, '.': { ...published['.'], '@streambus/source': './src/index.ts' } };
    expect(packagesOf({ right: { manifest: { publishConfig: { access: 'public', exports: leaked } } } })).toHaveLength(
      1,
    );
  });

  it("an entry for the repository's own tests that is published", () => {
    const own = { './internal': { '@streambus/source': './src/internal.ts' } };
    const source = { ...published, '.': { '@streambus/source': './src/index.ts', ...published['.'] } };
    const exports = { ...source, ...own };
    const withPublished = (entries: NonNullable<Manifest['exports']>): string[] =>
      packagesOf({ right: { manifest: { exports, publishConfig: { access: 'public', exports: entries } } } });
    expect(withPublished(published)).toEqual([]);
    expect(withPublished({ ...published, './internal': { default: './dist/internal.js' } })).toContain(
      'packages/right/package.json: publishConfig.exports has "./internal", which is not to be published [packages]',
    );
  });

  it.each<[Partial<Manifest>, string]>([
    [{ main: './index.js' }, 'main is not "./dist/index.js"'],
    [{ typesVersions: { '*': {} } }, 'typesVersions is not'],
    [{ scripts: {} }, 'adds the license'],
    [{ optionalDependencies: { koffi: '^3' } }, 'must not install koffi'],
  ])('a published package with %j', (manifest, message) => {
    expect(packagesOf({ right: { manifest } })).toEqual([expect.stringContaining(message)]);
  });

  it('a published package that names another as npm cannot read it, or in a version that is not there', () => {
    const dependsOn = (range: string) =>
      packagesOf({ right: { manifest: { dependencies: { '@sample/ground': range } } } });
    expect(dependsOn('workspace:^')).toEqual([
      'packages/right/package.json: depends on @sample/ground workspace:^; allowed: ^1.0.0, which npm can install [packages]',
    ]);
    expect(dependsOn('^2.0.0')).toHaveLength(1);
  });

  it('a published package that takes any later version of a library whose later versions are worse', () => {
    const dependsOn = (range: string) =>
      packagesOf({ right: { manifest: { dependencies: { '@node-rs/crc32': range } } } });
    expect(dependsOn('^1.10.7')).toEqual([
      'packages/right/package.json: depends on @node-rs/crc32 ^1.10.7; allowed: 1.10.7, because later versions are slower [packages]',
    ]);
    expect(dependsOn('1.10.7')).toEqual([]);
  });

  it('a package of which users would get two copies, and peers in a range that keeps them from upgrading', () => {
    const peerIs = (range: string, devDependencies = { '@sample/ground': 'workspace:^' }) =>
      packagesOf({
        right: { manifest: { dependencies: {}, peerDependencies: { '@sample/ground': range }, devDependencies } },
      });
    expect(peerIs('>=1.0.0 <1')).toEqual([]);
    expect(peerIs('^1.0.0')).toHaveLength(1);
    expect(peerIs('>=1.0.0 <1', {} as never)).toHaveLength(1);
    expect(packagesOf({ right: { manifest: { dependencies: { '@streambus/runtime': '^0.1.0' } } } })).toEqual([
      'packages/right/package.json: depends on @streambus/runtime, which is a peer dependency: two copies of it share no state [packages]',
    ]);
  });

  it('a bundled package of which the root says something else', () => {
    const manifest = { files: ['dist/bundle'], bin: { right: './bin/right.js' } };
    expect(packagesOf({ right: { manifest } })).toContain(
      'package.json: bin is not that of packages/right/package.json, as seen from the root [packages]',
    );
  });

  it('a package that the solution file forgets', () => {
    const repository = { ...smallRepository(), rootReferences: { 'tsconfig.json': [], 'tsconfig.build.json': [] } };
    expect(checkPackages(repository)).toHaveLength(6);
  });

  it('a decision record that names no test, or one that is not there, or is not in the index, or has the number of another', () => {
    const decisionsOf = (text: string, index = '[X](0001-x.md)', others: readonly string[] = []): string[] => {
      const decisions = [
        { path: 'docs/internals/decisions/0001-x.md', text },
        { path: 'docs/internals/decisions/README.md', text: index },
        ...others.map((path) => ({ path, text })),
      ];
      return describeViolations(checkPackages(smallRepository({}, { decisions })));
    };
    const record = '# 1. X\n\nCaught by `testing/checks/house/test/repository.test.ts`.\n';
    expect(decisionsOf(record)).toEqual([]);
    expect(decisionsOf('# 1. X\n\nWe hope for the best.\n')).toHaveLength(1);
    expect(decisionsOf('# 1. X\n\nCaught by `testing/checks/house/test/gone.test.ts`.\n')).toHaveLength(1);
    expect(decisionsOf(record, '[Y](0001-x.md)')).toEqual([
      'docs/internals/decisions/0001-x.md: docs/internals/decisions/README.md does not have [X](0001-x.md) [packages]',
    ]);
    const index = '[X](0001-x.md) [X](0001-y.md) [X](0002-x.md)';
    expect(decisionsOf(record, index, ['docs/internals/decisions/0001-y.md'])).toEqual([
      'docs/internals/decisions/0001-x.md: docs/internals/decisions/0001-y.md has the same number [packages]',
      'docs/internals/decisions/0001-y.md: docs/internals/decisions/0001-x.md has the same number [packages]',
    ]);
    expect(decisionsOf(record, index, ['docs/internals/decisions/0002-x.md'])).toContain(
      'docs/internals/decisions/0002-x.md: its title has the number 1 [packages]',
    );
  });

  it('an error class that a second copy of its package would not recognise', () => {
    const code = (classId: string): string =>
      `export class LeftError extends StreamBusError<LeftErrorCode> {\n${classId}  override readonly name = 'LeftError';\n}`;
    const right = "  static override readonly classId: string = '@sample/left/LeftError';\n";
    expect(packagesOf({ left: { files: { 'src/errors.ts': code(right) } } })).toEqual([]);
    expect(packagesOf({ left: { files: { 'src/errors.ts': code('') } } })).toEqual([
      "packages/left/src/errors.ts: the first line of LeftError is not static override readonly classId: string = '@sample/left/LeftError'; [packages]",
    ]);
  });
});

describe('links, planted', () => {
  it('a relative link that leads to no file or heading; others are left alone', () => {
    const text =
      '[there](../testing/checks/house/test/repository.test.ts) [web](https://example.org/x)\n[part](#a-part-of-it) [gone](gone.md#part) [moved](page.md#b-part)\n## A `part` of it…\n';
    const repository = smallRepository({}, { documents: [{ path: 'docs/page.md', text }] });
    expect(describeViolations(checkLinks(repository))).toEqual([
      'docs/page.md:2: gone.md#part leads nowhere [links]',
      'docs/page.md:2: page.md#b-part leads nowhere [links]',
    ]);
  });
});

describe('pages of the manual, planted', () => {
  it('finds a message that names a page that is not there', () => {
    const files = { 'src/help.ts': "export const help = manualPage('gone');" };
    expect(describeViolations(checkLinks(smallRepository({ left: { files } })))).toEqual([
      "packages/left/src/help.ts: manualPage('gone') leads nowhere [links]",
    ]);
  });
});
