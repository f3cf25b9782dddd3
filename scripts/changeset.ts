// npm run changeset -- [COMMAND]: runs changesets. It releases the dependents of a package, but a bundle has its contents as devDependencies,
// which do not count. So during `version` and `status`, each changeset names the bundles too. `version` also writes the CHANGELOGs.
// After a changeset is added, it asks for the last line, which says whether behavior changes.
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readChangesets } from '@changesets/read';
import { askForBehaviorLine, behaviorLineHelp, hasBehaviorLine } from './behavior-line.ts';
import { contentsOf, isBundle, readManifests } from './bundles.ts';
import { writeChangelogs } from './write-changelogs.ts';

const bumps = ['none', 'patch', 'minor', 'major'] as const;
type Bump = (typeof bumps)[number];

interface Release {
  readonly name: string;
  readonly type: Bump;
}

const root = process.cwd();
const manifests = readManifests(root);
const bundles = [...manifests.values()].map((manifest) => ({
  name: manifest.name,
  contents: isBundle(manifest) ? contentsOf(manifest.name, manifests) : new Set(manifest.embeddedDependencies),
}));

const args = process.argv.slice(2);
const waiting = await readChangesets(root);
/** By file name, because a prerelease moves its changesets to `pre/`. */
const originals = new Map<string, string>();
if (args.includes('version') || args.includes('status')) {
  for (const { id, releases, summary } of waiting) {
    originals.set(basename(id), readFileSync(fileOf(id), 'utf8'));
    const lines = [...withBundles(releases)].map(([name, bump]) => `"${name}": ${bump}\n`);
    writeFileSync(fileOf(id), `---\n${lines.join('')}---\n\n${summary}\n`);
  }
}
const changesets = fileURLToPath(import.meta.resolve('@changesets/cli/bin.js'));
process.exitCode = spawnSync(process.execPath, [changesets, ...args], { stdio: 'inherit' }).status ?? 1;

const remaining = await readChangesets(root);
if (args.includes('version')) {
  const released = waiting.filter(({ id }) => !remaining.some((other) => other.id === id));
  writeChangelogs(root, manifests, released);
}

for (const { id, summary } of remaining) {
  const original = originals.get(basename(id));
  if (original !== undefined) writeFileSync(fileOf(id), original);
  if (waiting.some((earlier) => earlier.id === id) || hasBehaviorLine(summary)) continue;
  const line = process.stdin.isTTY ? await askForBehaviorLine() : undefined;
  if (line === undefined) console.log(`Add a last line to .changeset/${id}.md. ${behaviorLineHelp}`);
  else writeFileSync(fileOf(id), `${readFileSync(fileOf(id), 'utf8').trimEnd()}\n\n${line}\n`);
}

function fileOf(id: string): string {
  return join(root, '.changeset', `${id}.md`);
}

/**
 * A private package has no releases of its own, so its bundles take its place and its bump. A published package gives them a patch,
 * as it does to its dependents: a change of its API is not a change of theirs. A peer's new minor version is one for its
 * dependents too: `^0.2.0` must not select a patch that needs the runtime 0.3.0 beside the program's own 0.2.0.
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
    for (const dependent of manifests.values()) {
      if (type === 'minor' && dependent.private !== true && dependent.peerDependencies?.[name] !== undefined)
        raise(dependent.name, 'minor');
    }
    for (const bundle of bundles) {
      if (bundle.contents.has(name)) raise(bundle.name, isPrivate || type === 'none' ? type : 'patch');
    }
  }
  return result;
}
