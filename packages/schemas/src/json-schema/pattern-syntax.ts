/** A regular expression as its escapes, character classes, group starts, quantifiers and single characters. */
export type Tokens = readonly string[];

const surrogatePair = /\\u[dD][89abAB][\da-fA-F]{2}\\u[dD][c-fC-F][\da-fA-F]{2}/u;
const singleEscapes = /\\(?:[pPu]\{[^{}\\]*\}|u[\da-fA-F]{4}|x[\da-fA-F]{2}|c[A-Za-z]|.)/su.source;
const escapes = `${surrogatePair.source}|${singleEscapes}`;
const inPattern = new RegExp(
  `${escapes}|\\[(?:\\\\.|[^\\]\\\\])*\\]?|\\(\\?(?:<?[=!]|:|<\\w+>)?|(?:[*+?]|\\{\\d+(?:,\\d*)?\\})\\??|.`,
  'gsu',
);
const inClass = new RegExp(`${escapes}|.`, 'gsu');

export function tokenize(source: string): Tokens {
  return source.match(inPattern) ?? [];
}

const isClass = (token: string): boolean => token.startsWith('[') && token.endsWith(']');
const partsOf = (characterClass: string): string[] => characterClass.slice(1, -1).match(inClass) ?? [];

/** Whether it has a class such as `[[:alpha:]]`, which JavaScript would read as a class followed by `]`. */
export function hasPosixClass(tokens: Tokens): boolean {
  return tokens.some((token) => isClass(token) && /.\[:\^?[a-z]+:\]$/s.test(token));
}

/** Whether it has Java's intersection of classes, `[a-z&&[^b]]`, which JavaScript and RE2 would read as a union. */
export function hasClassIntersection(tokens: Tokens): boolean {
  return tokens.some((token) => isClass(token) && token.includes('&&['));
}

/** Whether it has an escape of Java or Python, such as `\Z`, that RE2 would read as a letter. */
export function hasForeignEscape(tokens: Tokens): boolean {
  return tokens
    .flatMap((token) => (isClass(token) ? partsOf(token) : token))
    .some((part) => /^\\[ehGHNRVXZ]$/.test(part));
}

/** Rewrites what other engines accept, and JavaScript only without the flag `u`: `\-`, `[\w-.]`, a single `{`. */
export function toUnicodeSyntax(tokens: Tokens): Tokens {
  const isSet = (part: string | undefined): boolean => /^\\[dDwWsSpP]/.test(part ?? '');
  const plain = (part: string): string =>
    /^\\[ !"#%&',\-:;<=>@_`~]$/.test(part) ? `\\x${part.charCodeAt(1).toString(16)}` : part;
  return tokens.map((token) => {
    if (!isClass(token)) return /^[{}\]]$/.test(token) ? `\\${token}` : plain(token);
    const parts = partsOf(token).map((part, at, all) =>
      part === '-' && (isSet(all[at - 1]) || isSet(all[at + 1])) ? '\\x2d' : plain(part),
    );
    return `[${parts.join('')}]`;
  });
}

/** The least and most repetitions of a quantifier; undefined for other tokens. */
function repetitionsOf(token: string): readonly [least: number, most: number] | undefined {
  if (/^[*+?]/.test(token)) return [token[0] === '+' ? 1 : 0, token[0] === '?' ? 1 : Number.POSITIVE_INFINITY];
  const [, least, comma, most] = /^\{(\d+)(,?)(\d*)\}/.exec(token) ?? [];
  if (least === undefined) return undefined;
  return [Number(least), comma === '' ? Number(least) : Number(most || Number.POSITIVE_INFINITY)];
}

/** Whether the pattern has no lookaround, backreference or count above RE2's limit. */
export function isLinear(tokens: Tokens): boolean {
  const isTooMany = (count: number): boolean => count > 1000 && Number.isFinite(count);
  return !tokens.some((token) => /^(?:\(\?<?[=!]|\\[1-9k])/.test(token) || repetitionsOf(token)?.some(isTooMany));
}

/** An upper bound of the steps that a backtracking engine takes for a text of this length. */
export function backtrackingBound(tokens: Tokens, length: number): number {
  let paths = 1;
  let pathLength = tokens.length;
  let depth = 0;
  let isAnchored = tokens[0] === '^';
  /** The alternatives of each open group, and of the whole pattern. */
  const alternatives = [1];
  for (const [at, token] of tokens.entries()) {
    const repetitions = repetitionsOf(token);
    if (repetitions !== undefined) {
      const [least, most] = repetitions;
      // A repeated group can take exponential time.
      if (tokens[at - 1] === ')' && most > 1) return Number.POSITIVE_INFINITY;
      paths *= Math.min(most - least, length) + 1;
      pathLength += Math.min(least, length);
    } else if (token.startsWith('(')) alternatives[++depth] = 1;
    else if (token === ')') paths *= alternatives[depth--] ?? 1;
    else if (token === '|') {
      alternatives[depth] = (alternatives[depth] ?? 1) + 1;
      isAnchored &&= depth > 0;
    }
  }
  return paths * (alternatives[0] ?? 1) * pathLength * (isAnchored ? 1 : length);
}

/** JavaScript's `\s` and `\S`. Those of RE2 cover only ASCII. */
const spaces = String.raw`\t-\r \xa0\x{1680}\x{2000}-\x{200a}\x{2028}\x{2029}\x{202f}\x{205f}\x{3000}\x{feff}`;
const nonSpaces =
  String.raw`\x00-\x08\x0e-\x1f!-\x9f\xa1-\x{167f}\x{1681}-\x{1fff}\x{200b}-\x{2027}\x{202a}-\x{202e}` +
  String.raw`\x{2030}-\x{205e}\x{2060}-\x{2fff}\x{3001}-\x{fefe}\x{ff00}-\x{10ffff}`;
const sets = new Map([
  ['\\s', spaces],
  ['\\S', nonSpaces],
]);
const wholeTokens = new Map([
  ['.', String.raw`[^\n\r\x{2028}\x{2029}]`],
  ['[^]', String.raw`[\x00-\x{10ffff}]`],
  ['[]', String.raw`[^\x00-\x{10ffff}]`],
]);
const categories = new Map([
  ['Letter', 'L'],
  ['Uppercase_Letter', 'Lu'],
  ['Lowercase_Letter', 'Ll'],
  ['Mark', 'M'],
  ['Number', 'N'],
  ['Decimal_Number', 'Nd'],
  ['digit', 'Nd'],
  ['Punctuation', 'P'],
  ['Symbol', 'S'],
  ['Separator', 'Z'],
]);

/** Rewrites the tokens whose meaning in RE2 differs from that in JavaScript. */
export function toRe2(tokens: Tokens): string {
  const property = (part: string): string =>
    part.replace(
      /^(\\[pP])\{(?:(?:Script|sc|General_Category|gc)=)?(\w+)\}$/,
      (_, start: string, name: string) => `${start}{${categories.get(name) ?? name}}`,
    );
  // Two escaped surrogates are one character.
  const single = (part: string): string => (surrogatePair.test(part) ? JSON.parse(`"${part}"`) : property(part));
  const inside = (part: string): string => sets.get(part) ?? { '[': '\\[', '\\b': '\\x08' }[part] ?? single(part);
  const translate = (token: string): string => {
    if (isClass(token)) return `[${partsOf(token).map(inside).join('')}]`;
    // RE2 reads a count with a leading zero as text, and rejects two groups with one name.
    if (token.startsWith('{')) return token.replace(/\b0+(?=\d)/g, '');
    if (token.startsWith('(?<')) return '(?:';
    return sets.has(token) ? `[${sets.get(token)}]` : single(token);
  };
  /** Whether each open group has the flag `s`, with which a dot matches line ends. */
  const isDotAll = [false];
  const parts = tokens.map((token, at) => {
    if (token.startsWith('(')) {
      const [, on = '', off = ''] = /^\(\?([ims]*)-?([ims]*):/.exec(tokens.slice(at, at + 9).join('')) ?? [];
      isDotAll.push(on.includes('s') || (isDotAll.at(-1) === true && !off.includes('s')));
    } else if (token === ')') isDotAll.pop();
    return wholeTokens.get(token === '.' && isDotAll.at(-1) ? '[^]' : token) ?? translate(token);
  });
  return parts.join('');
}

/** False only if both patterns require a literal start, and these differ. */
export function mayMatchSameText(one: string, other: string): boolean {
  const startOf = (source: string): string =>
    source.includes('|') ? '' : (/^\^([\w-]*)(?![*?{])/.exec(source)?.[1] ?? '');
  const [first, second] = [startOf(one), startOf(other)];
  return first.startsWith(second) || second.startsWith(first);
}
