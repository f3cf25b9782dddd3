import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';

/** A directory for one test. */
export function makeDirectory(): { readonly path: string; [Symbol.dispose](): void } {
  const path = mkdtempSync(join(tmpdir(), 'streambus-cli-'));
  return { path, [Symbol.dispose]: () => rmSync(path, { recursive: true, force: true }) };
}

/** The path of a directory for all tests of a file. */
export function useDirectory(): string {
  const directory = makeDirectory();
  afterAll(() => directory[Symbol.dispose]());
  return directory.path;
}
