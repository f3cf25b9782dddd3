import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';

/**
 * Runs the first TypeScript block of the README.md beside the test's package.json, as a newcomer would paste it: as a module
 * inside that package, imports resolved through the published entries.
 *
 * An example asserts what it claims (`node:assert`); it fails the test by throwing.
 *
 * @param testUrl - `import.meta.url` of `test/readme.test.ts`
 * @param run - runs the file, where it takes more than importing it: a program of several processes
 * @param heading - of the section whose first block is meant. Default: that of the whole page
 */
export async function runReadmeExample(
  testUrl: string,
  run: (file: string) => Promise<void> = load,
  heading = '',
): Promise<void> {
  const packageDirectory = dirname(dirname(new URL(testUrl).pathname));
  const readme = await readFile(join(packageDirectory, 'README.md'), 'utf8');
  const section = heading === '' ? readme : (readme.split(`\n## ${heading}\n`)[1] ?? '');
  const code = /```ts(?: postgres)?\n([\s\S]*?)```/.exec(section)?.[1];
  if (code === undefined) throw new Error(`${packageDirectory}/README.md has no \`\`\`ts block`);
  const directory = await mkdtemp(join(packageDirectory, 'test', 'readme-example-'));
  try {
    const file = join(directory, 'example.ts');
    await writeFile(file, code);
    await run(file);
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}

/** Runs an example as a process in its own temporary directory, until it ends. Resolves with the lines that it prints. */
export async function runAsProgram(file: string): Promise<string[]> {
  const args = ['--conditions=@streambus/source', file];
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: dirname(file), timeout: 100_000 });
  return stdout.trimEnd().split('\n');
}

async function load(file: string): Promise<void> {
  await import(/* @vite-ignore */ pathToFileURL(file).href);
}
