import { posix } from 'node:path';
import { findCycles } from './cycle-rules.ts';
import { type PackageLayer, tiers } from './layers.ts';
import {
  isBundled,
  isTestFile,
  type Repository,
  type SourceFile,
  type Violation,
  type WorkspacePackage,
} from './repository.ts';
import { readImports } from './syntax.ts';

/** The files outside of its package that a package's tests may import. */
const sharedTestHelpers = ['scripts/readme-example.ts', 'scripts/options-table.ts'];

/** Checks that every package.json, tsconfig reference and import points down: by directory, and by the table of layers. */
export function checkLayers(repository: Repository, layers: readonly PackageLayer[]): Violation[] {
  const byName = new Map(layers.map((entry) => [entry.name, entry]));
  return [
    ...layers.flatMap((entry) => checkEntry(entry, byName)),
    ...layers
      .filter(({ name }) => !repository.packages.some(({ manifest }) => manifest.name === name))
      .map(({ name }) => violation('the table of layers', `${name} is in the table and not in the repository`)),
    ...checkPackageCycles(repository),
    ...repository.packages.flatMap((pkg) => [
      ...(pkg.directory.startsWith('packages/')
        ? checkListed(pkg, byName.get(pkg.manifest.name), repository)
        : checkTier(pkg, repository)),
      ...checkPublished(pkg, repository),
      ...checkReferences(pkg, repository),
      ...checkImports(pkg, repository),
    ]),
  ];
}

/** Checks that imports between the listed directories point down. Unlike the rule on cycles, it covers subdirectories. */
export function checkDirectoryLayers(repository: Repository, lists: readonly (readonly string[])[]): Violation[] {
  const files = repository.packages.flatMap((pkg) => pkg.files);
  return lists.flatMap((directories) =>
    directories.flatMap((directory, layer) => {
      const own = files.filter(({ path }) => path.startsWith(directory));
      if (own.length === 0) return [violation('the table of layers', `${directory} is in the table and has no files`)];
      return own.flatMap((file) => checkUpwardImports(file, directory, directories.slice(layer + 1)));
    }),
  );
}

function checkUpwardImports(file: SourceFile, directory: string, higher: readonly string[]): Violation[] {
  const syntax = readImports(file);
  return syntax.imports.flatMap(({ specifier, offset }) => {
    const target = posix.join(posix.dirname(file.path), specifier);
    const above = higher.find((each) => target.startsWith(each));
    if (above === undefined) return [];
    return [violation(`${file.path}:${syntax.lineOf(offset)}`, `${directory} must not import from ${above}`)];
  });
}

function checkEntry(entry: PackageLayer, byName: ReadonlyMap<string, PackageLayer>): Violation[] {
  return entry.uses.flatMap((used) => {
    const below = byName.get(used);
    if (below === undefined)
      return [violation('the table of layers', `${entry.name} uses ${used}, which is not in it`)];
    if (below.layer < entry.layer) return [];
    const why = `${entry.name} (layer ${entry.layer}) uses ${used} (layer ${below.layer}); dependencies must point to a lower layer`;
    return [violation('the table of layers', why)];
  });
}

function checkListed(pkg: WorkspacePackage, entry: PackageLayer | undefined, repository: Repository): Violation[] {
  if (entry === undefined) return [violation(pkg.directory, `${pkg.manifest.name} is not in the table of layers`)];
  return productDependencies(pkg, repository)
    .filter(({ manifest }) => !entry.uses.includes(manifest.name))
    .map(({ manifest }) =>
      violation(
        `${pkg.directory}/package.json`,
        `${entry.name} depends on ${manifest.name}; it may use ${list(entry.uses)}`,
      ),
    );
}

function checkTier(pkg: WorkspacePackage, repository: Repository): Violation[] {
  return productDependencies(pkg, repository).flatMap((used) => {
    const problem = tierProblem(pkg, used);
    if (problem === undefined) return [];
    return [
      violation(`${pkg.directory}/package.json`, `${pkg.manifest.name} depends on ${used.manifest.name}; ${problem}`),
    ];
  });
}

function tierProblem(pkg: WorkspacePackage, used: WorkspacePackage): string | undefined {
  if (tierOf(used) > tierOf(pkg)) return `dependencies must point down: ${tiers.toReversed().join(' > ')}`;
  const areServices = [pkg, used].every(({ directory }) => directory.startsWith('internal/services/'));
  return areServices ? 'a service must not depend on another service' : undefined;
}

/** Test suites and examples are above the product. */
function tierOf({ directory }: WorkspacePackage): number {
  const index = tiers.findIndex((prefix) => directory.startsWith(prefix));
  return index < 0 ? tiers.length : index;
}

/** The workspace dependencies without the test libraries, which the tests of any package may use. */
function productDependencies(pkg: WorkspacePackage, repository: Repository): WorkspacePackage[] {
  const { dependencies = {} } = pkg.manifest;
  return workspaceDependencies(pkg, repository).filter(
    ({ directory, manifest }) => !directory.startsWith('testing/libraries/') || manifest.name in dependencies,
  );
}

function checkPackageCycles(repository: Repository): Violation[] {
  const graph = new Map(
    repository.packages.map((pkg) => [
      pkg.directory,
      new Set(workspaceDependencies(pkg, repository).map(({ directory }) => directory)),
    ]),
  );
  return findCycles(graph).map((cycle) =>
    violation(`${cycle[0]}/package.json`, `packages depend on each other: ${[...cycle, cycle[0]].join(' -> ')}`),
  );
}

/** A published package cannot depend on a private one, because users could not install it. */
function checkPublished({ directory, manifest }: WorkspacePackage, repository: Repository): Violation[] {
  if (manifest.private === true) return [];
  const { dependencies, peerDependencies } = manifest;
  const needed = Object.keys({ ...dependencies, ...peerDependencies });
  return repository.packages
    .filter((used) => used.manifest.private === true && needed.includes(used.manifest.name))
    .map((used) => {
      const why = `${manifest.name} depends on ${used.manifest.name}, which is not published; its tests may, by devDependencies`;
      return violation(`${directory}/package.json`, why);
    });
}

/**
 * References are what `tsc -b` builds first: they must be exactly the workspace dependencies. A private package may depend on
 * another one only to run it. Tests may reference the packages that scripts/package.json provides to all tests.
 */
function checkReferences(pkg: WorkspacePackage, repository: Repository): Violation[] {
  if (pkg.tsconfigs.length === 0) return [];
  const dependencies = workspaceDependencies(pkg, repository);
  const needed = dependencies.filter((used) => pkg.manifest.private !== true || imports(pkg, used));
  const provided = repository.toolsManifest.devDependencies ?? {};
  const allowed = [...dependencies, ...repository.packages.filter(({ manifest }) => manifest.name in provided)];
  const where = `${pkg.directory}/tsconfig.json`;
  return [
    ...needed
      .filter(({ directory }) => !pkg.references.includes(directory))
      // The composition root only lists a service. Without a reference, tsc reads the service's sources.
      .filter(({ directory }) => !(pkg.directory.startsWith('apps/') && directory.startsWith('internal/services/')))
      .map(({ directory }) => violation(where, `${directory} is a dependency and not referenced`)),
    ...pkg.references
      .filter((reference) => !allowed.some(({ directory }) => directory === reference))
      .map((directory) => violation(where, `${directory} is referenced and not a dependency`)),
  ];
}

function imports(pkg: WorkspacePackage, used: WorkspacePackage): boolean {
  return pkg.files.some((file) =>
    readImports(file).imports.some(({ specifier }) => packageNameOf(specifier) === used.manifest.name),
  );
}

function workspaceDependencies(pkg: WorkspacePackage, repository: Repository): WorkspacePackage[] {
  const declared = { ...pkg.manifest.dependencies, ...pkg.manifest.devDependencies, ...pkg.manifest.peerDependencies };
  return repository.packages.filter(({ manifest }) => manifest.name in declared);
}

function checkImports(pkg: WorkspacePackage, repository: Repository): Violation[] {
  return pkg.files.flatMap((file) => {
    const syntax = readImports(file);
    return syntax.imports.flatMap(({ specifier, offset }) => {
      const problem = specifier.startsWith('.')
        ? relativeProblem(pkg, file, specifier)
        : bareProblem(pkg, file, specifier, repository);
      return problem === undefined ? [] : [violation(`${file.path}:${syntax.lineOf(offset)}`, problem)];
    });
  });
}

function relativeProblem(pkg: WorkspacePackage, file: SourceFile, specifier: string): string | undefined {
  const target = posix.join(posix.dirname(file.path), specifier);
  if (target.startsWith(`${pkg.directory}/`)) return undefined;
  if (isTestFile(file.path) && sharedTestHelpers.includes(target)) return undefined;
  // The rules, the benchmarks and the conformance tests are about the repository itself.
  if (pkg.directory.startsWith('testing/') && target.startsWith('scripts/')) return undefined;
  return `${specifier} leaves the package; import it by its name`;
}

function bareProblem(
  pkg: WorkspacePackage,
  file: SourceFile,
  specifier: string,
  repository: Repository,
): string | undefined {
  if (specifier.startsWith('node:')) return undefined;
  const name = packageNameOf(specifier);
  // A package may import itself by its published name: its tests use the public entry point.
  if (name === pkg.manifest.name) return undefined;
  const { dependencies, optionalDependencies, peerDependencies, devDependencies } = pkg.manifest;
  const ofUsers = { ...dependencies, ...optionalDependencies, ...peerDependencies };
  const declared = { ...ofUsers, ...(isBundled(pkg.manifest) && devDependencies) };
  const forTests = { ...devDependencies, ...repository.toolsManifest.devDependencies };
  if (pkg.manifest.embeddedDependencies?.includes(name) === true) return undefined;
  if (name in declared || (isTestFile(file.path) && name in forTests)) return undefined;
  return `${specifier} is not among the dependencies of ${pkg.manifest.name}: ${list(Object.keys(declared))}`;
}

function packageNameOf(specifier: string): string {
  return specifier
    .split('/')
    .slice(0, specifier.startsWith('@') ? 2 : 1)
    .join('/');
}

function list(names: readonly string[]): string {
  return names.length === 0 ? 'nothing' : names.join(', ');
}

function violation(where: string, message: string): Violation {
  return { rule: 'layers', where, message };
}
