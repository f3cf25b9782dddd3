import { globSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/**
 * Writes the files of a build, and removes those of earlier builds, which would be packed too.
 *
 * @param files - the text of each file, by its path in the directory
 * @param replaced - a glob of the files in the directory that belong to a build
 */
export function writeBuild(directory: string, files: ReadonlyMap<string, string>, replaced: string): void {
  const written = new Set<string>();
  for (const [name, text] of files) {
    const path = join(directory, name);
    mkdirSync(dirname(path), { recursive: true });
    replaceFile(path, text);
    written.add(path);
  }
  for (const name of globSync(replaced, { cwd: directory })) {
    const path = join(directory, name);
    if (!written.has(path)) rmSync(path, { force: true });
  }
}

/** Writes a file in one step, so that no program reads half of it. */
export function replaceFile(path: string, text: string): void {
  const temporary = `${path}.${process.pid}.tmp`;
  writeFileSync(temporary, text);
  renameSync(temporary, path);
}
