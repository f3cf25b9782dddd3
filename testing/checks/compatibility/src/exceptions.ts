import { readFileSync } from 'node:fs';
import { type Version, versions } from './releases.ts';

/** Why a test of a release may fail. `exceptions.txt` explains each kind. */
const kinds = ['wrong result', 'hole', 'opposite', 'strict', 'addition', 'wording', 'timing', 'not public', 'open'];

/** Tests of a release that do not run. */
export interface Exception {
  readonly version: Version;
  readonly file: string;
  /** The title, or its beginning and a `*`. Without it, the whole file. */
  readonly title?: string;
  /** `FILE > TITLE` of today's tests, which show that the nearest harmless case works. */
  readonly harmless?: readonly string[];
}

/** The exceptions of `exceptions.txt`. */
export function readExceptions(): Exception[] {
  return parseExceptions(readFileSync(new URL('../exceptions.txt', import.meta.url), 'utf8'));
}

/** Reads paragraphs of a line `KIND: REASON`, lines `harmless: FILE > TITLE` and lines `VERSION FILE > TITLE`. */
export function parseExceptions(text: string): Exception[] {
  const paragraphs = text.replace(/^#.*\n/gm, '').split(/\n{2,}/);
  return paragraphs.flatMap((paragraph) => {
    const [reason = '', ...lines] = paragraph.trim().split('\n');
    if (reason === '') return [];
    const harmless = lines.flatMap((line) => /^harmless: (.+)$/.exec(line)?.[1] ?? []);
    const tests = lines.filter((line) => !line.startsWith('harmless: '));
    if (!kinds.some((kind) => reason.startsWith(`${kind}: `)) || tests.length === 0) {
      throw new Error(`"${reason}" must be KIND: REASON, followed by tests; the kinds are ${kinds.join(', ')}`);
    }
    const exceptions = tests.map((line) => ({ ...parseTest(line), harmless }));
    if (harmless.length === 0 && exceptions.some(({ version }) => needsHarmlessCase(reason, version))) {
      throw new Error(`"${reason}" must be followed by harmless: FILE > TITLE, the test of its nearest harmless case`);
    }
    return exceptions;
  });
}

/** A guard that is removed may have prevented damage, and one that is added may refuse too much. */
function needsHarmlessCase(reason: string, version: Version): boolean {
  const isRecent = versions.indexOf(version) >= versions.indexOf('0.3.0');
  return reason.startsWith('strict: ') || (isRecent && /^(wrong result|hole): /.test(reason));
}

function parseTest(line: string): Exception {
  const [, named, file, title] = /^(\S+) (\S+\.test\.ts)(?: > (.+))?$/.exec(line) ?? [];
  const version = versions.find((one) => one === named);
  if (version === undefined || file === undefined) {
    throw new Error(`"${line}" must be VERSION FILE or VERSION FILE > TITLE; the versions are ${versions.join(', ')}`);
  }
  return title === undefined ? { version, file } : { version, file, title };
}

/** Whether an exception is about a test. */
export function covers(exception: Exception, file: string, title: string): boolean {
  if (exception.file !== file) return false;
  const pattern = exception.title ?? '*';
  return pattern.endsWith('*') ? title.startsWith(pattern.slice(0, -1)) : title === pattern;
}
