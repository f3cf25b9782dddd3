import { readExports } from './declarations.ts';
import { promisedEntries } from './entries.ts';
import type { Surface } from './surface.ts';

/** What programs can import from the published packages. */
export function offeredExports(root: string): Surface {
  const entries = new Map(Array.from(promisedEntries(root), ([name, { declarations }]) => [name, declarations]));
  return surfaceOf(entries, {});
}

/** The exports of some packages, such as `log` or `@streambus/log`, without a build. */
export function exportsInSources(root: string, packages: readonly string[]): Surface {
  const entries = [...promisedEntries(root)];
  const sources = packages.flatMap((name) => {
    const own = entries.filter(([entry]) =>
      [name, `@streambus/${name}`].some((one) => `${entry}/`.startsWith(`${one}/`)),
    );
    if (own.length === 0) throw new Error(`${name} is not a published package, such as log or streambus`);
    return own.map(([entry, { source }]) => [entry, source] as const);
  });
  return surfaceOf(new Map(sources), { customConditions: ['@streambus/source'] });
}

function surfaceOf(entries: ReadonlyMap<string, string>, options: object): Surface {
  const byFile = readExports(entries, options);
  const offered = new Map<string, ReadonlySet<string>>();
  for (const [entry, file] of entries) {
    for (const { name, kind, members } of byFile.get(file) ?? [])
      offered.set(`export ${entry} ${kind} ${name}`, members);
  }
  return offered;
}
