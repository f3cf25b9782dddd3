import { posix, resolve } from 'node:path';
import { CliError } from '../../../base/errors.ts';
import { subjectPath } from '../../../client/schemas/registered-versions.ts';
import { RefusedRequest, type RegistryClient } from '../../../client/schemas/registry-client.ts';
import type { OnWarning } from '../../../output/warning.ts';
import type { LinkedFile } from './schema-directory.ts';

/** The subjects of each file. Other files refer to the first one. */
export type Subjects = ReadonlyMap<LinkedFile, readonly string[]>;

export function isTopicSubject(subject: string): boolean {
  return /-(?:key|value)$/.test(subject);
}

/**
 * @param named - subjects with the paths of their files, relative to the directory or to the working directory
 * @throws CliError CLI_USAGE
 */
export function chooseSubjects(files: readonly LinkedFile[], named: readonly (readonly [string, string])[]): Subjects {
  const byPath = new Map(files.flatMap((file) => [[file.name, file] as const, [resolve(file.path), file] as const]));
  const given = Map.groupBy(named, ([subject, path]) => {
    const file = byPath.get(posix.normalize(path)) ?? byPath.get(resolve(path));
    if (file !== undefined) return file;
    throw new CliError('CLI_USAGE', `--subject ${subject}=${path}: the directory has no schema ${path}`);
  });
  const subjects = new Map<LinkedFile, readonly string[]>();
  const owners = new Map<string, LinkedFile>();
  for (const file of files) {
    const stem = posix.parse(file.name).name;
    const fallback = isTopicSubject(stem) ? stem : file.defaultSubject;
    const own = [...new Set(given.get(file)?.map(([subject]) => subject) ?? [fallback])];
    for (const subject of own) {
      const other = owners.get(subject)?.name;
      if (other !== undefined) {
        const problem = `${other} and ${file.name} both have the subject ${subject}`;
        throw new CliError('CLI_USAGE', `${problem}; change one with --subject SUBJECT=SCHEMA, or --exclude it`);
      }
      owners.set(subject, file);
    }
    subjects.set(file, own);
  }
  return subjects;
}

/**
 * Gives a file such as `pay-value.schema.json` the subject `pay-value`. It keeps its default subject if that exists,
 * because programs may use it, or if another file has a claim to the short one.
 *
 * @param named - the subjects that the user has chosen
 */
export async function shortenSubjects(
  subjects: Subjects,
  named: readonly string[],
  registry: RegistryClient,
  warn: OnWarning,
): Promise<Subjects> {
  const taken = new Set([...subjects.values()].flat());
  const unnamed = [...subjects].flatMap(([file, own]) => (own.some((subject) => named.includes(subject)) ? [] : file));
  const shortened = new Map(subjects);
  for (const [short, files] of Map.groupBy(unnamed, ({ name }) => posix.parse(name).name.replace(/\.schema$/i, ''))) {
    for (const file of isTopicSubject(short) && !taken.has(short) ? files : []) {
      const { name, defaultSubject } = file;
      if (files.length === 1 && !(await isVisible(registry, defaultSubject))) shortened.set(file, [short]);
      else
        warn(
          `${name} keeps the subject ${defaultSubject}; for the topic, add --subject ${short}=${name}`,
          'SB_SUBJECT_KEPT',
        );
    }
  }
  return shortened;
}

async function isVisible(registry: RegistryClient, subject: string): Promise<boolean> {
  try {
    return (await registry.find(`${subjectPath(subject)}/versions`)) !== undefined;
  } catch (thrown) {
    if (thrown instanceof RefusedRequest && String(thrown.code).startsWith('403')) return false;
    throw thrown;
  }
}
