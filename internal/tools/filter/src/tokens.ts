import { FilterError } from './filter-error.ts';
import { unescapeJson } from './text.ts';

/** A part of a filter expression. */
export interface Token {
  /** `text` was in quotes. */
  readonly kind: 'word' | 'text' | 'symbol' | 'end';
  readonly text: string;
  /** What else quoted text may mean: the `\t` of `"C:\temp"` is a tab or two characters. */
  readonly alternatives?: readonly string[];
  /** Its position in the expression, from 1 on. */
  readonly at: number;
}

const comparisonStart = String.raw`(?:key|value|headers?|partition|offset|time|size)(?:[.[][^\s&|<>=!]*)?(?:\s*[<>=!]|\s+\w)`;
/** Elsewhere `&&` and `||` are part of a word, as in the key `tenant||7`. */
const connective = String.raw`(?:&&|\|\|)(?=[\s("'!]|${comparisonStart})`;
const pattern = new RegExp(
  String.raw`\s*(?:"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|(==|!=|<=|>=|=~|[<>=()])|(${connective}|(?:\."[^"]*"|(?!${connective})[^\s"'()<>=!])+))`,
  'suy',
);

export const quotingAdvice = 'to find it as text, put it in quotes';

/** Splits an expression. @throws FilterError for a quote that is not closed */
export function tokenize(expression: string): readonly Token[] {
  const tokens: Token[] = [];
  const text = expression.trimEnd();
  for (let at = 0; at < text.length; at = pattern.lastIndex) {
    pattern.lastIndex = at;
    const match = pattern.exec(text);
    if (match === null) refuse(text.slice(at).trimStart(), text.length - text.slice(at).trimStart().length + 1);
    const [whole, double, single, symbol, word] = match;
    const start = at + whole.length - whole.trimStart().length + 1;
    const quoted = double ?? single;
    if (quoted !== undefined) tokens.push(readQuoted(quoted, start));
    else if (symbol !== undefined) tokens.push({ kind: 'symbol', text: symbol === '=' ? '==' : symbol, at: start });
    else tokens.push({ kind: 'word', text: word ?? '', at: start });
  }
  return [...tokens, { kind: 'end', text: 'the end', at: text.length + 1 }];
}

function readQuoted(quoted: string, at: number): Token {
  const text = quoted.replace(/\\(.)/gsu, '$1');
  const isAmbiguous = /\\[^"'\\]/.test(quoted.replaceAll('\\\\', ''));
  return { kind: 'text', text, at, ...(isAmbiguous && { alternatives: [quoted, unescapeJson(quoted)] }) };
}

function refuse(rest: string, at: number): never {
  const isQuote = rest.startsWith('"') || rest.startsWith("'");
  const problem = isQuote
    ? 'the quote is not closed'
    : `${JSON.stringify(rest.slice(0, 20))} is not understood; negate with "not"`;
  refuseFilter(`${problem}; ${quotingAdvice}`, at);
}

/** @throws FilterError that says where in the expression the problem is */
export function refuseFilter(problem: string, at: number): never {
  throw new FilterError(`filter, character ${at}: ${problem}`);
}

/** Whether a token is one of these unquoted words, in any case. */
export function isWord(token: Token | undefined, ...words: readonly string[]): boolean {
  return token?.kind === 'word' && words.includes(token.text.toLowerCase());
}

export function isSymbol(token: Token | undefined, symbol: string): boolean {
  return token?.kind === 'symbol' && token.text === symbol;
}
