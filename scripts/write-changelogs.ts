// Decides which changesets each package's CHANGELOG gets, after `changeset version` has raised the versions.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { contentsOf, isBundle, type Manifest, readManifests } from './bundles.ts';
import { type Entry, entriesOf, withRelease } from './changelog.ts';
import { workspaceDirectories } from './workspace.ts';

/** A changeset as its author wrote it, without the bundles that were added for `changeset version`. */
export interface Changeset {
  readonly summary: string;
  readonly releases: readonly { readonly name: string; readonly type: string }[];
}

/** @param before - the manifests before the release */
export function writeChangelogs(
  root: string,
  before: ReadonlyMap<string, Manifest>,
  changesets: readonly Changeset[],
): void {
  const date = new Date().toISOString().slice(0, 10);
  const manifests = readManifests(root);
  const released = workspaceDirectories(root)
    .map((directory) => {
      const manifest: Manifest = JSON.parse(readFileSync(join(root, directory, 'package.json'), 'utf8'));
      return { directory, manifest, name: manifest.name, version: `${manifest.version}` };
    })
    .filter(({ name, manifest }) => manifest.private !== true && manifest.version !== before.get(name)?.version);

  for (const { directory, manifest, name, version } of released) {
    const contents = contentsOf(name, manifests);
    // A private package has no CHANGELOG, so its changes are those of its bundles.
    const isOwn = (other: string): boolean =>
      other === name || (isBundle(manifest) && contents.has(other) && manifests.get(other)?.private === true);
    const unlisted = new Set(changesets);
    const entries = takeEntries(unlisted, isOwn);
    const updated = released
      .filter((other) => other.name !== name && contents.has(other.name))
      .map((other) => ({
        name: other.name,
        version: other.version,
        changelog: posix.relative(directory, `${other.directory}/CHANGELOG.md`),
        bundledEntries: isBundle(manifest) ? takeEntries(unlisted, (named) => named === other.name) : [],
      }));
    const file = join(root, directory, 'CHANGELOG.md');
    const changelog = existsSync(file) ? readFileSync(file, 'utf8') : `# ${name}\n`;
    writeFileSync(file, withRelease(changelog, { version, date, entries, updated }));
  }
}

/** Removes the changesets that name a wanted package, so that a CHANGELOG lists each once. @returns their entries */
function takeEntries(changesets: Set<Changeset>, isWanted: (name: string) => boolean): Entry[] {
  const taken = [...changesets].filter(({ releases }) => releases.some(({ name }) => isWanted(name)));
  for (const changeset of taken) changesets.delete(changeset);
  return taken.flatMap(({ summary, releases }) => {
    const isFeature = releases.some(({ type }) => type === 'minor' || type === 'major');
    return entriesOf(summary, isFeature);
  });
}
