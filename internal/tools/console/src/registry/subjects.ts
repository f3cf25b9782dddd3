import { formatExactly, parseExactly } from '@streambus/runtime';
import { diffLines } from 'diff';
import type { z } from 'zod';
import type { ConsoleRegistry, RegisteredSchema } from '../cluster/console-registry.ts';
import { ConsoleError } from '../http/console-error.ts';
import { sortedPage } from '../operations/sorted-page.ts';
import type {
  SubjectDescription,
  SubjectPage,
  SubjectSummary,
  VersionChanges,
  VersionDescription,
} from '../schemas/subjects.ts';
import type { pageQuery } from '../schemas/topics.ts';
import { findVersion, refuseMisfit, requestRegistry } from './request-registry.ts';

interface Result {
  readonly subject: string;
  readonly version: number;
  readonly id: number;
  readonly schemaType?: SubjectSummary['type'];
  readonly references?: VersionDescription['references'];
}

/** Larger changes are not diffed, because that would be slow: the two versions are shown in sequence instead. */
const maxChangedLines = 5000;
/** JSON is indented on the event loop, and the spaces grow with its size times its depth. */
const maxIndentedLines = 50_000;
const maxIndentationSpaces = 2_000_000;

const pathOf = (subject: string): string => `/subjects/${encodeURIComponent(subject)}`;

export async function listSubjects(
  registry: ConsoleRegistry,
  { search, after, limit }: z.infer<typeof pageQuery>,
  mayDescribeAll: () => Promise<boolean>,
): Promise<SubjectPage> {
  const wanted = search.toLowerCase();
  const names = (await requestRegistry<string[]>(registry, '/subjects?subjectPrefix=:*:')).filter((name) =>
    name.toLowerCase().includes(wanted),
  );
  const { page, next } = sortedPage(names, String, String, { after, limit, descending: false });
  const subjects: SubjectSummary[] = [];
  for (const name of page) {
    // It may have been deleted, or the user may not read it.
    const latest = await requestRegistry<Result>(registry, `${pathOf(name)}/versions/latest`).catch(ignoreMissing);
    if (latest !== undefined)
      subjects.push({ name, type: latest.schemaType ?? 'AVRO', version: latest.version, id: latest.id });
  }
  return { subjects, total: names.length, next, isRestricted: names.length === 0 && !(await mayDescribeAll()) };
}

export async function describeSubject(registry: ConsoleRegistry, name: string): Promise<SubjectDescription> {
  const versions = await requestRegistry<number[]>(registry, `${pathOf(name)}/versions`);
  const config = await requestRegistry<{ readonly compatibilityLevel?: string }>(
    registry,
    `/config/${encodeURIComponent(name)}?defaultToGlobal=true`,
  ).catch(ignoreMissing);
  return { name, versions, compatibility: config?.compatibilityLevel ?? null };
}

export async function describeVersion(
  registry: ConsoleRegistry,
  subject: string,
  given: string,
): Promise<VersionDescription> {
  const { version, schema } = await findVersion(registry, subject, given);
  const { references = [] } = await requestRegistry<Result>(registry, `${pathOf(subject)}/versions/${version}`);
  // For some schemas, no example record is short enough.
  const example = await refuseMisfit(registry.createExample(schema), subject).then(indent, ignoreMissing);
  return { version, id: schema.id, type: schema.type, text: readable(schema), references, example: example ?? null };
}

export async function compareVersions(
  registry: ConsoleRegistry,
  subject: string,
  from: number,
  to: number,
): Promise<VersionChanges> {
  const [earlier, later] = [
    await findVersion(registry, subject, `${from}`),
    await findVersion(registry, subject, `${to}`),
  ];
  const comparing = registry.compare(later.schema, earlier.schema);
  const problems = await refuseMisfit(comparing, `versions ${from} and ${to} of ${subject}`);
  return {
    lines: compareLines(readable(earlier.schema), readable(later.schema)),
    problems: problems.map(({ direction, path, message }) => ({
      ...(direction === 'BACKWARD' ? { reader: to, writer: from } : { reader: from, writer: to }),
      path,
      message,
    })),
  };
}

function compareLines(old: string, next: string): VersionChanges['lines'] {
  const changes = diffLines(`${old}\n`, `${next}\n`, { maxEditLength: maxChangedLines, timeout: 5 });
  const parts = changes ?? [
    { value: `${old}\n`, removed: true, added: false },
    { value: `${next}\n`, removed: false, added: true },
  ];
  return parts.map(({ value, added, removed }) => ({
    kind: added ? 'added' : removed ? 'removed' : 'same',
    text: value.replace(/\n$/, ''),
  }));
}

function readable({ type, text }: RegisteredSchema): string {
  return type === 'PROTOBUF' ? text.trimEnd() : indent(text);
}

function indent(json: string): string {
  return isCheapToIndent(json) ? formatExactly(parseExactly(json), 2) : json;
}

function isCheapToIndent(json: string): boolean {
  let [lines, spaces, depth, isInString] = [0, 0, 0, false];
  for (let at = 0; at < json.length; at++) {
    const character = json[at];
    if (character === '\\') at++;
    else if (character === '"') isInString = !isInString;
    if (isInString) continue;
    if (character === '[' || character === '{') depth++;
    else if (character === ']' || character === '}') depth--;
    else if (character !== ',') continue;
    spaces += 2 * depth;
    if (++lines > maxIndentedLines || spaces > maxIndentationSpaces) return false;
  }
  return true;
}

/** @returns undefined for what does not exist, or what the user may not see */
function ignoreMissing(thrown: unknown): undefined {
  if (thrown instanceof ConsoleError && thrown.status < 500) return undefined;
  throw thrown;
}
