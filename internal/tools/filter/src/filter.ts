import { comparisons, type Literal, readNumber } from './compare.ts';
import { type Filterable, fieldOf } from './fields.ts';
import { refuseFilter, type Token, tokenize } from './tokens.ts';

/** Decides whether a record is returned. */
export type Filter = (record: Filterable) => boolean;

export interface FilterOptions {
  /** The time zone for times that specify none, such as `Asia/Tokyo`. Default: `UTC`. */
  readonly timeZone?: string;
}

/**
 * Compiles a filter expression, such as `value.total > 100 and not headers.source == web`. Bare words and quoted
 * strings are searched everywhere in a
 * record.
 *
 * @returns undefined for an empty expression
 * @throws FilterError that says where the expression is wrong
 */
export function compileFilter(expression: string, { timeZone = 'UTC' }: FilterOptions = {}): Filter | undefined {
  const parser = new Parser(tokenize(expression), timeZone);
  return parser.isAtEnd ? undefined : parser.parse();
}

class Parser {
  readonly #tokens: readonly Token[];
  readonly #timeZone: string;
  #at = 0;

  constructor(tokens: readonly Token[], timeZone: string) {
    this.#tokens = tokens;
    this.#timeZone = timeZone;
  }

  get isAtEnd(): boolean {
    return this.#next.kind === 'end';
  }

  parse(): Filter {
    const filter = this.#alternatives();
    if (!this.isAtEnd) this.#refuse('expected "and", "or" or the end');
    return filter;
  }

  get #next(): Token {
    return this.#tokens[this.#at] ?? { kind: 'end', text: 'the end', at: 1 };
  }

  #alternatives(): Filter {
    let filter = this.#conditions();
    while (this.#takeWord('or')) {
      const [one, other] = [filter, this.#conditions()];
      filter = (record) => one(record) || other(record);
    }
    return filter;
  }

  /** Conditions side by side must all hold, with or without `and`. */
  #conditions(): Filter {
    let filter = this.#condition();
    while (this.#takeWord('and') || !(this.isAtEnd || this.#isWord('or') || this.#isSymbol(')'))) {
      const [one, other] = [filter, this.#condition()];
      filter = (record) => one(record) && other(record);
    }
    return filter;
  }

  #condition(): Filter {
    if (this.#takeWord('not')) {
      const negated = this.#condition();
      return (record) => !negated(record);
    }
    if (this.#isSymbol('(')) {
      this.#at++;
      const inner = this.#alternatives();
      if (!this.#isSymbol(')')) this.#refuse('expected ")"');
      this.#at++;
      return inner;
    }
    const subject = this.#next;
    const isOperator = this.#isWord('and') || this.#isWord('or');
    if (isOperator || (subject.kind !== 'word' && subject.kind !== 'text')) this.#refuse('expected a field or text');
    this.#at++;
    const isUnequal = this.#isSymbol('!=');
    const operator = isUnequal ? '==' : this.#next.text.toLowerCase();
    const compare = this.#next.kind === 'text' ? undefined : comparisons.get(operator);
    if (compare === undefined || subject.kind === 'text') return search(subject.text);
    this.#at++;
    const read = fieldOf(subject);
    const wanted = this.#literal(subject.text === 'time');
    return (record) => read(record).some((found) => compare(found, wanted)) !== isUnequal;
  }

  #literal(isTime: boolean): Literal {
    const { kind, text, at } = this.#next;
    if (kind !== 'word' && kind !== 'text') this.#refuse('expected text, a number, true, false or null');
    this.#at++;
    if (isTime) return timeOf(`${text}${this.#takeClock()}`, at, this.#timeZone);
    if (kind === 'text') return text;
    if (text === 'null') return null;
    if (text === 'true' || text === 'false') return text === 'true';
    return /^-?\d+(\.\d+)?(e[+-]?\d+)?$/i.test(text) ? readNumber(text) : text;
  }

  /** Times are displayed with a space between date and time, so accept that form. */
  #takeClock(): string {
    const { kind, text } = this.#next;
    if (kind !== 'word' || !/^\d\d:\d\d/.test(text)) return '';
    this.#at++;
    return ` ${text}`;
  }

  #takeWord(word: string): boolean {
    if (!this.#isWord(word)) return false;
    this.#at++;
    return true;
  }

  #isWord(word: string): boolean {
    return this.#next.kind === 'word' && this.#next.text.toLowerCase() === word;
  }

  #isSymbol(symbol: string): boolean {
    return this.#next.kind === 'symbol' && this.#next.text === symbol;
  }

  #refuse(expected: string): never {
    const { kind, text, at } = this.#next;
    return refuseFilter(`${expected}, found ${kind === 'end' ? text : JSON.stringify(text)}`, at);
  }
}

function search(text: string): Filter {
  const wanted = text.toLowerCase();
  return (record) => {
    for (const part of record.texts()) if (part.toString().toLowerCase().includes(wanted)) return true;
    return false;
  };
}

/**
 * Parses a date or a number as Unix time in milliseconds.
 *
 * @param timeZone - the zone for a date that specifies none, such as `Asia/Tokyo`
 * @throws FilterError
 */
function timeOf(text: string, at: number, timeZone: string): number {
  if (/^\d{5,}$/.test(text)) return Number(text);
  const hasZone = /\d(z|[+-]\d\d:?\d\d)$/i.test(text) && text.includes(':');
  const date = text.replace(' ', 'T');
  const time = Date.parse(hasZone || !date.includes(':') ? date : `${date}Z`);
  if (Number.isNaN(time)) {
    return refuseFilter(`${JSON.stringify(text)} is not a time; example: 2026-12-20T19:15:00Z`, at);
  }
  if (hasZone) return time;
  // Applying the offset twice also gives the right result near a DST change.
  return time - offsetOf(timeZone, time - offsetOf(timeZone, time));
}

/** By how many milliseconds the clocks of a zone are ahead of UTC. */
function offsetOf(timeZone: string, timeMs: number): number {
  const parts = new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' }).formatToParts(timeMs);
  const name = parts.find(({ type }) => type === 'timeZoneName')?.value ?? '';
  const [, sign, hours = 0, minutes = 0, seconds = 0] = /([+-])(\d\d):(\d\d)(?::(\d\d))?/.exec(name) ?? [];
  return (sign === '-' ? -1000 : 1000) * (Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds));
}
