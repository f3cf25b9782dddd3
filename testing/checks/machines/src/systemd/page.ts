import { readFileSync } from 'node:fs';
import { stepsOf } from '@streambus-testing/harness';

/** The shell commands of a section of the manual, in order. */
export function commandsOf(page: string, heading: string): readonly string[] {
  const text = readFileSync(new URL(`../../../../../docs/${page}`, import.meta.url), 'utf8');
  const section = text.split(/^## /m).find((part) => part.startsWith(`${heading}\n`));
  if (section === undefined) throw new Error(`${page} has no section "${heading}"`);
  return stepsOf(section).map((step) => step.text);
}
