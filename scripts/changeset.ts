// pnpm changeset [COMMAND]: runs changesets. It releases the dependents of a package, but a bundle has its contents as devDependencies,
// which do not count. So before `version` and `status`, each changeset is rewritten to name the bundles too.
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readChangesets } from '@changesets/read';
import { workspaceDirectories } from './workspace.ts';

interface Manifest {
  readonly name: string;
  readonly private?: boolean;
  readonly files?: readonly string[];
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly peerDependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
}

const bumps = ['none', 'patch', 'minor', 'major'] as const;
type Bump = (typeof bumps)[number];

interface Release {
  readonly name: string;
  readonly type: Bump;
}

const root = process.cwd();
const manifests = new Map(
  workspaceDirectories(root)
    .map((directory): Manifest => JSON.parse(readFileSync(join(root, directory, 'package.json'), 'utf8')))
    .map((manifest) => [manifest.name, manifest]),
);
const bundles = [...manifests.values()].filter(isBundle).map(({ name }) => ({ name, contents: contentsOf(name) }));

const args = process.argv.slice(2);
if (args.includes('version') || args.includes('status')) {
  for (const { id, releases, summary } of await readChangesets(root)) {
    const lines = [...withBundles(releases)].map(([name, bump]) => `"${name}": ${bump}\n`);
    writeFileSync(join(root, '.changeset', `${id}.md`), `---\n${lines.join('')}---\n\n${summary}\n`);
  }
}
const changesets = fileURLToPath(import.meta.resolve('@changesets/cli/bin.js'));
process.exitCode = spawnSync(process.execPath, [changesets, ...args], { stdio: 'inherit' }).status ?? 1;

/**
 * A private package has no releases of its own, so its bundles take its place and its bump. A published package gives them a patch,
 * as it does to its dependents: a change of its API is not a change of theirs.
 */
function withBundles(releases: readonly Release[]): Map<string, Bump> {
  const result = new Map<string, Bump>();
  const raise = (name: string, bump: Bump): void => {
    if (bumps.indexOf(bump) >= bumps.indexOf(result.get(name) ?? 'none')) result.set(name, bump);
  };
  for (const { name, type } of releases) {
    // An unknown name stays, so that changesets refuses it.
    const isPrivate = manifests.get(name)?.private === true;
    if (!isPrivate) raise(name, type);
    for (const bundle of bundles) {
      if (bundle.contents.has(name)) raise(bundle.name, isPrivate || type === 'none' ? type : 'patch');
    }
  }
  return result;
}

/** The names of the packages whose code a bundle contains, directly or not. */
function contentsOf(bundle: string): ReadonlySet<string> {
  const contents = new Set([bundle]);
  for (const name of contents) {
    const manifest = manifests.get(name);
    if (manifest === undefined) continue;
    const { dependencies, peerDependencies, devDependencies } = manifest;
    for (const used of Object.keys({
      ...dependencies,
      ...peerDependencies,
      ...(isBundle(manifest) && devDependencies),
    })) {
      if (!used.startsWith('@streambus-testing/')) contents.add(used);
    }
  }
  return contents;
}

function isBundle({ files }: Manifest): boolean {
  return files?.includes('dist/bundle') === true;
}
