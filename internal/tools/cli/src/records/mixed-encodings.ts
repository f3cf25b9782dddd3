/**
 * Single-byte text that was appended to a UTF-16 file is mostly valid UTF-16, two bytes to a character. Its line ends
 * give it away, because they become characters that real text does not have in such a place.
 */

/** A character whose two bytes could both be single-byte text. Surrogates are left out, to allow emoji. */
function isBytePair(code: number): boolean {
  const isText = (byte: number): boolean => byte >= 0x20 || byte === 0x09 || byte === 0x0a || byte === 0x0d;
  return isText(code >> 8) && isText(code & 0xff) && (code < 0xd800 || code > 0xdfff);
}

const lineEnds: Readonly<Record<'utf-16le' | 'utf-16be', RegExp>> = {
  // CRLF is the unassigned U+0A0D. Another byte and LF is a Gurmukhi or Gujarati letter, here outside a word.
  'utf-16le': /\u0a0d|(?<=[^\u0a00-\u0aff])[\u0a20-\u0aff](?=[^\u0a00-\u0aff])/g,
  // CRLF is a Malayalam letter, here outside a word.
  'utf-16be': /(?<=[^\u0d00-\u0d7f])\u0d0a(?=[^\u0d00-\u0d7f])/g,
};

/** The characters to keep from one chunk for the next. */
const contextLength = 4;

/** Returns a function that takes the decoded chunks of a UTF-16 text, and tells whether it has single-byte lines. */
export function createMixDetector(encoding: keyof typeof lineEnds): (chunk: string, isLast: boolean) => boolean {
  let context = '';
  return (chunk, isLast) => {
    const text = context + chunk;
    context = text.slice(-contextLength);
    for (const { 0: found, index } of (isLast ? `${text}\n` : text).matchAll(lineEnds[encoding]))
      if (found === '\u0a0d' || isBytePair(text.charCodeAt(index - 1))) return true;
    // In big-endian, a byte and LF is an ordinary character, so only a last line of ASCII is recognized.
    return isLast && encoding === 'utf-16be' && endsInAsciiLine(context);
  };
}

function endsInAsciiLine(text: string): boolean {
  return /[ -~]{5}\n$/.test(Buffer.from(text, 'utf16le').swap16().toString('latin1'));
}
