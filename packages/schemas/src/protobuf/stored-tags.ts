import type { UninterpretedOption } from '@bufbuild/protobuf/wkt';
import { refuseSchema } from '../base/schema-error.ts';
import { library } from './library.ts';
import { parseString } from './literals.ts';
import type { OptionsOwner } from './options.ts';
import { Tokens } from './tokens.ts';

/** The numbers of the extensions in confluent/meta.proto, and of `Meta.tags`. */
const metaNumber = 1088;
const tagsNumber = 3;

/**
 * Sets the tags of Confluent's options that could not be interpreted. Its registry accepts notations that protoc
 * refuses, and a serializer that misses a tag writes the field in the clear.
 *
 * @throws SchemaError INVALID_SCHEMA if not all of them can be read
 */
export function recoverTags({ options, place }: OptionsOwner): void {
  const tags = options.uninterpretedOption.flatMap((option) => tagsOf(option) ?? refuseTags(place));
  if (tags.length === 0) return;
  const { BinaryWriter, WireType } = library();
  const wireType = WireType.LengthDelimited;
  const writer = new BinaryWriter().fork();
  for (const tag of tags) writer.tag(tagsNumber, wireType).string(tag);
  // Parsers merge this with an interpreted part of the option.
  options.$unknown = [...(options.$unknown ?? []), { no: metaNumber, wireType, data: writer.join().finish() }];
}

/** Checks text that the parser has skipped. @throws SchemaError INVALID_SCHEMA if it may have tags */
export function assertNoTags(tokens: readonly string[], owner: string): void {
  if (tokens.some((token, index) => isTagsKey(token, tokens[index - 1], tokens[index + 1]))) refuseTags(owner);
}

function refuseTags(place: string): never {
  return refuseSchema(
    place,
    'a malformed option has tags that the descriptor would lack; register a version with a valid option',
  );
}

function isTagsKey(token: string, previous = '', next = ''): boolean {
  return token === 'tags' ? previous !== ':' : /^["']tags["']$/.test(token) && /^[:=]/.test(next);
}

/** @returns undefined if the option may have tags that cannot be read */
function tagsOf(option: UninterpretedOption): string[] | undefined {
  const name = option.name.map(({ namePart }) => namePart).join('.');
  const isMeta = /^\.?confluent\.\w+_meta(\.tags)?$/.test(name);
  if (!isMeta && !/\b(file|message|field|enum|enum_value)_meta\b/.test(name)) return [];
  const tokens = new Tokens(option.aggregateValue, () => {});
  if (/\.tags\b/.test(name)) return isMeta ? parseTags(tokens) : undefined;
  const tags = parseMeta(tokens);
  return isMeta || tags?.length === 0 ? tags : undefined;
}

/** Reads the tags of a `Meta` in braces. @returns undefined if some cannot be read */
function parseMeta(tokens: Tokens): string[] | undefined {
  const lists: string[][] = [];
  let depth = 0;
  let hasNested = false;
  while (tokens.next !== '') {
    const previous = tokens.peek(-1);
    const token = tokens.take();
    if (token === '{' || token === '<') depth++;
    else if (token === '}' || token === '>') depth--;
    if (!isTagsKey(token, previous, tokens.next)) continue;
    if (depth > 1) hasNested = true;
    else {
      const list = tokens.takeIf(':') ? parseTags(tokens) : undefined;
      if (list === undefined) return undefined;
      lists.push(list);
    }
  }
  // The `tags` of a nested message are another field, unless a stray bracket only makes them look nested.
  return hasNested && depth !== 0 ? undefined : lists.flat();
}

const unquote = (literal: string): string => parseString(literal) ?? literal.slice(1, -1);

/** Reads one tag or an array of them, with or without quotes. @returns undefined if the value is anything else */
function parseTags(tokens: Tokens): string[] | undefined {
  const isArray = tokens.takeIf('[');
  const tags: string[] = [];
  while (/^[\w"']/.test(tokens.next)) {
    const token = tokens.take();
    // In the text of an option, a word such as `2FA` has a space after its number.
    const isSplit = /^\d/.test(token) && /^\w/.test(tokens.next) && !/^[:{<]/.test(tokens.peek(1));
    let tag = /^\w/.test(token) ? token + (isSplit ? tokens.take() : '') + tokens.restOfWord() : unquote(token);
    while (tokens.isString) tag += unquote(tokens.take());
    tags.push(tag);
    if (!isArray || !tokens.takeIf(',')) break;
  }
  const isComplete = isArray ? tokens.takeIf(']') : tags.length > 0 && isAtFieldEnd(tokens);
  return isComplete ? tags : undefined;
}

/** Whether the end of a value or another field follows, and not something that may be a further tag. */
function isAtFieldEnd(tokens: Tokens): boolean {
  let at = /^[,;]/.test(tokens.next) ? 1 : 0;
  if (/^[}>]?$/.test(tokens.peek(at))) return true;
  if (tokens.peek(at) === '[') at++;
  while (/^[.-]$/.test(tokens.peek(at + 1))) at += 2;
  if (tokens.peek(at + 1) === ']') at++;
  return /^[:{<]/.test(tokens.peek(at + 1));
}
