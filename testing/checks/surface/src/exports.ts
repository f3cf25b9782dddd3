import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readExports } from './declarations.ts';
import type { Surface } from './surface.ts';

interface Manifest {
  readonly name: string;
  readonly private?: boolean;
  readonly scripts?: Readonly<Record<string, string>>;
  readonly exports?: Readonly<Record<string, { readonly '@streambus/source'?: string }>>;
  readonly publishConfig?: { readonly exports?: Readonly<Record<string, string | { readonly types: string }>> };
}

/** What programs can import from the published packages. */
export function offeredExports(root: string): Surface {
  const entries = publishedEntries(root);
  const byFile = readExports(entries);
  const offered = new Map<string, ReadonlySet<string>>();
  for (const [entry, file] of entries) {
    for (const { name, kind, members } of byFile.get(file) ?? [])
      offered.set(`export ${entry} ${kind} ${name}`, members);
  }
  return offered;
}

/** Each entry of a published package, such as `@streambus/raft/testing`, with its declaration file. */
function publishedEntries(root: string): ReadonlyMap<string, string> {
  const entries = new Map<string, string>();
  const directories = ['packages', 'apps'].flatMap((group) =>
    readdirSync(join(root, group)).map((name) => join(root, group, name)),
  );
  for (const directory of directories.filter((one) => existsSync(join(one, 'package.json')))) {
    const manifest: Manifest = JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8'));
    if (manifest.private === true) continue;
    for (const [entry, target] of Object.entries(manifest.publishConfig?.exports ?? {})) {
      // Such as ./package.json, which is not a module.
      if (typeof target === 'string') continue;
      entries.set(manifest.name + entry.slice(1), join(directory, builtTypes(manifest, entry) ?? target.types));
    }
  }
  return entries;
}

/** The compiler's declarations of an entry that is bundled only when the package is packed. */
function builtTypes({ exports, scripts }: Manifest, entry: string): string | undefined {
  if (scripts?.['prepack']?.includes('bundle.ts') !== true) return undefined;
  return exports?.[entry]?.['@streambus/source']?.replace(/^\.\/src\/(.+)\.ts$/, './dist/$1.d.ts');
}
