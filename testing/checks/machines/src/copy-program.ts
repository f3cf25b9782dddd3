import { readFile, writeFile } from 'node:fs/promises';
import { stripTypeScriptTypes } from 'node:module';
import { join } from 'node:path';

/** Copies a file of `programs/` as `NAME.mjs`. Its types are stripped here, because that is slow under emulation. */
export async function copyProgram(name: string, directory: string): Promise<void> {
  const source = await readFile(new URL(`../programs/${name}.ts`, import.meta.url), 'utf8');
  await writeFile(join(directory, `${name}.mjs`), stripTypeScriptTypes(source));
}
