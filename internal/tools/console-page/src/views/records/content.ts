import type { FoundRecord, RecordBytes } from '@streambus/console/schemas';

/** How keys and values are shown. */
export type ContentFormat = 'json' | 'text' | 'hex';

type Content = NonNullable<RecordBytes>;

const bytesPerLine = 16;

/** Returns the bytes that the API has sent. */
function bytesOf({ text, base64 = '' }: Content): Uint8Array {
  return text === undefined
    ? Uint8Array.from(atob(base64), (char) => char.charCodeAt(0))
    : new TextEncoder().encode(text);
}

/** The format that fits best. */
export function bestFormat(content: Content): ContentFormat {
  if (content.text === undefined) return 'hex';
  return indentJson(content.text) === undefined ? 'text' : 'json';
}

/** Shows content in one line. */
export function previewOf(content: Content): string {
  const text = content.decoded ?? content.text;
  if (text !== undefined) return text;
  return hexOf(bytesOf(content).subarray(0, 100));
}

/** Returns content as lines of text. */
export function show(content: Content, format: ContentFormat): string {
  if (format === 'hex') return dump(bytesOf(content));
  const text = content.text ?? new TextDecoder().decode(bytesOf(content));
  return (format === 'json' ? indentJson(text) : undefined) ?? text;
}

function hexOf(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join(' ');
}

function dump(bytes: Uint8Array): string {
  const lines: string[] = [];
  for (let at = 0; at < bytes.length; at += bytesPerLine) {
    const line = bytes.subarray(at, at + bytesPerLine);
    const text = Array.from(line, (byte) => (byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : '·')).join('');
    lines.push(`${at.toString(16).padStart(6, '0')}  ${hexOf(line).padEnd(3 * bytesPerLine)} ${text}`);
  }
  return lines.join('\n');
}

/**
 * Indents a JSON object or array. The text is not parsed and serialized again, because numbers above 2^53 would change.
 *
 * @returns undefined for other text
 */
export function indentJson(text: string): string | undefined {
  if (!/^\s*[[{]/.test(text)) return undefined;
  try {
    JSON.parse(text);
  } catch {
    return undefined;
  }
  let depth = 0;
  const line = (): string => `\n${'  '.repeat(depth)}`;
  // Strings, empty lists and objects, other values, and single characters.
  return text.replace(/\s*("(?:[^"\\]|\\.)*"|\[\s*\]|\{\s*\}|[[\]{},:]|[^\s[\]{},:"]+)\s*/g, (_, part: string) => {
    if (part === '{' || part === '[') {
      depth++;
      return `${part}${line()}`;
    }
    if (part === '}' || part === ']') {
      depth--;
      return `${line()}${part}`;
    }
    if (part === ',') return `,${line()}`;
    if (part === ':') return ': ';
    return /^[[{]/.test(part) ? part.replace(/\s+/g, '') : part;
  });
}

/** Whether only the beginning of some content is here. */
export function hasCut({ key, value, headers }: FoundRecord): boolean {
  return [key, value, ...headers.map((header) => header.value)].some((content) => content?.isCut === true);
}
