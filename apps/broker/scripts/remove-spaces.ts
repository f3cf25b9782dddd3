import { tokenizer } from 'acorn';

/** The last character of a token and the first of the next, if they could become one token or a comment. */
const wouldMerge = /^(?:[\w$#\\\x80-\uffff]{2}|\+\+|--|\/[\w/*]|<!|\d\.|\?\.)$/;

/** Removes the indentation and the spaces between tokens. Names and lines stay, so a stack trace still says where. */
export function removeSpaces(code: string): string {
  const parts: string[] = [];
  let end = 0;
  for (const token of tokenizer(code, { ecmaVersion: 'latest' })) {
    const gap = code.slice(end, token.start);
    const isNeeded = gap.trim() !== '' || (gap === ' ' && wouldMerge.test(`${code[end - 1]}${code[token.start]}`));
    parts.push(isNeeded ? gap : gap.replaceAll(/[ \t]/g, ''), code.slice(token.start, token.end));
    end = token.end;
  }
  return parts.join('') + code.slice(end);
}
