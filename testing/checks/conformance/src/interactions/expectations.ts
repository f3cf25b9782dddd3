import { readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { BlockResult } from './run-recording.ts';

const lists = join(import.meta.dirname, '../../recordings/kafka');

/** Blocks of recordings, each with a text: `data/quotas.txt:16`, `data/quotas.txt` for a file, `data/quotas-*` for several. */
export type BlockList = ReadonlyMap<string, string>;

/** What is known of recordings whose blocks do not all agree yet. */
export interface Expectations {
  /** Blocks that need a subject that is not served yet, with its name. They are not counted. */
  readonly notServed: BlockList;
  /** Blocks that get a different response, with the reason. */
  readonly differences: BlockList;
}

/** How a block compares with what is expected of it. */
export type Verdict =
  | { readonly kind: 'agrees' }
  | { readonly kind: 'not counted'; readonly subject: string }
  | { readonly kind: 'differs as listed'; readonly reason: string }
  /** A difference that stands in no list. */
  | { readonly kind: 'differs' }
  /** The list has a difference that no longer occurs. */
  | { readonly kind: 'agrees though listed'; readonly reason: string };

/** Reads the lists beside the recordings. */
export function readExpectations(): Expectations {
  return {
    notServed: parseBlockList(readFileSync(join(lists, 'not-served.list'), 'utf8')),
    differences: parseBlockList(readFileSync(join(lists, 'differences.list'), 'utf8')),
  };
}

/** Reads a list: a line each with a block, a space and its text; `#` begins a comment. @throws Error for a block without text, or listed twice */
export function parseBlockList(text: string): BlockList {
  const list = new Map<string, string>();
  for (const line of text.split(/\r?\n/)) {
    if (line.trim() === '' || line.startsWith('#')) continue;
    const [, block = '', about = ''] = /^(\S+)\s+(.+)$/.exec(line) ?? [];
    if (block === '') throw new Error(`${JSON.stringify(line)} has no text behind its block`);
    if (list.has(block)) throw new Error(`${block} is listed twice`);
    list.set(block, about.trim());
  }
  return list;
}

/** The subject that all of a recording needs and that is not served yet. */
export function missingSubject({ notServed }: Expectations, file: string): string | undefined {
  const name = recordingName(file);
  for (const [pattern, subject] of notServed) {
    if (pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : name === pattern) return subject;
  }
  return undefined;
}

/** What lists call a recording: its directory and its name, wherever it lies. */
export function recordingName(file: string): string {
  return `${basename(dirname(file))}/${basename(file)}`;
}

/** What is expected of the block in a line of a recording. */
export function expectedOf(
  expectations: Expectations,
  file: string,
  line: number,
): { readonly subject: string | undefined; readonly reason: string | undefined } {
  const name = recordingName(file);
  return {
    subject: expectations.notServed.get(`${name}:${line}`) ?? missingSubject(expectations, file),
    reason: expectations.differences.get(`${name}:${line}`),
  };
}

/** Compares a result with what is expected. */
export function evaluate(
  expectations: Expectations,
  file: string,
  { block, differences }: Omit<BlockResult, 'tookMs'>,
): Verdict {
  const { subject, reason } = expectedOf(expectations, file, block.line);
  if (subject !== undefined) return { kind: 'not counted', subject };
  if (differences.length === 0)
    return reason === undefined ? { kind: 'agrees' } : { kind: 'agrees though listed', reason };
  return reason === undefined ? { kind: 'differs' } : { kind: 'differs as listed', reason };
}
