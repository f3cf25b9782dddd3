import type { UninterpretedOption } from '@bufbuild/protobuf/wkt';
import { library } from './library.ts';
import { parseString } from './literals.ts';
import type { Options } from './options.ts';
import { Tokens } from './tokens.ts';

/** The numbers of the extensions in confluent/meta.proto, and of `Meta.tags`. */
const metaNumber = 1088;
const tagsNumber = 3;

/**
 * Sets the tags of Confluent's options that could not be interpreted. Its registry accepts notations that protoc
 * refuses, and a serializer that misses a tag writes the field in the clear.
 */
export function recoverTags(options: Options): void {
  const tags = options.uninterpretedOption.flatMap(tagsOf);
  if (tags.length === 0) return;
  const { BinaryWriter, WireType } = library();
  const wireType = WireType.LengthDelimited;
  const writer = new BinaryWriter().fork();
  for (const tag of tags) writer.tag(tagsNumber, wireType).string(tag);
  // Parsers merge this with an interpreted part of the option.
  options.$unknown = [...(options.$unknown ?? []), { no: metaNumber, wireType, data: writer.join().finish() }];
}

function tagsOf({ name, aggregateValue }: UninterpretedOption): string[] {
  const match = /^\.?confluent\.\w+_meta(\.tags)?$/.exec(name.map(({ namePart }) => namePart).join('.'));
  if (match === null) return [];
  const tokens = new Tokens(aggregateValue, () => {});
  if (match[1] !== undefined) return parseTags(tokens);
  const lists: string[][] = [];
  for (let depth = 0; tokens.next !== ''; ) {
    const token = tokens.take();
    if (token === '{' || token === '<') depth++;
    else if (token === '}' || token === '>') depth--;
    else if (depth === 1 && token === 'tags' && tokens.takeIf(':')) lists.push(parseTags(tokens));
  }
  return lists.flat();
}

const unquote = (literal: string): string => parseString(literal) ?? literal.slice(1, -1);

/** Reads one tag or an array of them, with or without quotes. */
function parseTags(tokens: Tokens): string[] {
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
  return tags;
}
