import { type Clock, createTurns, isJsonObject } from '@streambus/runtime';
import { encodeInTurns, longCharacters, yieldIfLong } from './long-text.ts';

/* JSON.parse and JSON.stringify take over 10 ms for a schema with many escapes, so its string is handled in slices. */

/** A part of a string's content that does not end within an escape. */
const stringSlice = /(?:[^"\\]{1,16}|\\u[\da-fA-F]{4}|\\[\s\S]){0,2048}/y;
/** Text between strings that does not change the nesting, or the role of the next string. */
const filler = /[^"{}[\]:,]{0,32768}/y;

const decoder = new TextDecoder();

/** Like JSON.parse, in several turns for the strings that are direct members of an object. @throws SyntaxError */
export async function parseInTurns(clock: Clock, text: string): Promise<unknown> {
  if (text.length <= longCharacters) return JSON.parse(text);
  const { outline, strings } = await runSteps(clock, takeStrings(text));
  await yieldIfLong(clock, outline);
  const value = parsePart(outline);
  if (isJsonObject(value))
    for (const [name, member] of Object.entries(value))
      if (typeof member === 'string') (value as Record<string, unknown>)[name] = strings[Number(member)];
  return value;
}

/** Like JSON.stringify, in several turns for an array and for the long strings that are direct members of an object. */
export function stringifyInTurns(clock: Clock, value: unknown): Promise<string> {
  return runSteps(clock, stringify(value));
}

/** Like {@link parseInTurns}, from UTF-8. @throws SyntaxError */
export async function decodeJson(clock: Clock, bytes: Uint8Array): Promise<unknown> {
  await yieldIfLong(clock, bytes);
  const text = decoder.decode(bytes);
  await yieldIfLong(clock, bytes);
  return parseInTurns(clock, text);
}

/** Like {@link stringifyInTurns}, to UTF-8. */
export async function encodeJson(clock: Clock, value: unknown): Promise<Uint8Array> {
  return encodeInTurns(clock, await stringifyInTurns(clock, value));
}

async function runSteps<Result>(clock: Clock, steps: Generator<void, Result>): Promise<Result> {
  const turns = createTurns(clock, 2, 1);
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done === true) return step.value;
    if (turns.isOver()) await turns.next();
  }
}

/** Parses the member strings. In the outline, each of them is replaced with a string that contains its index. */
function* takeStrings(text: string): Generator<void, { readonly outline: string; readonly strings: string[] }> {
  const strings: string[] = [];
  let [outline, copied, depth, previous] = ['', 0, 0, ''];
  for (let at = 0; at < text.length; at = skip(filler, text, at + 1)) {
    const character = text.charAt(at);
    if ('{['.includes(character)) depth++;
    if ('}]'.includes(character)) depth--;
    if (character === '"') {
      const isMember = depth === 1 && previous === ':';
      const { content, end } = yield* readString(text, at + 1, isMember);
      if (isMember) {
        outline += `${text.slice(copied, at + 1)}${strings.push(content) - 1}`;
        copied = end;
      }
      at = end;
    }
    if ('"{}[]:,'.includes(character)) previous = character;
    yield;
  }
  return { outline: outline + text.slice(copied), strings };
}

/** @returns the position of the closing quote, unless the string is unterminated */
function* readString(
  text: string,
  start: number,
  isParsed: boolean,
): Generator<void, { readonly content: string; readonly end: number }> {
  const pieces: unknown[] = [];
  for (let at = start; ; yield) {
    const end = skip(stringSlice, text, at);
    if (isParsed) pieces.push(parsePart(`"${text.slice(at, end)}"`));
    if (end === at || text[end] === '"') return { content: pieces.join(''), end };
    at = end;
  }
}

function skip(pattern: RegExp, text: string, at: number): number {
  pattern.lastIndex = at;
  return pattern.test(text) ? pattern.lastIndex : at;
}

/** The position in an error would not be the one in the whole text. */
function parsePart(part: string): unknown {
  try {
    return JSON.parse(part);
  } catch (thrown) {
    throw new SyntaxError((thrown as Error).message.replace(/ at position \d+.*$/, ''), { cause: thrown });
  }
}

const isLong = (value: unknown): value is string => typeof value === 'string' && value.length > longCharacters;

function* stringify(value: unknown): Generator<void, string> {
  if (isLong(value)) {
    let text = '';
    // The halves of a surrogate pair that is cut here are escaped, and parse to the same character.
    for (let at = 0; at < value.length; at += longCharacters, yield)
      text += JSON.stringify(value.slice(at, at + longCharacters)).slice(1, -1);
    return `"${text}"`;
  }
  let text = '';
  // An array of names or numbers is faster in one piece.
  if (Array.isArray(value) && isJsonObject(value[0])) {
    for (const item of value) {
      text += `${text && ','}${yield* stringify(item)}`;
      yield;
    }
    return `[${text}]`;
  }
  if (!isJsonObject(value) || !Object.values(value).some(isLong)) return JSON.stringify(value);
  for (const [name, member] of Object.entries(value))
    if (member !== undefined) text += `${text && ','}${JSON.stringify(name)}:${yield* stringify(member)}`;
  return `{${text}}`;
}
