import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';

/** The file beside bundled code that has the licenses. */
export const noticesName = 'THIRD-PARTY-NOTICES.txt';

/** A file of a bundle, with the paths of the modules that it contains. */
export interface BundledChunk {
  readonly modules: Readonly<Record<string, unknown>>;
}

/** Returns the licenses of all packages from `node_modules` that have code in a bundle. */
export function collectNotices(chunks: readonly BundledChunk[]): string {
  const byPackage = Map.groupBy(
    chunks.flatMap((chunk) => Object.keys(chunk.modules)),
    (id) => /^(.*\/node_modules\/(?:@[^/]+\/)?[^/]+)\//.exec(id.replaceAll(sep, '/'))?.[1],
  );
  const all = [...byPackage].flatMap(([directory, modules]) =>
    directory === undefined ? [] : noticeOf(directory, modules),
  );
  // Many packages have the same text, which is printed once.
  const byText = Map.groupBy(all, ({ text }) => text);
  const notices = Array.from(byText, ([text, same]) => {
    const titles = same.map(({ title }) => title).sort();
    return `${titles.join('\n')}\n${'='.repeat(60)}\n${text}\n`;
  });
  return notices.sort().join('\n');
}

function noticeOf(directory: string, modules: readonly string[]): { readonly title: string; readonly text: string } {
  const { name, version, license }: { readonly name: string; readonly version: string; readonly license?: string } =
    JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8'));
  const texts = readdirSync(directory)
    .filter((file) => /^(licen[cs]e|notice)/i.test(file))
    .sort()
    .map((file) => readFileSync(join(directory, file), 'utf8').trim());
  if (texts.length === 0 && license === undefined) throw new Error(`${name} has no license, so it cannot be bundled`);
  return {
    title: `${name} ${version}`,
    text: (texts.length > 0 ? texts : [`License: ${license}`, ...copyrightHeaders(modules)]).join('\n\n'),
  };
}

/** A package without a license file may have its terms at the top of each module, where bundling removes them. */
function copyrightHeaders(modules: readonly string[]): string[] {
  const headers = modules
    .filter((path) => existsSync(path))
    .flatMap((path) => /^\/\/ Copyright.*\n(?:\/\/.*\n)*/m.exec(readFileSync(path, 'utf8'))?.[0] ?? [])
    .map((header) => header.replaceAll(/^\/\/ ?/gm, '').trim());
  return [...new Set(headers)].sort();
}
