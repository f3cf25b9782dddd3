/** Packs and installs packages on the host: a guest has no registry, and npm would take minutes there. */
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildRelease, fetchBy, makeTemporaryDirectory, type Release, runOrThrow } from '@streambus-testing/harness';
import { cachedForGuests } from './debian.ts';

const installScript = fileURLToPath(new URL('../../../../../scripts/install.mjs', import.meta.url));

/** The tarballs of these packages of the clone, and of those that they need. */
export function packOwn(names: readonly string[] = ['streambus', '@streambus/client']): Promise<readonly Buffer[]> {
  return tarballsOf((directory) => runOrThrow(process.execPath, installScript, '--pack', directory, ...names));
}

/** The tarball of a release's `streambus` package. @throws MissingError if the clone lacks the commit */
export async function packRelease(release: Release): Promise<readonly Buffer[]> {
  const source = join(await buildRelease(release), '../..');
  return tarballsOf((directory) =>
    runOrThrow('npm', 'pack', '--ignore-scripts', '--pack-destination', directory, source),
  );
}

/** Resolves with the prefix of a global installation, which other tests share. @throws MissingError without a registry */
export function installPackages(tarballs: readonly Buffer[]): Promise<string> {
  return cachedForGuests('guest-packages', tarballs, async (prefix) => {
    await using directory = await makeTemporaryDirectory();
    const pathOf = (index: number): string => join(directory.path, `${index}.tgz`);
    for (const [index, tarball] of tarballs.entries()) await writeFile(pathOf(index), tarball);
    const options = ['--global', '--prefix', prefix, '--no-audit', '--no-fund', '--prefer-offline'];
    await fetchBy('npm', 'install', ...options, ...tarballs.map((_, index) => pathOf(index)));
  });
}

async function tarballsOf(pack: (directory: string) => Promise<unknown>): Promise<readonly Buffer[]> {
  await using directory = await makeTemporaryDirectory();
  await pack(directory.path);
  const names = (await readdir(directory.path)).sort();
  return await Promise.all(names.map((name) => readFile(join(directory.path, name))));
}
