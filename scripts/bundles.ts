import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { workspaceDirectories } from './workspace.ts';

/** The fields of a package.json that tell what a bundle contains. */
export interface Manifest {
  readonly name: string;
  readonly version?: string;
  readonly private?: boolean;
  readonly files?: readonly string[];
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
  readonly peerDependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
  /** Packages of which a library contains the code that it uses; see join-modules.ts. */
  readonly embeddedDependencies?: readonly string[];
}

/** The manifests of the workspace, by name. */
export function readManifests(root: string): ReadonlyMap<string, Manifest> {
  return new Map(
    workspaceDirectories(root)
      .map((directory): Manifest => JSON.parse(readFileSync(join(root, directory, 'package.json'), 'utf8')))
      .map((manifest) => [manifest.name, manifest]),
  );
}

/** The names of the packages whose code a bundle contains, directly or not. */
export function contentsOf(bundle: string, manifests: ReadonlyMap<string, Manifest>): ReadonlySet<string> {
  const contents = new Set([bundle]);
  for (const name of contents) {
    const manifest = manifests.get(name);
    if (manifest === undefined) continue;
    const { dependencies, peerDependencies, devDependencies, embeddedDependencies = [] } = manifest;
    for (const embedded of embeddedDependencies) contents.add(embedded);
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

export function isBundle({ files }: Manifest): boolean {
  return files?.includes('dist/bundle') === true;
}
