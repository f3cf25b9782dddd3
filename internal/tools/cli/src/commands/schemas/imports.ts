import { dirname, join, posix, resolve, sep } from 'node:path';
import { fallbackTo, isJsonObject, isObject } from '@streambus/runtime';
import type { SchemaReference, SchemaType } from '@streambus/schemas';
import { parseJson } from '../../base/parse-json.ts';
import type { InputContext } from '../../records/input.ts';
import { readSchemaText, type SchemaFile } from './schema-file.ts';

export interface Import extends SchemaReference {
  /** The absolute path, if the file was found beside the schema. */
  readonly foundAt?: string;
}

/** The imports that options name. */
export interface NamedImports {
  /** They replace the files beside the schema. */
  readonly preferred: readonly Import[];
  /** They are used if there is no such file. */
  readonly fallback: readonly Import[];
}

interface ImportRules {
  /** The names of the schemas that a schema uses. */
  namesIn(schema: SchemaReference): readonly string[];
  /** Where the schema with this name may be, relative to the directory of the main schema. */
  pathsOf(name: string, main: SchemaFile): readonly string[];
}

/** Collects what a schema imports, each after its own imports. A missing one is left for the parser to report. */
export async function readImports(
  context: InputContext,
  main: SchemaFile,
  { preferred, fallback }: NamedImports,
): Promise<readonly Import[]> {
  const { namesIn, pathsOf } = importRules[main.type];
  const isFile = async (path: string): Promise<boolean> =>
    (await context.disk.stat(path).catch(fallbackTo(undefined)))?.kind === 'file';
  // A pipe has no directory.
  const hasDirectory = main.path !== '-' && !main.path.startsWith('/dev/') && (await isFile(main.path));
  const readBeside = async (name: string): Promise<Import | undefined> => {
    for (const relative of hasDirectory ? pathsOf(name, main) : []) {
      const path = join(dirname(main.path), relative);
      if (await isFile(path)) return { name, text: await readSchemaText(context, '', path), foundAt: resolve(path) };
    }
    return undefined;
  };
  const imports: Import[] = [];
  const seen = new Set<string>();
  const add = async (name: string): Promise<void> => {
    if (seen.has(name)) return;
    seen.add(name);
    const isNamed = (each: Import): boolean => each.name === name;
    const found = preferred.find(isNamed) ?? (await readBeside(name)) ?? fallback.find(isNamed);
    if (found === undefined) return;
    for (const inner of namesIn(found)) await add(inner);
    imports.push(found);
  };
  for (const { name } of [...preferred, ...fallback]) await add(name);
  for (const name of namesIn({ name: '', text: main.text })) await add(name);
  return imports;
}

export const importRules: Readonly<Record<SchemaType, ImportRules>> = {
  PROTOBUF: {
    namesIn: ({ text }) =>
      Array.from(withoutComments(text).matchAll(/\bimport\s*(?:\w+\s*)?["']([^"']+)["']/g), ([, name = '']) => name),
    pathsOf(name, { path, text }) {
      // Imports are relative to a root, below which the directories of a file usually spell its package.
      const parts = /\bpackage\s+([\w.]+)\s*;/.exec(withoutComments(text))?.[1]?.split('.') ?? [];
      const isInPackage = parts.length > 0 && resolve(dirname(path)).endsWith(`${sep}${parts.join(sep)}`);
      return isInPackage ? [`${'../'.repeat(parts.length)}${name}`, name] : [name];
    },
  },
  JSON: {
    namesIn: ({ name, text }) =>
      documentsIn(text)
        .filter((document) => !URL.canParse(document))
        .map((document) => posix.join(posix.dirname(name), document)),
    pathsOf: (name) => [name],
  },
  AVRO: {
    namesIn: ({ text }) => avroNamesIn(text).imported,
    pathsOf: (name) => [`${name}.avsc`, `${name.split('.').at(-1)}.avsc`],
  },
};

/** The documents that the `$ref`s of a JSON Schema name, as they are written. */
export function documentsIn(text: string): readonly string[] {
  return refsIn(parseJson(text))
    .map((ref) => ref.replace(/#.*/s, ''))
    .filter((document) => document !== '');
}

/** The full names in an Avro schema. `main` is that of the schema itself, unless it is a union or a container. */
export function avroNamesIn(text: string): {
  readonly main: string | undefined;
  readonly defined: readonly string[];
  readonly imported: readonly string[];
} {
  const json = parseJson(withoutComments(text));
  const names = { used: new Set<string>(), defined: new Set<string>() };
  collectAvroNames(json, '', names);
  const defined = [...names.defined];
  const main = isJsonObject(json) && typeof json['name'] === 'string' ? defined[0] : undefined;
  return { main, defined, imported: [...names.used.difference(names.defined)] };
}

function withoutComments(text: string): string {
  return text.replace(
    /("(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*')|\/\/.*|\/\*[\s\S]*?\*\//g,
    (_, string = ' ') => string,
  );
}

/** Parsers refuse deeper JSON, and following it would overflow the stack. */
const maxJsonDepth = 1000;

function refsIn(json: unknown, depth = 0): string[] {
  const entries = isObject(json) && depth < maxJsonDepth ? Object.entries(json) : [];
  return entries.flatMap(([key, value]) =>
    key === '$ref' && typeof value === 'string' ? [value] : refsIn(value, depth + 1),
  );
}

const avroKeywords = /^(?:null|boolean|int|long|float|double|bytes|string|record|error|enum|fixed|array|map)$/;

function collectAvroNames(
  json: unknown,
  outer: string,
  names: { readonly used: Set<string>; readonly defined: Set<string> },
  depth = 0,
): void {
  if (depth > maxJsonDepth) return;
  const fullName = (name: string, space: unknown): string => (name.includes('.') || !space ? name : `${space}.${name}`);
  if (typeof json === 'string' && !avroKeywords.test(json)) names.used.add(fullName(json, outer));
  if (Array.isArray(json)) for (const branch of json) collectAvroNames(branch, outer, names, depth + 1);
  if (!isJsonObject(json)) return;
  const { type, name, namespace = outer, fields, items, values } = json as Readonly<Record<string, unknown>>;
  const own = typeof name === 'string' ? fullName(name, namespace) : undefined;
  if (own !== undefined) names.defined.add(own);
  const ofFields = Array.isArray(fields) ? fields.map((field) => field?.type) : [];
  collectAvroNames([type, items, values, ofFields], own?.replace(/\.?[^.]*$/, '') ?? outer, names, depth + 1);
}
