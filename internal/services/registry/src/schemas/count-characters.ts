import { isUint8Array } from '@streambus/runtime';
import type { SchemaSource } from './schema-work.ts';

/** Characters that are copied for a child process in one turn of the event loop. */
export const maxCopiedCharacters = 4_194_304;
/** Copying an object takes about as long as copying this many characters. */
const charactersPerObject = 200;

/** The cost of sending a schema to a child process, in characters. */
export function copyCost({ text, references }: SchemaSource): number {
  return references.reduce(
    (sum, reference) => sum + reference.name.length + reference.text.length + charactersPerObject,
    text.length + charactersPerObject,
  );
}

/** The length of all strings in plain data, which a message to a child process copies. */
export function countCharacters(data: unknown): number {
  let count = 0;
  // Iterative, because clients can nest the rules of a schema deeply.
  const open: unknown[] = [data];
  for (const next of open) {
    if (typeof next === 'string') count += next.length;
    else if (typeof next === 'object' && next !== null && !isUint8Array(next))
      for (const part of Object.values(next)) open.push(part);
  }
  return count;
}
