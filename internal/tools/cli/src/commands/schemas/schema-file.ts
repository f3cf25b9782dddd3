import { isJsonObject } from '@streambus/runtime';
import type { SchemaType } from '@streambus/schemas';
import { Option } from 'commander';
import { CliError } from '../../base/errors.ts';
import { parseJson } from '../../base/parse-json.ts';
import { type InputContext, readFileOption } from '../../records/input.ts';

/** The formats, by what `--type` calls them. */
const typesByOption = { avro: 'AVRO', json: 'JSON', protobuf: 'PROTOBUF' } as const;

const typesByExtension: Readonly<Record<string, SchemaType>> = { avsc: 'AVRO', avro: 'AVRO', proto: 'PROTOBUF' };

const avroKinds = new Set<unknown>('record error enum fixed map int long float double bytes'.split(' '));

/** The keywords of JSON Schema, without annotations such as `title`, which other documents have too. */
const keyword =
  /^(?:\$(?:schema|id|ref|dynamicRef|defs)|definitions|type|enum|const|(?:all|any|one)Of|not|if|required|format|pattern|multipleOf|contains|propertyNames|properties|items|dependen(?:cies|tRequired|tSchemas)|(?:min|max)(?:imum|Length)|exclusiveM(?:in|ax)imum|(?:min|max|pattern|prefix|unique|additional|unevaluated)(?:Properties|Items))$/;

/** Keywords that say nothing about an object, and are common names of a record's fields. */
const fieldLikeKeyword = /^(?:items|format|pattern|contains|(?:min|max)(?:imum|Length|Items))$/;
const annotation = /^(?:title|description|\$comment|default|examples|deprecated|readOnly|writeOnly|x-.*)$/;

export interface TypeOption {
  readonly type?: keyof typeof typesByOption;
}

export function typeOption(): Option {
  return new Option('--type <TYPE>', 'the format, if it cannot be detected').choices(Object.keys(typesByOption));
}

export interface SchemaFile {
  readonly path: string;
  readonly type: SchemaType;
  readonly text: string;
  /** The references, metadata and rules of a registry's request or response, if the file is one. */
  readonly attributes?: Readonly<Record<'references' | 'metadata' | 'ruleSet', unknown>>;
}

/**
 * Reads a schema, and finds its format: by `--type`, its extension, or its content.
 *
 * @param expected - the format of the other versions, for a file whose name does not tell
 * @throws CliError CLI_USAGE
 */
export async function readSchemaFile(
  context: InputContext,
  path: string,
  options: TypeOption,
  expected?: SchemaType,
): Promise<SchemaFile> {
  const text = await readFileOption(context, '', path);
  const wrapped = unwrap(text);
  if (wrapped !== undefined) {
    // Registries omit the type of an Avro schema.
    const type = wrapped.type ?? (options.type && typesByOption[options.type]) ?? 'AVRO';
    return { ...wrapped, path, type };
  }
  const extension = /\.(\w+)$/.exec(path)?.[1]?.toLowerCase() ?? '';
  const type =
    (options.type && typesByOption[options.type]) ??
    (Object.hasOwn(typesByExtension, extension) ? typesByExtension[extension] : undefined) ??
    (extension === '' ? expected : undefined) ??
    typeOfText(text, extension === 'json');
  if (type === undefined)
    throw new CliError('CLI_USAGE', `the format of ${path} is unclear; name it with --type avro, json or protobuf`);
  return { path, type, text };
}

/** Reads a schema whose format is known. @throws CliError CLI_USAGE */
export async function readSchemaText(context: InputContext, option: string, path: string): Promise<string> {
  const text = await readFileOption(context, option, path);
  return unwrap(text)?.text ?? text;
}

/** Takes the schema out of a registry's request or response, such as the output of `schemas show --json`. */
function unwrap(
  document: string,
): (Omit<SchemaFile, 'path' | 'type'> & { readonly type: SchemaType | undefined }) | undefined {
  const json = parseJson(document);
  if (!isJsonObject(json) || hasKeyword(json)) return undefined;
  const { schema: text, schemaType, references, metadata, ruleSet } = json;
  if (typeof text !== 'string') return undefined;
  const type = Object.values(typesByOption).find((each) => each === schemaType);
  // Other documents have a name or a URL in this field.
  if (type === undefined && !/[{["]/.test(text)) return undefined;
  return { text, type, attributes: { references, metadata, ruleSet } };
}

function hasKeyword(json: unknown): boolean {
  return isJsonObject(json) && Object.keys(json).some((key) => keyword.test(key));
}

/** Whether a document has no keyword, or is a sample record with a field such as `items` among others. */
export function allowsEveryRecord(json: unknown): boolean {
  if (!isJsonObject(json)) return json === true;
  const keys = Object.keys(json).filter((key) => !annotation.test(key));
  const keywords = keys.filter((key) => keyword.test(key));
  return keys.length === 0 || (keywords.length < keys.length && keywords.every((key) => fieldLikeKeyword.test(key)));
}

/**
 * Any JSON object is formally a JSON Schema that allows everything, and so is compatible with anything.
 *
 * @returns undefined if the file is a schema
 */
export function describeOtherJson({ path, type, text }: SchemaFile): string | undefined {
  const json = type === 'JSON' ? parseJson(text) : undefined;
  if (!isJsonObject(json)) return undefined;
  const keys = Object.keys(json).filter((key) => !['title', 'description', '$comment'].includes(key));
  if (keys.length === 0 || hasKeyword(json)) return undefined;
  const advice = keys.includes('schema') ? '; jq -r .schema extracts the schema from a request or a response' : '';
  return `${path} is not a schema: it has ${keys.slice(0, 3).join(', ')}, but no keyword such as type or properties${advice}`;
}

/** The limit of the brokers' registry. */
const maxRegisteredCharacters = 1_048_576;

/** @returns undefined unless the schema is too large to be registered */
export function describeExcess({ path, text }: SchemaFile): string | undefined {
  if (text.length <= maxRegisteredCharacters) return undefined;
  return `${path} has ${text.length} characters, and the registry accepts at most ${maxRegisteredCharacters}`;
}

function typeOfText(text: string, isJsonFile: boolean): SchemaType | undefined {
  if (!isJsonFile && /^\s*(syntax|edition|package|import|message|enum|option|\/[/*])/.test(text)) return 'PROTOBUF';
  const json = parseJson(text);
  if (json === undefined) return isJsonFile ? 'JSON' : undefined;
  if (!isJsonObject(json)) return 'AVRO';
  const { type, name, items } = json as Readonly<Record<string, unknown>>;
  if (avroKinds.has(type) && (typeof name === 'string' || type === 'map' || !('$schema' in json))) return 'AVRO';
  return type === 'array' && typeof items === 'string' ? 'AVRO' : 'JSON';
}
