import { toError } from '@streambus/runtime';
import { type ParseOptions, parseSchema, type Schema, type SchemaReference } from '@streambus/schemas';
import type { CliContext } from '../../../base/context.ts';
import { warnOrRefuse } from '../../../options/strict.ts';
import { describeOtherJson } from '../schema-file.ts';
import { ImportIndex } from './find-imports.ts';
import { type DirectoryFile, type DirectoryOptions, readFiles } from './read-files.ts';

/** A schema of a directory, linked with those that it imports. */
export interface LinkedFile extends DirectoryFile {
  readonly defaultSubject: string;
  readonly imports: { readonly name: string; readonly key: string; readonly file: LinkedFile }[];
  /** Imports that no file provides. They are an error only if the parser needs them: some are built in. */
  readonly missing: string[];
  /** Why its imports cannot be resolved. */
  readonly problems: string[];
}

/**
 * Reads the schemas of a directory, each after those that it imports.
 *
 * @throws CliError CLI_USAGE if a file cannot be read
 */
export async function readDirectory(
  context: CliContext,
  directory: string,
  options: DirectoryOptions,
): Promise<readonly LinkedFile[]> {
  const files = link(await readFiles(context, directory, options));
  // A document such as OpenAPI is registered if other schemas refer to it.
  const imported = new Set(files.flatMap(({ imports }) => imports.map(({ file }) => file)));
  const schemas = files.filter((file) => {
    const problem = imported.has(file) ? undefined : describeOtherJson(file);
    if (problem !== undefined)
      warnOrRefuse(context, options, `${problem}; it is left out, which --exclude confirms`, 'SB_SCHEMA_FILE_SKIPPED');
    return problem === undefined;
  });
  return sortByImports(schemas);
}

function link(files: readonly DirectoryFile[]): readonly LinkedFile[] {
  const index = new ImportIndex(files);
  const linked = new Map<DirectoryFile, LinkedFile>();
  for (const file of files)
    linked.set(file, { ...file, defaultSubject: index.defaultSubjectOf(file), imports: [], missing: [], problems: [] });
  for (const [file, { imports, missing, problems }] of linked) {
    for (const { name, key, files: found } of index.importsOf(file)) {
      // A JSON Schema may refer to itself by its `$id`.
      if (file.type === 'JSON' && found.includes(file)) continue;
      const [first] = found;
      if (first === undefined) missing.push(name);
      else if (found.length > 1) problems.push(`imports ${name}, which several files define: ${listNames(found)}`);
      else imports.push({ name, key, file: linked.get(first) as LinkedFile });
    }
  }
  return [...linked.values()];
}

/** A registry needs the version of each import first, so a cycle is a problem of the file that closes it. */
function sortByImports(files: readonly LinkedFile[]): readonly LinkedFile[] {
  const onCycle = (path: readonly LinkedFile[]): void => {
    const names = [...path, ...path.slice(0, 1)].map(({ name }) => name);
    const shown = names.length > 12 ? [...names.slice(0, 6), '...', ...names.slice(-5)] : names;
    path.at(-1)?.problems.push(`the imports form a cycle: ${shown.join(' -> ')}`);
  };
  return walkImports(files, onCycle);
}

/** Lists files after their direct and indirect imports. It is iterative, because a chain may overflow the stack. */
function walkImports(
  roots: readonly LinkedFile[],
  onCycle?: (path: readonly LinkedFile[]) => void,
): readonly LinkedFile[] {
  const done = new Set<LinkedFile>();
  /** The index of the next import of each file on the path. */
  const positions = new Map<LinkedFile, number>();
  for (const root of roots) {
    const path = done.has(root) ? [] : [root];
    for (let file = path.at(-1); file !== undefined; file = path.at(-1)) {
      const position = positions.get(file) ?? 0;
      positions.set(file, position + 1);
      const next = file.imports[position]?.file;
      if (next === undefined) {
        done.add(file);
        positions.delete(file);
        path.pop();
      } else if (positions.has(next)) onCycle?.(path.slice(path.indexOf(next)));
      else if (!done.has(next)) path.push(next);
    }
  }
  return [...done];
}

/** Parses a file with its direct and indirect imports. @throws Error that says what is wrong with it */
export function parseLinked(file: LinkedFile, options: ParseOptions = {}): Schema {
  if (file.problems.length > 0) throw new Error(file.problems.join('; '));
  const references = referencesOf(file);
  try {
    return parseSchema(file.type, file.text, references, options);
  } catch (cause) {
    const { message } = toError(cause);
    const lacking = file.missing.filter(
      (name) => !/^(?:google\/(?:protobuf|type)|confluent)\/|json-schema\.org/.test(name),
    );
    const hint = lacking.length === 0 ? '' : `; no file of the directory provides ${lacking.join(', ')}`;
    throw new Error(`not a valid ${file.type} schema: ${message}${hint}`, { cause });
  }
}

/** Each reference follows those that it needs. */
function referencesOf(main: LinkedFile): readonly SchemaReference[] {
  const used = walkImports([main]);
  const imports = used.flatMap((file) => file.imports);
  for (const [, [first, ...others]] of Map.groupBy(imports, ({ key }) => key)) {
    const other = others.find(({ file }) => file !== first?.file);
    if (first === undefined || other === undefined) continue;
    const advice = main.type === 'JSON' ? 'give them an $id, and refer to that' : 'import them by their full paths';
    throw new Error(`the import ${first.name} means both ${listNames([first.file, other.file])}; ${advice}`);
  }
  const byFile = Map.groupBy(imports, ({ file }) => file);
  return used.flatMap((file) =>
    Array.from(new Set(byFile.get(file)?.map(({ name }) => name)), (name) => ({ name, text: file.text })),
  );
}

function listNames(files: readonly DirectoryFile[]): string {
  return files.map(({ name }) => name).join(' and ');
}
