import { existsSync, globSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { contentsOf, isBundle, type Manifest, readManifests } from '../bundles.ts';
import { noticesName } from '../third-party-notices.ts';
import { manifestOf, packageDirectories, root, run } from './command.ts';
import type { PackedPackage } from './user-project.ts';

/** Unpacks a tarball beside itself, and resolves with a text for each license or credit that it lacks. */
export async function checkLicenses({ tarball, manifest }: PackedPackage): Promise<string[]> {
  const directory = `${tarball}.contents`;
  mkdirSync(directory);
  const { ok, output } = await run('tar', ['-xzf', tarball, '--strip-components=1'], directory);
  return ok ? missingLicenses(directory, manifest) : [output];
}

/** @param directory - has the files of the package as users get them */
export function missingLicenses(directory: string, manifest: Manifest): string[] {
  const manifests = readManifests(root);
  const names = isBundle(manifest) ? contentsOf(manifest.name, manifests) : new Set([manifest.name]);
  const sources = packageDirectories().filter((source) => names.has(manifestOf(source).name));
  const notice = textOf(join(directory, 'NOTICE'));
  const uncredited = sources.filter((source) =>
    textOf(join(source, 'NOTICE'))
      .split('\n\n')
      .some((paragraph) => !notice.includes(paragraph.trim())),
  );
  const noticesPath = `dist/${isBundle(manifest) ? 'bundle/' : ''}${noticesName}`;
  const titles = textOf(join(directory, noticesPath)).split('\n');
  const unlicensed = thirdPartiesIn(directory, isBundle(manifest) ? sources : [], manifests).filter(
    (name) => !titles.some((title) => title.startsWith(`${name} `)),
  );
  return [
    ...(textOf(join(directory, 'LICENSE')) === '' ? ['has no LICENSE'] : []),
    ...uncredited.map((source) => `lacks credits in its NOTICE: those of ${manifestOf(source).name}`),
    ...unlicensed.map((name) => `contains ${name}, whose license is not in ${noticesPath}`),
  ].map((problem) => `${manifest.name} ${problem}`);
}

/**
 * What a bundle contains, found without the bundler's own list: the dependencies of our packages in it that users do not
 * install, and the packages that the comments in its code name.
 */
function thirdPartiesIn(
  directory: string,
  sources: readonly string[],
  manifests: ReadonlyMap<string, Manifest>,
): string[] {
  const declared = sources.flatMap((source) => Object.keys(manifestOf(source).dependencies ?? {}));
  const code = globSync('dist/**/*.{js,cjs}', { cwd: directory }).map((path) => textOf(join(directory, path)));
  const regions = code.join('\n').matchAll(/^\/\/(?:#region)? \S*\/node_modules\/((?:@[^/]+\/)?[^/]+)\//gm);
  // No bundle contains native libraries, and they are all that the broker depends on.
  const external = manifests.get('streambus')?.dependencies ?? {};
  const all = new Set([...declared, ...Array.from(regions, ([, name = '']) => name)]);
  return [...all].filter((name) => !manifests.has(name) && !(name in external));
}

function textOf(file: string): string {
  return existsSync(file) ? readFileSync(file, 'utf8') : '';
}
