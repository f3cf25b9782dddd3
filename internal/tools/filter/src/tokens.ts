import { FilterError } from './filter-error.ts';

/** A part of a filter expression. */
export interface Token {
  /** `text` was in quotes. */
  readonly kind: 'word' | 'text' | 'symbol' | 'end';
  readonly text: string;
  /** Its position in the expression, from 1 on. */
  readonly at: number;
}

const pattern =
  /\s*(?:"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|(==|!=|<=|>=|[<>=()])|((?:\."[^"]*"|[^\s"'()<>=!])+))/suy;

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
    if (quoted !== undefined) tokens.push({ kind: 'text', text: quoted.replace(/\\(.)/gsu, '$1'), at: start });
    else if (symbol !== undefined) tokens.push({ kind: 'symbol', text: symbol === '=' ? '==' : symbol, at: start });
    else tokens.push({ kind: 'word', text: word ?? '', at: start });
  }
  return [...tokens, { kind: 'end', text: 'the end', at: text.length + 1 }];
}

function refuse(rest: string, at: number): never {
  const isQuote = rest.startsWith('"') || rest.startsWith("'");
  refuseFilter(isQuote ? 'the quote is not closed' : `${JSON.stringify(rest.slice(0, 20))} is not understood`, at);
}

/** @throws FilterError that says where in the expression the problem is */
export function refuseFilter(problem: string, at: number): never {
  throw new FilterError(`filter, character ${at}: ${problem}`);
}
