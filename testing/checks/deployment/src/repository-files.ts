import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parseAllDocuments } from 'yaml';

export function repositoryPath(path: string): string {
  return fileURLToPath(new URL(`../../../../${path}`, import.meta.url));
}

/** Reads a file by its path from the root of the repository. */
export function readRepositoryFile(path: string): string {
  return readFileSync(repositoryPath(path), 'utf8');
}

/** The documents of a YAML file, as kubectl and Compose read them: with merge keys and octal numbers. */
export function documentsOf(path: string): readonly unknown[] {
  return parseDocuments(readRepositoryFile(path));
}

export function parseDocuments(text: string): readonly unknown[] {
  return parseAllDocuments(text, { version: '1.1', merge: true }).map((document) => {
    if ('errors' in document && document.errors[0] !== undefined) throw document.errors[0];
    return document.toJS() as unknown;
  });
}
