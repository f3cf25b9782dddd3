import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

/** A change of installed code. */
export interface PackedBug {
  readonly package: string;
  /** Text that occurs once among the package's JavaScript files. */
  readonly right: string;
  readonly wrong: string;
}

/** @throws Error unless the package has the right code exactly once */
export async function plantInPackage(modules: string, bug: PackedBug): Promise<void> {
  const directory = join(modules, bug.package, 'dist');
  let places = 0;
  for (const name of await readdir(directory, { recursive: true })) {
    if (!/\.c?js$/.test(name)) continue;
    const parts = (await readFile(join(directory, name), 'utf8')).split(bug.right);
    places += parts.length - 1;
    if (parts.length > 1) await writeFile(join(directory, name), parts.join(bug.wrong));
  }
  if (places !== 1) throw new Error(`a bug cannot be planted: ${bug.package} has ${bug.right} ${places} times`);
}
