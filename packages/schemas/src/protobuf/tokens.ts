import { refuseSchema, SchemaError } from '../base/schema-error.ts';
import type { Report } from './descriptors.ts';

/** An identifier, a number, a string literal or a punctuation character. */
const token =
  /[\p{L}_][\w]*|0[xX][\da-fA-F]+|(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?f?|"(?:[^"\\\n]|\\[^\n])*"|'(?:[^'\\\n]|\\[^\n])*'|[{}()[\]<>;,.:=+\-/]/uy;
const space = /(?:\s+|\/\/[^\n]*)/y;

/** Receives malformed text that the parser skips, and the name of the definition that it belongs to, if known. */
export type SkipListener = (tokens: readonly string[], owner: string) => void;

/** The tokens of a .proto file, read from the first to the last. */
export class Tokens {
  readonly #tokens: string[] = [];
  readonly #offsets: number[] = [];
  readonly #text: string;
  readonly #report: Report;
  readonly #onSkip: SkipListener | undefined;
  #at = 0;
  #isReported = false;

  /** @throws SchemaError INVALID_SCHEMA */
  constructor(text: string, report: Report, onSkip?: SkipListener) {
    this.#text = text;
    this.#report = report;
    this.#onSkip = onSkip;
    for (let at = skipSpace(text, 0); at < text.length; at = skipSpace(text, at)) {
      token.lastIndex = at;
      const found = token.exec(text)?.[0];
      this.#offsets.push(at);
      if (found === undefined)
        this.refuse(`${JSON.stringify(text.slice(at, at + 10))} is not expected here`, this.#offsets.length - 1);
      this.#tokens.push(joinSurrogates(found as string));
      at += (found as string).length;
    }
    this.#offsets.push(text.length);
  }

  /** The next token, or an empty string at the end of the file. */
  get next(): string {
    return this.#tokens[this.#at] ?? '';
  }

  /** The token that is `distance` after the next one. */
  peek(distance: number): string {
    return this.#tokens[this.#at + distance] ?? '';
  }

  take(): string {
    if (this.#at >= this.#tokens.length) this.refuse('the file ends in the middle of a definition');
    return this.#tokens[this.#at++] as string;
  }

  /** Consumes the next token if it equals `wanted`. */
  takeIf(wanted: string): boolean {
    if (this.next !== wanted) return false;
    this.#at++;
    return true;
  }

  expect(wanted: string): void {
    if (!this.takeIf(wanted)) this.refuse(`${wanted} is expected, not ${this.next === '' ? 'the end' : this.next}`);
  }

  /** Reads an identifier without dots. */
  name(what: string): string {
    if (!/^[A-Za-z_]\w*$/.test(this.next))
      this.refuse(`${what} is expected, not ${this.next === '' ? 'the end' : this.next}`);
    return this.take();
  }

  /** Reads a dotted name, which may start with a dot. */
  fullName(what: string): string {
    let name = this.takeIf('.') ? '.' : '';
    name += this.name(what);
    while (this.takeIf('.')) name += `.${this.name(what)}`;
    return name;
  }

  integer(what: string): number {
    const sign = this.takeIf('-') ? -1 : 1;
    const number = Number(this.next);
    if (this.next === '' || !Number.isInteger(number))
      this.refuse(`${what} is expected, not ${this.next === '' ? 'the end' : this.next}`);
    if (!/^(?:0[0-7]*|[1-9]\d*|0[xX].+)$/.test(this.next)) this.report(`${what} is expected, not ${this.next}`);
    // Octal numbers begin with 0.
    return sign * (/^0[0-7]+$/.test(this.take()) ? Number.parseInt(this.#tokens[this.#at - 1] as string, 8) : number);
  }

  get isString(): boolean {
    return /^["']/.test(this.next);
  }

  /** Reads adjacent string literals as one string, with escape sequences as they are written. */
  string(): string {
    if (!this.isString) this.refuse(`a quoted string is expected, not ${this.next}`);
    let text = '';
    while (this.isString) text += this.take().slice(1, -1);
    return text;
  }

  /** Reads the value of an option, and returns its text without comments. */
  value(): string {
    if (this.next === '{') return this.#rest('}');
    if (this.next === '[') {
      this.report('a value is expected, not [');
      return this.#rest(']');
    }
    const taken = [this.take()];
    const [first = ''] = taken;
    if (first === '-') taken.push(this.take());
    else if (/^["']/.test(first)) while (this.isString) taken.push(this.take());
    if (!/^(?:[\w"']|\.\d)/.test(taken.at(-1) ?? '')) this.refuse(`a value is expected, not ${first}`, this.#at - 1);
    if (this.#continuesWord) this.report(`a value cannot contain ${this.next}`);
    return joinTokens(taken) + this.restOfWord();
  }

  /** Reads the dots, hyphens and further parts that Confluent's parser allows in an unquoted value. */
  restOfWord(): string {
    let rest = '';
    while (this.#continuesWord) {
      rest += this.take();
      if (/[.-]$/.test(rest) && /^\w/.test(this.next)) rest += this.take();
    }
    return rest;
  }

  get #continuesWord(): boolean {
    if (/^[.-]/.test(this.next)) return true;
    // A word that begins with a digit, such as `30s`, is several tokens.
    const previous = this.#tokens[this.#at - 1] ?? '';
    const isAdjacent = this.#offsets[this.#at - 1] === (this.#offsets[this.#at] ?? 0) - previous.length;
    return isAdjacent && /^[\d.]/.test(previous) && /^\w/.test(this.next);
  }

  /** Parses a statement that records do not depend on. If it is malformed, it is reported and skipped up to `end`. */
  skipIfMalformed(end: ';' | '}' | ']', parse: () => void, owner = ''): void {
    this.#recover(parse, owner, () => this.#rest(end));
  }

  /** Like {@link skipIfMalformed}, for an item of a list in brackets. The comma or bracket after it is not consumed. */
  skipItemIfMalformed(parse: () => void, owner = ''): void {
    this.#recover(parse, owner, () => {
      for (let depth = 0; depth > 0 || (this.next !== ',' && this.next !== ']');) depth += nestingOf(this.take());
    });
  }

  #recover(parse: () => void, owner: string, skip: () => void): void {
    const start = this.#at;
    try {
      parse();
    } catch (error) {
      if (!(error instanceof SchemaError) || error.code !== 'INVALID_SCHEMA') throw error;
      this.#isReported = true;
      this.#report('', error.message);
      this.#at = start;
      skip();
      this.#onSkip?.(this.#tokens.slice(start, this.#at), owner);
    }
  }

  #rest(end: string): string {
    const start = this.#at;
    let depth = 0;
    for (;;) {
      const next = this.take();
      depth += nestingOf(next);
      if (depth === 0 && next === end) return joinTokens(this.#tokens.slice(start, this.#at));
    }
  }

  /** Reports a problem that a stored schema may have. */
  report(problem: string): void {
    const place = this.#placeOf(this.#at);
    this.#isReported = true;
    this.#report(place, problem);
  }

  /** @throws SchemaError INVALID_SCHEMA with the line */
  refuse(problem: string, at: number = this.#at): never {
    return refuseSchema(this.#placeOf(at), problem);
  }

  /** Counting lines takes linear time, so it is done only for the first problem. */
  #placeOf(at: number): string {
    if (this.#isReported) return '';
    return `line ${this.#text.slice(0, this.#offsets[at] ?? this.#text.length).split('\n').length}`;
  }
}

function nestingOf(token: string): number {
  return Number('{[('.includes(token)) - Number('}])'.includes(token));
}

/** protoc reads two escaped surrogates as one character, and the library's text format rejects them. */
function joinSurrogates(token: string): string {
  if (!token.includes('\\u')) return token;
  return token.replace(/\\u[dD][89abAB][\da-fA-F]{2}\\u[dD][c-fC-F][\da-fA-F]{2}|\\./g, (found) =>
    found.length === 2 ? found : JSON.parse(`"${found}"`),
  );
}

function skipSpace(text: string, start: number): number {
  for (let at = start; ;) {
    space.lastIndex = at;
    const found = space.exec(text);
    if (found !== null) at += found[0].length;
    else if (!text.startsWith('/*', at)) return at;
    else {
      const end = text.indexOf('*/', at + 2);
      if (end < 0) return refuseSchema('', 'a comment is not closed');
      at = end + 2;
    }
  }
}

/** Joins tokens with canonical spacing: one space, except around punctuation that conventionally has none. */
function joinTokens(tokens: readonly string[]): string {
  let text = '';
  for (const [index, next] of tokens.entries()) {
    const previous = tokens[index - 1] ?? '';
    const isTight = previous === '' || '(.[<-/'.includes(previous) || '.,;)]>/'.includes(next) || next === ':';
    text += isTight ? next : ` ${next}`;
  }
  return text;
}
