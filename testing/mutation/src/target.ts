import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { usageError } from './subject.ts';

/** What `targets/PACKAGE.txt` says. README.md has the format. */
export interface Target {
  /** The code that carries the package's guarantees. */
  readonly patterns: readonly string[];
  /** The names of mutants that no test should kill. */
  readonly explained: ReadonlySet<string>;
}

export function readTarget(directory: string): Target {
  const file = join(import.meta.dirname, '..', 'targets', `${basename(directory)}.txt`);
  const patterns: string[] = [];
  const explained = new Set<string>();
  const text = existsSync(file) ? readFileSync(file, 'utf8') : 'mutate:\nsrc';
  for (const paragraph of text.trim().split(/\n\s*\n/)) {
    const [heading = '', ...lines] = paragraph.split('\n').map((line) => line.trim());
    if (heading === 'mutate:') patterns.push(...lines);
    else if (/^(equivalent|cost): \S/.test(heading)) for (const line of lines) explained.add(line);
    else usageError(`${file}: "${heading}" must be "mutate:", "equivalent: REASON" or "cost: REASON"`);
  }
  return { patterns, explained };
}
